# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-publish-counts-from-0
    spec: [PS-01]
    why: the offsets of a topic are 0, 1, 2 and so on
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}

  - id: pubsub-publish-of-the-same-payload-twice-is-two-messages
    spec: [PS-01, PS-05, PS-21]
    why: equal payloads are different messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, a], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, a, 1]]}

  - id: pubsub-publish-to-an-absent-topic-is-minus-1
    spec: [PS-01, PS-21]
    why: an unknown topic is no error, and publish must not create it
    new: []
    steps:
      - {call: [publish, t, a], returns: -1}
      - {call: [publish, t, b], returns: -1}
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, c], returns: 0}

  - id: pubsub-publish-to-an-absent-topic-beside-one-that-exists
    spec: [PS-01]
    why: publish must not use another topic
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, u, a], returns: -1}
      - {call: [publish, t, b], returns: 0}

  - id: pubsub-publish-calls-no-handler
    spec: [PS-01]
    why: only drain calls handlers
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [calls_of, t, A], returns: []}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-publish-without-subscribers-keeps-the-message
    spec: [PS-01, PS-09]
    why: a message is kept, even if nobody has subscribed
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-publish-goes-on-while-a-subscriber-fails
    spec: [PS-01, PS-06]
    why: a subscription that always fails must not stop publishers
    new: [{max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [publish, t, c], returns: 2}
      - {call: [offset, t, A], returns: 0}

  - id: pubsub-publish-refused-uses-no-offset
    spec: [PS-16, PS-01]
    why: a publish that fails must not use an offset
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-payload-comes-back-byte-for-byte
    spec: [PS-01, PS-03]
    why: a byte order mark, blanks, NUL, accents and line ends must not be removed or replaced
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 1, ret: false}]], returns: null}
      - {call: [publish, t, "\ufeff a\0e\u0301\u212b\ufb01😀\r\n"], returns: 0}
      - {call: [publish, t, {repeat: "é", times: 512}], returns: 1}
      - {call: [publish, t, ""], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, "\ufeff a\0e\u0301\u212b\ufb01😀\r\n", 1], [1, {repeat: "é", times: 512}, 1], [2, "", 1]]}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: "\ufeff a\0e\u0301\u212b\ufb01😀\r\n", attempts: 1}]}

  - id: pubsub-bad-payload-to-an-absent-topic-is-invalid
    spec: [PS-16]
    why: the payload is validated before the topic is looked up
    new: []
    steps:
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1048576}], returns: -1}

  - id: pubsub-handler-gets-the-payload-unchanged
    spec: [PS-03, PS-01, PS-05, PS-21]
    why: a payload may have blanks or be empty, and a name may be long
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, {repeat: a, times: 64}, []], returns: null}
      - {call: [publish, t, ""], returns: 0}
      - {call: [publish, t, " é€\n"], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, {repeat: a, times: 64}], returns: [[0, "", 1], [1, " é€\n", 1]]}

  - id: pubsub-payload-keeps-nul-emoji-and-its-length
    spec: [PS-03, PS-01, PS-21]
    why: a payload may have any character, and 1,024 bytes
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, []], returns: null}
      - {call: [publish, t, "a\0\U0001F600"], returns: 0}
      - {call: [publish, t, {repeat: x, times: 1024}], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, a], returns: [[0, "a\0\U0001F600", 1], [1, {repeat: x, times: 1024}, 1]]}
