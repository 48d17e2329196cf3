# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: batch-ack-commits-every-delivery
    spec: [EB-17, EB-13]
    why: each item must have the effect of a single ack
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c], [0, d], [2, e]]], returns: [0, 0, 0, 1, 1]}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}, {topic: t, partition: 2, offset: 0, payload: c}]}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0], [2, 0]]], returns: [true, true, true]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 1, payload: d}, {topic: t, partition: 2, offset: 1, payload: e}]}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0], [2, 0]]], returns: [false, false, false]}

  - id: batch-ack-partitions-in-any-order
    spec: [EB-17, EB-13]
    why: the results are in the order of the items, not of the partitions
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack_many, t, g, m, [[2, 0], [1, 0], [0, 0]]], returns: [false, true, true]}
      - {call: [poll, t, g, m, 64], returns: []}

  - id: batch-ack-the-same-twice
    spec: [EB-17, EB-13]
    why: the first item ends the delivery, so the second one returns false
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b], [0, c]]], returns: [0, 0, 1]}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack_many, t, g, m, [[0, 0], [0, 0], [1, 0], [0, 0]]], returns: [true, false, true, false]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 1, payload: c}]}

  - id: batch-ack-of-the-offset-behind-the-delivery-is-false
    spec: [EB-17, EB-13]
    why: the next record needs a poll, even if the batch acknowledges the one before it
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack_many, t, g, m, [[0, 0], [0, 1]]], returns: [true, false]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}

  - id: batch-ack-takes-the-positions-in-turn
    spec: [EB-17, EB-13]
    why: an item must not depend on later items
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack_many, t, g, m, [[0, 1], [0, 0]]], returns: [false, true]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: batch-ack-false-ones-stop-nothing
    spec: [EB-17, EB-13]
    why: items after one that returns false are still acknowledged
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish_many, t, [[0, a], [2, c]]], returns: [0, 0]}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 2, offset: 0, payload: c}]}
      - {call: [ack_many, t, g, m, [[1, 0], [0, 7], [0, 0], [2, 1], [2, 0]]], returns: [false, false, true, false, true]}
      - {call: [poll, t, g, m, 64], returns: []}

  - id: batch-ack-of-no-positions
    spec: [EB-17]
    why: an empty batch returns an empty list and ends no delivery
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack_many, t, g, m, []], returns: []}
      - {call: [ack_many, t, g, stranger, []], returns: []}
      - {call: [ack_many, t, absent, m, []], returns: []}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: batch-ack-by-an-absent-group-is-false
    spec: [EB-17, EB-06]
    why: ack_many must not create the group, because it would hold back records
    needs: [batch]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [ack_many, t, ghost, m, [[0, 0], [0, 1]]], returns: [false, false]}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack_many, t, g, m, [[0, 0]]], returns: [true]}
      - {call: [publish, t, 0, b], returns: 1}

  - id: batch-ack-by-an-absent-member-is-false
    spec: [EB-17, EB-06]
    why: ack_many must not add the member to the group
    needs: [batch]
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack_many, t, g, a, [[0, 0], [1, 0]]], returns: [false, false]}
      - {call: [poll, t, g, a, 64], returns: []}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0]]], returns: [true, true]}

  - id: batch-ack-of-partitions-of-another-member-is-false
    spec: [EB-17, EB-13]
    why: only the owner can acknowledge, and its deliveries stay in flight
    needs: [batch]
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2]}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [publish_many, t, [[0, x], [1, v], [2, z]]], returns: [0, 0, 0]}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 0, payload: x}, {topic: t, partition: 2, offset: 0, payload: z}]}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 1, offset: 0, payload: v}]}
      - {call: [ack_many, t, g, b, [[0, 0], [1, 0], [2, 0]]], returns: [false, true, false]}
      - {call: [ack_many, t, g, a, [[0, 0], [1, 0], [2, 0]]], returns: [true, false, true]}

  - id: batch-ack-goes-for-one-group
    spec: [EB-17, EB-13]
    why: another group has its own deliveries, even for a member with the same name
    needs: [batch]
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish_many, t, [[0, x], [1, v]]], returns: [0, 0]}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: x}, {topic: t, partition: 1, offset: 0, payload: v}]}
      - {call: [ack_many, t, h, m, [[0, 0], [1, 0]]], returns: [false, false]}
      - {call: [poll, t, h, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: x}, {topic: t, partition: 1, offset: 0, payload: v}]}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0]]], returns: [true, true]}
      - {call: [ack_many, t, h, m, [[1, 0], [0, 0]]], returns: [true, true]}

  - id: batch-ack-is-judged-for-strangers-too
    spec: [EB-17, EB-13]
    why: the items are validated before the group and the member are looked up
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [ack_many, t, absent, m, [[2, 0]]], raises: invalid_argument}
      - {call: [ack_many, t, absent, m, [[0, -1]]], raises: invalid_argument}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [ack_many, t, g, stranger, [[0, 0], [2, 0]]], raises: invalid_argument}
      - {call: [ack_many, t, g, stranger, [[0, 0]]], returns: [false]}

  - id: batch-ack-in-an-unknown-topic-is-invalid
    spec: [EB-17, EB-03]
    why: an unknown topic is an error, even if the batch is empty
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [ack_many, u, g, m, [[0, 0]]], raises: invalid_argument}
      - {call: [ack_many, u, g, m, []], raises: invalid_argument}
      - {call: [create, u, 1], returns: true}
      - {call: [ack_many, u, g, m, [[0, 0]]], returns: [false]}

  - id: batch-ack-offsets-are-not-cut
    spec: [EB-17]
    why: offsets must not be cut to 32 bits
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack_many, t, g, m, [[0, 4294967296], [1, 9223372036854775807]]], returns: [false, false]}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0]]], returns: [true, true]}

  - id: batch-ack-partitions-are-not-cut
    spec: [EB-17]
    why: partitions must not be cut to 32 bits
    needs: [long_integers, batch]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack_many, t, g, m, [[1, 0], [4294967296, 0]]], raises: invalid_argument}
      - {call: [ack_many, t, g, m, [[9223372036854775807, 0]]], raises: invalid_argument}
      - {call: [ack_many, t, g, m, [[-4294967296, 0]]], raises: invalid_argument}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0]]], returns: [true, true]}

  - id: batch-ack-after-a-rebalance
    spec: [EB-17, EB-10]
    why: only deliveries of partitions that stayed with the member can be acknowledged
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, a], returns: [0, 1, 2, 3]}
      - {call: [publish_many, t, [[0, w], [1, x], [2, v], [3, z]]], returns: [0, 0, 0, 0]}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 0, payload: w}, {topic: t, partition: 1, offset: 0, payload: x}, {topic: t, partition: 2, offset: 0, payload: v}, {topic: t, partition: 3, offset: 0, payload: z}]}
      - {call: [join, t, g, b], returns: [1, 3]}
      - {call: [ack_many, t, g, a, [[0, 0], [1, 0], [2, 0], [3, 0]]], returns: [true, false, true, false]}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 1, offset: 0, payload: x}, {topic: t, partition: 3, offset: 0, payload: z}]}

  - id: batch-ack-after-a-retry-is-false
    spec: [EB-17, EB-13]
    why: retry has ended the delivery
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0]]], returns: [false, true]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: batch-ack-frees-room-when-the-last-group-acknowledges
    spec: [EB-17, EB-14]
    why: a record stays until all groups have acknowledged it
    needs: [batch]
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [poll, t, h, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0]]], returns: [true, true]}
      - {call: [publish_many, t, [[0, c], [1, d]]], returns: [-1, -1]}
      - {call: [ack_many, t, h, m, [[1, 0]]], returns: [true]}
      - {call: [publish_many, t, [[0, c], [1, d]]], returns: [-1, 1]}
      - {call: [ack_many, t, h, m, [[0, 0]]], returns: [true]}
      - {call: [publish_many, t, [[0, e], [1, f]]], returns: [1, -1]}

  - id: batch-ack-all-64-partitions
    spec: [EB-17, EB-12]
    why: one call can acknowledge a poll of all partitions
    needs: [batch]
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 58, 59, 60, 61, 62, 63]}
      - {call: [publish_many, t, [[0, x], [1, x], [2, x], [3, x], [4, x], [5, x], [6, x], [7, x], [8, x], [9, x], [10, x], [11, x], [12, x], [13, x], [14, x], [15, x], [16, x], [17, x], [18, x], [19, x], [20, x], [21, x], [22, x], [23, x], [24, x], [25, x], [26, x], [27, x], [28, x], [29, x], [30, x], [31, x], [32, x], [33, x], [34, x], [35, x], [36, x], [37, x], [38, x], [39, x], [40, x], [41, x], [42, x], [43, x], [44, x], [45, x], [46, x], [47, x], [48, x], [49, x], [50, x], [51, x], [52, x], [53, x], [54, x], [55, x], [56, x], [57, x], [58, x], [59, x], [60, x], [61, x], [62, x], [63, x]]], returns: [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: x}, {topic: t, partition: 1, offset: 0, payload: x}, {topic: t, partition: 2, offset: 0, payload: x}, {topic: t, partition: 3, offset: 0, payload: x}, {topic: t, partition: 4, offset: 0, payload: x}, {topic: t, partition: 5, offset: 0, payload: x}, {topic: t, partition: 6, offset: 0, payload: x}, {topic: t, partition: 7, offset: 0, payload: x}, {topic: t, partition: 8, offset: 0, payload: x}, {topic: t, partition: 9, offset: 0, payload: x}, {topic: t, partition: 10, offset: 0, payload: x}, {topic: t, partition: 11, offset: 0, payload: x}, {topic: t, partition: 12, offset: 0, payload: x}, {topic: t, partition: 13, offset: 0, payload: x}, {topic: t, partition: 14, offset: 0, payload: x}, {topic: t, partition: 15, offset: 0, payload: x}, {topic: t, partition: 16, offset: 0, payload: x}, {topic: t, partition: 17, offset: 0, payload: x}, {topic: t, partition: 18, offset: 0, payload: x}, {topic: t, partition: 19, offset: 0, payload: x}, {topic: t, partition: 20, offset: 0, payload: x}, {topic: t, partition: 21, offset: 0, payload: x}, {topic: t, partition: 22, offset: 0, payload: x}, {topic: t, partition: 23, offset: 0, payload: x}, {topic: t, partition: 24, offset: 0, payload: x}, {topic: t, partition: 25, offset: 0, payload: x}, {topic: t, partition: 26, offset: 0, payload: x}, {topic: t, partition: 27, offset: 0, payload: x}, {topic: t, partition: 28, offset: 0, payload: x}, {topic: t, partition: 29, offset: 0, payload: x}, {topic: t, partition: 30, offset: 0, payload: x}, {topic: t, partition: 31, offset: 0, payload: x}, {topic: t, partition: 32, offset: 0, payload: x}, {topic: t, partition: 33, offset: 0, payload: x}, {topic: t, partition: 34, offset: 0, payload: x}, {topic: t, partition: 35, offset: 0, payload: x}, {topic: t, partition: 36, offset: 0, payload: x}, {topic: t, partition: 37, offset: 0, payload: x}, {topic: t, partition: 38, offset: 0, payload: x}, {topic: t, partition: 39, offset: 0, payload: x}, {topic: t, partition: 40, offset: 0, payload: x}, {topic: t, partition: 41, offset: 0, payload: x}, {topic: t, partition: 42, offset: 0, payload: x}, {topic: t, partition: 43, offset: 0, payload: x}, {topic: t, partition: 44, offset: 0, payload: x}, {topic: t, partition: 45, offset: 0, payload: x}, {topic: t, partition: 46, offset: 0, payload: x}, {topic: t, partition: 47, offset: 0, payload: x}, {topic: t, partition: 48, offset: 0, payload: x}, {topic: t, partition: 49, offset: 0, payload: x}, {topic: t, partition: 50, offset: 0, payload: x}, {topic: t, partition: 51, offset: 0, payload: x}, {topic: t, partition: 52, offset: 0, payload: x}, {topic: t, partition: 53, offset: 0, payload: x}, {topic: t, partition: 54, offset: 0, payload: x}, {topic: t, partition: 55, offset: 0, payload: x}, {topic: t, partition: 56, offset: 0, payload: x}, {topic: t, partition: 57, offset: 0, payload: x}, {topic: t, partition: 58, offset: 0, payload: x}, {topic: t, partition: 59, offset: 0, payload: x}, {topic: t, partition: 60, offset: 0, payload: x}, {topic: t, partition: 61, offset: 0, payload: x}, {topic: t, partition: 62, offset: 0, payload: x}, {topic: t, partition: 63, offset: 0, payload: x}]}
      - {call: [ack_many, t, g, m, [[63, 0], [62, 0], [61, 0], [60, 0], [59, 0], [58, 0], [57, 0], [56, 0], [55, 0], [54, 0], [53, 0], [52, 0], [51, 0], [50, 0], [49, 0], [48, 0], [47, 0], [46, 0], [45, 0], [44, 0], [43, 0], [42, 0], [41, 0], [40, 0], [39, 0], [38, 0], [37, 0], [36, 0], [35, 0], [34, 0], [33, 0], [32, 0], [31, 0], [30, 0], [29, 0], [28, 0], [27, 0], [26, 0], [25, 0], [24, 0], [23, 0], [22, 0], [21, 0], [20, 0], [19, 0], [18, 0], [17, 0], [16, 0], [15, 0], [14, 0], [13, 0], [12, 0], [11, 0], [10, 0], [9, 0], [8, 0], [7, 0], [6, 0], [5, 0], [4, 0], [3, 0], [2, 0], [1, 0], [0, 0]]], returns: [true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true, true]}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [publish_many, t, [[0, v], [63, z]]], returns: [1, 1]}

  - id: batch-ack-1024-positions
    spec: [EB-17]
    why: a batch can have 1,024 items
    needs: [batch]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack_many, t, g, m, [[1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [1, 0], [0, 0]]], returns: [true, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, false, true]}
