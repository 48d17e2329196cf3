# yaml-language-server: $schema=../case.schema.json
# These cases hold for any dispatcher with threads, also for a pool of two, and for one that delivers only after a drain.
# A gate that is open from the beginning counts calls. No case waits more than three times, so that a wrong broker fails
# at a step, and not at the timeout of the case.
#
# The kit adds a case with threads for each synchronous case of this folder that names PS-21; see "Limits of cases"
# in conformance/PROTOCOL.md.
system: pubsub
cases:
  # The simplest case comes first, because few cases with threads run after failures that have waited.
  - id: pubsub-threads-messages-arrive-in-order
    spec: [PS-21, PS-03]
    why: each handler gets the messages of its topic in order, with the name of that topic
    new: [{dispatcher: lanes}]
    steps:
      - {call: [open, g], returns: null}
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{do: [[gate, g]]}]], returns: null}
      - {call: [subscribe, u, B, [{do: [[gate, g]]}]], returns: null}
      - {call: [publish, u, x], returns: 0}
      - {for: i, from: 0, to: 9, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 0}
      - {call: [reached, g, 11], returns: null}
      - {call: [calls_of, t, A], returns: [{for: i, from: 0, to: 9, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, u, B], returns: [[0, x, 1]]}

  - id: pubsub-threads-stuck-handler-holds-up-no-publisher
    spec: [PS-21, PS-01]
    why: publish, drain and create_topic return while a handler is stuck, and the handler later gets every message
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[gate, a]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {for: i, from: 1, to: 19, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 0}
      - {call: [create_topic, u], returns: true}
      - {call: [publish, u, m0], returns: 0}
      - {call: [open, a], returns: null}
      - {call: [reached, a, 20], returns: null}
      - {call: [calls_of, t, A], returns: [{for: i, from: 0, to: 19, each: [[$(i), m$(i), 1]]}]}

  - id: pubsub-threads-stuck-handler-holds-up-no-drain
    spec: [PS-21]
    why: drain does not wait for room in the queue of a stuck lane
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[gate, a]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [publish, t, m1], returns: 1}
      - {for: i, from: 1, to: 300, each: [{call: [drain], returns: 0}]}

  # This case waits at a gate itself, because reached makes further drains.
  - id: pubsub-threads-one-drain-delivers-the-backlog
    spec: [PS-21]
    why: a drain during a call is enough for all messages that wait then
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: first, do: [[gate, a]]}, {match: last, do: [[open, done]]}]], returns: null}
      - {call: [publish, t, first], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {for: i, from: 1, to: 299, each: [{call: [publish, t, x], returns: $(i)}]}
      - {call: [publish, t, last], returns: 300}
      - {call: [drain], returns: 0}
      - {call: [open, a], returns: null}
      - {call: [gate, done], returns: null}

  - id: pubsub-threads-stuck-handler-holds-up-no-other-subscription
    spec: [PS-21]
    why: no other subscription of the topic shares the thread of a stuck handler, or waits for its position
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [open, b], returns: null}
      - {call: [subscribe, t, B0, [{do: [[gate, b]]}]], returns: null}
      - {call: [subscribe, t, A, [{do: [[gate, a]]}]], returns: null}
      - {for: i, from: 1, to: 39, each: [{call: [subscribe, t, B$(i), [{do: [[gate, b]]}]], returns: null}]}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [reached, b, 40], returns: null}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, b, 80], returns: null}
      - {call: [calls_of, t, B0], returns: [[0, m0, 1], [1, m1, 1]]}
      - {call: [calls_of, t, B39], returns: [[0, m0, 1], [1, m1, 1]]}

  - id: pubsub-threads-stuck-handler-holds-up-no-other-topic
    spec: [PS-21]
    why: earlier and later topics are served while a handler is stuck
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, s], returns: true}
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [open, b], returns: null}
      - {call: [subscribe, s, B, [{do: [[gate, b]]}]], returns: null}
      - {call: [subscribe, t, A, [{do: [[gate, a]]}]], returns: null}
      - {call: [subscribe, u, C, [{do: [[gate, b]]}]], returns: null}
      - {call: [publish, t, x], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [publish, s, w], returns: 0}
      - {call: [publish, u, z], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, b, 2], returns: null}
      - {call: [calls_of, s, B], returns: [[0, w, 1]]}
      - {call: [calls_of, u, C], returns: [[0, z, 1]]}

  - id: pubsub-threads-others-come-and-go-beside-a-stuck-handler
    spec: [PS-21, PS-02, PS-08]
    why: subscribe and unsubscribe return while a handler is stuck, and the new subscription begins at the end
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[gate, a]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [subscribe, t, C, []], returns: null}
      - {call: [unsubscribe, t, C], returns: true}
      - {call: [subscribe, t, B, [{do: [[gate, b]]}]], returns: null}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, b, 1], returns: null}
      - {call: [calls_of, t, B], returns: [[1, m1, 1]]}
      - {call: [calls_of, t, C], returns: []}

  # B's call comes after all those drains. So a second call of A has had its chance by then.
  - id: pubsub-threads-one-call-at-a-time
    spec: [PS-10, PS-21]
    why: further drains neither call a stuck handler again, nor use up the threads of a pool
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[gate, a]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {for: i, from: 1, to: 4, each: [{call: [drain], returns: 0}]}
      - {call: [reached, a, 1], returns: null}
      - {for: i, from: 1, to: 19, each: [{call: [publish, t, m$(i)], returns: $(i)}, {call: [drain], returns: 0}]}
      - {call: [subscribe, t, B, [{do: [[gate, b]]}]], returns: null}
      - {call: [publish, t, m20], returns: 20}
      - {call: [drain], returns: 0}
      - {call: [reached, b, 1], returns: null}
      - {call: [calls_of, t, A], returns: [[0, m0, 1]]}
      - {call: [open, a], returns: null}
      - {call: [reached, a, 21], returns: null}
      - {call: [calls_of, t, A], returns: [{for: i, from: 0, to: 20, each: [[$(i), m$(i), 1]]}]}

  - id: pubsub-threads-offset-moves-after-the-handler
    spec: [PS-04, PS-21]
    why: the position stays at a message while its handler runs; the adapter reads it without waiting for the handler
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: m0, do: [[gate, first]]}, {do: [[gate, second]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, first, 1], returns: null}
      - {call: [offset, t, A], returns: 0}
      - {call: [open, first], returns: null}
      - {call: [reached, second, 1], returns: null}
      - {call: [offset, t, A], returns: 1}

  # B's call comes after A's handler has ended. So the next call of A has had its chance by then.
  - id: pubsub-threads-unsubscribe-during-a-call
    spec: [PS-08, PS-21]
    why: unsubscribe does not wait for a stuck handler, and the messages that were waiting are not delivered
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [open, ended], returns: null}
      - {call: [subscribe, t, A, [{match: m1, do: [[gate, a], [gate, ended]]}]], returns: null}
      - {for: i, from: 0, to: 3, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [drain], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [open, a], returns: null}
      - {call: [reached, ended, 1], returns: null}
      - {call: [subscribe, t, B, [{match: m23, do: [[gate, b]]}]], returns: null}
      - {for: i, from: 4, to: 23, each: [{call: [publish, t, m$(i)], returns: $(i)}, {call: [drain], returns: 0}]}
      - {call: [reached, b, 1], returns: null}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [1, m1, 1]]}

  - id: pubsub-threads-handler-unsubscribes-itself
    spec: [PS-08, PS-03, PS-21]
    why: a handler that ends its own subscription does not wait for itself, and gets no further message
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [open, ended], returns: null}
      - {call: [subscribe, t, A, [{do: [[gate, a], [unsubscribe, t, A], [gate, ended]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [open, a], returns: null}
      - {call: [reached, ended, 1], returns: null}
      - {call: [subscribe, t, B, [{match: m21, do: [[gate, b]]}]], returns: null}
      - {for: i, from: 2, to: 21, each: [{call: [publish, t, m$(i)], returns: $(i)}, {call: [drain], returns: 0}]}
      - {call: [reached, b, 1], returns: null}
      - {call: [calls_of, t, A], returns: [[0, m0, 1]]}
      - {call: [unsubscribe, t, A], returns: false}

  - id: pubsub-threads-failed-message-is-offered-again
    spec: [PS-21, PS-03, PS-04]
    why: neither false nor an exception loses a message, lets the next one overtake, or ends the thread
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - call: [subscribe, t, A, [{match: m0, times: 1, ret: false}, {match: m1, times: 1, ret: throw}, {match: m2, do: [[gate, a]]}]]
        returns: null
      - {for: i, from: 0, to: 2, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [0, m0, 2], [1, m1, 1], [1, m1, 2], [2, m2, 1]]}

  - id: pubsub-threads-third-failure-keeps-the-subscription-and-its-backlog
    spec: [PS-21, PS-06]
    why: the next message arrives, whether or not the broker has given up the first
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: m0, times: 3, ret: false}, {match: m1, do: [[gate, a]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}

  - id: pubsub-threads-exceptions-use-up-no-pool
    spec: [PS-21, PS-03]
    why: an exception costs the pool no thread and no permit
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [open, a], returns: null}
      - {for: i, from: 1, to: 70, each: [{call: [subscribe, t, A$(i), [{times: 1, ret: throw}, {do: [[gate, a]]}]], returns: null}]}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 70], returns: null}

  - id: pubsub-threads-ended-subscriptions-use-up-no-pool
    spec: [PS-21, PS-08]
    why: a subscription that ends during a call costs the pool no thread and no permit
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [open, a], returns: null}
      - {for: i, from: 1, to: 70, each: [{call: [subscribe, t, A$(i), [{do: [[unsubscribe, t, A$(i)], [gate, a]]}]], returns: null}]}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 70], returns: null}

  - id: pubsub-threads-failing-handlers-hold-up-no-other
    spec: [PS-21]
    why: handlers that fail for ever keep no thread of a pool, and the other subscription gets each message once
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {for: i, from: 0, to: 3, each: [{call: [subscribe, t, A$(i), [{ret: false}]], returns: null}]}
      - {for: i, from: 4, to: 7, each: [{call: [subscribe, t, A$(i), [{ret: throw}]], returns: null}]}
      - {call: [subscribe, t, B, [{do: [[gate, b]]}]], returns: null}
      - {call: [open, b], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, b, 1], returns: null}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, b, 2], returns: null}
      - {call: [calls_of, t, B], returns: [[0, m0, 1], [1, m1, 1]]}

  - id: pubsub-threads-seek-replays
    spec: [PS-09, PS-21]
    why: a subscription that a drain has found at the end gets older messages after a seek, without a new publish
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {for: i, from: 0, to: 2, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [subscribe, t, A, [{match: m2, do: [[gate, a]]}]], returns: null}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, u, B, [{do: [[gate, b]]}]], returns: null}
      - {call: [open, b], returns: null}
      - {call: [publish, u, x], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, b, 1], returns: null}
      - {call: [seek, t, A, 1], returns: true}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [calls_of, t, A], returns: [[1, m1, 1], [2, m2, 1]]}

  - id: pubsub-threads-seek-is-not-lost-to-a-confirmation
    spec: [PS-09, PS-21]
    why: the gate opens first, so seek may wait for the call; either way, the older message comes next
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, m0], returns: 0}
      - {call: [subscribe, t, A, [{match: m0, do: [[gate, b]]}, {do: [[gate, a]]}]], returns: null}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [open, a], returns: null}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 0}
      - {call: [reached, b, 1], returns: null}

  - id: pubsub-threads-name-is-free-after-unsubscribe
    spec: [PS-02, PS-21]
    why: a new subscription with an old name gets a thread, too, and its own handler is called
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [open, old], returns: null}
      - {call: [subscribe, t, A, [{do: [[gate, old]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, old, 1], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, m1], returns: 1}
      - {call: [subscribe, t, A, [{do: [[gate, new]]}]], returns: null}
      - {call: [publish, t, m2], returns: 2}
      - {call: [drain], returns: 0}
      - {call: [reached, new, 1], returns: null}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [2, m2, 1]]}

  - id: pubsub-threads-lane-outlasts-its-name-on-another-topic
    spec: [PS-08, PS-02, PS-21]
    why: unsubscribe does not end the running lane of the same name on another topic
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [open, a], returns: null}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, u, A, [{do: [[gate, a]]}]], returns: null}
      - {call: [publish, u, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - for: i
        from: 1
        to: 2
        each:
          - {call: [publish, u, m$(i)], returns: $(i)}
          - {call: [drain], returns: 0}
          - {call: [reached, a, $(i+1)], returns: null}

  - id: pubsub-threads-handlers-publish-at-the-same-time
    spec: [PS-21, PS-01, PS-03]
    why: the messages of several threads are all kept, and arrive in the order of their offsets
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [open, c], returns: null}
      - {call: [subscribe, u, C, [{do: [[gate, c]]}]], returns: null}
      - for: i
        from: 0
        to: 3
        each:
          - call: [subscribe, t, A$(i), [{do: [[gate, start], {for: k, from: 1, to: 50, each: [[publish, u, x]]}]}]]
            returns: null
      - {call: [publish, t, go], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, start, 2], returns: null}
      - {call: [open, start], returns: null}
      - {call: [reached, c, 200], returns: null}
      - {call: [calls_of, u, C], returns: [{for: i, from: 0, to: 199, each: [[$(i), x, 1]]}]}
      - {call: [publish, u, x], returns: 200}

  - id: pubsub-threads-offset-stays-at-a-failed-message
    spec: [PS-04, PS-21]
    why: a failure moves the position neither past its message nor back to a confirmed one
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: m1, times: 1, ret: false}, {match: m1, do: [[gate, a]]}]], returns: null}
      - {for: i, from: 0, to: 2, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [offset, t, A], returns: 1}

  # B's call comes after A's handler has ended. So the next call of A has had its chance by then.
  - id: pubsub-threads-failed-message-ends-with-its-subscription
    spec: [PS-08, PS-21]
    why: a call that fails after unsubscribe is not repeated
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [open, ended], returns: null}
      - {call: [subscribe, t, A, [{times: 1, do: [[gate, a], [gate, ended]], ret: false}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [open, a], returns: null}
      - {call: [reached, ended, 1], returns: null}
      - {call: [subscribe, t, B, [{times: 2, ret: false}, {do: [[gate, b]]}]], returns: null}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, b, 1], returns: null}
      - {call: [calls_of, t, A], returns: [[0, m0, 1]]}

  - id: pubsub-threads-old-call-does-not-move-a-new-subscription
    spec: [PS-02, PS-08, PS-21]
    why: the handler of an ended subscription confirms its message, while a new one has the same name
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[gate, old]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, old, 1], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, A, [{match: m3, do: [[gate, new]]}]], returns: null}
      - {call: [publish, t, m2], returns: 2}
      - {call: [open, old], returns: null}
      - {call: [publish, t, m3], returns: 3}
      - {call: [drain], returns: 0}
      - {call: [reached, new, 1], returns: null}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [2, m2, 1], [3, m3, 1]]}
      - {call: [unsubscribe, t, A], returns: true}

  - id: pubsub-threads-handler-calls-the-broker-beside-a-stuck-one
    spec: [PS-03, PS-08, PS-21]
    why: a handler may end a stuck subscription, create a topic, subscribe and publish
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[gate, a]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - call: [subscribe, t, B, [{do: [[unsubscribe, t, A], [create_topic, u], [subscribe, u, C, [{do: [[gate, c]]}]], [publish, u, x]]}]]
        returns: null
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, c, 1], returns: null}
      - {call: [calls_of, u, C], returns: [[0, x, 1]]}
      - {call: [unsubscribe, t, A], returns: false}

  - id: pubsub-threads-seek-is-not-lost-to-a-failure
    spec: [PS-09, PS-21]
    why: a call fails during a seek or just before it; either way, the older message comes, and then the failed one
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, m0], returns: 0}
      - {call: [subscribe, t, A, [{match: m0, do: [[gate, b]]}, {times: 1, do: [[gate, a]], ret: false}]], returns: null}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [open, a], returns: null}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [drain], returns: 0}
      - {call: [reached, b, 1], returns: null}

  - id: pubsub-threads-seek-moves-only-its-subscription
    spec: [PS-09, PS-04, PS-21]
    why: neither another subscription of the topic nor one with the same name gets an older message
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [open, end], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [publish, u, m0], returns: 0}
      - {call: [subscribe, t, A, [{match: m1, do: [[gate, end]]}]], returns: null}
      - {call: [subscribe, t, B, [{match: m1, do: [[gate, end]]}]], returns: null}
      - {call: [subscribe, u, A, [{match: m1, do: [[gate, end]]}]], returns: null}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [publish, t, m1], returns: 1}
      - {call: [publish, u, m1], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [reached, end, 3], returns: null}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [1, m1, 1]]}
      - {call: [calls_of, t, B], returns: [[1, m1, 1]]}
      - {call: [calls_of, u, A], returns: [[1, m1, 1]]}

  # The last thread waits for the others, and then for the handlers. Each payload must be at the offset that its
  # publisher has got, and B must begin at an instant during its subscribe.
  - id: concurrent-pubsub-offsets-are-distinct-and-consecutive
    spec: [PS-21, PS-01, PS-02]
    why: publishers must get different offsets without gaps, and subscribers must get each payload at its offset
    new: [{dispatcher: lanes}]
    before:
      - {call: [create_topic, t], returns: true}
      - {call: [open, published], returns: null}
      - {call: [open, delivered], returns: null}
      - {call: [subscribe, t, A, [{match: last, do: [[gate, delivered]]}]], returns: null}
    threads:
      - [{for: i, from: 1, to: 45, each: [[publish, t, a$(i)]]}, [gate, published]]
      - [{for: i, from: 1, to: 45, each: [[publish, t, b$(i)]]}, [gate, published]]
      - [{for: i, from: 1, to: 45, each: [[publish, t, c$(i)]]}, [gate, published]]
      - - {for: i, from: 1, to: 20, each: [[publish, t, d$(i)]]}
        - [subscribe, t, B, [{match: last, do: [[gate, delivered]]}]]
        - {for: i, from: 21, to: 45, each: [[publish, t, d$(i)]]}
        - [reached, published, 3]
        - [publish, t, last]
        - [drain]
        - [reached, delivered, 2]
        - [calls_of, t, A]
        - [calls_of, t, B]
    rounds: 200
    check: linearizable

  - id: concurrent-pubsub-topic-is-made-once
    spec: [PS-21, PS-01]
    why: only one of several threads creates a topic, and no message is lost
    new: [{dispatcher: lanes}]
    threads:
      - [{for: i, from: 1, to: 30, each: [[create_topic, t$(i)], [publish, t$(i), a]]}]
      - [{for: i, from: 1, to: 30, each: [[create_topic, t$(i)], [publish, t$(i), b]]}]
      - [{for: i, from: 1, to: 30, each: [[create_topic, t$(i)], [publish, t$(i), c]]}]
    rounds: 200
    check: linearizable

  - id: concurrent-pubsub-subscriptions-begin-and-end-once
    spec: [PS-21, PS-02, PS-08]
    why: only one of several threads ends a subscription, and no new subscription is lost
    new: [{dispatcher: lanes}]
    before:
      - {call: [create_topic, t], returns: true}
      - {for: i, from: 1, to: 8, each: [{call: [subscribe, t, A$(i), []], returns: null}]}
    threads:
      - [{for: i, from: 1, to: 8, each: [[unsubscribe, t, A$(i)], [subscribe, t, B$(i), []], [unsubscribe, t, B$(i)]]}]
      - [{for: i, from: 1, to: 8, each: [[unsubscribe, t, A$(i)], [subscribe, t, C$(i), []], [unsubscribe, t, C$(i)]]}]
      - [{for: i, from: 1, to: 8, each: [[unsubscribe, t, A$(i)], [subscribe, t, D$(i), []], [unsubscribe, t, D$(i)]]}]
    rounds: 200
    check: linearizable
