# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: retry-of-the-delivery-in-flight
    spec: [EB-13]
    why: retry ends the delivery and does not move the group
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: retry-before-any-poll-is-false
    spec: [EB-13]
    why: retry needs a delivery, even if the offset is the next one
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 1, 0], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: retry-of-the-previous-offset-is-false
    spec: [EB-13]
    why: an old offset must not move the group back or end the current delivery
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 0, 1], returns: true}

  - id: retry-by-an-absent-group-is-false
    spec: [EB-06, EB-13]
    why: retry must not create the group or end a delivery of another group
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [retry, t, ghost, m, 0, 0], returns: false}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [retry, t, ghost, m, 0, 0], returns: false}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, z], returns: 1}

  - id: retry-by-the-previous-owner-is-false
    spec: [EB-10, EB-13]
    why: a worker that lost the partition must not end the delivery of the new owner
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [retry, t, g, a, 1, 0], returns: false}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [retry, t, g, a, 1, 0], returns: false}
      - {call: [retry, t, g, b, 1, 0], returns: true}

  - id: retry-after-ack-is-false
    spec: [EB-13]
    why: a record that was acknowledged cannot be retried
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [retry, t, g, m, 0, 0], returns: false}

  - id: retry-many-times-redelivers-every-time
    spec: [EB-13]
    why: a record can be retried without limit
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: []}

  - id: retry-keeps-the-records-behind-in-order
    spec: [EB-13, EB-12]
    why: later records wait for the one that is retried
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, d], returns: 2}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: d}]}

  - id: retry-of-one-partition-keeps-the-others-in-flight
    spec: [EB-13]
    why: retry ends only the named delivery
    new: [5]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 1, offset: 0, payload: p1}, {topic: t, partition: 2, offset: 0, payload: p2}]}
      - {call: [retry, t, g, m, 1, 0], returns: true}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 1, offset: 0, payload: p1}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [ack, t, g, m, 2, 0], returns: true}
      - {call: [ack, t, g, m, 1, 0], returns: true}

  - id: retry-goes-to-the-next-owner
    spec: [EB-13, EB-10]
    why: if the partition moves after a retry, its new owner gets the record
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [retry, t, g, a, 1, 0], returns: true}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, a, 1], returns: []}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}

  - id: retry-of-the-record-behind-the-delivery-is-false
    spec: [EB-13]
    why: the record behind the delivery is not in flight
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 1], returns: false}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: retry-has-no-limit-of-100-attempts
    spec: [EB-13]
    why: the broker never gives up a record
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - for: i
        from: 1
        to: 101
        each:
          - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
          - {call: [retry, t, g, m, 0, 0], returns: true}

  - id: retry-in-one-group-keeps-the-delivery-of-another
    spec: [EB-13]
    why: each group has its own delivery of a record
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [ack, t, h, m, 0, 0], returns: true}
