system: pubsub
cases:
  - id: fail-another-kind-of-error
    spec: [PS-13, MY-01]
    why: invalid_argument is not timed_out
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, ""], raises: timed_out}
