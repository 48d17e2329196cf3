# yaml-language-server: $schema=../../case.schema.json
# The start 0 is the oldest record, and 253402300800000 is the end.
system: event
cases:
  - id: start-at-the-oldest-record-a-time-or-the-end
    spec: [EX-45, EX-47, EX-48]
    why: a start stands for the first record with at least that time, to the millisecond
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [send, t, a, {time: 1700000000001, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {time: 1700000000002, partition: 1}], returns: {partition: 1, offset: 1}}
      - {call: [send, t, c, {time: 253402300799999, partition: 1}], returns: {partition: 1, offset: 2}}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 3, bytes: 171, oldest: [0, 0], since: 1700000000001}}
      - {call: [seek_to, t, g, 0], returns: 3}
      - {call: [seek_to, t, g, 1700000000001], returns: 3}
      - {call: [seek_to, t, g, 1700000000002], returns: 2}
      - {call: [seek_to, t, g, 1700000000003], returns: 1}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [seek_to, t, g, 253402300800001], raises: invalid_argument}
      - {call: [create_group_at, t, h, 1700000000002], returns: true}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [poll, t, h, m, 2], returns: [{topic: t, partition: 1, offset: 1, payload: b}]}
      - {call: [create_group_at, t, k, 0, key], returns: true}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}, {name: h, order: partition, in_flight: 1, retrying: 0, held_back: 0}, {name: k, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [delete_group, t, k], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 2, bytes: 114, oldest: [0, 1], since: 1700000000002}}

  - id: start-among-times-that-are-not-in-order
    spec: [EX-47]
    why: the first record in the log with at least that time counts, in the history and among the retained records
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [send, t, a, {time: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 20}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 10}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, d, {time: 30}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, e, {time: 10}], returns: {partition: 0, offset: 4}}
      - {call: [seek, t, g, 0, 5], returns: true}
      - {call: [send, t, f, {time: 10}], returns: {partition: 0, offset: 5}}
      - {call: [send, t, g, {time: 40}], returns: {partition: 0, offset: 6}}
      - {call: [send, t, h, {time: 10}], returns: {partition: 0, offset: 7}}
      - {call: [seek_to, t, g, 0], returns: 8}
      - {call: [seek_to, t, g, 1], returns: 7}
      - {call: [seek_to, t, g, 10], returns: 7}
      - {call: [seek_to, t, g, 21], returns: 5}
      - {call: [seek_to, t, g, 31], returns: 2}
      - {call: [seek_to, t, g, 41], returns: 0}

  - id: start-is-found-in-each-partition
    spec: [EX-47]
    why: a partition without such a record begins with its next one, whatever time that has
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send, t, a, {time: 10, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 20, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 10, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [create_group_at, t, g, 15], returns: true}
      - {call: [send, t, d, {time: 5, partition: 1}], returns: {partition: 1, offset: 1}}
      - {call: [send, t, e, {time: 5, partition: 2}], returns: {partition: 2, offset: 0}}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [poll, t, g, m, 3], returns: [{topic: t, partition: 0, offset: 1, payload: b}, {topic: t, partition: 1, offset: 1, payload: d}, {topic: t, partition: 2, offset: 0, payload: e}]}

  - id: start-does-not-look-at-dropped-records
    spec: [EX-47, EX-45]
    why: the dropped record had the latest time, so the start now stands for a later offset
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 114], returns: true}
      - {call: [send, t, a, {time: 30}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 10}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 20}], returns: {partition: 0, offset: 2}}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [seek_to, t, g, 15], returns: 1}
      - {call: [seek_to, t, g, 25], returns: 0}

  - id: start-at-the-end-skips-no-delayed-record
    spec: [EX-47, EX-27]
    why: the record is not in the log yet
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [seek_to, t, g, 5], returns: 1}

  - id: start-removes-the-records-that-every-group-has-passed
    spec: [EX-47, EB-14]
    why: both calls make room, also without a history, unless another group needs the records
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [publish_many, t, [[0, c], [0, d]]], returns: [2, 3]}
      - {call: [create_group_at, t, h, 253402300800000], returns: true}
      - {call: [publish, t, 0, e], returns: -1}
      - {call: [seek_to, t, h, 0], returns: 2}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [seek_to, t, h, 253402300800000], returns: 0}
      - {call: [publish, t, 0, e], returns: 4}
      - {call: [seek_to, t, h, 0], returns: 1}

  - id: create-group-at-leaves-a-group-that-exists
    spec: [EX-47, EX-22]
    why: a program may call it each time it begins, but not with another order than the group's
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: false}
      - {call: [create_group_at, t, g, 253402300800000, key], raises: invalid_argument}
      - {call: [create_group_at, t, g, 253402300800001], raises: invalid_argument}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [create_group_at, t, k, 0, key], returns: true}
      - {call: [create_group_at, t, k, 0, key], returns: false}
      - {call: [create_group_at, t, k, 0, partition], raises: invalid_argument}
      - {call: [create_group_at, t, k, 0], returns: false}

  - id: seek-to-is-a-seek-in-every-partition
    spec: [EX-47, EX-09, EX-08]
    why: deliveries, back-offs and attempts end, and the lag counts a dead letter that is offered again
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[1, 2, retry, 100], [2, 3, reject, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [redeliver, t, g, [3]], returns: 1}
      - {call: [seek_to, t, g, 0], returns: 3}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 3, 0], returns: {settled: [0], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 5}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 6}]}}
      - {call: [seek_to, t, absent, 0], raises: invalid_argument}

  - id: seek-to-returns-the-lag-before-waiting-records
    spec: [EX-47, EX-28]
    why: the due record gets the room only after the call
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [peek, t, g, 0, 0, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}]}

  - id: seek-to-skips-no-record-of-a-window-by-accident
    spec: [EX-47, EX-24]
    why: only the window still has the record, so the oldest start would lose it; the refused call moves no partition
    new: [9, {max_bytes: 1000}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 10, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 10, key: "", headers: []}}]}}
      # A full broker makes the topic give up the records of the window.
      - {call: [create, x, 2], returns: true}
      - {call: [publish, x, 0, {repeat: x, times: 1000}], returns: 0}
      - {call: [publish, x, 1, a], returns: 0}
      - {call: [delete_topic, x], returns: true}
      - {call: [send, t, b, {time: 10, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [seek_to, t, g, 0], raises: invalid_argument}
      - {call: [seek_to, t, g, 20], raises: invalid_argument}
      - {call: [next_at, t, g, m, [[1, 1, keep, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {time: 10, key: "", headers: []}}]}}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [next_at, t, g, m, [[1, 1, keep, 0]], 1, 0], returns: {settled: [0], records: []}}

  - id: seek-to-skips-a-window-for-a-later-record
    spec: [EX-47, EX-24]
    why: a start behind the oldest record of the log is no accident
    new: [9, {max_bytes: 1000}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 10}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 10, key: "", headers: []}}]}}
      # A full broker makes the topic give up the records of the window.
      - {call: [create, x, 2], returns: true}
      - {call: [publish, x, 0, {repeat: x, times: 1000}], returns: 0}
      - {call: [publish, x, 1, a], returns: 0}
      - {call: [delete_topic, x], returns: true}
      - {call: [send, t, b, {time: 20}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 30}], returns: {partition: 0, offset: 2}}
      - {call: [seek_to, t, g, 20], raises: invalid_argument}
      - {call: [seek_to, t, g, 21], returns: 1}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 1, 0], returns: {settled: [0], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 2, attributes: {time: 30, key: "", headers: []}}]}}

  - id: seek-to-by-key-accepts-a-window-that-loses-nothing
    spec: [EX-47, EX-24]
    why: a dead letter stays in the window, and a record that the history has comes again
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3}]}}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0], [0, 3, ack, 0]], 2, 0], returns: {settled: [1, 0], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4}]}}
