# yaml-language-server: $schema=../case.schema.json
system: message
cases:
  - id: message-groups-each-get-every-message
    spec: [MB-09]
    why: an ack of one group must not affect the other
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, h, 0, 1], returns: true}
      - {call: [poll, t, h], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, h, 1, 1], returns: true}
      - {call: [poll, t, h], returns: null}

  - id: message-groups-count-attempts-apart
    spec: [MB-09, MB-07]
    why: each group has its own attempts
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [nack, t, g, 0, 2], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 2}]}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, h, 0, 1], returns: true}
      - {call: [dead_letters, t, h], returns: []}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 2}}

  - id: message-groups-hold-deliveries-apart
    spec: [MB-09, MB-05]
    why: several groups can have the same message in flight
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, i], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, h, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, i], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, h], returns: null}

  - id: message-groups-do-not-take-each-others-answers
    spec: [MB-09, MB-06]
    why: ack only ends the delivery of the named group
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, h, 1, 1], returns: false}
      - {call: [nack, t, h, 1, 1], returns: false}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [ack, t, h, 0, 1], returns: true}
      - {call: [ack, t, g, 1, 1], returns: true}

  - id: message-group-that-comes-late-starts-at-0
    spec: [MB-04, MB-09]
    why: a new group starts with the first message, whatever others have read
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [nack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: c, attempt: 1}}
      - {call: [ack, t, g, 2, 1], returns: true}
      - {call: [poll, t, late], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, late, 0, 1], returns: true}
      - {call: [poll, t, late], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [dead_letters, t, late], returns: []}

  - id: message-group-that-stands-still-holds-nothing-back
    spec: [MB-09]
    why: a group that never calls ack must not affect the others
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, slow], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [publish, t, p1], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [publish, t, p2], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: p1, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}
      - {call: [publish, t, p3], returns: 3}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: p2, attempt: 1}}
      - {call: [ack, t, g, 2, 1], returns: true}
      - {call: [publish, t, p4], returns: 4}
      - {call: [poll, t, g], returns: {topic: t, offset: 3, payload: p3, attempt: 1}}
      - {call: [ack, t, g, 3, 1], returns: true}
      - {call: [publish, t, p5], returns: 5}
      - {call: [poll, t, g], returns: {topic: t, offset: 4, payload: p4, attempt: 1}}
      - {call: [ack, t, g, 4, 1], returns: true}
      - {call: [poll, t, slow], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, g], returns: {topic: t, offset: 5, payload: p5, attempt: 1}}
      - {call: [ack, t, g, 5, 1], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [ack, t, slow, 0, 1], returns: true}

  - id: message-group-in-another-case-is-another-group
    spec: [MB-09]
    why: G and g are two groups
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, G], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, G, 0, 1], returns: true}

  - id: message-group-named-as-its-topic
    spec: [MB-04, MB-10]
    why: a topic and a group can have the same name
    new: [1]
    steps:
      - {call: [create_topic, x], returns: true}
      - {call: [publish, x, x], returns: 0}
      - {call: [poll, x, x], returns: {topic: x, offset: 0, payload: x, attempt: 1}}
      - {call: [nack, x, x, 0, 1], returns: true}
      - {call: [dead_letters, x, x], returns: [{topic: x, offset: 0, payload: x, attempts: 1}]}
      - {call: [poll, x, x], returns: null}

  - id: message-nack-does-not-count-in-other-groups
    spec: [MB-09, MB-07]
    why: each group has its own attempts, even for the same message
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [nack, t, g, 0, 2], returns: true}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
