# yaml-language-server: $schema=../../case.schema.json
# A record with the payload x or z counts 33 bytes.
system: event
cases:
  - id: max-bytes-makes-the-broker-full
    spec: [OP-03, EB-05]
    why: the broker is full at exactly the limit, although the partition has room
    new: [9, {max_bytes: 66}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [publish, t, 0, z], returns: -1}

  - id: max-bytes-can-be-exceeded-by-one-record
    spec: [OP-03]
    why: one free byte is room for a record of any size
    new: [9, {max_bytes: 67}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [publish, t, 0, {repeat: x, times: 1024}], returns: 2}
      - {call: [publish, t, 0, ""], returns: -1}

  - id: max-bytes-counts-bytes
    spec: [OP-03]
    why: two characters have five bytes here, and an empty payload still counts
    new: [9, {max_bytes: 69}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, "é€"], returns: 0}
      - {call: [publish, t, 0, ""], returns: 1}
      - {call: [publish, t, 0, z], returns: -1}

  - id: max-bytes-is-for-all-topics
    spec: [OP-03]
    why: partitions and topics share the limit, also those that are created later
    new: [9, {max_bytes: 66}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, u, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [create, v, 1], returns: true}
      - {call: [publish, v, 0, x], returns: 0}
      - {call: [publish, v, 0, z], returns: -1}

  - id: max-bytes-leaves-the-capacity
    spec: [OP-03, EB-05]
    why: a full partition refuses records below the limit, and they do not count
    new: [1, {max_bytes: 34}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [publish, t, 1, x], returns: 0}

  - id: max-bytes-of-0-is-no-limit
    spec: [OP-03]
    why: 0 is the default
    new: [9, {max_bytes: 0}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, x], returns: 1}

  - id: max-bytes-has-64-bits
    spec: [OP-03]
    why: the limit must not be cut to 1
    new: [9, {max_bytes: 4294967297}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, x], returns: 1}

  - id: max-bytes-may-be-the-largest-integer
    spec: [OP-03]
    why: the limit must not become a floating-point number
    new: [9, {max_bytes: 9223372036854775807}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, x], returns: 1}

  - id: max-bytes-is-not-negative
    spec: [OP-03]
    why: a negative limit does not mean no limit
    new: [9, {max_bytes: -1}]
    new_raises: invalid_argument

  - id: max-bytes-is-not-truncated
    spec: [OP-03]
    why: the limit must not be cut to 64 bits
    new: [9, {max_bytes: 18446744073709551682}]
    new_raises: invalid_argument

  - id: max-bytes-still-validates
    spec: [OP-03, EB-04]
    why: a wrong argument is an error also while the broker is full
    new: [9, {max_bytes: 1}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], raises: invalid_argument}
      - {call: [publish, u, 0, x], raises: invalid_argument}

  - id: max-bytes-is-freed-by-the-last-ack
    spec: [OP-03, EB-14]
    why: a record counts once, until every group has acknowledged it
    new: [9, {max_bytes: 66}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [publish, t, 0, z], returns: 2}
      - {call: [publish, t, 0, z], returns: -1}

  - id: concurrent-max-bytes-of-two-topics
    spec: [OP-03, EB-15]
    why: only one record gets the last room, whatever its topic
    new: [9, {max_bytes: 99}]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
    threads:
      - [[publish, t, 0, a], [publish, u, 0, b]]
      - [[publish, u, 0, c], [publish, t, 0, d]]
      - [[publish, u, 0, e]]
    rounds: 100
    check: linearizable
