# yaml-language-server: $schema=../../case.schema.json
# Histories with a duration of 1 ms. A wait for a service that keeps running lets at least 20 ms pass without a change.
system: event
cases:
  - id: history-expires-on-a-quiet-topic
    spec: [EX-46]
    why: no call returns or counts the record, although nothing has changed the broker since
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 1, 1000], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [service_wait, s, 20], raises: timed_out}
      - {call: [peek, t, "", 0, 0, 9], returns: []}
      - {call: [history, t], returns: {duration: 1, max_bytes: 1000, records: 0, bytes: 0, oldest: [1], since: 0}}
      - {call: [seek, t, g, 0, 0], raises: invalid_argument}
      - {call: [seek_to, t, g, 0], returns: 0}

  - id: duration-begins-when-the-record-is-settled
    spec: [EX-46, EX-49]
    why: a record that waits in a window does not expire, so the group can go back to it
    new: [9]
    steps:
      - {call: [create, idle, 1], returns: true}
      - {call: [serve, s, idle, g, []], returns: null}
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 1, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [service_wait, s, 20], raises: timed_out}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [history, t], returns: {duration: 1, max_bytes: 1000, records: 0, bytes: 0, oldest: [0], since: 0}}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [service_wait, s, 20], raises: timed_out}
      - {call: [history, t], returns: {duration: 1, max_bytes: 1000, records: 0, bytes: 0, oldest: [1], since: 0}}
