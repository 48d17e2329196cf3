# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: topic-unknown-is-invalid-for-every-operation
    spec: [EB-03, EB-04]
    why: only create accepts a topic that does not exist
    new: [2]
    steps:
      - {call: [join, t, g, m], raises: invalid_argument}
      - {call: [leave, t, g, m], raises: invalid_argument}
      - {call: [publish, t, 0, x], raises: invalid_argument}
      - {call: [poll, t, g, m, 1], raises: invalid_argument}
      - {call: [ack, t, g, m, 0, 0], raises: invalid_argument}
      - {call: [retry, t, g, m, 0, 0], raises: invalid_argument}
      - {call: [create, t, 1], returns: true}
      - {call: [leave, t, g, m], returns: false}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 0, 0], returns: false}

  - id: topic-records-do-not-mix
    spec: [EB-05, EB-16]
    why: each topic has its own records
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, of-t], returns: 0}
      - {call: [publish, u, 0, of-u], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [poll, u, g, m, 1], returns: [{topic: u, partition: 0, offset: 0, payload: of-u}]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: of-t}]}
      - {call: [ack, u, g, m, 0, 0], returns: true}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: of-t}]}

  - id: topic-of-another-case-is-another-topic
    spec: [EB-20]
    why: topics with names in another case share nothing
    new: [1]
    steps:
      - {call: [create, orders, 1], returns: true}
      - {call: [create, Orders, 1], returns: true}
      - {call: [publish, orders, 0, small], returns: 0}
      - {call: [publish, Orders, 0, large], returns: 0}
      - {call: [join, orders, g, m], returns: [0]}
      - {call: [poll, Orders, g, m, 1], returns: []}
      - {call: [join, Orders, g, m], returns: [0]}
      - {call: [poll, Orders, g, m, 1], returns: [{topic: Orders, partition: 0, offset: 0, payload: large}]}
      - {call: [poll, orders, g, m, 1], returns: [{topic: orders, partition: 0, offset: 0, payload: small}]}
      - {call: [ack, Orders, g, m, 0, 0], returns: true}
      - {call: [publish, Orders, 0, larger], returns: 1}
      - {call: [publish, orders, 0, smaller], returns: -1}

  - id: topics-of-different-widths
    spec: [EB-08]
    why: the same members share out the partitions of each topic
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [create, u, 5], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, u, g, a], returns: [0, 1, 2, 3, 4]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [join, u, g, b], returns: [1, 3]}
      - {call: [publish, u, 4, x], returns: 0}
      - {call: [publish, t, 4, x], raises: invalid_argument}
      - {call: [poll, u, g, a, 5], returns: [{topic: u, partition: 4, offset: 0, payload: x}]}

  - id: record-carries-topic-partition-offset-and-payload
    spec: [EB-16]
    why: each field has the value from publish
    new: [4]
    steps:
      - {call: [create, orders, 3], returns: true}
      - {call: [create, refunds, 3], returns: true}
      - {call: [publish, orders, 2, a], returns: 0}
      - {call: [publish, orders, 2, b], returns: 1}
      - {call: [publish, refunds, 1, c], returns: 0}
      - {call: [join, orders, g, m], returns: [0, 1, 2]}
      - {call: [join, refunds, g, m], returns: [0, 1, 2]}
      - {call: [poll, orders, g, m, 3], returns: [{topic: orders, partition: 2, offset: 0, payload: a}]}
      - {call: [ack, orders, g, m, 2, 0], returns: true}
      - {call: [poll, orders, g, m, 3], returns: [{topic: orders, partition: 2, offset: 1, payload: b}]}
      - {call: [poll, refunds, g, m, 3], returns: [{topic: refunds, partition: 1, offset: 0, payload: c}]}

  - id: record-keeps-its-payload-while-others-come-and-go
    spec: [EB-16, EB-13]
    why: a record is the same after a retry, even if others were removed
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, kept], returns: 0}
      - {call: [publish, t, 1, x0], returns: 0}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: kept}, {topic: t, partition: 1, offset: 0, payload: x0}]}
      - {call: [ack, t, g, m, 1, 0], returns: true}
      - {call: [publish, t, 1, x1], returns: 1}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 1, offset: 1, payload: x1}]}
      - {call: [ack, t, g, m, 1, 1], returns: true}
      - {call: [publish, t, 1, x2], returns: 2}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 1, offset: 2, payload: x2}]}
      - {call: [ack, t, g, m, 1, 2], returns: true}
      - {call: [publish, t, 1, x3], returns: 3}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 1, offset: 3, payload: x3}]}
      - {call: [ack, t, g, m, 1, 3], returns: true}
      - {call: [publish, t, 1, x4], returns: 4}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 1, offset: 4, payload: x4}]}
      - {call: [ack, t, g, m, 1, 4], returns: true}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: kept}]}

  - id: topic-unknown-stays-unknown-after-another-topic
    spec: [EB-03]
    why: an unknown topic is refused each time, whichever topic was used last
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, u, 0, b], raises: invalid_argument}
      - {call: [publish, u, 0, b], raises: invalid_argument}
