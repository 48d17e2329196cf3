# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: example-retry-then-dead-letter
    spec: [EX-04, EX-05, EX-07]
    why: a failing record holds up its partition until it becomes a dead letter
    needs: [next]
    new: [9]
    steps:
      - {call: [create, orders, 1], returns: true}
      - {call: [publish, orders, 0, bad], returns: 0}
      - {call: [publish, orders, 0, good], returns: 1}
      - {call: [join, orders, billing, a], returns: [0]}
      - call: [next_at, orders, billing, a, [], 1, 0]
        returns: {settled: [], records: [{topic: orders, partition: 0, offset: 0, payload: bad, attempt: 1, delivery: 1}]}
      - call: [next_at, orders, billing, a, [[0, 1, retry, 0]], 1, 0]
        returns: {settled: [1], records: [{topic: orders, partition: 0, offset: 0, payload: bad, attempt: 2, delivery: 2}]}
      - call: [next_at, orders, billing, a, [[0, 2, reject, 0]], 1, 0]
        returns: {settled: [1], records: [{topic: orders, partition: 0, offset: 1, payload: good, attempt: 1, delivery: 3}]}
      - {call: [next_at, orders, billing, a, [[0, 3, ack, 0]], 1, 0], returns: {settled: [1], records: []}}
