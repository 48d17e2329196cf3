# yaml-language-server: $schema=../case.schema.json
# What threads.yaml demands of lanes, for a pool. Here, publish starts the delivery, and wait_idle ends a case exactly.
system: pubsub
cases:
  - id: pubsub-pool-stuck-handler-holds-one-worker
    spec: [PS-11, PS-21, PS-10, PS-04]
    why: publishers and other subscriptions go on, while the stuck subscription keeps its position and gets no second call
    new: [{dispatcher: pool, workers: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [open, b], returns: null}
      - {call: [subscribe, t, A, [{do: [[gate, a]]}]], returns: null}
      - {for: i, from: 0, to: 9, each: [{call: [subscribe, t, B$(i), [{do: [[gate, b]]}]], returns: null}]}
      - {call: [publish, t, m0], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {for: i, from: 1, to: 9, each: [{call: [publish, t, m$(i)], returns: $(i)}, {call: [drain], returns: 0}]}
      - {call: [reached, b, 100], returns: null}
      - {call: [calls_of, t, A], returns: [[0, m0, 1]]}
      - {call: [offset, t, A], returns: 0}
      - {call: [open, a], returns: null}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, A], returns: [{for: i, from: 0, to: 9, each: [[$(i), m$(i), 1]]}]}
      - {call: [offset, t, A], returns: 10}

  - id: pubsub-pool-unsubscribe-during-and-before-a-call
    spec: [PS-11, PS-21, PS-08]
    why: no message starts after unsubscribe, whether the subscription has the worker or waits for it
    new: [{dispatcher: pool, workers: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[gate, a]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [subscribe, t, C, []], returns: null}
      - {call: [publish, t, m1], returns: 1}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [unsubscribe, t, B], returns: true}
      - {call: [open, a], returns: null}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, A], returns: [[0, m0, 1]]}
      - {call: [calls_of, t, B], returns: []}
      - {call: [calls_of, t, C], returns: [[1, m1, 1]]}

  - id: pubsub-pool-uses-all-its-workers
    spec: [PS-11]
    why: as many handlers run at the same time as the pool has workers
    new: [{dispatcher: pool, workers: 6}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {for: i, from: 1, to: 6, each: [{call: [subscribe, t, A$(i), [{do: [[gate, a]]}]], returns: null}]}
      - {call: [publish, t, m0], returns: 0}
      - {call: [reached, a, 6], returns: null}

  - id: pubsub-lanes-are-no-pool
    spec: [PS-11, PS-10]
    why: every subscription has its own worker, even if its name has a call running on this topic or on another
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {for: i, from: 1, to: 20, each: [{call: [subscribe, t, A$(i), [{do: [[gate, a]]}]], returns: null}]}
      - {call: [publish, t, m0], returns: 0}
      - {call: [reached, a, 20], returns: null}
      - {call: [unsubscribe, t, A1], returns: true}
      - {call: [subscribe, t, A1, [{do: [[gate, a]]}]], returns: null}
      - {call: [publish, t, m1], returns: 1}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, u, A2, [{do: [[gate, a]]}]], returns: null}
      - {call: [publish, u, m0], returns: 0}
      - {call: [reached, a, 22], returns: null}
      - {call: [open, a], returns: null}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, A1], returns: [[0, m0, 1], [1, m1, 1]]}

  - id: pubsub-pool-group-has-one-call-at-a-time
    spec: [PS-14, PS-11, PS-10]
    why: while one member is stuck, the other member gets nothing, but a subscription outside the group goes on
    new: [{dispatcher: pool, workers: 3}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[gate, a]]}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [{match: m1, do: [[gate, c]]}]], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [reached, a, 1], returns: null}
      - {call: [publish, t, m1], returns: 1}
      - {call: [reached, c, 1], returns: null}
      - {call: [calls_of, t, B], returns: []}
      - {call: [open, a], returns: null}
      - {call: [open, c], returns: null}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, B], returns: [[1, m1, 1]]}

  - id: concurrent-pubsub-pool-offsets-are-distinct
    spec: [PS-11, PS-21]
    why: publishers get different offsets without gaps, while the pool delivers
    new: [{dispatcher: pool, workers: 2}]
    before:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
    threads:
      - [[publish, t, a], [publish, t, a], [publish, t, a], [publish, t, a]]
      - [[publish, t, b], [publish, t, b], [publish, t, b], [publish, t, b]]
      - [[publish, t, c], [publish, t, c], [unsubscribe, t, A], [publish, t, c]]
    rounds: 100
    check: linearizable
