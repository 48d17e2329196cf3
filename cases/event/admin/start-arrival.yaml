# yaml-language-server: $schema=../../case.schema.json
# Starts among delayed records, and records without a time. 1700000000000 is in the past, and 8796093022208 in the future.
system: event
cases:
  - id: start-in-the-past-keeps-delayed-records-that-wait
    spec: [EX-47, EX-27]
    why: they were sent before the start but due after it, to the millisecond
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [seek_to, t, g, 50], returns: 4}
      - {call: [seek_to, t, g, 100], returns: 4}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [seek_to, t, g, 101], returns: 0}

  - id: start-in-the-past-keeps-a-record-with-a-delay
    spec: [EX-47, EX-27]
    why: its delay ran from the current time, so its own time does not count
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, delay: 1}], returns: {partition: 0, offset: -2}}
      - {call: [next, t, g, m, [], 1, 60000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [seek_to, t, g, 1700000000000], returns: 1}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}

  - id: start-in-the-past-repeats-delayed-records-that-were-handled
    spec: [EX-47, EX-48]
    why: a group that goes back and a new group by key both get all that was due since the start
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 40}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 114, oldest: [0], since: 40}}
      - {call: [create_group_at, t, k, 50, key], returns: true}
      - {call: [join_with, t, k, m, {order: key}], returns: []}
      - {call: [next_at, t, k, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [seek_to, t, g, 50], returns: 2}
      - {call: [seek_to, t, k, 100], returns: 2}
      - {call: [seek_to, t, g, 40], returns: 3}

  - id: start-counts-a-time-that-is-later-than-the-due-time
    spec: [EX-47, EX-48]
    why: the later of the two is the arrival
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 200, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [seek_to, t, g, 200], returns: 1}
      - {call: [seek_to, t, g, 201], returns: 0}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 57, oldest: [0], since: 200}}
      - {call: [seek_to, t, g, 200], returns: 1}

  - id: start-in-the-past-keeps-records-without-a-time
    spec: [EX-47]
    why: a retained record from publish counts as arrived now, so only the end skips it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [send, t, a, {time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [publish_many, t, [[0, b], [0, c]]], returns: [1, 2]}
      - {call: [seek_to, t, g, 1700000000000], returns: 2}
      - {call: [create_group_at, t, h, 1700000000000], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [seek_to, t, h, 253402300800000], returns: 0}

  - id: start-in-the-past-repeats-records-without-a-time
    spec: [EX-47, EX-48]
    why: in the history, they count as arrived when they were settled, but give it no since
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [0], since: 0}}
      - {call: [seek_to, t, g, 1700000000000], returns: 2}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}

  - id: seek-to-keeps-a-window-that-the-start-asks-for
    spec: [EX-47, EX-24]
    why: only the window has these records, so they stay in it, and come again from the first attempt; the other partition moves
    new: [9, {max_bytes: 1000}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 10, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 10, key: "", headers: []}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      # A full broker makes the topic give up the records of the window.
      - {call: [create, x, 2], returns: true}
      - {call: [publish, x, 0, {repeat: x, times: 1000}], returns: 0}
      - {call: [publish, x, 1, a], returns: 0}
      - {call: [delete_topic, x], returns: true}
      - {call: [send, t, c, {time: 5, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 100]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [seek_to, t, g, 10], returns: 2}
      - {call: [next_at, t, g, m, [[0, 2, keep, 0]], 1, 0], returns: {settled: [0], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3, attributes: {time: 10, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [seek_to, t, g, 1700000000000], returns: 1}

  - id: seek-to-the-future-is-invalid
    spec: [EX-47]
    why: it would skip the backlog, so only the end may do that, even for a record that has such a time
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 8796093022208}], returns: {partition: 0, offset: 1}}
      - {call: [seek_to, t, g, 8796093022208], raises: invalid_argument}
      - {call: [seek_to, t, g, 253402300799999], raises: invalid_argument}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}

  - id: new-group-in-the-future-is-invalid
    spec: [EX-47]
    why: it creates no group and gives up no record, and a group that exists does not excuse it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 8796093022208], raises: invalid_argument}
      - {call: [create_group_at, t, g, 253402300799999, key], raises: invalid_argument}
      - {call: [create_group, t, g], returns: true}
      - {call: [create_group_at, t, g, 8796093022208], raises: invalid_argument}
      - {call: [seek_to, t, g, 0], returns: 1}

  - id: seek-to-the-end-skips-a-window
    spec: [EX-47, EX-24]
    why: also if only the window has a record
    new: [9, {max_bytes: 1000}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      # A full broker makes the topic give up the records of the window.
      - {call: [create, x, 2], returns: true}
      - {call: [publish, x, 0, {repeat: x, times: 1000}], returns: 0}
      - {call: [publish, x, 1, a], returns: 0}
      - {call: [delete_topic, x], returns: true}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}

  - id: a-window-of-a-new-group-keeps-no-id-of-the-history
    spec: [EX-44, EX-49, EX-36]
    why: the record behind a failing one is settled, though not yet for the history, so its id is free, also when a new group takes it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [join_with, t, h, m, {order: key}], returns: []}
      - {call: [next_at, t, h, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 2}}

  - id: seek-to-loses-no-record-of-a-window-that-the-start-asks-for
    spec: [EX-47, EX-24]
    why: only the window has the record, so the start is refused although the log begins with an earlier one
    new: [9, {max_bytes: 1000}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 10, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 30, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 10, key: "", headers: []}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 30, key: "", headers: []}}]}}
      # A full broker makes the topic give up the records of the window.
      - {call: [create, x, 2], returns: true}
      - {call: [publish, x, 0, {repeat: x, times: 1000}], returns: 0}
      - {call: [publish, x, 1, a], returns: 0}
      - {call: [delete_topic, x], returns: true}
      - {call: [send, t, c, {time: 10, partition: 0}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, d, {time: 40, partition: 0}], returns: {partition: 0, offset: 3}}
      - {call: [seek_to, t, g, 30], raises: invalid_argument}
      - {call: [next_at, t, g, m, [[0, 2, keep, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [seek_to, t, g, 31], returns: 1}
      - {call: [next_at, t, g, m, [[0, 2, keep, 0]], 0, 0], returns: {settled: [0], records: []}}

  - id: seek-to-cannot-keep-a-window-and-repeat-the-history
    spec: [EX-47, EX-24]
    why: the start asks for a window-only record, and for a settled record after it
    new: [9, {max_bytes: 1000}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 10, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 10, key: "", headers: []}}]}}
      # A full broker makes the topic give up the records of the window.
      - {call: [create, x, 2], returns: true}
      - {call: [publish, x, 0, {repeat: x, times: 1000}], returns: 0}
      - {call: [publish, x, 1, a], returns: 0}
      - {call: [delete_topic, x], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [send, t, b, {time: 10, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 10, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [seek_to, t, g, 10], raises: invalid_argument}
      - {call: [next_at, t, g, m, [[0, 1, keep, 0]], 0, 0], returns: {settled: [1], records: []}}
