# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: next-settles-before-it-takes
    spec: [EX-01, EX-04]
    why: one call ends a record and returns the one behind it
    needs: [next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [next_at, t, g, a, [[0, 1, ack, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}

  - id: next-of-no-records-only-settles
    spec: [EX-01]
    why: a worker that stops settles its last record and takes no other one
    needs: [next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 1, payload: z}]}

  - id: next-needs-a-member
    spec: [EX-01, EB-04]
    why: a worker whose member is missing must get an error, or it would wait for ever
    needs: [next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], raises: invalid_argument}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, b, [[0, 1, ack, 0]], 1, 0], raises: invalid_argument}
      - {call: [leave, t, g, a], returns: true}
      - {call: [next_at, t, g, a, [[0, 1, ack, 0]], 1, 0], raises: invalid_argument}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: next-accepts-times-through-the-year-9999
    spec: [EX-01]
    why: the last time is the last millisecond of the year 9999
    needs: [next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 253402300800000], raises: invalid_argument}
      - {call: [next_at, t, g, a, [], 1, 253402300799999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}

  - id: next-goes-round-the-partitions
    spec: [EX-02]
    why: if a worker always began with partition 0, a busy partition would starve the others
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 2, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 4}]}}

  - id: next-begins-after-the-last-partition-with-a-record
    spec: [EX-02]
    why: partitions from which the member took nothing do not move the beginning
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, ack, 0]], 64, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 2, x], returns: 0}
      - {call: [next_at, t, g, a, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 4}]}}

  - id: next-begins-with-partition-0-for-a-new-member
    spec: [EX-02]
    why: a member that joins again is new, and each member has its own beginning
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 2, x], returns: 0}
      - {call: [publish, t, 3, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3]}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [leave, t, g, a], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3]}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [join, t, g, b], returns: [1, 3]}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 4}]}}

  - id: next-and-poll-share-what-is-in-flight
    spec: [EX-02, EX-04, EB-12, EB-13]
    why: a record must not be delivered twice if some threads use poll and others next
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [next_at, t, g, a, [], 64, 0], returns: {settled: [], records: []}}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [ack, t, g, a, 1, 0], returns: true}
      - {call: [next_at, t, g, a, [[0, 1, ack, 0]], 64, 0], returns: {settled: [0], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}

  - id: next-numbers-the-deliveries-of-a-topic
    spec: [EX-03]
    why: all groups of a topic share the numbers, and a record gets another one each time
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, h, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [next_at, t, g, a, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [poll, t, h, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [retry, t, h, a, 0, 0], returns: true}
      - {call: [next_at, t, h, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 1, release, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 4}]}}

  - id: next-ignores-late-answers
    spec: [EX-04]
    why: a worker that was too slow must not end the delivery of another one, even if the record and its owner are the same
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [next_at, t, g, a, [[1, 1, ack, 0]], 1, 0], returns: {settled: [0], records: []}}
      - {call: [leave, t, g, b], returns: true}
      - {call: [next_at, t, g, a, [[1, 1, ack, 0]], 1, 0], returns: {settled: [0], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[1, 1, reject, 5], [1, 2, ack, 0], [1, 2, ack, 0]], 1, 0], returns: {settled: [0, 1, 0], records: []}}

  - id: next-settles-only-deliveries-of-the-member
    spec: [EX-04]
    why: the number alone does not allow another member, group or partition to settle
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [join, t, h, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, b, [[0, 1, ack, 0], [1, 1, ack, 0]], 1, 0], returns: {settled: [0, 0], records: []}}
      - {call: [next_at, t, h, a, [[0, 1, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, a, [[1, 1, ack, 0], [0, 1, ack, 0]], 1, 0], returns: {settled: [0, 1], records: []}}

  - id: next-delivers-again-after-retry-and-release
    spec: [EX-04, EX-05]
    why: retry counts a failed attempt, and release does not
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, release, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 4}]}}

  - id: next-counts-attempts-that-began-with-poll
    spec: [EX-05, EB-13]
    why: a group may mix both ways to read, and a record that fails must still be noticed
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [retry, t, g, a, 0, 0], returns: true}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 1}]}}
      - {call: [retry, t, g, a, 0, 0], returns: true}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 2}]}}

  - id: next-counts-attempts-of-one-record
    spec: [EX-05]
    why: the record behind one that failed begins with attempt 1, and other groups count on their own
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, h, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, h, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 2, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 4}]}}

  - id: next-keeps-the-attempt-if-the-owner-changes
    spec: [EX-05]
    why: a rebalance is no failure of the record, and does not forgive earlier ones
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[1, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 2, delivery: 3}]}}

  - id: rest-delays-the-next-delivery
    spec: [EX-06]
    why: next takes nothing from the partition until the time has come, and other partitions go on
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 50]], 64, 1000], returns: {settled: [1], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [], 64, 1049], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 64, 1050], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 3}]}}

  - id: rest-of-0-is-none-beside-another-rest
    spec: [EX-06]
    why: a back-off of 0 is none, even if the next call has an earlier time and another partition backs off
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [next_at, t, g, m, [], 2, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0], [1, 2, retry, 10]], 0, 100], returns: {settled: [1, 1], records: []}}
      - {call: [next_at, t, g, m, [], 2, 50], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 3}]}}

  - id: rest-follows-every-outcome
    spec: [EX-06]
    why: a worker may also slow down after a record that it has handled or given up
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 1}
      - {call: [publish, t, 2, x], returns: 0}
      - {call: [next_at, t, g, a, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 1, ack, 10], [1, 2, reject, 20], [2, 3, release, 30]], 64, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [next_at, t, g, a, [], 64, 29], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 4}, {topic: t, partition: 1, offset: 1, payload: z, attempt: 1, delivery: 5}]}}
      - {call: [next_at, t, g, a, [], 64, 30], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 6}]}}

  - id: rest-is-ignored-by-poll
    spec: [EX-06]
    why: poll knows no time
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 50]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 49], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 50], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}

  - id: rest-survives-the-members
    spec: [EX-06]
    why: a new owner must not hurry a record that needs time, not even after all members have left
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 50]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [leave, t, g, a], returns: true}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [next_at, t, g, b, [], 1, 49], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [], 1, 50], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}

  - id: rest-ends-with-the-next-settlement
    spec: [EX-06]
    why: a clock may go back, and the last settlement decides
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 900]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 900], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, retry, 0]], 1, 100], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}

  - id: rest-is-of-one-group
    spec: [EX-06]
    why: a slow group must not slow down the others
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, h, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 50]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, h, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: rest-of-0-is-none
    spec: [EX-06]
    why: if the clock goes back, a partition without a back-off must not stand still
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 0]], 0, 100], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 50], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, retry, 1]], 1, 100], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 101], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 3, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, retry, 0]], 0, 101], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 50], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 4, delivery: 4}]}}
      - {call: [next_at, t, g, a, [[0, 4, retry, 86400000]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 86400000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 5, delivery: 5}]}}

  - id: next-at-takes-several-of-the-longest-records
    spec: [EX-02, EB-01]
    why: the first call of a member has room for all of them, although they are longer than by default
    new: [1, {max_payload: 4096}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [publish, t, 0, {repeat: x, times: 4096}], returns: 0}
      - {call: [publish, t, 1, {repeat: x, times: 4096}], returns: 0}
      - {call: [publish, t, 2, {repeat: x, times: 4096}], returns: 0}
      - {call: [publish, t, 3, {repeat: x, times: 4096}], returns: 0}
      - {call: [next_at, t, g, m, [], 4, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: {repeat: x, times: 4096}, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: {repeat: x, times: 4096}, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: {repeat: x, times: 4096}, attempt: 1, delivery: 3}, {topic: t, partition: 3, offset: 0, payload: {repeat: x, times: 4096}, attempt: 1, delivery: 4}]}}
      - {call: [next, t, g, m, [[0, 1, retry, 0], [1, 2, retry, 0], [2, 3, retry, 0], [3, 4, retry, 0]], 4, 0], returns: {settled: [1, 1, 1, 1], records: [{topic: t, partition: 0, offset: 0, payload: {repeat: x, times: 4096}, attempt: 2, delivery: 5}, {topic: t, partition: 1, offset: 0, payload: {repeat: x, times: 4096}, attempt: 2, delivery: 6}, {topic: t, partition: 2, offset: 0, payload: {repeat: x, times: 4096}, attempt: 2, delivery: 7}, {topic: t, partition: 3, offset: 0, payload: {repeat: x, times: 4096}, attempt: 2, delivery: 8}]}}
