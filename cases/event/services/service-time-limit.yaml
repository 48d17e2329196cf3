# yaml-language-server: $schema=../../case.schema.json
# handler_timeout. On a busy machine any handler may exceed a short limit, so no result here needs one to be in time.
system: event
cases:
  - id: service-fails-a-handler-at-its-time-limit
    spec: [SV-07, SV-12, SV-15]
    why: wait_idle raises the failure once, and on_error is not called
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m, max_attempts: 1, handler_timeout: 10, on_error: {do: [[note, errors, [argument]]]}}], returns: null}
      - {call: [log, 1], returns: ["handler timed out: dead letter"]}
      - {call: [service_idle, s, null], raises: timed_out}
      - {call: [service_idle, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "timed out after 10 ms", m]]}
      - {call: [running, s], returns: true}
      - {call: [notes, errors, 0], returns: []}

  - id: service-does-not-count-a-wait-for-room-in-another-topic
    spec: [SV-15, EX-17]
    why: each attempt lasts longer than the limit, and one of twenty will have been in time beside its wait
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, old], returns: 0}
      - {call: [publish, t, 0, a], returns: 0}
      - call:
          - serve
          - s
          - t
          - g
          - [{do: [[note, sends, [send, u, b, {time: 5, timeout: 200}]]]}]
          - {max_attempts: 20, backoff: 1, max_backoff: 1, handler_timeout: 100}
        returns: null
      - {call: [drain, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-counts-a-wait-for-room-in-its-own-topic
    spec: [SV-15, EX-17]
    why: the handler waits for the room of its own record, which only the limit frees
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call: [serve, s, t, g, [{match: a, do: [[note, sends, [send, t, b, {time: 5, timeout: 60000}]]]}], {member: m, max_attempts: 1, handler_timeout: 50}]
        returns: null
      - {call: [log, 1], returns: ["handler timed out: dead letter"]}
      - {call: [causes, t, g], returns: [[0, 0, "timed out after 50 ms", m]]}

  - id: service-replaces-each-overdue-worker
    spec: [SV-06, SV-12, SV-15]
    why: one worker makes both attempts of both records, and drain waits for none of its handlers
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {max_attempts: 2, backoff: 1, handler_timeout: 5}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [log, 4], returns: ["handler timed out: retry", "handler timed out: dead letter", "handler timed out: retry", "handler timed out: dead letter"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 2]]}}

  - id: service-acknowledges-an-attempt-after-an-overdue-one
    spec: [SV-15]
    why: the new worker is a full one, and tries until an attempt is in time
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{times: 1, do: [[gate, x]]}], {max_attempts: 2147483647, backoff: 1, max_backoff: 1, handler_timeout: 50}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 0]]}}

  - id: service-ignores-what-an-overdue-handler-does
    spec: [SV-02, SV-15]
    why: the attempt has already counted
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, own, [revoked]], [note, own, [settle, ack, 0]]], ret: throw}], {backoff: 3600000, handler_timeout: 5}], returns: null}
      - {call: [service_idle, s, null], raises: timed_out}
      - {call: [open, x], returns: null}
      - {call: [notes, own, 2], returns: [[revoked, true], [settle, false]]}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}
      - {call: [log, 1], returns: ["handler timed out: retry"]}

  - id: service-revokes-an-overdue-record-only-after-its-failure
    spec: [SV-15]
    why: a handler that returns as soon as its record is revoked must not acknowledge it
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[until, [revoked], true]]}], {member: m, max_attempts: 1, handler_timeout: 5}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "timed out after 5 ms", m]]}
      - {call: [log, 1], returns: ["handler timed out: dead letter"]}

  - id: service-stop-waits-for-a-handler-only-until-it-is-overdue
    spec: [SV-03, SV-10, SV-15]
    why: the attempt counts before the service leaves, and the service ends while the handler hangs
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {backoff: 3600000, handler_timeout: 50}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}
      - {call: [service_wait, s, null], returns: null}
      - {call: [stop, s, 0], returns: []}
      - {call: [close_service, s], returns: null}
      - {call: [log, 1], returns: ["handler timed out: retry"]}

  - id: service-replaces-an-overdue-worker-whose-record-is-settled
    spec: [SV-15]
    why: the next record needs a worker; each record becomes a dead letter, by the rejection or by the limit
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[settle, reject, 0], [gate, x]]}], {max_attempts: 1, handler_timeout: 20}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 2]]}}

  - id: service-ends-a-hand-over-at-the-time-limit
    spec: [SV-14, SV-15]
    why: the new owner does not wait for a handler that hangs
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m, max_attempts: 1, handler_timeout: 50}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [], {member: a}], returns: null}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [service_idle, r, null], returns: null}
      - {call: [handled, r], returns: [[0, 1, b, 1]]}
      - {call: [causes, t, g], returns: [[0, 0, "timed out after 50 ms", m]]}
      - {call: [log, 1], returns: ["handler timed out: dead letter"]}

  - id: service-with-the-longest-time-limit
    spec: [SV-02, SV-15]
    why: handlers that are in time count as usual, and nothing waits for the limit
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{match: a, ret: throw}], {member: m, max_attempts: 1, handler_timeout: 86400000}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [consume, l, t, g, [], {max_attempts: 3, handler_timeout: 86400000, timeout: 1}], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[3, 0, 1]]}}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#1", m]]}
      - {call: [log, 0], returns: ["handler failed: dead letter"]}

  - id: service-fails-when-too-many-handlers-hang
    spec: [SV-10, SV-16]
    why: each costs a thread, and with one worker the bound is 65
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {max_attempts: 2147483647, backoff: 1, max_backoff: 1, handler_timeout: 1}], returns: null}
      - {call: [service_wait, s, null], raises: timed_out}
      - {call: [running, s], returns: false}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 65, 0]]}}

  - id: service-does-not-count-overdue-handlers-that-have-ended
    spec: [SV-16]
    why: the bound is for the handlers that still run
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[until, [revoked], true]]}], {max_attempts: 66, backoff: 1, max_backoff: 1, handler_timeout: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}

  - id: service-loop-goes-on-after-an-overdue-body
    spec: [SV-11, SV-12, SV-15]
    why: neither the end of such a body nor its break has an effect
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call:
          - consume
          - l
          - t
          - g
          - [{times: 1, do: [[log, 1]]}, {do: [[until, [revoked], true], [note, own, [settle, ack, 0]]], ret: break}]
          - {member: m, max_attempts: 2, backoff: 1, handler_timeout: 5}
        returns: null
      - {call: [handled, l], returns: [[0, 0, a, 1], [0, 0, a, 2]]}
      - {call: [notes, own, 0], returns: [[settle, false]]}
      - {call: [causes, t, g], returns: [[0, 0, "timed out after 5 ms", m]]}
      - {call: [log, 2], returns: ["handler timed out: retry", "handler timed out: dead letter"]}

  - id: service-loop-logs-an-overdue-body-that-hangs
    spec: [SV-12, SV-15]
    why: the entry does not wait for the body, and a later exception counts no second attempt
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [note, other, [consume, l, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 1, handler_timeout: 5}]]], returns: null}
      - {call: [log, 1], returns: ["handler timed out: retry"]}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 1, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [notes, other, 1], returns: [[consume, "a#1"]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}

  - id: service-loop-logs-an-overdue-last-attempt-without-room
    spec: [SV-12, SV-15]
    why: the entry replaces the entry for the time limit
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{do: [[settle, reject, 0]], ret: break}]], returns: null}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [consume, k, t, g, [{do: [[until, [revoked], true]], ret: break}], {max_attempts: 1, handler_timeout: 5}], returns: null}
      - {call: [log, 1], returns: [dead letters are full]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 1, 1]]}}
