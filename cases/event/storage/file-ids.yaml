# yaml-language-server: $schema=../../case.schema.json
# What a file keeps of ids.
system: event
cases:
  - id: file-keeps-ids
    spec: [FI-02, FI-09, EX-37]
    why: a backup also has the window, and the ids of handled, retained and delayed records
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [set_id_window, t, 600000], returns: 3600000}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 5, id: x, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 1, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 1, 0], returns: true}
      - {call: [send, t, b, {time: 5, id: z, partition: 0, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: z}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, c, {time: 5, id: w, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, d, {time: 5, id: v, partition: 1, not_before: 200}], returns: {partition: 1, offset: -2}}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 1, offset: 0, duplicate: true}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [send, t, c, {time: 5, id: w}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [set_id_window, t, 600000], returns: 600000}
      - {call: [cancel, t, v], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [cancel, t, v], returns: false}
      - {call: [reopen, copy], returns: null}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 1, offset: 0, duplicate: true}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [send, t, c, {time: 5, id: w}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [set_id_window, t, 600000], returns: 600000}
      - {call: [send, t, d, {time: 5, id: v}], returns: {partition: 1, offset: -2, duplicate: true}}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: c, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: w}}, {topic: t, partition: 1, offset: 1, payload: d, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: [], id: v}}]}}

  - id: file-keeps-ids-without-a-window
    spec: [FI-02, FI-09, EX-37]
    why: they still end with their records, also in a group ordered by key, and ended ones stay ended
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: z}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, c, {time: 5, id: w}], returns: {partition: 0, offset: 2}}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [set_id_window, t, 0], returns: 0}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [reopen, copy], returns: null}
      - {call: [set_id_window, t, 3600000], returns: 0}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [send, t, c, {time: 5, id: w}], returns: {partition: 0, offset: 2, duplicate: true}}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: [], id: z}}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 4}}

  - id: file-keeps-the-sequence-of-delayed-records
    spec: [FI-02, FI-09, EX-41]
    why: a page can go on in another connection
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, c, {time: 5, id: x, not_before: 100, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, id: z, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [cancel, t, z], returns: true}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 1, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 100, sequence: 2}, {record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 100, sequence: 3}]}
      - {call: [reopen, copy], returns: null}
      - {call: [send, t, e, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 100, 2, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 100, sequence: 3}, {record: {topic: t, partition: 0, offset: -2, payload: e, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 100, sequence: 5}]}

  - id: file-counts-ids-after-it-is-opened
    spec: [FI-02, EX-38]
    why: the id of a handled record still fills the broker
    new: [9, {max_bytes: 64}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [send, t, b, {time: 5, id: z}], raises: full}
      - {call: [reopen, copy], returns: null}
      - {call: [send, t, b, {time: 5, id: z}], raises: full}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1}}

  - id: file-keeps-ids-in-a-checkpoint
    spec: [FI-02, EX-37]
    why: the large record makes the file write a checkpoint between the records with ids
    new: [512, {max_payload: 1048576}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send_many, t, [{for: i, from: 0, to: 299, each: [{payload: a, time: 5, id: x$(i)}]}], {timeout: 0}], returns: [{for: i, from: 0, to: 299, each: [{partition: 0, offset: $(i)}]}]}
      - {call: [seek, t, g, 0, 150], returns: true}
      - {call: [publish, t, 0, {repeat: x, times: 1000000}], returns: 300}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 301}}
      - {call: [reopen, first], returns: null}
      - {call: [send_many, t, [{for: i, from: 0, to: 299, each: [{payload: a, time: 5, id: x$(i)}]}], {timeout: 0}], returns: [{for: i, from: 0, to: 299, each: [{partition: 0, offset: $(i), duplicate: true}]}]}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 301, duplicate: true}}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [send, t, a, {time: 5, id: x150}], returns: {partition: 0, offset: 150, duplicate: true}}
      - {call: [send, t, a, {time: 5, id: x149}], returns: {partition: 0, offset: 302}}
