# yaml-language-server: $schema=../../case.schema.json
# Cancelling, replacing and listing delayed records. A not_before below 10^12 has passed, and one from 10^13 has not.
system: event
cases:
  - id: cancel-removes-a-delayed-record
    spec: [EX-39]
    why: the others stay, and the topic forgets the id
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: w, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: "xö", not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, id: z, not_before: 300}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, "xö"], returns: true}
      - {call: [cancel, t, "xö"], returns: false}
      - {call: [next_at, t, g, m, [], 64, 300], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: w}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 300], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: c, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: z}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 300], returns: {settled: [], records: []}}
      - {call: [send, t, b, {time: 5, id: "xö"}], returns: {partition: 0, offset: 2}}

  - id: cancel-leaves-other-records
    spec: [EX-39]
    why: a published record keeps its id, and a key or an id of another topic does not count
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 10000000000100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, c, {time: 5, key: k, not_before: 10000000000200}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, u, x], returns: false}
      - {call: [cancel, t, k], returns: false}
      - {call: [cancel, t, X], returns: false}
      - {call: [cancel, t, z], returns: false}
      - {call: [next_at, t, g, m, [], 64, 10000000000100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: z}}]}}
      - {call: [cancel, t, x], returns: false}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [cancel, t, z], returns: false}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [], 64, 10000000000100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}}

  - id: cancel-refuses-wrong-ids
    spec: [EX-39]
    why: an empty id does not name the records that have none
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, x], returns: false}
      - {call: [send, t, b, {time: 5, id: {repeat: x, times: 256}, delay: 60000}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, ""], raises: invalid_argument}
      - {call: [cancel, t, {repeat: x, times: 257}], raises: invalid_argument}
      - {call: [cancel, u, x], raises: invalid_argument}
      - {call: [cancel, t, {repeat: x, times: 256}], returns: true}
      - {call: [delayed, t, 0, 0, 9], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 100, sequence: 1}]}

  - id: cancel-makes-room
    spec: [EX-39, EX-27]
    why: the group is idle without the record, and the partition takes another one
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 5, id: x, partition: 1, not_before: 10000000000000}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, b, {time: 5, id: z, partition: 1, not_before: 100}], raises: full}
      - {call: [wait_idle, t, g], raises: timed_out}
      - {call: [cancel, t, x], returns: true}
      - {call: [wait_idle, t, g], returns: null}
      - {call: [send, t, b, {time: 5, id: z, partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}

  - id: cancel-frees-all-bytes
    spec: [EX-39, EX-38]
    why: neither the record nor its id counts afterwards
    new: [9, {max_bytes: 34}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [publish, t, 0, b], returns: 0}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [cancel, t, x], returns: true}
      - {call: [publish, t, 0, c], returns: 1}
      - {call: [publish, t, 0, d], returns: -1}

  - id: cancel-of-a-record-that-waits-for-room
    spec: [EX-39, EX-28]
    why: it is due but still delayed, and the record behind it is not published early
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, id: z, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [cancel, t, x], returns: true}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: z}}, due: 10000000000000, sequence: 2}]}

  - id: cancel-behind-a-record-that-waits-for-room
    spec: [EX-39, EX-28]
    why: that record is still published directly after the call that makes room
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, id: z, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [cancel, t, z], returns: true}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [cancel, t, x], returns: false}
      - {call: [delayed, t, 0, 0, 1000], returns: []}

  - id: replace-moves-a-delayed-record
    spec: [EX-52]
    why: the new record has its own payload, attributes, partition and time
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, old, {time: 5, id: x, partition: 0, key: k, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, a, {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: x, partition: 1, not_before: 200, latest: true}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, c, {time: 5, id: x, not_before: 50, latest: false}], returns: {partition: 1, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [], 64, 199], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: x}}]}}
      - {call: [next_at, t, g, m, [[1, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 10000000000000], returns: {settled: [], records: []}}

  - id: replace-with-a-delay
    spec: [EX-52]
    why: a timeout does not matter
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: x, delay: 3600000, latest: true, timeout: 60000}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 1000000000000], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 64, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}

  - id: latest-with-a-wrong-option-replaces-nothing
    spec: [EX-52]
    why: the old record stays
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x, not_before: 10000000000100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 10000000000200, latest: true}], raises: invalid_argument}
      - {call: [send, t, b, {time: 5, id: "", not_before: 10000000000200, latest: true}], raises: invalid_argument}
      - {call: [send, t, b, {time: 5, latest: true}], raises: invalid_argument}
      - {call: [send, t, b, {time: 5, id: x, not_before: 10000000000200, partition: 1, latest: true}], raises: invalid_argument}
      - {call: [send, t, c, {time: 5, latest: false}], returns: {partition: 0, offset: 0}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 10000000000100, sequence: 1}]}

  - id: replace-uses-the-room-of-the-old-record
    spec: [EX-52]
    why: if the new record goes to another partition that is full, the old one stays as it was
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: z, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, c, {time: 5, id: x, partition: 1, not_before: 200, latest: true}], raises: full}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 100, sequence: 1}, {record: {topic: t, partition: 1, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: z}}, due: 100, sequence: 2}]}
      - {call: [send, t, d, {time: 5, id: z, not_before: 50, latest: true}], returns: {partition: 1, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 1, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: z}}, due: 50, sequence: 3}, {record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 100, sequence: 1}]}

  - id: replace-in-a-full-broker
    spec: [EX-52, EX-38]
    why: it succeeds if the broker is not full without the old record
    new: [9, {max_bytes: 34}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 5, id: x, partition: 0, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, id: x, partition: 0, not_before: 200, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [publish, t, 1, a], returns: 0}
      - {call: [send, t, d, {time: 5, id: x, partition: 0, not_before: 300, latest: true}], raises: full}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 200, sequence: 1}]}

  - id: delayed-lists-by-time-and-sequence
    spec: [EX-41]
    why: it has the records of all partitions, and each page begins after a place that no record needs to have
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [delayed, t, 0, 0, 1000], returns: []}
      - {call: [send, t, a, {time: 5, partition: 1, not_before: 10000000000200}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, b, {time: 5, partition: 0, not_before: 10000000000100, id: x}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, e, {time: 5, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, c, {time: 5, partition: 0, not_before: 10000000000200}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, partition: 1, not_before: 10000000000200}], returns: {partition: 1, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 10000000000100, sequence: 2}, {record: {topic: t, partition: 1, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 3}, {record: {topic: t, partition: 1, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 4}]}
      - {call: [delayed, t, 0, 0, 2], returns: [{record: {topic: t, partition: 0, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 10000000000100, sequence: 2}, {record: {topic: t, partition: 1, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 1}]}
      - {call: [delayed, t, 10000000000200, 1, 1], returns: [{record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 3}]}
      - {call: [delayed, t, 10000000000200, 3, 1000], returns: [{record: {topic: t, partition: 1, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 4}]}
      - {call: [delayed, t, 10000000000200, 4, 1000], returns: []}
      - {call: [delayed, t, 10000000000100, 2, 1000], returns: [{record: {topic: t, partition: 1, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 3}, {record: {topic: t, partition: 1, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 4}]}
      - {call: [delayed, t, 10000000000100, 1, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 10000000000100, sequence: 2}, {record: {topic: t, partition: 1, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 3}, {record: {topic: t, partition: 1, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 4}]}
      - {call: [delayed, t, 10000000000150, 9, 1000], returns: [{record: {topic: t, partition: 1, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 3}, {record: {topic: t, partition: 1, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 4}]}
      - {call: [delayed, t, 10000000000100, 4294967296, 1000], returns: [{record: {topic: t, partition: 1, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 3}, {record: {topic: t, partition: 1, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 4}]}
      - {call: [delayed, t, 10000000000200, 9223372036854775807, 1000], returns: []}
      - {call: [delayed, t, 253402300799999, 0, 1000], returns: []}

  - id: delayed-refuses-wrong-places
    spec: [EX-41]
    why: a page has 1 through 1,000 records
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [delayed, t, -1, 0, 1], raises: invalid_argument}
      - {call: [delayed, t, 253402300800000, 0, 1], raises: invalid_argument}
      - {call: [delayed, t, 0, -1, 1], raises: invalid_argument}
      - {call: [delayed, t, 0, 0, 0], raises: invalid_argument}
      - {call: [delayed, t, 0, 0, 1001], raises: invalid_argument}
      - {call: [delayed, u, 0, 0, 1], raises: invalid_argument}
      - {call: [delayed, t, 0, 0, 1000], returns: []}

  - id: delayed-publishes-nothing
    spec: [EX-41]
    why: a record that is due stays in the list until a member asks for records
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 1}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 1, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000000, sequence: 2}]}
      - {call: [delayed, t, 0, 0, 1], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 1, sequence: 1}]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000000, sequence: 2}]}

  - id: delayed-sequence-begins-again
    spec: [EX-41]
    why: it goes on while the topic has a delayed record, whatever became of the last one, and other topics do not count
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, u, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, a, {time: 5, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: x, not_before: 300}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, x], returns: true}
      - {call: [send, t, c, {time: 5, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 200, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 200, sequence: 3}]}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [send, t, d, {time: 5, id: x, not_before: 300}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 300, sequence: 1}]}
      - {call: [send, t, e, {time: 5, id: x, not_before: 400, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: e, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 400, sequence: 1}]}

  - id: delayed-returns-the-whole-record
    spec: [EX-41]
    why: a record keeps nothing of the record before it
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send, t, a, {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], partition: 3, not_before: 253402300799999, id: "order-ß7"}], returns: {partition: 3, offset: -2}}
      - {call: [send, t, b, {time: 0, partition: 2, not_before: 253402300799999}], returns: {partition: 2, offset: -2}}
      - {call: [send, t, "", {time: 5, partition: 1, not_before: 18000000000456, id: x}], returns: {partition: 1, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 1, offset: -2, payload: "", attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 18000000000456, sequence: 3}, {record: {topic: t, partition: 3, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}, due: 253402300799999, sequence: 1}, {record: {topic: t, partition: 2, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 0, key: "", headers: []}}, due: 253402300799999, sequence: 2}]}
      - {call: [delayed, t, 18000000000456, 3, 1], returns: [{record: {topic: t, partition: 3, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}, due: 253402300799999, sequence: 1}]}

  - id: delayed-returns-the-whole-binary-record
    spec: [EX-41, OP-01]
    why: only the id and the names of headers are text
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, {hex: ff00}, {time: 5, key: {hex: fe}, headers: [[h, {hex: "80"}]], not_before: 100, id: "xö"}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 5, key: {hex: fe}, headers: [[h, {hex: "80"}]], id: "xö"}}, due: 100, sequence: 1}]}
      - {call: [cancel, t, "xö"], returns: true}
