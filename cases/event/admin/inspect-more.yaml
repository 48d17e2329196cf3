# yaml-language-server: $schema=../../case.schema.json
# Further fields of inspect. A case names only those that it is about.
system: event
cases:
  - id: inspect-more-of-a-new-topic
    spec: [EX-29]
    why: every number is 0, and every time is missing
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 0, sent: 0, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0, damaged: 0, redeliveries: 0, waiting_since: 0, paused_since: 0, replaying: false, full_windows: 0}], blocked: {by_bytes: 0, by_batch: 0, for_delays: 0}, ids: 0, id_window: 3600000, history: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [0], since: 0}, history_cut_at: 0}}

  - id: inspect-counts-the-partitions-that-max-bytes-blocks
    spec: [EX-29, OP-03]
    why: neither a partition at its capacity counts, nor an empty one, which still takes a record
    new: [2, {max_bytes: 132}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [1, c]]], returns: [0, 1, 0]}
      - {call: [inspect, t], returns: {partitions: 4, capacity: 2, full: 1, retained: 3, sent: 3, delayed: 0, next_due: 0, groups: [], blocked: {by_bytes: 0, by_batch: 0, for_delays: 0}}}
      - {call: [publish, t, 2, d], returns: 0}
      - {call: [inspect, t], returns: {partitions: 4, capacity: 2, full: 1, retained: 4, sent: 4, delayed: 0, next_due: 0, groups: [], blocked: {by_bytes: 2, by_batch: 0, for_delays: 0}}}

  - id: inspect-counts-the-partitions-that-refuse-delayed-records
    spec: [EX-29, EX-27]
    why: their logs still have room
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send, t, a, {time: 5, partition: 0, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, a, {time: 5, partition: 0, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, a, {time: 5, partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, a, {time: 5, partition: 2, not_before: 100}], returns: {partition: 2, offset: -2}}
      - {call: [send, t, a, {time: 5, partition: 2, not_before: 100}], returns: {partition: 2, offset: -2}}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 2, full: 0, retained: 0, sent: 0, delayed: 5, next_due: 100, groups: [], blocked: {by_bytes: 0, by_batch: 0, for_delays: 2}}}

  - id: inspect-counts-the-ids-in-their-window
    spec: [EX-29, EX-36]
    why: the id of a delayed record has no window yet, and a retained record keeps its id without one
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 600500], returns: 3600000}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: w, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 2, sent: 2, delayed: 1, next_due: 100, groups: [], ids: 2, id_window: 600500}}
      - {call: [set_id_window, t, 0], returns: 600500}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 2, sent: 2, delayed: 1, next_due: 100, groups: [], ids: 0, id_window: 0}}

  - id: inspect-counts-ids-that-are-forgotten-or-kept
    spec: [EX-29, EX-52]
    why: forget and latest end a window, and cancel_keeping_id begins one
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 1}}
      - {call: [forget, t, x], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 2, sent: 2, delayed: 0, next_due: 0, groups: [], ids: 1}}
      - {call: [send, t, c, {time: 5, id: z, not_before: 100, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 2, sent: 2, delayed: 1, next_due: 100, groups: [], ids: 0}}
      - {call: [cancel_keeping_id, t, z], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 2, sent: 2, delayed: 0, next_due: 0, groups: [], ids: 1}}

  - id: inspect-has-the-history
    spec: [EX-29, EX-48]
    why: it is the result of history
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 600500, 1000], returns: true}
      - {call: [send, t, a, {time: 1500, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [publish_many, t, [[0, b], [0, c]]], returns: [0, 1]}
      - {call: [publish, t, 1, d], returns: 1}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [retain, t, 600500, 90], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [inspect, t], returns: {partitions: 2, capacity: 9, full: 0, retained: 0, sent: 4, delayed: 0, next_due: 0, groups: [], history: {duration: 600500, max_bytes: 90, records: 2, bytes: 90, oldest: [2, 0], since: 1500}, history_cut_at: 0}}

  - id: inspect-says-when-the-history-was-cut
    spec: [EX-29, EX-45]
    why: the time is missing again when the history drops a record for its own limit
    new: [9, {max_bytes: 99}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 0, sent: 3, delayed: 0, next_due: 0, groups: [], history_cut_at: 0}}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 4, delayed: 0, next_due: 0, groups: [], history_cut_at: {set: true}}}
      - {call: [retain, t, 0, 66], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 4, delayed: 0, next_due: 0, groups: [], history_cut_at: {set: true}}}
      - {call: [retain, t, 0, 65], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 4, delayed: 0, next_due: 0, groups: [], history_cut_at: 0}}

  - id: inspect-shows-no-cut-of-a-history-that-has-ended
    spec: [EX-29, EX-45]
    why: the history had no record left to drop for its limits
    new: [9, {max_bytes: 33}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [], history_cut_at: {set: true}}}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [], history_cut_at: 0}}

  - id: inspect-counts-redeliveries
    spec: [EX-29, EX-08]
    why: they are part of the lag until they are settled, also in flight
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1, 2]], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 7], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}]}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 3, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 3, in_flight: 1, retrying: 0, dead_letters: 0, oldest: 0, since: 7, acknowledged: 0, failed: 2, reason: "", failed_at: 0, redeliveries: 2}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 0, 7], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 3, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 2, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 1, failed: 2, reason: "", failed_at: 0, redeliveries: 1}]}}

  - id: inspect-counts-redeliveries-by-key
    spec: [EX-29, EX-08]
    why: they are part of the lag until they are settled, also in flight
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1, 2]], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 7], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 3}]}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 3, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 3, in_flight: 1, retrying: 0, dead_letters: 0, oldest: 0, since: 7, acknowledged: 0, failed: 2, reason: "", failed_at: 0, redeliveries: 2}]}}
      - {call: [next_at, t, g, m, [[0, 3, ack, 0]], 0, 7], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 3, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 2, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 1, failed: 2, reason: "", failed_at: 0, redeliveries: 1}]}}

  - id: inspect-counts-the-wait-of-a-delayed-record-from-when-it-was-due
    spec: [EX-29, EX-28]
    why: oldest has the time of its send, and an earlier record has waited since its own time
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 1200}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 1300, not_before: 5500}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 1, 6000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 1200, key: "", headers: []}}]}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 2, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 2, in_flight: 1, retrying: 0, dead_letters: 0, oldest: 1200, since: 6000, acknowledged: 0, failed: 0, reason: "", failed_at: 0, waiting_since: 1200}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 6000], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 1300, since: 0, acknowledged: 1, failed: 0, reason: "", failed_at: 0, waiting_since: 5500}]}}

  - id: inspect-says-since-when-a-group-is-paused
    spec: [EX-29, EX-42]
    why: other groups have no such time, and resume ends it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [pause, t, g], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 0, sent: 0, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0, paused_since: {set: true}}, {name: h, order: partition, members: [m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0, paused_since: 0}]}}
      - {call: [resume, t, g], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 0, sent: 0, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0, paused_since: 0}, {name: h, order: partition, members: [m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0, paused_since: 0}]}}

  - id: inspect-says-that-a-group-is-replaying
    spec: [EX-29, EX-44]
    why: that ends when it has settled the last record of the history
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0, replaying: false}]}}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 2, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0, replaying: true}]}}
      - {call: [next_at, t, g, m, [], 1, 7], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 2, in_flight: 1, retrying: 0, dead_letters: 0, oldest: 0, since: 7, acknowledged: 0, failed: 0, reason: "", failed_at: 0, replaying: true}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 7], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [m], lag: 1, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 1, failed: 0, reason: "", failed_at: 0, replaying: false}]}}

  - id: inspect-says-that-a-group-is-replaying-by-key
    spec: [EX-29, EX-44]
    why: that ends when it has settled the last record of the history
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 1, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0, replaying: false}]}}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 2, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0, replaying: true}]}}
      - {call: [next_at, t, g, m, [], 1, 7], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 2, in_flight: 1, retrying: 0, dead_letters: 0, oldest: 0, since: 7, acknowledged: 0, failed: 0, reason: "", failed_at: 0, replaying: true}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 7], returns: {settled: [1], records: []}}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 1, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 1, failed: 0, reason: "", failed_at: 0, replaying: false}]}}

  - id: inspect-counts-full-windows
    spec: [EX-29, EX-23]
    why: a window counts only while a record waits behind it, and no head is free for a worker
    new: [1]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}
      - {call: [next_at, t, g, m, [], 3, 7], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [publish_many, t, [[0, d], [1, e]]], returns: [1, 1]}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 1, full: 2, retained: 2, sent: 5, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 5, in_flight: 3, retrying: 0, dead_letters: 0, oldest: 0, since: 7, acknowledged: 0, failed: 0, reason: "", failed_at: 0, full_windows: 2}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 0], [1, 2, retry, 100]], 0, 7], returns: {settled: [1, 1], records: []}}
      - {call: [inspect, t], returns: {partitions: 3, capacity: 1, full: 2, retained: 2, sent: 5, delayed: 0, next_due: 0, groups: [{name: g, order: key, members: [m], lag: 5, in_flight: 1, retrying: 2, dead_letters: 0, oldest: 0, since: 7, acknowledged: 0, failed: 2, reason: "", failed_at: 0, full_windows: 1}]}}
