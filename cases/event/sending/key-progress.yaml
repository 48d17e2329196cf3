# yaml-language-server: $schema=../../case.schema.json
# A failing record holds up only its key.
system: event
cases:
  - id: redeliveries-all-enter-before-the-turn-of-a-head
    spec: [EX-24, EX-23]
    why: any of them may have its key, and a call moves only 256
    new: [999]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {for: i, from: 0, to: 256, each: [{call: [send, t, x, {time: 5, key: a}], returns: {partition: 0, offset: $(i)}}, {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1), attributes: {time: 5, key: a, headers: []}}]}}, {call: [next_at, t, g, m, [[0, $(i+1), reject, 0]], 0, 0], returns: {settled: [1], records: []}}]}
      - {call: [send, t, x, {time: 5, key: a}], returns: {partition: 0, offset: 257}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 257, payload: x, attempt: 1, delivery: 258, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [redeliver, t, g, [{for: i, from: 1, to: 257, each: [$(i)]}]], returns: 257}
      - {call: [next_at, t, g, m, [[0, 258, release, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 259, attributes: {time: 5, key: a, headers: []}}]}}

  - id: redeliveries-behind-a-head-do-not-crowd-a-window
    spec: [EX-23, EX-24]
    why: another key passes 1,024 of them
    new: [2000, {kafka_limits: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {for: i, from: 0, to: 1023, each: [{call: [send, t, x, {time: 5, key: a}], returns: {partition: 0, offset: $(i)}}, {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1), attributes: {time: 5, key: a, headers: []}}]}}, {call: [next_at, t, g, m, [[0, $(i+1), reject, 0]], 0, 0], returns: {settled: [1], records: []}}]}
      - {call: [send, t, x, {time: 5, key: a}], returns: {partition: 0, offset: 1024}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1024, payload: x, attempt: 1, delivery: 1025, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [redeliver, t, g, [{for: i, from: 1, to: 1024, each: [$(i)]}]], returns: 1024}
      - {call: [send, t, x, {time: 5, key: b}], returns: {partition: 0, offset: 1025}}
      - {for: i, from: 1, to: 4, each: [{call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: []}}]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1025, payload: x, attempt: 1, delivery: 1026, attributes: {time: 5, key: b, headers: []}}]}}

  - id: window-leaves-room-in-a-full-broker
    spec: [EX-24, OP-03]
    why: a failing record does not stop the handlers that send to its partition; its 33 bytes are less than an eighth
    new: [9, {max_bytes: 272}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 1000]], 0, 0], returns: {settled: [1], records: []}}
      - {for: i, from: 0, to: 7, each: [{call: [publish, u, 0, x], returns: $(i)}]}
      - {call: [publish, u, 0, x], returns: -1}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [publish, t, 0, x], returns: -1}

  - id: window-leaves-no-room-from-an-eighth
    spec: [EX-24, OP-03]
    why: otherwise an outage would fill the memory
    new: [9, {max_bytes: 271}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 1000]], 0, 0], returns: {settled: [1], records: []}}
      - {for: i, from: 0, to: 7, each: [{call: [publish, u, 0, x], returns: $(i)}]}
      - {call: [publish, u, 0, x], returns: -1}
      - {call: [publish, t, 0, x], returns: -1}
