# yaml-language-server: $schema=../../case.schema.json
# Each case tests for a mistake that users reported for another broker or client.
system: event
cases:
  - id: field-stale-owner-commits-after-rebalance
    spec: [EB-13]
    why: a worker must not end deliveries of a partition that it has lost to a new worker
    new: [10]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1, 2]}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [join, t, g, a], returns: [0, 2]}
      - {call: [ack, t, g, a, 1, 0], returns: false}
      - {call: [retry, t, g, a, 1, 0], returns: false}
      - {call: [poll, t, g, a, 64], returns: []}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [ack, t, g, a, 1, 0], returns: false}
      - {call: [retry, t, g, a, 1, 0], returns: false}
      - {call: [ack, t, g, b, 1, 0], returns: true}
      - {call: [ack, t, g, b, 1, 0], returns: false}

  - id: field-over-eager-cancel-unmoved-partitions-redelivered
    spec: [EB-10]
    why: if a worker joins, records of partitions that do not move must not be delivered again
    new: [10]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [publish, t, 3, p3], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3]}
      - {call: [poll, t, g, a, 64], returns: [
          {topic: t, partition: 0, offset: 0, payload: p0},
          {topic: t, partition: 1, offset: 0, payload: p1},
          {topic: t, partition: 2, offset: 0, payload: p2},
          {topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [join, t, g, b], returns: [1, 3]}
      - {call: [poll, t, g, a, 64], returns: []}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [ack, t, g, a, 1, 0], returns: false}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 1, offset: 0, payload: p1}, {topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [join, t, g, c], returns: [2]}
      - {call: [ack, t, g, a, 2, 0], returns: false}
      - {call: [ack, t, g, b, 3, 0], returns: false}
      - {call: [ack, t, g, b, 1, 0], returns: true}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [poll, t, g, c, 64], returns: [{topic: t, partition: 2, offset: 0, payload: p2}]}

  - id: field-repeated-join-absent-leave-is-not-a-no-op
    spec: [EB-09]
    why: a second join of a member and a leave of an unknown one must not cancel deliveries
    new: [10]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [poll, t, g, a, 64], returns: []}
      - {call: [leave, t, g, zz], returns: false}
      - {call: [leave, t, nogroup, a], returns: false}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [ack, t, g, a, 0, 0], returns: true}

  - id: field-ordering-locale-natural-case-insensitive-sort
    spec: [EB-08]
    why: members must be sorted by the bytes of their names in every implementation
    new: [1]
    steps:
      - {call: [create, t, 9], returns: true}
      - {call: [join, t, g, m2], returns: [0, 1, 2, 3, 4, 5, 6, 7, 8]}
      - {call: [join, t, g, a], returns: [0, 2, 4, 6, 8]}
      - {call: [join, t, g, _x], returns: [0, 3, 6]}
      - {call: [join, t, g, B], returns: [0, 4, 8]}
      - {call: [join, t, g, "9x"], returns: [0, 5]}
      - {call: [join, t, g, a-1], returns: [4]}
      - {call: [join, t, g, "-x"], returns: [0, 7]}
      - {call: [join, t, g, m10], returns: [6]}
      - {call: [join, t, g, "-x"], returns: [0, 8]}
      - {call: [join, t, g, "9x"], returns: [1]}
      - {call: [join, t, g, B], returns: [2]}
      - {call: [join, t, g, _x], returns: [3]}
      - {call: [join, t, g, a], returns: [4]}
      - {call: [join, t, g, a-1], returns: [5]}
      - {call: [join, t, g, m10], returns: [6]}
      - {call: [join, t, g, m2], returns: [7]}

  - id: field-empty-group-forgotten-progress-lost-or-retention-released
    spec: [EB-11, EB-12]
    why: a group without members must keep its position and the records that it has not acknowledged
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g1, a], returns: [0]}
      - {call: [join, t, g2, b], returns: [0]}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [publish, t, 0, r1], returns: 1}
      - {call: [publish, t, 0, "no"], returns: -1}
      - {call: [poll, t, g1, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, g1, a, 0, 0], returns: true}
      - {call: [poll, t, g1, a, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [ack, t, g1, a, 0, 1], returns: true}
      - {call: [leave, t, g2, b], returns: true}
      - {call: [publish, t, 0, "no"], returns: -1}
      - {call: [join, t, g2, c], returns: [0]}
      - {call: [poll, t, g2, c, 9], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, g2, c, 0, 0], returns: true}
      - {call: [publish, t, 0, r2], returns: 2}
      - {call: [leave, t, g1, a], returns: true}
      - {call: [join, t, g1, z], returns: [0]}
      - {call: [poll, t, g1, z, 9], returns: [{topic: t, partition: 0, offset: 2, payload: r2}]}

  - id: field-full-log-rejected-publish-burns-an-offset-never-recovers
    spec: [EB-05]
    why: a full partition must accept records again after an ack, without a gap in the offsets
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, "y"], returns: -1}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [publish, t, 1, other], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [publish, t, 0, q], returns: -1}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [publish, t, 0, w], returns: 1}
      - {call: [poll, t, g, a, 9], returns: [{topic: t, partition: 0, offset: 1, payload: w}, {topic: t, partition: 1, offset: 0, payload: other}]}

  - id: field-out-of-order-or-repeated-ack-moves-progress
    spec: [EB-13]
    why: an old ack must not move the group back, and an early ack must not skip records
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 1], returns: false}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [ack, t, g, m, 0, 1], returns: false}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [ack, t, g, m, 0, 1], returns: true}

  - id: field-poll-limit-counts-in-flight-partitions-order-after-skip
    spec: [EB-12]
    why: with a small limit, poll must still reach the last partitions, in ascending order
    new: [5]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish, t, 3, p3], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3]}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 1, offset: 0, payload: p1}]}
      - {call: [poll, t, g, a, 2], returns: [{topic: t, partition: 2, offset: 0, payload: p2}, {topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [poll, t, g, a, 2], returns: []}
      - {call: [retry, t, g, a, 3, 0], returns: true}
      - {call: [retry, t, g, a, 1, 0], returns: true}
      - {call: [publish, t, 0, p0b], returns: 1}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 1, offset: 0, payload: p1}]}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 1, payload: p0b}]}

  - id: field-identifier-and-range-validation-trailing-newline-unicode-digits-byte-length
    spec: [EB-20, EB-04]
    why: names with a trailing newline, or with letters or digits outside ASCII, must be refused
    new: [3]
    steps:
      - {call: [create, "orders\n", 1], raises: invalid_argument}
      - {call: [create, " orders", 1], raises: invalid_argument}
      - {call: [create, "orders ", 1], raises: invalid_argument}
      - {call: [create, "", 1], raises: invalid_argument}
      - {call: [create, "a.b", 1], raises: invalid_argument}
      - {call: [create, "a/b", 1], raises: invalid_argument}
      - {call: [create, "örder", 1], raises: invalid_argument}
      - {call: [create, "\u0663", 1], raises: invalid_argument}
      - {call: [create, "\uff41", 1], raises: invalid_argument}
      - {call: [create, "a\0b", 1], raises: invalid_argument}
      - {call: [create, {repeat: a, times: 65}, 1], raises: invalid_argument}
      - {call: [create, {repeat: a, times: 64}, 1], returns: true}
      - {call: [create, "-", 1], returns: true}
      - {call: [create, t, 0], raises: invalid_argument}
      - {call: [create, t, 65], raises: invalid_argument}
      - {call: [create, t, -1], raises: invalid_argument}
      - {call: [create, t, 64], returns: true}
      - {call: [create, t, 3], returns: false}
      - {call: [join, t, "g\n", m], raises: invalid_argument}
      - {call: [join, T, g, m], raises: invalid_argument}
      - {call: [publish, nope, 0, x], raises: invalid_argument}
      - {call: [publish, t, 64, x], raises: invalid_argument}
      - {call: [publish, t, -1, x], raises: invalid_argument}
      - {call: [poll, t, g, m, 0], raises: invalid_argument}
      - {call: [poll, t, g, m, 65], raises: invalid_argument}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [ack, t, g, m, 0, -1], raises: invalid_argument}
      - {call: [retry, t, g, m, 64, 0], raises: invalid_argument}
      - {call: [ack, t, g, m, 63, 0], returns: false}
      - {call: [leave, t, g, "m "], raises: invalid_argument}
      - {call: [publish, t, 0, ""], returns: 0}
