# yaml-language-server: $schema=../case.schema.json
# Some handlers publish to a topic "trace", which then has the order of the calls.
system: pubsub
cases:
  - id: pubsub-drain-of-nothing-is-0
    spec: [PS-05]
    why: without messages, drain returns 0
    new: []
    steps:
      - {call: [drain], returns: 0}
      - {call: [create_topic, t], returns: true}
      - {call: [drain], returns: 0}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: []}

  - id: pubsub-drain-takes-everything-that-waits
    spec: [PS-05, PS-04]
    why: a drain delivers all messages in order
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, c], returns: 0}
      - {call: [publish, t, a], returns: 1}
      - {call: [publish, t, b], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, c, 1], [1, a, 1], [2, b, 1]]}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, c, 1], [1, a, 1], [2, b, 1]]}

  - id: pubsub-drain-counts-confirmations-not-calls
    spec: [PS-05, PS-06]
    why: failed messages do not count
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, ret: false}]], returns: null}
      - {call: [subscribe, t, B, [{ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}

  - id: pubsub-drain-delivers-to-every-subscription
    spec: [PS-05]
    why: each subscription gets every message
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [subscribe, t, C, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}
      - {call: [calls_of, t, C], returns: [[0, a, 1]]}

  - id: pubsub-drain-goes-through-subscriptions-in-the-order-they-subscribed
    spec: [PS-05]
    why: the first subscription is served first
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, trace], returns: true}
      - {call: [subscribe, t, C, [{do: [[publish, trace, C]]}]], returns: null}
      - {call: [subscribe, t, A, [{do: [[publish, trace, A]]}]], returns: null}
      - {call: [subscribe, t, B, [{do: [[publish, trace, B]]}]], returns: null}
      - {call: [subscribe, trace, log, []], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [drain], returns: 6}
      - {call: [calls_of, trace, log], returns: [[0, C, 1], [1, A, 1], [2, B, 1]]}

  - id: pubsub-drain-serves-one-subscription-to-its-end-before-the-next
    spec: [PS-05]
    why: a subscription gets all its messages before the next one
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, trace], returns: true}
      - {call: [subscribe, t, A, [{match: m0, do: [[publish, trace, A0]]}, {match: m1, do: [[publish, trace, A1]]}]], returns: null}
      - {call: [subscribe, t, B, [{match: m0, do: [[publish, trace, B0]]}, {match: m1, do: [[publish, trace, B1]]}]], returns: null}
      - {call: [subscribe, trace, log, []], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 8}
      - {call: [calls_of, trace, log], returns: [[0, A0, 1], [1, A1, 1], [2, B0, 1], [3, B1, 1]]}

  - id: pubsub-drain-goes-through-topics-in-the-order-they-were-created
    spec: [PS-05]
    why: a drain serves topics in the order of their creation, not of their names or messages
    new: []
    steps:
      - {call: [create_topic, trace], returns: true}
      - {call: [create_topic, v], returns: true}
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, u, A, [{do: [[publish, trace, u]]}]], returns: null}
      - {call: [subscribe, t, A, [{do: [[publish, trace, t]]}]], returns: null}
      - {call: [subscribe, v, A, [{do: [[publish, trace, v]]}]], returns: null}
      - {call: [subscribe, trace, log, []], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [publish, u, m], returns: 0}
      - {call: [publish, v, m], returns: 0}
      - {call: [drain], returns: 3}
      - {call: [calls_of, trace, log], returns: []}
      - {call: [drain], returns: 3}
      - {call: [calls_of, trace, log], returns: [[0, v, 1], [1, t, 1], [2, u, 1]]}

  - id: pubsub-drain-order-of-topics-survives-a-duplicate-create
    spec: [PS-05, PS-01]
    why: a second create_topic must not change the order
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [create_topic, t], returns: false}
      - {call: [subscribe, t, A, [{do: [[publish, u, from-t]]}]], returns: null}
      - {call: [subscribe, u, B, []], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, u, B], returns: [[0, from-t, 1]]}

  - id: pubsub-drain-takes-what-a-handler-publishes-to-its-own-topic
    spec: [PS-05, PS-21]
    why: subscriptions that were served before get the new message in the next drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, [{match: m0, do: [[publish, t, m1]]}]], returns: null}
      - {call: [subscribe, t, C, []], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 5}
      - {call: [calls_of, t, A], returns: [[0, m0, 1]]}
      - {call: [calls_of, t, B], returns: [[0, m0, 1], [1, m1, 1]]}
      - {call: [calls_of, t, C], returns: [[0, m0, 1], [1, m1, 1]]}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [1, m1, 1]]}

  - id: pubsub-drain-follows-a-chain-of-publishes
    spec: [PS-05, PS-21]
    why: handlers can publish messages for other handlers
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: m0, do: [[publish, t, m1]]}, {match: m1, do: [[publish, t, m2]]}, {match: m2, do: [[publish, t, m3]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [1, m1, 1], [2, m2, 1], [3, m3, 1]]}
      - {call: [offset, t, A], returns: 4}

  - id: pubsub-drain-delivers-a-publish-behind-what-waits
    spec: [PS-05]
    why: a message from a handler comes after messages that were published before
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: m0, do: [[publish, t, late]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [1, m1, 1], [2, late, 1]]}

  - id: pubsub-drain-takes-what-a-handler-publishes-to-a-later-topic
    spec: [PS-05]
    why: a message that a handler publishes to a later topic is delivered by the same drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, u, B, []], returns: null}
      - {call: [subscribe, t, A, [{do: [[publish, u, x]]}]], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, u, B], returns: [[0, x, 1]]}

  - id: pubsub-drain-leaves-what-a-handler-publishes-to-an-earlier-topic
    spec: [PS-05]
    why: a message that a handler publishes to an earlier topic waits for the next drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, u, B, [{match: m, do: [[publish, t, x]]}]], returns: null}
      - {call: [publish, u, m], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: []}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, x, 1]]}

  - id: pubsub-drain-goes-on-after-a-handler-creates-a-topic
    spec: [PS-05, PS-03]
    why: a new topic does not break the drain's loop over the topics
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{do: [[create_topic, v]]}]], returns: null}
      - {call: [subscribe, u, B, []], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [publish, u, x], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, u, B], returns: [[0, x, 1]]}
      - {call: [create_topic, v], returns: false}

  - id: pubsub-drain-leaves-a-topic-created-by-a-handler
    spec: [PS-05]
    why: a drain only goes through topics that existed at its start
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[create_topic, u], [subscribe, u, B, []], [publish, u, x]]}]], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, u, B], returns: []}
      - {call: [create_topic, u], returns: false}
      - {call: [offset, u, B], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, u, B], returns: [[0, x, 1]]}

  - id: pubsub-drain-leaves-a-subscription-made-on-the-same-topic
    spec: [PS-05, PS-02, PS-03]
    why: a drain only serves subscriptions that existed when it reached the topic
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: m0, do: [[subscribe, t, B, []], [publish, t, m1]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [1, m1, 1]]}
      - {call: [calls_of, t, B], returns: []}
      - {call: [offset, t, B], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: [[1, m1, 1]]}

  - id: pubsub-drain-takes-a-subscription-made-on-a-later-topic
    spec: [PS-05, PS-02]
    why: a subscription that a handler adds to a later topic is served by the same drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{match: m, do: [[publish, u, before], [subscribe, u, B, []], [publish, u, after]]}]], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, u, B], returns: [[1, after, 1]]}

  - id: pubsub-drain-leaves-a-subscription-made-on-an-earlier-topic
    spec: [PS-05, PS-02]
    why: a subscription that a handler adds to an earlier topic waits for the next drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, u, A, [{match: m, do: [[subscribe, t, B, []], [publish, t, x]]}]], returns: null}
      - {call: [publish, u, m], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: []}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: [[0, x, 1]]}

  - id: pubsub-drain-takes-a-message-published-while-another-was-served
    spec: [PS-05]
    why: a message from a handler reaches later subscriptions in the same drain, but not earlier ones
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [subscribe, t, C, [{match: m0, do: [[publish, t, m1]], ret: false}]], returns: null}
      - {call: [subscribe, t, D, []], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 4}
      - {call: [offset, t, A], returns: 1}
      - {call: [offset, t, B], returns: 1}
      - {call: [offset, t, C], returns: 0}
      - {call: [offset, t, D], returns: 2}

  - id: pubsub-drain-calls-of-a-handler-that-fail-are-its-own-matter
    spec: [PS-03, PS-16]
    why: if a handler makes an invalid call to the broker, its message must not fail
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[publish, t, {repeat: x, times: 1048577}], [subscribe, t, A, []], [seek, t, A, 9], [create_topic, ""], [unsubscribe, t, ""], [publish, none, x]]}]], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: 1}
      - {call: [publish, t, m2], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, m, 1], [1, m2, 1]]}

  - id: pubsub-drain-of-subscriptions-at-different-places
    spec: [PS-04, PS-05]
    why: each subscription has its own position
    new: [{max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, slow, [{match: a, times: 2, ret: false}]], returns: null}
      - {call: [subscribe, t, fast, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [offset, t, slow], returns: 0}
      - {call: [offset, t, fast], returns: 2}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, slow], returns: [[0, a, 1], [0, a, 2], [0, a, 3], [1, b, 1], [2, c, 1]]}
      - {call: [calls_of, t, fast], returns: [[0, a, 1], [1, b, 1], [2, c, 1]]}

  - id: pubsub-handler-gets-its-topic-after-it-has-published
    spec: [PS-03]
    why: publishing to another topic does not change the topic of the next calls
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, u, x]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a], [1, b]]}
