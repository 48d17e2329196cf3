# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-polls-reserve-a-record-once
    spec: [EB-15, EB-12]
    why: two polls at the same time must not return the same record
    new: [10]
    before:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
    threads:
      - [[poll, t, g, a, 1], [poll, t, g, a, 64]]
      - [[poll, t, g, a, 2], [poll, t, g, a, 64]]
      - [[poll, t, g, a, 64], [poll, t, g, a, 64]]
    rounds: 200
    check: linearizable

  - id: concurrent-poll-reads-all-partitions-at-one-instant
    spec: [EB-15, EB-12]
    why: a poll that returns a later record must also return an earlier one of another partition
    new: [100]
    before:
      - {call: [create, t, 8], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3, 4, 5, 6, 7]}
      - {call: [join, t, h, a], returns: [0, 1, 2, 3, 4, 5, 6, 7]}
    threads:
      - [[publish, t, 0, a0], [publish, t, 7, a7], [publish, t, 1, a1], [publish, t, 6, a6]]
      - [[publish, t, 2, b2], [publish, t, 5, b5], [publish, t, 3, b3], [publish, t, 4, b4]]
      - [[poll, t, g, a, 64], [poll, t, g, a, 64], [poll, t, g, a, 64]]
      - [[poll, t, h, a, 64], [poll, t, h, a, 64], [poll, t, h, a, 64]]
    rounds: 200
    check: linearizable

  - id: concurrent-ack-and-retry-are-never-both-true
    spec: [EB-15, EB-13]
    why: a delivery ends once, with ack or with retry
    new: [10]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 1, offset: 0, payload: p1}]}
    threads:
      - [[ack, t, g, a, 0, 0], [retry, t, g, a, 1, 0]]
      - [[retry, t, g, a, 0, 0], [ack, t, g, a, 1, 0]]
      - [[ack, t, g, a, 1, 0], [retry, t, g, a, 0, 0]]
      - [[retry, t, g, a, 1, 0], [ack, t, g, a, 0, 0]]
    rounds: 200
    check: linearizable
