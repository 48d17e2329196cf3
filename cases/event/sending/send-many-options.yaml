# yaml-language-server: $schema=../../case.schema.json
# Records of send_many with ids and delays.
system: event
cases:
  - id: batch-has-duplicates-of-earlier-sends
    spec: [EX-40]
    why: send and send_many know the ids of each other, and duplicates take no turn
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send_many, t, [{payload: b, time: 5, id: z}, {payload: a, time: 5, id: x}, {payload: c, time: 5}, {payload: d, time: 5, id: ""}, {payload: e, time: 5, id: ""}], {timeout: 0}], returns: [{partition: 1, offset: 0}, {partition: 0, offset: 0, duplicate: true}, {partition: 0, offset: 1}, {partition: 1, offset: 1}, {partition: 0, offset: 2}]}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 1, offset: 0, duplicate: true}}
      - {call: [send_many, t, [{payload: b, time: 5, id: z}, {payload: a, time: 5, id: x}], {timeout: 0}], returns: [{partition: 1, offset: 0, duplicate: true}, {partition: 0, offset: 0, duplicate: true}]}
      - {call: [send, t, f, {time: 5}], returns: {partition: 1, offset: 2}}

  - id: batch-has-an-id-twice
    spec: [EX-40]
    why: the first record counts, also without a window
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send_many, t, [{payload: a, time: 5, id: x, partition: 1}, {payload: b, time: 5, id: z, partition: 0, not_before: 100}, {payload: c, time: 5, id: x, partition: 0, not_before: 50}, {payload: d, time: 5, id: z, partition: 1}, {payload: e, time: 5, id: x}], {timeout: 0}], returns: [{partition: 1, offset: 0}, {partition: 0, offset: -2}, {partition: 1, offset: 0, duplicate: true}, {partition: 0, offset: -2, duplicate: true}, {partition: 1, offset: 0, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: z}}, {topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [[1, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: []}}

  - id: batch-keeps-whole-records-with-ids
    spec: [EX-40]
    why: a record keeps nothing of the record before it, with or without a timeout
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send_many, t, [{payload: a, time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}, {payload: b, time: 5}, {payload: c, time: 5, id: x}], {timeout: 60000}], returns: [{partition: 0, offset: 0}, {partition: 0, offset: 1}, {partition: 0, offset: 2}]}
      - {call: [send_many, t, [{payload: d, time: 5, id: z, not_before: 18000000000456}, {payload: e, time: 5}, {payload: c, time: 5, id: x}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 0, offset: 3}, {partition: 0, offset: 2, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 64, 18000000000455], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: [], id: x}}, {topic: t, partition: 0, offset: 3, payload: e, attempt: 1, delivery: 4, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [], 64, 18000000000456], returns: {settled: [], records: [{topic: t, partition: 0, offset: 4, payload: d, attempt: 1, delivery: 5, attributes: {time: 5, key: "", headers: [], id: z}}]}}

  - id: batch-keeps-whole-binary-records-with-ids
    spec: [EX-40, OP-01]
    why: a record keeps nothing of the record before it, with or without a timeout
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send_many, t, [{payload: {hex: ff00}, time: 5, key: {hex: fe}, headers: [[h, {hex: "80"}]], id: "order-ß7"}, {payload: b, time: 5}, {payload: c, time: 5, id: x}], {timeout: 60000}], returns: [{partition: 0, offset: 0}, {partition: 0, offset: 1}, {partition: 0, offset: 2}]}
      - {call: [send_many, t, [{payload: d, time: 5, id: z, not_before: 18000000000456}, {payload: e, time: 5}, {payload: c, time: 5, id: x}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 0, offset: 3}, {partition: 0, offset: 2, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 64, 18000000000455], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 1, attributes: {time: 5, key: {hex: fe}, headers: [[h, {hex: "80"}]], id: "order-ß7"}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: [], id: x}}, {topic: t, partition: 0, offset: 3, payload: e, attempt: 1, delivery: 4, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [], 64, 18000000000456], returns: {settled: [], records: [{topic: t, partition: 0, offset: 4, payload: d, attempt: 1, delivery: 5, attributes: {time: 5, key: "", headers: [], id: z}}]}}

  - id: batch-delays-records
    spec: [EX-40]
    why: they take turns with the others, and have their sequence in the order of the batch
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send_many, t, [{payload: a, time: 5, not_before: 10000000000200}, {payload: b, time: 5}, {payload: c, time: 5, not_before: 10000000000100}, {payload: d, time: 5, not_before: 10000000000200}, {payload: e, time: 5, delay: 0, not_before: 0, latest: false}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 1, offset: 0}, {partition: 0, offset: -2}, {partition: 1, offset: -2}, {partition: 0, offset: 0}]}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000100, sequence: 2}, {record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 1}, {record: {topic: t, partition: 1, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000200, sequence: 3}]}

  - id: batch-counts-delays-from-the-current-time
    spec: [EX-40]
    why: ten years from today are after 2034
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send_many, t, [{payload: a, time: 5, delay: 315360000000}, {payload: b, time: 5, not_before: 100}], {timeout: 1}], returns: [{partition: 0, offset: -2}, {partition: 0, offset: -2}]}
      - {call: [next_at, t, g, m, [], 64, 2050000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [], 64, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}]}}

  - id: batch-duplicates-need-no-room
    spec: [EX-40]
    why: a batch that fails leaves no id
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send_many, t, [{payload: b, time: 5, id: z}, {payload: c, time: 5, id: w}], {timeout: 0}], raises: full}
      - {call: [send_many, t, [{payload: b, time: 5, id: z}, {payload: c, time: 5, id: w}], {timeout: 1}], raises: full}
      - {call: [send_many, t, [{payload: c, time: 5, id: w}, {payload: c, time: 5, id: w}], {timeout: 0}], returns: [{partition: 0, offset: 1}, {partition: 0, offset: 1, duplicate: true}]}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: c, time: 5, id: w}], {timeout: 86400000}], returns: [{partition: 0, offset: 0, duplicate: true}, {partition: 0, offset: 1, duplicate: true}]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [send_many, t, [{payload: a, time: 5, id: x, partition: 0}, {payload: b, time: 5, id: z}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}, {partition: 0, offset: 2}]}

  - id: batch-of-duplicates-can-never-fit
    spec: [EX-40, EX-33]
    why: the same batch is valid or invalid whatever the topic remembers
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send_many, t, [{payload: a, time: 5, id: x, partition: 0}, {payload: a, time: 5, id: x, partition: 0}, {payload: a, time: 5, id: x, partition: 0}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: a, time: 5, id: x}, {payload: a, time: 5, id: x}, {payload: a, time: 5, id: x}, {payload: a, time: 5, id: x}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: a, time: 5, id: x}, {payload: a, time: 5, id: x}, {payload: a, time: 5, id: x}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}, {partition: 0, offset: 0, duplicate: true}, {partition: 0, offset: 0, duplicate: true}, {partition: 0, offset: 0, duplicate: true}]}

  - id: batch-with-ids-can-never-fit
    spec: [EX-40, EX-33, EX-35]
    why: the first record counts 73 or 74 bytes here, because no window has begun
    new: [9, {max_bytes: 74}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send_many, t, [{payload: aa, time: 5, id: x}, {payload: b, time: 5, id: z}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, id: z}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 0, offset: 1}]}

  - id: batch-has-separate-room-for-delayed-records
    spec: [EX-40]
    why: the capacity holds for them, and once more for the others
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send_many, t, [{payload: a, time: 5, partition: 0, not_before: 10000000000100}, {payload: a, time: 5, partition: 0, not_before: 10000000000100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, not_before: 10000000000100}, {payload: a, time: 5, not_before: 10000000000100}, {payload: a, time: 5, not_before: 10000000000100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, not_before: 10000000000100}, {payload: b, time: 5}, {payload: c, time: 5, partition: 0, not_before: 10000000000100}, {payload: d, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}, {partition: 0, offset: 0}, {partition: 0, offset: -2}, {partition: 1, offset: 0}]}

  - id: batch-with-a-delayed-record-never-waits
    spec: [EX-40]
    why: it fails at once for either kind of room, even if the delayed record is a duplicate
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send, t, a, {time: 5, id: x, partition: 0, not_before: 10000000000100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send_many, t, [{payload: c, time: 5, partition: 1}, {payload: d, time: 5, partition: 0, not_before: 10000000000100}], {timeout: 86400000}], raises: full}
      - {call: [send_many, t, [{payload: c, time: 5, not_before: 10000000000100}, {payload: d, time: 5, not_before: 10000000000100}], {timeout: 86400000}], raises: full}
      - {call: [send_many, t, [{payload: c, time: 5, partition: 0}, {payload: d, time: 5, partition: 1, delay: 60000}], {timeout: 86400000}], raises: full}
      - {call: [send_many, t, [{payload: c, time: 5, partition: 0}, {payload: a, time: 5, id: x, not_before: 10000000000100}], {timeout: 86400000}], raises: full}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 10000000000100, sequence: 1}]}
      - {call: [send, t, c, {time: 5}], returns: {partition: 1, offset: 0}}

  - id: batch-replaces-records
    spec: [EX-40]
    why: all old records are removed first, so two can change places
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send_many, t, [{payload: a, time: 5, id: x, not_before: 100}, {payload: b, time: 5, id: z, not_before: 100}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 1, offset: -2}]}
      - {call: [send_many, t, [{payload: c, time: 5, id: x, partition: 1, not_before: 300, latest: true}, {payload: d, time: 5, id: z, partition: 0, not_before: 200, latest: true}, {payload: e, time: 5, id: x}], {timeout: 0}], returns: [{partition: 1, offset: -2}, {partition: 0, offset: -2}, {partition: 1, offset: -2, duplicate: true}]}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: z}}, due: 200, sequence: 2}, {record: {topic: t, partition: 1, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 300, sequence: 1}]}
      - {call: [send_many, t, [{payload: f, time: 5, id: z, not_before: 400, latest: true}, {payload: g, time: 5, id: x, not_before: 400}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 1, offset: -2, duplicate: true}]}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 1, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 300, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: f, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: z}}, due: 400, sequence: 3}]}

  - id: batch-that-fails-replaces-nothing
    spec: [EX-40]
    why: a record may not replace an earlier one of its batch
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x, not_before: 10000000000100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send_many, t, [{payload: c, time: 5, id: x, not_before: 10000000000200, latest: true}, {payload: d, time: 5}], {timeout: 0}], raises: full}
      - {call: [send_many, t, [{payload: c, time: 5, id: x}, {payload: d, time: 5, id: x, not_before: 10000000000200, latest: true}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: c, time: 5, id: z}, {payload: d, time: 5, id: z, not_before: 10000000000200, latest: true}], {timeout: 0}], raises: invalid_argument}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 10000000000100, sequence: 1}]}

  - id: batch-replaces-in-a-full-broker
    spec: [EX-40, EX-38]
    why: the state without the old record counts for the whole batch
    new: [9, {max_bytes: 200}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, {repeat: x, times: 200}, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send_many, t, [{payload: b, time: 5}, {payload: c, time: 5, id: x, not_before: 200}], {timeout: 0}], raises: full}
      - {call: [send_many, t, [{payload: b, time: 5}, {payload: c, time: 5, id: x, not_before: 200, latest: true}], {timeout: 0}], returns: [{partition: 0, offset: 1}, {partition: 0, offset: -2}]}

  - id: batch-while-ids-fill-the-broker
    spec: [EX-40, EX-38]
    why: only a batch of duplicates has room
    new: [9, {max_bytes: 128}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 1, offset: 0}}
      - {call: [send_many, t, [{payload: c, time: 5}, {payload: d, time: 5, id: x}], {timeout: 0}], raises: full}
      - {call: [send_many, t, [{payload: c, time: 5, id: z}, {payload: a, time: 5, id: x}], {timeout: 0}], returns: [{partition: 1, offset: 0, duplicate: true}, {partition: 0, offset: 0, duplicate: true}]}
