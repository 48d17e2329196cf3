# yaml-language-server: $schema=../../case.schema.json
# Each way of a call keeps its values, for example with a timeout and without one.
# conformance/strength/faults derives the faults that these cases notice.
system: event
cases:
  - id: send-with-an-id-and-a-timeout-keeps-the-whole-record
    spec: [EX-15, EX-35, EX-41, OP-01]
    why: the second send of b replaces nothing
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish_many, t, [[2, a], [2, b]]], returns: [0, 1]}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], partition: 2, id: a, timeout: 8000}], returns: {partition: 2, offset: 2}}
      - {call: [peek, t, "", 2, 2, 9], returns: [{topic: t, partition: 2, offset: 2, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], id: a}}]}
      - {call: [send, t, c, {time: 5, partition: 1, id: b, not_before: 18000000000456, timeout: 8000}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, d, {time: 5, partition: 1, id: b, not_before: 18000000000456, latest: false, timeout: 8000}], returns: {partition: 1, offset: -2, duplicate: true}}
      - {call: [delayed, t, 0, 0, 9], returns: [{record: {topic: t, partition: 1, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: b}}, due: 18000000000456, sequence: 1}]}

  - id: send-many-with-a-timeout-keeps-the-whole-record
    spec: [EX-33, OP-01]
    why: a batch without ids and delays may take another path
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish_many, t, [[2, a], [2, b]]], returns: [0, 1]}
      - {call: [send_many, t, [{payload: {hex: ff00}, time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], partition: 2}], {timeout: 8000}], returns: [{partition: 2, offset: 2}]}
      - {call: [peek, t, "", 2, 2, 9], returns: [{topic: t, partition: 2, offset: 2, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]]}}]}

  - id: next-with-a-timeout-keeps-each-outcome
    spec: [EX-12, EX-19]
    why: of the records that failed, only that with the outcome fail has a back-off
    new: [9]
    steps:
      - {call: [create, t, 7], returns: true}
      - {call: [join_with, t, g, m, {backoff: 3600000}], returns: [0, 1, 2, 3, 4, 5, 6]}
      - {call: [publish_many, t, [[0, a], [1, a], [2, a], [3, a], [4, a], [5, a]]], returns: [0, 0, 0, 0, 0, 0]}
      - {call: [next_at, t, g, m, [], 6, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 3}, {topic: t, partition: 3, offset: 0, payload: a, attempt: 1, delivery: 4}, {topic: t, partition: 4, offset: 0, payload: a, attempt: 1, delivery: 5}, {topic: t, partition: 5, offset: 0, payload: a, attempt: 1, delivery: 6}]}}
      - {call: [next, t, g, m, [[0, 1, ack, 0], [1, 2, retry, 0], [2, 3, reject, 0], [3, 4, release, 0], [4, 5, keep, 0], [5, 6, fail, 0]], 6, 8000], returns: {settled: [1, 1, 1, 1, 1, 1], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 2, delivery: 7}, {topic: t, partition: 3, offset: 0, payload: a, attempt: 1, delivery: 8}]}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 3}]}
      - {call: [ack_many, t, g, m, [[0, 0], [4, 0], [5, 0]]], returns: [false, true, false]}
      - {call: [retry_now, t, g], returns: 1}

  - id: next-without-a-timeout-keeps-each-outcome
    spec: [EX-12, EX-19]
    why: of the records that failed, only that with the outcome fail has a back-off
    new: [9]
    steps:
      - {call: [create, t, 7], returns: true}
      - {call: [join_with, t, g, m, {backoff: 3600000}], returns: [0, 1, 2, 3, 4, 5, 6]}
      - {call: [publish_many, t, [[0, a], [1, a], [2, a], [3, a], [4, a], [5, a]]], returns: [0, 0, 0, 0, 0, 0]}
      - {call: [next_at, t, g, m, [], 6, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 3}, {topic: t, partition: 3, offset: 0, payload: a, attempt: 1, delivery: 4}, {topic: t, partition: 4, offset: 0, payload: a, attempt: 1, delivery: 5}, {topic: t, partition: 5, offset: 0, payload: a, attempt: 1, delivery: 6}]}}
      - {call: [next, t, g, m, [[0, 1, ack, 0], [1, 2, retry, 0], [2, 3, reject, 0], [3, 4, release, 0], [4, 5, keep, 0], [5, 6, fail, 0]], 6, 0], returns: {settled: [1, 1, 1, 1, 1, 1], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 2, delivery: 7}, {topic: t, partition: 3, offset: 0, payload: a, attempt: 1, delivery: 8}]}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 3}]}
      - {call: [ack_many, t, g, m, [[0, 0], [4, 0], [5, 0]]], returns: [false, true, false]}
      - {call: [retry_now, t, g], returns: 1}

  - id: settle-with-with-a-time-keeps-each-outcome
    spec: [EX-21, EX-19]
    why: of the records that failed, only that with the outcome fail has a back-off
    new: [9]
    steps:
      - {call: [create, t, 7], returns: true}
      - {call: [join_with, t, g, m, {backoff: 3600000}], returns: [0, 1, 2, 3, 4, 5, 6]}
      - {call: [publish_many, t, [[0, a], [1, a], [2, a], [3, a], [4, a], [5, a]]], returns: [0, 0, 0, 0, 0, 0]}
      - {call: [next_at, t, g, m, [], 6, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 3}, {topic: t, partition: 3, offset: 0, payload: a, attempt: 1, delivery: 4}, {topic: t, partition: 4, offset: 0, payload: a, attempt: 1, delivery: 5}, {topic: t, partition: 5, offset: 0, payload: a, attempt: 1, delivery: 6}]}}
      - {call: [settle_with, t, g, m, [0, 4294967297, ack, 0], r, 7], returns: 0}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], r, 7], returns: 1}
      - {call: [settle_with, t, g, m, [1, 2, retry, 0], r, 7], returns: 1}
      - {call: [settle_with, t, g, m, [2, 3, reject, 0], r, 7], returns: 1}
      - {call: [settle_with, t, g, m, [3, 4, release, 0], r, 7], returns: 1}
      - {call: [settle_with, t, g, m, [4, 5, keep, 0], r, 7], returns: 1}
      - {call: [settle_with, t, g, m, [5, 6, fail, 0], r, 7], returns: 1}
      - {call: [next_at, t, g, m, [], 6, 8], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 2, delivery: 7}, {topic: t, partition: 3, offset: 0, payload: a, attempt: 1, delivery: 8}]}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 3}]}
      - {call: [ack_many, t, g, m, [[0, 0], [4, 0], [5, 0]]], returns: [false, true, false]}
      - {call: [retry_now, t, g], returns: 1}

  - id: settle-with-without-a-time-keeps-each-outcome
    spec: [EX-21, EX-19]
    why: of the records that failed, only that with the outcome fail has a back-off
    new: [9]
    steps:
      - {call: [create, t, 7], returns: true}
      - {call: [join_with, t, g, m, {backoff: 3600000}], returns: [0, 1, 2, 3, 4, 5, 6]}
      - {call: [publish_many, t, [[0, a], [1, a], [2, a], [3, a], [4, a], [5, a]]], returns: [0, 0, 0, 0, 0, 0]}
      - {call: [next_at, t, g, m, [], 6, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 3}, {topic: t, partition: 3, offset: 0, payload: a, attempt: 1, delivery: 4}, {topic: t, partition: 4, offset: 0, payload: a, attempt: 1, delivery: 5}, {topic: t, partition: 5, offset: 0, payload: a, attempt: 1, delivery: 6}]}}
      - {call: [settle_with, t, g, m, [0, 4294967297, ack, 0], r, null], returns: 0}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], r, null], returns: 1}
      - {call: [settle_with, t, g, m, [1, 2, retry, 0], r, null], returns: 1}
      - {call: [settle_with, t, g, m, [2, 3, reject, 0], r, null], returns: 1}
      - {call: [settle_with, t, g, m, [3, 4, release, 0], r, null], returns: 1}
      - {call: [settle_with, t, g, m, [4, 5, keep, 0], r, null], returns: 1}
      - {call: [settle_with, t, g, m, [5, 6, fail, 0], r, null], returns: 1}
      - {call: [next_at, t, g, m, [], 6, 8], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 2, delivery: 7}, {topic: t, partition: 3, offset: 0, payload: a, attempt: 1, delivery: 8}]}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 3}]}
      - {call: [ack_many, t, g, m, [[0, 0], [4, 0], [5, 0]]], returns: [false, true, false]}
      - {call: [retry_now, t, g], returns: 1}

  - id: describe-and-inspect-count-above-1
    spec: [EX-11, EX-29]
    why: partition 0 has two dead letters, and a record of each partition has failed twice
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [1, d]]], returns: [0, 1, 2, 0]}
      - {call: [next_at, t, g, m, [], 2, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: d, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 2, 5], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, reject, 0]], 2, 5], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 4, retry, 0], [1, 2, retry, 0]], 2, 5], returns: {settled: [1, 1], records: [{topic: t, partition: 1, offset: 0, payload: d, attempt: 2, delivery: 5}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 2, delivery: 6}]}}
      - {call: [next_at, t, g, m, [[0, 6, retry, 0], [1, 5, retry, 0]], 0, 5], returns: {settled: [1, 1], records: []}}
      - {call: [describe, t], returns: {partitions: [{earliest: 2, next: 3, retained: 1}, {earliest: 0, next: 1, retained: 1}], groups: [{name: g, members: [m], partitions: [{owner: m, committed: 2, lag: 1, attempts: 2, dead_letters: 2, in_flight: false, since: 0}, {owner: m, committed: 0, lag: 1, attempts: 2, dead_letters: 0, in_flight: false, since: 0}]}]}}
      - {call: [inspect, t], returns: {partitions: 2, capacity: 9, full: 0, retained: 2, sent: 4, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 2, in_flight: 0, retrying: 2, dead_letters: 2, oldest: 0, since: 0, acknowledged: 0, failed: 6, reason: "", failed_at: 0}]}}

  - id: groups-keep-the-order-partition
    spec: [EX-18, EX-47]
    why: the order is named although it is the default, and the start is a millisecond after a
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g, partition], returns: true}
      - {call: [send, t, a, {time: 1700000000123}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 1700000000124}], returns: {partition: 0, offset: 1}}
      - {call: [create_group_at, t, h, 1700000000124, partition], returns: true}
      - {call: [peek, t, h, 0, 0, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0, attributes: {time: 1700000000124, key: "", headers: []}}]}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}, {name: h, order: partition, in_flight: 0, retrying: 0, held_back: 0}]}}

  - id: retry-record-now-keeps-its-partition
    spec: [EX-43]
    why: the partition is above 1
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [publish_many, t, [[2, a], [2, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[2, 1, retry, 5000]], 0, 5], returns: {settled: [1], records: []}}
      - {call: [retry_record_now, t, g, 2, 0], returns: true}

  - id: retain-keeps-a-max-bytes-of-more-than-32-bits
    spec: [EX-44, EX-48]
    why: the lower 32 bits are a valid limit, too
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 4294972296], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 4294972296, records: 0, bytes: 0, oldest: [0], since: 0}}

  - id: reject-and-find-keep-the-position
    spec: [EX-54, EX-55]
    why: the partition is above 1, and an offset with the same lower 32 bits is another
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {time: 5, id: x, partition: 2}], returns: {partition: 2, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 2, offset: 0, payload: a}]}
      - {call: [reject, t, g, 2, 4294967296], returns: false}
      - {call: [find, t, x], returns: {state: running, partition: 2, offset: 0, due: 0, groups: [{name: g, state: running, attempt: 1, reason: "", delivery: 0}]}}
