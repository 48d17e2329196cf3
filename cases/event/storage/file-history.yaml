# yaml-language-server: $schema=../../case.schema.json
# What a file keeps of pauses and histories.
system: event
cases:
  - id: file-keeps-a-pause
    spec: [FI-02, FI-09, EX-42]
    why: a backup is paused, too, and resume lasts as well
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [pause, t, g], returns: true}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [resume, t, g], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [is_paused, t, g], returns: false}
      - {call: [reopen, copy], returns: null}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [resume, t, g], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: file-keeps-a-history
    spec: [FI-02, FI-09, EX-44, EX-45, EX-47]
    why: a backup also has the limits, the times, the order in which records entered, and a group in the history
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [send, t, a, {time: 10, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 20, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 10, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [seek, t, g, 1, 1], returns: true}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [create_group_at, t, h, 20], returns: true}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 3, bytes: 171, oldest: [0, 0], since: 10}}
      - {call: [seek_to, t, g, 15], returns: 1}
      - {call: [reopen, copy], returns: null}
      - {call: [retain, t, 0, 114], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 114, records: 2, bytes: 114, oldest: [0, 1], since: 10}}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [reopen, copy], returns: null}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 1, bytes: 57, oldest: [1, 1], since: 20}}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [poll, t, h, m, 2], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: file-keeps-a-history-for-a-time-alone
    spec: [EX-46, FI-02]
    why: a file needs no max_bytes
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 600000, 0], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [history, t], returns: {duration: 600000, max_bytes: 0, records: 1, bytes: 33, oldest: [0], since: 0}}

  - id: file-keeps-no-id-of-a-replayed-record
    spec: [FI-02, FI-09, EX-44]
    why: a backup knows which records of a window came from the history
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [create_group_at, t, g, 253402300800000, key], returns: true}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1}}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: z}}]}}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, copy], returns: null}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 2}}

  - id: file-keeps-the-arrival-of-a-delayed-record
    spec: [FI-02, FI-09, EX-47]
    why: a backup knows when the records were due, in the history and after it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [seek_to, t, g, 101], returns: 1}
      - {call: [seek_to, t, g, 100], returns: 2}
      - {call: [reopen, copy], returns: null}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 57, oldest: [0], since: 100}}
      - {call: [seek_to, t, g, 200], returns: 1}
      - {call: [seek_to, t, g, 100], returns: 2}
      - {call: [seek_to, t, g, 201], returns: 0}

  - id: file-keeps-which-records-are-open
    spec: [FI-02, FI-09, EX-49]
    why: the settled record stays settled in a second window, and a new group begins at the open one
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 4}]}}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 33, oldest: [0], since: 0}}
      - {call: [reopen, copy], returns: null}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 33, oldest: [0], since: 0}}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: file-keeps-a-replay
    spec: [FI-02, FI-09, EX-50]
    why: the group has left the history, and the partition retains more than its capacity
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [publish_many, t, [[0, c], [0, d], [0, e]]], returns: [2, 3, 4]}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [publish, t, 0, f], returns: 5}
      - {call: [reopen, copy], returns: null}
      - {call: [publish, t, 0, f], returns: 5}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [reopen, copy], returns: null}
      - {call: [publish_many, t, [[0, g], [0, h]]], returns: [6, -1]}

  - id: file-has-room-for-a-replay-without-max-bytes
    spec: [EX-50, EX-46]
    why: a history with a duration alone is never used up
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 600000, 0], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [reopen, first], returns: null}
      - {call: [publish_many, t, [[0, c], [0, d], [0, e]]], returns: [2, 3, 4]}

  - id: file-counts-a-replay-exactly-in-a-new-history
    spec: [FI-09, EX-50]
    why: the removed record shares a block with the retained ones, but does not count
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [seek_to, t, g, 0], returns: 1}
      - {call: [publish_many, t, [[0, b], [0, c], [0, d], [0, e]]], returns: [1, 2, 3, 4]}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, copy], returns: null}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [retain, t, 0, 100], returns: true}
      - {call: [publish_many, t, [[0, f], [0, g]]], returns: [5, -1]}
