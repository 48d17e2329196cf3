# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-ack-frees-the-place-in-the-same-instant
    spec: [EB-15, EB-14]
    why: after an ack has returned, other threads must find the free place
    new: [1]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, first], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: first}]}
    threads:
      - [[ack, t, g, a, 0, 0], [publish, t, 0, a1], [poll, t, g, a, 1]]
      - [[publish, t, 0, b1], [publish, t, 0, b2], [ack, t, g, a, 0, 1]]
      - [[publish, t, 0, c1], [ack, t, g, a, 0, 1], [publish, t, 0, c2]]
    rounds: 200
    check: linearizable

  - id: concurrent-acks-of-all-groups-free-the-place-once
    spec: [EB-15, EB-14]
    why: the last ack of a record frees exactly one place
    new: [1]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, h, a], returns: [0]}
      - {call: [publish, t, 0, first], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: first}]}
      - {call: [poll, t, h, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: first}]}
    threads:
      - [[ack, t, g, a, 0, 0], [publish, t, 0, a1]]
      - [[ack, t, h, a, 0, 0], [publish, t, 0, b1]]
      - [[publish, t, 0, c1], [publish, t, 0, c2]]
    rounds: 200
    check: linearizable

  - id: concurrent-poll-of-the-next-record-finds-room
    spec: [EB-15, EB-14]
    why: a thread that gets the next record must also find the room that the ack has made
    new: [2]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, first], returns: 0}
      - {call: [publish, t, 0, second], returns: 1}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: first}]}
    threads:
      - [[ack, t, g, a, 0, 0]]
      - [[poll, t, g, a, 1], [publish, t, 0, third]]
      - [[poll, t, g, a, 1], [publish, t, 0, fourth]]
    rounds: 200
    check: linearizable
