# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: failures-after-returns-pages
    spec: [EX-32]
    why: the delivery numbers give the order, not the places in the list, and an empty page is the end
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {time: 5, key: k, headers: [[h, v]], partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [publish_many, t, [[1, b], [2, c], [0, d]]], returns: [0, 0, 1]}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [[h, v]]}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [2, 3, reject, 0], third, 10], returns: 1}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], first, 20], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 4, reject, 0], [1, 2, reject, 0]], 0, 30], returns: {settled: [1, 1], records: []}}
      - {call: [failures_after, t, g, 0, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [[h, v]]}}, reason: first, member: m, time: 20}]}
      - {call: [failures_after, t, g, 1, 2], returns: [{record: {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, reason: "", member: m, time: 30}, {record: {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}, reason: third, member: m, time: 10}]}
      - {call: [failures_after, t, g, 3, 2], returns: [{record: {topic: t, partition: 0, offset: 1, payload: d, attempt: 1, delivery: 4}, reason: "", member: m, time: 30}]}
      - {call: [failures_after, t, g, 4, 2], returns: []}
      - {call: [failures_after, t, g, 9223372036854775807, 1000], returns: []}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [[h, v]]}}, {topic: t, partition: 0, offset: 1, payload: d, attempt: 1, delivery: 4}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}]}

  - id: failures-after-follows-the-list
    spec: [EX-32, EX-08]
    why: a page goes on after a number that has left the list, and a dead letter that fails again has a new number
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0], [0, 2, reject, 0], [0, 3, reject, 0]], 0, 10], returns: {settled: [1, 1, 1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [discard, t, g, [2]], returns: 1}
      - {call: [failures_after, t, g, 0, 10], returns: [{record: {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}, reason: "", member: m, time: 10}]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4}]}}
      - {call: [settle_with, t, g, m, [0, 4, reject, 0], again, 20], returns: 1}
      - {call: [failures_after, t, g, 2, 10], returns: [{record: {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}, reason: "", member: m, time: 10}, {record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4}, reason: again, member: m, time: 20}]}

  - id: failures-after-adds-no-group
    spec: [EX-32, EB-06]
    why: a group that does not exist has no dead letters
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [failures_after, t, g, 0, 10], returns: []}
      - {call: [groups, t], returns: []}
      - {call: [failures_after, u, g, 0, 10], raises: invalid_argument}
