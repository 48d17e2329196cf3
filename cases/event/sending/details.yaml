# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: details-of-a-topic-without-records
    spec: [EX-26]
    why: groups are sorted by their bytes, and a group without members has its order
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: []}}
      - {call: [create_group, t, g, key], returns: true}
      - {call: [create_group, t, G], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [create_group, u, h], returns: true}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: G, order: partition, in_flight: 0, retrying: 0, held_back: 0}, {name: g, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [delete_topic, t], returns: true}
      - {call: [details, t], raises: invalid_argument}

  - id: details-count-the-records-of-partitions
    spec: [EX-26]
    why: a record is retrying from its first failure until it is settled, also in flight
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [publish, t, 2, d], returns: 0}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: c, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: d, attempt: 1, delivery: 3}]}}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 3, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0], [1, 2, retry, 100], [2, 3, release, 0]], 0, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 2, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 4}]}}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 1, retrying: 2, held_back: 0}]}}
      - {call: [next_at, t, g, m, [[0, 4, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 1, held_back: 0}]}}

  - id: details-count-the-records-of-keys
    spec: [EX-26, EX-23]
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
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 0, held_back: 0}, {name: h, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 1, offset: 0, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 2, retrying: 0, held_back: 3}, {name: h, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0], [1, 2, retry, 100]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 2, held_back: 3}, {name: h, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 1, retrying: 2, held_back: 3}, {name: h, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 1, held_back: 2}, {name: h, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}

  - id: details-count-a-record-without-a-key
    spec: [EX-26, EX-23]
    why: it is never held back, and counts once after two failures
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 1, held_back: 0}]}}

  - id: details-count-a-dead-letter-that-fails-again
    spec: [EX-26, EX-08]
    why: its attempts count from 1 again
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 64, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 100]], 64, 0], returns: {settled: [1], records: []}}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 1, held_back: 0}]}}

  - id: details-count-a-record-once-however-often-it-fails
    spec: [EX-26]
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
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 1, held_back: 0}]}}

  - id: details-show-the-earliest-delayed-record
    spec: [EX-26, EX-27]
    why: next_due may come from any partition, and details publishes nothing
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send, t, a, {time: 5, partition: 0, not_before: 253402300799999}], returns: {partition: 0, offset: -2}}
      - {call: [details, t], returns: {delayed: 1, next_due: 253402300799999, groups: []}}
      - {call: [send, t, b, {time: 5, partition: 1, not_before: 200}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, c, {time: 5, partition: 0, not_before: 300}], returns: {partition: 0, offset: -2}}
      - {call: [details, t], returns: {delayed: 3, next_due: 200, groups: []}}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [details, t], returns: {delayed: 2, next_due: 300, groups: [{name: g, order: partition, in_flight: 1, retrying: 0, held_back: 0}]}}
