# yaml-language-server: $schema=../../case.schema.json
# A history without limits has only the records that a new group needs.
system: event
cases:
  - id: oldest-start-has-the-unsettled-records
    spec: [EX-62, EX-47, EX-48]
    why: a new group and a seek reach them, but they do not count as a history
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [0, 3, ack, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [1], since: 0}}
      - {call: [create_group_at, t, h, 0, partition], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 5}]}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [delete_group, t, h], returns: true}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 6}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 7}]}}
      - {call: [next_at, t, g, m, [[0, 6, ack, 0], [0, 7, ack, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [3], since: 0}}

  - id: removed-limits-keep-the-unsettled-records
    spec: [EX-62, EX-44]
    why: only the settled records before them go
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [0, 3, ack, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [1], since: 0}}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
