# yaml-language-server: $schema=../../case.schema.json
# Calls that wait or run while a group is paused, resumed or retried.
system: event
cases:
  - id: concurrent-resume-wakes-every-waiting-next
    spec: [EB-15, EX-42]
    why: no worker gets a record before resume, and none waits for its timeout
    new: [9]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [pause, t, g], returns: true}
    threads:
      - [[next, t, g, a, [], 1, 60000]]
      - [[next, t, g, b, [], 1, 60000]]
      - [[publish, t, 0, x], [publish, t, 1, z], [resume, t, g]]
    rounds: 50
    check: linearizable

  - id: concurrent-pause-and-next-at
    spec: [EB-15, EX-42]
    why: only one call changes the state, and no record is taken after it
    new: [9]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 0}
    threads:
      - [[pause, t, g], [next_at, t, g, a, [], 1, 0]]
      - [[pause, t, g], [poll, t, g, a, 1]]
      - [[next_at, t, g, a, [], 2, 0]]
    rounds: 50
    check: linearizable

  - id: concurrent-retry-now-wakes-a-waiting-next
    spec: [EB-15, EX-43]
    why: the back-offs are longer than the timeouts, in both orders
    new: [9]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join_with, t, k, a, {order: key}], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next, t, k, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next, t, g, a, [[0, 1, retry, 86400000]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next, t, k, a, [[0, 2, retry, 86400000]], 0, 0], returns: {settled: [1], records: []}}
    threads:
      - [[next, t, g, a, [], 1, 60000]]
      - [[next, t, k, a, [], 1, 60000]]
      - [[retry_now, t, g], [retry_record_now, t, k, 0, 0]]
    rounds: 50
    check: linearizable
