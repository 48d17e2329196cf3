# yaml-language-server: $schema=../case.schema.json
system: message
cases:
  - id: message-nack-of-an-unknown-group-is-false
    spec: [MB-07, MB-09]
    why: nack must not create the group or end a delivery of another group
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, h, 0, 1], returns: false}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, h, 0, 1], returns: true}
      - {call: [ack, t, g, 0, 1], returns: true}

  - id: message-nack-twice-is-true-once
    spec: [MB-07]
    why: the first nack has ended the delivery
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}

  - id: message-nack-of-the-late-first-attempt-is-false
    spec: [MB-07]
    why: a late nack of the first attempt must not end the second attempt
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [ack, t, g, 0, 2], returns: true}
      - {call: [nack, t, g, 0, 2], returns: false}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-nack-redelivers-with-the-next-attempt
    spec: [MB-07]
    why: the message comes back with the next attempt
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [nack, t, g, 0, 2], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 3}}
      - {call: [ack, t, g, 0, 3], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-nack-leaves-nothing-in-flight
    spec: [MB-07]
    why: the next attempt begins with poll, not with nack
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [ack, t, g, 0, 2], returns: false}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [nack, t, g, 0, 2], returns: false}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}

  - id: message-nack-twice-counts-one-attempt
    spec: [MB-07]
    why: a second nack must not use up an attempt
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 2], returns: true}

  - id: message-nack-then-ack-is-false
    spec: [MB-07, MB-06]
    why: a rejected message cannot be acknowledged before the next poll
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 2], returns: true}
      - {call: [dead_letters, t, g], returns: []}

  - id: message-nack-that-is-false-parks-nothing
    spec: [MB-07, MB-08]
    why: a nack that returns false must not make a dead letter
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 2], returns: false}
      - {call: [nack, t, g, 1, 1], returns: false}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}

  - id: message-nack-at-the-limit-moves-on
    spec: [MB-08]
    why: after the last attempt the group gets the next message
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [nack, t, g, 0, 2], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: null}

  - id: message-nack-counts-start-anew-after-a-dead-letter
    spec: [MB-08, MB-07]
    why: the message after a dead letter has all its attempts
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [nack, t, g, 0, 2], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [nack, t, g, 1, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 2}]}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 2}}
      - {call: [nack, t, g, 1, 2], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 2}, {topic: t, offset: 1, payload: b, attempts: 2}]}

  - id: message-nack-of-one-group-leaves-the-other-in-flight
    spec: [MB-09, MB-07]
    why: nack only ends the delivery of the named group
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, h, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}

  - id: message-nack-does-not-cut-the-offset-to-32-bits
    spec: [MB-07]
    why: the lower 32 bits are the offset of the delivery
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 4294967296, 1], returns: false}
      - {call: [nack, t, g, 0, 1], returns: true}
