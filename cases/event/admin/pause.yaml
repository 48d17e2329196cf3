# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: pause-and-resume-say-whether-they-changed-the-group
    spec: [EX-42]
    why: a second pause or resume changes nothing, and other groups keep their state
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [create_group, t, h], returns: true}
      - {call: [is_paused, t, g], returns: false}
      - {call: [resume, t, g], returns: false}
      - {call: [pause, t, g], returns: true}
      - {call: [pause, t, g], returns: false}
      - {call: [is_paused, t, g], returns: true}
      - {call: [is_paused, t, h], returns: false}
      - {call: [resume, t, g], returns: true}
      - {call: [resume, t, g], returns: false}
      - {call: [is_paused, t, g], returns: false}

  - id: pause-keeps-poll-from-records
    spec: [EX-42]
    why: the records wait for resume, while publishers and other groups go on
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [pause, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [resume, t, g], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: pause-lets-deliveries-in-flight-end
    spec: [EX-42, EB-14]
    why: ack and retry count, and the ack makes room
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [pause, t, g], returns: true}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [retry, t, g, m, 1, 0], returns: true}
      - {call: [publish, t, 0, c], returns: 1}
      - {call: [poll, t, g, m, 2], returns: []}
      - {call: [resume, t, g], returns: true}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: c, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 2, delivery: 2}]}}

  - id: pause-lets-next-at-settle-but-not-take
    spec: [EX-42, EX-06, EX-08]
    why: back-offs and dead letters come about as usual, and a dead letter that is offered again waits, too
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [pause, t, g], returns: true}
      - {call: [next_at, t, g, m, [[0, 1, retry, 100], [1, 2, reject, 0]], 2, 0], returns: {settled: [1, 1], records: []}}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [next_at, t, g, m, [], 2, 100], returns: {settled: [], records: []}}
      - {call: [next, t, g, m, [], 2, 1], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 65, 0], raises: invalid_argument}
      - {call: [resume, t, g], returns: true}
      - {call: [next_at, t, g, m, [], 2, 99], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [], 2, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 4}]}}

  - id: pause-by-key-lets-no-record-enter-the-window
    spec: [EX-42, EX-23]
    why: the new head is not taken, and the next record stays retained, so three more fill the partition
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: k}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 4, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: []}}]}}
      - {call: [pause, t, g], returns: true}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 4, 0], returns: {settled: [1], records: []}}
      - {call: [publish_many, t, [[0, d], [0, e], [0, f], [0, g]]], returns: [3, 4, 5, -1]}
      - {call: [resume, t, g], returns: true}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: []}}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}

  - id: pause-publishes-no-due-record
    spec: [EX-42, EX-28]
    why: the record stays delayed, so it can still be cancelled, until a group that is not paused asks
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [pause, t, g], returns: true}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [next_at, t, g, m, [], 1, 100], returns: {settled: [], records: []}}
      - {call: [next, t, g, m, [], 1, 1], returns: {settled: [], records: []}}
      - {call: [cancel, t, x], returns: true}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: b}]}
      - {call: [poll, t, g, m, 1], returns: []}

  - id: pause-does-not-hold-back-a-due-record-that-waits-for-room
    spec: [EX-42, EX-28]
    why: it was due before the pause, and follows the call that makes room
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 1, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [pause, t, g], returns: true}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 1, 100], returns: {settled: [1], records: []}}
      - {call: [peek, t, "", 0, 0, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}]}

  - id: pause-ends-no-hand-over
    spec: [EX-42, EX-20]
    why: the new owner acts as with max_records 0, so the first member can settle after the deadline
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, b, {hand_over: 100}], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [pause, t, g], returns: true}
      - {call: [join_with, t, g, a, {hand_over: 100}], returns: [0]}
      - {call: [next_at, t, g, a, [], 1, 100], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, b, [[0, 1, keep, 0]], 0, 100], returns: {settled: [1], records: []}}
      - {call: [resume, t, g], returns: true}
      - {call: [next_at, t, g, a, [], 1, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}

  - id: pause-outlasts-members-and-seeks
    spec: [EX-42]
    why: the state belongs to the group, and only resume changes it
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish_many, t, [[0, x], [0, z]]], returns: [0, 1]}
      - {call: [pause, t, g], returns: true}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [leave, t, g, a], returns: true}
      - {call: [leave, t, g, b], returns: true}
      - {call: [create_group, t, g], returns: false}
      - {call: [join, t, g, c], returns: [0, 1]}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [retry_now, t, g], returns: 0}
      - {call: [poll, t, g, c, 1], returns: []}
      - {call: [resume, t, g], returns: true}
      - {call: [poll, t, g, c, 1], returns: [{topic: t, partition: 0, offset: 1, payload: z}]}

  - id: pause-ends-with-its-group
    spec: [EX-42, EB-19, EX-10]
    why: a new group with the same name is not paused
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [pause, t, g], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [pause, t, g], returns: true}
      - {call: [delete_topic, t], returns: true}
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [is_paused, t, g], returns: false}

  - id: pause-does-not-change-whether-a-group-is-idle
    spec: [EX-42, EX-13]
    why: wait_idle still looks only at the records
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [pause, t, g], returns: true}
      - {call: [wait_idle, t, g], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [wait_idle, t, g], raises: timed_out}

  - id: pause-and-retry-now-need-a-group
    spec: [EX-42, EX-43, EB-06]
    why: a typing error must not look like success, and creates no group
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [pause, t, g], raises: invalid_argument}
      - {call: [resume, t, g], raises: invalid_argument}
      - {call: [is_paused, t, g], raises: invalid_argument}
      - {call: [retry_now, t, g], raises: invalid_argument}
      - {call: [retry_record_now, t, g, 0, 0], raises: invalid_argument}
      - {call: [create_group, t, g], returns: true}
      - {call: [is_paused, t, g], returns: false}
