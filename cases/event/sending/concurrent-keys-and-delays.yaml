# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-members-take-one-record-of-a-key
    spec: [EB-15, EX-23, EX-28]
    why: two members must not both take a key, or both publish a record that is due
    new: [9]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join_with, t, g, o, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a, not_before: 100}], returns: {partition: 0, offset: -2}}
    threads:
      - [[next_at, t, g, m, [], 1, 100], [next_at, t, g, m, [[0, 1, ack, 0]], 2, 100]]
      - [[next_at, t, g, o, [], 1, 100], [next_at, t, g, o, [[0, 1, ack, 0]], 2, 100]]
      - [[send, t, b1, {time: 5, key: b}], [describe, t]]
    rounds: 100
    check: linearizable
