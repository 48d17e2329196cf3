# yaml-language-server: $schema=../../case.schema.json
# The first member by name owns partition 0. So c takes a record, and b and then a are the new owners.
system: event
cases:
  - id: hand-over-lets-the-old-owner-finish
    spec: [EX-20, EB-10]
    why: the record is handled once, and the next one does not overtake it
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, c, [[0, 2, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, b, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}

  - id: hand-over-gives-the-old-owner-no-more-records
    spec: [EX-20]
    why: it keeps its delivery, not the partition
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [poll, t, g, c, 1], returns: []}

  - id: hand-over-begins-with-a-leave
    spec: [EX-20, EB-08]
    why: partitions also move between the members that stay
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 0}], returns: [0, 1]}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [1]}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: []}
      - {call: [publish, t, 1, z], returns: 0}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: z, attempt: 1, delivery: 1}]}}
      - {call: [leave, t, g, a], returns: true}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [[1, 1, release, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: z, attempt: 1, delivery: 2}]}}

  - id: hand-over-holds-only-its-partition
    spec: [EX-20]
    why: the new owner works on its other partitions meanwhile
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 2, z], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0, 2]}
      - {call: [next_at, t, g, b, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: z, attempt: 1, delivery: 2}]}}

  - id: hand-over-cannot-be-settled-by-the-new-owner
    spec: [EX-20, EX-04, EB-13]
    why: it knows the partition and the numbers, but does not have the record
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, b, [[0, 1, keep, 0], [0, 1, ack, 0]], 0, 0], returns: {settled: [0, 0], records: []}}
      - {call: [ack, t, g, b, 0, 0], returns: false}
      - {call: [retry, t, g, b, 0, 0], returns: false}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}

  - id: hand-over-is-hidden-from-poll
    spec: [EX-20, EB-12]
    why: poll has no time, so it never ends a hand-over
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 1}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [poll, t, g, b, 1], returns: []}
      - {call: [poll, t, g, c, 1], returns: []}
      - {call: [next_at, t, g, c, [[0, 1, release, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}

  - id: hand-over-goes-on-after-keep
    spec: [EX-20, EX-04]
    why: keep tells the old owner that its work still counts, and changes nothing
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, c, [[0, 1, keep, 0]], 0, 9], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, b, [], 1, 9], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-ends-with-the-operation-ack
    spec: [EX-20, EB-13]
    why: ack accepts the member that took the record, although it does not own the partition
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [ack, t, g, c, 0, 0], returns: true}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [ack, t, g, c, 0, 1], returns: false}
      - {call: [ack, t, g, b, 0, 1], returns: true}

  - id: hand-over-ends-with-the-operation-retry
    spec: [EX-20, EB-13, EX-05]
    why: the failed attempt of the old owner counts
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [retry, t, g, c, 0, 0], returns: true}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [retry, t, g, c, 0, 0], returns: false}

  - id: hand-over-ends-with-ack-many
    spec: [EX-20, EB-17]
    why: a batch accepts the same member as ack
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [ack_many, t, g, b, [[0, 0]]], returns: [false]}
      - {call: [ack_many, t, g, c, [[0, 0], [0, 0]]], returns: [true, false]}
      - {call: [next_at, t, g, b, [], 1, 300000], returns: {settled: [], records: []}}

  - id: hand-over-fails-by-the-rules-of-the-old-owner
    spec: [EX-20, EX-19]
    why: the rules of the new owner would make a dead letter
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {backoff: 7}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 1}], returns: [0]}
      - {call: [next_at, t, g, c, [[0, 1, fail, 0]], 0, 10], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, b, [], 1, 16], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [], 1, 17], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}

  - id: hand-over-makes-a-dead-letter-of-the-old-owner
    spec: [EX-20, EX-21]
    why: the failure names the member that had the record
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 1}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [settle_with, t, g, c, [0, 1, fail, 0], late, 4], returns: 2}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: late, member: c, time: 4}]}

  - id: hand-over-in-describe
    spec: [EX-20, EX-11]
    why: the owner is the new one, and since is the time of the old delivery
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 1, retained: 1}], groups: [{name: g, members: [b, c], partitions: [{owner: b, committed: 0, lag: 1, attempts: 0, dead_letters: 0, in_flight: true, since: 5}]}]}}
      - {call: [next_at, t, g, c, [[0, 1, release, 0]], 0, 6], returns: {settled: [1], records: []}}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 1, retained: 1}], groups: [{name: g, members: [b, c], partitions: [{owner: b, committed: 0, lag: 1, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}]}}

  - id: hand-over-ends-when-the-old-owner-leaves
    spec: [EX-20, EX-05]
    why: the partition does not move then, but its record must not wait for the deadline
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [leave, t, g, c], returns: true}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-does-not-return-with-the-name
    spec: [EX-20]
    why: a member that leaves and joins again is a new one
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [leave, t, g, c], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: []}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-needs-an-old-owner-that-stays
    spec: [EX-20, EB-10]
    why: a member that has left cannot settle
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [leave, t, g, b], returns: true}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-outlasts-other-changes-of-the-members
    spec: [EX-20, EB-09]
    why: members that come and go without moving the partition do not affect it, with or without rules
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [join, t, g, d], returns: []}
      - {call: [join_with, t, g, e, {max_attempts: 0}], returns: []}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [join, t, g, c], returns: []}
      - {call: [leave, t, g, d], returns: true}
      - {call: [leave, t, g, e], returns: true}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}

  - id: hand-over-goes-on-to-a-third-member
    spec: [EX-20]
    why: the record stays with the member that took it, not with the owner in between
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [join_with, t, g, a, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [[0, 1, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, c, [[0, 1, release, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-outlasts-the-owner-in-between
    spec: [EX-20]
    why: only the member that took the record ends its delivery by leaving
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [join_with, t, g, a, {max_attempts: 0}], returns: [0]}
      - {call: [leave, t, g, b], returns: true}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}

  - id: hand-over-is-over-when-the-partition-moves-back
    spec: [EX-20]
    why: the delivery is an ordinary one again, without a deadline
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [leave, t, g, b], returns: true}
      - {call: [next_at, t, g, c, [], 1, 86400000], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}

  - id: hand-over-can-begin-again
    spec: [EX-20]
    why: a delivery that has moved back is protected like before
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [leave, t, g, b], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, a, [], 1, 9], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-needs-rules-of-the-new-owner
    spec: [EX-20, EB-10]
    why: a member that joins with join takes over at once
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-needs-rules-of-the-old-owner
    spec: [EX-20, EB-10]
    why: a member without rules loses its delivery at once
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, c], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-ends-at-a-member-without-rules
    spec: [EX-20]
    why: the delivery ends for good, also if the partition then moves on to a member with rules
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [leave, t, g, a], returns: true}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-is-not-for-a-polled-record
    spec: [EX-20, EB-10]
    why: a delivery of poll has no beginning from which the wait could be limited
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, c, [[0, 1, release, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [poll, t, g, c, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [ack, t, g, c, 0, 0], returns: false}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-is-not-for-a-settled-record
    spec: [EX-20]
    why: the new owner waits only for a delivery
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, c, [[0, 1, retry, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}

  - id: hand-over-of-a-dead-letter
    spec: [EX-20, EX-08]
    why: a dead letter that is offered again is protected like other records
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, c, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [ack, t, g, c, 0, 0], returns: false}
      - {call: [ack, t, g, c, 0, 1], returns: false}
      - {call: [next_at, t, g, c, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 3}]}}

  - id: hand-over-of-a-dead-letter-expires
    spec: [EX-20, EX-08]
    why: the dead letter keeps its place before the other records
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, c, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, b, [], 1, 9], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}}

  - id: hand-over-of-a-dead-letter-outlasts-a-seek
    spec: [EX-20, EX-08, EX-09]
    why: a seek does not affect dead letters
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, c, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, c, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}

  - id: hand-over-ends-with-a-seek
    spec: [EX-20, EX-09]
    why: the old owner must not move the offset that the seek has set
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, b, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}

  - id: hand-over-ends-with-its-group
    spec: [EX-20, EB-19]
    why: a new group with the same members has no deliveries
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [delete_group, t, g], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-expires-at-its-deadline
    spec: [EX-20, EX-05]
    why: the time counts from the beginning of the delivery, and no attempt has failed
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 50}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, b, [], 1, 1049], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [], 1, 1050], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 1050], returns: {settled: [0], records: []}}
      - {call: [ack, t, g, c, 0, 0], returns: false}
      - {call: [next_at, t, g, b, [[0, 2, ack, 0]], 0, 1050], returns: {settled: [1], records: []}}

  - id: hand-over-lasts-five-minutes-by-default
    spec: [EX-20]
    why: a hand_over of 0 is the default, and the rule of the new owner does not count
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {hand_over: 1}], returns: [0]}
      - {call: [next_at, t, g, b, [], 1, 300999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [], 1, 301000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-lasts-up-to-a-day
    spec: [EX-20, EX-19]
    why: the deadline does not overflow at the largest values
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 86400000}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 253402214399999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, b, [], 1, 253402300799998], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [], 1, 253402300799999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-keeps-its-deadline-for-a-third-member
    spec: [EX-20]
    why: the wait neither begins anew nor takes the rule of the owner in between
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 50}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {hand_over: 1}], returns: [0]}
      - {call: [next_at, t, g, b, [], 1, 1020], returns: {settled: [], records: []}}
      - {call: [join_with, t, g, a, {hand_over: 99}], returns: [0]}
      - {call: [next_at, t, g, a, [], 1, 1049], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 1050], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: hand-over-outlasts-an-earlier-time
    spec: [EX-20]
    why: a clock that goes back does not make the delivery old
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 50}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}

  - id: hand-over-has-a-deadline-for-each-delivery
    spec: [EX-20]
    why: an old delivery does not take a younger one with it
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 2, z], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, c, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0, 2]}
      - {call: [next_at, t, g, b, [], 64, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, b, [], 1, 14], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [], 1, 15], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: z, attempt: 1, delivery: 4}]}}

  - id: hand-over-expires-only-for-the-new-owner
    spec: [EX-20]
    why: after the deadline, the old owner can still settle while the new one has not asked
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [join_with, t, g, d, {max_attempts: 0}], returns: []}
      - {call: [next_at, t, g, d, [], 1, 99], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, c, [], 1, 99], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 99], returns: {settled: [1], records: []}}

  - id: hand-over-does-not-expire-without-max-records
    spec: [EX-20]
    why: a call that takes no record has no reason to end the work of another member
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, b, [], 0, 99], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 99], returns: {settled: [1], records: []}}

  - id: hand-over-expires-also-beyond-max-records
    spec: [EX-20]
    why: the delivery ends before the call takes records, whichever it then takes
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0, 1, 2]}
      - {call: [publish, t, 2, z], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: z, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0, 2]}
      - {call: [next_at, t, g, b, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, c, [[2, 1, ack, 0]], 0, 10], returns: {settled: [0], records: []}}

  - id: hand-over-does-not-expire-in-a-refused-call
    spec: [EX-20, EB-04]
    why: a call that fails has ended no delivery
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next_at, t, g, b, [[1, 1, ack, 0]], 1, 99], raises: invalid_argument}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 99], returns: {settled: [1], records: []}}

  - id: hand-over-does-not-limit-an-owner
    spec: [EX-20]
    why: a delivery whose partition has not moved has no deadline
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, d, {max_attempts: 0}], returns: []}
      - {call: [next_at, t, g, c, [], 1, 99], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, d, [], 1, 99], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, c, [[0, 1, ack, 0]], 0, 99], returns: {settled: [1], records: []}}

  - id: hand-over-outlasts-the-timeout-of-next
    spec: [EX-20, EX-12]
    why: the end of a wait is not the deadline
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next, t, g, b, [], 1, 5], returns: {settled: [], records: []}}
      - {call: [next, t, g, c, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}

  - id: hand-over-wakes-next-at-the-deadline
    spec: [EX-20, EX-12]
    why: no other call comes that would wake the new owner
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 30}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [next, t, g, b, [], 1, 60000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
