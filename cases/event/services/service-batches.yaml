# yaml-language-server: $schema=../../case.schema.json
# Loops over batches. The first letter of a payload from send is its key.
system: event
cases:
  - id: service-batch-has-one-record-of-each-partition
    spec: [SV-20]
    why: the loop gives what it can take, and the end of the body acknowledges all
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [publish, t, 0, d], returns: 1}
      - {call: [consume, l, t, g, [{match: a, do: [[note, seen, [batch]]]}, {match: d, do: [[note, seen, [batch]]]}], {timeout: 1, batches: [64, 0]}], returns: null}
      - {call: [notes, seen, 0], returns: [[batch, [a, b, c]], [batch, [d]]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 0], [1, 0, 0], [1, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-batch-has-one-record-of-each-key
    spec: [SV-20]
    why: a batch has at most size records
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, d1, {time: 5, key: d}], returns: {partition: 0, offset: 4}}
      - {call: [consume, l, t, g, [{match: a1, do: [[note, seen, [batch]]]}, {match: a2, do: [[note, seen, [batch]]]}], {order: key, timeout: 1, batches: [3, 0]}], returns: null}
      - {call: [notes, seen, 0], returns: [[batch, [a1, b1, c1]], [batch, [a2, d1]]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[5, 0, 0]]}}

  - id: service-batch-waits-until-it-is-full
    spec: [SV-20]
    why: z gives the loop time to take a; a full batch waits no longer
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [note, end, [consume, l, t, g, [{match: a, do: [[note, seen, [batch]], [stop_loop, l]]}], {order: key, batches: [2, 86400000]}]]], returns: null}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, w], returns: 0}
      - {call: [send, u, z, {time: 5, timeout: 50}], raises: full}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [notes, end, 1], returns: [[consume, null]]}
      - {call: [notes, seen, 0], returns: [[batch, [a, b]]]}

  - id: service-batch-comes-after-its-wait
    spec: [SV-20]
    why: a batch need not be full
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{do: [[note, seen, [batch]], [stop_loop, l]]}], {batches: [2, 20]}], returns: null}
      - {call: [notes, seen, 0], returns: [[batch, [a]]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-batch-comes-at-the-timeout-of-its-loop
    spec: [SV-20]
    why: the timeout ends the wait, and loses no record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{do: [[note, seen, [batch]]]}], {timeout: 10, batches: [2, 86400000]}], returns: null}
      - {call: [notes, seen, 0], returns: [[batch, [a]]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-batch-is-released-by-a-stop-during-its-wait
    spec: [SV-20]
    why: z gives the loop time to take a; no attempt counts
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g, key], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [note, end, [consume, l, t, g, [], {order: key, batches: [2, 86400000]}]]], returns: null}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, w], returns: 0}
      - {call: [send, u, z, {time: 5, timeout: 50}], raises: full}
      - {call: [stop_loop, l], returns: null}
      - {call: [notes, end, 1], returns: [[consume, null]]}
      - {call: [handled, l], returns: []}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}

  - id: service-batch-is-released-at-a-break
    spec: [SV-20]
    why: what the body has settled stays settled
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [consume, l, t, g, [{match: a, do: [[settle, ack, 0]]}, {ret: break}], {batches: [3, 0]}], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [0, 0, 0], [0, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-batch-lets-the-body-settle-each-record
    spec: [SV-20, SV-02]
    why: the end of the body acknowledges only the others
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [publish, t, 3, d], returns: 0}
      - {call: [consume, l, t, g, [{match: a, do: [[settle, reject, 0, bad]]}, {match: b, do: [[settle, retry, 3600000]]}, {match: c, do: [[settle, release, 0]]}, {do: [[note, own, [revoked]], [stop_loop, l]]}], {member: m, batches: [4, 0]}], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 1, 0], [0, 0, 0], [1, 0, 0]]}}
      - {call: [causes, t, g], returns: [[0, 0, bad, m]]}
      - {call: [notes, own, 0], returns: [[revoked, false]]}

  - id: service-batch-is-acknowledged-at-once
    spec: [SV-20]
    why: after ack, later settlements and an exception change nothing
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [consume, l, t, g, [{do: [[settle, release, 0], [settle_batch, ack], [note, own, [progress, t, g]], [settle_batch, retry]], match: a}, {do: [[note, own, [settle, reject, 0]]], ret: throw}], {batches: [2, 0]}], returns: "b#1"}
      - {call: [notes, own, 0], returns: [[progress, {members: 1, partitions: [[0, 0, 0], [1, 0, 0]]}], [settle, false]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0], [1, 0, 0]]}}

  - id: service-batch-is-retried-at-once
    spec: [SV-20, SV-21]
    why: each record has its back-off, and the end of the body acknowledges none
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [consume, l, t, g, [{match: a, do: [[settle_batch, retry], [note, own, [progress, t, g]]]}], {max_attempts: 1, backoff: 3600000, timeout: 1, batches: [2, 0]}], returns: null}
      - {call: [notes, own, 0], returns: [[progress, {members: 1, partitions: [[0, 1, 0], [0, 1, 0]]}]]}
      - {call: [handled, l], returns: [[0, 0, a, 1], [1, 0, b, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: service-batch-fails-at-an-exception
    spec: [SV-20, SV-21]
    why: even a last attempt makes no dead letter, until the record fails alone
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [consume, l, t, g, [{match: a, do: [[settle, ack, 0]]}, {match: b, ret: throw}], {max_attempts: 1, backoff: 1, batches: [3, 0]}], returns: "b#1"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [0, 1, 0], [0, 1, 0]]}}
      - {call: [consume, k, t, g, [{match: a, do: [[settle, ack, 0]]}, {match: b, ret: throw}], {max_attempts: 1, backoff: 1, batches: [3, 0]}], returns: "b#2"}
      - {call: [discard_all, t, g, dead_letters], returns: 1}
      - {call: [log, 0], returns: []}

  - id: service-batch-of-one-record-fails-like-a-record
    spec: [SV-21]
    why: it fails alone, so its last attempt makes a dead letter
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{ret: throw}], {max_attempts: 1, batches: [64, 0]}], returns: "a#1"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}

  - id: service-batch-with-one-bad-record-makes-one-dead-letter
    spec: [SV-21]
    why: the records of the failed batch come again alone, and only the bad one fails then
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, d1, {time: 5, key: d}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, e1, {time: 5, key: e}], returns: {partition: 0, offset: 4}}
      - {call: [send, t, c2, {time: 5, key: c}], returns: {partition: 0, offset: 5}}
      - {call: [start, [consume, l, t, g, [{match: c1, do: [[settle_batch, retry, bad]]}], {order: key, member: m, max_attempts: 1, backoff: 1, batches: [64, 0]}]], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [causes, t, g], returns: [[0, 2, bad, m]]}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[6, 0, 1]]}}

  - id: service-batch-gives-a-retried-record-alone
    spec: [SV-21]
    why: it does not wait, and it ends the wait of the batch before it
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, release, 0], [1, 2, retry, 0], [2, 3, retry, 0]], 0, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [leave, t, g, m], returns: true}
      - {call: [consume, l, t, g, [{match: c, do: [[note, seen, [batch]], [stop_loop, l]]}, {do: [[note, seen, [batch]]]}], {batches: [3, 86400000]}], returns: null}
      - {call: [notes, seen, 0], returns: [[batch, [a]], [batch, [b]], [batch, [c]]]}
      - {call: [handled, l], returns: [[0, 0, a, 1], [1, 0, b, 2], [2, 0, c, 2]]}

  - id: service-batch-fails-at-its-time-limit
    spec: [SV-20, SV-21, SV-15]
    why: each record has a failed attempt and is revoked, and none is a dead letter
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [consume, l, t, g, [{do: [[until, [revoked], true], [note, own, [settle, ack, 0]], [stop_loop, l]]}], {max_attempts: 1, backoff: 3600000, handler_timeout: 5, batches: [2, 0]}], returns: null}
      - {call: [notes, own, 0], returns: [[settle, false], [settle, false]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: service-batch-refuses-wrong-arguments
    spec: [SV-20]
    why: the loop has taken no record, and has left the group
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [], {timeout: 1, batches: [-1, 0]}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {timeout: 1, batches: [1025, 0]}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {timeout: 1, batches: [1, -2]}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {timeout: 1, batches: [1, 86400001]}], raises: invalid_argument}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [consume, l, t, g, [], {timeout: 1, batches: [1, 86400000]}], returns: null}
      - {call: [handled, l], returns: [[0, 0, a, 1]]}

  - id: service-batches-fill-a-window-of-1024-fronts
    spec: [SV-20, EX-23]
    why: a batch can have 64 records, and the last record enters the window although 1,024 others back off
    new: [2000, {kafka_limits: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish_many, t, [{for: i, from: 1, to: 1024, each: [[0, x]]}]], returns: [{for: i, from: 1, to: 1024, each: [$(i)]}]}
      - {call: [consume, l, t, g, [{match: a, do: [[note, seen, [batch]], [settle_batch, retry]]}, {do: [[settle_batch, retry]]}], {order: key, backoff: 3600000, timeout: 1, batches: [64, 0]}], returns: null}
      - {call: [notes, seen, 0], returns: [[batch, [a, {for: i, from: 1, to: 63, each: [x]}]]]}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 1025, held_back: 0}]}}
      - {call: [describe, t], returns: {partitions: [{earliest: 1025, next: 1025, retained: 0}], groups: [{name: g, members: [], partitions: [{owner: null, committed: 0, lag: 1025, attempts: 1, dead_letters: 0, in_flight: false, since: 0}]}]}}
