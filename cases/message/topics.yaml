# yaml-language-server: $schema=../case.schema.json
system: message
cases:
  - id: message-create-is-true-once
    spec: [MB-02]
    why: the second call returns false
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, t], returns: false}
      - {call: [create_topic, t], returns: false}
      - {call: [create_topic, u], returns: true}
      - {call: [create_topic, t], returns: false}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}

  - id: message-duplicate-create-keeps-the-log
    spec: [MB-02, MB-03]
    why: a second create_topic must not remove messages
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [create_topic, t], returns: false}
      - {call: [publish, t, c], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [create_topic, t], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-duplicate-create-keeps-deliveries
    spec: [MB-02, MB-05]
    why: a second create_topic must not end deliveries
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [create_topic, t], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 2], returns: true}

  - id: message-duplicate-create-keeps-a-message-waiting-for-its-retry
    spec: [MB-02, MB-07]
    why: a second create_topic must not reset the attempts
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [create_topic, t], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}

  - id: message-duplicate-create-keeps-dead-letters
    spec: [MB-02, MB-10]
    why: a second create_topic must not remove dead letters
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [create_topic, t], returns: false}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [poll, t, g], returns: null}

  - id: message-unknown-topic-is-invalid-for-every-operation
    spec: [MB-02, MB-11]
    why: only create_topic accepts a topic that does not exist
    new: [3]
    steps:
      - {call: [publish, t, a], raises: invalid_argument}
      - {call: [poll, t, g], raises: invalid_argument}
      - {call: [ack, t, g, 0, 1], raises: invalid_argument}
      - {call: [nack, t, g, 0, 1], raises: invalid_argument}
      - {call: [dead_letters, t, g], raises: invalid_argument}
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}

  - id: message-unknown-topic-with-other-arguments-bad
    spec: [MB-02, MB-11]
    why: a call that fails must not create the topic
    new: [3]
    steps:
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [poll, t, ""], raises: invalid_argument}
      - {call: [ack, t, g, -1, 1], raises: invalid_argument}
      - {call: [nack, t, g, 0, 0], raises: invalid_argument}
      - {call: [dead_letters, t, "g g"], raises: invalid_argument}
      - {call: [create_topic, t], returns: true}
      - {call: [poll, t, g], returns: null}

  - id: message-topic-is-found-by-its-exact-name
    spec: [MB-02]
    why: topics are found by their whole name, and case matters
    new: [3]
    steps:
      - {call: [create_topic, orders], returns: true}
      - {call: [publish, Orders, x], raises: invalid_argument}
      - {call: [poll, ORDERS, g], raises: invalid_argument}
      - {call: [dead_letters, order, g], raises: invalid_argument}
      - {call: [publish, orders2, x], raises: invalid_argument}
      - {call: [create_topic, Orders], returns: true}
      - {call: [publish, Orders, a], returns: 0}
      - {call: [poll, orders, g], returns: null}
      - {call: [poll, Orders, g], returns: {topic: Orders, offset: 0, payload: a, attempt: 1}}

  - id: message-topics-count-their-offsets-by-themselves
    spec: [MB-03]
    why: each topic has its own offsets
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, u, x], returns: 0}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, u, "y"], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [poll, u, g], returns: {topic: u, offset: 0, payload: x, attempt: 1}}

  - id: message-group-of-the-same-name-on-two-topics
    spec: [MB-09, MB-04]
    why: a group belongs to one topic
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, u, x], returns: 0}
      - {call: [publish, u, "y"], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, u, g], returns: {topic: u, offset: 0, payload: x, attempt: 1}}
      - {call: [nack, u, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [poll, u, g], returns: {topic: u, offset: 0, payload: x, attempt: 2}}
      - {call: [nack, u, g, 0, 2], returns: true}
      - {call: [dead_letters, u, g], returns: [{topic: u, offset: 0, payload: x, attempts: 2}]}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, u, g], returns: {topic: u, offset: 1, payload: "y", attempt: 1}}

  - id: message-topics-do-not-take-each-others-answers
    spec: [MB-06, MB-07]
    why: ack only ends the delivery of the named topic
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, x], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, u, g, 0, 1], returns: false}
      - {call: [nack, u, g, 0, 1], returns: false}
      - {call: [poll, u, g], returns: {topic: u, offset: 0, payload: x, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [ack, u, g, 0, 1], returns: true}

  - id: message-identifier-of-the-whole-alphabet
    spec: [MB-02]
    why: a name can have 64 characters and every letter, digit, _ and -
    new: [1]
    steps:
      - {call: [create_topic, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-], returns: true}
      - {call: [publish, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, a], returns: 0}
      - {call: [poll, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-], returns: {topic: ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, 0, 1], returns: true}
      - {call: [dead_letters, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-], returns: [{topic: ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, offset: 0, payload: a, attempts: 1}]}
