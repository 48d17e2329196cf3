# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: reason-belongs-to-its-record-by-key
    spec: [EX-30, EX-24]
    why: a later failure of another record changes only the reason of the group
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 100], no such card, 10], returns: 1}
      - {call: [settle_with, t, g, m, [0, 2, retry, 200], "bank is büsy", 10], returns: 1}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0, attributes: {time: 5, key: a, headers: []}}, member: "", since: 0, rests_until: 110, reason: no such card}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0, attributes: {time: 5, key: b, headers: []}}, member: "", since: 0, rests_until: 210, reason: "bank is büsy"}]}
      - {call: [next_at, t, g, m, [], 9, 110], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 3, attributes: {time: 5, key: a, headers: []}}, member: m, since: 110, rests_until: 0, reason: no such card}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0, attributes: {time: 5, key: b, headers: []}}, member: "", since: 0, rests_until: 210, reason: "bank is büsy"}]}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 9, 120], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: []}}, member: m, since: 120, rests_until: 0, reason: ""}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0, attributes: {time: 5, key: b, headers: []}}, member: "", since: 0, rests_until: 210, reason: "bank is büsy"}]}

  - id: reason-is-that-of-the-last-failed-attempt
    spec: [EX-30, EX-05, EB-13]
    why: a release keeps it, and a failure without a reason, an ack and a seek end it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 0], first, 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 0], second, 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, release, 0], ignored, 10], returns: 1}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 0}, member: "", since: 0, rests_until: 0, reason: second}]}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 4}]}}
      - {call: [settle_with, t, g, m, [0, 4, retry, 0], "", 10], returns: 1}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 4, delivery: 0}, member: "", since: 0, rests_until: 0, reason: ""}]}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 4, delivery: 5}]}}
      - {call: [settle_with, t, g, m, [0, 5, retry, 0], third, 10], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 6, delivery: 0}, member: "", since: 0, rests_until: 0, reason: ""}]}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 6, delivery: 6}]}}
      - {call: [settle_with, t, g, m, [0, 6, retry, 0], fourth, 10], returns: 1}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 7}]}}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 7}, member: m, since: 10, rests_until: 0, reason: ""}]}
      - {call: [settle_with, t, g, m, [0, 7, retry, 0], fifth, 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 8}]}}
      - {call: [next_at, t, g, m, [[0, 8, ack, 0]], 9, 10], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 9}]}}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 9}, member: m, since: 10, rests_until: 0, reason: ""}]}

  - id: reason-of-a-redelivery-is-its-own
    spec: [EX-30, EX-08]
    why: it begins empty, and leaves the reason of the record at the committed offset alone
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], old, 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 0], of b, 10], returns: 1}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}]}}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}, member: m, since: 10, rests_until: 0, reason: ""}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0, reason: of b}]}
      - {call: [settle_with, t, g, m, [0, 3, retry, 0], of a, 10], returns: 1}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0, reason: of a}, {record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 0, reason: of b}]}
