# yaml-language-server: $schema=../../case.schema.json
# Histories in a broker with the option max_bytes. A record from publish with a payload of one byte counts 33 bytes.
system: event
cases:
  - id: history-gives-way-before-each-record
    spec: [EX-45, OP-03]
    why: it drops while the sum is at least max_bytes, so the broker takes as much as without a history
    new: [9, {max_bytes: 99}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 3, bytes: 99, oldest: [0], since: 0}}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [1], since: 0}}
      - {call: [publish_many, t, [[0, e], [0, f], [0, g]]], returns: [4, 5, -1]}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 0, bytes: 0, oldest: [3], since: 0}}

  - id: history-stays-just-below-max-bytes
    spec: [EX-45]
    why: only the sum before the record counts
    new: [9, {max_bytes: 67}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [publish, t, 0, {repeat: x, times: 100}], returns: 2}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [0], since: 0}}

  - id: history-gives-way-to-each-record-of-send-many
    spec: [EX-45, EX-33]
    why: the first record costs one old record, and the second, which follows 57 bytes, another
    new: [9, {max_bytes: 132}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d]]], returns: [0, 1, 2, 3]}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [send_many, t, [{payload: e, time: 5}, {payload: f, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 4}, {partition: 0, offset: 5}]}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [2], since: 0}}

  - id: history-gives-way-to-a-delayed-record-only-once
    spec: [EX-45, EX-28]
    why: it drops when the record is delayed, and not when it is due
    new: [9, {max_bytes: 99}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [send, t, d, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [1], since: 0}}
      - {call: [next_at, t, g, m, [], 1, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [1], since: 0}}

  - id: history-does-not-give-way-in-vain
    spec: [EX-45, EX-35]
    why: a record without room and a duplicate are not published
    new: [1, {max_bytes: 200}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [send, t, c, {time: 5, id: x, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [publish, t, 0, d], returns: -1}
      - {call: [send, t, d, {time: 5, partition: 0}], raises: full}
      - {call: [send, t, d, {time: 5, id: x, partition: 1}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [0, 0], since: 0}}
      - {call: [publish, t, 1, d], returns: 1}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 33, oldest: [1, 0], since: 0}}

  - id: largest-history-gives-way
    spec: [EX-45]
    why: the topic that gets the record does not matter, and of two equal histories the first by name drops
    new: [9, {max_bytes: 165}]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [create, t, 1], returns: true}
      - {call: [retain, u, 0, 1000], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish_many, u, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [create_group_at, u, g, 253402300800000], returns: true}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [publish, t, 0, x], returns: 2}
      - {call: [history, u], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [1], since: 0}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [0], since: 0}}
      - {call: [publish, u, 0, x], returns: 3}
      - {call: [history, u], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [1], since: 0}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 33, oldest: [1], since: 0}}

  - id: history-that-is-replayed-does-not-give-way
    spec: [EX-44, EX-45]
    why: a smaller history drops instead, and what remains still makes the broker no fuller
    new: [9, {max_bytes: 99}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [retain, u, 0, 1000], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [publish, u, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [create_group_at, u, g, 253402300800000], returns: true}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [publish_many, u, [[0, b], [0, c], [0, d], [0, e]]], returns: [1, 2, 3, -1]}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [0], since: 0}}
      - {call: [history, u], returns: {duration: 0, max_bytes: 1000, records: 0, bytes: 0, oldest: [1], since: 0}}

  - id: replayed-record-counts-in-its-window
    spec: [EX-44, EX-24, OP-03]
    why: the window has a copy, as it has of any other record
    new: [9, {max_bytes: 33}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [seek_to, t, g, 0], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, b], returns: 1}

  - id: history-by-time-is-bounded-by-the-broker
    spec: [EX-45, EX-46]
    why: the history needs no max_bytes of its own, because it gives way
    new: [9, {max_bytes: 99}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 600000, 0], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [history, t], returns: {duration: 600000, max_bytes: 0, records: 3, bytes: 99, oldest: [0], since: 0}}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [history, t], returns: {duration: 600000, max_bytes: 0, records: 2, bytes: 66, oldest: [1], since: 0}}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [3], since: 0}}

  - id: history-by-time-has-room-for-a-replay
    spec: [EX-46, EX-50, OP-03]
    why: the replayed partition exceeds its capacity, until the broker is full
    new: [1, {max_bytes: 99}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 600000, 0], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [seek_to, t, g, 0], returns: 1}
      - {call: [publish_many, t, [[0, b], [0, c], [0, d], [0, e]]], returns: [1, 2, 3, -1]}
