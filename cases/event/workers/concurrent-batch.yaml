# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-batch-is-polled-whole
    spec: [EB-17, EB-15]
    why: a poll returns all records of a batch or none
    needs: [batch]
    new: [4]
    before:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [join, t, h, m], returns: [0, 1, 2]}
    threads:
      - [[publish_many, t, [[0, a], [1, b], [2, c]]], [publish_many, t, [[2, d], [1, e], [0, f]]]]
      - [[poll, t, g, m, 64], [poll, t, g, m, 64], [poll, t, g, m, 64]]
      - [[poll, t, h, m, 64], [poll, t, h, m, 64]]
    rounds: 200
    check: linearizable

  - id: concurrent-batches-do-not-mix
    spec: [EB-17, EB-15]
    why: the messages of a batch have consecutive offsets
    needs: [batch]
    new: [5]
    before:
      - {call: [create, t, 1], returns: true}
    threads:
      - [[publish_many, t, [[0, a], [0, b], [0, c]]]]
      - [[publish_many, t, [[0, d], [0, e], [0, f]]]]
      - [[publish, t, 0, g], [publish, t, 0, h]]
    rounds: 200
    check: linearizable

  - id: concurrent-batch-of-acks-makes-room-at-once
    spec: [EB-17, EB-14, EB-15]
    why: ack_many frees room in all partitions at the same instant
    needs: [batch]
    new: [1]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
    threads:
      - [[ack_many, t, g, m, [[0, 0], [1, 0]]]]
      - [[publish_many, t, [[1, c], [0, d]]], [publish_many, t, [[0, e], [1, f]]]]
      - [[publish, t, 1, g], [publish, t, 0, h]]
    rounds: 200
    check: linearizable

  - id: concurrent-batches-of-acks-commit-once
    spec: [EB-17, EB-13, EB-15]
    why: if two batches acknowledge the same deliveries, only one succeeds
    needs: [batch]
    new: [2]
    before:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}, {topic: t, partition: 2, offset: 0, payload: c}]}
    threads:
      - [[ack_many, t, g, m, [[0, 0], [1, 0], [2, 0]]]]
      - [[ack_many, t, g, m, [[2, 0], [1, 0], [0, 0]]]]
      - [[retry, t, g, m, 1, 0], [poll, t, g, m, 64]]
    rounds: 200
    check: linearizable

  - id: concurrent-batch-of-acks-meets-a-rebalance
    spec: [EB-17, EB-10, EB-15]
    why: all items of a batch must see the same owners
    needs: [batch]
    new: [2]
    before:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c], [3, d]]], returns: [0, 0, 0, 0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}, {topic: t, partition: 2, offset: 0, payload: c}, {topic: t, partition: 3, offset: 0, payload: d}]}
    threads:
      - [[ack_many, t, g, m, [[0, 0], [1, 0], [2, 0], [3, 0]]], [poll, t, g, m, 64]]
      - [[join, t, g, k], [poll, t, g, k, 64], [leave, t, g, k]]
    rounds: 200
    check: linearizable
