# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: retry-now-ends-the-rests-of-partitions
    spec: [EX-43]
    why: the records come at once with their attempts; retry_record_now ends only the back-off at its position
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 500], [1, 2, retry, 500], [2, 3, retry, 500]], 3, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [retry_record_now, t, g, 0, 1], returns: false}
      - {call: [retry_record_now, t, g, 1, 0], returns: true}
      - {call: [retry_record_now, t, g, 1, 0], returns: false}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 2, delivery: 4}]}}
      - {call: [retry_now, t, g], returns: 2}
      - {call: [retry_now, t, g], returns: 0}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: c, attempt: 2, delivery: 5}, {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 6}]}}

  - id: retry-now-counts-rests-that-have-passed-or-have-no-record
    spec: [EX-43, EX-06]
    why: the call reads no clock, and a back-off belongs to the partition
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 1], [1, 2, ack, 1]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [next_at, t, g, m, [], 0, 5000], returns: {settled: [], records: []}}
      - {call: [retry_record_now, t, g, 1, 0], returns: false}
      - {call: [retry_record_now, t, g, 1, 1], returns: false}
      - {call: [retry_now, t, g], returns: 2}
      - {call: [publish, t, 1, c], returns: 1}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 3}, {topic: t, partition: 1, offset: 1, payload: c, attempt: 1, delivery: 4}]}}

  - id: retry-now-leaves-a-partition-with-a-record-in-flight
    spec: [EX-43]
    why: the delivery goes on, and the back-off is still there when the delivery ends without a settlement
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 100]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 1, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [retry_now, t, g], returns: 0}
      - {call: [retry_record_now, t, g, 0, 0], returns: false}
      - {call: [next_at, t, g, m, [[0, 2, keep, 0]], 1, 100], returns: {settled: [1], records: []}}
      - {call: [leave, t, g, m], returns: true}
      - {call: [retry_now, t, g], returns: 1}

  - id: retry-now-keeps-the-attempts-and-other-groups
    spec: [EX-43, EX-19]
    why: the next failure is the last attempt, as it would have been after the back-off
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 2, backoff: 1000}], returns: [0]}
      - {call: [join_with, t, h, m, {backoff: 1000}], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, h, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, fail, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, h, m, [[0, 2, fail, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [next_at, t, h, m, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, fail, 0]], 1, 0], returns: {settled: [2], records: []}}

  - id: retry-record-now-of-a-dead-letter-that-is-offered-again
    spec: [EX-43, EX-08]
    why: the partition's back-off belongs to the first dead letter and to the record at the committed offset
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d]]], returns: [0, 1, 2, 3]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 100]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [retry_record_now, t, g, 0, 0], returns: false}
      - {call: [redeliver, t, g, [1, 2]], returns: 2}
      - {call: [retry_record_now, t, g, 0, 1], returns: false}
      - {call: [retry_record_now, t, g, 0, 3], returns: false}
      - {call: [retry_record_now, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, retry, 100]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [retry_record_now, t, g, 0, 2], returns: true}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 4}]}}

  - id: retry-now-by-key-ends-the-rests-of-records
    spec: [EX-43, EX-24]
    why: each record has its own back-off; without their back-offs, the heads come by offset
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d]]], returns: [0, 1, 2, 3]}
      - {call: [next_at, t, g, m, [], 4, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 300], [0, 2, retry, 200], [0, 3, release, 100]], 4, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [retry_record_now, t, g, 0, 3], returns: false}
      - {call: [retry_record_now, t, g, 0, 4], returns: false}
      - {call: [retry_record_now, t, g, 0, 1], returns: true}
      - {call: [retry_record_now, t, g, 0, 1], returns: false}
      - {call: [next_at, t, g, m, [], 4, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 5}]}}
      - {call: [retry_now, t, g], returns: 2}
      - {call: [next_at, t, g, m, [], 4, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 6}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 7}]}}

  - id: retry-now-by-key-keeps-the-order-of-a-key
    spec: [EX-43, EX-23]
    why: a record that is held back has no back-off, and stays behind its head
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: k}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 4, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 100]], 4, 0], returns: {settled: [1], records: []}}
      - {call: [retry_record_now, t, g, 0, 1], returns: false}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [next_at, t, g, m, [], 4, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2, attributes: {time: 5, key: k, headers: []}}]}}

  - id: retry-record-now-by-key-ends-both-rests-at-a-position
    spec: [EX-43, EX-24]
    why: after a seek, the window has the record and its dead letter
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [create_group, t, slow], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 100], [0, 3, retry, 100]], 2, 0], returns: {settled: [1, 1], records: []}}
      - {call: [retry_record_now, t, g, 0, 0], returns: true}
      - {call: [retry_now, t, g], returns: 0}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 4}, {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 5}]}}

  - id: retry-now-in-a-paused-group
    spec: [EX-42, EX-43]
    why: the back-off ends, and the record waits only for resume
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 100]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [pause, t, g], returns: true}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [resume, t, g], returns: true}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}

  - id: retry-record-now-takes-offsets-of-64-bits
    spec: [EX-43]
    why: an offset that equals the record's only in its low bits is another position
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 100]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [retry_record_now, t, g, 0, 4294967296], returns: false}
      - {call: [retry_record_now, t, g, 1, 0], raises: invalid_argument}
      - {call: [retry_record_now, t, g, 0, 0], returns: true}
