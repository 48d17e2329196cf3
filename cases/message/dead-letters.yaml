# yaml-language-server: $schema=../case.schema.json
system: message
cases:
  - id: dead-letters-of-an-unknown-group-are-none
    spec: [MB-10]
    why: an unknown group has no dead letters
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [dead_letters, t, h], returns: []}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [dead_letters, t, g], returns: []}

  - id: dead-letters-do-not-make-the-group
    spec: [MB-10, MB-04]
    why: dead_letters must not create the group
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [publish, t, a], returns: 0}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: dead-letters-deliver-nothing
    spec: [MB-10]
    why: dead_letters must not begin a delivery
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [ack, t, g, 1, 1], returns: false}
      - {call: [nack, t, g, 1, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: dead-letters-do-not-disturb-the-delivery
    spec: [MB-10, MB-05]
    why: dead_letters must not end a delivery
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [ack, t, g, 0, 2], returns: true}

  - id: dead-letters-are-the-same-when-asked-again
    spec: [MB-10]
    why: dead_letters must not empty the list
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [poll, t, g], returns: null}

  - id: dead-letters-stand-in-the-order-of-parking
    spec: [MB-10]
    why: the oldest dead letter comes first
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [nack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: c, attempt: 1}}
      - {call: [nack, t, g, 2, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 3, payload: d, attempt: 1}}
      - {call: [nack, t, g, 3, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [
          {topic: t, offset: 0, payload: a, attempts: 1},
          {topic: t, offset: 1, payload: b, attempts: 1},
          {topic: t, offset: 2, payload: c, attempts: 1},
          {topic: t, offset: 3, payload: d, attempts: 1}]}
      - {call: [poll, t, g], returns: null}

  - id: dead-letters-skip-what-was-acknowledged
    spec: [MB-08, MB-06]
    why: only messages that failed at their last attempt are dead letters
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [publish, t, e], returns: 4}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: c, attempt: 1}}
      - {call: [nack, t, g, 2, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 3, payload: d, attempt: 1}}
      - {call: [ack, t, g, 3, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 4, payload: e, attempt: 1}}
      - {call: [nack, t, g, 4, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [
          {topic: t, offset: 0, payload: a, attempts: 1},
          {topic: t, offset: 2, payload: c, attempts: 1},
          {topic: t, offset: 4, payload: e, attempts: 1}]}
      - {call: [poll, t, g], returns: null}

  - id: dead-letter-names-topic-offset-payload-and-attempts
    spec: [MB-08]
    why: each field has the right value
    new: [2]
    steps:
      - {call: [create_topic, orders], returns: true}
      - {call: [publish, orders, x], returns: 0}
      - {call: [publish, orders, poison], returns: 1}
      - {call: [poll, orders, billing], returns: {topic: orders, offset: 0, payload: x, attempt: 1}}
      - {call: [ack, orders, billing, 0, 1], returns: true}
      - {call: [poll, orders, billing], returns: {topic: orders, offset: 1, payload: poison, attempt: 1}}
      - {call: [nack, orders, billing, 1, 1], returns: true}
      - {call: [poll, orders, billing], returns: {topic: orders, offset: 1, payload: poison, attempt: 2}}
      - {call: [nack, orders, billing, 1, 2], returns: true}
      - {call: [dead_letters, orders, billing], returns: [{topic: orders, offset: 1, payload: poison, attempts: 2}]}

  - id: dead-letter-is-parked-once
    spec: [MB-08]
    why: more calls of ack or nack must not add the dead letter again
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: null}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}

  - id: dead-letters-appear-with-the-nack
    spec: [MB-08]
    why: the dead letter exists when nack returns
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}

  - id: dead-letters-stay-when-the-group-goes-on
    spec: [MB-10]
    why: later deliveries must not remove dead letters
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: c, attempt: 1}}
      - {call: [nack, t, g, 2, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}, {topic: t, offset: 2, payload: c, attempts: 1}]}
      - {call: [poll, t, g], returns: null}
      - {call: [publish, t, d], returns: 3}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}, {topic: t, offset: 2, payload: c, attempts: 1}]}

  - id: dead-letters-belong-to-their-group
    spec: [MB-09, MB-10]
    why: each group has its own dead letters
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, h], returns: []}
      - {call: [ack, t, h, 0, 1], returns: true}
      - {call: [poll, t, h], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [nack, t, h, 1, 1], returns: true}
      - {call: [dead_letters, t, h], returns: [{topic: t, offset: 1, payload: b, attempts: 1}]}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}

  - id: dead-letters-belong-to-their-topic
    spec: [MB-09, MB-10]
    why: a group with the same name in another topic has its own dead letters
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, x], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, u, g], returns: []}
      - {call: [poll, u, g], returns: {topic: u, offset: 0, payload: x, attempt: 1}}
      - {call: [nack, u, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [dead_letters, u, g], returns: [{topic: u, offset: 0, payload: x, attempts: 1}]}

  - id: dead-letters-of-many-lengths
    spec: [MB-10]
    why: payloads in one list must not be mixed up
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, ""], returns: 0}
      - {call: [publish, t, a], returns: 1}
      - {call: [publish, t, ""], returns: 2}
      - {call: [publish, t, {repeat: x, times: 1024}], returns: 3}
      - {call: [publish, t, "é"], returns: 4}
      - {call: [publish, t, ""], returns: 5}
      - {call: [publish, t, zz], returns: 6}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: "", attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: a, attempt: 1}}
      - {call: [nack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: "", attempt: 1}}
      - {call: [nack, t, g, 2, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 3, payload: {repeat: x, times: 1024}, attempt: 1}}
      - {call: [nack, t, g, 3, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 4, payload: "é", attempt: 1}}
      - {call: [nack, t, g, 4, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 5, payload: "", attempt: 1}}
      - {call: [nack, t, g, 5, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 6, payload: zz, attempt: 1}}
      - {call: [nack, t, g, 6, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [
          {topic: t, offset: 0, payload: "", attempts: 1},
          {topic: t, offset: 1, payload: a, attempts: 1},
          {topic: t, offset: 2, payload: "", attempts: 1},
          {topic: t, offset: 3, payload: {repeat: x, times: 1024}, attempts: 1},
          {topic: t, offset: 4, payload: "é", attempts: 1},
          {topic: t, offset: 5, payload: "", attempts: 1},
          {topic: t, offset: 6, payload: zz, attempts: 1}]}

  - id: dead-letter-keeps-nul-and-empty-payloads
    spec: [MB-08, MB-10]
    why: the payload of a dead letter is complete
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, "a\0b"], returns: 0}
      - {call: [publish, t, ""], returns: 1}
      - {call: [publish, t, "\0"], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: "a\0b", attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: "", attempt: 1}}
      - {call: [nack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: "\0", attempt: 1}}
      - {call: [nack, t, g, 2, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [
          {topic: t, offset: 0, payload: "a\0b", attempts: 1},
          {topic: t, offset: 1, payload: "", attempts: 1},
          {topic: t, offset: 2, payload: "\0", attempts: 1}]}

  - id: dead-letters-list-before-stays-as-it-was
    spec: [MB-10]
    why: new dead letters are added at the end of the list
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [nack, t, g, 1, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}, {topic: t, offset: 1, payload: b, attempts: 1}]}

  - id: message-dead-letters-leave-the-next-message-alone
    spec: [MB-10, MB-03]
    why: reading the dead letters begins no delivery, and a payload keeps its blanks
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, " a\n"], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: " a\n", attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: " a\n", attempts: 1}]}
      - {call: [ack, t, g, 1, 1], returns: false}

  - id: dead-letter-of-two-groups-is-in-both-lists
    spec: [MB-09, MB-08]
    why: a message is a dead letter once in each group, not once in the broker
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [nack, t, h, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [dead_letters, t, h], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}

  - id: dead-letters-may-have-equal-payloads
    spec: [MB-08]
    why: two messages with the same payload are two dead letters
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, a], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: a, attempt: 1}}
      - {call: [nack, t, g, 1, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}, {topic: t, offset: 1, payload: a, attempts: 1}]}
