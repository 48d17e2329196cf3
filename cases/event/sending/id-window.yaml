# yaml-language-server: $schema=../../case.schema.json
# How long a topic remembers an id, and what that counts. No time passes in a case, so a window is 0 or long.
system: event
cases:
  - id: id-is-remembered-after-its-record-is-handled
    spec: [EX-36]
    why: the default window is an hour
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [poll, t, g, m, 1], returns: []}

  - id: id-window-ignores-the-times-of-calls
    spec: [EX-36]
    why: neither the time of the record nor the now of next_at begins or ends it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: z}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 253402300799999], returns: {settled: [], records: []}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: -2, duplicate: true}}

  - id: set-id-window-returns-the-earlier-one
    spec: [EX-36]
    why: each topic has its own window, of at most ten years
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [set_id_window, t, 315360000000], returns: 3600000}
      - {call: [set_id_window, t, 315360000001], raises: invalid_argument}
      - {call: [set_id_window, t, -1], raises: invalid_argument}
      - {call: [set_id_window, t, 1], returns: 315360000000}
      - {call: [set_id_window, t, 0], returns: 1}
      - {call: [set_id_window, t, 0], returns: 0}
      - {call: [set_id_window, u, 60001], returns: 3600000}
      - {call: [set_id_window, u, 0], returns: 60001}
      - {call: [set_id_window, v, 0], raises: invalid_argument}

  - id: id-without-a-window-ends-with-its-record
    spec: [EX-36]
    why: it is remembered until the last group has acknowledged the record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 1, duplicate: true}}

  - id: id-without-a-window-ends-with-seek-and-delete-group
    spec: [EX-36]
    why: it does not matter which call removes the record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [seek, t, h, 0, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [delete_group, t, h], returns: true}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 2, duplicate: true}}

  - id: id-without-a-window-lasts-while-its-record-is-delayed
    spec: [EX-36]
    why: and then while the record is retained
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 1, duplicate: true}}

  - id: id-without-a-window-lasts-in-a-group-ordered-by-key
    spec: [EX-36, EX-23]
    why: the log no longer has these records, and a later one is settled first
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, id: x, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, id: w, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b1, {time: 5, id: z, key: b}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: [], id: x}}, {topic: t, partition: 0, offset: 2, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: [], id: z}}]}}
      - {call: [send, t, c, {time: 5, id: z}], returns: {partition: 0, offset: 2, duplicate: true}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, c, {time: 5, id: w}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [send, t, c, {time: 5, id: z}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 4}}
      - {call: [send, t, c, {time: 5, id: w}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [send, t, c, {time: 5, id: w}], returns: {partition: 0, offset: 5}}

  - id: dead-letter-does-not-keep-its-id
    spec: [EX-36]
    why: a new record gets the id, and keeps it when the dead letter is offered again and ends
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 1, duplicate: true}}

  - id: dead-letter-does-not-keep-its-id-by-key
    spec: [EX-36]
    why: a new record gets the id, and keeps it when the dead letter is offered again and ends
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 1, duplicate: true}}

  - id: id-window-of-0-ends-all-windows
    spec: [EX-36]
    why: a kept record keeps its id, other topics keep theirs, and a new window renews nothing
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [send, u, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [seek, u, g, 0, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [set_id_window, t, 3600000], returns: 0}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [send, u, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 2}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: a}]}
      - {call: [ack, t, g, m, 0, 2], returns: true}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 2, duplicate: true}}

  - id: id-window-changes-without-ending
    spec: [EX-36]
    why: a longer and a shorter window both hold for the id of a handled record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [set_id_window, t, 315360000000], returns: 3600000}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [set_id_window, t, 600000], returns: 315360000000}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}

  - id: id-window-begins-when-the-record-enters-the-log
    spec: [EX-36]
    why: the window at the time of the send does not matter for a delayed record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [send, t, b, {time: 5, id: z, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [set_id_window, t, 3600000], returns: 0}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: z}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 2}}

  - id: delete-topic-forgets-the-ids
    spec: [EX-36, EX-10]
    why: the new topic also has the default window
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 600000], returns: 3600000}
      - {call: [send, t, a, {time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b, {time: 5, id: z, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [delete_topic, t], returns: true}
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1}}
      - {call: [set_id_window, t, 0], returns: 3600000}

  - id: id-fills-max-bytes
    spec: [EX-35, EX-38]
    why: the record counts 32 + 1 + 24 bytes, and its id 16 + 64
    new: [9, {max_bytes: 137}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [publish, t, 0, b], returns: -1}

  - id: id-leaves-a-byte-of-max-bytes
    spec: [EX-35, EX-38]
    why: the record counts 32 + 1 + 24 bytes, and its id 16 + 64
    new: [9, {max_bytes: 138}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [publish, t, 0, b], returns: 1}

  - id: id-without-a-window-counts-only-its-length
    spec: [EX-35, EX-38]
    why: the records count 73 and 81 bytes
    new: [9, {max_bytes: 155}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: abcdefghi}], returns: {partition: 0, offset: 1}}
      - {call: [publish, t, 0, ""], returns: 2}
      - {call: [publish, t, 0, ""], returns: -1}

  - id: id-of-a-delayed-record-counts-when-it-is-published
    spec: [EX-38]
    why: the 64 bytes belong to the window, so the record counts 73 bytes before and 137 after
    new: [9, {max_bytes: 139}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [publish, t, 0, b], returns: 0}
      - {call: [publish, t, 0, c], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: b}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: c}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [publish, t, 0, e], returns: -1}

  - id: id-counts-after-its-record-is-handled
    spec: [EX-38]
    why: its 64 bytes are free when its window is over
    new: [9, {max_bytes: 97}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [publish, t, 0, c], returns: 2}

  - id: ids-alone-fill-the-broker
    spec: [EX-38]
    why: the ids of all topics count; even an empty partition is then full, but a duplicate needs no room
    new: [9, {max_bytes: 128}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 5, id: x, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [send, u, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z, partition: 0}], raises: full}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, c, {time: 5, partition: 0}], raises: full}
      - {call: [delete_topic, u], returns: true}
      - {call: [send, t, b, {time: 5, id: z, partition: 1}], returns: {partition: 1, offset: 0}}

  - id: ids-and-dead-letters-fill-the-broker
    spec: [EX-38]
    why: the dead letter counts 73 bytes and its id 64, so neither fills the broker alone
    new: [9, {max_bytes: 137}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [publish, t, 0, b], returns: 1}

  - id: ids-leave-room-for-one-more
    spec: [EX-38]
    why: two ids count 128 bytes, so a third is accepted, and a fourth only after their window
    new: [9, {max_bytes: 129}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send, t, a, {time: 5, id: w}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, a, {time: 5, id: z}], returns: {partition: 2, offset: 0}}
      - {call: [send, t, a, {time: 5, id: v}], raises: full}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [send, t, a, {time: 5, id: v}], returns: {partition: 3, offset: 0}}
