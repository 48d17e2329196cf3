# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: capacity-1-retains-one-record
    spec: [EB-01, EB-05]
    why: the smallest capacity is one record, not none
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: -1}

  - id: capacity-1000-is-accepted
    spec: [EB-01, EB-05]
    why: the largest capacity is valid
    new: [1000]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [publish, t, 0, r1], returns: 1}
      - {call: [publish, t, 0, r2], returns: 2}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}

  - id: capacity-counts-each-partition-by-itself
    spec: [EB-05, EB-01]
    why: the capacity is for each partition, not for the topic
    new: [1]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [publish, t, 1, d], returns: -1}
      - {call: [publish, t, 0, e], returns: -1}
      - {call: [publish, t, 2, f], returns: -1}

  - id: capacity-counts-each-topic-by-itself
    spec: [EB-05, EB-01]
    why: the capacity is for each partition, not for the broker
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, u, 0, b], returns: 0}
      - {call: [publish, t, 0, c], returns: -1}

  - id: a-new-broker-is-empty
    spec: [EB-01, EB-03]
    why: a new broker has no topics
    new: [3]
    steps:
      - {call: [publish, t, 0, x], raises: invalid_argument}
      - {call: [join, t, g, m], raises: invalid_argument}
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [publish, t, 0, x], returns: 0}

  - id: capacity-1000-retains-1000-records
    spec: [EB-01, EB-05, EB-13, EB-14]
    why: the log keeps its order while it grows to its capacity, and offsets above 256 work like small offsets
    new: [1000]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {for: i, from: 1, to: 1000, each: [{call: [publish, t, 0, r$(i)], returns: $(i)}]}
      - {call: [publish, t, 0, x], returns: -1}
      - for: i
        from: 1
        to: 257
        each:
          - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: $(i), payload: r$(i)}]}
          - {call: [ack, t, g, m, 0, $(i)], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 258, payload: r258}]}
      - {call: [retry, t, g, m, 0, 258], returns: true}
      - {for: i, from: 1001, to: 1025, each: [{call: [publish, t, 0, x], returns: $(i)}]}
