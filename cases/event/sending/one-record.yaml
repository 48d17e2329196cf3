# yaml-language-server: $schema=../../case.schema.json
# Where the calls for one record meet other rules.
system: event
cases:
  - id: end-delays-goes-by-the-due-time-across-partitions
    spec: [EX-53, EX-41]
    why: the record of partition 1 was due first, so it gets the lower sequence
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 8796093022209}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 8796093022208}], returns: {partition: 1, offset: -2}}
      - {call: [end_delays, t], returns: 2}
      - {call: [delayed, t, 0, 0, 9], returns: [{record: {topic: t, partition: 1, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: {set: true}, sequence: 3}, {record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: {set: true}, sequence: 4}]}

  - id: replace-and-cancel-beside-a-redelivery-with-the-same-id
    spec: [EX-52, EX-39, EX-36]
    why: the delayed record is replaced, and the dead letter gets the id only after cancel
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, b, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [send, t, c, {time: 5, id: x, not_before: 100, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, x], returns: true}
      - {call: [send, t, d, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}

  - id: duplicate-of-several-redeliveries-gets-the-lowest-offset
    spec: [EX-36]
    why: the order in which they were offered again does not count
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
