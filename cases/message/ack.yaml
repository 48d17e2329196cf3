# yaml-language-server: $schema=../case.schema.json
system: message
cases:
  - id: message-ack-before-any-poll-is-false
    spec: [MB-06, MB-04]
    why: ack needs a delivery
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}

  - id: message-ack-of-an-unknown-group-is-false
    spec: [MB-06, MB-09]
    why: ack must not create the group or end a delivery of another group
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, h, 0, 1], returns: false}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, h, 0, 1], returns: true}
      - {call: [ack, t, g, 0, 1], returns: true}

  - id: message-ack-of-another-offset-is-false
    spec: [MB-06]
    why: only the offset in flight can be acknowledged
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [ack, t, g, 2, 1], returns: false}
      - {call: [ack, t, g, 3, 1], returns: false}
      - {call: [ack, t, g, 100, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}

  - id: message-ack-of-another-attempt-is-false
    spec: [MB-06]
    why: only the current attempt can be acknowledged
    new: [4]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [ack, t, g, 0, 3], returns: false}
      - {call: [ack, t, g, 0, 4], returns: false}
      - {call: [ack, t, g, 0, 5], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 2], returns: true}

  - id: message-ack-twice-is-true-once
    spec: [MB-06]
    why: the first ack has ended the delivery
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-ack-between-nack-and-poll-is-false
    spec: [MB-07, MB-06]
    why: nothing is in flight between nack and the next poll
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [ack, t, g, 0, 2], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 2], returns: true}

  - id: message-ack-of-the-late-first-attempt-is-false
    spec: [MB-06]
    why: a late ack of the first attempt must not end the second attempt
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [ack, t, g, 0, 2], returns: true}
      - {call: [ack, t, g, 0, 2], returns: false}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-ack-after-the-dead-letter-is-false
    spec: [MB-06, MB-08]
    why: a dead letter cannot be acknowledged
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}
      - {call: [ack, t, g, 1, 1], returns: true}

  - id: message-ack-of-the-next-message-before-its-poll-is-false
    spec: [MB-06]
    why: ack must not deliver the next message
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [ack, t, g, 1, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}

  - id: message-ack-far-ahead-is-false
    spec: [MB-06, MB-11]
    why: an offset that does not exist yet is valid, but not in flight
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: false}
      - {call: [ack, t, g, 2147483647, 1], returns: false}
      - {call: [ack, t, g, 2147483648, 1], returns: false}
      - {call: [ack, t, g, 4294967296, 1], returns: false}
      - {call: [ack, t, g, 4294967297, 1], returns: false}
      - {call: [ack, t, g, 9223372036854775807, 1], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}

  - id: message-ack-of-an-attempt-far-ahead-is-false
    spec: [MB-06, MB-11]
    why: an attempt above the limit is valid, but not in flight
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 2], returns: false}
      - {call: [ack, t, g, 0, 3], returns: false}
      - {call: [ack, t, g, 0, 255], returns: false}
      - {call: [ack, t, g, 0, 256], returns: false}
      - {call: [ack, t, g, 0, 257], returns: false}
      - {call: [ack, t, g, 0, 65537], returns: false}
      - {call: [ack, t, g, 0, 2147483647], returns: false}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}

  - id: message-ack-moves-on-by-one
    spec: [MB-06]
    why: one ack acknowledges one message
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: c, attempt: 1}}
      - {call: [ack, t, g, 2, 1], returns: true}
      - {call: [poll, t, g], returns: null}

  - id: message-ack-starts-the-next-message-at-attempt-1
    spec: [MB-06]
    why: each message has its own attempts
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [nack, t, g, 0, 2], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 3}}
      - {call: [ack, t, g, 0, 3], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [nack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 2}}

  - id: message-ack-of-the-last-attempt-parks-nothing
    spec: [MB-06, MB-08]
    why: a message that succeeds at its last attempt is no dead letter
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 2], returns: true}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, t, g], returns: null}

  - id: message-ack-then-nack-is-false
    spec: [MB-07, MB-06]
    why: an acknowledged message cannot be rejected
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [nack, t, g, 0, 1], returns: false}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, t, g], returns: null}

  - id: message-ack-that-is-false-changes-nothing
    spec: [MB-06]
    why: an ack that returns false must not change the position, the attempt or the delivery
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 1], returns: false}
      - {call: [ack, t, g, 1, 1], returns: false}
      - {call: [ack, t, g, 1, 2], returns: false}
      - {call: [ack, t, g, 0, 3], returns: false}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 2], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-ack-offset-is-not-cut-to-32-bits
    spec: [MB-06]
    why: the lower 32 bits are the offset of the delivery
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 4294967296, 1], returns: false}
      - {call: [ack, t, g, 0, 1], returns: true}

  - id: message-ack-and-nack-of-a-later-attempt-are-false
    spec: [MB-06, MB-07]
    why: an attempt that has not begun is not the delivery in flight
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 2], returns: false}
      - {call: [nack, t, g, 0, 2], returns: false}
      - {call: [ack, t, g, 0, 1], returns: true}

  - id: message-ack-and-nack-of-offsets-above-256
    spec: [MB-06, MB-07]
    why: offsets are compared by value; Java and Python share the objects of small integers only
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - for: i
        from: 0
        to: 257
        each:
          - {call: [publish, t, x], returns: $(i)}
          - {call: [poll, t, g], returns: {topic: t, offset: $(i), payload: x, attempt: 1}}
          - {call: [ack, t, g, $(i), 1], returns: true}
      - {call: [publish, t, x], returns: 258}
      - {call: [poll, t, g], returns: {topic: t, offset: 258, payload: x, attempt: 1}}
      - {call: [nack, t, g, 258, 1], returns: true}
