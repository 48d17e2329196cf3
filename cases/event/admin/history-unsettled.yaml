# yaml-language-server: $schema=../../case.schema.json
# Records that enter a history before a group ordered by key has settled them.
# A record from publish with a payload of one byte counts 33 bytes.
system: event
cases:
  - id: history-keeps-unsettled-records-beyond-max-bytes
    spec: [EX-49, EX-45, EX-48]
    why: they count only when they are settled, and until then the group can go back to them
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 33], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 0, bytes: 0, oldest: [0], since: 0}}
      - {call: [seek_to, t, g, 0], returns: 3}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 0, bytes: 0, oldest: [0], since: 0}}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 5}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 6}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [0], since: 0}}
      - {call: [next_at, t, g, m, [[0, 5, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [1], since: 0}}
      - {call: [next_at, t, g, m, [[0, 6, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [2], since: 0}}

  - id: history-keeps-the-backlog-of-a-key
    spec: [EX-49, EX-48]
    why: records that are held back are exempt, too, and give the history no since
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: k}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, key: k}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: []}}]}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1, records: 0, bytes: 0, oldest: [0], since: 0}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1, records: 0, bytes: 0, oldest: [1], since: 0}}
      - {call: [seek_to, t, g, 0], returns: 2}

  - id: new-group-begins-at-the-first-open-record
    spec: [EB-07, EX-49]
    why: it gets all that some group has not committed, also a settled record behind an unsettled one
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d]]], returns: [0, 1, 2, 3]}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [0, 3, ack, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [join_with, t, k, m, {order: key}], returns: []}
      - {call: [next_at, t, k, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 5}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 6}]}}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: open-record-waits-for-every-group
    spec: [EX-49, EB-07]
    why: while a group has gone back, it counts as unsettled even after the window has settled it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [create_group, t, slow], returns: true}
      - {call: [seek, t, slow, 0, 1], returns: true}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [0, 2, ack, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 33, oldest: [0], since: 0}}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [seek, t, slow, 0, 2], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 33, oldest: [0], since: 0}}
      - {call: [ack, t, h, m, 0, 1], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [0], since: 0}}

  - id: settled-record-is-never-open-again
    spec: [EX-49, EB-07]
    why: in a second window it still counts for the history, and a new group begins after it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [seek_to, t, g, 0], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 33, oldest: [0], since: 0}}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: open-records-end-with-a-seek-or-the-last-group
    spec: [EX-49, EX-45]
    why: the history counts them at once, and drops those beyond its limit
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 33], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [1], since: 0}}
      - {call: [publish_many, t, [[0, c], [0, d]]], returns: [2, 3]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [1], since: 0}}
      - {call: [delete_group, t, g], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [3], since: 0}}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 1], returns: []}

  - id: failing-record-does-not-hold-back-max-bytes
    spec: [EX-49, EX-45]
    why: one record is left in the window, so only the last one is exempt; the window keeps its own copy
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 33], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d]]], returns: [0, 1, 2, 3]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0], [0, 3, ack, 0], [0, 4, ack, 0]], 0, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [2], since: 0}}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 5}]}}
      - {call: [next_at, t, g, m, [[0, 5, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [3], since: 0}}

  - id: unsettled-records-of-all-groups-are-added
    spec: [EX-49, EX-48]
    why: each group has settled what the other has left, so no record is settled
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join_with, t, h, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, h, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 4}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 5}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 6}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0], [0, 3, ack, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 0, bytes: 0, oldest: [0], since: 0}}
      - {call: [next_at, t, h, m, [[0, 4, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 0, bytes: 0, oldest: [0], since: 0}}
      - {call: [next_at, t, h, m, [[0, 5, ack, 0], [0, 6, ack, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [0], since: 0}}

  - id: dead-letter-in-a-window-is-no-unsettled-record
    spec: [EX-49, EX-24]
    why: only the failing record counts
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3}]}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 33, oldest: [0], since: 0}}

  - id: unsettled-records-give-way-to-the-option-max-bytes
    spec: [EX-45, EX-49]
    why: the limit of the broker is for all records of a history
    new: [9, {max_bytes: 132}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 0, bytes: 0, oldest: [0], since: 0}}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 0, bytes: 0, oldest: [1], since: 0}}
