# yaml-language-server: $schema=../../case.schema.json
# Each way of a call keeps its values, for example with a timeout and without one.
# conformance/strength/faults derives the faults that these cases notice.
system: event
cases:
  - id: settle-with-without-a-time-keeps-its-reason
    spec: [EX-21]
    why: causes shows the reason without the current time
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], busy, null], returns: 1}
      - {call: [causes, t, g], returns: [[0, 0, busy, m]]}
