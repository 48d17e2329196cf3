# yaml-language-server: $schema=../case.schema.json
# What closing the broker delivers and logs, with each dispatcher.
system: pubsub
cases:
  - id: pubsub-close-synchronous-delivers-what-waits
    spec: [PS-22, SV-13]
    why: a program that closes right after publish loses no message, and gets no warning
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {filter: {pass: [m1, m99]}}], returns: null}
      - {for: i, from: 0, to: 99, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [{for: i, from: 0, to: 99, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, B], returns: [{for: i, from: 0, to: 99, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, C], returns: [[1, m1, 1], [99, m99, 1]]}
      - {call: [log, 0], returns: []}
      - {call: [publish, t, late], raises: closed}

  - id: pubsub-close-synchronous-delivers-what-handlers-publish
    spec: [PS-22]
    why: handlers can still publish, to earlier and later topics, and more often than a message is retried
    new: []
    steps:
      - {call: [create_topic, early], returns: true}
      - {call: [create_topic, late], returns: true}
      - {call: [subscribe, early, A, [{times: 50, do: [[publish, late, ping]]}]], returns: null}
      - {call: [subscribe, late, A, [{do: [[publish, early, pong]]}]], returns: null}
      - {call: [publish, early, pong], returns: 0}
      - {call: [close], returns: null}
      - {call: [calls_of, early, A], returns: [{for: i, from: 0, to: 50, each: [[$(i), pong, 1]]}]}
      - {call: [calls_of, late, A], returns: [{for: i, from: 0, to: 49, each: [[$(i), ping, 1]]}]}
      - {call: [log, 0], returns: []}

  - id: pubsub-close-synchronous-retries-up-to-the-limit
    spec: [PS-22, PS-07]
    why: a message that succeeds at its second attempt and a dead letter both let the next message pass
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 1, ret: false}]], returns: null}
      - {call: [subscribe, t, B, [{match: a, ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2], [1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [0, a, 2], [1, b, 1]]}
      - {call: [log, 0], returns: []}

  - id: pubsub-close-synchronous-ends-without-a-limit
    spec: [PS-22, SV-13]
    why: a handler that always fails neither holds up close nor another subscription, and the warning counts its messages
    new: [{max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2], [0, a, 3]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [log, 1], returns: ["records were not handled: 2"]}

  - id: pubsub-close-synchronous-stops-at-once-inside-a-handler
    spec: [PS-22, SV-13]
    why: the messages that wait are lost, but not the message of the running call; the broker warns once
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[publish, t, b], [publish, t, c], [close]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [log, 1], returns: ["records were not handled: 2"]}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [log, 0], returns: ["records were not handled: 2"]}
      - {call: [publish, t, d], raises: closed}

  - id: pubsub-close-synchronous-offers-each-message-three-times
    spec: [PS-22]
    why: each message has three offers of its own, whatever has failed before
    new: [{max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, times: 3, ret: false}, {match: b, times: 2, ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2], [0, a, 3], [0, a, 4], [1, b, 1], [1, b, 2], [1, b, 3]]}
      - {call: [log, 0], returns: []}

  - id: pubsub-close-synchronous-limits-a-filter-that-throws
    spec: [PS-22, PS-12, SV-13]
    why: an exception of the filter counts as an offer
    new: [{max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {filter: {pass: [b], throw: [a]}}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [close], returns: null}
      - {call: [filter_calls, t, A], returns: [[0, a, 1], [0, a, 2], [0, a, 3]]}
      - {call: [calls_of, t, A], returns: []}
      - {call: [log, 1], returns: ["records were not handled: 2"]}

  - id: pubsub-close-synchronous-delivers-redeliveries
    spec: [PS-22, PS-17]
    why: a dead letter that is offered again waits like a message, but other dead letters do not
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 1, ret: false}]], returns: null}
      - {call: [subscribe, t, B, [{times: 1, ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [redeliver, t, A], returns: 1}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}
      - {call: [log, 0], returns: []}

  - id: pubsub-close-synchronous-applies-the-policies
    spec: [PS-22, PS-13]
    why: close delivers no message that a drain would not deliver
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [subscribe, t, B, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [[1, b, 1]]}
      - {call: [calls_of, t, B], returns: []}
      - {call: [log, 0], returns: []}

  - id: pubsub-close-synchronous-delivers-for-asyncio
    spec: [PS-22]
    why: the adapter for Python awaits close in a case with this topic
    new: []
    steps:
      - {call: [create_topic, awaited], returns: true}
      - {call: [subscribe, awaited, A, [{times: 1, ret: false}]], returns: null}
      - {call: [publish, awaited, a], returns: 0}
      - {call: [close], returns: null}
      - {call: [calls_of, awaited, A], returns: [[0, a, 1], [0, a, 2]]}
      - {call: [log, 0], returns: []}

  - id: pubsub-close-lanes-delivers-what-waits
    spec: [PS-22, SV-13]
    why: a program that closes right after publish loses no message, and gets no warning
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [{match: m0, do: [[gate, a]]}]], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {filter: {pass: [m1, m99]}}], returns: null}
      - {for: i, from: 0, to: 99, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [open, a], returns: null}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [{for: i, from: 0, to: 99, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, B], returns: [{for: i, from: 0, to: 99, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, C], returns: [[1, m1, 1], [99, m99, 1]]}
      - {call: [log, 0], returns: []}
      - {call: [publish, t, late], raises: closed}

  - id: pubsub-close-lanes-delivers-what-handlers-publish
    spec: [PS-22]
    why: handlers can still publish, to earlier and later topics, and more often than a message is retried
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, early], returns: true}
      - {call: [create_topic, late], returns: true}
      - {call: [subscribe, early, A, [{times: 50, do: [[publish, late, ping]]}]], returns: null}
      - {call: [subscribe, late, A, [{do: [[publish, early, pong]]}]], returns: null}
      - {call: [publish, early, pong], returns: 0}
      - {call: [close], returns: null}
      - {call: [calls_of, early, A], returns: [{for: i, from: 0, to: 50, each: [[$(i), pong, 1]]}]}
      - {call: [calls_of, late, A], returns: [{for: i, from: 0, to: 49, each: [[$(i), ping, 1]]}]}
      - {call: [log, 0], returns: []}

  - id: pubsub-close-lanes-retries-up-to-the-limit
    spec: [PS-22, PS-07]
    why: a message that succeeds at its second attempt and a dead letter both let the next message pass
    new: [{dispatcher: lanes, max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 1, ret: false}]], returns: null}
      - {call: [subscribe, t, B, [{match: a, ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2], [1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [0, a, 2], [1, b, 1]]}
      - {call: [log, 0], returns: []}

  - id: pubsub-close-lanes-ends-without-a-limit
    spec: [PS-22, SV-13]
    why: a handler that always fails neither holds up close nor another subscription, and the warning counts its messages
    new: [{dispatcher: lanes, max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [close], returns: null}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [log, 1], returns: ["records were not handled: 2"]}

  - id: pubsub-close-lanes-stops-at-once-inside-a-handler
    spec: [PS-22, SV-13]
    why: the messages that wait are lost, but not the message of the running call; the broker warns once
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[publish, t, b], [publish, t, c], [close]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [log, 1], returns: ["records were not handled: 2"]}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [log, 0], returns: ["records were not handled: 2"]}
      - {call: [publish, t, d], raises: closed}

  - id: pubsub-close-pool-delivers-what-waits
    spec: [PS-22, SV-13]
    why: a program that closes right after publish loses no message, and gets no warning
    new: [{dispatcher: pool}]
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [{match: m0, do: [[gate, a]]}]], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {filter: {pass: [m1, m99]}}], returns: null}
      - {for: i, from: 0, to: 99, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [open, a], returns: null}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [{for: i, from: 0, to: 99, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, B], returns: [{for: i, from: 0, to: 99, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, C], returns: [[1, m1, 1], [99, m99, 1]]}
      - {call: [log, 0], returns: []}
      - {call: [publish, t, late], raises: closed}

  - id: pubsub-close-pool-delivers-what-handlers-publish
    spec: [PS-22]
    why: handlers can still publish, to earlier and later topics, and more often than a message is retried
    new: [{dispatcher: pool}]
    steps:
      - {call: [create_topic, early], returns: true}
      - {call: [create_topic, late], returns: true}
      - {call: [subscribe, early, A, [{times: 50, do: [[publish, late, ping]]}]], returns: null}
      - {call: [subscribe, late, A, [{do: [[publish, early, pong]]}]], returns: null}
      - {call: [publish, early, pong], returns: 0}
      - {call: [close], returns: null}
      - {call: [calls_of, early, A], returns: [{for: i, from: 0, to: 50, each: [[$(i), pong, 1]]}]}
      - {call: [calls_of, late, A], returns: [{for: i, from: 0, to: 49, each: [[$(i), ping, 1]]}]}
      - {call: [log, 0], returns: []}

  - id: pubsub-close-pool-retries-up-to-the-limit
    spec: [PS-22, PS-07]
    why: a message that succeeds at its second attempt and a dead letter both let the next message pass
    new: [{dispatcher: pool, max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 1, ret: false}]], returns: null}
      - {call: [subscribe, t, B, [{match: a, ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2], [1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [0, a, 2], [1, b, 1]]}
      - {call: [log, 0], returns: []}

  - id: pubsub-close-pool-ends-without-a-limit
    spec: [PS-22, SV-13]
    why: a handler that always fails neither holds up close nor another subscription, and the warning counts its messages
    new: [{dispatcher: pool, max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [close], returns: null}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [log, 1], returns: ["records were not handled: 2"]}

  - id: pubsub-close-pool-stops-at-once-inside-a-handler
    spec: [PS-22, SV-13]
    why: the messages that wait are lost, but not the message of the running call; the broker warns once
    new: [{dispatcher: pool}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[publish, t, b], [publish, t, c], [close]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [log, 1], returns: ["records were not handled: 2"]}
      - {call: [close], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [log, 0], returns: ["records were not handled: 2"]}
      - {call: [publish, t, d], raises: closed}
