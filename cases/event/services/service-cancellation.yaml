# yaml-language-server: $schema=../../case.schema.json
# When a service cancels a handler. On a busy machine any handler may exceed a short limit, so no result here needs one to be in time.
system: event
cases:
  - id: service-cancels-an-overdue-handler
    spec: [SV-15, SV-18]
    why: the attempt has failed before the handler learns of it, so neither its ack nor its return counts
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call:
          - serve
          - s
          - t
          - g
          - [{do: [[note, own, [until, [cancelled], true]], [note, own, [progress, t, g]], [note, own, [settle, ack, 0]], [note, own, [revoked]]]}]
          - {backoff: 3600000, handler_timeout: 5}
        returns: null
      - {call: [notes, own, 4], returns: [[until, null], [progress, {members: 1, partitions: [[0, 1, 0]]}], [settle, false], [revoked, true]]}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}

  - id: service-cancels-an-overdue-handler-whose-record-is-settled
    spec: [SV-15, SV-18]
    why: the limit is for the whole handler; the record becomes a dead letter, by the rejection or by the limit
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[settle, reject, 0], [note, own, [until, [cancelled], true]]]}], {max_attempts: 1, handler_timeout: 20}], returns: null}
      - {call: [notes, own, 1], returns: [[until, null]]}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[1, 0, 1]]}}

  - id: service-counts-no-second-failure-for-a-cancelled-handler
    spec: [SV-09, SV-15, SV-18]
    why: each attempt fails once, at its limit
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call:
          - serve
          - s
          - t
          - g
          - [{do: [[note, own, [until, [cancelled], true]]], ret: throw_if_cancelled}]
          - {member: m, max_attempts: 2, backoff: 1, handler_timeout: 5, on_error: {do: [[note, errors, [revoked]]]}}
        returns: null
      - {call: [notes, own, 2], returns: [[until, null], [until, null]]}
      - {call: [drain, s, null], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "timed out after 5 ms", m]]}
      - {call: [log, 2], returns: ["handler timed out: retry", "handler timed out: dead letter"]}
      - {call: [notes, errors, 0], returns: []}

  - id: service-does-not-cancel-the-handler-after-a-cancelled-one
    spec: [SV-18]
    why: a handler that began cancelled would fail while it has its record, and on_error would be called
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - call:
          - serve
          - s
          - t
          - g
          - [{times: 1, do: [[note, own, [until, [cancelled], true]]]}, {ret: throw_if_cancelled}]
          - {max_attempts: 2147483647, backoff: 1, max_backoff: 1, handler_timeout: 50, on_error: {do: [[note, errors, [settle, reject, 0]]]}}
        returns: null
      - {call: [drain, s, null], returns: null}
      - {call: [notes, own, 1], returns: [[until, null]]}
      - {call: [notes, errors, 0], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 0]]}}

  - id: service-stop-cancels-a-handler-at-its-limit
    spec: [SV-04, SV-18]
    why: the record is gone before the handler learns of it, and the handler's error is no failure
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call:
          - serve
          - s
          - t
          - g
          - [{do: [[note, own, [cancelled]], [note, own, [until, [cancelled], true]], [note, own, [settle, ack, 0]]], ret: throw_if_cancelled}]
          - {on_error: {do: [[note, errors, [revoked]]]}}
        returns: null
      - {call: [notes, own, 1], returns: [[cancelled, false]]}
      - {call: [stop, s, 1], returns: [[0, 0]]}
      - {call: [service_wait, s, null], returns: null}
      - {call: [notes, own, 3], returns: [[cancelled, false], [until, null], [settle, false]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [notes, errors, 0], returns: []}
      - {call: [log, 0], returns: []}

  - id: service-drain-cancels-every-handler-at-its-limit
    spec: [SV-04, SV-06, SV-18]
    why: also the handler that has settled its record
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - call:
          - serve
          - s
          - t
          - g
          - - {match: a, do: [[settle, ack, 0], [gate, x], [note, own, [until, [cancelled], true]]], ret: throw_if_cancelled}
            - {do: [[gate, x], [note, own, [until, [cancelled], true]]]}
          - {workers: 2}
        returns: null
      - {call: [reached, x, 2], returns: null}
      - {call: [open, x], returns: null}
      - {call: [drain, s, 0], raises: timed_out}
      - {call: [service_wait, s, null], returns: null}
      - {call: [notes, own, 2], returns: [[until, null], [until, null]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [0, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-does-not-cancel-a-handler-that-is-in-time
    spec: [SV-03, SV-18]
    why: neither the stop that waits for the handler nor its own settlement cancels it
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, own, [settle, ack, 0]], [note, own, [cancelled]]]}], {handler_timeout: 3600000}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, own, [stop, s, 3600000]]], returns: null}
      - {call: [until, [running, s], false], returns: null}
      - {call: [open, x], returns: null}
      - {call: [notes, own, 3], returns: [[settle, true], [cancelled, false], [stop, []]]}

  - id: service-does-not-cancel-a-handler-whose-partition-moves
    spec: [SV-14, SV-18]
    why: its result still counts
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, own, [cancelled]]]}], {member: m, on_revoked: {do: [[note, lost, [argument]]]}}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [], {member: a}], returns: null}
      - {call: [notes, lost, 1], returns: [[argument, [0]]]}
      - {call: [open, x], returns: null}
      - {call: [service_idle, r, null], returns: null}
      - {call: [notes, own, 0], returns: [[cancelled, false]]}
      - {call: [handled, r], returns: []}
