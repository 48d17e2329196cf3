# yaml-language-server: $schema=../../case.schema.json
# Delayed records. A not_before below 10^12 has passed for poll and next, and one from 10^13 has not.
system: event
cases:
  - id: delayed-record-comes-when-it-is-due
    spec: [EX-27, EX-28]
    why: it holds back no record, gets its offset when it is published, and keeps its attributes
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a1, {time: 5, key: a, not_before: 10000000000100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a2, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 64, 10000000000099], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 64, 10000000000100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: a1, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 64, 253402300799999], returns: {settled: [1], records: []}}

  - id: delayed-record-keeps-its-headers
    spec: [EX-27, EX-15]
    why: its time says when it was sent, and not when it is due
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, key: "é", headers: [[b, "1"], [a, ""]], not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 1, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "é", headers: [[b, "1"], [a, ""]]}}]}}

  - id: delay-counts-from-the-current-time
    spec: [EX-27]
    why: it does not count from the time of the record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, delay: 315360000000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, delay: 3600000}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 1000000000000], returns: {settled: [], records: []}}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [next, t, g, m, [], 64, 0], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 64, 253402300799999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 64, 253402300799999], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}]}}

  - id: delay-of-0-is-none
    spec: [EX-27]
    why: 0 means that the option is missing, so the other one is allowed
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, delay: 0, not_before: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, delay: 0, not_before: 1}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, delay: 1, not_before: 0}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1], returns: [{record: {topic: t, partition: 0, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 1, sequence: 1}]}

  - id: delay-refuses-wrong-times
    spec: [EX-27]
    why: a call that fails has kept nothing
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, delay: 1, not_before: 1}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, delay: -1}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, delay: 315360000001}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, not_before: -1}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, not_before: 253402300800000}], raises: invalid_argument}
      - {call: [delayed, t, 0, 0, 9], returns: []}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 0, retained: 0}], groups: []}}

  - id: delayed-record-chooses-its-partition-at-once
    spec: [EX-27, EX-16]
    why: records without a key take turns with those that are not delayed, and pass a partition without room
    new: [1]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, c, {time: 5, not_before: 100}], returns: {partition: 2, offset: -2}}
      - {call: [send, t, d, {time: 5, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, e, {time: 5, not_before: 100}], raises: full}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 0, retained: 0}, {earliest: 0, next: 1, retained: 1}, {earliest: 0, next: 0, retained: 0}], groups: []}}

  - id: delayed-record-goes-to-the-partition-of-its-key
    spec: [EX-27, EX-16]
    why: these are the partitions of Kafka
    new: [9]
    steps:
      - {call: [create, t, 10], returns: true}
      - {call: [send, t, a, {time: 5, key: "21", not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, key: foobar, not_before: 100}], returns: {partition: 6, offset: -2}}
      - {call: [send, t, c, {time: 5, key: foobar, partition: 3, not_before: 100}], returns: {partition: 3, offset: -2}}

  - id: delayed-records-have-room-beside-the-log
    spec: [EX-27, EX-17]
    why: without room, send fails at once, whatever its timeout is
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [send, t, c, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, e, {time: 5, not_before: 100, timeout: 86400000}], raises: full}
      - {call: [send, t, e, {time: 5, partition: 0, delay: 1, timeout: 86400000}], raises: full}
      - {call: [delayed, t, 0, 0, 9], returns: [{record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 100, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 100, sequence: 2}]}

  - id: delayed-record-skips-only-without-a-partition
    spec: [EX-27, EX-16]
    why: a record without a partition takes the next one with room, and a record with a partition takes no other
    new: [1]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 100, partition: 0}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 100, partition: 0}], raises: full}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 1, offset: -2}}

  - id: delayed-record-leaves-its-room-when-it-is-published
    spec: [EX-27, EX-28]
    why: a record that is published makes room for exactly one delayed record
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 1, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [send, t, c, {time: 5, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, not_before: 200}], raises: full}

  - id: delayed-records-count-for-max-bytes
    spec: [EX-27, EX-28, OP-03]
    why: each counts 57 bytes; a full broker refuses one even for an empty partition, but still publishes them
    new: [9, {max_bytes: 114}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 5, partition: 0, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, partition: 0, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, partition: 1, not_before: 100}], raises: full}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [delayed, t, 0, 0, 9], returns: []}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send, t, c, {time: 5, partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}

  - id: delayed-records-are-deleted-with-their-topic
    spec: [EX-27, EX-10, OP-03]
    why: their bytes are free again
    new: [9, {max_bytes: 57}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [delete_topic, t], returns: true}
      - {call: [create, t, 1], returns: true}
      - {call: [delayed, t, 0, 0, 9], returns: []}
      - {call: [send, t, b, {time: 5, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}

  - id: delayed-record-keeps-a-group-from-being-idle
    spec: [EX-13, EX-27]
    why: the group has not settled it yet
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 0, retained: 0}], groups: [{name: g, members: [m], partitions: [{owner: m, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}]}}
      - {call: [wait_idle, t, g], raises: timed_out}
      - {call: [next_at, t, g, m, [], 64, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 64, 0], returns: {settled: [1], records: []}}
      - {call: [wait_idle, t, g], returns: null}

  - id: delayed-records-come-by-their-time
    spec: [EX-28]
    why: records that are due at the same time keep the order of sending
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, not_before: 300}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, e, {time: 5, not_before: 301}], returns: {partition: 0, offset: -2}}
      - {call: [publish, t, 0, f], returns: 0}
      - {call: [next_at, t, g, m, [], 64, 300], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: f, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 2, payload: d, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 3, payload: c, attempt: 1, delivery: 4, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 4, payload: a, attempt: 1, delivery: 5, attributes: {time: 5, key: "", headers: []}}]}}

  - id: delayed-records-wait-for-a-call-that-takes
    spec: [EX-28]
    why: a call that only settles publishes nothing, and neither does one of a stranger
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 0, 100], returns: {settled: [], records: []}}
      - {call: [poll, t, g, o, 1], returns: []}
      - {call: [next_at, t, g, o, [], 1, 100], raises: invalid_argument}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], why, 100], returns: 0}
      - {call: [delayed, t, 0, 0, 9], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 100, sequence: 1}]}

  - id: delayed-records-are-published-for-all-members-and-groups
    spec: [EX-28]
    why: a call publishes in partitions that its member does not own
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [join, t, g, o], returns: [1]}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 5, partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, o, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [next_at, t, h, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}]}}

  - id: delayed-records-are-published-by-poll-and-next
    spec: [EX-28, EX-12]
    why: both read the clock
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: b}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [send, t, c, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [next, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: c, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [next, t, g, m, [[0, 1, ack, 0]], 64, 1], returns: {settled: [1], records: []}}

  - id: delayed-record-ends-the-wait-of-next
    spec: [EX-28, EX-12]
    why: no other call is needed
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, delay: 20}], returns: {partition: 0, offset: -2}}
      - {call: [next, t, g, m, [], 1, 60000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}

  - id: delayed-record-ends-the-wait-of-its-owner
    spec: [EX-28, EX-12]
    why: the member does not own the first partition
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, m], returns: [1]}
      - {call: [send, t, a, {time: 5, delay: 20, partition: 1}], returns: {partition: 1, offset: -2}}
      - {call: [next, t, g, m, [], 1, 60000], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}

  - id: delayed-record-ends-the-wait-in-order-of-keys
    spec: [EX-28, EX-22]
    why: such a group has no owners
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 5, delay: 20}], returns: {partition: 0, offset: -2}}
      - {call: [next, t, g, m, [], 1, 60000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}

  - id: delayed-record-that-is-held-up-does-not-end-the-wait
    spec: [EX-28, EX-12]
    why: it is published during the wait, but behind a record that backs off
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [send, t, b, {time: 5, delay: 30}], returns: {partition: 0, offset: -2}}
      - {call: [next, t, g, m, [[0, 1, retry, 150]], 1, 60000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}

  - id: delayed-record-without-room-does-not-end-the-wait
    spec: [EX-28, EX-12]
    why: it is due during the wait, but the record that backs off fills the partition
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [send, t, b, {time: 5, delay: 30}], returns: {partition: 0, offset: -2}}
      - {call: [next, t, g, m, [[0, 1, retry, 150]], 1, 60000], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}

  - id: delayed-record-takes-the-room-that-a-settlement-makes
    spec: [EX-28]
    why: the call settles, publishes, and then takes
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 64, 100], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}]}}

  - id: delayed-record-follows-the-call-that-makes-room
    spec: [EX-28]
    why: a record that is due does not starve behind publishers
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [delayed, t, 0, 0, 9], returns: [{record: {topic: t, partition: 0, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 100, sequence: 1}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [delayed, t, 0, 0, 9], returns: []}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}]}}

  - id: delayed-records-follow-a-call-that-makes-room-in-two-partitions
    spec: [EX-28]
    why: each partition gets the record that has found no room
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [send, t, c, {time: 5, not_before: 100, partition: 0}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, not_before: 100, partition: 1}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 2, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [1, 2, ack, 0]], 0, 100], returns: {settled: [1, 1], records: []}}
      - {call: [delayed, t, 0, 0, 9], returns: []}

  - id: delayed-record-that-is-not-due-takes-no-room
    spec: [EX-28]
    why: only the record that has found no room follows the call that makes some
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [send, t, c, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 1, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 100], returns: {settled: [1], records: []}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [delayed, t, 0, 0, 9], returns: [{record: {topic: t, partition: 0, offset: -2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 200, sequence: 2}]}

  - id: delayed-records-are-published-262144-bytes-in-a-call
    spec: [EX-28]
    why: each large record counts 56 bytes and its payload; the limit is for each partition
    new: [9, {max_payload: 131072}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [send, t, {repeat: x, times: 131016}, {time: 5, partition: 0, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, {repeat: x, times: 131016}, {time: 5, partition: 0, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, partition: 0, not_before: 101}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, {repeat: x, times: 131016}, {time: 5, partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, {repeat: x, times: 131015}, {time: 5, partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, c, {time: 5, partition: 1, not_before: 102}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: []}}
      - {call: [delayed, t, 0, 0, 9], returns: [{record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 101, sequence: 3}]}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: []}}
      - {call: [delayed, t, 0, 0, 9], returns: []}
