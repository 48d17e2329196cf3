# yaml-language-server: $schema=../../case.schema.json
# Where the calls for one record meet other rules.
system: event
cases:
  - id: find-prefers-a-waiting-group-to-one-that-has-dropped-the-record
    spec: [EX-55]
    why: the record may still be handled
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [create_group, t, h], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [find, t, x], returns: {state: waiting, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}, {name: h, state: waiting, attempt: 0, reason: "", delivery: 0}]}}

  - id: reason-of-a-reject-without-room-stays-with-the-record
    spec: [EX-30, EX-07, EB-10]
    why: a new owner sees it, too
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], first, 0], returns: 1}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], second, 0], returns: -1}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 1000, reason: second}]}

  - id: reject-ends-a-hand-over-and-the-reason
    spec: [EX-54, EX-20, EX-30]
    why: the new owner takes the next record at once, and only it can settle that record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 0}], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 0], why, 0], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [join_with, t, g, a, {max_attempts: 0}], returns: [0]}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 3}, reason: why, member: "", time: {set: true}}]}
      - {call: [next_at, t, g, a, [], 1, 7], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4}]}}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4}, member: a, since: 7, rests_until: 0, reason: ""}]}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 0, 7], returns: {settled: [0], records: []}}
      - {call: [next_at, t, g, a, [[0, 4, ack, 0]], 0, 7], returns: {settled: [1], records: []}}

  - id: reject-of-a-redelivery-leaves-the-running-record-of-the-partition
    spec: [EX-54, EX-08]
    why: poll has taken the record at the committed offset while the dead letter backs off
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 100]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
