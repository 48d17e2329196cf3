# yaml-language-server: $schema=../../case.schema.json
# The records that a group works on, as inspect counts them.
system: event
cases:
  - id: inspect-counts-the-records-of-partitions
    spec: [EX-29]
    why: a record is retrying from its first failure until it is settled, also in flight
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [publish, t, 2, d], returns: 0}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: c, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: d, attempt: 1, delivery: 3}]}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 3, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0], [1, 2, retry, 100], [2, 3, release, 0]], 0, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 2, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 4}]}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 1, retrying: 2, held_back: 0}]}}
      - {call: [next_at, t, g, m, [[0, 4, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 1, held_back: 0}]}}

  - id: inspect-counts-the-records-of-keys
    spec: [EX-29, EX-23]
    why: the numbers are sums over the partitions, and each group has its own
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [create_group, t, h, key], returns: true}
      - {call: [send, t, a1, {time: 5, key: a, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a3, {time: 5, key: a, partition: 0}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, b1, {time: 5, key: b, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b2, {time: 5, key: b, partition: 1}], returns: {partition: 1, offset: 1}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 0, held_back: 0}, {name: h, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 1, offset: 0, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 2, retrying: 0, held_back: 3}, {name: h, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0], [1, 2, retry, 100]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 2, held_back: 3}, {name: h, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 1, retrying: 2, held_back: 3}, {name: h, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 1, held_back: 2}, {name: h, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}

  - id: inspect-counts-a-record-without-a-key
    spec: [EX-29, EX-23]
    why: it is never held back, and counts once after two failures
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 1, held_back: 0}]}}

  - id: inspect-counts-a-dead-letter-that-fails-again
    spec: [EX-29, EX-08]
    why: its attempts count from 1 again
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 64, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 100]], 64, 0], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 1, held_back: 0}]}}

  - id: inspect-counts-a-record-once-however-often-it-fails
    spec: [EX-29]
    why: this also holds for a dead letter that is offered again
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, retry, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 1, held_back: 0}]}}

  - id: inspect-shows-the-earliest-delayed-record
    spec: [EX-29, EX-27]
    why: next_due may come from any partition, and inspect publishes nothing
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send, t, a, {time: 5, partition: 0, not_before: 253402300799999}], returns: {partition: 0, offset: -2}}
      - {call: [inspect, t], returns: {delayed: 1, next_due: 253402300799999, groups: []}}
      - {call: [send, t, b, {time: 5, partition: 1, not_before: 200}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, c, {time: 5, partition: 0, not_before: 300}], returns: {partition: 0, offset: -2}}
      - {call: [inspect, t], returns: {delayed: 3, next_due: 200, groups: []}}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [inspect, t], returns: {delayed: 2, next_due: 300, groups: [{name: g, order: partition, in_flight: 1, retrying: 0, held_back: 0}]}}

  - id: redelivery-takes-the-turn-of-its-head
    spec: [EX-24, EX-29]
    why: the head was in flight and then backed off, and it keeps its attempts; a later redelivery passes it, too
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {for: i, from: 0, to: 3, each: [{call: [send, t, x, {time: 5, key: a}], returns: {partition: 0, offset: $(i)}}]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [[0, 3, retry, 10]], 9, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: []}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 1, retrying: 1, held_back: 3}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 5, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 5, ack, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: x, attempt: 2, delivery: 6, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 6, ack, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 3, payload: x, attempt: 1, delivery: 7, attributes: {time: 5, key: a, headers: []}}]}}

  - id: order-by-key-holds-back-256-records-in-a-call
    spec: [EX-23, EX-29]
    why: one call cannot take long, and the next one goes on
    new: [300]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {for: i, from: 1, to: 256, each: [{call: [send, t, a, {time: 5, key: a}], returns: {partition: 0, offset: $(i)}}]}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 257}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 1, retrying: 0, held_back: 256}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 257, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}

  - id: order-by-key-is-fixed-by-create-group
    spec: [EX-22, EX-18, EX-29]
    why: a missing or empty order is the group's order, but join must not enter the group
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g, key], returns: true}
      - {call: [create_group, t, g, key], returns: false}
      - {call: [create_group, t, g, partition], raises: invalid_argument}
      - {call: [create_group, t, g, ""], returns: false}
      - {call: [create_group, t, g], returns: false}
      - {call: [join, t, g, m], raises: invalid_argument}
      - {call: [join_with, t, g, m, {max_attempts: 1}], returns: []}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], raises: invalid_argument}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 0, retained: 0}], groups: [{name: g, members: [], partitions: [{owner: null, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}]}}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join, t, g, m], returns: []}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, m], raises: invalid_argument}
      - {call: [delete_group, t, g], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}]}}

  - id: order-by-partition-is-the-default
    spec: [EX-22, EX-18, EX-19, EX-29]
    why: the three ways to write it are the same order
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [create_group, t, h, ""], returns: true}
      - {call: [create_group, t, h, partition], returns: false}
      - {call: [create_group, t, h], returns: false}
      - {call: [join_with, t, h, m, {order: ""}], returns: [0]}
      - {call: [join_with, t, i, m, {order: partition}], returns: [0]}
      - {call: [create_group, t, g, key], raises: invalid_argument}
      - {call: [join_with, t, g, a, {order: key}], raises: invalid_argument}
      - {call: [leave, t, g, a], returns: false}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}, {name: h, order: partition, in_flight: 0, retrying: 0, held_back: 0}, {name: i, order: partition, in_flight: 0, retrying: 0, held_back: 0}]}}

  - id: order-by-key-takes-from-the-log-only-what-it-needs
    spec: [EX-23, EX-29]
    why: no record enters the window after the last one of a call
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, b2, {time: 5, key: b}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 0, 0], returns: {settled: [], records: []}}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 4, retained: 4}], groups: [{name: g, members: [m], partitions: [{owner: null, committed: 0, lag: 4, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}]}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 1, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 2, retrying: 0, held_back: 1}]}}
      - {call: [describe, t], returns: {partitions: [{earliest: 3, next: 4, retained: 1}], groups: [{name: g, members: [m], partitions: [{owner: null, committed: 0, lag: 4, attempts: 0, dead_letters: 0, in_flight: true, since: 0}]}]}}

  - id: order-by-key-holds-back-262144-bytes-in-a-call
    spec: [EX-23, EX-29]
    why: each large record counts 64 bytes and its payload; a call goes on only below the limit
    new: [9, {max_payload: 131072}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, {repeat: x, times: 131008}, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, {repeat: x, times: 131008}, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, {repeat: x, times: 131008}, {time: 5, key: b}], returns: {partition: 0, offset: 4}}
      - {call: [send, t, {repeat: x, times: 131007}, {time: 5, key: b}], returns: {partition: 0, offset: 5}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 6}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 1, retrying: 0, held_back: 2}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 3, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 6, payload: c1, attempt: 1, delivery: 3, attributes: {time: 5, key: c, headers: []}}]}}

  - id: order-by-key-puts-dead-letters-behind-the-front
    spec: [EX-24, EX-08, EX-29]
    why: they keep their order, ahead of the records that are held back
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a3, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, a4, {time: 5, key: a}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: a2, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: a3, attempt: 1, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [redeliver, t, g, [1, 2]], returns: 2}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: []}}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 1, retrying: 0, held_back: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 4, retry, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 5, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 5, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: a2, attempt: 1, delivery: 6, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 6, reject, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 3, payload: a4, attempt: 1, delivery: 7, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 1, payload: a2, attempt: 1, delivery: 6, attributes: {time: 5, key: a, headers: []}}]}

  - id: order-by-key-seek-empties-the-window
    spec: [EX-24, EX-09, EX-29]
    why: deliveries, attempts and back-offs end, but a dead letter stays in flight; the group h retains the records
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [create_group, t, h], returns: true}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, c2, {time: 5, key: c}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 2, payload: c1, attempt: 1, delivery: 3, attributes: {time: 5, key: c, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0], [0, 2, retry, 100]], 64, 0], returns: {settled: [1, 1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 1, retrying: 0, held_back: 0}, {name: h, order: partition, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0], [0, 4, keep, 0]], 64, 0], returns: {settled: [0, 1], records: [{topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 5, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 2, payload: c1, attempt: 1, delivery: 6, attributes: {time: 5, key: c, headers: []}}]}}
