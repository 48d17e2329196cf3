# yaml-language-server: $schema=../../case.schema.json
# The rules that a service or a loop gives its member. While the handler waits at a gate, the case settles as this
# member, at times that it chooses, and reads the back-offs.
system: event
cases:
  - id: service-has-the-default-rules
    spec: [SV-01, EX-19]
    why: the back-off is 100 ms and doubles, less the jitter of these deliveries
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [settle_with, t, g, m, [0, 1, fail, 0], "", 10000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 10000000000069}]}
      - {call: [next_at, t, g, m, [], 1, 20000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, fail, 0], "", 20000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 0}, member: "", since: 0, rests_until: 20000000000177}]}

  - id: service-passes-on-its-rules
    spec: [SV-01, EX-19]
    why: jitter shortens the back-offs of 1,000 and 1,500 ms
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m, max_attempts: 4, backoff: 1000, max_backoff: 1500, jitter: true}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [settle_with, t, g, m, [0, 1, fail, 0], "", 10000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 10000000000691}]}
      - {call: [next_at, t, g, m, [], 1, 20000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, fail, 0], "", 20000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 0}, member: "", since: 0, rests_until: 20000000001323}]}
      - {call: [next_at, t, g, m, [], 1, 30000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, fail, 0], "", 30000000000000], returns: 1}

  - id: service-has-the-default-max-backoff
    spec: [SV-01, EX-19]
    why: the second back-off is 60,000 ms, not 72,000
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m, backoff: 36000, jitter: false}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [settle_with, t, g, m, [0, 1, fail, 0], "", 10000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 10000000036000}]}
      - {call: [next_at, t, g, m, [], 1, 20000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, fail, 0], "", 20000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 0}, member: "", since: 0, rests_until: 20000000060000}]}

  - id: service-loop-has-the-default-rules
    spec: [SV-11, EX-19]
    why: the back-off is 100 ms and doubles, less the jitter of these deliveries
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [consume, l, t, g, [{do: [[gate, x]]}], {member: m}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [settle_with, t, g, m, [0, 1, fail, 0], "", 10000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 10000000000069}]}
      - {call: [next_at, t, g, m, [], 1, 20000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, fail, 0], "", 20000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 0}, member: "", since: 0, rests_until: 20000000000177}]}

  - id: service-loop-passes-on-its-rules
    spec: [SV-11, EX-19]
    why: jitter shortens the back-offs of 1,000 and 1,500 ms
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [consume, l, t, g, [{do: [[gate, x]]}], {member: m, max_attempts: 4, backoff: 1000, max_backoff: 1500, jitter: true}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [settle_with, t, g, m, [0, 1, fail, 0], "", 10000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 10000000000691}]}
      - {call: [next_at, t, g, m, [], 1, 20000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, fail, 0], "", 20000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 0}, member: "", since: 0, rests_until: 20000000001323}]}
      - {call: [next_at, t, g, m, [], 1, 30000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, fail, 0], "", 30000000000000], returns: 1}

  - id: service-loop-has-the-default-max-backoff
    spec: [SV-11, EX-19]
    why: the second back-off is 60,000 ms, not 72,000
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [consume, l, t, g, [{do: [[gate, x]]}], {member: m, backoff: 36000, jitter: false}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [settle_with, t, g, m, [0, 1, fail, 0], "", 10000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 10000000036000}]}
      - {call: [next_at, t, g, m, [], 1, 20000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, fail, 0], "", 20000000000000], returns: 1}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 0}, member: "", since: 0, rests_until: 20000000060000}]}
