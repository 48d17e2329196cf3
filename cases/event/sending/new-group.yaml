# yaml-language-server: $schema=../../case.schema.json
# A new group gets the records that a group ordered by key has read, but not settled.
system: event
cases:
  - id: new-group-gets-the-records-of-a-window
    spec: [EX-62, EB-07]
    why: no group has settled them, so new groups of both orders get them
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 1000]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [join_with, t, h, m, {order: key}], returns: []}
      - {call: [next_at, t, h, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 5}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 6}]}}
      - {call: [join, t, i, m], returns: [0]}
      - {call: [poll, t, i, m, 9], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, i, m, 0, 0], returns: true}
      - {call: [poll, t, i, m, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: new-group-begins-at-the-earliest-unsettled-record
    spec: [EX-62]
    why: it gets the settled records behind that record, but none before it; a dead letter is settled
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [0, 2, reject, 0], [0, 4, ack, 0]], 0, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [join_with, t, h, m, {order: key}], returns: []}
      - {call: [next_at, t, h, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 5}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 6}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, h, m, [[0, 6, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [join, t, i, m], returns: [0]}
      - {call: [poll, t, i, m, 9], returns: [{topic: t, partition: 0, offset: 2, payload: c}]}
      - {call: [ack, t, i, m, 0, 2], returns: true}
      - {call: [poll, t, i, m, 9], returns: [{topic: t, partition: 0, offset: 3, payload: d}]}
      - {call: [ack, t, i, m, 0, 3], returns: true}
      - {call: [next_at, t, h, m, [[0, 5, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [join, t, j, m], returns: [0]}
      - {call: [poll, t, j, m, 9], returns: []}

  - id: records-for-a-new-group-take-no-room
    spec: [EX-62, EB-05]
    why: the senders have the whole capacity, also after a new group has begun before the retained records
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [publish, t, 0, e], returns: -1}
      - {call: [poll, t, h, m, 9], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: surplus-for-a-new-group-ends-at-the-capacity
    spec: [EX-62]
    why: a new group gets the failing record behind which two are settled, but the third drops it
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 1000], [0, 2, ack, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 9], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [poll, t, h, m, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, h, m, 0, 1], returns: true}
      - {call: [poll, t, h, m, 9], returns: [{topic: t, partition: 0, offset: 2, payload: c}]}
      - {call: [ack, t, h, m, 0, 2], returns: true}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [poll, t, h, m, 9], returns: [{topic: t, partition: 0, offset: 3, payload: d}]}
      - {call: [ack, t, h, m, 0, 3], returns: true}
      - {call: [join, t, i, m], returns: [0]}
      - {call: [poll, t, i, m, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: surplus-stays-for-a-group-that-has-begun
    spec: [EX-62]
    why: the topic drops no record that a new group has yet to read
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 1000], [0, 2, ack, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [poll, t, h, m, 9], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: records-for-a-new-group-give-way-to-max-bytes
    spec: [EX-62, OP-03]
    why: each counts 33 bytes, so the window and the kept records fill the broker, and the next record drops the oldest
    new: [9, {max_bytes: 132}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
