system: pubsub
cases:
  - id: pass-features
    spec: [PS-17]
    why: a case names the features of its operations
    needs: [redeliver]
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, [{times: 1, ret: throw}]], returns: null}
      - {call: [publish, t, x], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [redeliver, t, a], returns: 1}
      - {call: [drain], returns: 1}
