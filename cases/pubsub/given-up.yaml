# yaml-language-server: $schema=../case.schema.json
# What a subscription logs when it gives up messages. In each case, the calls that give up nothing come first.
system: pubsub
cases:
  - id: pubsub-given-up-by-a-seek
    spec: [EX-60]
    why: a seek back skips nothing
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [seek, t, A, 2], returns: true}
      - {call: [log, 1], returns: ["unhandled records were given up: 2 by=seek topic=t subscription=A"]}

  - id: pubsub-given-up-by-unsubscribe
    spec: [EX-60]
    why: a group keeps its messages; a subscription loses them with its dead letters
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [subscribe, t, done, []], returns: null}
      - {call: [subscribe, t, member, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [unsubscribe, t, done], returns: true}
      - {call: [redeliver, t, A], returns: 1}
      - {call: [publish, t, b], returns: 1}
      - {call: [unsubscribe, t, member], returns: true}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, B, [{ret: false}]], returns: null}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 0}
      - {call: [unsubscribe, t, B], returns: true}
      - call: [log, 2]
        returns:
          - "unhandled records were given up: 2 by=unsubscribe topic=t subscription=A"
          - "unhandled records were given up: 0 by=unsubscribe topic=t subscription=B dead_letters=1"

  - id: pubsub-given-up-only-if-the-running-call-fails
    spec: [EX-60]
    why: a handler that unsubscribes or seeks may still confirm its own message
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[unsubscribe, t, A]]}]], returns: null}
      - {call: [subscribe, t, B, [{do: [[seek, t, B, 1]]}]], returns: null}
      - {call: [subscribe, t, C, [{do: [[seek, t, C, 0]], ret: false}]], returns: null}
      - {call: [subscribe, t, D, [{do: [[unsubscribe, t, D]], ret: false}]], returns: null}
      - {call: [subscribe, t, E, [{do: [[seek, t, E, 1]], ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - call: [log, 2]
        returns:
          - "unhandled records were given up: 1 by=unsubscribe topic=t subscription=D"
          - "unhandled records were given up: 1 by=seek topic=t subscription=E"

  - id: pubsub-given-up-if-a-call-fails-during-close
    spec: [EX-60]
    why: no retry follows, and the warning of close has left out this message
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[close]], ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [log, 1], returns: ["unhandled records were given up: 1 by=close topic=t subscription=A"]}

  - id: pubsub-given-up-by-the-policy-drop
    spec: [EX-60]
    why: the first skip is logged at once, and the next ones together, at the latest by close
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {for: i, from: 0, to: 2, each: [{call: [publish, t, m], returns: $(i)}]}
      - {call: [drain], returns: 1}
      - {for: i, from: 3, to: 4, each: [{call: [publish, t, m], returns: $(i)}]}
      - {call: [drain], returns: 1}
      - {for: i, from: 5, to: 8, each: [{call: [publish, t, m], returns: $(i)}]}
      - {call: [drain], returns: 1}
      - {call: [close], returns: null}
      - call: [log, 2]
        returns:
          - "unhandled records were given up: 2 by=drop topic=t subscription=A"
          - "unhandled records were given up: 4 by=drop topic=t subscription=A"

  - id: pubsub-given-up-by-the-policy-disconnect
    spec: [EX-60]
    why: the group also loses the message that the topic still has
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {group: g, policy: disconnect}], returns: null}
      - {for: i, from: 0, to: 2, each: [{call: [publish, t, m], returns: $(i)}]}
      - {call: [drain], returns: 0}
      - {call: [log, 1], returns: ["unhandled records were given up: 3 by=disconnect topic=t group=g"]}

  - id: pubsub-given-up-by-a-group-without-members
    spec: [EX-60, PS-14]
    why: a member with keep makes the group skip when it subscribes
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {for: i, from: 0, to: 2, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [log, 1], returns: ["unhandled records were given up: 2 by=drop topic=t group=g"]}
