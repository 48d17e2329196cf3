# yaml-language-server: $schema=../../case.schema.json
# Groups ordered by key. The first letter of a payload from send is its key.
system: event
cases:
  - id: order-refuses-other-text
    spec: [EX-22]
    why: a call that fails has created no group
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g, Key], raises: invalid_argument}
      - {call: [join_with, t, g, m, {order: keys}], raises: invalid_argument}
      - {call: [groups, t], returns: []}

  - id: order-by-key-has-no-poll
    spec: [EX-22]
    why: an offset does not say which member took the record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [ack_many, t, g, m, [[0, 0]]], returns: [false]}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}

  - id: order-by-key-shares-a-partition-between-members
    spec: [EX-22]
    why: a join ends no delivery, and only the member that took a record settles it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [join_with, t, g, o, {order: key}], returns: []}
      - {call: [next_at, t, g, o, [[0, 1, ack, 0], [0, 1, keep, 0]], 64, 0], returns: {settled: [0, 0], records: [{topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0], [0, 1, keep, 0], [0, 1, ack, 0], [0, 1, ack, 0]], 0, 0], returns: {settled: [0, 1, 1, 0], records: []}}
      - {call: [next_at, t, g, o, [[0, 2, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: a2, attempt: 1, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}

  - id: order-by-key-leave-ends-only-its-deliveries
    spec: [EX-22, EX-05]
    why: the records come again with the same attempt, and still ahead of their keys
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join_with, t, g, o, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b1, attempt: 2, delivery: 3, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, o, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c1, attempt: 1, delivery: 4, attributes: {time: 5, key: c, headers: []}}]}}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, o, [[0, 4, keep, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 5, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b1, attempt: 2, delivery: 6, attributes: {time: 5, key: b, headers: []}}]}}

  - id: order-by-key-refuses-a-member-that-has-left
    spec: [EX-22, EX-01]
    why: it gets no record, although the group has no owners
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [leave, t, g, m], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], raises: invalid_argument}

  - id: order-by-key-has-no-hand-over
    spec: [EX-22, EX-20]
    why: no partition moves, so no time ends the delivery
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, o, {hand_over: 1, order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, o, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [], 64, 253402300799999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, o, [[0, 1, ack, 0]], 64, 0], returns: {settled: [1], records: []}}

  - id: order-by-key-holds-back-only-the-same-key
    spec: [EX-23, EX-24]
    why: records of one key come one after the other, and other keys pass them
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, a3, {time: 5, key: a}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, b2, {time: 5, key: b}], returns: {partition: 0, offset: 4}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 2, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 4, payload: b2, attempt: 1, delivery: 3, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: a2, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0], [0, 3, ack, 0]], 64, 0], returns: {settled: [1, 1], records: [{topic: t, partition: 0, offset: 3, payload: a3, attempt: 1, delivery: 5, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [wait_idle, t, g], raises: timed_out}
      - {call: [next_at, t, g, m, [[0, 5, ack, 0]], 64, 0], returns: {settled: [1], records: []}}
      - {call: [wait_idle, t, g], returns: null}

  - id: order-by-key-never-holds-back-a-record-without-a-key
    spec: [EX-23]
    why: the empty key is no key
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [send, t, v, {time: 5, key: ""}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, w, {time: 5, key: ""}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 3, payload: w, attempt: 1, delivery: 4, attributes: {time: 5, key: "", headers: []}}]}}

  - id: order-by-key-is-for-one-partition-and-group
    spec: [EX-23]
    why: each has a window of its own
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join_with, t, h, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 1, offset: 0, payload: a2, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, h, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 3, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 1, offset: 0, payload: a2, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}

  - id: order-by-key-goes-round-and-round-the-partitions
    spec: [EX-23, EX-02]
    why: a call begins after the partition of the member's last record, and a new member with partition 0
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join_with, t, g, o, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [publish, t, 1, e], returns: 0}
      - {call: [publish, t, 2, f], returns: 0}
      - {call: [publish, t, 2, g], returns: 1}
      - {call: [publish, t, 2, h], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, o, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [], 4, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: e, attempt: 1, delivery: 3}, {topic: t, partition: 2, offset: 0, payload: f, attempt: 1, delivery: 4}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 5}, {topic: t, partition: 2, offset: 1, payload: g, attempt: 1, delivery: 6}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 7}, {topic: t, partition: 2, offset: 2, payload: h, attempt: 1, delivery: 8}]}}

  - id: order-by-key-takes-from-64-partitions
    spec: [EX-23]
    why: the first and the last partition give their records
    new: [9]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [63, b]]], returns: [0, 0]}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 63, offset: 0, payload: b, attempt: 1, delivery: 2}]}}

  - id: order-by-key-chooses-among-fronts
    spec: [EX-23]
    why: first the back-offs that have ended, by their end and then by offset; then the lowest offset; then the log
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, d1, {time: 5, key: d}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, e1, {time: 5, key: e}], returns: {partition: 0, offset: 4}}
      - {call: [send, t, f1, {time: 5, key: f}], returns: {partition: 0, offset: 5}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 6}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 2, payload: c1, attempt: 1, delivery: 3, attributes: {time: 5, key: c, headers: []}}, {topic: t, partition: 0, offset: 3, payload: d1, attempt: 1, delivery: 4, attributes: {time: 5, key: d, headers: []}}, {topic: t, partition: 0, offset: 4, payload: e1, attempt: 1, delivery: 5, attributes: {time: 5, key: e, headers: []}}, {topic: t, partition: 0, offset: 5, payload: f1, attempt: 1, delivery: 6, attributes: {time: 5, key: f, headers: []}}]}}
      - {call: [send, t, g1, {time: 5, key: g}], returns: {partition: 0, offset: 7}}
      - {call: [next_at, t, g, m, [[0, 6, retry, 10], [0, 5, release, 20], [0, 4, retry, 20], [0, 3, retry, 21], [0, 2, release, 0], [0, 1, ack, 0]], 0, 0], returns: {settled: [1, 1, 1, 1, 1, 1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 20], returns: {settled: [], records: [{topic: t, partition: 0, offset: 5, payload: f1, attempt: 2, delivery: 7, attributes: {time: 5, key: f, headers: []}}, {topic: t, partition: 0, offset: 3, payload: d1, attempt: 2, delivery: 8, attributes: {time: 5, key: d, headers: []}}, {topic: t, partition: 0, offset: 4, payload: e1, attempt: 1, delivery: 9, attributes: {time: 5, key: e, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 10, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 6, payload: a2, attempt: 1, delivery: 11, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 7, payload: g1, attempt: 1, delivery: 12, attributes: {time: 5, key: g, headers: []}}]}}
      - {call: [next_at, t, g, m, [], 64, 21], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c1, attempt: 2, delivery: 13, attributes: {time: 5, key: c, headers: []}}]}}

  - id: order-by-key-frees-the-log
    spec: [EX-23, EB-14]
    why: the log and the window each hold capacity_per_partition records
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [publish, t, 0, x], returns: -1}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: []}}
      - {call: [publish, t, 0, x], returns: -1}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: a2, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 2, payload: b1, attempt: 1, delivery: 3, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [publish, t, 0, x], returns: 4}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 3, payload: c1, attempt: 1, delivery: 4, attributes: {time: 5, key: c, headers: []}}]}}

  - id: order-by-key-next-passes-any-number-of-records
    spec: [EX-23, EX-12]
    why: next repeats the call, also with a timeout of 0
    new: [9, {max_payload: 131072}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [send, t, {repeat: x, times: 131008}, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, {repeat: x, times: 131008}, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, {repeat: x, times: 131008}, {time: 5, key: a}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, {repeat: x, times: 131008}, {time: 5, key: a}], returns: {partition: 0, offset: 4}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 5}}
      - {call: [next, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 5, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}

  - id: order-by-key-rests-one-record
    spec: [EX-24, EX-19]
    why: each record has its own attempts and back-off, and its key waits until it is a dead letter
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 3, backoff: 100, order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, b2, {time: 5, key: b}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 2, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, fail, 0], [0, 2, ack, 0]], 64, 0], returns: {settled: [1, 1], records: [{topic: t, partition: 0, offset: 3, payload: b2, attempt: 1, delivery: 3, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 3, fail, 0]], 64, 50], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 99], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 4, fail, 0]], 64, 150], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 3, payload: b2, attempt: 2, delivery: 5, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [], 64, 349], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 64, 350], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 3, delivery: 6, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 6, fail, 0]], 64, 350], returns: {settled: [2], records: [{topic: t, partition: 0, offset: 1, payload: a2, attempt: 1, delivery: 7, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a1, attempt: 3, delivery: 6, attributes: {time: 5, key: a, headers: []}}, reason: "", member: m, time: 350}]}

  - id: order-by-key-wakes-next-at-the-end-of-a-rest
    spec: [EX-24, EX-12]
    why: the first back-off to end counts, in whichever partition it is
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [next, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next, t, g, m, [[0, 1, retry, 20], [1, 2, retry, 3600000]], 2, 60000], returns: {settled: [1, 1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 3}]}}

  - id: order-by-key-ignores-the-rest-of-ack-and-reject
    spec: [EX-24]
    why: the record that would back off is gone
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a3, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 100]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: a2, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 100]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: a3, attempt: 1, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}

  - id: order-by-key-ends-a-rest-when-the-record-is-taken
    spec: [EX-24]
    why: after a leave, the record does not back off again for an earlier time
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 100]], 64, 0], returns: {settled: [1], records: []}}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [], 64, 99], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}

  - id: order-by-key-keeps-a-record-without-room-for-its-dead-letter
    spec: [EX-24, EX-07]
    why: the record backs off for a second, and other keys go on
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, d1, {time: 5, key: d}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0], [0, 2, reject, 0]], 64, 0], returns: {settled: [1, 1], records: [{topic: t, partition: 0, offset: 2, payload: c1, attempt: 1, delivery: 3, attributes: {time: 5, key: c, headers: []}}, {topic: t, partition: 0, offset: 3, payload: d1, attempt: 1, delivery: 4, attributes: {time: 5, key: d, headers: []}}]}}
      - {call: [send, t, e1, {time: 5, key: e}], returns: {partition: 0, offset: 4}}
      - {call: [next_at, t, g, m, [[0, 3, reject, 0], [0, 4, ack, 0]], 64, 0], returns: {settled: [-1, 1], records: [{topic: t, partition: 0, offset: 4, payload: e1, attempt: 1, delivery: 5, attributes: {time: 5, key: e, headers: []}}]}}
      - {call: [next_at, t, g, m, [], 64, 999], returns: {settled: [], records: []}}
      - {call: [discard, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 64, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c1, attempt: 2, delivery: 6, attributes: {time: 5, key: c, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 6, reject, 0]], 64, 0], returns: {settled: [1], records: []}}

  - id: order-by-key-offers-dead-letters-before-the-log
    spec: [EX-24, EX-23]
    why: but after the heads that are already in the window
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0], [0, 2, release, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 3, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 3, payload: c1, attempt: 1, delivery: 5, attributes: {time: 5, key: c, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: a2, attempt: 1, delivery: 6, attributes: {time: 5, key: a, headers: []}}]}}

  - id: order-by-key-has-room-for-dead-letters-beside-the-capacity
    spec: [EX-24]
    why: a full window does not keep a dead letter out, and a dead letter does not fill the window
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 2}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: c1, attempt: 1, delivery: 4, attributes: {time: 5, key: c, headers: []}}]}}

  - id: order-by-key-seek-keeps-a-dead-letter-that-rests
    spec: [EX-24, EX-09]
    why: the dead letter comes again, but the record behind it does not
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 1], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 64, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 100]], 64, 1], returns: {settled: [1], records: []}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [next_at, t, g, m, [], 64, 101], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 64, 101], returns: {settled: [1], records: []}}

  - id: order-by-key-seeks-into-the-window
    spec: [EX-24, EX-09, EX-62]
    why: the topic keeps the records that the group has not settled
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [next_at, t, g, m, [[0, 1, keep, 0]], 64, 0], returns: {settled: [0], records: [{topic: t, partition: 0, offset: 1, payload: a2, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [seek, t, g, 0, 0], raises: invalid_argument}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [wait_idle, t, g], returns: null}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 64, 0], returns: {settled: [0], records: []}}

  - id: order-by-key-counts-the-window-for-max-bytes
    spec: [EX-24, OP-03]
    why: the record counts 33 bytes in the log, which the group h retains, and 33 in the window
    new: [9, {max_bytes: 67}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [create_group, t, h], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [seek, t, h, 0, 1], returns: true}
      - {call: [publish, t, 0, v], returns: 2}
      - {call: [publish, t, 0, w], returns: -1}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [publish, t, 0, w], returns: -1}
      - {call: [delete_group, t, g], returns: true}
      - {call: [publish, t, 0, w], returns: 3}

  - id: order-by-key-frees-the-bytes-of-a-window
    spec: [EX-24, OP-03]
    why: after an acknowledged dead letter and a seek, the broker has room for three records of 33 bytes again
    new: [9, {max_bytes: 67}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 3}]}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, x], returns: 0}
      - {call: [publish, u, 0, x], returns: 1}
      - {call: [publish, u, 0, x], returns: 2}
      - {call: [publish, u, 0, x], returns: -1}

  - id: order-by-key-frees-the-bytes-of-a-deleted-group
    spec: [EX-24, OP-03]
    why: a dead letter in the window ends with its group
    new: [9, {max_bytes: 67}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [delete_group, t, g], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, x], returns: 0}
      - {call: [publish, u, 0, x], returns: 1}
      - {call: [publish, u, 0, x], returns: 2}
      - {call: [publish, u, 0, x], returns: -1}

  - id: order-by-key-window-retains-its-partition
    spec: [EX-24, OP-03]
    why: in a full broker, only a partition with an empty log and empty windows has room
    new: [9, {max_bytes: 33}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [publish, t, 1, z], returns: 0}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, v], returns: 1}

  - id: order-by-key-describes-its-window
    spec: [EX-25]
    why: committed stays at the oldest unsettled record, and since is the time of the oldest delivery
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, d1, {time: 5, key: d}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [], 2, 20], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 2, payload: c1, attempt: 1, delivery: 3, attributes: {time: 5, key: c, headers: []}}]}}
      - {call: [describe, t], returns: {partitions: [{earliest: 3, next: 4, retained: 1}], groups: [{name: g, members: [m], partitions: [{owner: null, committed: 0, lag: 4, attempts: 0, dead_letters: 0, in_flight: true, since: 10}]}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 100], [0, 2, ack, 0]], 0, 20], returns: {settled: [1, 1], records: []}}
      - {call: [describe, t], returns: {partitions: [{earliest: 3, next: 4, retained: 1}], groups: [{name: g, members: [m], partitions: [{owner: null, committed: 0, lag: 3, attempts: 1, dead_letters: 0, in_flight: true, since: 20}]}]}}
      - {call: [next_at, t, g, m, [[0, 3, reject, 0]], 0, 20], returns: {settled: [1], records: []}}
      - {call: [describe, t], returns: {partitions: [{earliest: 3, next: 4, retained: 1}], groups: [{name: g, members: [m], partitions: [{owner: null, committed: 0, lag: 2, attempts: 1, dead_letters: 1, in_flight: false, since: 0}]}]}}
      - {call: [next_at, t, g, m, [], 1, 120], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 0, 120], returns: {settled: [1], records: []}}
      - {call: [describe, t], returns: {partitions: [{earliest: 3, next: 4, retained: 1}], groups: [{name: g, members: [m], partitions: [{owner: null, committed: 3, lag: 1, attempts: 0, dead_letters: 1, in_flight: false, since: 0}]}]}}
      - {call: [redeliver, t, g, [3]], returns: 1}
      - {call: [describe, t], returns: {partitions: [{earliest: 3, next: 4, retained: 1}], groups: [{name: g, members: [m], partitions: [{owner: null, committed: 3, lag: 2, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}]}}
      - {call: [next_at, t, g, m, [], 1, 130], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c1, attempt: 1, delivery: 5, attributes: {time: 5, key: c, headers: []}}]}}
      - {call: [describe, t], returns: {partitions: [{earliest: 3, next: 4, retained: 1}], groups: [{name: g, members: [m], partitions: [{owner: null, committed: 3, lag: 2, attempts: 0, dead_letters: 0, in_flight: true, since: 130}]}]}}

  - id: order-by-key-describes-a-record-behind-a-dead-letter
    spec: [EX-25]
    why: the record that is held back is the first that is open, and the dead letter counts until it is acknowledged
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 1], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 64, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 64, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: b1, attempt: 1, delivery: 3, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 3, retry, 100]], 0, 1], returns: {settled: [1], records: []}}
      - {call: [describe, t], returns: {partitions: [{earliest: 3, next: 3, retained: 0}], groups: [{name: g, members: [m], partitions: [{owner: null, committed: 1, lag: 3, attempts: 0, dead_letters: 0, in_flight: true, since: 1}]}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 1], returns: {settled: [1], records: []}}
      - {call: [describe, t], returns: {partitions: [{earliest: 3, next: 3, retained: 0}], groups: [{name: g, members: [m], partitions: [{owner: null, committed: 1, lag: 2, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}]}}

  - id: window-counts-only-fronts-without-a-rest
    spec: [EX-23]
    why: records in a back-off do not keep the others out, and they come again although the window is full
    new: [2000, {kafka_limits: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [{for: i, from: 0, to: 1023, each: [[0, x]]}]], returns: [{for: i, from: 0, to: 1023, each: [$(i)]}]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [1024, 1025]}
      - for: j
        from: 0
        to: 15
        each:
          - call: [next_at, t, g, m, [], 64, 5]
            returns:
              settled: []
              records: [{for: i, from: $(64*j), to: $(64*j+63), each: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1)}]}]
      - {call: [next_at, t, g, m, [], 64, 5], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 1000]], 64, 5], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1024, payload: a, attempt: 1, delivery: 1025}]}}
      - {call: [next_at, t, g, m, [], 64, 1005], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 1026}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 64, 1005], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [[0, 3, release, 1000]], 64, 1005], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1025, payload: b, attempt: 1, delivery: 1027}]}}
