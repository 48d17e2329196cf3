# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: delete-topic-returns-true-once
    spec: [EX-10, EB-03]
    why: a topic that does not exist is no error here
    needs: [delete_topic]
    new: [1]
    steps:
      - {call: [delete_topic, t], returns: false}
      - {call: [create, t, 1], returns: true}
      - {call: [delete_topic, t], returns: true}
      - {call: [delete_topic, t], returns: false}
      - {call: [publish, t, 0, x], raises: invalid_argument}

  - id: delete-topic-leaves-nothing-to-its-successor
    spec: [EX-10, EB-18]
    why: a handle stands for the names, and must not reach the records, groups or partitions of the old topic
    needs: [delete_topic]
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [delete_topic, t], returns: true}
      - {call: [poll, t, g, a, 1], raises: invalid_argument}
      - {call: [ack, t, g, a, 0, 0], raises: invalid_argument}
      - {call: [create, t, 1], returns: true}
      - {call: [ack, t, g, a, 0, 0], returns: false}
      - {call: [publish, t, 0, z], returns: 0}
      - {call: [poll, t, g, a, 1], returns: []}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: z}]}
      - {call: [ack, t, g, a, 0, 0], returns: true}

  - id: delete-topic-never-repeats-delivery-numbers
    spec: [EX-03, EX-10]
    why: a late answer must not settle a record of the new topic, nor one of another topic
    needs: [delete_topic, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [delete_topic, t], returns: true}
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, z], returns: 0}
      - {call: [next_at, t, g, a, [[0, 2, ack, 0]], 1, 0], returns: {settled: [0], records: [{topic: t, partition: 0, offset: 0, payload: z, attempt: 1, delivery: 3}]}}
      - {call: [join, u, g, a], returns: [0]}
      - {call: [publish, u, 0, w], returns: 0}
      - {call: [next_at, u, g, a, [], 1, 0], returns: {settled: [], records: [{topic: u, partition: 0, offset: 0, payload: w, attempt: 1, delivery: 4}]}}
      - {call: [delete_topic, u], returns: true}
      - {call: [create, v, 1], returns: true}
      - {call: [join, v, g, a], returns: [0]}
      - {call: [publish, v, 0, w], returns: 0}
      - {call: [next_at, v, g, a, [], 1, 0], returns: {settled: [], records: [{topic: v, partition: 0, offset: 0, payload: w, attempt: 1, delivery: 5}]}}

  - id: delete-group-forgets-dead-letters-and-keeps-counting
    spec: [EB-19, EX-03, EX-07]
    why: a new group of the same name has no dead letters, attempts or back-offs, and late answers miss it
    needs: [delete_group, next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, retry, 50]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [delete_group, t, g], returns: true}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [next_at, t, g, a, [[0, 2, ack, 0]], 1, 0], returns: {settled: [0], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 3}]}}
