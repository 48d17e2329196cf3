# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: ack-of-the-delivery-in-flight
    spec: [EB-13]
    why: ack moves the group to the next record
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: ack-twice-is-false
    spec: [EB-13]
    why: the first ack has ended the delivery
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: ack-before-any-poll-is-false
    spec: [EB-13]
    why: ack needs a delivery, even if the offset is the next one
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [ack, t, g, m, 1, 0], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: ack-of-the-next-offset-is-false
    spec: [EB-13]
    why: only the offset in flight can be acknowledged, and the group must not move
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 1], returns: false}
      - {call: [ack, t, g, m, 0, 2], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 1, offset: 0, payload: c}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: ack-of-the-previous-offset-is-false
    spec: [EB-13]
    why: an old offset must not move the group back or end the current delivery
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [ack, t, g, m, 0, 1], returns: true}

  - id: ack-far-ahead-is-false
    spec: [EB-13]
    why: an offset that does not exist yet is valid, but not in flight
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 1000], returns: false}
      - {call: [ack, t, g, m, 0, 2147483647], returns: false}
      - {call: [ack, t, g, m, 0, 2147483648], returns: false}
      - {call: [ack, t, g, m, 0, 4294967295], returns: false}
      - {call: [ack, t, g, m, 0, 9223372036854775807], returns: false}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: ack-of-another-partition-is-false
    spec: [EB-13]
    why: each partition has its own delivery
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 1, 0], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 1, offset: 0, payload: c}]}
      - {call: [ack, t, g, m, 1, 0], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: ack-by-a-member-that-does-not-own-the-partition-is-false
    spec: [EB-13]
    why: only the owner of the partition can end its delivery
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [ack, t, g, b, 0, 0], returns: false}
      - {call: [ack, t, g, a, 1, 0], returns: false}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [ack, t, g, b, 1, 0], returns: true}

  - id: ack-by-an-absent-member-is-false
    spec: [EB-06, EB-13]
    why: ack must not add the member to the group
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, b, 0, 0], returns: false}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [ack, t, g, a, 0, 0], returns: true}

  - id: ack-by-an-absent-group-is-false
    spec: [EB-06, EB-13]
    why: ack must not create the group or end a delivery of another group
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [ack, t, ghost, m, 0, 0], returns: false}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, ghost, m, 0, 0], returns: false}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, z], returns: 1}

  - id: ack-on-another-topic-is-false
    spec: [EB-13]
    why: a group with the same name in another topic has its own deliveries
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, u, 0, z], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, u, g, m, 0, 0], returns: false}
      - {call: [poll, u, g, m, 1], returns: [{topic: u, partition: 0, offset: 0, payload: z}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [ack, u, g, m, 0, 0], returns: true}

  - id: ack-by-the-previous-owner-is-false
    spec: [EB-10, EB-13]
    why: a worker that lost the partition must not end the delivery of the new owner
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [ack, t, g, a, 1, 0], returns: false}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [ack, t, g, a, 1, 0], returns: false}
      - {call: [ack, t, g, b, 1, 0], returns: true}

  - id: ack-invalid-comes-before-absence
    spec: [EB-04, EB-13]
    why: arguments are validated before the group and the member are looked up
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [ack, t, g, m, -1, 0], raises: invalid_argument}
      - {call: [ack, t, g, m, 1, 0], raises: invalid_argument}
      - {call: [ack, t, g, m, 0, -1], raises: invalid_argument}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [ack, t, g, m, 1, 0], raises: invalid_argument}
      - {call: [ack, t, g, m, 0, -1], raises: invalid_argument}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}

  - id: ack-advances-by-one-record
    spec: [EB-13]
    why: one ack acknowledges one record, even if more were published
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [publish, t, 0, r1], returns: 1}
      - {call: [publish, t, 0, r2], returns: 2}
      - {call: [publish, t, 0, r3], returns: 3}
      - {call: [publish, t, 0, r4], returns: 4}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 2, payload: r2}]}
      - {call: [ack, t, g, m, 0, 2], returns: true}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 3, payload: r3}]}
      - {call: [ack, t, g, m, 0, 3], returns: true}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 4, payload: r4}]}
      - {call: [ack, t, g, m, 0, 4], returns: true}
      - {call: [poll, t, g, m, 64], returns: []}

  - id: ack-after-retry-needs-another-poll
    spec: [EB-13]
    why: nothing is in flight between retry and the next poll
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: ack-and-retry-by-a-member-that-differs-in-case-is-false
    spec: [EB-20, EB-13]
    why: M and m are two members
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, g, m1], returns: [0]}
      - {call: [poll, t, g, m1, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, M1, 0, 0], returns: false}
      - {call: [retry, t, g, M1, 0, 0], returns: false}
      - {call: [poll, t, g, M1, 1], returns: []}
      - {call: [leave, t, g, M1], returns: false}
      - {call: [ack, t, g, m1, 0, 0], returns: true}

  - id: ack-and-retry-compare-all-64-bits
    spec: [EB-13]
    why: the offset 2^32 is not the offset 0
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 4294967296], returns: false}
      - {call: [retry, t, g, m, 0, 4294967296], returns: false}
      - {call: [ack, t, g, m, 0, 0], returns: true}
