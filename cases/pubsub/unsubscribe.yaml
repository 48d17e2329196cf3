# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-unsubscribe-is-true-once
    spec: [PS-08]
    why: the second call returns false
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [unsubscribe, t, A], returns: false}

  - id: pubsub-unsubscribe-of-what-is-absent-is-false
    spec: [PS-08, PS-21]
    why: an unknown topic or subscription is no error
    new: []
    steps:
      - {call: [unsubscribe, t, A], returns: false}
      - {call: [create_topic, t], returns: true}
      - {call: [unsubscribe, t, A], returns: false}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [unsubscribe, t, B], returns: false}
      - {call: [unsubscribe, u, A], returns: false}
      - {call: [offset, t, A], returns: 0}

  - id: pubsub-unsubscribe-between-drains
    spec: [PS-08]
    why: waiting messages are not delivered any more
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: []}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}

  - id: pubsub-unsubscribe-of-a-message-waiting-for-its-retry
    spec: [PS-08, PS-06]
    why: a failed message is not delivered any more
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}

  - id: pubsub-unsubscribe-itself-confirming-counts
    spec: [PS-08]
    why: a handler that unsubscribes itself can still confirm, but gets no more messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [offset, t, A], returns: -1}

  - id: pubsub-unsubscribe-itself-and-fail
    spec: [PS-08, PS-07]
    why: if a handler unsubscribes itself and fails, the message is not retried and not kept as a dead letter
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A]], ret: false}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-unsubscribe-itself-and-throw
    spec: [PS-08, PS-06, PS-21]
    why: an exception after unsubscribe changes nothing
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A]], ret: throw}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [unsubscribe, t, A], returns: false}

  - id: pubsub-unsubscribe-itself-on-a-later-message
    spec: [PS-08, PS-05]
    why: the messages before still count
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, do: [[unsubscribe, t, A]]}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 5}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [1, b, 1], [2, c, 1]]}

  - id: pubsub-unsubscribe-the-last-subscription-itself
    spec: [PS-08]
    why: if the last subscription of a topic ends, the drain continues with the next topic
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{do: [[unsubscribe, t, A]]}]], returns: null}
      - {call: [subscribe, u, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, b], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, u, B], returns: [[0, b, 1]]}

  - id: pubsub-unsubscribe-a-later-one-from-a-handler
    spec: [PS-08, PS-05, PS-03]
    why: if a handler removes a later subscription, the drain must not serve it
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, C]]}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [subscribe, t, C, []], returns: null}
      - {call: [subscribe, t, D, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}
      - {call: [calls_of, t, C], returns: []}
      - {call: [calls_of, t, D], returns: [[0, a, 1]]}

  - id: pubsub-unsubscribe-an-earlier-one-from-a-handler
    spec: [PS-08, PS-05]
    why: if a handler removes an earlier subscription, the drain must not skip the next one
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, [{match: a, do: [[unsubscribe, t, A]]}]], returns: null}
      - {call: [subscribe, t, C, []], returns: null}
      - {call: [subscribe, t, D, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, C], returns: [[0, a, 1]]}
      - {call: [calls_of, t, D], returns: [[0, a, 1]]}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}

  - id: pubsub-unsubscribe-all-others-from-a-handler
    spec: [PS-08, PS-05]
    why: the drain must not serve subscriptions that have ended
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, [{match: a, do: [[unsubscribe, t, A], [unsubscribe, t, C], [unsubscribe, t, D]]}]], returns: null}
      - {call: [subscribe, t, C, []], returns: null}
      - {call: [subscribe, t, D, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, C], returns: []}
      - {call: [calls_of, t, D], returns: []}

  - id: pubsub-unsubscribe-all-from-a-handler-itself-included
    spec: [PS-08, PS-05]
    why: if a handler removes all subscriptions, even its own, its confirmation still counts
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A], [unsubscribe, t, B]]}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: []}

  - id: pubsub-unsubscribe-on-a-later-topic-from-a-handler
    spec: [PS-08, PS-05]
    why: if a handler removes a subscription of a later topic, the drain must not serve it
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, u, B]]}]], returns: null}
      - {call: [subscribe, u, B, []], returns: null}
      - {call: [subscribe, u, C, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, b], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, u, B], returns: []}
      - {call: [calls_of, u, C], returns: [[0, b, 1]]}

  - id: pubsub-unsubscribe-on-an-earlier-topic-from-a-handler
    spec: [PS-08, PS-05]
    why: drain also counts what a subscription confirmed before another handler removed it
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, u, B, [{match: b, do: [[unsubscribe, t, A]]}]], returns: null}
      - {call: [subscribe, u, C, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, b], returns: 0}
      - {call: [drain], returns: 3}
      - {call: [offset, t, A], returns: -1}
      - {call: [calls_of, u, C], returns: [[0, b, 1]]}

  - id: pubsub-unsubscribe-and-subscribe-itself-anew-is-not-in-this-drain
    spec: [PS-08, PS-02, PS-05]
    why: if a handler replaces its own subscription, the new one waits for the next drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A], [subscribe, t, A, []], [publish, t, c]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [offset, t, A], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}
      - {call: [offset, t, A], returns: 3}

  - id: pubsub-outcome-of-the-old-does-not-move-the-new-of-the-same-name
    spec: [PS-02, PS-08, PS-04]
    why: the confirmation of an old subscription must not move a new one with the same name
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A], [subscribe, t, A, []], [seek, t, A, 0]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1], [1, b, 1]]}

  - id: pubsub-failure-of-the-old-adds-no-try-to-the-new-of-the-same-name
    spec: [PS-02, PS-08, PS-07]
    why: the failure of an old subscription must not count for a new one with the same name
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A], [subscribe, t, A, []], [seek, t, A, 0]], ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1]]}

  - id: pubsub-unsubscribe-and-subscribe-a-later-one-anew-is-not-in-this-drain
    spec: [PS-08, PS-05]
    why: if a handler replaces a later subscription, the new one waits for the next drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, B], [subscribe, t, B, []], [seek, t, B, 0]]}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [subscribe, t, C, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, B], returns: []}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}

  - id: pubsub-unsubscribe-twice-in-a-handler
    spec: [PS-08]
    why: a second unsubscribe in a handler must not affect the drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[unsubscribe, t, B], [unsubscribe, t, B], [unsubscribe, t, A], [unsubscribe, t, A]]}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [subscribe, t, C, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, C], returns: [[0, a, 1]]}

  - id: pubsub-unsubscribe-ends-place-and-dead-letters
    spec: [PS-08, PS-16]
    why: the position and the dead letters end with the subscription
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [offset, t, A], returns: 1}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 1}]}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [offset, t, A], returns: -1}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [seek, t, A, 0], returns: false}

  - id: pubsub-unsubscribe-during-a-turn-with-several-waiting
    spec: [PS-08, PS-05]
    why: a subscription that is removed before its turn gets no messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, do: [[unsubscribe, t, B]]}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, B], returns: []}

  - id: pubsub-unsubscribe-leaves-the-name-on-another-topic
    spec: [PS-08]
    why: the subscription with the same name on another topic still gets messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, a, []], returns: null}
      - {call: [subscribe, u, a, []], returns: null}
      - {call: [unsubscribe, t, a], returns: true}
      - {call: [publish, u, x], returns: 0}
      - {call: [drain], returns: 1}

  - id: pubsub-handler-replaces-its-own-subscription
    spec: [PS-02, PS-08, PS-21]
    why: the new subscription begins at the end, and the old one's confirmation does not move it
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, [{do: [[unsubscribe, t, a], [subscribe, t, a, []]]}]], returns: null}
      - {call: [publish, t, x], returns: 0}
      - {call: [publish, t, z], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [offset, t, a], returns: 2}

  - id: pubsub-unsubscribe-keeps-the-order-of-the-others
    spec: [PS-05, PS-08]
    why: b still comes before c, so b can end the subscription c before its turn
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, []], returns: null}
      - {call: [subscribe, t, b, [{do: [[unsubscribe, t, c]]}]], returns: null}
      - {call: [subscribe, t, c, []], returns: null}
      - {call: [unsubscribe, t, a], returns: true}
      - {call: [publish, t, x], returns: 0}
      - {call: [drain], returns: 1}
