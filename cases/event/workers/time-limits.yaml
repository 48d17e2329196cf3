# yaml-language-server: $schema=../../case.schema.json
# Calls that wait have their time limits in the right unit. The cases give a call 8 seconds for what takes 90 ms, and
# expect a call with a limit of 12 ms to end before notes gives up. A call of next on the empty topic u is a pause.
#
# No operation shows that a call has begun to wait. So the handler that ends the wait stands at a gate until directly
# before the call, and then pauses three times: a busy machine that holds up both threads uses up only one pause. If
# the call still comes too late, it need not wait and the case passes, so a correct broker never fails for that reason.
system: event
cases:
  - id: next-that-waits-keeps-its-arguments
    spec: [EX-12]
    why: the three back-offs end together after 90 ms, and max_records is 2
    new: [4]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c], [3, d]]], returns: [0, 0, 0, 0]}
      - {call: [next, t, g, m, [], 4, 86400000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}, {topic: t, partition: 3, offset: 0, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [next, t, g, m, [[0, 1, retry, 90], [1, 2, release, 90], [2, 3, retry, 90], [3, 9, ack, 0]], 2, 8000], returns: {settled: [1, 1, 1, 0], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 5}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 6}]}}

  - id: next-that-waits-without-settlements-keeps-its-arguments
    spec: [EX-12]
    why: the three back-offs end together after 90 ms, and max_records is 2
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}
      - {call: [next, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next, t, g, m, [[0, 1, retry, 90], [1, 2, release, 90], [2, 3, retry, 90]], 0, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [next, t, g, m, [], 2, 8000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 4}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 5}]}}
