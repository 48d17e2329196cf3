# yaml-language-server: $schema=../case.schema.json
# What closing the broker logs.
system: pubsub
cases:
  - id: close-counts-the-messages-of-lanes
    spec: [SV-13]
    why: the messages that wait are lost, but not the message of the running call; the broker warns once
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, [{do: [[publish, t, m2], [publish, t, m3], [close]]}]], returns: null}
      - {call: [publish, t, m1], returns: 0}
      - {call: [log, 1], returns: ["records were not handled: 2"]}
      - {call: [close], returns: null}
      - {call: [log, 0], returns: ["records were not handled: 2"]}
      - {call: [publish, t, m4], raises: closed}

  - id: close-is-silent-after-a-pool-has-finished
    spec: [SV-13]
    why: no message is lost
    new: [{dispatcher: pool}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, []], returns: null}
      - {call: [publish, t, m1], returns: 0}
      - {call: [wait_idle], returns: null}
      - {call: [close], returns: null}
      - {call: [log, 0], returns: []}

  - id: close-is-silent-with-the-synchronous-dispatcher
    spec: [SV-13]
    why: its messages wait for drain, which the program has chosen not to call
    new: [{dispatcher: synchronous}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, []], returns: null}
      - {call: [publish, t, m1], returns: 0}
      - {call: [close], returns: null}
      - {call: [log, 0], returns: []}
