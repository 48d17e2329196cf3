# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: failures-have-the-attributes
    spec: [EX-21, EX-15]
    why: payload, attributes, reason and member of a failure must not run into each other or into the next failure
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, x, {time: 5, key: k, headers: [[h, v]]}], returns: {partition: 0, offset: 0}}
      - {call: [publish, t, 0, ""], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [[h, v]]}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], odd, 6], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: "", attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], next, 7], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [[h, v]]}}, reason: odd, member: m, time: 6}, {record: {topic: t, partition: 0, offset: 1, payload: "", attempt: 1, delivery: 2}, reason: next, member: m, time: 7}]}
