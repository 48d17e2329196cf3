# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-hand-over-and-its-deadline
    spec: [EX-20, EB-15]
    why: either the old owner settles the record, or the new one gets it
    new: [2]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, z], returns: 1}
    threads:
      - [[next_at, t, g, c, [[0, 1, keep, 0]], 0, 10], [next_at, t, g, c, [[0, 1, ack, 0]], 1, 10]]
      - [[next_at, t, g, b, [], 1, 9], [next_at, t, g, b, [], 1, 10]]
      - [[ack, t, g, c, 0, 0], [describe, t]]
    rounds: 100
    check: linearizable

  - id: concurrent-hand-over-and-a-rebalance
    spec: [EX-20, EB-15]
    why: no new owner gets the record while the member that took it can settle it
    new: [2]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, z], returns: 1}
    threads:
      - [[join_with, t, g, b, {max_attempts: 0}], [next_at, t, g, b, [], 1, 0], [leave, t, g, b]]
      - [[join_with, t, g, a, {max_attempts: 0}], [next_at, t, g, a, [], 1, 0], [leave, t, g, a]]
      - [[next_at, t, g, c, [[0, 1, keep, 0]], 1, 0], [next_at, t, g, c, [[0, 1, ack, 0]], 1, 0]]
    rounds: 100
    check: linearizable

  - id: concurrent-hand-over-wakes-next-with-a-settlement
    spec: [EX-20, EX-12]
    why: the settlement of one member must wake another
    new: [2]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
    threads:
      - [[next, t, g, b, [], 1, 60000]]
      - [[next, t, g, c, [[0, 1, keep, 0]], 0, 0], [next, t, g, c, [[0, 1, ack, 0]], 0, 0]]
    rounds: 50
    check: linearizable

  - id: concurrent-hand-over-wakes-next-with-an-ack
    spec: [EX-20, EX-12]
    why: the operation ack must wake the new owner, not the member that calls it
    new: [2]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
    threads:
      - [[next, t, g, b, [], 1, 60000]]
      - [[next, t, g, c, [[0, 1, keep, 0]], 0, 0], [ack, t, g, c, 0, 0]]
    rounds: 50
    check: linearizable

  - id: concurrent-hand-over-wakes-next-after-a-rest
    spec: [EX-20, EX-12]
    why: the new owner then waits for the back-off, and no longer for the deadline
    new: [2]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
    threads:
      - [[next, t, g, b, [], 1, 60000]]
      - [[next, t, g, c, [[0, 1, keep, 0]], 0, 0], [next, t, g, c, [[0, 1, retry, 2]], 0, 0]]
    rounds: 20
    check: linearizable

  - id: concurrent-hand-over-wakes-next-with-a-leave
    spec: [EX-20, EX-12]
    why: the partition becomes free although it does not move
    new: [2]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
    threads:
      - [[next, t, g, b, [], 1, 60000]]
      - [[next, t, g, c, [[0, 1, keep, 0]], 0, 0], [leave, t, g, c]]
    rounds: 50
    check: linearizable

  - id: concurrent-hand-over-moves-to-a-next-that-waits
    spec: [EX-20, EX-12]
    why: a wait that began without the partition must still end at the deadline
    new: [2]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 5}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [join_with, t, g, a, {max_attempts: 0}], returns: [0]}
    threads:
      - [[next, t, g, b, [], 1, 60000]]
      - [[next, t, g, c, [[0, 1, keep, 0]], 0, 0], [leave, t, g, a]]
    rounds: 20
    check: linearizable
