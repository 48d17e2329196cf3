# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: leave-a-member-is-true-once
    spec: [EB-06]
    why: the second call returns false
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [leave, t, g, m], returns: false}
      - {call: [leave, t, g, m], returns: false}

  - id: leave-gives-the-partitions-to-those-who-stay
    spec: [EB-08, EB-10]
    why: the remaining member must get the partitions of the one that leaves
    new: [2]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3]}
      - {call: [join, t, g, b], returns: [1, 3]}
      - {call: [leave, t, g, a], returns: true}
      - {call: [join, t, g, b], returns: [0, 1, 2, 3]}

  - id: leave-of-a-middle-member
    spec: [EB-08, EB-10]
    why: the partitions are shared out again among the remaining members
    new: [2]
    steps:
      - {call: [create, t, 6], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3, 4, 5]}
      - {call: [join, t, g, b], returns: [1, 3, 5]}
      - {call: [join, t, g, c], returns: [2, 5]}
      - {call: [leave, t, g, b], returns: true}
      - {call: [join, t, g, a], returns: [0, 2, 4]}
      - {call: [join, t, g, c], returns: [1, 3, 5]}

  - id: leave-of-a-member-without-partitions
    spec: [EB-08, EB-10]
    why: if a member without partitions leaves, no partition moves
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [join, t, g, c], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [leave, t, g, c], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [ack, t, g, a, 0, 0], returns: true}

  - id: leave-passes-a-partition-to-the-next-name-that-stays
    spec: [EB-08, EB-10]
    why: members without partitions leave in between, and never come back as owners
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, g, b], returns: []}
      - {call: [join, t, g, c], returns: []}
      - {call: [join, t, g, d], returns: []}
      - {call: [join, t, g, e], returns: []}
      - {call: [leave, t, g, c], returns: true}
      - {call: [leave, t, g, a], returns: true}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [leave, t, g, b], returns: true}
      - {call: [join, t, g, d], returns: [0]}
      - {call: [leave, t, g, e], returns: true}
      - {call: [leave, t, g, d], returns: true}
      - {call: [join, t, g, z], returns: [0]}

  - id: leave-absent-group-is-false
    spec: [EB-06, EB-09]
    why: leave must not create the group
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [leave, t, g, m], returns: false}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}

  - id: leave-absent-member-is-false
    spec: [EB-06, EB-09]
    why: leave of an unknown member changes nothing
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [leave, t, g, b], returns: false}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [leave, t, g, a], returns: true}

  - id: leave-absent-member-keeps-deliveries
    spec: [EB-09]
    why: leave of an unknown member must not cancel deliveries
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [leave, t, g, c], returns: false}
      - {call: [leave, t, nobody, a], returns: false}
      - {call: [poll, t, g, a, 1], returns: []}
      - {call: [poll, t, g, b, 1], returns: []}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [ack, t, g, b, 1, 0], returns: true}

  - id: leave-of-a-member-of-another-group
    spec: [EB-06]
    why: a member is only in the groups that it joined
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, h, b], returns: [0, 1]}
      - {call: [leave, t, g, b], returns: false}
      - {call: [leave, t, h, a], returns: false}
      - {call: [join, t, h, b], returns: [0, 1]}
      - {call: [leave, t, h, b], returns: true}

  - id: leave-ends-polling-and-acknowledging
    spec: [EB-06, EB-13]
    why: after leave, the member cannot end its old delivery
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [poll, t, g, m, 1], returns: []}

  - id: leave-cancels-the-delivery
    spec: [EB-10]
    why: the next owner gets the record again
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, "n"], returns: [0]}
      - {call: [ack, t, g, "n", 0, 0], returns: false}
      - {call: [poll, t, g, "n", 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}

  - id: leave-of-the-last-member-and-return-cancels-the-delivery
    spec: [EB-10, EB-11]
    why: the delivery is canceled, even if the same member comes back
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: leave-of-the-last-member-keeps-progress
    spec: [EB-11]
    why: a group without members keeps its position
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: leave-and-return-many-times-keeps-progress
    spec: [EB-11, EB-10]
    why: a worker that restarts after each record must get each record once
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [publish, t, 0, r1], returns: 1}
      - {call: [publish, t, 0, r2], returns: 2}
      - {call: [publish, t, 0, r3], returns: 3}
      - {call: [publish, t, 0, r4], returns: 4}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: r2}]}
      - {call: [ack, t, g, m, 0, 2], returns: true}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 3, payload: r3}]}
      - {call: [ack, t, g, m, 0, 3], returns: true}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 4, payload: r4}]}
      - {call: [ack, t, g, m, 0, 4], returns: true}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: []}

  - id: leave-of-one-topic-is-not-leave-of-another
    spec: [EB-06, EB-10]
    why: a group with the same name in another topic keeps its member and its delivery
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [leave, u, g, m], returns: true}
      - {call: [leave, u, g, m], returns: false}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [leave, t, g, m], returns: true}

  - id: leave-of-one-group-is-not-leave-of-another
    spec: [EB-06, EB-10]
    why: a member with the same name in another group keeps its delivery
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [leave, t, h, m], returns: true}
      - {call: [leave, t, h, m], returns: false}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [leave, t, g, m], returns: true}

  - id: leave-cancels-a-delivery-that-moves-between-others
    spec: [EB-10, EB-08]
    why: a leave also moves partitions between the members that stay
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [join, t, g, c], returns: []}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [leave, t, g, a], returns: true}
      - {call: [ack, t, g, b, 1, 0], returns: false}
      - {call: [poll, t, g, c, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}

  - id: leave-frees-the-place-of-a-member
    spec: [EB-06, EB-11, EB-08]
    why: a name that joins 65 times is still one of at most 64 members
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - for: i
        from: 1
        to: 65
        each:
          - {call: [join, t, g, m], returns: [0]}
          - {call: [leave, t, g, m], returns: true}
