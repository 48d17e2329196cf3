# yaml-language-server: $schema=../../case.schema.json
# The room that a partition has after an operator rejects a record or moves a group.
system: event
cases:
  - id: reject-gives-its-room-to-a-due-record
    spec: [EX-54, EX-28]
    why: the record was due while the partition was full
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [peek, t, g, 0, 1, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}]}

  - id: replay-costs-a-history-without-max-bytes-nothing
    spec: [EX-50]
    why: the record that the group has passed stays, although the partition exceeds its capacity
    new: [1, {max_bytes: 100000}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 3600000, 0], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [seek_to, t, g, 0], returns: 1}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [seek_to, t, g, 0], returns: 3}
