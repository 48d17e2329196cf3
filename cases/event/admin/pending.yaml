# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: pending-has-no-waiting-records
    spec: [EX-30]
    why: a group that does not exist has no records and is not created, and a release is no failure
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [pending, t, g, 10], returns: []}
      - {call: [groups, t], returns: []}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [pending, t, g, 10], returns: []}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, release, 100]], 0, 20], returns: {settled: [1], records: []}}
      - {call: [pending, t, g, 10], returns: []}
      - {call: [pending, u, g, 10], raises: invalid_argument}

  - id: pending-shows-the-longest-deliveries-first
    spec: [EX-30]
    why: a delivery of poll has no number and counts as the earliest, and ties go by partition
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [join, t, g, o], returns: [1, 3]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 30], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [send, t, c, {time: 5, key: k, headers: [[h, v]], partition: 2}], returns: {partition: 2, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 20], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [[h, v]]}}]}}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [next_at, t, g, o, [], 1, 20], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 3}]}}
      - {call: [publish, t, 3, d], returns: 0}
      - {call: [poll, t, g, o, 1], returns: [{topic: t, partition: 3, offset: 0, payload: d}]}
      - {call: [pending, t, g, 4], returns: [{record: {topic: t, partition: 3, offset: 0, payload: d, attempt: 1, delivery: 0}, member: o, since: 0, rests_until: 0}, {record: {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 3}, member: o, since: 20, rests_until: 0}, {record: {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [[h, v]]}}, member: m, since: 20, rests_until: 0}, {record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, member: m, since: 30, rests_until: 0}]}
      - {call: [pending, t, g, 2], returns: [{record: {topic: t, partition: 3, offset: 0, payload: d, attempt: 1, delivery: 0}, member: o, since: 0, rests_until: 0}, {record: {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 3}, member: o, since: 20, rests_until: 0}]}

  - id: pending-puts-a-missing-time-before-the-time-0
    spec: [EX-30]
    why: a delivery of poll comes first, whatever its partition is
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 0}, member: m, since: 0, rests_until: 0}]}

  - id: pending-shows-the-highest-attempts-first
    spec: [EX-30, EX-06]
    why: a record that is not in flight has its next attempt and the end of its back-off, and ties go by partition
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}
      - {call: [next_at, t, g, m, [], 3, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[2, 3, retry, 0], [1, 2, retry, 100], [0, 1, retry, 200]], 3, 20], returns: {settled: [1, 1, 1], records: [{topic: t, partition: 2, offset: 0, payload: c, attempt: 2, delivery: 4}]}}
      - {call: [retry, t, g, m, 2, 0], returns: true}
      - {call: [pending, t, g, 3], returns: [{record: {topic: t, partition: 2, offset: 0, payload: c, attempt: 3, delivery: 0}, member: "", since: 0, rests_until: 0}, {record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 220}, {record: {topic: t, partition: 1, offset: 0, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 120}]}
      - {call: [pending, t, g, 2], returns: [{record: {topic: t, partition: 2, offset: 0, payload: c, attempt: 3, delivery: 0}, member: "", since: 0, rests_until: 0}, {record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 220}]}

  - id: pending-has-two-lists
    spec: [EX-30]
    why: each list has max_records records, and a failed record in flight is in the second list only if the first has no room
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}
      - {call: [next_at, t, g, m, [], 3, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 5]], 0, 10], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [[1, 2, retry, 100]], 1, 20], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 4}]}}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}, member: m, since: 10, rests_until: 0}, {record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 4}, member: m, since: 20, rests_until: 0}]}
      - {call: [pending, t, g, 2], returns: [{record: {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}, member: m, since: 10, rests_until: 0}, {record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 4}, member: m, since: 20, rests_until: 0}, {record: {topic: t, partition: 1, offset: 0, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 120}]}

  - id: pending-ends-with-the-settlement-or-a-seek
    spec: [EX-30, EX-05]
    why: a dead letter is settled, and a seek ends the count of attempts
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}
      - {call: [next_at, t, g, m, [], 3, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0], [1, 2, retry, 0], [2, 3, retry, 0]], 2, 20], returns: {settled: [1, 1, 1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 4}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 2, delivery: 5}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0], [1, 5, reject, 0]], 0, 30], returns: {settled: [1, 1], records: []}}
      - {call: [seek, t, g, 2, 0], returns: true}
      - {call: [pending, t, g, 10], returns: []}

  - id: pending-shows-the-holder-during-a-hand-over
    spec: [EX-30, EX-20]
    why: the member that took the record holds it, not the new owner
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 0}], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, a, {max_attempts: 0}], returns: [0]}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, member: m, since: 10, rests_until: 0}]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [pending, t, g, 10], returns: []}
      - {call: [next_at, t, g, a, [], 1, 20], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}, member: a, since: 20, rests_until: 0}]}

  - id: pending-shows-a-dead-letter-that-is-offered-again
    spec: [EX-30, EX-08]
    why: it is pending while it is in flight or has failed again, and shares the back-off of its partition
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 1, 10], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 0]], 0, 10], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0}]}
      - {call: [next_at, t, g, m, [], 1, 20], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}]}}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}, member: m, since: 20, rests_until: 0}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0}]}
      - {call: [next_at, t, g, m, [[0, 3, retry, 100]], 0, 30], returns: {settled: [1], records: []}}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 130}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 130}]}

  - id: pending-ties-go-by-offset-and-then-to-the-dead-letter
    spec: [EX-30, EX-09]
    why: after a seek, a record can have a lower offset than a dead letter, or the same
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [create_group, t, h], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 10], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 0]], 0, 10], returns: {settled: [1], records: []}}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0}]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [retry, t, g, m, 0, 1], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: m, since: 0, rests_until: 0}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0}]}

  - id: pending-shows-the-records-of-a-window
    spec: [EX-30, EX-24]
    why: each record has its own member and back-off, and a record that is held back is not pending
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join_with, t, g, o, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [publish_many, t, [[0, b], [0, c], [0, d]]], returns: [2, 3, 4]}
      - {call: [next_at, t, g, m, [], 2, 20], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, o, [], 2, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 3, payload: c, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 4, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [pending, t, g, 3], returns: [{record: {topic: t, partition: 0, offset: 3, payload: c, attempt: 1, delivery: 3}, member: o, since: 10, rests_until: 0}, {record: {topic: t, partition: 0, offset: 4, payload: d, attempt: 1, delivery: 4}, member: o, since: 10, rests_until: 0}, {record: {topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, member: m, since: 20, rests_until: 0}]}
      - {call: [next_at, t, g, m, [[0, 1, retry, 200], [0, 2, retry, 5]], 0, 20], returns: {settled: [1, 1], records: []}}
      - {call: [next_at, t, g, o, [[0, 3, retry, 100]], 1, 30], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: b, attempt: 2, delivery: 5}]}}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 4, payload: d, attempt: 1, delivery: 4}, member: o, since: 10, rests_until: 0}, {record: {topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 0, attributes: {time: 5, key: a, headers: []}}, member: "", since: 0, rests_until: 220}]}
      - {call: [leave, t, g, o], returns: true}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 0, attributes: {time: 5, key: a, headers: []}}, member: "", since: 0, rests_until: 220}, {record: {topic: t, partition: 0, offset: 2, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0}, {record: {topic: t, partition: 0, offset: 3, payload: c, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 130}]}

  - id: pending-shows-a-rest-of-1-ms-in-order-of-keys
    spec: [EX-30, EX-24]
    why: a back-off of 1 ms has an end, and a back-off of 0 is none
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 1]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 0]], 0, 9], returns: {settled: [1], records: []}}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 1}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0}]}

  - id: pending-ties-of-two-dead-letters
    spec: [EX-30, EX-24]
    why: of two dead letters with one offset, the first to enter the window comes first
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [create_group, t, h], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 10], returns: {settled: [1], records: []}}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 0, 10], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1, 2]], returns: 2}
      - {call: [next_at, t, g, m, [], 2, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4}]}}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}, member: m, since: 10, rests_until: 0}, {record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4}, member: m, since: 10, rests_until: 0}]}
      - {call: [next_at, t, g, m, [[0, 4, retry, 100], [0, 3, retry, 200]], 0, 20], returns: {settled: [1, 1], records: []}}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 220}, {record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 120}]}

  - id: pending-ties-in-windows
    spec: [EX-30, EX-24]
    why: the partition decides before the offset, and a dead letter comes before the record with its offset
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [create_group, t, h], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [1, c]]], returns: [0, 1, 0]}
      - {call: [next_at, t, g, m, [], 3, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: c, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, reject, 0]], 0, 10], returns: {settled: [1], records: []}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4}]}}
      - {call: [redeliver, t, g, [3]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 5}]}}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 5}, member: m, since: 10, rests_until: 0}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4}, member: m, since: 10, rests_until: 0}, {record: {topic: t, partition: 1, offset: 0, payload: c, attempt: 1, delivery: 2}, member: m, since: 10, rests_until: 0}]}
      - {call: [next_at, t, g, m, [[0, 4, retry, 100], [0, 5, retry, 200], [1, 2, retry, 50]], 0, 20], returns: {settled: [1, 1, 1], records: []}}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 220}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 120}, {record: {topic: t, partition: 1, offset: 0, payload: c, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 70}]}
