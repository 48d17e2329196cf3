# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: rebalance-moves-a-delivery-to-the-new-owner
    spec: [EB-10]
    why: the new owner gets the record that was in flight
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, a, 2], returns: []}
      - {call: [poll, t, g, b, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [ack, t, g, b, 1, 0], returns: true}

  - id: rebalance-keeps-a-delivery-whose-owner-stayed
    spec: [EB-10]
    why: a partition that stays keeps its delivery
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, a, 2], returns: []}
      - {call: [ack, t, g, a, 0, 0], returns: true}

  - id: rebalance-does-not-cancel-everything
    spec: [EB-10]
    why: only partitions with a new owner lose their delivery
    new: [3]
    steps:
      - {call: [create, t, 6], returns: true}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [publish, t, 3, p3], returns: 0}
      - {call: [publish, t, 4, p4], returns: 0}
      - {call: [publish, t, 5, p5], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3, 4, 5]}
      - {call: [join, t, g, b], returns: [1, 3, 5]}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 2, offset: 0, payload: p2}, {topic: t, partition: 4, offset: 0, payload: p4}]}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 1, offset: 0, payload: p1}, {topic: t, partition: 3, offset: 0, payload: p3}, {topic: t, partition: 5, offset: 0, payload: p5}]}
      - {call: [join, t, g, c], returns: [2, 5]}
      - {call: [join, t, g, a], returns: [0, 3]}
      - {call: [join, t, g, b], returns: [1, 4]}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 4, offset: 0, payload: p4}]}
      - {call: [poll, t, g, c, 64], returns: [{topic: t, partition: 2, offset: 0, payload: p2}, {topic: t, partition: 5, offset: 0, payload: p5}]}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [ack, t, g, b, 1, 0], returns: true}
      - {call: [ack, t, g, a, 2, 0], returns: false}
      - {call: [ack, t, g, b, 3, 0], returns: false}
      - {call: [ack, t, g, a, 3, 0], returns: true}

  - id: rebalance-keeps-progress-of-moved-partitions
    spec: [EB-10]
    why: the new owner continues after the last ack
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 1, r0], returns: 0}
      - {call: [publish, t, 1, r1], returns: 1}
      - {call: [publish, t, 1, r2], returns: 2}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 1, offset: 0, payload: r0}]}
      - {call: [ack, t, g, a, 1, 0], returns: true}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 1, offset: 1, payload: r1}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 1, offset: 1, payload: r1}]}
      - {call: [ack, t, g, b, 1, 1], returns: true}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 1, offset: 2, payload: r2}]}

  - id: rebalance-many-times-gives-up-no-record
    spec: [EB-10]
    why: a record comes again however often its delivery changes hands
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - for: i
        from: 1
        to: 12
        each:
          - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
          - {call: [join, t, g, a], returns: [0]}
          - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
          - {call: [leave, t, g, a], returns: true}

  - id: rebalance-away-and-back-loses-the-delivery
    spec: [EB-10]
    why: a partition that moves away and back has no delivery any more
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [leave, t, g, b], returns: true}
      - {call: [ack, t, g, a, 1, 0], returns: false}
      - {call: [retry, t, g, a, 1, 0], returns: false}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [ack, t, g, a, 1, 0], returns: true}

  - id: rebalance-away-and-back-keeps-progress
    spec: [EB-10]
    why: a partition that moves away and back keeps its position
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 1, r0], returns: 0}
      - {call: [publish, t, 1, r1], returns: 1}
      - {call: [publish, t, 1, r2], returns: 2}
      - {call: [publish, t, 1, r3], returns: 3}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 1, offset: 0, payload: r0}]}
      - {call: [ack, t, g, a, 1, 0], returns: true}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, b, 2], returns: [{topic: t, partition: 1, offset: 1, payload: r1}]}
      - {call: [ack, t, g, b, 1, 1], returns: true}
      - {call: [leave, t, g, b], returns: true}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 1, offset: 2, payload: r2}]}
      - {call: [ack, t, g, a, 1, 2], returns: true}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, b, 2], returns: [{topic: t, partition: 1, offset: 3, payload: r3}]}

  - id: rebalance-new-owner-may-hold-the-same-offset
    spec: [EB-10, EB-13]
    why: the old owner must not end the delivery of the new one, though the offset is the same
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, b, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [retry, t, g, a, 1, 0], returns: false}
      - {call: [ack, t, g, a, 1, 0], returns: false}
      - {call: [poll, t, g, b, 2], returns: []}
      - {call: [ack, t, g, b, 1, 0], returns: true}

  - id: rebalance-before-the-old-owner-cancels-its-delivery
    spec: [EB-10, EB-08]
    why: a new member that sorts first takes partition 0 and cancels its delivery
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 0}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 0, offset: 0, payload: x}, {topic: t, partition: 1, offset: 0, payload: z}]}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [ack, t, g, m, 1, 0], returns: true}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}

  - id: rebalance-of-a-member-without-partitions-moves-nothing
    spec: [EB-10, EB-08]
    why: a new member without partitions must not cancel deliveries
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 0, offset: 0, payload: p0}]}
      - {call: [poll, t, g, b, 2], returns: [{topic: t, partition: 1, offset: 0, payload: p1}]}
      - {call: [join, t, g, c], returns: []}
      - {call: [poll, t, g, a, 2], returns: []}
      - {call: [poll, t, g, b, 2], returns: []}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [ack, t, g, b, 1, 0], returns: true}

  - id: rebalance-of-one-group-leaves-other-groups-alone
    spec: [EB-10]
    why: a join changes only its own group
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, h, a], returns: [0, 1]}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 1, offset: 0, payload: p1}]}
      - {call: [poll, t, h, a, 2], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 1, offset: 0, payload: p1}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, h, a, 2], returns: []}
      - {call: [ack, t, h, a, 1, 0], returns: true}
      - {call: [ack, t, g, a, 1, 0], returns: false}
      - {call: [ack, t, h, a, 0, 0], returns: true}

  - id: rebalance-of-one-topic-leaves-other-topics-alone
    spec: [EB-10]
    why: a group with the same name in another topic does not change
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [create, u, 2], returns: true}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, u, 1, z], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, u, g, a], returns: [0, 1]}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [poll, u, g, a, 2], returns: [{topic: u, partition: 1, offset: 0, payload: z}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [ack, u, g, a, 1, 0], returns: true}
      - {call: [ack, t, g, a, 1, 0], returns: false}

  - id: rebalance-frees-no-record
    spec: [EB-10, EB-14]
    why: a canceled delivery is not an ack
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [publish, t, 1, z], returns: -1}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [ack, t, g, b, 1, 0], returns: true}
      - {call: [publish, t, 1, z], returns: 1}

  - id: rebalance-delivers-a-retried-record-once
    spec: [EB-10, EB-13]
    why: a retried record that moves is delivered once
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [retry, t, g, a, 1, 0], returns: true}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, b, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [poll, t, g, b, 2], returns: []}
      - {call: [poll, t, g, a, 2], returns: []}

  - id: rebalance-after-an-ack-goes-on-with-the-next
    spec: [EB-10]
    why: the new owner does not get acknowledged records
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 1}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [ack, t, g, a, 1, 0], returns: true}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, b, 2], returns: [{topic: t, partition: 1, offset: 1, payload: z}]}
      - {call: [ack, t, g, a, 1, 1], returns: false}

  - id: rebalance-through-four-sizes
    spec: [EB-08, EB-10]
    why: each partition has exactly one owner, while members join and leave
    new: [1]
    steps:
      - {call: [create, t, 5], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3, 4]}
      - {call: [join, t, g, b], returns: [1, 3]}
      - {call: [join, t, g, a], returns: [0, 2, 4]}
      - {call: [join, t, g, c], returns: [2]}
      - {call: [join, t, g, a], returns: [0, 3]}
      - {call: [join, t, g, b], returns: [1, 4]}
      - {call: [join, t, g, d], returns: [3]}
      - {call: [join, t, g, a], returns: [0, 4]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [join, t, g, c], returns: [2]}
      - {call: [leave, t, g, a], returns: true}
      - {call: [join, t, g, b], returns: [0, 3]}
      - {call: [join, t, g, c], returns: [1, 4]}
      - {call: [join, t, g, d], returns: [2]}
      - {call: [leave, t, g, c], returns: true}
      - {call: [join, t, g, b], returns: [0, 2, 4]}
      - {call: [join, t, g, d], returns: [1, 3]}
      - {call: [leave, t, g, b], returns: true}
      - {call: [join, t, g, d], returns: [0, 1, 2, 3, 4]}

  - id: rebalance-hand-over-to-one-that-joined-first
    spec: [EB-10]
    why: a new worker can join before the old one leaves
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [join, t, g, new], returns: [0, 1]}
      - {call: [join, t, g, old], returns: [1]}
      - {call: [poll, t, g, new, 2], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [poll, t, g, old, 2], returns: [{topic: t, partition: 1, offset: 0, payload: c}]}
      - {call: [leave, t, g, old], returns: true}
      - {call: [poll, t, g, new, 2], returns: [{topic: t, partition: 1, offset: 0, payload: c}]}
      - {call: [ack, t, g, new, 0, 0], returns: true}
      - {call: [poll, t, g, new, 2], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: rebalance-with-a-limit-leaves-the-rest-for-later
    spec: [EB-10, EB-12]
    why: moved partitions above the limit are delivered later
    new: [3]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [publish, t, 3, p3], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3]}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 1, offset: 0, payload: p1}]}
      - {call: [join, t, g, b], returns: [1, 3]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: p1}]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 2, offset: 0, payload: p2}]}

  - id: rebalance-same-name-after-another-came-and-went
    spec: [EB-10, EB-11]
    why: a member that comes back does not get its old delivery
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [leave, t, g, a], returns: true}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [ack, t, g, a, 0, 0], returns: false}
      - {call: [ack, t, g, b, 0, 0], returns: false}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
