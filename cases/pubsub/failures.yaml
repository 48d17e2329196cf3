# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-failure-by-false-is-offered-again
    spec: [PS-03, PS-06]
    why: false means that the message failed
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 1, ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2]]}

  - id: pubsub-failure-by-exception-is-offered-again
    spec: [PS-03, PS-06]
    why: an exception means that the message failed, and drain does not throw it
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 1, ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2]]}

  - id: pubsub-failure-ends-the-turn
    spec: [PS-06, PS-04]
    why: later messages must not overtake one that failed
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, times: 1, ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [offset, t, A], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [1, b, 2], [2, c, 1]]}

  - id: pubsub-failure-is-offered-once-a-drain
    spec: [PS-06]
    why: a drain makes one attempt for a failed message
    new: [{max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2]]}

  - id: pubsub-failure-leaves-the-others-alone
    spec: [PS-06, PS-21]
    why: a failure must not affect other subscriptions
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, times: 1, ret: throw}]], returns: null}
      - {call: [subscribe, t, B, [{match: b, times: 1, ret: false}]], returns: null}
      - {call: [subscribe, t, C, [{match: c, times: 1, ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, C], returns: [[0, a, 1], [1, b, 1], [2, c, 1]]}
      - {call: [drain], returns: 6}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2], [1, b, 1], [2, c, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [1, b, 1], [1, b, 2], [2, c, 1]]}
      - {call: [calls_of, t, C], returns: [[0, a, 1], [1, b, 1], [2, c, 1], [2, c, 2]]}

  - id: pubsub-failure-leaves-later-topics-alone
    spec: [PS-06, PS-05]
    why: a failure must not affect other topics
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{ret: throw}]], returns: null}
      - {call: [subscribe, u, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, b], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, u, B], returns: [[0, b, 1]]}

  - id: pubsub-failure-of-everyone-does-not-stop-the-drain
    spec: [PS-06]
    why: each subscription is served, even if all fail
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{ret: throw}]], returns: null}
      - {call: [subscribe, t, B, [{ret: false}]], returns: null}
      - {call: [subscribe, u, C, [{ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, b], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}
      - {call: [calls_of, u, C], returns: [[0, b, 1]]}

  - id: pubsub-failure-behind-work-of-the-handler-keeps-the-work
    spec: [PS-03, PS-06, PS-21]
    why: what a handler did with the broker stays done, even if the message then fails
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{times: 1, do: [[publish, u, x]], ret: throw}, {do: [[publish, u, z]]}]], returns: null}
      - {call: [subscribe, u, B, []], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, u, B], returns: [[0, x, 1], [1, z, 1]]}

  - id: pubsub-failure-offered-before-what-was-published-since
    spec: [PS-06, PS-04, PS-21]
    why: the failed message comes before newer ones
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, times: 2, ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2], [0, a, 3], [1, b, 1], [2, c, 1]]}

  - id: pubsub-failure-of-the-last-message-behind-confirmed-ones
    spec: [PS-06, PS-04]
    why: confirmed messages are not delivered again
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: c, times: 1, ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [offset, t, A], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [2, c, 1], [2, c, 2]]}

  - id: pubsub-failures-of-different-messages-do-not-add-up
    spec: [PS-06, PS-21]
    why: each message fails once, and is then confirmed
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, [{for: i, from: 0, to: 5, each: [{match: m$(i), times: 1, ret: false}]}]], returns: null}
      - {for: i, from: 0, to: 5, each: [{call: [publish, t, m$(i)], returns: $(i)}, {call: [drain], returns: 0}, {call: [drain], returns: 1}]}

  # A broker may give up a message after three failures, after more, or never. So these handlers fail always, and one
  # call leaves a message in the topic u. It does not matter which message that call gets.
  - id: pubsub-third-failure-keeps-the-subscription-and-its-backlog
    spec: [PS-06]
    why: two messages get a sixth call, whether or not the broker gives up the first; that call publishes to u
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{times: 5, ret: false}, {times: 1, do: [[publish, u, sixth]], ret: false}, {ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {for: i, from: 1, to: 6, each: [{call: [drain], returns: 0}]}
      - {call: [publish, u, x], returns: 1}
      - {call: [unsubscribe, t, A], returns: true}

  - id: pubsub-many-failures-keep-the-subscription-and-its-backlog
    spec: [PS-06]
    why: each drain calls a handler that throws, as long as messages are left; its 24th call publishes to u
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{times: 23, ret: throw}, {times: 1, do: [[publish, u, last]], ret: throw}, {ret: throw}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {for: i, from: 0, to: 7, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 8}
      - {for: i, from: 2, to: 24, each: [{call: [drain], returns: 0}]}
      - {call: [publish, u, x], returns: 1}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [seek, t, B, 0], returns: true}
      - {call: [drain], returns: 8}
