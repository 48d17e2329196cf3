# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-create-is-true-once
    spec: [PS-01]
    why: the second call returns false
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, t], returns: false}
      - {call: [create_topic, t], returns: false}
      - {call: [create_topic, u], returns: true}

  - id: pubsub-duplicate-create-keeps-the-log
    spec: [PS-01, PS-21]
    why: a second create_topic must not remove messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [create_topic, t], returns: false}
      - {call: [publish, t, b], returns: 1}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-duplicate-create-keeps-the-subscriptions
    spec: [PS-01]
    why: a second create_topic must not change subscriptions
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [create_topic, t], returns: false}
      - {call: [offset, t, A], returns: 1}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}]}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}, {offset: 1, payload: b, attempts: 2}]}

  - id: pubsub-duplicate-create-does-not-change-the-retention
    spec: [PS-01, PS-13]
    why: a second create_topic must not change how many messages are retained
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [create_topic, t, {retain: 1}], returns: false}
      - {call: [publish, t, c], returns: 2}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [2, c, 1]]}

  - id: pubsub-duplicate-create-without-retain-does-not-lift-it
    spec: [PS-01, PS-13]
    why: a second create_topic without retain must not remove the limit
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [create_topic, t], returns: false}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [seek, t, A, 0], raises: invalid_argument}
      - {call: [seek, t, A, 1], returns: true}

  - id: pubsub-create-with-a-retain-outside-32-bits-is-invalid
    spec: [PS-16, PS-13]
    why: retain must not be cut to 32 bits
    needs: [long_integers]
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2147483648}], raises: invalid_argument}
      - {call: [create_topic, t, {retain: 4294967296}], raises: invalid_argument}
      - {call: [create_topic, t, {retain: 4294967297}], raises: invalid_argument}
      - {call: [create_topic, t, {retain: 9223372036854775807}], raises: invalid_argument}
      - {call: [publish, t, a], returns: -1}

  - id: pubsub-create-with-retain-2147483647-is-accepted
    spec: [PS-16, PS-13]
    why: retain may be the largest integer of 32 bits
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2147483647}], returns: true}
      - {call: [publish, t, a], returns: 0}

  - id: pubsub-topic-is-found-by-its-exact-name
    spec: [PS-01, PS-21]
    why: topics are found by their whole name, and case matters
    new: []
    steps:
      - {call: [create_topic, orders], returns: true}
      - {call: [publish, Orders, a], returns: -1}
      - {call: [publish, order, a], returns: -1}
      - {call: [publish, orders2, a], returns: -1}
      - {call: [create_topic, ORDERS], returns: true}
      - {call: [publish, orders, a], returns: 0}
      - {call: [publish, ORDERS, a], returns: 0}

  - id: pubsub-topics-count-their-offsets-by-themselves
    spec: [PS-01, PS-21]
    why: each topic has its own offsets
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, u, c], returns: 0}
      - {call: [publish, t, d], returns: 2}
      - {call: [publish, u, e], returns: 1}

  - id: pubsub-same-name-on-two-topics-is-two-subscriptions
    spec: [PS-02, PS-04]
    why: a subscription belongs to one topic
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, u, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, b], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: 1}
      - {call: [offset, u, A], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, u, A], returns: [[0, b, 1]]}
      - {call: [unsubscribe, u, A], returns: true}
      - {call: [offset, t, A], returns: 1}

  - id: pubsub-identifier-of-the-whole-alphabet
    spec: [PS-16, PS-02]
    why: a name can have 64 characters and every letter, digit, _ and -
    new: []
    steps:
      - {call: [create_topic, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-], returns: true}
      - {call: [subscribe, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, [], {group: ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-}], returns: null}
      - {call: [publish, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-], returns: [[0, a, 1]]}
      - {call: [offset, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-], returns: 1}

  - id: pubsub-duplicate-create-with-a-bad-retain-is-invalid
    spec: [PS-16, PS-01]
    why: the options are validated before the topic is looked up
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, t, {retain: -1}], raises: invalid_argument}
      - {call: [create_topic, t], returns: false}

  - id: pubsub-handler-gets-the-name-of-its-topic
    spec: [PS-03]
    why: calls_of finds a call only if the handler has got the right topic
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, u, A, []], returns: null}
      - {call: [publish, u, x], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, u, A], returns: [[0, x, 1]]}

  - id: pubsub-topic-that-is-created-again-keeps-its-subscriptions
    spec: [PS-01]
    why: creating an existing topic changes nothing
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [create_topic, t], returns: false}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a]]}
