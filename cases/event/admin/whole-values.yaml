# yaml-language-server: $schema=../../case.schema.json
# Each path through a binding keeps every argument, and every field of a result.
system: event
cases:
  - id: every-list-has-the-whole-record
    spec: [EX-15, EX-21, EX-30, EX-31, EX-32]
    why: all fields differ, and the times need more than 32 bits
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [publish, t, 3, x], returns: 0}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 3, timeout: 86400000}], returns: {partition: 3, offset: 1}}
      - {call: [seek, t, g, 3, 1], returns: true}
      - {call: [peek, t, g, 3, 0, 9], returns: [{topic: t, partition: 3, offset: 1, payload: "y", attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}
      - {call: [next, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 3, offset: 1, payload: "y", attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}}
      - {call: [next, t, g, m, [[3, 1, release, 0]], 1, 60000], returns: {settled: [1], records: [{topic: t, partition: 3, offset: 1, payload: "y", attempt: 1, delivery: 2, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}}
      - {call: [next_at, t, g, m, [[3, 2, release, 0]], 1, 1700000001001], returns: {settled: [1], records: [{topic: t, partition: 3, offset: 1, payload: "y", attempt: 1, delivery: 3, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 3, offset: 1, payload: "y", attempt: 1, delivery: 3, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}, member: m, since: 1700000001001, rests_until: 0}]}
      - {call: [settle_with, t, g, m, [3, 3, retry, 1001], busy, 1700000002002], returns: 1}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 3, offset: 1, payload: "y", attempt: 2, delivery: 0, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}, member: "", since: 0, rests_until: 1700000003003}]}
      - {call: [next_at, t, g, m, [], 1, 1700000003002], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 1, 1700000003003], returns: {settled: [], records: [{topic: t, partition: 3, offset: 1, payload: "y", attempt: 2, delivery: 4, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}}
      - {call: [send, t, z, {time: 0, not_before: 1700000010010}], returns: {partition: 0, offset: -2}}
      - {call: [inspect, t], returns: {partitions: 4, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 1, next_due: 1700000010010, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 1, retrying: 1, dead_letters: 0, oldest: 1700000000123, since: 1700000003003, acknowledged: 0, failed: 1, reason: busy, failed_at: 1700000002002}]}}
      - {call: [inspect, t], returns: {delayed: 1, next_due: 1700000010010, groups: [{name: g, order: partition, in_flight: 1, retrying: 1, held_back: 0}]}}
      - {call: [describe, t], returns: {partitions: [{for: i, from: 0, to: 2, each: [{earliest: 0, next: 0, retained: 0}]}, {earliest: 1, next: 2, retained: 1}], groups: [{name: g, members: [m], partitions: [{for: i, from: 0, to: 2, each: [{owner: m, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}, {owner: m, committed: 1, lag: 1, attempts: 1, dead_letters: 0, in_flight: true, since: 1700000003003}]}]}}
      - {call: [settle_with, t, g, m, [3, 4, reject, 0], "größe", 1700000004004], returns: 1}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 3, offset: 1, payload: "y", attempt: 2, delivery: 4, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 3, offset: 1, payload: "y", attempt: 2, delivery: 4, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}, reason: "größe", member: m, time: 1700000004004}]}
      - {call: [failures_after, t, g, 3, 9], returns: [{record: {topic: t, partition: 3, offset: 1, payload: "y", attempt: 2, delivery: 4, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}, reason: "größe", member: m, time: 1700000004004}]}

  - id: every-list-has-the-whole-binary-record
    spec: [EX-15, EX-21, EX-30, EX-31, EX-32, OP-01]
    why: all fields differ, and the times need more than 32 bits
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [publish, t, 3, x], returns: 0}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 3, timeout: 86400000}], returns: {partition: 3, offset: 1}}
      - {call: [seek, t, g, 3, 1], returns: true}
      - {call: [peek, t, g, 3, 0, 9], returns: [{topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}
      - {call: [next, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}}
      - {call: [next, t, g, m, [[3, 1, release, 0]], 1, 60000], returns: {settled: [1], records: [{topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 1, delivery: 2, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}}
      - {call: [next_at, t, g, m, [[3, 2, release, 0]], 1, 1700000001001], returns: {settled: [1], records: [{topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 1, delivery: 3, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 1, delivery: 3, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, member: m, since: 1700000001001, rests_until: 0}]}
      - {call: [settle_with, t, g, m, [3, 3, retry, 1001], busy, 1700000002002], returns: 1}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 2, delivery: 0, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, member: "", since: 0, rests_until: 1700000003003}]}
      - {call: [next_at, t, g, m, [], 1, 1700000003002], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 1, 1700000003003], returns: {settled: [], records: [{topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 2, delivery: 4, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}}
      - {call: [settle_with, t, g, m, [3, 4, reject, 0], "größe", 1700000004004], returns: 1}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 2, delivery: 4, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 2, delivery: 4, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, reason: "größe", member: m, time: 1700000004004}]}
      - {call: [failures_after, t, g, 3, 9], returns: [{record: {topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 2, delivery: 4, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, reason: "größe", member: m, time: 1700000004004}]}

  - id: sends-with-a-timeout-choose-the-partition-of-the-key
    spec: [EX-16, EX-33]
    why: a send with a timeout may take another path, also if it need not wait
    new: [9]
    steps:
      - {call: [create, t, 10], returns: true}
      - {call: [send, t, a, {time: 0, key: foobar, timeout: 1}], returns: {partition: 6, offset: 0}}
      - {call: [send, t, b, {time: 0, timeout: 1}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, c, {time: 0, timeout: 1}], returns: {partition: 1, offset: 0}}
      - {call: [send_many, t, [{payload: d, time: 0, key: foobar}, {payload: e, time: 0}, {payload: f, time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 4}], {timeout: 86400000}], returns: [{partition: 6, offset: 1}, {partition: 2, offset: 0}, {partition: 4, offset: 0}]}
      - {call: [peek, t, "", 4, 0, 9], returns: [{topic: t, partition: 4, offset: 0, payload: f, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}

  - id: offsets-and-deliveries-are-not-cut-to-32-bits
    spec: [EB-13, EX-04, EX-08, EX-31, EX-32]
    why: the lower 32 bits of each number match the record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [ack, t, g, m, 0, 4294967296], returns: false}
      - {call: [retry, t, g, m, 0, 4294967296], returns: false}
      - {call: [ack_many, t, g, m, [[0, 4294967296]]], returns: [false]}
      - {call: [peek, t, g, 0, 4294967296, 9], returns: []}
      - {call: [next_at, t, g, m, [[0, 4294967297, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next, t, g, m, [[0, 4294967297, ack, 0]], 1, 0], returns: {settled: [0], records: []}}
      - {call: [next, t, g, m, [[0, 4294967297, ack, 0]], 1, 1], returns: {settled: [0], records: []}}
      - {call: [settle_with, t, g, m, [0, 4294967297, ack, 0], "", 0], returns: 0}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 0], returns: 1}
      - {call: [failures_after, t, g, 4294967296, 9], returns: []}
      - {call: [redeliver, t, g, [4294967297]], returns: 0}
      - {call: [discard, t, g, [4294967297]], returns: 0}
      - {call: [discard, t, g, [1]], returns: 1}

  - id: lists-of-several-records-keep-their-bytes
    spec: [OP-01]
    why: a binding may read one record in another way than several
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [publish, t, 1, {hex: c080}], returns: 0}
      - {call: [next, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, {topic: t, partition: 1, offset: 0, payload: {hex: c080}, attempt: 1, delivery: 2}]}}
      - {call: [next, t, g, m, [[0, 1, release, 0], [1, 2, release, 0]], 2, 60000], returns: {settled: [1, 1], records: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 3, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, {topic: t, partition: 1, offset: 0, payload: {hex: c080}, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 3, release, 0], [1, 4, release, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}}, {topic: t, partition: 1, offset: 0, payload: {hex: c080}}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [retry, t, g, m, 1, 0], returns: true}
      - {call: [next_at, t, g, m, [], 2, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 2, delivery: 5, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, {topic: t, partition: 1, offset: 0, payload: {hex: c080}, attempt: 2, delivery: 6}]}}
      - call: [pending, t, g, 2]
        returns:
          - {record: {topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 2, delivery: 5, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, member: m, since: 5, rests_until: 0}
          - {record: {topic: t, partition: 1, offset: 0, payload: {hex: c080}, attempt: 2, delivery: 6}, member: m, since: 5, rests_until: 0}
      - {call: [next_at, t, g, m, [[0, 5, reject, 0], [1, 6, reject, 0]], 0, 7], returns: {settled: [1, 1], records: []}}
      - call: [dead_letters, t, g]
        returns:
          - {topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 2, delivery: 5, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}
          - {topic: t, partition: 1, offset: 0, payload: {hex: c080}, attempt: 2, delivery: 6}
      - call: [failures, t, g]
        returns:
          - {record: {topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 2, delivery: 5, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, reason: "", member: m, time: 7}
          - {record: {topic: t, partition: 1, offset: 0, payload: {hex: c080}, attempt: 2, delivery: 6}, reason: "", member: m, time: 7}
      - call: [failures_after, t, g, 0, 2]
        returns:
          - {record: {topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 2, delivery: 5, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, reason: "", member: m, time: 7}
          - {record: {topic: t, partition: 1, offset: 0, payload: {hex: c080}, attempt: 2, delivery: 6}, reason: "", member: m, time: 7}
