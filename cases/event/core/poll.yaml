# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: poll-gives-the-record-at-the-committed-offset
    spec: [EB-12]
    why: poll returns the oldest record that was not acknowledged
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: poll-one-record-a-partition
    spec: [EB-12]
    why: poll returns at most one record of each partition
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: poll-in-ascending-order-of-partition
    spec: [EB-12]
    why: records are sorted by partition, not by time
    new: [3]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [publish, t, 3, d], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [poll, t, g, m, 64], returns: [
          {topic: t, partition: 0, offset: 0, payload: a},
          {topic: t, partition: 1, offset: 0, payload: b},
          {topic: t, partition: 2, offset: 0, payload: c},
          {topic: t, partition: 3, offset: 0, payload: d}]}

  - id: poll-skips-empty-partitions
    spec: [EB-12]
    why: an empty partition must not end the poll or count for the limit
    new: [3]
    steps:
      - {call: [create, t, 5], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3, 4]}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 4, e], returns: 0}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 1, offset: 0, payload: b}, {topic: t, partition: 4, offset: 0, payload: e}]}

  - id: poll-stops-at-the-limit
    spec: [EB-12]
    why: records above the limit come with the next poll
    new: [3]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [publish, t, 3, p3], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: p0}]}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 1, offset: 0, payload: p1}, {topic: t, partition: 2, offset: 0, payload: p2}]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [poll, t, g, m, 1], returns: []}

  - id: poll-beyond-the-limit-reserves-nothing
    spec: [EB-12, EB-13]
    why: a record that was not returned is not in flight
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 1, 0], returns: false}
      - {call: [retry, t, g, m, 1, 0], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack, t, g, m, 1, 0], returns: true}

  - id: poll-partitions-in-flight-do-not-count
    spec: [EB-12]
    why: a partition with a delivery must not count for the limit
    new: [3]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [publish, t, 3, p3], returns: 0}
      - {call: [poll, t, g, m, 3], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 1, offset: 0, payload: p1}, {topic: t, partition: 2, offset: 0, payload: p2}]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [retry, t, g, m, 2, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 2, offset: 0, payload: p2}]}

  - id: poll-limit-of-1
    spec: [EB-12]
    why: the smallest limit is one record
    new: [3]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: p0}]}

  - id: poll-an-empty-topic-is-empty
    spec: [EB-12]
    why: poll does not wait
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [publish, t, 1, a], returns: 0}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 1, offset: 0, payload: a}]}

  - id: poll-again-does-not-redeliver
    spec: [EB-12]
    why: a record in flight is not returned again
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: poll-only-the-callers-partitions
    spec: [EB-12, EB-08]
    why: a member only gets records of its own partitions
    new: [3]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3]}
      - {call: [join, t, g, b], returns: [1, 3]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [publish, t, 3, p3], returns: 0}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 1, offset: 0, payload: p1}, {topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 0, payload: p0}, {topic: t, partition: 2, offset: 0, payload: p2}]}

  - id: poll-of-one-member-leaves-the-others-partitions
    spec: [EB-12]
    why: records of other members do not count for the limit
    new: [3]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3]}
      - {call: [join, t, g, b], returns: [1, 3]}
      - {call: [publish, t, 0, p0], returns: 0}
      - {call: [publish, t, 1, p1], returns: 0}
      - {call: [publish, t, 2, p2], returns: 0}
      - {call: [publish, t, 3, p3], returns: 0}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: p0}]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: p1}]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 2, offset: 0, payload: p2}]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 3, offset: 0, payload: p3}]}
      - {call: [poll, t, g, a, 1], returns: []}

  - id: poll-without-partitions-is-empty
    spec: [EB-12, EB-08]
    why: a member without partitions gets no records
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, g, b], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, b, 64], returns: []}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}

  - id: poll-absent-group-is-empty
    spec: [EB-06, EB-12]
    why: poll must not create a group
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}

  - id: poll-absent-member-is-empty
    spec: [EB-06, EB-12]
    why: poll must not add a member
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [poll, t, g, b, 64], returns: []}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 0, payload: x}, {topic: t, partition: 1, offset: 0, payload: x}]}

  - id: poll-of-groups-is-independent
    spec: [EB-12, EB-14]
    why: two groups can have the same record in flight
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: poll-mixed-progress
    spec: [EB-12]
    why: each partition has its own position
    new: [3]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, a0], returns: 0}
      - {call: [publish, t, 0, a1], returns: 1}
      - {call: [publish, t, 0, a2], returns: 2}
      - {call: [publish, t, 1, b0], returns: 0}
      - {call: [publish, t, 2, c0], returns: 0}
      - {call: [publish, t, 2, c1], returns: 1}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a0}, {topic: t, partition: 1, offset: 0, payload: b0}, {topic: t, partition: 2, offset: 0, payload: c0}]}
      - {call: [ack, t, g, m, 2, 0], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 1, payload: a1}, {topic: t, partition: 2, offset: 1, payload: c1}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 2, payload: a2}]}

  - id: poll-sees-what-was-published-after-an-empty-poll
    spec: [EB-12]
    why: after an empty poll, the next poll must find new records
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: poll-sees-what-was-published-behind-a-delivery
    spec: [EB-12]
    why: after the ack, the record that was published meanwhile is next
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: poll-order-does-not-depend-on-offsets-or-on-the-poll-before
    spec: [EB-12]
    why: poll always starts with the first partition
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, aa], returns: 1}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 0, offset: 1, payload: aa}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [retry, t, g, m, 0, 1], returns: true}
      - {call: [retry, t, g, m, 1, 0], returns: true}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 0, offset: 1, payload: aa}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 2, offset: 0, payload: c}]}

  - id: poll-of-topics-is-independent
    spec: [EB-12]
    why: a group with the same name in another topic has its own deliveries
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, u, 0, b], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [poll, u, g, m, 1], returns: [{topic: u, partition: 0, offset: 0, payload: b}]}
      - {call: [retry, u, g, m, 0, 0], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, u, g, m, 1], returns: [{topic: u, partition: 0, offset: 0, payload: b}]}

  - id: poll-after-an-empty-poll-sees-a-new-partition
    spec: [EB-12, EB-10]
    why: an empty poll says nothing about the partitions that its member gets later
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, b, 1], returns: []}
      - {call: [leave, t, g, a], returns: true}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}

  - id: poll-of-each-waiting-group-sees-a-new-record
    spec: [EB-12]
    why: several groups at the end of a partition all get its next record
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [poll, t, h, m, 1], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
