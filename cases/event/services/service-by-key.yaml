# yaml-language-server: $schema=../../case.schema.json
# Services and loops with the order key. The first letter of a payload is its key.
system: event
cases:
  - id: service-by-key-runs-keys-at-the-same-time
    spec: [SV-01, SV-12, EX-23]
    why: one partition keeps several workers busy, so there is no warning about their number
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 3}}
      - {call: [serve, s, t, g, [{match: a2}, {do: [[gate, x]]}], {workers: 4, order: key}], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[4, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-by-key-passes-a-record-that-fails
    spec: [SV-01, SV-02, EX-24]
    why: the back-off holds back only the key of the record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, b2, {time: 5, key: b}], returns: {partition: 0, offset: 3}}
      - {call: [serve, s, t, g, [{match: a1, ret: throw}, {match: b2, do: [[gate, x]]}], {backoff: 3600000, order: key}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 1, retrying: 1, held_back: 1}]}}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [handled, s], returns: [[0, 0, a1, 1], [0, 2, b1, 1], [0, 3, b2, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}
      - {call: [log, 1], returns: ["handler failed: retry"]}

  - id: service-by-key-keeps-the-order-of-a-key
    spec: [SV-01, SV-02, EX-24]
    why: the next record waits for all attempts, although workers are free
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a3, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [serve, s, t, g, [{match: a1, ret: throw}], {workers: 4, member: m, max_attempts: 2, backoff: 1, order: key}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a1, 1], [0, 0, a1, 2], [0, 1, a2, 1], [0, 2, a3, 1]]}
      - {call: [causes, t, g], returns: [[0, 0, "threw a1#2", m]]}

  - id: service-by-key-shares-a-partition-with-another-service
    spec: [SV-01, EX-22]
    why: the new service revokes nothing, and gets the next record of the key after the first one has stopped
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, own, [revoked]], [stop, s, null]]}], {order: key}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 2}}
      - {call: [serve, r, t, g, [{do: [[gate, z]]}], {order: key}], returns: null}
      - {call: [reached, z, 1], returns: null}
      - {call: [open, z], returns: null}
      - {call: [open, x], returns: null}
      - {call: [drain, r, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a1, 1]]}
      - {call: [handled, r], returns: [[0, 2, b1, 1], [0, 1, a2, 1]]}
      - {call: [notes, own, 1], returns: [[revoked, false]]}

  - id: service-by-key-fails-only-the-overdue-record
    spec: [SV-15, EX-24]
    why: the key goes on after its dead letter
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m, max_attempts: 1, handler_timeout: 5, order: key}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "timed out after 5 ms", m], [0, 1, "timed out after 5 ms", m]]}

  - id: service-by-key-refuses-callbacks-for-partitions
    spec: [SV-08, SV-01]
    why: they would never be called; a call that fails has created no group
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {order: key, on_assigned: {ret: true}}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {order: key, on_revoked: {ret: true}}], raises: invalid_argument}
      - {call: [groups, t], returns: []}
      - {call: [serve, s, t, g, [], {order: key, on_error: {ret: true}}], returns: null}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}

  - id: service-refuses-another-order-than-its-group-has
    spec: [SV-01, SV-11, EX-22]
    why: the call has added no member
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g, key], returns: true}
      - {call: [create_group, t, h], returns: true}
      - {call: [serve, s, t, g, [], {order: partition}], raises: invalid_argument}
      - {call: [serve, s, t, h, [], {order: key}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {order: partition, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, h, [], {order: key, timeout: 1}], raises: invalid_argument}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [serve, s, t, h, [], {order: partition}], returns: null}
      - {call: [consume, l, t, h, [], {order: partition, timeout: 1}], returns: null}

  - id: service-by-key-drains-until-full-dead-letters-block-it
    spec: [SV-06, SV-12]
    why: no record can pass the one that finds no room
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [serve, s, t, g, [{match: b1, do: [[gate, x]], ret: throw}, {ret: throw}], {max_attempts: 1, order: key}], returns: null}
      - {call: [service_idle, s, null], returns: "a1#1"}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [start, [note, end, [drain, s, null]]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 2}}
      - {call: [open, x], returns: null}
      - {call: [notes, end, 1], returns: [[drain, {raises: timed_out}]]}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 1, held_back: 0}]}}

  - id: service-by-key-drains-past-a-record-without-room
    spec: [SV-06]
    why: other keys can still enter the window, so drain goes on with them
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0], [0, 2, reject, 0]], 64, 0], returns: {settled: [1, 1], records: []}}
      - {call: [leave, t, g, m], returns: true}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, d1, {time: 5, key: d}], returns: {partition: 0, offset: 3}}
      - {call: [serve, s, t, g, [{match: c1, do: [[gate, x]], ret: throw}, {match: d1, do: [[gate, z]]}, {do: [[note, own, [settle, ack, 0]], [stop, s, null]]}], {max_attempts: 1, order: key}], returns: null}
      - {call: [start, [note, end, [drain, s, null]]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, z, 1], returns: null}
      - {call: [send, t, e1, {time: 5, key: e}], returns: {partition: 0, offset: 4}}
      - {call: [open, z], returns: null}
      - {call: [notes, end, 1], returns: [[drain, {raises: timed_out}]]}
      - {call: [notes, own, 0], returns: [[settle, true]]}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 1, held_back: 0}]}}

  - id: service-loop-by-key-warns-of-the-records-of-all-partitions
    spec: [SV-11, SV-12]
    why: held back records count, but not one that another member has in flight
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, o, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a, partition: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a, partition: 0}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b1, {time: 5, key: b, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, o, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}]}}
      - {call: [consume, l, t, g, [{do: [[settle, retry, 3600000]]}], {order: key, timeout: 1}], returns: null}
      - {call: [handled, l], returns: [[1, 0, b1, 1]]}
      - {call: [log, 0], returns: ["loop timed out while records wait: 2"]}
