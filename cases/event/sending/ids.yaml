# yaml-language-server: $schema=../../case.schema.json
# Records with ids. No time passes in a case, so a window is 0 or long.
system: event
cases:
  - id: id-makes-a-second-send-a-duplicate
    spec: [EX-35]
    why: it publishes nothing, and returns the first result whatever its other arguments are
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {time: 5, partition: 2}], returns: {partition: 2, offset: 0}}
      - {call: [send, t, b, {time: 5, id: x, partition: 2}], returns: {partition: 2, offset: 1}}
      - {call: [send, t, b, {time: 5, id: x, partition: 2}], returns: {partition: 2, offset: 1, duplicate: true}}
      - {call: [send, t, c, {time: 6, id: x, partition: 0, key: k, headers: [[h, v]], timeout: 60000}], returns: {partition: 2, offset: 1, duplicate: true}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [[2, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 2, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[2, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: []}}

  - id: id-that-is-empty-is-none
    spec: [EX-35]
    why: such records are no duplicates, and their attributes have no id
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: ""}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: ""}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}

  - id: ids-are-compared-by-their-bytes
    spec: [EX-35]
    why: nothing is trimmed, folded or normalised, and NUL does not end an id
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: X}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a, {time: 5, id: "x "}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, a, {time: 5, id: "x\0"}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, a, {time: 5, id: "x\0y"}], returns: {partition: 0, offset: 4}}
      - {call: [send, t, a, {time: 5, id: "\u00e9"}], returns: {partition: 0, offset: 5}}
      - {call: [send, t, a, {time: 5, id: "e\u0301"}], returns: {partition: 0, offset: 6}}
      - {call: [send, t, a, {time: 5, id: "\U0001F600"}], returns: {partition: 0, offset: 7}}
      - {call: [send, t, a, {time: 5, id: "x\0"}], returns: {partition: 0, offset: 3, duplicate: true}}
      - {call: [send, t, a, {time: 5, id: "\U0001F600"}], returns: {partition: 0, offset: 7, duplicate: true}}

  - id: id-belongs-to-its-topic
    spec: [EX-35]
    why: another topic may use it, and a key or a header with its text is no id
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [send, t, a, {time: 5, key: x, headers: [[id, x]]}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [send, u, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [send, u, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}

  - id: id-has-at-most-256-bytes
    spec: [EX-35]
    why: bytes count, not characters, and the last byte tells two ids apart
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: {repeat: x, times: 257}}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, id: {repeat: "é", times: 129}}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, id: {repeat: "é", times: 128}}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: {repeat: x, times: 256}}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a, {time: 5, id: {repeat: x, times: 255}}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, a, {time: 5, id: {repeat: x, times: 256}}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: {repeat: "é", times: 128}}}]}}

  - id: id-shares-max-payload
    spec: [EX-35]
    why: it counts 8 bytes and its length, rounded up to a multiple of 8
    new: [9, {max_payload: 32}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, {repeat: a, times: 17}, {time: 5, id: x}], raises: invalid_argument}
      - {call: [send, t, {repeat: a, times: 16}, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, {repeat: a, times: 16}, {time: 5, id: abcdefgh}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, {repeat: a, times: 9}, {time: 5, id: abcdefghi}], raises: invalid_argument}
      - {call: [send, t, {repeat: a, times: 8}, {time: 5, id: abcdefghi}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, {repeat: a, times: 9}, {time: 5, id: z, key: k}], raises: invalid_argument}
      - {call: [send, t, {repeat: a, times: 8}, {time: 5, id: z, key: k}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, {repeat: a, times: 32}, {time: 5, id: ""}], returns: {partition: 0, offset: 4}}

  - id: id-is-text-with-binary
    spec: [EX-35, OP-01]
    why: the payload, the key and the headers beside it may have any bytes
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, {hex: ff00}, {time: 5, key: {hex: fe}, headers: [[h, {hex: "80"}]], id: "xö"}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: "xö"}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 1, attributes: {time: 5, key: {hex: fe}, headers: [[h, {hex: "80"}]], id: "xö"}}]}}

  - id: id-must-be-utf-8-with-binary
    spec: [EX-35, EX-39, EX-40, OP-01]
    why: the option does not cover ids
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: {hex: ff}}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: {hex: ff}}], {timeout: 0}], raises: invalid_argument}
      - {call: [cancel, t, {hex: ff}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}

  - id: duplicate-must-be-valid
    spec: [EX-35]
    why: the arguments are validated before the id is looked up
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, {repeat: a, times: 1025}, {time: 5, id: x}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, id: x, partition: 1}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, id: x, partition: -1}], raises: invalid_argument}
      - {call: [send, t, a, {time: -1, id: x}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, id: x, timeout: -1}], raises: invalid_argument}

  - id: duplicate-needs-no-room
    spec: [EX-35]
    why: it does not wait in a full partition, and a send that has failed leaves no id
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, a, {time: 5, id: x, timeout: 86400000}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, b, {time: 5, id: z}], raises: full}
      - {call: [send, t, b, {time: 5, id: z, timeout: 1}], raises: full}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [send, t, b, {time: 5, id: z, timeout: 60000}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1, duplicate: true}}

  - id: duplicate-takes-no-turn
    spec: [EX-35, EX-16]
    why: the next record goes to the partition after the last new record's partition
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, c, {time: 5}], returns: {partition: 2, offset: 0}}

  - id: duplicate-of-a-delayed-record
    spec: [EX-35, EX-27]
    why: it moves nothing, and the offset stays -2 after the record is published and handled
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 5, id: x, partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, b, {time: 5, id: x, partition: 1, not_before: 50}], returns: {partition: 1, offset: -2, duplicate: true}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 1, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [], 64, 99], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 1, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [[1, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 1, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: []}}

  - id: delayed-duplicate-of-a-published-record
    spec: [EX-35, EX-27]
    why: it returns the offset of the first send, and delays nothing
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x, delay: 60000}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [delayed, t, 0, 0, 9], returns: []}

  - id: id-does-not-pass-to-the-next-record
    spec: [EX-35, EX-23]
    why: the records of one call have ids of different lengths, or none
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, id: abcdefghi}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: abcdefgh, headers: [[h, v]]}], returns: {partition: 0, offset: 2}}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [send, t, e, {time: 5, id: x, key: k}], returns: {partition: 0, offset: 4}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: abcdefghi}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: [[h, v]], id: abcdefgh}}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4}, {topic: t, partition: 0, offset: 4, payload: e, attempt: 1, delivery: 5, attributes: {time: 5, key: k, headers: [], id: x}}]}}
