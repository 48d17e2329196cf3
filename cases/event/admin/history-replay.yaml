# yaml-language-server: $schema=../../case.schema.json
# Groups that read a history. A record from publish with a payload of one byte counts 33 bytes.
system: event
cases:
  - id: replay-gets-the-history-and-then-the-retained-records
    spec: [EX-44, EX-09]
    why: the group has not acknowledged the retained record, which so stays, and the history is never retained again
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [seek, t, h, 0, 0], returns: true}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [describe, t], returns: {partitions: [{earliest: 2, next: 3, retained: 1}], groups: [{name: g, members: [m], partitions: [{owner: m, committed: 3, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}, {name: h, members: [m], partitions: [{owner: m, committed: 0, lag: 3, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}]}}
      - {call: [peek, t, h, 0, 1, 9], returns: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 0, delivery: 0}]}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, h, m, 0, 0], returns: true}
      - {call: [next_at, t, h, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, h, m, [[0, 1, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 2}]}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 2, bytes: 66, oldest: [0], since: 0}}
      - {call: [next_at, t, h, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 3, bytes: 99, oldest: [0], since: 0}}

  - id: replay-has-attempts-and-dead-letters
    spec: [EX-44, EX-07, EX-29, EX-30]
    why: a record of the history is like a retained one, and its dead letter outlasts it
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [send, t, a, {time: 5, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [wait_idle, t, g], raises: timed_out}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 100]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0, attributes: {time: 5, key: k, headers: []}}, member: "", since: 0, rests_until: 100}]}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 2, full: 0, retained: 0, sent: 1, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 0, retrying: 1, dead_letters: 0, oldest: 5, since: 0, acknowledged: 0, failed: 1, reason: "", failed_at: 0}]}}
      - {call: [retry_record_now, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2, attributes: {time: 5, key: k, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 1, 0], returns: {settled: [1], records: []}}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [1], since: 0}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2, attributes: {time: 5, key: k, headers: []}}]}

  - id: replay-by-key-keeps-the-order-of-each-key
    spec: [EX-44, EX-23]
    why: the history is longer than the capacity, and a retained record waits behind the replayed ones of its key
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [send, t, a, {time: 5, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: l}], returns: {partition: 0, offset: 1}}
      - {call: [create_group_at, t, g, 253402300800000, key], returns: true}
      - {call: [send, t, c, {time: 5, key: k}], returns: {partition: 0, offset: 2}}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [send, t, d, {time: 5, key: k}], returns: {partition: 0, offset: 3}}
      - {call: [seek_to, t, g, 0], returns: 4}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: l, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 9, 0], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 9, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: []}}]}}

  - id: replay-holds-its-records-beyond-max-bytes
    spec: [EX-45]
    why: the history drops a later record of another partition instead, and the others as the group passes them
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [1, d]]], returns: [0, 1, 2, 0]}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [retain, t, 0, 33], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 3, bytes: 99, oldest: [0, 1], since: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 3, bytes: 99, oldest: [0, 1], since: 0}}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 2, bytes: 66, oldest: [1, 1], since: 0}}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 33, records: 1, bytes: 33, oldest: [2, 1], since: 0}}

  - id: replay-goes-on-after-the-history-is-turned-off
    spec: [EX-45]
    why: the slowest group decides what stays, also without members, and new records leave no history
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d]]], returns: [0, 1, 2, 3]}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [create_group, t, slow], returns: true}
      - {call: [seek, t, slow, 0, 1], returns: true}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 2, bytes: 66, oldest: [1], since: 0}}
      - {call: [delete_group, t, slow], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 1, bytes: 33, oldest: [2], since: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: c}]}
      - {call: [ack, t, g, m, 0, 2], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 3, payload: d}]}
      - {call: [ack, t, g, m, 0, 3], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [4], since: 0}}

  - id: replay-by-key-holds-only-what-has-not-entered-the-window
    spec: [EX-45, EX-24]
    why: the window has a copy, so the history drops the record, which still comes again after a failure
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 2, bytes: 66, oldest: [0], since: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 1, bytes: 33, oldest: [1], since: 0}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0]], 2, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3}]}}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [2], since: 0}}
