# yaml-language-server: $schema=../case.schema.json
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
    why: z finds room only after the loop has taken a; a full batch waits no longer
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [note, end, [consume, l, t, g, [{match: a, do: [[note, seen, [batch]], [stop_loop, l]]}], {order: key, batches: [2, 86400000]}]]], returns: null}
      - {call: [send, t, z, {time: 5, partition: 0, timeout: 8000}], returns: {partition: 0, offset: 1}}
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
    why: z finds room only after the loop has taken a; no attempt counts
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [note, end, [consume, l, t, g, [], {order: key, batches: [2, 86400000]}]]], returns: null}
      - {call: [send, t, z, {time: 5, partition: 0, timeout: 8000}], returns: {partition: 0, offset: 1}}
      - {call: [stop_loop, l], returns: null}
      - {call: [notes, end, 1], returns: [[consume, null]]}
      - {call: [handled, l], returns: []}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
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
      - {call: [consume, l, t, g, [], {timeout: 1, batches: [65, 0]}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {timeout: 1, batches: [1, -2]}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {timeout: 1, batches: [1, 86400001]}], raises: invalid_argument}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [consume, l, t, g, [], {timeout: 1, batches: [1, 86400000]}], returns: null}
      - {call: [handled, l], returns: [[0, 0, a, 1]]}

  - id: service-batches-fill-a-window-of-1024-fronts
    spec: [SV-20, EX-23]
    why: a batch can have 64 records, and the last record stays in the log while all others rest
    new: [2000, {kafka_limits: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish_many, t, [[0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x], [0, x]]], returns: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 58, 59, 60, 61, 62, 63, 64, 65, 66, 67, 68, 69, 70, 71, 72, 73, 74, 75, 76, 77, 78, 79, 80, 81, 82, 83, 84, 85, 86, 87, 88, 89, 90, 91, 92, 93, 94, 95, 96, 97, 98, 99, 100, 101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112, 113, 114, 115, 116, 117, 118, 119, 120, 121, 122, 123, 124, 125, 126, 127, 128, 129, 130, 131, 132, 133, 134, 135, 136, 137, 138, 139, 140, 141, 142, 143, 144, 145, 146, 147, 148, 149, 150, 151, 152, 153, 154, 155, 156, 157, 158, 159, 160, 161, 162, 163, 164, 165, 166, 167, 168, 169, 170, 171, 172, 173, 174, 175, 176, 177, 178, 179, 180, 181, 182, 183, 184, 185, 186, 187, 188, 189, 190, 191, 192, 193, 194, 195, 196, 197, 198, 199, 200, 201, 202, 203, 204, 205, 206, 207, 208, 209, 210, 211, 212, 213, 214, 215, 216, 217, 218, 219, 220, 221, 222, 223, 224, 225, 226, 227, 228, 229, 230, 231, 232, 233, 234, 235, 236, 237, 238, 239, 240, 241, 242, 243, 244, 245, 246, 247, 248, 249, 250, 251, 252, 253, 254, 255, 256, 257, 258, 259, 260, 261, 262, 263, 264, 265, 266, 267, 268, 269, 270, 271, 272, 273, 274, 275, 276, 277, 278, 279, 280, 281, 282, 283, 284, 285, 286, 287, 288, 289, 290, 291, 292, 293, 294, 295, 296, 297, 298, 299, 300, 301, 302, 303, 304, 305, 306, 307, 308, 309, 310, 311, 312, 313, 314, 315, 316, 317, 318, 319, 320, 321, 322, 323, 324, 325, 326, 327, 328, 329, 330, 331, 332, 333, 334, 335, 336, 337, 338, 339, 340, 341, 342, 343, 344, 345, 346, 347, 348, 349, 350, 351, 352, 353, 354, 355, 356, 357, 358, 359, 360, 361, 362, 363, 364, 365, 366, 367, 368, 369, 370, 371, 372, 373, 374, 375, 376, 377, 378, 379, 380, 381, 382, 383, 384, 385, 386, 387, 388, 389, 390, 391, 392, 393, 394, 395, 396, 397, 398, 399, 400, 401, 402, 403, 404, 405, 406, 407, 408, 409, 410, 411, 412, 413, 414, 415, 416, 417, 418, 419, 420, 421, 422, 423, 424, 425, 426, 427, 428, 429, 430, 431, 432, 433, 434, 435, 436, 437, 438, 439, 440, 441, 442, 443, 444, 445, 446, 447, 448, 449, 450, 451, 452, 453, 454, 455, 456, 457, 458, 459, 460, 461, 462, 463, 464, 465, 466, 467, 468, 469, 470, 471, 472, 473, 474, 475, 476, 477, 478, 479, 480, 481, 482, 483, 484, 485, 486, 487, 488, 489, 490, 491, 492, 493, 494, 495, 496, 497, 498, 499, 500, 501, 502, 503, 504, 505, 506, 507, 508, 509, 510, 511, 512, 513, 514, 515, 516, 517, 518, 519, 520, 521, 522, 523, 524, 525, 526, 527, 528, 529, 530, 531, 532, 533, 534, 535, 536, 537, 538, 539, 540, 541, 542, 543, 544, 545, 546, 547, 548, 549, 550, 551, 552, 553, 554, 555, 556, 557, 558, 559, 560, 561, 562, 563, 564, 565, 566, 567, 568, 569, 570, 571, 572, 573, 574, 575, 576, 577, 578, 579, 580, 581, 582, 583, 584, 585, 586, 587, 588, 589, 590, 591, 592, 593, 594, 595, 596, 597, 598, 599, 600, 601, 602, 603, 604, 605, 606, 607, 608, 609, 610, 611, 612, 613, 614, 615, 616, 617, 618, 619, 620, 621, 622, 623, 624, 625, 626, 627, 628, 629, 630, 631, 632, 633, 634, 635, 636, 637, 638, 639, 640, 641, 642, 643, 644, 645, 646, 647, 648, 649, 650, 651, 652, 653, 654, 655, 656, 657, 658, 659, 660, 661, 662, 663, 664, 665, 666, 667, 668, 669, 670, 671, 672, 673, 674, 675, 676, 677, 678, 679, 680, 681, 682, 683, 684, 685, 686, 687, 688, 689, 690, 691, 692, 693, 694, 695, 696, 697, 698, 699, 700, 701, 702, 703, 704, 705, 706, 707, 708, 709, 710, 711, 712, 713, 714, 715, 716, 717, 718, 719, 720, 721, 722, 723, 724, 725, 726, 727, 728, 729, 730, 731, 732, 733, 734, 735, 736, 737, 738, 739, 740, 741, 742, 743, 744, 745, 746, 747, 748, 749, 750, 751, 752, 753, 754, 755, 756, 757, 758, 759, 760, 761, 762, 763, 764, 765, 766, 767, 768, 769, 770, 771, 772, 773, 774, 775, 776, 777, 778, 779, 780, 781, 782, 783, 784, 785, 786, 787, 788, 789, 790, 791, 792, 793, 794, 795, 796, 797, 798, 799, 800, 801, 802, 803, 804, 805, 806, 807, 808, 809, 810, 811, 812, 813, 814, 815, 816, 817, 818, 819, 820, 821, 822, 823, 824, 825, 826, 827, 828, 829, 830, 831, 832, 833, 834, 835, 836, 837, 838, 839, 840, 841, 842, 843, 844, 845, 846, 847, 848, 849, 850, 851, 852, 853, 854, 855, 856, 857, 858, 859, 860, 861, 862, 863, 864, 865, 866, 867, 868, 869, 870, 871, 872, 873, 874, 875, 876, 877, 878, 879, 880, 881, 882, 883, 884, 885, 886, 887, 888, 889, 890, 891, 892, 893, 894, 895, 896, 897, 898, 899, 900, 901, 902, 903, 904, 905, 906, 907, 908, 909, 910, 911, 912, 913, 914, 915, 916, 917, 918, 919, 920, 921, 922, 923, 924, 925, 926, 927, 928, 929, 930, 931, 932, 933, 934, 935, 936, 937, 938, 939, 940, 941, 942, 943, 944, 945, 946, 947, 948, 949, 950, 951, 952, 953, 954, 955, 956, 957, 958, 959, 960, 961, 962, 963, 964, 965, 966, 967, 968, 969, 970, 971, 972, 973, 974, 975, 976, 977, 978, 979, 980, 981, 982, 983, 984, 985, 986, 987, 988, 989, 990, 991, 992, 993, 994, 995, 996, 997, 998, 999, 1000, 1001, 1002, 1003, 1004, 1005, 1006, 1007, 1008, 1009, 1010, 1011, 1012, 1013, 1014, 1015, 1016, 1017, 1018, 1019, 1020, 1021, 1022, 1023, 1024]}
      - {call: [consume, l, t, g, [{match: a, do: [[note, seen, [batch]], [settle_batch, retry]]}, {do: [[settle_batch, retry]]}], {order: key, backoff: 3600000, timeout: 1, batches: [64, 0]}], returns: null}
      - {call: [notes, seen, 0], returns: [[batch, [a, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x]]]}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 1024, held_back: 0}]}}
      - {call: [describe, t], returns: {partitions: [{earliest: 1024, next: 1025, retained: 1}], groups: [{name: g, members: [], partitions: [{owner: null, committed: 0, lag: 1025, attempts: 1, dead_letters: 0, in_flight: false, since: 0}]}]}}
