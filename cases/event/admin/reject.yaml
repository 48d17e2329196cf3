# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: reject-by-key-touches-no-other-record
    spec: [EX-54, EX-24]
    why: the records behind the poison record are not repeated, and the next of its key goes on
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, d, {time: 5, key: d}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, e, {time: 5, key: e}], returns: {partition: 0, offset: 4}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 3, attributes: {time: 5, key: d, headers: []}}, {topic: t, partition: 0, offset: 4, payload: e, attempt: 1, delivery: 4, attributes: {time: 5, key: e, headers: []}}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 5000], no such card, 10], returns: 1}
      - {call: [settle_with, t, g, m, [0, 3, retry, 100], busy, 10], returns: 1}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 9, 10], returns: {settled: [1], records: []}}
      - {call: [reject, t, g, 0, 1], returns: false}
      - {call: [reject, t, g, 0, 2], returns: false}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [reject, t, g, 0, 0], returns: false}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 5, attributes: {time: 5, key: a, headers: []}}, reason: no such card, member: "", time: {set: true}}]}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 0, sent: 5, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 3, in_flight: 1, retrying: 1, dead_letters: 1, oldest: 5, since: 10, acknowledged: 1, failed: 2, reason: busy, failed_at: 10}]}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 6, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 9, 9000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 3, payload: d, attempt: 2, delivery: 7, attributes: {time: 5, key: d, headers: []}}]}}

  - id: reject-by-partition-ends-the-rest
    spec: [EX-54, EX-06]
    why: the next record comes at once in its first attempt, and other partitions and groups keep theirs
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [join, t, h, m], returns: [0, 1, 2]}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 2, w], returns: 0}
      - {call: [publish, t, 2, z], returns: 1}
      - {call: [publish, t, 2, a], returns: 2}
      - {call: [publish, t, 2, b], returns: 3}
      - {call: [seek, t, g, 2, 2], returns: true}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 2, offset: 2, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [1, 1, retry, 5000], other, 10], returns: 1}
      - {call: [settle_with, t, g, m, [2, 2, retry, 0], first, 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 2, offset: 2, payload: a, attempt: 2, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [2, 3, retry, 5000], second, 10], returns: 1}
      - {call: [reject, t, h, 2, 2], returns: false}
      - {call: [reject, t, g, 1, 2], returns: false}
      - {call: [reject, t, g, 2, 3], returns: false}
      - {call: [reject, t, g, 2, 2], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 2, offset: 2, payload: a, attempt: 2, delivery: 4}, reason: second, member: "", time: {set: true}}]}
      - {call: [failures, t, h], returns: []}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 2, offset: 3, payload: b, attempt: 1, delivery: 5}]}}

  - id: reject-ends-a-running-delivery-by-partition
    spec: [EX-54, EX-04, EX-29]
    why: the attempt counts, and the late ack changes nothing
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}, reason: rejected by an operator, member: "", time: {set: true}}]}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 0, retrying: 0, dead_letters: 1, oldest: 5, since: 0, acknowledged: 0, failed: 1, reason: "", failed_at: 0}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 9, 10], returns: {settled: [0], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [settle_with, t, g, m, [0, 3, retry, 0], why, 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [reject, t, g, 0, 1], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}, reason: rejected by an operator, member: "", time: {set: true}}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 5, attributes: {time: 5, key: a, headers: []}}, reason: why, member: "", time: {set: true}}]}
      - {call: [wait_idle, t, g], returns: null}

  - id: reject-ends-a-running-delivery-by-key
    spec: [EX-54, EX-04, EX-29]
    why: the attempt counts, and the late ack changes nothing
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}, reason: rejected by an operator, member: "", time: {set: true}}]}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 1, in_flight: 0, retrying: 0, dead_letters: 1, oldest: 5, since: 0, acknowledged: 0, failed: 1, reason: "", failed_at: 0}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 9, 10], returns: {settled: [0], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [settle_with, t, g, m, [0, 3, retry, 0], why, 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [reject, t, g, 0, 1], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}, reason: rejected by an operator, member: "", time: {set: true}}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 5, attributes: {time: 5, key: a, headers: []}}, reason: why, member: "", time: {set: true}}]}
      - {call: [wait_idle, t, g], returns: null}

  - id: reject-ends-a-poll-in-a-paused-group-and-makes-room
    spec: [EX-54, EB-13, EB-14, EX-42]
    why: the dead letter can be redelivered like any other
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [pause, t, g], returns: true}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [resume, t, g], returns: true}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}

  - id: reject-needs-room-unless-it-is-a-redelivery-by-partition
    spec: [EX-54, EX-07, EX-08]
    why: the call that fails changes nothing
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3}]}}
      - {call: [reject, t, g, 0, 1], raises: full}
      - {call: [settle_with, t, g, m, [0, 3, retry, 0], of b, 10], returns: 1}
      - {call: [reject, t, g, 0, 1], raises: full}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [reject, t, g, 0, 0], returns: false}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4}]}}
      - {call: [settle_with, t, g, m, [0, 4, retry, 0], of a, 10], returns: 1}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 5}, reason: of a, member: "", time: {set: true}}]}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 6}]}}

  - id: reject-needs-room-unless-it-is-a-redelivery-by-key
    spec: [EX-54, EX-07, EX-08]
    why: the call that fails changes nothing
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3}]}}
      - {call: [reject, t, g, 0, 1], raises: full}
      - {call: [settle_with, t, g, m, [0, 3, retry, 0], of b, 10], returns: 1}
      - {call: [reject, t, g, 0, 1], raises: full}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [reject, t, g, 0, 0], returns: false}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 4}]}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 5}]}}
      - {call: [settle_with, t, g, m, [0, 5, retry, 0], of a, 10], returns: 1}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 6}, reason: of a, member: "", time: {set: true}}]}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 9, 10], returns: {settled: [1], records: []}}

  - id: reject-leaves-a-running-redelivery-of-the-partition
    spec: [EX-54, EX-08]
    why: only the failed record behind it becomes a dead letter
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 9, 10], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 0], of b, 10], returns: 1}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}]}}
      - {call: [reject, t, g, 0, 1], returns: true}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 9, 10], returns: {settled: [1], records: []}}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4}, reason: of b, member: "", time: {set: true}}]}
      - {call: [wait_idle, t, g], returns: null}

  - id: reject-takes-the-redelivery-of-a-position-first
    spec: [EX-54, EX-30]
    why: after a seek, a record and its dead letter can both be pending
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 9, 10], returns: {settled: [1], records: []}}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 0], record, 10], returns: 1}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, retry, 0], redelivery, 10], returns: 1}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4}, reason: redelivery, member: "", time: {set: true}}]}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0, reason: record}]}

  - id: reject-id-takes-the-first-pending-record-with-the-id
    spec: [EX-54, EX-52]
    why: the id need not be remembered, and a record that only waits is left alone
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, x, {time: 5, key: x, id: other}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, key: a, id: "jöb"}], returns: {partition: 0, offset: 1}}
      - {call: [forget, t, "jöb"], returns: true}
      - {call: [send, t, b, {time: 5, key: b, id: "jöb"}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, c, {time: 5, key: x, id: waits}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1, attributes: {time: 5, key: x, headers: [], id: other}}, {topic: t, partition: 0, offset: 1, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: [], id: "jöb"}}, {topic: t, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 3, attributes: {time: 5, key: b, headers: [], id: "jöb"}}]}}
      - {call: [settle_with, t, g, m, [0, 3, retry, 100], of b, 10], returns: 1}
      - {call: [settle_with, t, g, m, [0, 2, retry, 200], of a, 10], returns: 1}
      - {call: [reject_id, t, g, waits], returns: false}
      - {call: [reject_id, t, g, never], returns: false}
      - {call: [reject_id, t, g, "jöb"], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 1, payload: a, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: [], id: "jöb"}}, reason: of a, member: "", time: {set: true}}]}
      - {call: [reject_id, t, g, "jöb"], returns: true}
      - {call: [reject_id, t, g, "jöb"], returns: false}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1, attributes: {time: 5, key: x, headers: [], id: other}}, member: m, since: 10, rests_until: 0, reason: ""}]}

  - id: reject-refuses-what-does-not-exist
    spec: [EX-54, EB-03]
    why: an empty id must not match a record that has none
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [reject, t, h, 0, 0], raises: invalid_argument}
      - {call: [reject, u, g, 0, 0], raises: invalid_argument}
      - {call: [reject, t, g, 1, 0], raises: invalid_argument}
      - {call: [reject, t, g, 0, -1], raises: invalid_argument}
      - {call: [reject_id, t, h, a], raises: invalid_argument}
      - {call: [reject_id, t, g, ""], raises: invalid_argument}
      - {call: [failures, t, g], returns: []}
