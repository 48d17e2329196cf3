# yaml-language-server: $schema=../../case.schema.json
# Each way of a call keeps its values, for example with a timeout and without one.
# conformance/strength/faults derives the faults that these cases notice.
system: event
cases:
  - id: settle-with-without-a-time-reports-a-dead-letter
    spec: [EX-21, EX-19]
    why: the last attempt fails, so the result is above 1
    new: [9]
    steps:
      - {call: [create, t, 7], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 1}], returns: [0, 1, 2, 3, 4, 5, 6]}
      - {call: [publish_many, t, [[0, a]]], returns: [0]}
      - {call: [next_at, t, g, m, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, fail, 0], r, null], returns: 2}

  - id: rests-are-not-over-too-early
    spec: [EX-06, EX-12, EX-21]
    why: a minute outlasts a wait of 60 ms
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish_many, t, [[0, a], [1, a], [2, a]]], returns: [0, 0, 0]}
      - {call: [next_at, t, g, m, [], 3, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 60000], r, null], returns: 1}
      - {call: [next, t, g, m, [[1, 2, retry, 60000]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next, t, g, m, [[2, 3, retry, 60000]], 3, 60], returns: {settled: [1], records: []}}

  - id: join-with-keeps-the-unit-of-max-backoff
    spec: [EX-19]
    why: the second back-off is 2 ms, and a limit of 1 ms would be valid, too
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {backoff: 1, max_backoff: 1000}], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0]], 1, 5], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, fail, 0]], 0, 5], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 1, 6], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 1, 7], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 3}]}}

  - id: ack-many-keeps-its-positions
    spec: [EB-17]
    why: the partition and the offset are above 1
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [publish_many, t, [[2, a], [2, b]]], returns: [0, 1]}
      - {call: [publish, t, 2, c], returns: 2}
      - {call: [seek, t, g, 2, 2], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 2, offset: 2, payload: c}]}
      - {call: [ack_many, t, g, m, [[2, 2]]], returns: [true]}
