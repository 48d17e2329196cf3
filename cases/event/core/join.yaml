# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: join-three-members-share-by-turns
    spec: [EB-08]
    why: partition p belongs to member p mod 3
    new: [2]
    steps:
      - {call: [create, t, 8], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3, 4, 5, 6, 7]}
      - {call: [join, t, g, b], returns: [1, 3, 5, 7]}
      - {call: [join, t, g, c], returns: [2, 5]}
      - {call: [join, t, g, a], returns: [0, 3, 6]}
      - {call: [join, t, g, b], returns: [1, 4, 7]}

  - id: join-more-members-than-partitions
    spec: [EB-08]
    why: a member without partitions gets an empty list
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [join, t, g, c], returns: []}
      - {call: [join, t, g, d], returns: []}
      - {call: [join, t, g, a], returns: [0]}

  - id: join-before-the-others-takes-the-first-partition
    spec: [EB-08]
    why: members are sorted by name, not by the time they joined
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, b], returns: [0, 1, 2]}
      - {call: [join, t, g, a], returns: [0, 2]}
      - {call: [join, t, g, b], returns: [1]}

  - id: join-order-does-not-matter
    spec: [EB-08]
    why: the same members always own the same partitions
    new: [2]
    steps:
      - {call: [create, t, 6], returns: true}
      - {call: [join, t, one, c], returns: [0, 1, 2, 3, 4, 5]}
      - {call: [join, t, one, a], returns: [0, 2, 4]}
      - {call: [join, t, one, b], returns: [1, 4]}
      - {call: [join, t, two, a], returns: [0, 1, 2, 3, 4, 5]}
      - {call: [join, t, two, b], returns: [1, 3, 5]}
      - {call: [join, t, two, c], returns: [2, 5]}
      - {call: [join, t, one, a], returns: [0, 3]}
      - {call: [join, t, two, a], returns: [0, 3]}
      - {call: [join, t, one, c], returns: [2, 5]}
      - {call: [join, t, two, b], returns: [1, 4]}

  - id: join-sorts-digits-before-letters
    spec: [EB-08, EB-20]
    why: the order is 9, A, a
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2]}
      - {call: [join, t, g, A], returns: [0, 2]}
      - {call: [join, t, g, "9"], returns: [0]}
      - {call: [join, t, g, A], returns: [1]}
      - {call: [join, t, g, a], returns: [2]}

  - id: join-sorts-upper-case-before-lower-case
    spec: [EB-08]
    why: the order is Z, a, unlike in a dictionary
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, Z], returns: [0]}
      - {call: [join, t, g, a], returns: [1]}

  - id: join-sorts-underscore-between-the-cases
    spec: [EB-08]
    why: the order is Z, _, a
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2]}
      - {call: [join, t, g, Z], returns: [0, 2]}
      - {call: [join, t, g, _], returns: [1]}
      - {call: [join, t, g, Z], returns: [0]}
      - {call: [join, t, g, a], returns: [2]}

  - id: join-sorts-hyphen-first
    spec: [EB-08]
    why: the order is -, 0
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, "0"], returns: [0, 1, 2]}
      - {call: [join, t, g, "-"], returns: [0, 2]}
      - {call: [join, t, g, "-0"], returns: [1]}
      - {call: [join, t, g, "0"], returns: [2]}

  - id: join-sorts-a-prefix-before-the-longer-name
    spec: [EB-08]
    why: the order is a, a-1, a1, aa
    new: [2]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, aa], returns: [0, 1, 2, 3]}
      - {call: [join, t, g, a1], returns: [0, 2]}
      - {call: [join, t, g, a-1], returns: [0, 3]}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, g, a-1], returns: [1]}
      - {call: [join, t, g, a1], returns: [2]}
      - {call: [join, t, g, aa], returns: [3]}

  - id: join-sorts-numbers-as-text
    spec: [EB-08]
    why: the order is m10, m2
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m1], returns: [0, 1, 2]}
      - {call: [join, t, g, m2], returns: [1]}
      - {call: [join, t, g, m10], returns: [1]}
      - {call: [join, t, g, m2], returns: [2]}

  - id: join-sorts-by-the-last-byte-of-long-names
    spec: [EB-08, EB-20]
    why: names are compared with all their 64 bytes
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab], returns: [0, 1]}
      - {call: [join, t, g, {repeat: a, times: 64}], returns: [0]}
      - {call: [join, t, g, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab], returns: [1]}

  - id: join-lists-partitions-in-ascending-order
    spec: [EB-08]
    why: partition 10 comes after partition 9
    new: [2]
    steps:
      - {call: [create, t, 12], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]}
      - {call: [join, t, g, b], returns: [1, 3, 5, 7, 9, 11]}
      - {call: [join, t, g, a], returns: [0, 2, 4, 6, 8, 10]}

  - id: join-groups-own-partitions-independently
    spec: [EB-08]
    why: each group shares out all partitions among its own members
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, h, b], returns: [0, 1]}
      - {call: [join, t, h, c], returns: [1]}
      - {call: [join, t, g, a], returns: [0, 1]}

  - id: join-topics-have-groups-of-their-own
    spec: [EB-08]
    why: a group with the same name in another topic is another group
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [create, u, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, u, g, b], returns: [0, 1]}
      - {call: [leave, t, g, b], returns: false}
      - {call: [leave, u, g, a], returns: false}
      - {call: [join, t, g, a], returns: [0, 1]}

  - id: join-again-changes-nothing
    spec: [EB-09, EB-16]
    why: a second join returns the same partitions
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [join, t, g, a], returns: [0, 2]}
      - {call: [join, t, g, a], returns: [0, 2]}
      - {call: [join, t, g, b], returns: [1]}

  - id: join-again-keeps-the-delivery
    spec: [EB-09]
    why: a second join must not deliver the record again
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: join-again-keeps-the-deliveries-of-others
    spec: [EB-09]
    why: a second join must not change anything for other members
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [ack, t, g, b, 1, 0], returns: true}
      - {call: [ack, t, g, a, 0, 0], returns: true}

  - id: join-again-keeps-progress
    spec: [EB-09]
    why: a second join must not move the group
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: join-again-is-not-a-second-membership
    spec: [EB-09, EB-06]
    why: one leave removes the member, even after several joins
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [leave, t, g, a], returns: true}
      - {call: [leave, t, g, a], returns: false}
      - {call: [join, t, g, b], returns: [0, 1]}

  - id: join-again-without-partitions
    spec: [EB-09, EB-08]
    why: a second join of a member without partitions changes nothing
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, g, b], returns: []}
      - {call: [join, t, g, b], returns: []}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [leave, t, g, b], returns: true}

  - id: join-of-the-only-name-in-two-groups
    spec: [EB-08, EB-09]
    why: a member with the same name can be in several groups
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [leave, t, g, m], returns: false}

  - id: join-that-is-refused-moves-no-partition
    spec: [EB-04]
    why: an invalid name does not become a member, so the delivery goes on
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [join, t, g, "b!"], raises: invalid_argument}
      - {call: [ack, t, g, a, 1, 0], returns: true}
