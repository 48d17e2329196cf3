# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-seek-back-replays
    spec: [PS-09, PS-21]
    why: all messages from the offset on are delivered again
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [seek, t, A, 1], returns: true}
      - {call: [offset, t, A], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [2, c, 1], [1, b, 1], [2, c, 1]]}
      - {call: [offset, t, A], returns: 3}

  - id: pubsub-seek-forward-skips
    spec: [PS-09, PS-04]
    why: messages before the offset are skipped
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [seek, t, A, 2], returns: true}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[2, c, 1]]}

  - id: pubsub-seek-to-the-end
    spec: [PS-09]
    why: the end is a valid offset
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [seek, t, A, 2], returns: true}
      - {call: [offset, t, A], returns: 2}
      - {call: [drain], returns: 0}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[2, c, 1]]}

  - id: pubsub-seek-past-the-end-is-invalid
    spec: [PS-09, PS-16]
    why: a seek past the end fails and must not move the position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [seek, t, A, 3], raises: invalid_argument}
      - {call: [seek, t, A, 1000], raises: invalid_argument}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 2}

  - id: pubsub-seek-on-an-empty-topic
    spec: [PS-09, PS-16]
    why: 0 is the end of an empty topic
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [seek, t, A, 1], raises: invalid_argument}
      - {call: [offset, t, A], returns: 0}

  - id: pubsub-seek-plus-2-32-is-past-the-end
    spec: [PS-16, PS-09]
    why: offsets must not be cut to 32 bits
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [seek, t, A, 4294967296], raises: invalid_argument}
      - {call: [seek, t, A, 4294967297], raises: invalid_argument}
      - {call: [seek, t, A, 9223372036854775807], raises: invalid_argument}
      - {call: [offset, t, A], returns: 1}
      - {call: [drain], returns: 0}

  - id: pubsub-seek-outside-64-bits-of-what-is-absent-is-invalid
    spec: [PS-16]
    needs: [wide_integers]
    why: the offset is validated before the subscription is looked up
    new: []
    steps:
      - {call: [seek, t, A, 18446744073709551616], raises: invalid_argument}
      - {call: [seek, t, A, -9223372036854775809], raises: invalid_argument}
      - {call: [seek, t, A, 9223372036854775807], returns: false}

  - id: pubsub-seek-of-what-is-absent-is-false
    spec: [PS-16, PS-09]
    why: an unknown topic or subscription is no error
    new: []
    steps:
      - {call: [seek, t, A, 0], returns: false}
      - {call: [create_topic, t], returns: true}
      - {call: [seek, t, A, 0], returns: false}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [seek, t, B, 0], returns: false}
      - {call: [seek, u, A, 0], returns: false}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [seek, t, A, 0], returns: false}

  - id: pubsub-seek-of-what-is-absent-is-false-before-the-end-is-looked-at
    spec: [PS-16]
    why: for an unknown subscription, seek returns false even if the offset is past the end
    new: []
    steps:
      - {call: [seek, t, A, 5], returns: false}
      - {call: [create_topic, t], returns: true}
      - {call: [seek, t, A, 5], returns: false}
      - {call: [publish, t, a], returns: 0}
      - {call: [seek, t, A, 9223372036854775807], returns: false}

  - id: pubsub-seek-forgets-the-failed-tries
    spec: [PS-09, PS-07]
    why: after a seek to the same offset, the message has all its attempts
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}]}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1], [0, a, 2]]}

  - id: pubsub-seek-refused-keeps-the-failed-tries
    spec: [PS-16, PS-07]
    why: a seek that fails must not reset the attempts
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [seek, t, A, 2], raises: invalid_argument}
      - {call: [seek, t, A, -1], raises: invalid_argument}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}]}

  - id: pubsub-seek-keeps-the-dead-letters
    spec: [PS-09, PS-07]
    why: a seek must not remove dead letters
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [seek, t, A, 1], returns: true}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 1}]}

  - id: pubsub-seek-over-a-failing-message
    spec: [PS-09, PS-06]
    why: a seek can skip a message that always fails
    new: [{max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: bad, ret: false}]], returns: null}
      - {call: [publish, t, bad], returns: 0}
      - {call: [publish, t, a], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [seek, t, A, 1], returns: true}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, bad, 1], [1, a, 1]]}
      - {call: [dead_letters, t, A], returns: []}

  - id: pubsub-seek-of-one-leaves-the-others
    spec: [PS-09, PS-04]
    why: a seek only moves its own subscription
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [subscribe, u, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, b], returns: 0}
      - {call: [drain], returns: 3}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}
      - {call: [calls_of, u, A], returns: [[0, b, 1]]}

  - id: pubsub-seek-back-by-its-own-handler-that-confirms
    spec: [PS-09, PS-05]
    why: after a seek back in the handler, the confirmation counts but must not move the position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, times: 1, do: [[seek, t, A, 0]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 5}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [0, a, 1], [1, b, 1], [2, c, 1]]}
      - {call: [offset, t, A], returns: 3}

  - id: pubsub-seek-forward-by-its-own-handler-that-confirms
    spec: [PS-09, PS-05]
    why: after a seek forward in the handler, the confirmation must not move the position back
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[seek, t, A, 2]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}

  - id: pubsub-seek-to-the-end-by-its-own-handler
    spec: [PS-09, PS-05]
    why: a handler can skip all waiting messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[seek, t, A, 3]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [offset, t, A], returns: 3}

  - id: pubsub-seek-to-its-own-message-by-a-handler-that-confirms
    spec: [PS-09, PS-05]
    why: after a seek to the current message, it is delivered again
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, times: 1, do: [[seek, t, A, 0]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1], [1, b, 1]]}

  - id: pubsub-seek-to-the-next-message-by-a-handler-that-confirms
    spec: [PS-09, PS-05]
    why: after a seek to the next message in the handler, the confirmation must not skip that message
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[seek, t, A, 1]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-seek-by-its-own-handler-that-fails
    spec: [PS-09, PS-06]
    why: after a seek in a handler that fails, the turn ends and the next drain starts at the new position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, times: 1, do: [[seek, t, A, 0]], ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [0, a, 1], [1, b, 1]]}

  - id: pubsub-seek-by-its-own-handler-that-throws
    spec: [PS-09, PS-06]
    why: after a seek in a handler that throws, the turn ends and the next drain starts at the new position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, times: 1, do: [[seek, t, A, 1]], ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [offset, t, A], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-seek-by-its-own-handler-that-fails-adds-no-try
    spec: [PS-09, PS-07]
    why: after a seek in a handler that fails, the failure does not count as an attempt
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 1, ret: false}, {times: 1, do: [[seek, t, A, 0]], ret: false}, {ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}]}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2], [0, a, 1], [0, a, 2]]}

  - id: pubsub-seek-by-its-own-handler-that-fails-at-a-limit-of-1
    spec: [PS-09, PS-07]
    why: after a seek in a handler that fails, there is no dead letter, even with max_attempts 1
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, times: 1, do: [[seek, t, A, 0]], ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1], [1, b, 1]]}

  - id: pubsub-seek-refused-in-a-handler-does-not-prevail
    spec: [PS-09, PS-16]
    why: after a seek that failed, the confirmation moves the position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[seek, t, A, 9], [seek, t, A, -1], [seek, t, none, 0]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-seek-twice-in-a-handler
    spec: [PS-09]
    why: after two seeks in a handler, the last seek decides the position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, times: 1, do: [[seek, t, A, 0], [seek, t, A, 2]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}

  - id: pubsub-seek-of-a-later-one-from-a-handler
    spec: [PS-09, PS-05]
    why: if a handler calls seek for a later subscription, the same drain serves it from its new position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, old], returns: 0}
      - {call: [subscribe, t, A, [{match: a, do: [[seek, t, B, 0]]}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 1}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, B], returns: [[0, old, 1], [1, a, 1]]}

  - id: pubsub-seek-of-an-earlier-one-from-a-handler
    spec: [PS-09, PS-05]
    why: if a handler calls seek for an earlier subscription, the next drain serves it from its new position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, [{match: a, do: [[seek, t, A, 0]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1]]}

  - id: pubsub-seek-of-another-does-not-touch-the-running-call
    spec: [PS-09]
    why: a seek of another subscription must not affect the confirmation
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[seek, t, B, 1]]}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-seek-in-an-earlier-call-does-not-prevail-over-a-later
    spec: [PS-09]
    why: a seek only affects the handler during which it was called
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, times: 1, do: [[seek, t, A, 0]]}, {match: b, times: 1, ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [offset, t, A], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1], [1, b, 1], [1, b, 2]]}

  - id: pubsub-seek-between-drains-does-not-prevail-over-a-call-that-begins-after-it
    spec: [PS-09, PS-04]
    why: a seek before the handler must not affect its confirmation
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: 1}
      - {call: [drain], returns: 0}

  - id: pubsub-seek-and-unsubscribe-in-one-handler
    spec: [PS-08, PS-09]
    why: if a handler calls seek and unsubscribe, the seek has no effect
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[seek, t, A, 0], [unsubscribe, t, A], [seek, t, A, 0]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [drain], returns: 0}

  - id: pubsub-seek-to-messages-that-all-have-confirmed
    spec: [PS-09, PS-01, PS-21]
    why: a topic without retain keeps messages that all subscriptions have confirmed
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [2, c, 1], [0, a, 1], [1, b, 1], [2, c, 1]]}

  - id: pubsub-seek-back-from-a-failed-message
    spec: [PS-09, PS-06]
    why: a message that waits for its retry does not hold up a seek
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, x], returns: 0}
      - {call: [subscribe, t, a, [{times: 1, ret: false}]], returns: null}
      - {call: [publish, t, z], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [seek, t, a, 0], returns: true}
      - {call: [drain], returns: 2}

  - id: pubsub-seek-twice-and-fail-in-the-replay
    spec: [PS-09, PS-06]
    why: a message that was confirmed once is still offered again after a failure, and after each seek
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, [{times: 1, ret: true}, {times: 1, ret: false}]], returns: null}
      - {call: [publish, t, x], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [seek, t, a, 0], returns: true}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [seek, t, a, 0], returns: true}
      - {call: [drain], returns: 1}

  - id: pubsub-seek-to-the-start-of-a-long-confirmed-log
    spec: [PS-09]
    why: the log keeps messages that every subscription has confirmed
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - for: i
        from: 0
        to: 11
        each:
          - {for: k, from: 0, to: 99, each: [{call: [publish, t, x], returns: $(i*100+k)}]}
          - {call: [drain], returns: 100}
      - {call: [subscribe, t, B, [{ret: false}]], returns: null}
      - {call: [seek, t, B, 0], returns: true}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, B], returns: [[0, x, 1]]}

  - id: pubsub-seek-passes-back-over-a-failed-message
    spec: [PS-09]
    why: after a seek, the sought message comes before the one that has failed
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, times: 1, ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a], [1, b], [0, a], [1, b]]}
