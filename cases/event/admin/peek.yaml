# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: peek-reads-the-log
    spec: [EX-31]
    why: it returns at most max_records records of one partition from the offset on, with their attributes
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [peek, t, "", 0, 0, 10], returns: []}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [send, t, c, {time: 5, key: k, headers: [[h, v]], partition: 1}], returns: {partition: 1, offset: 1}}
      - {call: [publish, t, 1, d], returns: 2}
      - {call: [peek, t, "", 1, 0, 10], returns: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 0, delivery: 0}, {topic: t, partition: 1, offset: 1, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [[h, v]]}}, {topic: t, partition: 1, offset: 2, payload: d, attempt: 0, delivery: 0}]}
      - {call: [peek, t, "", 1, 0, 1], returns: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 0, delivery: 0}]}
      - {call: [peek, t, "", 1, 2, 10], returns: [{topic: t, partition: 1, offset: 2, payload: d, attempt: 0, delivery: 0}]}
      - {call: [peek, t, "", 1, 3, 10], returns: []}
      - {call: [peek, t, "", 1, 9223372036854775807, 1000], returns: []}
      - {call: [peek, t, "", 2, 0, 10], raises: invalid_argument}

  - id: peek-begins-with-the-earliest-retained-record
    spec: [EX-31, EB-14]
    why: an offset that is no longer retained is no error
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [peek, t, "", 0, 0, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0}]}
      - {call: [peek, t, g, 0, 0, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0}]}

  - id: peek-shows-what-a-group-has-not-settled
    spec: [EX-31]
    why: a record in flight has no attempt and no delivery here, and dead letters are left out
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [create_group, t, h], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 1, 10], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 0]], 1, 10], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 3}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [peek, t, g, 0, 0, 10], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 0, delivery: 0}]}
      - {call: [peek, t, g, 0, 2, 10], returns: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 0, delivery: 0}]}
      - {call: [peek, t, h, 0, 0, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0}]}
      - {call: [peek, t, "", 0, 0, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0}]}

  - id: peek-shows-the-window-and-then-the-log
    spec: [EX-31, EX-23]
    why: the window has gaps where records are settled, but the topic has none
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [publish_many, t, [[0, c], [0, d], [0, e], [0, f]]], returns: [3, 4, 5, 6]}
      - {call: [next_at, t, g, m, [], 4, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 3, payload: c, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 4, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0], [0, 3, retry, 100], [0, 4, ack, 0]], 0, 10], returns: {settled: [1, 1, 1], records: []}}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 5}]}}
      - {call: [peek, t, g, 0, 0, 10], returns: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 0, delivery: 0, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 2, payload: a2, attempt: 0, delivery: 0, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 3, payload: c, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 5, payload: e, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 6, payload: f, attempt: 0, delivery: 0}]}
      - {call: [peek, t, g, 0, 1, 1], returns: [{topic: t, partition: 0, offset: 2, payload: a2, attempt: 0, delivery: 0, attributes: {time: 5, key: a, headers: []}}]}
      - {call: [peek, t, g, 0, 3, 2], returns: [{topic: t, partition: 0, offset: 3, payload: c, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 5, payload: e, attempt: 0, delivery: 0}]}
      - {call: [peek, t, g, 0, 6, 10], returns: [{topic: t, partition: 0, offset: 6, payload: f, attempt: 0, delivery: 0}]}
      - {call: [peek, t, "", 0, 3, 10], returns: [{topic: t, partition: 0, offset: 3, payload: c, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 4, payload: d, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 5, payload: e, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 6, payload: f, attempt: 0, delivery: 0}]}

  - id: peek-merges-the-records-that-keys-hold-back
    spec: [EX-31, EX-23]
    why: the list can begin at a record that is held back, and has all that follow it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, b2, {time: 5, key: b}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, a3, {time: 5, key: a}], returns: {partition: 0, offset: 4}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 5}}
      - {call: [next_at, t, g, m, [], 3, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 5, payload: c1, attempt: 1, delivery: 3, attributes: {time: 5, key: c, headers: []}}]}}
      - {call: [peek, t, g, 0, 2, 10], returns: [{topic: t, partition: 0, offset: 2, payload: a2, attempt: 0, delivery: 0, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 3, payload: b2, attempt: 0, delivery: 0, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 4, payload: a3, attempt: 0, delivery: 0, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 5, payload: c1, attempt: 0, delivery: 0, attributes: {time: 5, key: c, headers: []}}]}

  - id: peek-does-not-repeat-a-window-that-is-retained
    spec: [EX-31, EX-23]
    why: another group keeps the records of the window in the log
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [create_group, t, h], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [next_at, t, g, m, [], 2, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 10], returns: {settled: [1], records: []}}
      - {call: [peek, t, g, 0, 0, 10], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 0, delivery: 0}]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [peek, t, g, 0, 0, 10], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 0, delivery: 0}]}

  - id: peek-adds-no-group
    spec: [EX-31, EB-06]
    why: a group that does not exist has no records, but its partition is validated
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [peek, t, g, 0, 0, 10], returns: []}
      - {call: [peek, t, g, 1, 0, 10], raises: invalid_argument}
      - {call: [groups, t], returns: []}

  - id: peek-takes-and-publishes-nothing
    spec: [EX-31, EX-28]
    why: a delayed record that is due stays outside the log, and the next delivery is the first
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [peek, t, g, 0, 0, 10], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0}]}
      - {call: [pending, t, g, 10], returns: []}
      - {call: [failures_after, t, g, 0, 10], returns: []}
      - {call: [peek, t, "", 0, 0, 10], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0}]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [inspect, t], returns: {delayed: 1, next_due: 100, groups: [{name: g, order: partition, in_flight: 1, retrying: 0, held_back: 0}]}}
