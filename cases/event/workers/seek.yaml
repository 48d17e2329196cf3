# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: seek-back-reads-records-again
    spec: [EX-09]
    why: another group still holds the records back, so the group may repeat them
    needs: [seek]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, slow, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 1, payload: z}]}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [ack, t, g, a, 0, 1], returns: false}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}

  - id: seek-to-the-end-removes-records
    spec: [EX-09, EB-14]
    why: records that every group has passed make room at the same instant
    needs: [seek]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [publish, t, 0, w], returns: 2}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 2, payload: w}]}

  - id: seek-accepts-only-offsets-that-can-be-read
    spec: [EX-09]
    why: a removed record cannot be read again, and an offset beyond the next one would skip records unseen
    needs: [seek]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [seek, t, g, 0, 0], raises: invalid_argument}
      - {call: [seek, t, g, 0, 3], raises: invalid_argument}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [seek, t, absent, 0, 1], returns: false}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 1, payload: z}]}

  - id: seek-ends-the-delivery
    spec: [EX-09]
    why: the worker's answer comes too late, even if the offset stays the same
    needs: [next, seek]
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [next_at, t, g, a, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, a, [[0, 1, ack, 0], [1, 2, ack, 0]], 1, 0], returns: {settled: [0, 1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}}

  - id: seek-ends-the-rest-and-the-attempts
    spec: [EX-05, EX-06, EX-09]
    why: who seeks wants to read at once and to begin anew
    needs: [next, seek]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 50]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: seek-back-to-a-record-whose-dead-letter-is-in-flight
    spec: [EX-08, EX-09]
    why: the letter and the record have the same offset, and ack may only end the record
    needs: [next, seek]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, slow, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [ack, t, g, a, 0, 0], returns: false}
      - {call: [next_at, t, g, a, [[0, 2, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [ack, t, g, a, 0, 0], returns: true}
