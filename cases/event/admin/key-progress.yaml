# yaml-language-server: $schema=../../case.schema.json
# An operator redelivers the dead letters of a key that is being retried.
system: event
cases:
  - id: pause-and-redeliver-restore-the-order-of-a-key
    spec: [EX-24, EX-42, EX-43]
    why: no later record was handled, so the key comes in the order of sending
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {for: i, from: 0, to: 3, each: [{call: [send, t, x, {time: 5, key: a}], returns: {partition: 0, offset: $(i)}}]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 3, retry, 1000]], 9, 0], returns: {settled: [1], records: []}}
      - {call: [pause, t, g], returns: true}
      - {call: [redeliver, t, g, [1, 2]], returns: 2}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [resume, t, g], returns: true}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 5, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 5, ack, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: x, attempt: 2, delivery: 6, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 6, ack, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 3, payload: x, attempt: 1, delivery: 7, attributes: {time: 5, key: a, headers: []}}]}}

  - id: reject-takes-a-record-behind-a-redelivery
    spec: [EX-54, EX-24]
    why: it has failed, so it is pending although it is no longer the head
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {for: i, from: 0, to: 3, each: [{call: [send, t, x, {time: 5, key: a}], returns: {partition: 0, offset: $(i)}}]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [[0, 3, retry, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 4, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [reject, t, g, 0, 2], returns: true}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 3, payload: x, attempt: 1, delivery: 6, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 6, ack, 0]], 9, 0], returns: {settled: [1], records: []}}
      - {call: [wait_idle, t, g], returns: null}
