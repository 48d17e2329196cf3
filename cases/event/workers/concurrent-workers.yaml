# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-workers-settle-each-delivery-once
    spec: [EB-15, EX-01, EX-04]
    why: workers that share a member must neither settle a delivery twice nor get the same record
    needs: [next]
    new: [10]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 0, p1], returns: 1}
      - {call: [publish, t, 1, p2], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 1}]}}
    threads:
      - [[next_at, t, g, a, [[0, 1, ack, 0]], 1, 0], [next_at, t, g, a, [[0, 2, retry, 0], [1, 3, ack, 0]], 1, 0]]
      - [[next_at, t, g, a, [[0, 1, retry, 0]], 1, 0], [next_at, t, g, a, [[0, 3, ack, 0], [1, 2, retry, 0]], 1, 0]]
      - [[next_at, t, g, a, [], 64, 0], [ack, t, g, a, 0, 0], [next_at, t, g, a, [], 64, 0]]
    rounds: 200
    check: linearizable

  - id: concurrent-workers-and-a-rebalance
    spec: [EB-10, EB-15, EX-04]
    why: a worker must not settle a delivery that a join has ended
    needs: [next]
    new: [10]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [next_at, t, g, a, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: p1, attempt: 1, delivery: 2}]}}
    threads:
      - [[join, t, g, b], [next_at, t, g, b, [], 64, 0], [leave, t, g, b]]
      - [[next_at, t, g, a, [[1, 2, retry, 0]], 64, 0], [next_at, t, g, a, [[0, 1, ack, 0]], 64, 0]]
      - [[next_at, t, g, a, [[1, 2, ack, 0], [1, 3, ack, 0]], 64, 0]]
    rounds: 200
    check: linearizable

  - id: concurrent-redeliver-and-discard
    spec: [EB-15, EX-07, EX-08]
    why: a dead letter is either offered again or deleted
    needs: [next]
    new: [1]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 1}]}}
    threads:
      - [[next_at, t, g, a, [[0, 1, reject, 0]], 1, 0], [next_at, t, g, a, [[0, 2, reject, 0]], 1, 0]]
      - [[redeliver, t, g, [1]], [redeliver, t, g, [1, 2]], [dead_letters, t, g]]
      - [[discard, t, g, [1]], [discard, t, g, [1, 2]]]
    rounds: 200
    check: linearizable

  - id: concurrent-workers-and-a-new-topic
    spec: [EB-15, EX-03, EX-10]
    why: a late settlement must not end a delivery of the topic that was created after the deletion
    needs: [next, delete_topic]
    new: [10]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 1}]}}
    threads:
      - [[delete_topic, t], [create, t, 1], [join, t, g, a]]
      - [[next_at, t, g, a, [[0, 1, retry, 0]], 1, 0], [publish, t, 0, p1], [next_at, t, g, a, [[0, 1, ack, 0], [0, 2, ack, 0]], 1, 0]]
      - [[publish, t, 0, p2], [next_at, t, g, a, [[0, 1, ack, 0]], 1, 0], [next_at, t, g, a, [[0, 2, ack, 0]], 1, 0]]
    rounds: 200
    check: linearizable
