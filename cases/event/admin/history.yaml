# yaml-language-server: $schema=../../case.schema.json
# A record from publish with a payload of one byte counts 33 bytes.
system: event
cases:
  - id: retain-says-whether-it-changed-a-limit
    spec: [EX-44, EX-48]
    why: history returns the limits to the millisecond and the byte, and a new topic has none
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [0, 0], since: 0}}
      - {call: [retain, t, 0, 0], returns: false}
      - {call: [retain, t, 600001, 1000], returns: true}
      - {call: [retain, t, 600001, 1000], returns: false}
      - {call: [history, t], returns: {duration: 600001, max_bytes: 1000, records: 0, bytes: 0, oldest: [0, 0], since: 0}}
      - {call: [retain, t, 315360000000, 1000], returns: true}
      - {call: [retain, t, 315360000000, 9223372036854775807], returns: true}
      - {call: [history, t], returns: {duration: 315360000000, max_bytes: 9223372036854775807, records: 0, bytes: 0, oldest: [0, 0], since: 0}}
      - {call: [retain, t, 315360000001, 1000], raises: invalid_argument}
      - {call: [retain, t, 0, 0], returns: true}

  - id: history-is-off-by-default
    spec: [EX-44, EB-14]
    why: a removed record is gone, and a later retain does not bring it back
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 0, bytes: 0, oldest: [1], since: 0}}
      - {call: [seek, t, g, 0, 0], raises: invalid_argument}

  - id: history-takes-removed-records-and-makes-no-partition-full
    spec: [EX-44, EX-48, EX-31]
    why: a record enters with the last ack, is no longer retained, and peek still returns it
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [send, t, a, {time: 5, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 0, bytes: 0, oldest: [0], since: 0}}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 1, bytes: 65, oldest: [0], since: 5}}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [peek, t, "", 0, 0, 9], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0}]}
      - {call: [peek, t, "", 0, 0, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: []}}]}
      - {call: [peek, t, "", 0, 1, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0}]}
      - {call: [peek, t, g, 0, 0, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0}]}

  - id: history-says-how-far-back-it-reaches
    spec: [EX-48]
    why: since looks only at each partition's first record in the history, and ignores one without a time
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 1001, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 7001, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, d, {time: 2001, partition: 1}], returns: {partition: 1, offset: 1}}
      - {call: [send, t, e, {time: 5001, partition: 2}], returns: {partition: 2, offset: 0}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 90, oldest: [0, 0, 0], since: 0}}
      - {call: [seek, t, g, 1, 2], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 4, bytes: 204, oldest: [0, 0, 0], since: 7001}}
      - {call: [seek, t, g, 2, 1], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 5, bytes: 261, oldest: [0, 0, 0], since: 5001}}
      - {call: [retain, t, 0, 228], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 228, records: 4, bytes: 228, oldest: [1, 0, 0], since: 1001}}

  - id: history-is-not-where-a-new-group-begins
    spec: [EX-44, EB-07]
    why: without a start, a group begins at the earliest retained record
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: history-drops-records-beyond-max-bytes
    spec: [EX-45]
    why: a history may have exactly max_bytes, and a lower limit holds at once
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 99], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d]]], returns: [0, 1, 2, 3]}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 99, records: 3, bytes: 99, oldest: [0], since: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 3, payload: d}]}
      - {call: [ack, t, g, m, 0, 3], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 99, records: 3, bytes: 99, oldest: [1], since: 0}}
      - {call: [retain, t, 0, 98], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 98, records: 2, bytes: 66, oldest: [2], since: 0}}
      - {call: [seek, t, g, 0, 1], raises: invalid_argument}
      - {call: [retain, t, 0, 1], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1, records: 0, bytes: 0, oldest: [4], since: 0}}

  - id: history-drops-the-record-that-entered-first
    spec: [EX-45]
    why: the limit is for all partitions together, and neither the partition nor the time of a record counts
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 114], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 1, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 2, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 3, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, d, {time: 4, partition: 1}], returns: {partition: 1, offset: 1}}
      - {call: [seek, t, g, 1, 1], returns: true}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 114, records: 2, bytes: 114, oldest: [0, 1], since: 1}}
      - {call: [seek, t, g, 1, 2], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 114, records: 2, bytes: 114, oldest: [1, 1], since: 2}}

  - id: history-takes-the-lowest-partition-first
    spec: [EX-44, EX-45, EB-19]
    why: records that are removed at once enter by partition, whenever they were published
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [retain, t, 0, 99], returns: true}
      - {call: [create_group, t, slow], returns: true}
      - {call: [publish_many, t, [[2, a], [1, b], [0, c], [1, d], [0, e]]], returns: [0, 0, 0, 1, 1]}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 99, records: 0, bytes: 0, oldest: [0, 0, 0], since: 0}}
      - {call: [delete_group, t, slow], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 99, records: 3, bytes: 99, oldest: [2, 0, 0], since: 0}}

  - id: history-takes-the-records-of-a-batch-in-its-order
    spec: [EX-45, EB-17, EX-01]
    why: each acknowledgement removes its own record, so the last one stays
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 33], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [1, b], [0, c], [1, d]]], returns: [0, 0, 1, 1]}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack_many, t, g, m, [[1, 0], [0, 0]]], returns: [true, true]}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [0, 1], since: 0}}
      - {call: [next_at, t, g, m, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: c, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 1, payload: d, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[1, 2, ack, 0], [0, 1, reject, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [1, 2], since: 0}}

  - id: history-takes-records-as-they-enter-a-window
    spec: [EX-44, EX-45, EX-23]
    why: the partitions take turns, so each keeps its last record
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 66], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b], [1, c], [1, d]]], returns: [0, 1, 0, 1]}
      - {call: [next_at, t, g, m, [], 4, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: c, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3}, {topic: t, partition: 1, offset: 1, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [1, 2, ack, 0], [0, 3, ack, 0], [1, 4, ack, 0]], 0, 0], returns: {settled: [1, 1, 1, 1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 66, records: 2, bytes: 66, oldest: [1, 1], since: 0}}

  - id: history-outlasts-the-groups-but-not-the-topic
    spec: [EX-44, EX-45, EX-10]
    why: without groups, no record enters, and any record can be dropped
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [create_group, t, g], returns: true}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [0], since: 0}}
      - {call: [retain, t, 0, 33], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [1], since: 0}}
      - {call: [delete_topic, t], returns: true}
      - {call: [create, t, 1], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [0], since: 0}}

  - id: history-does-not-keep-ids
    spec: [EX-44, EX-36]
    why: without an id window, the id ends when its record enters the history, and a replay does not renew it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1}}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 2}}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [send, t, d, {time: 5, id: z}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, e, {time: 5, id: x}], returns: {partition: 0, offset: 2, duplicate: true}}

  - id: history-keeps-no-id-in-a-second-window
    spec: [EX-44, EX-36]
    why: the record keeps its id in the window that it entered while it was retained, but not after a seek
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 1, duplicate: true}}
