# yaml-language-server: $schema=../../case.schema.json
# A handle must not remember more than names. The cases also run without handles.
system: event
cases:
  - id: handle-batches-follow-the-membership
    spec: [EB-18, EB-17]
    why: ack_many must use the current partitions, like ack
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [ack_many, t, g, m, [[0, 0]]], returns: [false]}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0]]], returns: [false, false]}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0]]], returns: [false, false]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0]]], returns: [true, true]}
