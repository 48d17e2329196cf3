# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: next-takes-what-there-is
    spec: [EX-12, EX-01]
    why: with a record in the partition, next returns it at once
    needs: [next]
    new: [10]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [next, t, g, a, [], 1, 60000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 1}]}}
      - {call: [next, t, g, a, [[0, 1, ack, 0]], 0, 60000], returns: {settled: [1], records: []}}
      - {call: [next, t, g, a, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [next, t, g, a, [], 1, 1], returns: {settled: [], records: []}}

  - id: next-waits-for-the-end-of-the-first-rest
    spec: [EX-12, EX-06]
    why: a failed record comes again when its back-off is over, not only after another back-off or the timeout
    needs: [next]
    new: [10]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [next, t, g, a, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: p1, attempt: 1, delivery: 2}]}}
      - {call: [next, t, g, a, [[0, 1, retry, 20000], [1, 2, retry, 10]], 1, 60000], returns: {settled: [1, 1], records: [{topic: t, partition: 1, offset: 0, payload: p1, attempt: 2, delivery: 3}]}}

  - id: next-waits-for-a-rest-of-1-ms
    spec: [EX-12, EX-06]
    why: the shortest back-off also ends the wait; it is repeated, because it may be over before the wait begins
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next, t, g, m, [[0, 1, retry, 1]], 1, 60000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [next, t, g, m, [[0, 2, retry, 1]], 1, 60000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 3}]}}
      - {call: [next, t, g, m, [[0, 3, retry, 1]], 1, 60000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 4, delivery: 4}]}}
      - {call: [next, t, g, m, [[0, 4, retry, 1]], 1, 60000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 5, delivery: 5}]}}
      - {call: [next, t, g, m, [[0, 5, retry, 1]], 1, 60000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 6, delivery: 6}]}}

  - id: concurrent-next-waits-for-a-publish
    spec: [EX-12, EB-15]
    why: each record wakes a worker that waits, and only one of two that share a member
    needs: [next]
    new: [10]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
    threads:
      - [[next, t, g, a, [], 1, 60000], [ack, t, g, a, 0, 0], [ack, t, g, a, 0, 1]]
      - [[next, t, g, a, [], 1, 60000], [ack, t, g, a, 0, 0], [ack, t, g, a, 0, 1]]
      - [[publish, t, 0, p0], [publish, t, 0, p1]]
    rounds: 200
    check: linearizable
