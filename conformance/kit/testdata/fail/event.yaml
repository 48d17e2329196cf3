# Each case fails on a correct broker in its last step. With a clause of its own, conform does not refuse it.
system: event
cases:
  - id: fail-another-offset
    spec: [EB-05, MY-01]
    why: the first offset is 0
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 1}

  - id: fail-composed-for-decomposed
    spec: [EB-16, MY-01]
    why: two ways to write an accented letter are two payloads
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, "e\u0301"], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: "\u00e9"}]}

  - id: fail-value-instead-of-an-error
    spec: [EB-02, MY-01]
    why: an error is not false
    new: [2]
    steps:
      - {call: [create, s, 1], returns: true}
      - {call: [create, t, 0], returns: false}

  - id: fail-error-instead-of-a-value
    spec: [EB-02, MY-01]
    why: false is not an error
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, t, 1], raises: invalid_argument}

  - id: fail-constructor-that-succeeds
    spec: [EB-01, MY-01]
    why: 1 is a valid capacity
    new: [1]
    new_raises: invalid_argument

  - id: fail-constructor-that-fails
    spec: [EB-01, MY-01]
    why: 0 is no valid capacity
    new: [0]
    steps:
      - {call: [create, t, 1], returns: true}
