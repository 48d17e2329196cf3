# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: create-makes-a-topic-once
    spec: [EB-02]
    why: the second call returns false
    new: [2]
    steps:
      - {call: [create, orders, 2], returns: true}
      - {call: [create, orders, 2], returns: false}
      - {call: [create, orders, 2], returns: false}
      - {call: [create, other, 2], returns: true}

  - id: create-64-partitions
    spec: [EB-02]
    why: the largest number of partitions is valid, and the last one works
    new: [2]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [publish, t, 63, a], returns: 0}
      - {call: [publish, t, 64, b], raises: invalid_argument}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 58, 59, 60, 61, 62, 63]}

  - id: create-duplicate-with-another-count-is-false
    spec: [EB-02]
    why: a second create must not change the number of partitions
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [create, t, 5], returns: false}
      - {call: [create, t, 1], returns: false}
      - {call: [publish, t, 2, x], raises: invalid_argument}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [join, t, g, m], returns: [0, 1]}

  - id: create-duplicate-with-a-count-out-of-range-is-invalid
    spec: [EB-02, EB-04]
    why: the count is validated before the topic is looked up
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [create, t, 0], raises: invalid_argument}
      - {call: [create, t, 65], raises: invalid_argument}

  - id: create-duplicate-keeps-records
    spec: [EB-02]
    why: a second create must not remove records or restart offsets
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create, t, 1], returns: false}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: create-duplicate-keeps-groups-and-members
    spec: [EB-02]
    why: a second create must not remove groups
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [create, t, 2], returns: false}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 0, payload: x}]}

  - id: create-duplicate-keeps-a-delivery-in-flight
    spec: [EB-02]
    why: a second create must not end a delivery
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [create, t, 1], returns: false}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: create-duplicate-keeps-progress
    spec: [EB-02]
    why: a second create must not move a group back
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [create, t, 1], returns: false}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: create-names-differ-by-case
    spec: [EB-20, EB-02]
    why: Orders, orders and ORDERS are three topics
    new: [2]
    steps:
      - {call: [create, orders, 1], returns: true}
      - {call: [create, Orders, 2], returns: true}
      - {call: [create, ORDERS, 3], returns: true}
      - {call: [create, orders, 1], returns: false}
      - {call: [join, orders, g, m], returns: [0]}
      - {call: [join, Orders, g, m], returns: [0, 1]}
      - {call: [join, ORDERS, g, m], returns: [0, 1, 2]}

  - id: create-names-that-begin-alike-are-different-topics
    spec: [EB-02]
    why: topics are found by their whole name
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, tt, 2], returns: true}
      - {call: [create, t-, 3], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, tt, g, m], returns: [0, 1]}
      - {call: [join, t-, g, m], returns: [0, 1, 2]}
      - {call: [publish, ttt, 0, x], raises: invalid_argument}

  - id: identifier-of-the-whole-alphabet
    spec: [EB-20]
    why: a name can have 64 characters and every letter, digit, _ and -
    new: [2]
    steps:
      - {call: [create, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, 2], returns: true}
      - {call: [join, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-], returns: [0, 1]}
      - {call: [publish, ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-, 1, x], returns: 0}

  - id: identifier-of-65-characters-is-invalid
    spec: [EB-20]
    why: the name of a topic, group or member has at most 64 characters
    new: [1]
    steps:
      - {call: [create, {repeat: t, times: 65}, 1], raises: invalid_argument}
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, {repeat: g, times: 65}, m], raises: invalid_argument}
      - {call: [join, t, g, {repeat: m, times: 65}], raises: invalid_argument}

  - id: identifier-that-folds-to-ascii-is-invalid
    spec: [EB-20]
    why: a pattern that ignores case takes the Kelvin sign for k, and the long s for s
    new: [1]
    steps:
      - {call: [create, "\u212a", 1], raises: invalid_argument}
      - {call: [create, "\u017f", 1], raises: invalid_argument}
      - {call: [create, k, 1], returns: true}
