# yaml-language-server: $schema=../case.schema.json
# discard deletes the dead letters of a subscription.
system: pubsub
cases:
  - id: pubsub-discard-deletes-the-dead-letters
    spec: [PS-17]
    why: the dead letters are not offered again, and later ones are listed as usual
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [discard, t, A], returns: 0}
      - {for: i, from: 0, to: 2, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 0}
      - {call: [discard, t, A], returns: 3}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [discard, t, A], returns: 0}
      - {call: [offset, t, A], returns: 3}
      - {call: [publish, t, m3], returns: 3}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [{for: i, from: 0, to: 3, each: [[$(i), m$(i), 1]]}]}
      - {call: [dead_letters, t, A], returns: [{offset: 3, payload: m3, attempts: 1}]}

  - id: pubsub-discard-of-what-does-not-exist
    spec: [PS-17]
    why: an unknown topic or subscription has no dead letters, and is not created
    new: []
    steps:
      - {call: [discard, t, A], returns: 0}
      - {call: [create_topic, t], returns: true}
      - {call: [discard, t, A], returns: 0}
      - {call: [offset, t, A], returns: -1}

  - id: pubsub-discard-leaves-other-subscriptions-alone
    spec: [PS-17]
    why: only the named subscription of the named topic loses its dead letters
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [subscribe, t, B, [{ret: false}]], returns: null}
      - {call: [subscribe, u, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, b], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [discard, t, A], returns: 1}
      - {call: [dead_letters, t, B], returns: [{offset: 0, payload: a, attempts: 1}]}
      - {call: [dead_letters, u, A], returns: [{offset: 0, payload: b, attempts: 1}]}

  - id: pubsub-discard-leaves-the-next-message-alone
    spec: [PS-17, PS-07]
    why: the message at the position keeps its failed attempts
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [discard, t, A], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 1, payload: b, attempts: 2}]}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 2], [1, b, 1], [1, b, 2]]}

  - id: pubsub-discard-leaves-redeliveries-alone
    spec: [PS-17]
    why: a dead letter that is being offered again is neither counted nor deleted
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 3, ret: false}, {match: a, do: [[discard, t, A]], ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [redeliver, t, A], returns: 2}
      - {call: [discard, t, A], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 1}]}
      - {call: [redeliver, t, A], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [discard, t, A], returns: 1}
      - {call: [redeliver, t, A], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [0, a, 1], [1, b, 1], [0, a, 1]]}

  - id: pubsub-discard-inside-a-handler
    spec: [PS-17, PS-03]
    why: the message of the running call becomes a dead letter after the earlier ones are deleted
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, do: [[discard, t, A]], ret: false}, {ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 1, payload: b, attempts: 1}]}

  - id: pubsub-discard-of-a-group
    spec: [PS-17, PS-14]
    why: any member deletes the dead letters of the whole group, but the group's name does not
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{ret: false}], {group: g}], returns: null}
      - {for: i, from: 0, to: 2, each: [{call: [publish, t, m$(i)], returns: $(i)}]}
      - {call: [drain], returns: 0}
      - {call: [discard, t, g], returns: 0}
      - {call: [discard, t, B], returns: 3}
      - {call: [dead_letters, t, A], returns: []}

  - id: pubsub-discard-logs-nothing
    spec: [PS-17]
    why: the program has deleted the dead letters on purpose, so the log has only the later unsubscribe
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [discard, t, A], returns: 1}
      - {call: [publish, t, b], returns: 1}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [log, 1], returns: ["unhandled records were given up: 1 by=unsubscribe topic=t subscription=A"]}
