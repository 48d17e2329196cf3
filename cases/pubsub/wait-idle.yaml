# yaml-language-server: $schema=../case.schema.json
# With the synchronous dispatcher, wait_idle tells whether a message is left, because no other thread drains.
system: pubsub
cases:
  - id: pubsub-wait-idle-until-a-drain
    spec: [PS-18]
    why: a message that waits for any subscription of any topic is left
    needs: [wait_idle]
    steps:
      - {call: [wait_idle], returns: null}
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [publish, u, a], returns: 0}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, u, A, []], returns: null}
      - {call: [subscribe, u, B, [], {filter: {pass: []}}], returns: null}
      - {call: [wait_idle], returns: null}
      - {call: [publish, u, b], returns: 1}
      - {call: [wait_idle], raises: timed_out}
      - {call: [unsubscribe, u, A], returns: true}
      - {call: [wait_idle], raises: timed_out}
      - {call: [drain], returns: 0}
      - {call: [wait_idle], returns: null}

  - id: pubsub-wait-idle-behind-an-idle-subscription
    spec: [PS-18]
    why: the first subscription of the topic has no message left, but the second has one
    needs: [wait_idle]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, B, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [wait_idle], raises: timed_out}

  - id: pubsub-wait-idle-until-the-last-attempt
    spec: [PS-18, PS-07]
    why: a failed message is left until it is a dead letter
    needs: [wait_idle, redeliver]
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [wait_idle], raises: timed_out}
      - {call: [drain], returns: 0}
      - {call: [wait_idle], returns: null}
      - {call: [redeliver, t, A], returns: 1}
      - {call: [wait_idle], raises: timed_out}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [wait_idle], returns: null}

  - id: pubsub-wait-idle-after-a-seek
    spec: [PS-18, PS-09]
    why: a seek back makes messages wait again, and a seek to the end skips them
    needs: [wait_idle]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [wait_idle], raises: timed_out}
      - {call: [seek, t, A, 1], returns: true}
      - {call: [wait_idle], returns: null}

  - id: pubsub-wait-idle-for-a-group
    spec: [PS-18, PS-14]
    why: the messages of a group are left only while the group has members
    needs: [wait_idle]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [wait_idle], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [wait_idle], raises: timed_out}
      - {call: [drain], returns: 1}
      - {call: [wait_idle], returns: null}

  - id: pubsub-wait-idle-in-a-handler
    spec: [PS-18]
    why: in a handler, wait_idle would wait for itself, so it fails at once
    needs: [wait_idle]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[wait_idle]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
