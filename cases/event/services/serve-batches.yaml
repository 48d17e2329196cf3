# yaml-language-server: $schema=../../case.schema.json
# Services with a handler for batches. The first letter of a payload from send is its key.
system: event
cases:
  - id: serve-batches-acknowledges-a-batch
    spec: [SV-40]
    why: the records that the handler has not settled are acknowledged
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [publish, t, 0, d], returns: 1}
      - {call: [serve, s, t, g, [{match: a, do: [[note, seen, [batch]]]}, {match: b, do: [[settle, reject, 0, bad]]}, {match: d, do: [[note, seen, [batch]]]}], {member: m, batches: [64, 0]}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, seen, 0], returns: [[batch, [a, b, c]], [batch, [d]]]}
      - {call: [causes, t, g], returns: [[1, 0, bad, m]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 0], [1, 0, 1], [1, 0, 0]]}}

  - id: serve-batches-logs-a-failed-batch-once
    spec: [SV-40, SV-21, SV-07, SV-12]
    why: it is one failure, and on_error is not called for it
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [serve, s, t, g, [{match: a, do: [[settle, ack, 0]]}, {match: c, ret: throw}], {max_attempts: 1, backoff: 3600000, batches: [3, 0], on_error: {do: [[note, errors, [argument]]]}}], returns: null}
      - {call: [service_idle, s, null], returns: "c#1"}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry partition=1 batch=3"]}
      - {call: [notes, errors, 0], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [0, 1, 0], [0, 1, 0]]}}

  - id: serve-batches-finds-the-bad-record
    spec: [SV-40, SV-21, SV-09]
    why: the records come again one by one, and on_error gets the one that fails alone
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [serve, s, t, g, [{match: b, ret: throw}], {member: m, max_attempts: 1, backoff: 1, batches: [3, 0], on_error: {do: [[note, errors, [argument]]]}}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, errors, 0], returns: [[argument, "b#2"]]}
      - {call: [causes, t, g], returns: [[1, 0, "threw b#2", m]]}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 0, a, 2], [1, 0, b, 1], [1, 0, b, 2], [2, 0, c, 2]]}

  - id: serve-batches-gives-each-worker-a-batch
    spec: [SV-40, SV-04]
    why: a stop at its limit returns all their records, and no attempt counts
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [publish, t, 3, d], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {workers: 2, batches: [2, 0]}], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0], [1, 0], [2, 0], [3, 0]]}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0], [0, 0, 0], [0, 0, 0], [0, 0, 0]]}}

  - id: serve-batches-lets-a-batch-finish-at-a-stop
    spec: [SV-40, SV-03]
    why: the stop of its own handler takes no record from the batch
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 0, c], returns: 1}
      - {call: [serve, s, t, g, [{match: a, do: [[stop, s, null]]}], {batches: [2, 0]}], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [1, 0, 0]]}}

  - id: serve-batches-waits-for-a-handler-after-its-ack
    spec: [SV-40, SV-04]
    why: the records are settled at once, but the handler still runs
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{match: a, do: [[settle_batch, ack], [gate, x]]}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[1, 0, 0], [1, 0, 0]]}}
      - {call: [stop, s, 0], returns: [[0, 0], [1, 0]]}

  - id: serve-batches-waits-for-a-handler-after-its-retry
    spec: [SV-40, SV-04]
    why: the records are settled at once, but the handler still runs
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{match: a, do: [[settle_batch, retry], [gate, x]]}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 1, 0], [0, 1, 0]]}}
      - {call: [stop, s, 0], returns: [[0, 0], [1, 0]]}

  - id: serve-batches-replaces-an-overdue-worker
    spec: [SV-40, SV-15]
    why: the batch has one entry and makes no dead letter, and the successor handles its records
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{match: a, times: 1, do: [[gate, x]]}], {max_attempts: 1, backoff: 3600000, handler_timeout: 200, batches: [2, 0]}], returns: null}
      - {call: [log, 1], returns: ["handler timed out: retry batch=2"]}
      - {call: [service_idle, s, null], raises: timed_out}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 1, 0], [0, 1, 0]]}}
      - {call: [retry_now, t, g], returns: 2}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler timed out: retry batch=2"]}

  - id: serve-batches-cancels-an-overdue-batch
    spec: [SV-40, SV-18]
    why: all its records are taken away first
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{do: [[until, [cancelled], true], [note, own, [settle, ack, 0]]]}], {backoff: 3600000, handler_timeout: 20, batches: [2, 0]}], returns: null}
      - {call: [notes, own, 2], returns: [[settle, false], [settle, false]]}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: serve-batches-releases-the-others-of-a-rejected-record
    spec: [SV-40, SV-28]
    why: another worker gets them in the same attempt
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{match: a, do: [[gate, x]]}], {batches: [2, 0]}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [1, 0, 0]]}}

  - id: serve-batches-fills-a-batch-of-1024
    spec: [SV-40, SV-20]
    why: that takes several calls of next, and the next batch has the rest
    new: [2000, {kafka_limits: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish_many, t, [{for: i, from: 1, to: 1023, each: [[0, x]]}]], returns: [{for: i, from: 1, to: 1023, each: [$(i)]}]}
      - {call: [publish, t, 0, z], returns: 1024}
      - {call: [serve, s, t, g, [{match: a, do: [[note, seen, [batch]]]}, {match: z, do: [[note, seen, [batch]]]}], {order: key, batches: [1024, 0]}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, seen, 0], returns: [[batch, [a, {for: i, from: 1, to: 1023, each: [x]}]], [batch, [z]]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1025, 0, 0]]}}

  - id: serve-batches-waits-until-a-batch-is-full
    spec: [SV-40, SV-20]
    why: the second record is sent only after the service has begun
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{match: a, do: [[note, seen, [batch]]]}], {batches: [2, 86400000]}], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [notes, seen, 1], returns: [[batch, [a, b]]]}

  - id: serve-batches-gives-a-batch-after-its-wait
    spec: [SV-40, SV-20]
    why: a batch need not be full
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [], {batches: [2, 20]}], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}

  - id: serve-batches-refuses-wrong-arguments
    spec: [SV-40]
    why: the call has created no group
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [], {batches: [-1, 0]}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {batches: [1025, 0]}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {batches: [1, -2]}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {batches: [1, 86400001]}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {prefetch: 1, batches: [1, 0]}], raises: invalid_argument}
      - {call: [groups, t], returns: []}

  - id: serve-batches-does-not-wait-in-the-backlog-of-a-key
    spec: [SV-20]
    why: a wait would take a day, also for the last record
    new: [20]
    steps:
      - {call: [create, t, 1], returns: true}
      - {for: i, from: 0, to: 9, each: [{call: [send, t, a, {time: 5, key: a}], returns: {partition: 0, offset: $(i)}}]}
      - {call: [create_group, t, g, key], returns: true}
      - {call: [serve, s, t, g, [], {batches: [64, 86400000]}], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[10, 0, 0]]}}

  - id: serve-batches-does-not-wait-in-the-backlog-of-a-partition
    spec: [SV-20]
    why: a wait would take a day, also for the last record
    new: [20]
    steps:
      - {call: [create, t, 2], returns: true}
      - {for: i, from: 0, to: 9, each: [{call: [publish, t, 1, a], returns: $(i)}]}
      - {call: [create_group, t, g], returns: true}
      - {call: [serve, s, t, g, [], {batches: [64, 86400000]}], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0], [10, 0, 0]]}}

  - id: consume-batches-does-not-wait-in-the-backlog-of-a-key
    spec: [SV-20]
    why: a wait would take a day, also for the last record
    new: [20]
    steps:
      - {call: [create, t, 1], returns: true}
      - {for: i, from: 0, to: 9, each: [{call: [send, t, a, {time: 5, key: a}], returns: {partition: 0, offset: $(i)}}]}
      - {call: [create_group, t, g, key], returns: true}
      - {call: [start, [consume, s, t, g, [], {batches: [64, 86400000]}]], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[10, 0, 0]]}}

  - id: consume-batches-does-not-wait-in-the-backlog-of-a-partition
    spec: [SV-20]
    why: a wait would take a day, also for the last record
    new: [20]
    steps:
      - {call: [create, t, 2], returns: true}
      - {for: i, from: 0, to: 9, each: [{call: [publish, t, 1, a], returns: $(i)}]}
      - {call: [create_group, t, g], returns: true}
      - {call: [start, [consume, s, t, g, [], {batches: [64, 86400000]}]], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0], [10, 0, 0]]}}

  - id: serve-batches-waits-again-after-a-backlog
    spec: [SV-20]
    why: c comes after the backlog, and waits for d
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [], {batches: [2, 86400000]}], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [service_idle, s, 20], raises: timed_out}
      - {call: [publish, t, 1, d], returns: 0}
      - {call: [service_idle, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1], [0, 2, c, 1], [1, 0, d, 1]]}
