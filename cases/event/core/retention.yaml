# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: retention-one-group-frees-at-its-ack
    spec: [EB-14]
    why: the last ack removes the record at once
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}

  - id: retention-slowest-group-decides
    spec: [EB-14]
    why: a record stays until the slowest group has acknowledged it
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, fast, m], returns: [0]}
      - {call: [join, t, slow, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, fast, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, fast, m, 0, 0], returns: true}
      - {call: [poll, t, fast, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, fast, m, 0, 1], returns: true}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [poll, t, slow, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, slow, m, 0, 0], returns: true}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [publish, t, 0, d], returns: -1}
      - {call: [poll, t, slow, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: retention-one-ack-frees-one-record
    spec: [EB-14]
    why: an ack of the slowest group removes exactly one record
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
      - {call: [publish, t, 0, r3], returns: 3}
      - {call: [publish, t, 0, r4], returns: -1}
      - {call: [poll, t, slow, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [ack, t, slow, m, 0, 1], returns: true}
      - {call: [publish, t, 0, r4], returns: 4}
      - {call: [publish, t, 0, r5], returns: -1}

  - id: retention-empty-group-counts
    spec: [EB-14, EB-11]
    why: a group without members also holds back records
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, gone, m], returns: [0]}
      - {call: [join, t, here, m], returns: [0]}
      - {call: [leave, t, gone, m], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, here, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, here, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [join, t, gone, m], returns: [0]}
      - {call: [poll, t, gone, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, gone, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}

  - id: retention-group-emptied-in-mid-delivery-counts
    spec: [EB-14, EB-10]
    why: a record in flight must not be removed when its member leaves
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, gone, m], returns: [0]}
      - {call: [join, t, here, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, gone, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [leave, t, gone, m], returns: true}
      - {call: [poll, t, here, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, here, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: -1}

  - id: retention-empty-group-that-had-caught-up-holds-only-what-is-new
    spec: [EB-14, EB-11]
    why: a group without members holds back only records that it has not read
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, gone, m], returns: [0]}
      - {call: [join, t, here, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, gone, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, gone, m, 0, 0], returns: true}
      - {call: [leave, t, gone, m], returns: true}
      - {call: [poll, t, here, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, here, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [publish, t, 0, d], returns: -1}
      - {call: [poll, t, here, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, here, m, 0, 1], returns: true}
      - {call: [publish, t, 0, d], returns: -1}

  - id: retention-no-groups-keeps-everything
    spec: [EB-14, EB-05]
    why: without groups, no record is removed
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: retention-first-group-begins-to-free
    spec: [EB-14, EB-07]
    why: the first group can acknowledge records that are older than the group
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [publish, t, 0, d], returns: -1}

  - id: retention-partitions-are-trimmed-separately
    spec: [EB-14]
    why: an ack removes records of its own partition only
    new: [1]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 1, offset: 0, payload: p1}, {topic: t, partition: 2, offset: 0, payload: p2}]}
      - {call: [ack, t, g, m, 1, 0], returns: true}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [publish, t, 1, z], returns: 1}
      - {call: [publish, t, 2, z], returns: -1}
      - {call: [ack, t, g, m, 2, 0], returns: true}
      - {call: [publish, t, 2, z], returns: 1}
      - {call: [publish, t, 0, z], returns: -1}

  - id: retention-topics-are-trimmed-separately
    spec: [EB-14]
    why: a group holds back records of its own topic only
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, u, 0, b], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [poll, u, g, m, 1], returns: [{topic: u, partition: 0, offset: 0, payload: b}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [ack, u, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [publish, u, 0, c], returns: 1}

  - id: retention-keeps-a-record-in-flight-in-another-group
    spec: [EB-14]
    why: a record stays while another group has it in flight
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [retry, t, h, m, 0, 0], returns: true}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [publish, t, 0, z], returns: 1}

  - id: retention-an-ack-that-frees-nothing
    spec: [EB-14]
    why: an ack of a fast group removes nothing
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, c], returns: 2}

  - id: retention-a-mismatched-ack-frees-nothing
    spec: [EB-14, EB-13]
    why: an ack that returns false removes nothing
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 1], returns: false}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}

  - id: retention-a-new-group-holds-back-what-is-retained
    spec: [EB-14, EB-07]
    why: a new group also holds back records
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [join, t, late, m], returns: [0]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [poll, t, late, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, late, m, 0, 0], returns: true}
      - {call: [publish, t, 0, c], returns: 2}

  - id: retention-a-late-group-does-not-bring-records-back
    spec: [EB-14, EB-07]
    why: a new group does not get records that were removed
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [join, t, late, m], returns: [0]}
      - {call: [poll, t, late, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, late, m, 0, 0], returns: false}

  - id: retention-group-made-by-a-repeated-name
    spec: [EB-14, EB-11]
    why: a member that leaves and joins again must not create a second group
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}

  - id: retention-two-members-of-one-group-count-once
    spec: [EB-14]
    why: a record is removed after one ack of each group, not of each member
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [publish, t, 1, z], returns: -1}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [ack, t, g, b, 1, 0], returns: true}
      - {call: [publish, t, 1, z], returns: 1}

  - id: ring-of-5-drifts
    spec: [EB-12, EB-05]
    why: records stay in order after the ring buffer has wrapped
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a0], returns: 0}
      - {call: [publish, t, 0, b0], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a0}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, c0], returns: 2}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b0}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [publish, t, 0, a1], returns: 3}
      - {call: [publish, t, 0, b1], returns: 4}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: c0}]}
      - {call: [ack, t, g, m, 0, 2], returns: true}
      - {call: [publish, t, 0, c1], returns: 5}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 3, payload: a1}]}
      - {call: [ack, t, g, m, 0, 3], returns: true}
      - {call: [publish, t, 0, a2], returns: 6}
      - {call: [publish, t, 0, b2], returns: 7}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 4, payload: b1}]}
      - {call: [ack, t, g, m, 0, 4], returns: true}
      - {call: [publish, t, 0, c2], returns: 8}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 5, payload: c1}]}
      - {call: [ack, t, g, m, 0, 5], returns: true}
      - {call: [publish, t, 0, a3], returns: 9}
      - {call: [publish, t, 0, b3], returns: 10}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 6, payload: a2}]}
      - {call: [ack, t, g, m, 0, 6], returns: true}
      - {call: [publish, t, 0, c3], returns: 11}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 7, payload: b2}]}
      - {call: [ack, t, g, m, 0, 7], returns: true}
      - {call: [publish, t, 0, d], returns: 12}
      - {call: [publish, t, 0, e], returns: -1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 8, payload: c2}]}
      - {call: [ack, t, g, m, 0, 8], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 9, payload: a3}]}
      - {call: [ack, t, g, m, 0, 9], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 10, payload: b3}]}
      - {call: [ack, t, g, m, 0, 10], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 11, payload: c3}]}
      - {call: [ack, t, g, m, 0, 11], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 12, payload: d}]}
      - {call: [ack, t, g, m, 0, 12], returns: true}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [publish, t, 0, e], returns: 13}

  - id: retention-waits-for-a-group-that-comes-after-a-removal
    spec: [EB-14]
    why: a new group holds back records, also if one group alone has decided so far
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
