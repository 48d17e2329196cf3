# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: create-group-once
    spec: [EX-18]
    why: the result says whether the group is new, and each topic has its own groups
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [create_group, t, g], returns: false}
      - {call: [create_group, t, G], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [create_group, u, g], returns: true}

  - id: create-group-keeps-records-for-a-late-member
    spec: [EX-18, EB-14]
    why: another group acknowledges the record before the first member joins
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}

  - id: create-group-begins-at-the-earliest-retained-record
    spec: [EX-18, EB-07]
    why: it begins neither at offset 0 nor at the end
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: z}]}

  - id: create-group-adds-no-member
    spec: [EX-18, EX-11]
    why: the group exists, and its partitions have no owner
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [create_group, t, g], returns: true}
      - {call: [groups, t], returns: [g]}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 1, retained: 1}], groups: [{name: g, members: [], partitions: [{owner: null, committed: 0, lag: 1, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}]}}

  - id: create-group-leaves-an-existing-group-alone
    spec: [EX-18, EB-11]
    why: every worker may call it at its start, so members, deliveries and offsets stay
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [create_group, t, g], returns: false}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [leave, t, g, m], returns: true}
      - {call: [create_group, t, g], returns: false}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: []}

  - id: create-group-after-its-deletion
    spec: [EX-18, EB-19]
    why: a declared group is deleted like any other, and its name is free again
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [create_group, t, g], returns: true}

  - id: create-group-creates-no-topic
    spec: [EX-18, EB-03, EB-04]
    why: a refused call leaves nothing behind
    new: [2]
    steps:
      - {call: [create_group, t, g], raises: invalid_argument}
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}

  - id: concurrent-create-group
    spec: [EX-18, EB-15]
    why: at most one call creates the group, and none replaces the group of a member
    new: [2]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
    threads:
      - [[create_group, t, g], [create_group, t, h]]
      - [[create_group, t, h], [create_group, t, g]]
      - [[join, t, g, m], [poll, t, g, m, 1], [ack, t, g, m, 0, 0]]
    rounds: 100
    check: linearizable
