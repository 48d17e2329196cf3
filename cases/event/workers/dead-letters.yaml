# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: dead-letters-are-in-the-order-of-their-rejection
    spec: [EX-04, EX-07]
    why: the list is for people, who want the latest failure at the end
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [dead_letters, t, absent], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 1}
      - {call: [next_at, t, g, a, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[1, 2, reject, 0], [0, 3, reject, 0]], 1, 0], returns: {settled: [1, 1], records: [{topic: t, partition: 1, offset: 1, payload: z, attempt: 1, delivery: 4}]}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 3}]}

  - id: dead-letters-hold-back-no-record
    spec: [EX-07, EB-14]
    why: dead letters are copies, so the partition has room for new records
    needs: [next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}

  - id: dead-letters-without-room-are-retried
    spec: [EX-07]
    why: no record may get lost, so it is delivered again, but not at once
    needs: [next]
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [next_at, t, g, a, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0], [1, 2, reject, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, reject, 0]], 1, 0], returns: {settled: [-1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, a, [], 1, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 2, delivery: 4}]}}
      - {call: [next_at, t, g, a, [[0, 4, reject, 1001]], 1, 1000], returns: {settled: [-1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 2000], returns: {settled: [], records: []}}
      - {call: [discard, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 2001], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 3, delivery: 5}]}}
      - {call: [next_at, t, g, a, [[0, 5, reject, 0]], 1, 2001], returns: {settled: [1], records: []}}

  - id: dead-letters-need-room-while-they-are-offered-again
    spec: [EX-07, EX-08]
    why: a dead letter must find its place in the list when it is rejected again
    needs: [next]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, a, [[0, 2, reject, 0]], 1, 0], returns: {settled: [-1], records: []}}
      - {call: [next_at, t, g, a, [], 1, 1000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, reject, 0]], 1, 1000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 2, delivery: 4}]}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}
      - {call: [redeliver, t, g, [3]], returns: 1}
      - {call: [next_at, t, g, a, [[0, 4, release, 0]], 1, 1000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 5}]}}
      - {call: [next_at, t, g, a, [[0, 5, ack, 0]], 1, 1000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 2, delivery: 6}]}}
      - {call: [next_at, t, g, a, [[0, 6, reject, 0]], 1, 1000], returns: {settled: [1], records: []}}

  - id: redeliver-comes-before-other-records
    spec: [EX-08]
    why: the letters come in the order of the list, with their attempts counted anew, and the group then goes on where it was
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [publish, t, 0, w], returns: 2}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [3, 1, 2, 3]], returns: 2}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, a, [[0, 4, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 5}]}}
      - {call: [next_at, t, g, a, [[0, 5, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: w, attempt: 1, delivery: 6}]}}
      - {call: [dead_letters, t, g], returns: []}

  - id: redeliver-and-reject-appends-to-the-list
    spec: [EX-08, EX-07]
    why: a letter that is rejected again has its last attempt and delivery, and is the latest failure
    needs: [next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, reject, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 4}]}}
      - {call: [next_at, t, g, a, [[0, 4, release, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 5}]}}
      - {call: [next_at, t, g, a, [[0, 5, reject, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 5}]}
      - {call: [redeliver, t, g, [1]], returns: 0}

  - id: redeliver-is-not-for-poll
    spec: [EX-08]
    why: the letter waits for next, and poll goes on with the group's next record
    needs: [next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 1, payload: z}]}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: []}}
      - {call: [ack, t, g, a, 0, 1], returns: true}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: redeliver-delays-poll-while-the-letter-is-in-flight
    spec: [EX-08, EB-12]
    why: a partition has one record in flight, and a dead letter is one
    needs: [next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [poll, t, g, a, 1], returns: []}
      - {call: [next_at, t, g, a, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 1, payload: z}]}

  - id: redeliver-is-not-for-ack-of-the-next-offset
    spec: [EX-08, EB-13]
    why: otherwise the group would skip a record that will be published later
    needs: [next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [ack, t, g, a, 0, 1], returns: false}

  - id: redeliver-is-not-for-ack-of-the-letter
    spec: [EX-08, EB-13]
    why: only its delivery number identifies the letter, because the group has passed its offset
    needs: [next]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [ack, t, g, a, 0, 0], returns: false}
      - {call: [retry, t, g, a, 0, 0], returns: false}
      - {call: [next_at, t, g, a, [[0, 2, ack, 0]], 1, 0], returns: {settled: [1], records: []}}

  - id: redeliver-survives-a-change-of-the-owner
    spec: [EX-08, EX-05, EB-10]
    why: the delivery ends, and the new owner gets the letter with the same attempt
    needs: [next]
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[1, 1, reject, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[1, 2, retry, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 2, delivery: 3}]}}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [next_at, t, g, a, [[1, 3, ack, 0]], 1, 0], returns: {settled: [0], records: []}}
      - {call: [publish, t, 1, z], returns: 1}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 1, offset: 1, payload: z}]}
      - {call: [ack, t, g, b, 1, 1], returns: true}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 2, delivery: 4}]}}
      - {call: [next_at, t, g, b, [[1, 4, ack, 0]], 1, 0], returns: {settled: [1], records: []}}

  - id: discard-deletes-only-what-is-in-the-list
    spec: [EX-08]
    why: other numbers are ignored, also the numbers of dead letters that are offered again
    needs: [next]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [publish, t, 0, w], returns: 2}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: w, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, a, [[0, 3, reject, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [discard, t, absent, [1]], returns: 0}
      - {call: [redeliver, t, absent, [1]], returns: 0}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [discard, t, g, [1, 2, 9, 2]], returns: 1}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 2, payload: w, attempt: 1, delivery: 3}]}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 4}]}}
