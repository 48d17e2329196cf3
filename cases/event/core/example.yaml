# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: example-publish-poll-retry-ack
    spec: [EB-13, EB-05, EB-12]
    why: retry delivers the same record again, and ack moves the group to the next one
    new: [2]
    steps:
      - {call: [create, orders, 1], returns: true}
      - {call: [publish, orders, 0, a], returns: 0}
      - {call: [publish, orders, 0, b], returns: 1}
      - {call: [join, orders, billing, m1], returns: [0]}
      - {call: [poll, orders, billing, m1, 2], returns: [{topic: orders, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, orders, billing, m1, 0, 0], returns: true}
      - {call: [poll, orders, billing, m1, 2], returns: [{topic: orders, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, orders, billing, m1, 0, 0], returns: true}
      - {call: [poll, orders, billing, m1, 2], returns: [{topic: orders, partition: 0, offset: 1, payload: b}]}

  - id: example-second-member-takes-partition-1
    spec: [EB-08, EB-10, EB-13]
    why: only the new owner of a partition gets the record that was in flight and can acknowledge it
    new: [2]
    steps:
      - {call: [create, orders, 3], returns: true}
      - {call: [publish, orders, 1, x], returns: 0}
      - {call: [join, orders, billing, a], returns: [0, 1, 2]}
      - {call: [poll, orders, billing, a, 3], returns: [{topic: orders, partition: 1, offset: 0, payload: x}]}
      - {call: [join, orders, billing, b], returns: [1]}
      - {call: [join, orders, billing, a], returns: [0, 2]}
      - {call: [poll, orders, billing, b, 3], returns: [{topic: orders, partition: 1, offset: 0, payload: x}]}
      - {call: [ack, orders, billing, a, 1, 0], returns: false}
      - {call: [ack, orders, billing, b, 1, 0], returns: true}

  - id: example-two-groups-read-one-record
    spec: [EB-14, EB-05, EB-12]
    why: every group gets the record, which takes room until the last group has acknowledged it
    new: [1]
    steps:
      - {call: [create, orders, 1], returns: true}
      - {call: [join, orders, billing, a], returns: [0]}
      - {call: [join, orders, shipping, b], returns: [0]}
      - {call: [publish, orders, 0, x], returns: 0}
      - {call: [poll, orders, billing, a, 1], returns: [{topic: orders, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, orders, shipping, b, 1], returns: [{topic: orders, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, orders, billing, a, 0, 0], returns: true}
      - {call: [publish, orders, 0, z], returns: -1}
      - {call: [ack, orders, shipping, b, 0, 0], returns: true}
      - {call: [publish, orders, 0, z], returns: 1}
