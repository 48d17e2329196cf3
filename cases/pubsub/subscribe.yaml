# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-subscribe-starts-at-the-end
    spec: [PS-02, PS-04, PS-21]
    why: a new subscription only gets new messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [offset, t, A], returns: 2}
      - {call: [drain], returns: 0}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[2, c, 1]]}

  - id: pubsub-subscribe-to-an-empty-topic-starts-at-0
    spec: [PS-02, PS-04]
    why: in an empty topic, a subscription gets the first message
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [offset, t, A], returns: 0}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}

  - id: pubsub-subscribe-to-an-absent-topic-is-invalid
    spec: [PS-02]
    why: subscribe must not create the topic
    new: []
    steps:
      - {call: [subscribe, t, A, []], raises: invalid_argument}
      - {call: [publish, t, a], returns: -1}
      - {call: [create_topic, t], returns: true}
      - {call: [offset, t, A], returns: -1}
      - {call: [publish, t, b], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [subscribe, t, A, []], returns: null}

  - id: pubsub-subscribe-under-a-name-in-use-is-invalid
    spec: [PS-02]
    why: if the name is in use, the existing subscription keeps its position and its handler
    new: [{max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [subscribe, t, A, []], raises: invalid_argument}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [unsubscribe, t, A], returns: false}

  - id: pubsub-subscribe-under-a-name-in-use-takes-no-second-place
    spec: [PS-02, PS-05]
    why: a subscribe that fails must not add a second subscription
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, A, []], raises: invalid_argument}
      - {call: [subscribe, t, A, []], raises: invalid_argument}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}

  - id: pubsub-subscribe-names-are-exact
    spec: [PS-02, PS-21]
    why: subscriptions are found by their whole name, and case matters
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, ab, []], returns: null}
      - {call: [subscribe, t, AB, []], returns: null}
      - {call: [subscribe, t, a, []], returns: null}
      - {call: [subscribe, t, abc, []], returns: null}
      - {call: [publish, t, x], returns: 0}
      - {call: [drain], returns: 4}
      - {call: [unsubscribe, t, a], returns: true}
      - {call: [offset, t, ab], returns: 1}

  - id: pubsub-subscribe-again-after-the-end-starts-at-the-end
    spec: [PS-02, PS-16]
    why: a new subscription has nothing of the old one with its name
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, c], returns: 2}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [offset, t, A], returns: 3}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 0}
      - {call: [publish, t, d], returns: 3}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [3, d, 1]]}

  - id: pubsub-subscribe-again-is-behind-the-others
    spec: [PS-02, PS-05]
    why: a new subscription is served last, even if its name is old
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, [{match: a, do: [[unsubscribe, t, A]]}]], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: []}

  - id: pubsub-subscribe-again-counts-tries-afresh
    spec: [PS-02, PS-07]
    why: a new subscription must not have the failed attempts of the old one with its name
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}]}

  - id: pubsub-subscribe-with-an-unknown-policy-is-invalid
    spec: [PS-16, PS-13]
    why: an unknown policy must not be the default
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {policy: wait}], raises: invalid_argument}
      - {call: [subscribe, t, A, [], {policy: Drop}], raises: invalid_argument}
      - {call: [subscribe, t, A, [], {policy: ""}], raises: invalid_argument}
      - {call: [offset, t, A], returns: -1}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}

  - id: pubsub-topic-with-33-subscriptions
    spec: [PS-02]
    why: a topic must not have a limit of subscriptions
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, s0, []], returns: null}
      - {call: [subscribe, t, s1, []], returns: null}
      - {call: [subscribe, t, s2, []], returns: null}
      - {call: [subscribe, t, s3, []], returns: null}
      - {call: [subscribe, t, s4, []], returns: null}
      - {call: [subscribe, t, s5, []], returns: null}
      - {call: [subscribe, t, s6, []], returns: null}
      - {call: [subscribe, t, s7, []], returns: null}
      - {call: [subscribe, t, s8, []], returns: null}
      - {call: [subscribe, t, s9, []], returns: null}
      - {call: [subscribe, t, s10, []], returns: null}
      - {call: [subscribe, t, s11, []], returns: null}
      - {call: [subscribe, t, s12, []], returns: null}
      - {call: [subscribe, t, s13, []], returns: null}
      - {call: [subscribe, t, s14, []], returns: null}
      - {call: [subscribe, t, s15, []], returns: null}
      - {call: [subscribe, t, s16, []], returns: null}
      - {call: [subscribe, t, s17, []], returns: null}
      - {call: [subscribe, t, s18, []], returns: null}
      - {call: [subscribe, t, s19, []], returns: null}
      - {call: [subscribe, t, s20, []], returns: null}
      - {call: [subscribe, t, s21, []], returns: null}
      - {call: [subscribe, t, s22, []], returns: null}
      - {call: [subscribe, t, s23, []], returns: null}
      - {call: [subscribe, t, s24, []], returns: null}
      - {call: [subscribe, t, s25, []], returns: null}
      - {call: [subscribe, t, s26, []], returns: null}
      - {call: [subscribe, t, s27, []], returns: null}
      - {call: [subscribe, t, s28, []], returns: null}
      - {call: [subscribe, t, s29, []], returns: null}
      - {call: [subscribe, t, s30, []], returns: null}
      - {call: [subscribe, t, s31, []], returns: null}
      - {call: [subscribe, t, s32, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 33}

  - id: pubsub-refused-subscribe-leaves-nothing
    spec: [PS-16, PS-02]
    why: a subscribe that fails must not create a subscription or a group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: ""}], raises: invalid_argument}
      - {call: [subscribe, t, A, [], {group: g, policy: block}], raises: invalid_argument}
      - {call: [subscribe, t, A, [], {group: g, policy: none}], raises: invalid_argument}
      - {call: [subscribe, t, "A ", [], {group: g}], raises: invalid_argument}
      - {call: [subscribe, u, A, [], {group: g}], raises: invalid_argument}
      - {call: [publish, t, a], returns: 0}
      - {call: [offset, t, A], returns: -1}
      - {call: [subscribe, t, A, [], {group: g, policy: disconnect}], returns: null}
      - {call: [offset, t, A], returns: 1}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}

  - id: pubsub-refused-calls-leave-a-subscription-as-it-is
    spec: [PS-16]
    why: calls that fail must not change a subscription
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [subscribe, t, A, []], raises: invalid_argument}
      - {call: [unsubscribe, t, "A "], raises: invalid_argument}
      - {call: [seek, t, A, 3], raises: invalid_argument}
      - {call: [seek, t, A, -1], raises: invalid_argument}
      - {call: [create_topic, t, {retain: -1}], raises: invalid_argument}
      - {call: [offset, t, A], returns: 1}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}]}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}, {offset: 1, payload: b, attempts: 2}]}

  - id: pubsub-name-made-anew-has-all-its-tries
    spec: [PS-07]
    why: a new subscription must not have the failed attempts of the old one with its name
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 1, payload: b, attempts: 2}]}

  - id: pubsub-subscribe-again-has-the-new-handler
    spec: [PS-02]
    why: the handler of the old subscription would fail
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, [{ret: false}]], returns: null}
      - {call: [unsubscribe, t, a], returns: true}
      - {call: [subscribe, t, a, []], returns: null}
      - {call: [publish, t, x], returns: 0}
      - {call: [drain], returns: 1}

  - id: pubsub-subscribe-again-starts-at-the-end
    spec: [PS-02]
    why: a new subscription does not continue where an old one with its name has stopped
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, b], returns: 1}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [offset, t, A], returns: 2}
      - {call: [drain], returns: 0}

  - id: pubsub-subscribe-in-a-handler-starts-behind-its-message
    spec: [PS-02]
    why: the end of the log includes what the same drain has published
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, t, b], [subscribe, t, B, []]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [offset, t, B], returns: 2}
