# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: inspect-a-topic-without-records
    spec: [EX-29]
    why: groups and members are sorted by their bytes, and a group without members has its order
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 9, full: 0, retained: 0, sent: 0, delayed: 0, next_due: 0, groups: []}}
      - {call: [create_group, t, g, key], returns: true}
      - {call: [join, t, G, m], returns: [0, 1, 2]}
      - {call: [join, t, G, M], returns: [0, 2]}
      - {call: [create, u, 1], returns: true}
      - {call: [create_group, u, h], returns: true}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 9, full: 0, retained: 0, sent: 0, delayed: 0, next_due: 0, groups: [{name: G, order: partition, members: [M, m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}, {name: g, order: key, members: [], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [delete_topic, t], returns: true}
      - {call: [inspect, t], raises: invalid_argument}

  - id: inspect-counts-full-partitions-and-sent-records
    spec: [EX-29]
    why: a refused record was not sent, and sent also counts the records that are no longer retained
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [1, d], [2, e], [2, f]]], returns: [0, 1, -1, 0, 0, 1]}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 2, full: 2, retained: 5, sent: 5, delayed: 0, next_due: 0, groups: []}}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 2, full: 1, retained: 4, sent: 5, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 4, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 1, failed: 0, reason: "", failed_at: 0}]}}

  - id: inspect-does-not-count-max-bytes-as-full
    spec: [EX-29, OP-03]
    why: full is about the capacity of a partition
    new: [2, {max_bytes: 1}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 2, full: 0, retained: 1, sent: 1, delayed: 0, next_due: 0, groups: []}}

  - id: inspect-sums-lag-and-dead-letters
    spec: [EX-29, EX-08]
    why: each group has its own sums, and a dead letter that is offered again counts as lag
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [create_group, t, h], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [1, c], [1, d], [1, e]]], returns: [0, 1, 0, 1, 2]}
      - {call: [next_at, t, g, m, [], 64, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: c, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0], [1, 2, reject, 0]], 0, 20], returns: {settled: [1, 1], records: []}}
      - {call: [inspect, t], returns: {partitions: 2, capacity: 9, full: 0, retained: 5, sent: 5, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 3, in_flight: 0, retrying: 0, dead_letters: 2, oldest: 0, since: 0, acknowledged: 0, failed: 2, reason: "", failed_at: 0}, {name: h, order: partition, members: [], lag: 5, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [inspect, t], returns: {partitions: 2, capacity: 9, full: 0, retained: 5, sent: 5, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 4, in_flight: 0, retrying: 0, dead_letters: 1, oldest: 0, since: 0, acknowledged: 0, failed: 2, reason: "", failed_at: 0}, {name: h, order: partition, members: [], lag: 5, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}

  - id: inspect-shows-the-oldest-committed-record
    spec: [EX-29, EX-15]
    why: only the record at each committed offset counts, and a record of publish has no time
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 10, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 9, full: 0, retained: 2, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 2, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [send, t, c, {time: 30, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, d, {time: 20, partition: 2}], returns: {partition: 2, offset: 0}}
      - {call: [send, t, e, {time: 5, partition: 2}], returns: {partition: 2, offset: 1}}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 9, full: 0, retained: 5, sent: 5, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 5, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 20, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 9, full: 0, retained: 4, sent: 5, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 4, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 10, since: 0, acknowledged: 1, failed: 0, reason: "", failed_at: 0}]}}

  - id: inspect-shows-the-oldest-record-of-a-window
    spec: [EX-29, EX-25]
    why: the committed record has left the log, and a dead letter that is offered again does not count
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 10, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 30, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 20, key: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, d, {time: 40, key: d}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 3, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 10, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 30, key: b, headers: []}}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3, attributes: {time: 20, key: c, headers: []}}]}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 4, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 4, in_flight: 3, retrying: 0, dead_letters: 0, oldest: 10, since: 100, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 200], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 300], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4, attributes: {time: 10, key: a, headers: []}}]}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 4, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 4, in_flight: 3, retrying: 0, dead_letters: 0, oldest: 30, since: 100, acknowledged: 0, failed: 1, reason: "", failed_at: 0}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0], [0, 3, ack, 0]], 0, 400], returns: {settled: [1, 1], records: []}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 4, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 2, in_flight: 1, retrying: 0, dead_letters: 0, oldest: 40, since: 300, acknowledged: 2, failed: 1, reason: "", failed_at: 0}]}}

  - id: inspect-shows-the-earliest-delivery
    spec: [EX-29, EX-20]
    why: a delivery of poll has no time, and a hand-over keeps the time of its delivery
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 0}], returns: [0, 1, 2]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 9, full: 0, retained: 1, sent: 1, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 1, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 20], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 30], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 2}]}}
      - {call: [join_with, t, g, o, {max_attempts: 0}], returns: [1]}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 9, full: 0, retained: 3, sent: 3, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m, o], lag: 3, in_flight: 3, retrying: 0, dead_letters: 0, oldest: 0, since: 20, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [next_at, t, g, m, [[1, 1, ack, 0]], 0, 40], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 9, full: 0, retained: 2, sent: 3, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m, o], lag: 2, in_flight: 2, retrying: 0, dead_letters: 0, oldest: 0, since: 30, acknowledged: 1, failed: 0, reason: "", failed_at: 0}]}}

  - id: inspect-skips-partitions-without-a-time
    spec: [EX-29]
    why: an empty partition hides the times of no other, whether it comes before or after it
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {time: 5, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 9, full: 0, retained: 1, sent: 1, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 1, retrying: 0, dead_letters: 0, oldest: 5, since: 10, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}

  - id: inspect-takes-the-time-0-for-a-time
    spec: [EX-29]
    why: it is the earliest time, and not a missing one
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 0, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 0, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [inspect, t], returns: {partitions: 2, capacity: 9, full: 0, retained: 2, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 2, in_flight: 2, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}

  - id: inspect-counts-every-way-to-acknowledge
    spec: [EX-29, EB-13]
    why: a late answer, a release and a seek acknowledge nothing, but a dead letter that is offered again counts
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d], [0, e], [1, f]]], returns: [0, 1, 2, 3, 4, 0]}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: f}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [ack_many, t, g, m, [[1, 0], [1, 0]]], returns: [true, false]}
      - {call: [inspect, t], returns: {partitions: 2, capacity: 9, full: 0, retained: 4, sent: 6, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 4, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 2, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, keep, 0], [0, 1, release, 0], [0, 1, ack, 0]], 1, 0], returns: {settled: [1, 1, 0], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [seek, t, g, 0, 5], returns: true}
      - {call: [inspect, t], returns: {partitions: 2, capacity: 9, full: 0, retained: 0, sent: 6, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 1, oldest: 0, since: 0, acknowledged: 3, failed: 1, reason: "", failed_at: 0}]}}
      - {call: [redeliver, t, g, [3]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {partitions: 2, capacity: 9, full: 0, retained: 0, sent: 6, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 4, failed: 1, reason: "", failed_at: 0}]}}

  - id: inspect-counts-every-way-to-fail
    spec: [EX-29, EX-05]
    why: the last attempt and a reject without room each count once, and a leave does not count
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 4}], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, fail, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 4, delivery: 3}]}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 1, full: 1, retained: 1, sent: 1, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 1, retrying: 1, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 3, reason: "", failed_at: 0}]}}
      - {call: [next_at, t, g, m, [[0, 3, fail, 0]], 0, 0], returns: {settled: [2], records: []}}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4}]}}
      - {call: [settle_with, t, g, m, [0, 4, reject, 0], crowded, 7], returns: -1}
      - {call: [next_at, t, g, m, [], 1, 2000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 5}]}}
      - {call: [leave, t, g, m], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 1, full: 1, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [], lag: 1, in_flight: 0, retrying: 1, dead_letters: 1, oldest: 0, since: 0, acknowledged: 0, failed: 5, reason: crowded, failed_at: 7}]}}

  - id: inspect-counts-the-settlements-of-keys
    spec: [EX-29, EX-24]
    why: a group ordered by key has the same counters
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d], [0, e]]], returns: [0, 1, 2, 3, 4]}
      - {call: [next_at, t, g, m, [], 5, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4}, {topic: t, partition: 0, offset: 4, payload: e, attempt: 1, delivery: 5}]}}
      - {call: [settle_with, t, g, m, [0, 1, fail, 0], first, 20], returns: 1}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0], [0, 2, ack, 0], [0, 3, release, 0], [0, 4, keep, 0]], 0, 30], returns: {settled: [1, 0, 1, 1], records: []}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 0, sent: 5, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 4, in_flight: 2, retrying: 1, dead_letters: 0, oldest: 0, since: 10, acknowledged: 1, failed: 1, reason: first, failed_at: 20}]}}
      - {call: [settle_with, t, g, m, [0, 4, reject, 0], second, 40], returns: 1}
      - {call: [settle_with, t, g, m, [0, 5, ack, 0], third, 50], returns: 1}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 0, sent: 5, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 2, in_flight: 0, retrying: 1, dead_letters: 1, oldest: 0, since: 0, acknowledged: 2, failed: 2, reason: second, failed_at: 40}]}}

  - id: inspect-keeps-the-last-reason
    spec: [EX-29, EX-21]
    why: only a failed attempt with a reason replaces it, even if its time is earlier
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 0], first, 20], returns: 1}
      - {call: [settle_with, t, g, m, [0, 1, retry, 0], late, 30], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 0], "", 40], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, keep, 0], kept, 50], returns: 1}
      - {call: [settle_with, t, g, m, [0, 3, release, 0], released, 60], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 4}]}}
      - {call: [settle_with, t, g, m, [0, 4, ack, 0], done, 70], returns: 1}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 1, failed: 2, reason: first, failed_at: 20}]}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 5}]}}
      - {call: [settle_with, t, g, m, [0, 5, reject, 0], {repeat: €, times: 171}, 10], returns: 1}
      - {call: [discard, t, g, [5]], returns: 1}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 0, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 1, failed: 3, reason: {repeat: €, times: 170}, failed_at: 10}]}}

  - id: inspect-forgets-the-counters-with-the-group
    spec: [EX-29, EB-19]
    why: a group that is created again starts from 0
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 0], why, 5], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 0, sent: 1, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}

  - id: inspect-shows-delayed-records
    spec: [EX-29, EX-27]
    why: a delayed record is not sent, retained or lag until it is published, and inspect does not publish it
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 5, partition: 0, not_before: 300}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 6, partition: 0, not_before: 400}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 7, partition: 1, not_before: 200}], returns: {partition: 1, offset: -2}}
      - {call: [inspect, t], returns: {partitions: 2, capacity: 2, full: 0, retained: 0, sent: 0, delayed: 3, next_due: 200, groups: [{name: g, order: partition, members: [m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: c, attempt: 1, delivery: 1, attributes: {time: 7, key: "", headers: []}}]}}
      - {call: [inspect, t], returns: {partitions: 2, capacity: 2, full: 0, retained: 1, sent: 1, delayed: 2, next_due: 300, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 1, retrying: 0, dead_letters: 0, oldest: 7, since: 200, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
