# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: group-starts-at-the-earliest-retained-record
    spec: [EB-07]
    why: a new group also gets records that were published before it existed
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: group-starts-after-the-trimmed-prefix
    spec: [EB-07, EB-14]
    why: a new group starts with the earliest retained record, not at offset 0
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [publish, t, 0, r1], returns: 1}
      - {call: [publish, t, 0, r2], returns: 2}
      - {call: [publish, t, 0, r3], returns: 3}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [join, t, late, m], returns: [0]}
      - {call: [ack, t, late, m, 0, 0], returns: false}
      - {call: [poll, t, late, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: r2}]}
      - {call: [ack, t, late, m, 0, 2], returns: true}
      - {call: [poll, t, late, m, 1], returns: [{topic: t, partition: 0, offset: 3, payload: r3}]}

  - id: group-starts-at-the-next-offset-where-nothing-is-retained
    spec: [EB-07]
    why: in an empty partition, a new group waits for the next record
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, r1], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [publish, t, 0, r2], returns: 2}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: r2}]}
      - {call: [ack, t, g, m, 0, 2], returns: true}
      - {call: [join, t, late, m], returns: [0]}
      - {call: [poll, t, late, m, 1], returns: []}
      - {call: [publish, t, 0, r3], returns: 3}
      - {call: [poll, t, late, m, 1], returns: [{topic: t, partition: 0, offset: 3, payload: r3}]}
      - {call: [ack, t, late, m, 0, 3], returns: true}

  - id: group-starts-at-0-on-a-new-topic
    spec: [EB-07]
    why: a group can be created before the first record
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 2], returns: []}
      - {call: [publish, t, 1, a], returns: 0}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 1, offset: 0, payload: a}]}

  - id: group-starts-on-each-partition-separately
    spec: [EB-07]
    why: each partition has its own earliest record
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, a0], returns: 0}
      - {call: [publish, t, 0, a1], returns: 1}
      - {call: [publish, t, 1, b0], returns: 0}
      - {call: [publish, t, 2, c0], returns: 0}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a0}, {topic: t, partition: 1, offset: 0, payload: b0}, {topic: t, partition: 2, offset: 0, payload: c0}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [ack, t, g, m, 2, 0], returns: true}
      - {call: [join, t, late, m], returns: [0, 1, 2]}
      - {call: [poll, t, late, m, 64], returns: [{topic: t, partition: 0, offset: 1, payload: a1}, {topic: t, partition: 1, offset: 0, payload: b0}]}
      - {call: [publish, t, 2, c1], returns: 1}
      - {call: [poll, t, late, m, 64], returns: [{topic: t, partition: 2, offset: 1, payload: c1}]}

  - id: group-starts-at-what-the-slowest-group-retains
    spec: [EB-07, EB-14]
    why: the slowest group decides which records are retained
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, fast, m], returns: [0]}
      - {call: [join, t, slow, m], returns: [0]}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [publish, t, 0, r1], returns: 1}
      - {call: [publish, t, 0, r2], returns: 2}
      - {call: [poll, t, fast, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, fast, m, 0, 0], returns: true}
      - {call: [poll, t, fast, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [ack, t, fast, m, 0, 1], returns: true}
      - {call: [poll, t, fast, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: r2}]}
      - {call: [ack, t, fast, m, 0, 2], returns: true}
      - {call: [poll, t, slow, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, slow, m, 0, 0], returns: true}
      - {call: [join, t, late, m], returns: [0]}
      - {call: [poll, t, late, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [poll, t, fast, m, 1], returns: []}

  - id: group-that-exists-does-not-start-again
    spec: [EB-11, EB-07]
    why: a second member continues at the position of the group
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, b, 0, 0], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: group-emptied-before-anything-was-published-keeps-its-place
    spec: [EB-11, EB-07]
    why: a group without members keeps its position in an empty partition
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: group-emptied-and-full-partition-keeps-its-place
    spec: [EB-11, EB-14]
    why: a group without members must not skip records
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [leave, t, g, m], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [join, t, g, "n"], returns: [0]}
      - {call: [poll, t, g, "n", 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: group-is-not-made-by-poll
    spec: [EB-06, EB-14]
    why: poll must not create a group, because it would hold back records
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, ghost, m, 1], returns: []}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [join, t, ghost, m], returns: [0]}
      - {call: [poll, t, ghost, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: group-asked-for-early-still-starts-at-the-earliest
    spec: [EB-06, EB-07]
    why: calls for an unknown group must not decide where it starts
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [poll, t, late, m, 1], returns: []}
      - {call: [leave, t, late, m], returns: false}
      - {call: [ack, t, late, m, 0, 0], returns: false}
      - {call: [retry, t, late, m, 0, 0], returns: false}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [join, t, late, m], returns: [0]}
      - {call: [poll, t, late, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: group-absent-on-one-topic-though-present-on-another
    spec: [EB-06]
    why: a group belongs to one topic
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, u, 0, x], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, u, g, m, 1], returns: []}
      - {call: [leave, u, g, m], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, u, g, m, 0, 0], returns: false}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: group-absent-member-gets-nothing-of-the-groups
    spec: [EB-06, EB-13]
    why: calls of an unknown member return nothing and change nothing
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, t, g, b, 64], returns: []}
      - {call: [ack, t, g, b, 0, 0], returns: false}
      - {call: [retry, t, g, b, 0, 0], returns: false}
      - {call: [leave, t, g, b], returns: false}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 1, offset: 0, payload: z}]}
      - {call: [ack, t, g, a, 0, 0], returns: true}

  - id: group-progress-is-not-shared
    spec: [EB-13, EB-11, EB-14]
    why: each group reads at its own pace
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [publish, t, 0, r1], returns: 1}
      - {call: [publish, t, 0, r2], returns: 2}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: r2}]}
      - {call: [retry, t, g, m, 0, 2], returns: true}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: r2}]}

  - id: group-names-that-begin-alike-are-different-groups
    spec: [EB-06]
    why: groups are found by their whole name
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, gg, m, 1], returns: []}
      - {call: [join, t, gg, m], returns: [0]}
      - {call: [poll, t, gg, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [leave, t, gg, m], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: group-of-one-member-after-another
    spec: [EB-11, EB-08]
    why: the position belongs to the group, not to its members
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [publish, t, 0, r1], returns: 1}
      - {call: [publish, t, 0, r2], returns: 2}
      - {call: [publish, t, 0, r3], returns: 3}
      - {call: [join, t, g, m0], returns: [0]}
      - {call: [poll, t, g, m0, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, g, m0, 0, 0], returns: true}
      - {call: [leave, t, g, m0], returns: true}
      - {call: [join, t, g, m1], returns: [0]}
      - {call: [poll, t, g, m1, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [ack, t, g, m1, 0, 1], returns: true}
      - {call: [leave, t, g, m1], returns: true}
      - {call: [join, t, g, m2], returns: [0]}
      - {call: [poll, t, g, m2, 1], returns: [{topic: t, partition: 0, offset: 2, payload: r2}]}
      - {call: [ack, t, g, m2, 0, 2], returns: true}
      - {call: [leave, t, g, m2], returns: true}
      - {call: [join, t, g, m3], returns: [0]}
      - {call: [poll, t, g, m3, 1], returns: [{topic: t, partition: 0, offset: 3, payload: r3}]}
      - {call: [ack, t, g, m3, 0, 3], returns: true}
      - {call: [leave, t, g, m3], returns: true}
      - {call: [join, t, g, m9], returns: [0]}
      - {call: [poll, t, g, m9, 1], returns: []}

  - id: group-is-not-made-by-a-refused-call
    spec: [EB-04, EB-06, EB-14]
    why: a call that fails must not create a group, because it would hold back records
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, h, "m!"], raises: invalid_argument}
      - {call: [poll, t, i, m, 0], raises: invalid_argument}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}

  - id: group-of-another-case-is-another-group
    spec: [EB-20, EB-06]
    why: g and G each have their own members
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, G, b], returns: [0]}
      - {call: [leave, t, G, a], returns: false}

  - id: group-and-topic-names-are-not-joined
    spec: [EB-06]
    why: the groups differ, although their names give the same text together with the names of their topics
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, t-, 1], returns: true}
      - {call: [create, t_, 1], returns: true}
      - {call: [join, t, -g, a], returns: [0]}
      - {call: [join, t, _g, a], returns: [0]}
      - {call: [join, t-, g, b], returns: [0]}
      - {call: [join, t_, g, b], returns: [0]}

  - id: group-or-delivery-that-is-absent-hides-no-invalid-argument
    spec: [EB-04, EB-12, EB-13]
    why: arguments are validated before the group, the member and the delivery are looked up
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [poll, t, g, "", 1], raises: invalid_argument}
      - {call: [ack, t, g, "", 0, 0], raises: invalid_argument}
      - {call: [retry, t, g, "", 0, 0], raises: invalid_argument}
      - {call: [retry, t, g, m, 0, -1], raises: invalid_argument}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [poll, t, g, m, 0], raises: invalid_argument}
      - {call: [retry, t, g, m, 1, 0], raises: invalid_argument}
      - {call: [retry, t, g, m, 0, -1], raises: invalid_argument}
      - {call: [ack, t, g, a, 0, -1], raises: invalid_argument}
      - {call: [retry, t, g, a, 0, -1], raises: invalid_argument}

  - id: group-does-not-know-the-members-of-another-group
    spec: [EB-06]
    why: a member of one group is a stranger in another group of the topic
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, h, b], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, b, 1], returns: []}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, b, 0, 0], returns: false}

  - id: group-without-members-outlasts-a-new-group
    spec: [EB-11]
    why: creating a group removes no other group
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [leave, t, g, a], returns: true}
      - {call: [join, t, h, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, h, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, h, a, 0, 0], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
