# yaml-language-server: $schema=../case.schema.json
# A message with the payload x counts 33 bytes.
system: message
cases:
  - id: message-max-bytes-makes-the-broker-full
    spec: [OP-03, MB-03]
    why: the broker is full at exactly the limit, which all topics share, and the refused message is not in the log
    new: [1, {max_bytes: 67}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [publish, t, x], returns: 0}
      - {call: [publish, u, "é"], returns: 0}
      - {call: [publish, t, z], raises: full}
      - {call: [publish, u, ""], raises: full}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: x, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: null}

  - id: message-max-bytes-can-be-exceeded-by-one-message
    spec: [OP-03]
    why: one free byte is room for a message of any size
    new: [1, {max_bytes: 34}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, x], returns: 0}
      - {call: [publish, t, {repeat: x, times: 1024}], returns: 1}
      - {call: [publish, t, ""], raises: full}

  - id: message-max-bytes-is-never-freed
    spec: [OP-03, MB-09]
    why: the log keeps a message that every group has acknowledged
    new: [1, {max_bytes: 33}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, x], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: x, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [publish, t, x], raises: full}

  - id: message-max-bytes-counts-a-dead-letter-once
    spec: [OP-03, MB-08]
    why: a dead letter is a message of the log
    new: [1, {max_bytes: 34}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, x], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: x, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [publish, t, x], returns: 1}

  - id: message-max-bytes-still-validates
    spec: [OP-03, MB-11]
    why: a wrong argument is an invalid argument also while the broker is full
    new: [1, {max_bytes: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, x], returns: 0}
      - {call: [publish, u, x], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}

  - id: message-max-bytes-of-0-is-no-limit
    spec: [OP-03]
    why: 0 is the default
    new: [1, {max_bytes: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, x], returns: 0}
      - {call: [publish, t, x], returns: 1}

  - id: message-max-bytes-has-64-bits
    spec: [OP-03]
    why: the limit must not be cut to 1
    new: [1, {max_bytes: 4294967297}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, x], returns: 0}
      - {call: [publish, t, x], returns: 1}

  - id: message-max-bytes-is-not-negative
    spec: [OP-03]
    why: a negative limit does not mean no limit
    new: [1, {max_bytes: -1}]
    new_raises: invalid_argument

  - id: message-max-bytes-is-not-truncated
    spec: [OP-03]
    why: the limit must not be cut to 64 bits
    new: [1, {max_bytes: 18446744073709551682}]
    new_raises: invalid_argument

  - id: message-concurrent-max-bytes
    spec: [OP-03, MB-11]
    why: only one message gets the last room, whatever its topic
    new: [1, {max_bytes: 99}]
    before:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [publish, t, x], returns: 0}
    threads:
      - [[publish, t, a], [publish, u, b]]
      - [[publish, u, c], [publish, t, d]]
      - [[publish, u, e]]
    rounds: 100
    check: linearizable
