# yaml-language-server: $schema=../../case.schema.json
# Calls with one id at the same time.
system: event
cases:
  - id: concurrent-sends-of-one-id
    spec: [EB-15, EX-35]
    why: one thread publishes the record, and the others get its result
    new: [9]
    before:
      - {call: [create, t, 4], returns: true}
    threads:
      - [[send, t, a, {time: 5, id: x, partition: 0}], [send, t, a, {time: 5, id: z}]]
      - [[send, t, b, {time: 5, id: x, partition: 1}], [send, t, b, {time: 5, id: z}]]
      - [[send, t, c, {time: 5, id: x, partition: 2}], [send, t, c, {time: 5, id: z}]]
      - [[send, t, d, {time: 5, id: x, partition: 3}], [send, t, d, {time: 5, id: z}]]
    rounds: 100
    check: linearizable

  - id: concurrent-sends-of-one-id-wait-for-room
    spec: [EB-15, EX-35]
    why: the partition has room for one of them, so the other must end as a duplicate
    new: [1]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
    threads:
      - [[send, t, b, {time: 5, id: x, timeout: 60000}]]
      - [[send, t, c, {time: 5, id: x, timeout: 60000}]]
      - [[poll, t, g, m, 1], [ack, t, g, m, 0, 0]]
    rounds: 100
    check: linearizable

  - id: concurrent-send-ends-the-wait-of-its-duplicate
    spec: [EB-15, EX-35]
    why: the full partition never gets room
    new: [1]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
    threads:
      - [[send, t, b, {time: 5, id: x, partition: 0, timeout: 60000}]]
      - [[send, t, b, {time: 5, id: z, partition: 0, timeout: 60000}]]
      - [[send, t, c, {time: 5, id: x, partition: 1}], [send, t, d, {time: 5, id: z, not_before: 100}]]
    rounds: 100
    check: linearizable

  - id: concurrent-batches-share-ids
    spec: [EB-15, EX-40]
    why: each id is published once, and a batch is not torn
    new: [9]
    before:
      - {call: [create, t, 2], returns: true}
    threads:
      - [[send_many, t, [{payload: a, time: 5, id: x}, {payload: a, time: 5, id: z}], {timeout: 0}]]
      - [[send_many, t, [{payload: b, time: 5, id: z}, {payload: b, time: 5, id: w}, {payload: b, time: 5, id: x}], {timeout: 0}]]
      - [[send, t, c, {time: 5, id: w}], [send, t, c, {time: 5, id: x}]]
    rounds: 100
    check: linearizable

  - id: concurrent-cancel-and-next-at
    spec: [EB-15, EX-39]
    why: the record is either cancelled once or delivered
    new: [9]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
    threads:
      - [[cancel, t, x], [send, t, b, {time: 5, id: x}]]
      - [[cancel, t, x]]
      - [[next_at, t, g, m, [], 1, 100], [next_at, t, g, m, [[0, 1, ack, 0]], 1, 100]]
    rounds: 100
    check: linearizable

  - id: concurrent-replace-is-one-step
    spec: [EB-15, EX-52]
    why: no call sees both records or neither
    new: [9]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
    threads:
      - [[send, t, b, {time: 5, id: x, not_before: 200, latest: true}], [send, t, c, {time: 5, id: x, not_before: 100, latest: true}]]
      - [[send, t, d, {time: 5, id: x}], [send, t, d, {time: 5, id: x}]]
      - [[next_at, t, g, m, [], 1, 100], [delayed, t, 0, 0, 9]]
    rounds: 100
    check: linearizable
