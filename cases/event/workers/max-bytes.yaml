# yaml-language-server: $schema=../../case.schema.json
# A record with the payload x or z counts 33 bytes.
system: event
cases:
  - id: max-bytes-leaves-room-beside-dead-letters
    spec: [OP-03, EX-07]
    why: an empty partition takes a record until the dead letters alone have the limit
    new: [9, {max_bytes: 34}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish_many, t, [[0, x], [1, x]]], returns: [0, 0]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [next_at, t, g, m, [[1, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 2, z], returns: -1}
      - {call: [create, u, 2], returns: true}
      - {call: [delete_topic, t], returns: true}
      - {call: [publish_many, u, [[0, x], [0, x], [1, x]]], returns: [0, 1, 0]}

  - id: max-bytes-in-a-batch
    spec: [OP-03, EB-17]
    why: each item sees the bytes of those before it
    new: [9, {max_bytes: 66}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish_many, t, [[0, x], [1, x], [0, x], [1, x]]], returns: [0, 0, -1, -1]}

  - id: max-bytes-is-freed-by-a-seek
    spec: [OP-03, EX-09]
    why: the records that every group has passed are removed
    new: [9, {max_bytes: 66}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [publish, t, 0, x], returns: 2}
      - {call: [publish, t, 0, x], returns: 3}
      - {call: [publish, t, 0, z], returns: -1}

  - id: max-bytes-is-freed-by-deleting-a-slow-group
    spec: [OP-03, EB-19]
    why: only this group has held the record back
    new: [9, {max_bytes: 33}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [delete_group, t, h], returns: true}
      - {call: [publish, t, 0, z], returns: 1}

  - id: max-bytes-is-freed-by-deleting-a-topic
    spec: [OP-03, EX-10]
    why: its records and dead letters no longer count, but those of other topics do
    new: [9, {max_bytes: 99}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, x], returns: 0}
      - {call: [delete_topic, t], returns: true}
      - {call: [publish, u, 0, x], returns: 1}
      - {call: [publish, u, 0, x], returns: 2}
      - {call: [publish, u, 0, x], returns: -1}

  - id: max-bytes-counts-a-dead-letter-until-discard
    spec: [OP-03, EX-07, EX-08]
    why: a reject frees nothing, because the group keeps a copy
    new: [9, {max_bytes: 33}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [discard, t, g, [1]], returns: 1}
      - {call: [publish, t, 0, z], returns: 1}

  - id: max-bytes-counts-a-dead-letter-until-its-ack
    spec: [OP-03, EX-08]
    why: it counts once while it is offered again, in flight, or rejected again
    new: [9, {max_bytes: 33}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [publish, t, 0, z], returns: -1}

  - id: max-bytes-counts-no-reason
    spec: [OP-03, EX-21]
    why: the cause of a dead letter is free
    new: [9, {max_bytes: 34}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "no credit", 1], returns: 1}
      - {call: [publish, t, 0, z], returns: 1}

  - id: max-bytes-refuses-no-dead-letter
    spec: [OP-03, EX-07]
    why: each group gets its copy although the broker is full, and each copy counts
    new: [9, {max_bytes: 33}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, h, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, h, m, [[0, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [discard, t, g, [1]], returns: 1}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [discard, t, h, [2]], returns: 1}
      - {call: [publish, t, 0, z], returns: 1}

  - id: max-bytes-is-freed-of-the-letters-of-a-group
    spec: [OP-03, EB-19]
    why: listed dead letters and those that are offered again go with their group
    new: [9, {max_bytes: 66}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [delete_group, t, g], returns: true}
      - {call: [publish, t, 0, x], returns: 2}
      - {call: [publish, t, 0, x], returns: 3}
      - {call: [publish, t, 0, z], returns: -1}
