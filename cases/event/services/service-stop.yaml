# yaml-language-server: $schema=../../case.schema.json
# stop and drain.
system: event
cases:
  - id: service-stop-waits-for-the-handler
    spec: [SV-03, SV-10]
    why: the running handler still counts, and the next record stays in the group
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[note, order, [gate, x]]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [running, s], returns: true}
      - {call: [start, [note, order, [stop, s, null]]], returns: null}
      - {call: [until, [running, s], false], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [notes, order, 2], returns: [[gate, null], [stop, []]]}
      - {call: [stop, s, null], returns: []}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-close-waits-for-the-handler
    spec: [SV-03, SV-41]
    why: close has no limit, and can be repeated
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[note, order, [gate, x]]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, order, [close_service, s]]], returns: null}
      - {call: [service_wait, s, 20], raises: timed_out}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [notes, order, 2], returns: [[gate, null], [close_service, null]]}
      - {call: [close_service, s], returns: null}
      - {call: [stop, s, 0], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-stop-gives-up-at-its-limit
    spec: [SV-04, SV-10]
    why: what a late handler does has no effect
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, own, [revoked]], [note, own, [settle, ack, 0]]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [notes, own, 2], returns: [[revoked, true], [settle, false]]}
      - {call: [service_wait, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-wait-returns-when-stop-has-given-up
    spec: [SV-04, SV-10]
    why: a program that stops in its signal handler can exit, although the handler still runs
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[note, order, [gate, x]]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, order, [service_wait, s, null]]], returns: null}
      - {call: [service_wait, s, 0], raises: timed_out}
      - {call: [stop, s, 0], returns: [[0, 0]]}
      - {call: [service_wait, s, 0], returns: null}
      - {call: [notes, order, 1], returns: [[service_wait, null]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}

  - id: service-wait-returns-when-drain-has-given-up-on-a-callback
    spec: [SV-04, SV-06, SV-10]
    why: neither the running callback nor the last on_revoked delays the end of the program
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {on_assigned: {do: [[gate, x]]}, on_revoked: {do: [[note, lost, [argument]]]}}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [drain, s, 0], returns: null}
      - {call: [service_wait, s, 0], returns: null}
      - {call: [notes, lost, 0], returns: []}

  - id: service-stop-sorts-late-records-by-partition
    spec: [SV-04]
    why: the order in which the handlers began does not matter
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {workers: 3}], returns: null}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [reached, x, 2], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0], [1, 0], [2, 0]]}

  - id: service-stop-returns-a-late-record-that-is-settled
    spec: [SV-04]
    why: the caller learns that the handler is still running
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[settle, ack, 0], [gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-ignores-a-failure-of-a-late-handler
    spec: [SV-04, SV-07]
    why: no attempt counts, and wait_idle does not wait for a group without members
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0]]}
      - {call: [open, x], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [service_idle, s, null], raises: timed_out}
      - {call: [log, 0], returns: []}

  - id: service-stop-with-a-limit-beside-one-without
    spec: [SV-03, SV-04]
    why: only the call that gives up returns the record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, other, [stop, s, null]]], returns: null}
      - {call: [until, [running, s], false], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0]]}
      - {call: [open, x], returns: null}
      - {call: [notes, other, 1], returns: [[stop, []]]}
      - {call: [service_wait, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}

  - id: service-drain-finishes-every-record
    spec: [SV-06]
    why: it waits for back-offs, and can be repeated
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [serve, s, t, g, [{match: a, times: 1, ret: throw}], {max_attempts: 3, backoff: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [running, s], returns: false}
      - {call: [drain, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 0], [1, 0, 0]]}}
      - {call: [log, 0], returns: ["handler failed: retry"]}

  - id: service-drain-gives-up-at-its-limit
    spec: [SV-04, SV-06, SV-12]
    why: the record of the late handler is among those that are left
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [drain, s, 0], raises: timed_out}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-drain-after-stop-does-not-wait
    spec: [SV-06, SV-12]
    why: nobody would handle the record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [drain, s, null], raises: timed_out}
      - {call: [handled, s], returns: []}
      - {call: [log, 0], returns: []}

  - id: service-drain-ends-when-another-thread-stops
    spec: [SV-06]
    why: the record would back off for an hour
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000}], returns: null}
      - {call: [service_idle, s, null], returns: "a#1"}
      - {call: [start, [note, other, [drain, s, null]]], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 1, 0]]}}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, other, 1], returns: [[drain, {raises: timed_out}]]}
      - {call: [log, 0], returns: ["handler failed: retry"]}

  - id: service-drain-ends-when-dead-letters-are-full
    spec: [SV-06]
    why: only the caller could make room
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{match: b, do: [[gate, x]], ret: throw}, {do: [[settle, reject, 0]]}], {max_attempts: 1}], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [start, [open, x]], returns: null}
      - {call: [drain, s, null], raises: timed_out}
      - {call: [running, s], returns: false}
      - {call: [wait_idle, t, g], raises: timed_out}

  - id: service-drain-reports-a-late-handler-of-an-idle-group
    spec: [SV-04, SV-06]
    why: the handler that still runs has acknowledged its record, so no record is left
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[settle, ack, 0], [gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [wait_idle, t, g], returns: null}
      - {call: [drain, s, 0], returns: null}
