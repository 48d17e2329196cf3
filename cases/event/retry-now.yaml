# yaml-language-server: $schema=../case.schema.json
system: event
cases:
  - id: retry-now-ends-the-rests-of-partitions
    spec: [EX-43]
    why: the records come at once with their attempts; retry_record_now ends only the rest at its position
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
