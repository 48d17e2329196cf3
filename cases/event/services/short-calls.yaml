# yaml-language-server: $schema=../../case.schema.json
# The short calls of ../sending/short-calls.yaml wait. That file says how adapters choose a spelling.
# A call of next on the empty topic u is a pause. If a call comes too late to wait, it still has the same result.
system: event
cases:
  - id: short-sends-wait-for-room
    spec: [EX-17, EX-33]
    why: the topic holds one record, and the handler pauses before it makes room
    new: [1]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - for: i
        from: 0
        to: 2
        each:
          - {call: [create, way$(i), 1], returns: true}
          - {call: [serve, s$(i), way$(i), g, [{do: [[next, u, g, m, [], 1, 10], [next, u, g, m, [], 1, 10]]}]], returns: null}
          - {call: [send, way$(i), a], returns: {partition: 0, offset: 0}}
          - {call: [send, way$(i), b, {timeout: 8000}], returns: {partition: 0, offset: 1}}
          - {call: [send, way$(i), c, {key: ann, timeout: 8001}], returns: {partition: 0, offset: 2}}
          - {call: [send, way$(i), '{"n":1}', {timeout: 8250}], returns: {partition: 0, offset: 3}}
          - {call: [send, way$(i), e, {timeout: 3600000}], returns: {partition: 0, offset: 4}}
          - {call: [send, way$(i), f, {id: x, timeout: 3600000}], returns: {partition: 0, offset: 5}}
          - {call: [send_many, way$(i), [{payload: g}], {timeout: 8001}], returns: [{partition: 0, offset: 6}]}
          - {call: [send_many, way$(i), [{payload: h}], {timeout: 8250}], returns: [{partition: 0, offset: 7}]}
          - {call: [send_many, way$(i), [{payload: i}], {timeout: 3600000}], returns: [{partition: 0, offset: 8}]}
          - {call: [service_idle, s$(i), 8250], returns: null}
          - {call: [handled, s$(i)], returns: [[0, 0, a, 1], [0, 1, b, 1], [0, 2, c, 1], [0, 3, '{"n":1}', 1], [0, 4, e, 1], [0, 5, f, 1], [0, 6, g, 1], [0, 7, h, 1], [0, 8, i, 1]]}

  - id: next-waits-with-each-spelling-of-its-timeout
    spec: [EX-12]
    why: the handler pauses before it publishes the record for next
    new: [9]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [create, v, 1], returns: true}
      - {call: [serve, s, v, g, [{do: [[next, u, g, m, [], 1, 10], [next, u, g, m, [], 1, 10], [publish, t, 0, a]]}]], returns: null}
      - {call: [publish, v, 0, x], returns: 0}
      - {call: [next, t, g, m, [], 1, 8001], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [publish, v, 0, x], returns: 1}
      - {call: [next, t, g, m, [[0, 2, ack, 0]], 1, 8250], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: a, attempt: 1, delivery: 4}]}}
      - {call: [publish, v, 0, x], returns: 2}
      - {call: [next, t, g, m, [[0, 4, ack, 0]], 1, 8000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: a, attempt: 1, delivery: 6}]}}
      - {call: [publish, v, 0, x], returns: 3}
      - {call: [next, t, g, m, [[0, 6, ack, 0]], 1, 3600000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 3, payload: a, attempt: 1, delivery: 8}]}}
