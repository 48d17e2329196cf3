# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-rebalance-and-poll
    spec: [EB-15, EB-08, EB-10]
    why: a poll must not see a mixture of the owners before and after a join
    new: [10]
    before:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [publish, t, 3, p3], returns: 0}
    threads:
      - [[join, t, g, b], [leave, t, g, b]]
      - [[poll, t, g, a, 64], [poll, t, g, a, 64]]
      - [[poll, t, g, b, 64], [poll, t, g, b, 64]]
    rounds: 200
    check: linearizable

  - id: concurrent-rebalance-and-ack
    spec: [EB-15, EB-10, EB-13]
    why: an ack during a join succeeds only if the member still owns the partition
    new: [10]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 1, offset: 0, payload: p1}]}
    threads:
      - [[join, t, g, b], [poll, t, g, b, 64]]
      - [[ack, t, g, a, 1, 0], [ack, t, g, a, 0, 0]]
      - [[ack, t, g, b, 1, 0], [leave, t, g, a]]
    rounds: 200
    check: linearizable

  - id: concurrent-rebalance-and-retry
    spec: [EB-15, EB-10, EB-13]
    why: a retry during a join succeeds only if the member still owns the partition, and the record is delivered once
    new: [10]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, b], returns: [0, 1]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 1, offset: 0, payload: p1}]}
    threads:
      - [[join, t, g, a], [poll, t, g, a, 64], [leave, t, g, a]]
      - [[retry, t, g, b, 0, 0], [poll, t, g, b, 64]]
      - [[retry, t, g, b, 1, 0], [retry, t, g, a, 0, 0]]
    rounds: 200
    check: linearizable

  - id: concurrent-first-joins-make-one-group
    spec: [EB-15, EB-06, EB-07, EB-14]
    why: two first members share one group, which either holds the record back or starts behind it
    new: [1]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, first], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: first}]}
    threads:
      - [[join, t, h, a], [poll, t, h, a, 64], [join, t, h, a]]
      - [[join, t, h, b], [join, t, h, b]]
      - [[ack, t, g, a, 0, 0], [publish, t, 0, second]]
    rounds: 200
    check: linearizable
