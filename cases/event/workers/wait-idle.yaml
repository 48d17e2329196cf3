# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: wait-idle-settled-records
    spec: [EX-13, EX-04]
    why: a group is idle only when each record is acknowledged or a dead letter, not while one is in flight
    needs: [next, wait_idle]
    new: [10]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [wait_idle, t, g], raises: timed_out}
      - {call: [next_at, t, g, a, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: p1, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [wait_idle, t, g], raises: timed_out}
      - {call: [next_at, t, g, a, [[1, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [wait_idle, t, g], returns: null}

  - id: wait-idle-redelivered-dead-letter
    spec: [EX-13, EX-08]
    why: a dead letter that is offered again is not settled until it is acknowledged
    needs: [next, wait_idle]
    new: [10]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [wait_idle, t, g], raises: timed_out}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [wait_idle, t, g], returns: null}

  - id: wait-idle-without-members-or-group
    spec: [EX-13]
    why: a group without members still has records to settle, and a group that does not exist is an error
    needs: [wait_idle]
    new: [10]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [wait_idle, t, g], raises: invalid_argument}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [wait_idle, t, g], returns: null}
      - {call: [leave, t, g, a], returns: true}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [wait_idle, t, g], raises: timed_out}

  - id: keep-a-delivery
    spec: [EX-04]
    why: keep says whether the delivery is still in flight, and changes nothing
    needs: [next]
    new: [10]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, b, [[0, 1, keep, 0], [0, 1, keep, 0], [0, 2, keep, 0]], 1, 0], returns: {settled: [1, 1, 0], records: []}}
      - {call: [next_at, t, g, b, [[0, 1, keep, 1]], 1, 0], raises: invalid_argument}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [next_at, t, g, b, [[0, 1, keep, 0]], 1, 0], returns: {settled: [0], records: []}}
