# yaml-language-server: $schema=../case.schema.json
system: message
cases:
  - id: message-poll-of-an-empty-topic-is-null
    spec: [MB-04]
    why: poll does not wait
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [poll, t, g], returns: null}
      - {call: [poll, t, h], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}

  - id: message-poll-makes-the-group-at-offset-0
    spec: [MB-04]
    why: a group that was created before the first message must get it
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-new-group-starts-at-offset-0
    spec: [MB-04]
    why: a new group also gets messages that were published before it existed
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: c, attempt: 1}}
      - {call: [ack, t, g, 2, 1], returns: true}
      - {call: [poll, t, g], returns: null}

  - id: message-repeated-poll-repeats-the-attempt
    spec: [MB-05]
    why: a second poll returns the same delivery, not a new attempt
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 2], returns: true}

  - id: message-poll-delivers-one-message-at-a-time
    spec: [MB-05, MB-04]
    why: the next message waits until the current one has an ack or its last nack
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: false}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-poll-after-the-last-ack-is-null
    spec: [MB-04, MB-06]
    why: a group that has acknowledged all messages gets null
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [ack, t, g, 1, 1], returns: false}
      - {call: [nack, t, g, 1, 1], returns: false}
      - {call: [poll, t, g], returns: null}

  - id: message-poll-after-the-last-dead-letter-is-null
    spec: [MB-04, MB-08]
    why: a group whose last message is a dead letter gets null
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [poll, t, g], returns: null}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-poll-that-found-nothing-counts-no-attempt
    spec: [MB-04, MB-05]
    why: the first delivery is attempt 1, even if there were polls before it
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [poll, t, g], returns: null}
      - {call: [poll, t, g], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}

  - id: message-repeated-poll-near-the-limit
    spec: [MB-05, MB-08]
    why: a second poll must not use up the last attempt
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [ack, t, g, 0, 2], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-delivery-names-topic-offset-payload-and-attempt
    spec: [MB-04]
    why: each field has the right value
    new: [3]
    steps:
      - {call: [create_topic, orders], returns: true}
      - {call: [publish, orders, a], returns: 0}
      - {call: [publish, orders, b], returns: 1}
      - {call: [publish, orders, c], returns: 2}
      - {call: [poll, orders, billing], returns: {topic: orders, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, orders, billing, 0, 1], returns: true}
      - {call: [poll, orders, billing], returns: {topic: orders, offset: 1, payload: b, attempt: 1}}
      - {call: [nack, orders, billing, 1, 1], returns: true}
      - {call: [poll, orders, billing], returns: {topic: orders, offset: 1, payload: b, attempt: 2}}
      - {call: [ack, orders, billing, 1, 2], returns: true}
      - {call: [poll, orders, billing], returns: {topic: orders, offset: 2, payload: c, attempt: 1}}

  - id: message-each-waiting-group-sees-a-new-message
    spec: [MB-04]
    why: several groups at the end of the log all get its next message
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [poll, t, h], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
