# yaml-language-server: $schema=../../case.schema.json
# Senders during a replay. The group g keeps up by seek, and r replays.
# A record from publish with a payload of one byte counts 33 bytes.
system: event
cases:
  - id: replay-does-not-stop-the-senders
    spec: [EX-50, EB-05, EX-17, EX-29]
    why: only the backlog of the other group fills the partition, and the replay still gets every record
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [create_group_at, t, r, 0], returns: true}
      - {call: [publish_many, t, [[0, c], [0, d], [0, e]]], returns: [2, 3, -1]}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 2, full: 1, retained: 2, sent: 4, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [], lag: 2, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}, {name: r, order: partition, members: [], lag: 4, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [seek, t, g, 0, 4], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 2, full: 0, retained: 2, sent: 4, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}, {name: r, order: partition, members: [], lag: 4, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [publish, t, 0, e], returns: 4}
      - {call: [send, t, f, {time: 5}], returns: {partition: 0, offset: 5}}
      - {call: [send, t, x, {time: 5}], raises: full}
      - {call: [seek, t, g, 0, 5], returns: true}
      - {call: [publish, t, 0, g], returns: 6}
      - {call: [join, t, r, m], returns: [0]}
      - {call: [poll, t, r, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, r, m, 0, 0], returns: true}
      - {call: [poll, t, r, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}
      - {call: [ack, t, r, m, 0, 1], returns: true}
      - {call: [poll, t, r, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: c}]}
      - {call: [ack, t, r, m, 0, 2], returns: true}
      - {call: [peek, t, r, 0, 0, 9], returns: [{topic: t, partition: 0, offset: 3, payload: d, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 4, payload: e, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 5, payload: f, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 6, payload: g, attempt: 0, delivery: 0}]}

  - id: replay-lasts-until-the-group-has-caught-up
    spec: [EX-50]
    why: it goes on after the history and after a seek forward, also while the group is paused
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
      - {call: [pause, t, g], returns: true}
      - {call: [publish_many, t, [[0, c], [0, d], [0, e]]], returns: [2, 3, 4]}
      - {call: [seek, t, g, 0, 4], returns: true}
      - {call: [publish, t, 0, f], returns: 5}
      - {call: [resume, t, g], returns: true}
      - {call: [seek, t, g, 0, 5], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 5, payload: f}]}
      - {call: [ack, t, g, m, 0, 5], returns: true}
      - {call: [publish_many, t, [[0, g], [0, h]]], returns: [6, -1]}

  - id: replay-by-key-ends-when-the-last-record-enters-the-window
    spec: [EX-50, EX-23]
    why: the group has then acknowledged all records
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, r, 253402300800000, key], returns: true}
      - {call: [seek_to, t, r, 0], returns: 1}
      - {call: [publish_many, t, [[0, b], [0, c], [0, d]]], returns: [1, 2, 3]}
      - {call: [join_with, t, r, m, {order: key}], returns: []}
      - {call: [next_at, t, r, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, r, m, [[0, 1, ack, 0], [0, 2, ack, 0]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [next_at, t, r, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4}]}}
      - {call: [publish_many, t, [[0, e], [0, f], [0, g]]], returns: [4, 5, -1]}

  - id: replay-is-of-one-partition
    spec: [EX-50]
    why: the group does not replay a partition in which it was not moved into the history
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [publish_many, t, [[0, c], [0, d]]], returns: [2, 3]}
      - {call: [publish_many, t, [[1, e], [1, f]]], returns: [0, -1]}

  - id: replay-begins-more-than-the-capacity-before-the-end
    spec: [EX-50]
    why: a group that begins or is moved there replays, but not one that is exactly the capacity behind
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, r, 253402300800000], returns: true}
      - {call: [seek_to, t, r, 0], returns: 1}
      - {call: [publish_many, t, [[0, b], [0, c], [0, d]]], returns: [1, 2, 3]}
      - {call: [create_group, t, h], returns: true}
      - {call: [delete_group, t, r], returns: true}
      - {call: [publish, t, 0, e], returns: 4}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [publish, t, 0, f], returns: -1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [publish, t, 0, f], returns: 5}

  - id: replay-needs-a-history-with-a-limit
    spec: [EX-50]
    why: without a limit the history has no room, and a group that is then moved into it does not replay
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [create_group_at, t, r, 0], returns: true}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [publish_many, t, [[0, c], [0, d]]], returns: [2, -1]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, d], returns: -1}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [publish, t, 0, d], returns: 3}

  - id: replay-stops-the-senders-when-the-history-is-used-up
    spec: [EX-50]
    why: needed and retained records count to the byte, and the records that the replay has passed give way
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 132], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [create_group_at, t, r, 0], returns: true}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [publish, t, 0, d], returns: 3}
      - {call: [seek, t, g, 0, 4], returns: true}
      - {call: [publish, t, 0, e], returns: -1}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 1, full: 1, retained: 2, sent: 4, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}, {name: r, order: partition, members: [], lag: 4, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0}]}}
      - {call: [retain, t, 0, 133], returns: true}
      - {call: [publish, t, 0, e], returns: 4}
      - {call: [seek, t, g, 0, 5], returns: true}
      - {call: [publish, t, 0, f], returns: -1}
      - {call: [seek, t, r, 0, 2], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 133, records: 2, bytes: 66, oldest: [0], since: 0}}
      - {call: [publish, t, 0, f], returns: 5}
      - {call: [history, t], returns: {duration: 0, max_bytes: 133, records: 1, bytes: 33, oldest: [1], since: 0}}

  - id: replay-within-the-capacity-costs-the-history-nothing
    spec: [EX-50]
    why: the history gives way only to a record beyond the capacity, and then until the sum is below max_bytes
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 99], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [publish_many, t, [[0, d], [0, e]]], returns: [3, 4]}
      - {call: [history, t], returns: {duration: 0, max_bytes: 99, records: 3, bytes: 99, oldest: [0], since: 0}}
      - {call: [publish, t, 0, f], returns: -1}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [publish, t, 0, f], returns: 5}
      - {call: [history, t], returns: {duration: 0, max_bytes: 99, records: 0, bytes: 0, oldest: [3], since: 0}}

  - id: replay-judges-a-batch-by-the-state-before-it
    spec: [EX-50, EX-33]
    why: the batch gets the room that the other group leaves, even if its first record uses up the history
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 133], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [create_group_at, t, r, 0], returns: true}
      - {call: [publish_many, t, [[0, c], [0, d]]], returns: [2, 3]}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [send_many, t, [{payload: e, time: 5}, {payload: f, time: 5}], {timeout: 0}], raises: full}
      - {call: [seek, t, g, 0, 4], returns: true}
      - {call: [send_many, t, [{payload: e, time: 5}, {payload: f, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 4}, {partition: 0, offset: 5}]}
      - {call: [seek, t, g, 0, 6], returns: true}
      - {call: [send_many, t, [{payload: g, time: 5}], {timeout: 0}], raises: full}

  - id: replay-lets-due-records-in
    spec: [EX-50, EX-28]
    why: the due record waits while the history is used up, and retain makes room for it
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 99], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [send, t, d, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [peek, t, g, 0, 3, 9], returns: []}
      - {call: [retain, t, 0, 100], returns: true}
      - {call: [peek, t, g, 0, 3, 9], returns: [{topic: t, partition: 0, offset: 3, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}]}

  - id: replay-makes-room-in-another-partition
    spec: [EX-50, EX-28]
    why: an acknowledgement frees the history, so the record that was due in the other partition is published
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 99], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [publish, t, 1, c], returns: 1}
      - {call: [send, t, d, {time: 5, not_before: 100, partition: 1}], returns: {partition: 1, offset: -2}}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [peek, t, g, 1, 2, 9], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [peek, t, g, 1, 2, 9], returns: [{topic: t, partition: 1, offset: 2, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}]}

  - id: replay-makes-unsettled-records-give-way
    spec: [EX-50, EX-49]
    why: the record of the other partition is unsettled, but its window has a copy
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 99], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 1, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, b], returns: 0}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [publish, t, 0, c], returns: 1}
      - {call: [history, t], returns: {duration: 0, max_bytes: 99, records: 1, bytes: 33, oldest: [0, 0], since: 0}}
      - {call: [publish, t, 0, d], returns: 2}
      - {call: [history, t], returns: {duration: 0, max_bytes: 99, records: 1, bytes: 33, oldest: [0, 1], since: 0}}

  - id: replay-of-a-new-group-makes-room
    spec: [EX-50, EX-28]
    why: the partition is full without a group, until one begins more than the capacity before the end
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [seek_to, t, g, 0], returns: 1}
      - {call: [publish_many, t, [[0, b], [0, c]]], returns: [1, 2]}
      - {call: [retain, t, 0, 99], returns: true}
      - {call: [send, t, d, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [delete_group, t, g], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [peek, t, "", 0, 3, 9], returns: []}
      - {call: [create_group, t, h], returns: true}
      - {call: [peek, t, "", 0, 3, 9], returns: [{topic: t, partition: 0, offset: 3, payload: d, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}]}
