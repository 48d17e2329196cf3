# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: rules-come-with-a-join
    spec: [EX-19, EB-06, EB-08]
    why: join_with creates the group and divides the partitions like join
    needs: [join_with]
    new: [1]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join_with, t, g, b, {max_attempts: 1}], returns: [0, 1, 2]}
      - {call: [join, t, g, c], returns: [1]}
      - {call: [join_with, t, g, a, {backoff: 1}], returns: [0]}
      - {call: [join_with, t, g, d, {max_attempts: 2147483647, backoff: 86400000}], returns: []}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [leave, t, g, a], returns: true}
      - {call: [join, t, g, b], returns: [0]}

  - id: rules-of-a-member-with-64-partitions
    spec: [EX-19]
    why: the result has every partition, also if a language passes it as a set of bits
    needs: [join_with]
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 1}], returns: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 58, 59, 60, 61, 62, 63]}

  - id: rules-are-only-for-a-new-member
    spec: [EX-19, EB-04]
    why: nobody can change the rules of a member while it works
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 2}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, a, {max_attempts: 1}], raises: invalid_argument}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [join, t, h, a], returns: [0]}
      - {call: [join_with, t, h, a, {max_attempts: 1}], raises: invalid_argument}
      - {call: [next_at, t, h, a, [[0, 2, fail, 0]], 0, 0], raises: invalid_argument}

  - id: rules-that-are-wrong-create-no-group
    spec: [EX-19, EB-04]
    why: a group without a member would hold back records
    needs: [join_with, describe]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: -1}], raises: invalid_argument}
      - {call: [join_with, t, g, a, {backoff: -1}], raises: invalid_argument}
      - {call: [join_with, t, g, a, {backoff: 86400001}], raises: invalid_argument}
      - {call: [groups, t], returns: []}

  - id: rules-make-a-dead-letter-in-the-last-attempt
    spec: [EX-19, EX-05, EX-07]
    why: the result 2 tells the worker what to log, and the next record does not wait for a back-off
    needs: [join_with, next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 2, backoff: 5}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 1, 5], returns: {settled: [2], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 3}]}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}

  - id: rules-of-0-are-no-limit-and-no-rest
    spec: [EX-19]
    why: the defaults of services do not apply to join_with
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 0, backoff: 0}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, fail, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 4, delivery: 4}]}}
      - {call: [next_at, t, g, a, [[0, 4, fail, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 5, delivery: 5}]}}

  - id: rules-double-the-backoff-up-to-ten-seconds
    spec: [EX-19, EX-06]
    why: a record that keeps failing costs little, but is still tried regularly
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {backoff: 2000}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 1999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 2000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 1, 2000], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 5999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 6000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, fail, 0]], 1, 6000], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 13999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 14000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 4, delivery: 4}]}}
      - {call: [next_at, t, g, a, [[0, 4, fail, 0]], 1, 14000], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 23999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 24000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 5, delivery: 5}]}}
      - {call: [next_at, t, g, a, [[0, 5, fail, 0]], 1, 24000], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 33999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 34000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 6, delivery: 6}]}}

  - id: rules-keep-a-backoff-above-ten-seconds
    spec: [EX-19, EX-06]
    why: the limit never shortens the back-off that was asked for
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {backoff: 10001}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 10000], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 10001], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 1, 10001], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 20001], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 20002], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}

  - id: rules-let-retry-choose-its-rest
    spec: [EX-19, EX-04]
    why: retry replaces the back-off, also by 0, but cannot escape the limit of attempts
    needs: [join_with, next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 3, backoff: 1000}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [[0, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, retry, 7]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 6], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 7], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, retry, 7]], 1, 7], returns: {settled: [2], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 4}]}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}

  - id: rules-leave-the-other-outcomes-alone
    spec: [EX-19, EX-04]
    why: in the last attempt, release makes no dead letter, and reject has the result 1
    needs: [join_with, next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 1, backoff: 1000}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [[0, 1, keep, 0], [0, 1, release, 0]], 1, 0], returns: {settled: [1, 1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, reject, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 3}]}

  - id: rules-leave-the-operation-retry-alone
    spec: [EX-19, EB-13]
    why: the operation retry sets no back-off; its attempts count, so a later fail may be past the limit
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 1, backoff: 1000}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [retry, t, g, a, 0, 0], returns: true}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 1, 0], returns: {settled: [2], records: []}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}

  - id: rules-without-room-for-the-dead-letter
    spec: [EX-19, EX-07]
    why: the record is not lost, and comes again after a second, whatever the back-off
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 1, backoff: 5000}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [2], records: []}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 1, 0], returns: {settled: [-1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 2, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, retry, 5000]], 1, 1000], returns: {settled: [-1], records: []}}
      - {call: [discard, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 2000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 3, delivery: 4}]}}
      - {call: [next_at, t, g, a, [[0, 4, fail, 0]], 1, 2000], returns: {settled: [2], records: []}}

  - id: rules-count-the-attempts-of-a-dead-letter-anew
    spec: [EX-19, EX-08]
    why: a dead letter that is offered again has all attempts and the first back-off again, and always has room
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 2, backoff: 5}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 1, 0], returns: {settled: [2], records: []}}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, fail, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 4], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 4}]}}
      - {call: [next_at, t, g, a, [[0, 4, fail, 0]], 1, 5], returns: {settled: [2], records: []}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 4}]}

  - id: rules-ignore-a-late-fail
    spec: [EX-19, EX-04]
    why: a record that has moved to another member does not become a dead letter
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 1}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join, t, g, A], returns: [0]}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [0], records: []}}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [next_at, t, g, A, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: rules-belong-to-one-member
    spec: [EX-19, EX-05]
    why: the attempts belong to the group, and the member that has the record decides
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 5}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [join, t, g, B], returns: [0]}
      - {call: [next_at, t, g, B, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 3}]}}
      - {call: [next_at, t, g, B, [[0, 3, fail, 0]], 1, 0], raises: invalid_argument}
      - {call: [next_at, t, g, B, [[0, 3, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 4}]}}
      - {call: [join_with, t, g, A, {max_attempts: 2}], returns: [0]}
      - {call: [next_at, t, g, A, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 5}]}}
      - {call: [next_at, t, g, A, [[0, 5, fail, 0]], 1, 0], returns: {settled: [2], records: []}}

  - id: rules-last-until-the-member-leaves
    spec: [EX-19, EB-09]
    why: joining again changes nothing, but a later member of the same name is another one
    needs: [join_with, next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 1}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [2], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [leave, t, g, a], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, fail, 0]], 1, 0], raises: invalid_argument}
      - {call: [next_at, t, g, a, [[0, 3, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 2, delivery: 4}]}}

  - id: rules-refuse-a-wrong-settlement
    spec: [EX-19, EB-04]
    why: fail has no back-off of its own, an unknown outcome is not fail, and a refused call settles nothing
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 1}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, ack, 0], [0, 1, fail, 1]], 0, 0], raises: invalid_argument}
      - {call: [next_at, t, g, a, [[0, 1, none, 0]], 0, 0], raises: invalid_argument}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [2], records: []}}

  - id: rules-hold-in-next
    spec: [EX-19, EX-12]
    why: next waits for the end of the back-off
    needs: [join_with, next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_attempts: 2, backoff: 1}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next, t, g, a, [[0, 1, fail, 0]], 1, 5000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next, t, g, a, [[0, 2, fail, 0]], 1, 0], returns: {settled: [2], records: []}}

  - id: rules-double-the-backoff-up-to-max-backoff
    spec: [EX-19]
    why: retries can outlast a long outage
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {backoff: 8000, max_backoff: 40000}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 7999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 8000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 0, 8000], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 23999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 24000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, fail, 0]], 0, 24000], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 55999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 56000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 4, delivery: 4}]}}
      - {call: [next_at, t, g, a, [[0, 4, fail, 0]], 0, 56000], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 95999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 96000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 5, delivery: 5}]}}
      - {call: [next_at, t, g, a, [[0, 5, fail, 0]], 0, 96000], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 135999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 136000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 6, delivery: 6}]}}

  - id: rules-with-a-max-backoff-below-ten-seconds
    spec: [EX-19]
    why: the rule replaces the default limit, and may equal backoff
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {backoff: 30, max_backoff: 30}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 29], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 30], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 0, 30], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 59], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 60], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}

  - id: rules-with-max-backoff-but-no-backoff
    spec: [EX-19]
    why: a back-off of 0 stays 0 when it doubles, also with jitter
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {max_backoff: 86400000, jitter: true}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}

  - id: rules-refuse-times-that-do-not-fit
    spec: [EX-19, EB-04]
    why: a max_backoff below backoff is a mistake, and the refused member does not join
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {backoff: 100, max_backoff: 99}], raises: invalid_argument}
      - {call: [join_with, t, g, a, {max_backoff: -1}], raises: invalid_argument}
      - {call: [join_with, t, g, a, {max_backoff: 86400001}], raises: invalid_argument}
      - {call: [join_with, t, g, a, {hand_over: -1}], raises: invalid_argument}
      - {call: [join_with, t, g, a, {hand_over: 86400001}], raises: invalid_argument}
      - {call: [join_with, t, g, a, {backoff: 86400000, max_backoff: 86400000, hand_over: 86400000}], returns: [0]}

  - id: rules-shorten-the-backoff-with-jitter
    spec: [EX-19]
    why: the back-offs of 1000, 2000, 3000 and 3000 ms become 691, 1764, 1718 and 2292, because jitter comes after the limit
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {backoff: 1000, max_backoff: 3000, jitter: true}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 690], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 691], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 0, 691], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 2454], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 2455], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, fail, 0]], 0, 2455], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 4172], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 4173], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 4, delivery: 4}]}}
      - {call: [next_at, t, g, a, [[0, 4, fail, 0]], 0, 4173], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 6464], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 6465], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 5, delivery: 5}]}}

  - id: rules-derive-jitter-from-the-delivery
    spec: [EX-19]
    why: records that fail together in the same attempt return at different times, and the longest back-off does not overflow
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, a, {backoff: 86400000, jitter: true}], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 0}
      - {call: [next_at, t, g, a, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0], [1, 2, fail, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 59700931], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 59700932], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 3}]}}
      - {call: [next_at, t, g, a, [], 1, 76201863], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 76201864], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: z, attempt: 2, delivery: 4}]}}

  - id: rules-round-jitter-down
    spec: [EX-19]
    why: a back-off of 1 ms stays, because no more than a half is taken off
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {backoff: 1, jitter: true}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, fail, 0]], 0, 1], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 2], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 3], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, fail, 0]], 0, 3], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 4], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 4, delivery: 4}]}}

  - id: rules-compute-jitter-exactly
    spec: [EX-19]
    why: with this value, the multiplier 2,654,435,770 would end the back-off 1 ms earlier
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {backoff: 86345000, jitter: true}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, fail, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 1, 59662927], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 1, 59662928], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}

  - id: rules-without-jitter
    spec: [EX-19]
    why: false is the same as a missing rule
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {backoff: 1000, jitter: false}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, fail, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}

  - id: rules-leave-a-chosen-rest-alone
    spec: [EX-19, EX-06]
    why: jitter and max_backoff are only for the back-off after fail
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, a, {backoff: 10, max_backoff: 10, jitter: true}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 1000]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
