# yaml-language-server: $schema=../../case.schema.json
# Freeing an id, the option latest, and keeping the id of a cancelled record. A not_before below 10^12 has passed.
system: event
cases:
  - id: forget-frees-the-id-in-each-state
    spec: [EX-52]
    why: each record stays as it is, with its id
    new: [20]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, id: handled}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: dead}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a, {time: 5, id: resting}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, a, {time: 5, id: running}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: handled}}, {topic: t, partition: 0, offset: 1, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: dead}}, {topic: t, partition: 0, offset: 2, payload: a, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: [], id: resting}}, {topic: t, partition: 0, offset: 3, payload: a, attempt: 1, delivery: 4, attributes: {time: 5, key: "", headers: [], id: running}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [0, 2, reject, 0], [0, 3, retry, 1000]], 64, 100], returns: {settled: [1, 1, 1], records: []}}
      - {call: [send, t, a, {time: 5, id: waiting}], returns: {partition: 0, offset: 4}}
      - {call: [forget, t, handled], returns: true}
      - {call: [forget, t, handled], returns: false}
      - {call: [forget, t, dead], returns: true}
      - {call: [forget, t, dead], returns: false}
      - {call: [forget, t, resting], returns: true}
      - {call: [forget, t, resting], returns: false}
      - {call: [forget, t, running], returns: true}
      - {call: [forget, t, running], returns: false}
      - {call: [forget, t, waiting], returns: true}
      - {call: [forget, t, waiting], returns: false}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 64, 1100], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: a, attempt: 2, delivery: 5, attributes: {time: 5, key: "", headers: [], id: resting}}, {topic: t, partition: 0, offset: 4, payload: a, attempt: 1, delivery: 6, attributes: {time: 5, key: "", headers: [], id: waiting}}]}}
      - {call: [discard, t, g, [2]], returns: 1}
      - {call: [send, t, b, {time: 5, id: handled}], returns: {partition: 0, offset: 5}}
      - {call: [send, t, b, {time: 5, id: dead}], returns: {partition: 0, offset: 6}}
      - {call: [send, t, b, {time: 5, id: resting}], returns: {partition: 0, offset: 7}}
      - {call: [send, t, b, {time: 5, id: running}], returns: {partition: 0, offset: 8}}
      - {call: [send, t, b, {time: 5, id: waiting}], returns: {partition: 0, offset: 9}}
      - {call: [send, t, c, {time: 5, id: resting}], returns: {partition: 0, offset: 7, duplicate: true}}

  - id: forget-frees-only-its-id
    spec: [EX-52]
    why: other ids and other topics stay, and a key is no id
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [forget, t, x], returns: false}
      - {call: [send, t, a, {time: 5, id: "xö"}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z, key: k}], returns: {partition: 0, offset: 1}}
      - {call: [send, u, a, {time: 5, id: "xö"}], returns: {partition: 0, offset: 0}}
      - {call: [forget, t, k], returns: false}
      - {call: [forget, t, Z], returns: false}
      - {call: [forget, t, "xö"], returns: true}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [send, u, a, {time: 5, id: "xö"}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, a, {time: 5, id: "xö"}], returns: {partition: 0, offset: 2}}

  - id: forget-without-a-window
    spec: [EX-52, EX-36]
    why: the id follows the new record, although the old one is still kept
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [forget, t, x], returns: true}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 64, 100], returns: {settled: [1], records: []}}
      - {call: [forget, t, x], returns: false}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 2}}

  - id: forget-refuses-a-delayed-record
    spec: [EX-52]
    why: that also holds while it is due, but not after it is published
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [forget, t, x], raises: invalid_argument}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [forget, t, x], returns: true}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}

  - id: forget-refuses-wrong-ids
    spec: [EX-52]
    why: an empty id does not name the records that have none
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: {repeat: x, times: 256}}], returns: {partition: 0, offset: 1}}
      - {call: [forget, t, ""], raises: invalid_argument}
      - {call: [forget, t, {repeat: x, times: 257}], raises: invalid_argument}
      - {call: [forget, u, x], raises: invalid_argument}
      - {call: [forget, t, {repeat: x, times: 256}], returns: true}

  - id: forget-frees-the-bytes-of-the-id
    spec: [EX-52, EX-38]
    why: they are freed only once, also when the window ends later
    new: [9, {max_bytes: 64}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 64, 100], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [forget, t, x], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, b], returns: 2}
      - {call: [publish, t, 0, b], returns: -1}

  - id: forget-ends-the-hold-of-a-redelivered-dead-letter
    spec: [EX-52, EX-36]
    why: the dead letter is still delivered
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 64, 100], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [forget, t, x], returns: true}
      - {call: [forget, t, x], returns: false}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}}

  - id: concurrent-forget-makes-room
    spec: [EB-15, EX-52, EX-38]
    why: the sender gets the bytes of the id directly
    new: [9, {max_bytes: 64}]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 64, 100], returns: {settled: [1], records: []}}
    threads:
      - [[send, t, b, {time: 5, timeout: 60000}]]
      - [[forget, t, x]]
      - [[forget, t, x]]
    rounds: 30
    check: linearizable

  - id: latest-is-no-duplicate-in-any-state
    spec: [EX-52]
    why: the old records stay, and the ids belong to the new ones
    new: [20]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, id: handled}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: dead}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a, {time: 5, id: resting}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, a, {time: 5, id: running}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: handled}}, {topic: t, partition: 0, offset: 1, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: dead}}, {topic: t, partition: 0, offset: 2, payload: a, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: [], id: resting}}, {topic: t, partition: 0, offset: 3, payload: a, attempt: 1, delivery: 4, attributes: {time: 5, key: "", headers: [], id: running}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [0, 2, reject, 0], [0, 3, retry, 1000]], 64, 100], returns: {settled: [1, 1, 1], records: []}}
      - {call: [send, t, a, {time: 5, id: waiting}], returns: {partition: 0, offset: 4}}
      - {call: [send, t, b, {time: 5, id: handled, not_before: 2000, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: dead, not_before: 2000, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: resting, not_before: 2000, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: running, not_before: 2000, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: waiting, not_before: 2000, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, id: waiting}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 64, 2000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: a, attempt: 2, delivery: 5, attributes: {time: 5, key: "", headers: [], id: resting}}, {topic: t, partition: 0, offset: 4, payload: a, attempt: 1, delivery: 6, attributes: {time: 5, key: "", headers: [], id: waiting}}, {topic: t, partition: 0, offset: 5, payload: b, attempt: 1, delivery: 7, attributes: {time: 5, key: "", headers: [], id: handled}}, {topic: t, partition: 0, offset: 6, payload: b, attempt: 1, delivery: 8, attributes: {time: 5, key: "", headers: [], id: dead}}, {topic: t, partition: 0, offset: 7, payload: b, attempt: 1, delivery: 9, attributes: {time: 5, key: "", headers: [], id: resting}}, {topic: t, partition: 0, offset: 8, payload: b, attempt: 1, delivery: 10, attributes: {time: 5, key: "", headers: [], id: running}}, {topic: t, partition: 0, offset: 9, payload: b, attempt: 1, delivery: 11, attributes: {time: 5, key: "", headers: [], id: waiting}}]}}

  - id: latest-replaces-a-delayed-record
    spec: [EX-52, EX-39]
    why: it uses the room of the old record
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 50, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: x, not_before: 100, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, id: x, not_before: 100, latest: false}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [send, t, d, {time: 5, id: x, not_before: 200}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [send, t, e, {time: 5, id: x, not_before: 200, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: e, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 200, sequence: 1}]}

  - id: latest-and-then-cancel-frees-the-id
    spec: [EX-52, EX-39]
    why: the record before it does not get the id back
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: x, not_before: 2000, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, x], returns: true}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 1}}

  - id: latest-needs-an-id
    spec: [EX-52]
    why: the old id stays
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, not_before: 100, latest: true}], raises: invalid_argument}
      - {call: [send, t, b, {time: 5, latest: true}], raises: invalid_argument}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, b, {time: 5, id: x, delay: 60000, latest: true}], returns: {partition: 0, offset: -2}}

  - id: latest-that-finds-no-room-changes-nothing
    spec: [EX-52]
    why: the old id stays
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, id: x, not_before: 2000, latest: true}], raises: full}
      - {call: [send_many, t, [{payload: c, time: 5, id: x, not_before: 2000, latest: true}], {timeout: 0}], raises: full}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}

  - id: latest-in-a-full-broker
    spec: [EX-52, EX-38]
    why: the old id counts until the call has succeeded, and not afterwards
    new: [9, {max_bytes: 128}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: z}], returns: {partition: 0, offset: 1}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [send, t, b, {time: 5, id: x, not_before: 2000, latest: true}], raises: full}
      - {call: [forget, t, z], returns: true}
      - {call: [send, t, b, {time: 5, id: x, not_before: 2000, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, x], returns: true}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [publish, t, 0, c], returns: 3}
      - {call: [publish, t, 0, c], returns: 4}
      - {call: [publish, t, 0, c], returns: 5}
      - {call: [publish, t, 0, c], returns: -1}

  - id: latest-in-a-batch
    spec: [EX-52, EX-40]
    why: each record has its own option
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: w}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a, {time: 5, id: z, not_before: 10000000000100}], returns: {partition: 0, offset: -2}}
      - {call: [send_many, t, [{payload: b, time: 5, id: w, not_before: 10000000002000}, {payload: c, time: 5, id: x, not_before: 10000000002000, latest: true}, {payload: d, time: 5, id: z, not_before: 10000000002000, latest: true}, {payload: e, time: 5, id: x}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}, {partition: 0, offset: -2}, {partition: 0, offset: -2}, {partition: 0, offset: -2, duplicate: true}]}
      - {call: [send_many, t, [{payload: f, time: 5, id: v}, {payload: f, time: 5, id: v, not_before: 10000000002000, latest: true}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: f, time: 5, latest: true}], {timeout: 0}], raises: invalid_argument}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 10000000002000, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: z}}, due: 10000000002000, sequence: 2}]}
      - {call: [cancel, t, x], returns: true}
      - {call: [send, t, g, {time: 5, id: x}], returns: {partition: 0, offset: 2}}

  - id: latest-without-a-delay-publishes-in-order
    spec: [EX-52, EX-16]
    why: it takes the id of a published record, and the place of a delayed one in any partition
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send, t, a, {time: 5, id: x, partition: 0, latest: true}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: x, partition: 0, latest: true, timeout: 60000}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [send, t, d, {time: 5, id: z, partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, e, {time: 5, id: z, latest: true}], returns: {partition: 0, offset: 2}}
      - {call: [delayed, t, 0, 0, 1000], returns: []}
      - {call: [send, t, f, {time: 5, id: z}], returns: {partition: 0, offset: 2, duplicate: true}}
      - {call: [send, t, g, {time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [forget, t, x], returns: true}
      - {call: [send, t, h, {time: 5, id: x}], returns: {partition: 0, offset: 3}}

  - id: latest-without-a-delay-never-waits
    spec: [EX-52, EX-40]
    why: the old id and the delayed record stay
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, id: x, latest: true}], raises: full}
      - {call: [send, t, c, {time: 5, id: z, latest: true, timeout: 3600000}], raises: full}
      - {call: [send_many, t, [{payload: c, time: 5, id: x, latest: true}], {timeout: 3600000}], raises: full}
      - {call: [send_many, t, [{payload: c, time: 5, id: z, latest: true}], {timeout: 0}], raises: full}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [cancel, t, z], returns: true}

  - id: latest-without-a-delay-in-a-full-broker
    spec: [EX-52, EX-38]
    why: it uses the bytes of the delayed record, but not the bytes of an id
    new: [9, {max_bytes: 256}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, {repeat: b, times: 200}, {time: 5, id: z, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, id: x, latest: true}], raises: full}
      - {call: [send, t, c, {time: 5, id: z, latest: true}], returns: {partition: 0, offset: 1}}

  - id: latest-without-a-delay-in-a-batch
    spec: [EX-52, EX-40]
    why: the records keep their order, and a later one with the id is a duplicate of the new record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: z, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send_many, t, [{payload: b, time: 5, id: z, latest: true}, {payload: c, time: 5}, {payload: d, time: 5, id: x, latest: true}, {payload: e, time: 5, id: x}], {timeout: 60000}], returns: [{partition: 0, offset: 1}, {partition: 0, offset: 2}, {partition: 0, offset: 3}, {partition: 0, offset: 3, duplicate: true}]}
      - {call: [send_many, t, [{payload: f, time: 5, id: x, latest: true}, {payload: f, time: 5, id: x, latest: true}], {timeout: 0}], raises: invalid_argument}
      - {call: [delayed, t, 0, 0, 1000], returns: []}
      - {call: [send, t, g, {time: 5, id: z}], returns: {partition: 0, offset: 1, duplicate: true}}

  - id: latest-ends-the-hold-of-a-redelivered-dead-letter
    spec: [EX-52, EX-36]
    why: the dead letter does not get the id back
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 64, 100], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [send, t, b, {time: 5, id: x, not_before: 2000, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, x], returns: true}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 1}}

  - id: concurrent-latest-is-one-step
    spec: [EB-15, EX-52]
    why: no other send finds the id free
    new: [9]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
    threads:
      - [[send, t, b, {time: 5, id: x, not_before: 100, latest: true}], [send, t, c, {time: 5, id: x, latest: true}], [send, t, c, {time: 5, id: x, not_before: 100, latest: true}]]
      - [[send, t, d, {time: 5, id: x}], [send, t, d, {time: 5, id: x}]]
      - [[next_at, t, g, m, [], 1, 100], [delayed, t, 0, 0, 9]]
    rounds: 30
    check: linearizable

  - id: cancel-keeping-id-keeps-the-id
    spec: [EX-52]
    why: only forget and latest bring such a record back
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [cancel_keeping_id, t, x], returns: false}
      - {call: [send, t, a, {time: 5, id: "xö", partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, a, {time: 5, id: z, partition: 0, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [cancel_keeping_id, t, "xö"], returns: true}
      - {call: [cancel_keeping_id, t, "xö"], returns: false}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: z}}, due: 100, sequence: 2}]}
      - {call: [cancel_keeping_id, t, z], returns: true}
      - {call: [send, t, a, {time: 5, id: "xö"}], returns: {partition: 1, offset: -2, duplicate: true}}
      - {call: [send, t, a, {time: 5, id: "xö", not_before: 100}], returns: {partition: 1, offset: -2, duplicate: true}}
      - {call: [cancel, t, z], returns: false}
      - {call: [forget, t, "xö"], returns: true}
      - {call: [send, t, b, {time: 5, id: "xö", partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z, partition: 0, not_before: 2000, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: z}}, due: 2000, sequence: 1}]}

  - id: cancel-keeping-id-leaves-other-records
    spec: [EX-52]
    why: it begins no window for an id that no delayed record has
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [cancel_keeping_id, t, x], returns: false}
      - {call: [cancel_keeping_id, t, z], returns: false}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1}}
      - {call: [cancel_keeping_id, t, ""], raises: invalid_argument}
      - {call: [cancel_keeping_id, t, {repeat: x, times: 257}], raises: invalid_argument}
      - {call: [cancel_keeping_id, u, x], raises: invalid_argument}

  - id: cancel-keeping-id-keeps-it-only-for-the-window
    spec: [EX-52, EX-36]
    why: no record of the partition holds the id
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [cancel_keeping_id, t, x], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [send, t, b, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [cancel_keeping_id, t, x], returns: true}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}

  - id: cancel-keeping-id-counts-the-id
    spec: [EX-52, EX-38]
    why: the record no longer counts
    new: [9, {max_bytes: 98}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [cancel_keeping_id, t, x], returns: true}
      - {call: [publish, t, 0, b], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, b], returns: -1}
