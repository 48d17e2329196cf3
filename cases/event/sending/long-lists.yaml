# yaml-language-server: $schema=../../case.schema.json
# Long results. A list without a limit has 257 items, and a list with a limit is full.
system: event
cases:
  - id: long-list-of-headers
    spec: [EX-15]
    why: a record keeps all its headers, in their order
    new: [1, {max_payload: 16384}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - call: [send, t, x, {time: 5, key: k, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}]
        returns: {partition: 0, offset: 0}
      - call: [next_at, t, g, m, [], 1, 0]
        returns:
          settled: []
          records:
            - topic: t
              partition: 0
              offset: 0
              payload: x
              attempt: 1
              delivery: 1
              attributes: {time: 5, key: k, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}
      - call: [next, t, g, m, [[0, 1, release, 0]], 1, 0]
        returns:
          settled: [1]
          records:
            - topic: t
              partition: 0
              offset: 0
              payload: x
              attempt: 1
              delivery: 2
              attributes: {time: 5, key: k, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - call: [dead_letters, t, g]
        returns:
          - topic: t
            partition: 0
            offset: 0
            payload: x
            attempt: 1
            delivery: 2
            attributes: {time: 5, key: k, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}

  - id: long-list-of-headers-of-a-failure
    spec: [EX-21, EX-15]
    why: a failure has all headers of its record
    new: [1, {max_payload: 16384}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - call: [send, t, x, {time: 5, key: k, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}]
        returns: {partition: 0, offset: 0}
      - call: [next_at, t, g, m, [], 1, 0]
        returns:
          settled: []
          records:
            - topic: t
              partition: 0
              offset: 0
              payload: x
              attempt: 1
              delivery: 1
              attributes: {time: 5, key: k, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 6], returns: {settled: [1], records: []}}
      - call: [failures, t, g]
        returns:
          - record:
              topic: t
              partition: 0
              offset: 0
              payload: x
              attempt: 1
              delivery: 1
              attributes: {time: 5, key: k, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}
            reason: ""
            member: m
            time: 6

  - id: long-list-of-sent-records
    spec: [EX-33]
    why: one send_many takes 1,024 records, and returns a position for each
    new: [512]
    steps:
      - {call: [create, t, 2], returns: true}
      - call: [send_many, t, [{for: i, from: 1, to: 1024, each: [{payload: x, time: 0}]}], {timeout: 0}]
        returns: [{for: i, from: 0, to: 1023, each: [{partition: $(i%2), offset: $(i/2)}]}]

  - id: long-list-of-headers-in-a-batch
    spec: [EX-33]
    why: a record of a batch keeps all of its headers
    new: [2, {max_payload: 16384}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - call: [send_many, t, [{payload: a, time: 0, headers: [{for: i, from: 0, to: 256, each: [[h$(i), v]]}]}, {payload: b, time: 0}], {timeout: 0}]
        returns: [{partition: 0, offset: 0}, {partition: 0, offset: 1}]
      - call: [next_at, t, g, m, [], 1, 0]
        returns:
          settled: []
          records:
            - topic: t
              partition: 0
              offset: 0
              payload: a
              attempt: 1
              delivery: 1
              attributes: {time: 0, key: "", headers: [{for: i, from: 0, to: 256, each: [[h$(i), v]]}]}

  - id: long-list-of-delayed-records
    spec: [EX-41]
    why: one page has all of them
    new: [512]
    steps:
      - {call: [create, t, 1], returns: true}
      - {for: i, from: 1, to: 257, each: [{call: [send, t, a, {time: 5, not_before: $(i)}], returns: {partition: 0, offset: -2}}]}
      - {call: [delayed, t, 0, 0, 1000], returns: [{for: i, from: 1, to: 257, each: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: $(i), sequence: $(i)}]}]}

  - id: long-list-of-headers-of-a-delayed-record
    spec: [EX-41, EX-15]
    why: delayed returns all headers of a record
    new: [1, {max_payload: 16384}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 100, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}}, due: 100, sequence: 1}]}

  - id: long-list-of-receipts
    spec: [EX-40]
    why: each of 1,024 records says whether it is a duplicate
    new: [1024, {kafka_limits: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send_many, t, [{for: i, from: 0, to: 1023, each: [{payload: a, time: 5, id: x$(i/2)}]}], {timeout: 0}], returns: [{for: i, from: 0, to: 511, each: [{partition: 0, offset: $(i)}, {partition: 0, offset: $(i), duplicate: true}]}]}
