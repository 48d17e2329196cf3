# yaml-language-server: $schema=../case.schema.json
# The default policy: a subscription gets every message, whatever the topic's retain.
system: pubsub
cases:
  - id: pubsub-keep-is-the-default
    spec: [PS-13]
    why: a subscription that lags gets every message, with the policy named or not
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, [], {policy: keep}], returns: null}
      - {for: i, from: 0, to: 299, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 600}
      - {call: [calls_of, t, A], returns: [{for: i, from: 0, to: 299, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, B], returns: [{for: i, from: 0, to: 299, each: [[$(i), m$(i), 1]]}]}

  - id: pubsub-keep-loses-nothing-in-its-status
    spec: [PS-13, PS-17]
    why: a message that has failed stays, with its attempts
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{times: 2, ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 0}
      - {call: [status, t, A], returns: {subscribed: true, offset: 0, attempts: 2, lost: 0, disconnected: false}}
      - {call: [drain], returns: 3}
      - {call: [status, t, A], returns: {subscribed: true, offset: 3, attempts: 0, lost: 0, disconnected: false}}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2], [0, a, 3], [1, b, 1], [2, c, 1]]}

  - id: pubsub-keep-holds-what-its-handler-publishes
    spec: [PS-13, PS-05]
    why: a handler may publish more messages than the topic retains
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, t, b], [publish, t, c], [publish, t, d]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [2, c, 1], [3, d, 1]]}

  - id: pubsub-keep-with-a-filter
    spec: [PS-13, PS-12]
    why: the filter sees every message
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {filter: {pass: [m0, m2]}}], returns: null}
      - {for: i, from: 0, to: 3, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [2, m2, 1]]}
      - {call: [offset, t, A], returns: 4}

  - id: pubsub-keep-changes-nothing-for-other-policies
    spec: [PS-13]
    why: drop and disconnect see only the last messages, although the topic still has earlier ones
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [subscribe, t, B, [], {policy: disconnect}], returns: null}
      - {call: [subscribe, t, K, []], returns: null}
      - {for: i, from: 0, to: 4, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 7}
      - {call: [calls_of, t, A], returns: [{for: i, from: 3, to: 4, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, B], returns: []}
      - {call: [offset, t, B], returns: -1}
      - {call: [calls_of, t, K], returns: [{for: i, from: 0, to: 4, each: [[$(i), m$(i), 1]]}]}

  - id: pubsub-keep-does-not-save-others-from-losses
    spec: [PS-13, PS-17]
    why: the lost messages are counted, while keep holds them for a handler that fails
    new: [{max_attempts: 0}]
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, K, [{ret: false}]], returns: null}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [subscribe, t, B, [], {policy: disconnect}], returns: null}
      - {for: i, from: 0, to: 4, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 2}
      - {call: [status, t, K], returns: {subscribed: true, offset: 0, attempts: 1, lost: 0, disconnected: false}}
      - {call: [status, t, A], returns: {subscribed: true, offset: 5, attempts: 0, lost: 3, disconnected: false}}
      - {call: [status, t, B], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: true}}

  - id: pubsub-keep-seeks-from-its-position-on
    spec: [PS-13, PS-09, PS-16]
    why: a seek forward releases the messages before it, except for the last ones of the topic
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {for: i, from: 0, to: 5, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [seek, t, A, 2], returns: true}
      - {call: [seek, t, A, 1], raises: invalid_argument}
      - {call: [seek, t, A, 7], raises: invalid_argument}
      - {call: [drain], returns: 4}
      - {call: [seek, t, A, 3], raises: invalid_argument}
      - {call: [seek, t, A, 4], returns: true}
      - {for: i, from: 6, to: 8, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 5}
      - {call: [calls_of, t, A], returns: [{for: i, from: 2, to: 5, each: [[$(i), m$(i), 1]]}, {for: i, from: 4, to: 8, each: [[$(i), m$(i), 1]]}]}

  - id: pubsub-keep-holds-messages-only-for-itself
    spec: [PS-13, PS-09, PS-16]
    why: no other subscription can seek to them, whatever its policy and position
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, K, []], returns: null}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {for: i, from: 0, to: 4, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [subscribe, t, B, []], returns: null}
      - {call: [seek, t, A, 0], raises: invalid_argument}
      - {call: [seek, t, A, 2], raises: invalid_argument}
      - {call: [seek, t, B, 2], raises: invalid_argument}
      - {call: [seek, t, B, 3], returns: true}
      - {call: [drain], returns: 9}
      - {call: [calls_of, t, B], returns: [{for: i, from: 3, to: 4, each: [[$(i), m$(i), 1]]}]}

  - id: pubsub-keep-holds-for-each-subscription
    spec: [PS-13, PS-08]
    why: the end of the slowest subscription takes no message from the next slowest
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {for: i, from: 0, to: 1, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [subscribe, t, B, []], returns: null}
      - {for: i, from: 2, to: 4, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, m5], returns: 5}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [seek, t, A, 0], raises: invalid_argument}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, B], returns: [{for: i, from: 2, to: 5, each: [[$(i), m$(i), 1]]}]}

  - id: pubsub-keep-holds-the-message-of-a-running-call
    spec: [PS-13, PS-09]
    why: a handler can seek to its own message after it has published more than the topic retains
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{times: 1, do: [[publish, t, b], [publish, t, c], [seek, t, A, 0]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1], [1, b, 1], [2, c, 1]]}

  - id: pubsub-keep-of-a-group
    spec: [PS-13, PS-14]
    why: the topic holds the messages of a group while it has any member
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {for: i, from: 0, to: 3, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [subscribe, t, B, [], {group: g, policy: keep}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [subscribe, t, D, [], {group: g, policy: drop}], raises: invalid_argument}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, B], returns: [[0, m0, 1], [2, m2, 1]]}
      - {call: [calls_of, t, C], returns: [[1, m1, 1], [3, m3, 1]]}

  - id: pubsub-keep-holds-nothing-for-a-group-without-members
    spec: [PS-14, PS-13, PS-17]
    why: the group skips the lost messages when the next member subscribes, and loses no more after that
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {group: g}], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [subscribe, t, K, []], returns: null}
      - {for: i, from: 1, to: 4, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [status, t, B], returns: {subscribed: true, offset: 3, attempts: 0, lost: 3, disconnected: false}}
      - {for: i, from: 5, to: 7, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 12}
      - {call: [calls_of, t, B], returns: [{for: i, from: 3, to: 7, each: [[$(i), m$(i), 1]]}]}
      - {call: [status, t, B], returns: {subscribed: true, offset: 8, attempts: 0, lost: 3, disconnected: false}}

  - id: pubsub-keep-resumes-a-group-within-the-last-messages
    spec: [PS-14, PS-13, PS-17]
    why: a group without members that is not behind loses neither a message nor its attempts
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {group: g, policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, b], returns: 1}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, c], returns: 2}
      - {call: [status, t, B], returns: {subscribed: true, offset: 0, attempts: 1, lost: 0, disconnected: false}}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, B], returns: [[0, a, 2], [1, b, 1], [2, c, 1]]}

  - id: pubsub-keep-skips-while-a-call-is-running
    spec: [PS-14, PS-13, PS-09]
    why: the call of a member that has left must not move the group back, and its message is not lost
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{do: [[unsubscribe, t, A], [publish, t, b], [publish, t, c], [subscribe, t, B, [], {group: g}]]}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, B], returns: [[2, c, 1]]}
      - {call: [status, t, B], returns: {subscribed: true, offset: 3, attempts: 0, lost: 1, disconnected: false}}

  - id: pubsub-keep-ends-with-the-members-of-a-group
    spec: [PS-14, PS-13]
    why: a next member with drop gets only the last messages, and skips at its first delivery
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {for: i, from: 0, to: 2, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, B, [], {group: g, policy: drop}], returns: null}
      - {call: [offset, t, B], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: [[2, m2, 1]]}

  - id: pubsub-keep-takes-a-burst-with-lanes
    spec: [PS-13, PS-11]
    why: while the handlers are stuck, no publisher waits, and only drop loses messages
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, K, [{match: m0, do: [[gate, a]]}]], returns: null}
      - {call: [subscribe, t, A, [{match: m0, do: [[gate, a]]}], {policy: drop}], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [reached, a, 2], returns: null}
      - {for: i, from: 1, to: 99, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [open, a], returns: null}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, K], returns: [{for: i, from: 0, to: 99, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [98, m98, 1], [99, m99, 1]]}
      - {call: [status, t, K], returns: {subscribed: true, offset: 100, attempts: 0, lost: 0, disconnected: false}}
      - {call: [status, t, A], returns: {subscribed: true, offset: 100, attempts: 0, lost: 97, disconnected: false}}

  - id: pubsub-keep-takes-a-burst-with-a-pool
    spec: [PS-13, PS-11]
    why: while the handlers are stuck, no publisher waits, and only drop loses messages
    new: [{dispatcher: pool, workers: 2}]
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, K, [{match: m0, do: [[gate, a]]}]], returns: null}
      - {call: [subscribe, t, A, [{match: m0, do: [[gate, a]]}], {policy: drop}], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [reached, a, 2], returns: null}
      - {for: i, from: 1, to: 99, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [open, a], returns: null}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, K], returns: [{for: i, from: 0, to: 99, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, A], returns: [[0, m0, 1], [98, m98, 1], [99, m99, 1]]}
      - {call: [status, t, K], returns: {subscribed: true, offset: 100, attempts: 0, lost: 0, disconnected: false}}
      - {call: [status, t, A], returns: {subscribed: true, offset: 100, attempts: 0, lost: 97, disconnected: false}}

  - id: pubsub-keep-does-not-hold-up-beside-block
    spec: [PS-13]
    why: a publisher waits for block, but never for the messages that keep holds
    new: [{dispatcher: lanes, block_timeout: 8000}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, K, [{match: m0, do: [[gate, a]]}]], returns: null}
      - {call: [subscribe, t, B, [], {policy: block}], returns: null}
      - {for: i, from: 0, to: 9, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [open, a], returns: null}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, K], returns: [{for: i, from: 0, to: 9, each: [[$(i), m$(i), 1]]}]}
      - {call: [calls_of, t, B], returns: [{for: i, from: 0, to: 9, each: [[$(i), m$(i), 1]]}]}
