# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: delete-group-returns-true-once
    spec: [EB-19]
    why: a second call finds no group, because the first one deleted it
    needs: [delete_group]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [delete_group, t, g], returns: false}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [delete_group, t, g], returns: true}
      - {call: [delete_group, t, g], returns: false}

  - id: delete-group-frees-records
    spec: [EB-14, EB-19]
    why: an abandoned group must not keep a partition full for ever
    needs: [delete_group]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, abandoned, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [delete_group, t, abandoned], returns: true}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [publish, t, 0, e], returns: -1}

  - id: delete-group-keeps-records-without-groups
    spec: [EB-07, EB-14, EB-19]
    why: a topic without groups loses no record, and the next group starts with the earliest one
    needs: [delete_group]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [delete_group, t, g], returns: true}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: delete-group-removes-members
    spec: [EB-06, EB-19]
    why: a member of a deleted group is not a member of a new group with the same name
    needs: [delete_group]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [delete_group, t, g], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [join, t, g, other], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [leave, t, g, m], returns: false}
      - {call: [poll, t, g, other, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: delete-group-at-the-end-of-a-partition
    spec: [EB-14, EB-19]
    why: a deleted group that had acknowledged every record must not hold back the next one
    needs: [delete_group]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [delete_group, t, h], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
