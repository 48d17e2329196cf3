# yaml-language-server: $schema=../../case.schema.json
# Handlers and callbacks that stop, drain, close or wait.
system: event
cases:
  - id: service-handler-stops-its-own-service
    spec: [SV-05]
    why: the call does not wait for its caller, whose record still counts
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[note, own, [stop, s, null]], [note, own, [running, s]]]}]], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[stop, []], [running, false]]}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-handler-closes-its-own-service
    spec: [SV-05]
    why: close does not wait for its caller either
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[note, own, [close_service, s]]]}]], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[close_service, null]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-handler-stops-beside-a-busy-one
    spec: [SV-03, SV-05]
    why: the call does not wait for the other handler, but the service leaves only when both have finished
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [serve, s, t, g, [{match: a, do: [[gate, x]]}, {do: [[note, own, [stop, s, null]]]}], {workers: 2}], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [notes, own, 1], returns: [[stop, []]]}
      - {call: [running, s], returns: false}
      - {call: [service_wait, s, 0], raises: timed_out}
      - {call: [open, x], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [1, 0, 0]]}}

  - id: service-handler-drains-its-own-service
    spec: [SV-05, SV-06]
    why: the call only stops, and fails because a record waits
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[note, own, [drain, s, null]]]}]], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[drain, {raises: timed_out}]]}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-handler-waits-for-its-own-service
    spec: [SV-05]
    why: these waits could never end
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[note, own, [service_wait, s, null]], [note, own, [service_idle, s, null]]]}]], returns: null}
      - {call: [notes, own, 2], returns: [[service_wait, {raises: timed_out}], [service_idle, {raises: timed_out}]]}
      - {call: [service_idle, s, null], returns: null}
      - {call: [running, s], returns: true}

  - id: service-handler-waits-for-its-own-service-after-a-settlement
    spec: [SV-05]
    why: the next record needs the handler's thread
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{match: a, do: [[settle, ack, 0], [note, own, [service_idle, s, null]]]}]], returns: null}
      - {call: [notes, own, 1], returns: [[service_idle, {raises: timed_out}]]}
      - {call: [service_idle, s, null], returns: null}

  - id: service-last-on-revoked-waits-for-records-that-are-left
    spec: [SV-07]
    why: the service has left, so the wait could never end
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {backoff: 3600000, on_revoked: {do: [[note, own, [service_idle, s, null]]]}}], returns: null}
      - {call: [service_idle, s, null], returns: "a#1"}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, own, 1], returns: [[service_idle, {raises: timed_out}]]}

  - id: service-handler-stops-another-service
    spec: [SV-03, SV-05]
    why: the call waits until the handler of the other service has finished its record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{do: [[gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, s, t, g, [{do: [[note, own, [stop, r, null]], [note, own, [progress, t, h]]]}]], returns: null}
      - {call: [until, [running, r], false], returns: null}
      - {call: [service_wait, r, 20], raises: timed_out}
      - {call: [notes, own, 0], returns: []}
      - {call: [open, x], returns: null}
      - {call: [service_wait, r, null], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[stop, []], [progress, {members: 0, partitions: [[1, 0, 0]]}]]}
      - {call: [running, s], returns: true}

  - id: service-handlers-stop-each-other
    spec: [SV-05]
    why: the second call would wait for itself through the first
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, r, t, h, [{do: [[gate, x], [note, own, [stop, s, null]]]}]], returns: null}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, own, [stop, r, null]]]}]], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [reached, x, 2], returns: null}
      - {call: [open, x], returns: null}
      - {call: [notes, own, 2], returns: [[stop, []], [stop, []]]}
      - {call: [service_wait, r, null], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [progress, t, h], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-handler-drains-another-service-of-its-group
    spec: [SV-05]
    why: the call only stops, and the caller's own record is not left
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [serve, s, t, g, [{do: [[note, own, [drain, r, null]]]}], {member: a}], returns: null}
      - {call: [serve, r, t, g, [], {member: b}], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [notes, own, 1], returns: [[drain, null]]}
      - {call: [service_wait, r, null], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[1, 0, 0], [0, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-handler-closes-the-broker
    spec: [SV-07, SV-10]
    why: its settlement comes too late, and the service ends without a failure
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[note, own, [close]], [note, own, [settle, ack, 0]], [note, own, [publish, t, 0, b]]]}]], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[close, null], [settle, false], [publish, {raises: closed}]]}
      - {call: [stop, s, null], returns: []}
      - {call: [service_idle, s, null], raises: closed}

  - id: service-on-assigned-stops-its-own-service
    spec: [SV-05, SV-08]
    why: the call does not wait for its caller, and on_revoked still follows
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [serve, s, t, g, [], {on_assigned: {do: [[note, own, [stop, s, null]]]}, on_revoked: {do: [[note, own, [argument]]]}}], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[stop, []], [argument, [0, 1]]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0], [0, 0, 0]]}}

  - id: service-on-revoked-stops-and-closes-the-broker
    spec: [SV-05, SV-08]
    why: the stop that has caused the callback still returns
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {on_revoked: {do: [[note, own, [stop, s, null]], [note, own, [close]]]}}], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, own, 0], returns: [[stop, []], [close, null]]}
      - {call: [publish, t, 0, a], raises: closed}
      - {call: [log, 0], returns: []}

  - id: service-on-error-stops-its-own-service
    spec: [SV-05, SV-09]
    why: the failed attempt still counts
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {backoff: 1, on_error: {do: [[note, own, [stop, s, null]]]}}], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[stop, []]]}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-loop-waits-for-its-own-group
    spec: [SV-05]
    why: the loop owns the partition, so the group is idle only when the body has settled its record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call:
          - consume
          - l
          - t
          - g
          - [{do: [[serve, r, t, g, [], {member: z}], [note, own, [service_idle, r, null]], [note, own, [settle, ack, 0]], [note, own, [service_idle, r, null]]], ret: break}]
          - {member: m}
        returns: null
      - {call: [notes, own, 0], returns: [[service_idle, {raises: timed_out}], [settle, true], [service_idle, null]]}

  - id: service-loop-drains-a-service-of-its-own-group
    spec: [SV-05]
    why: the call only stops, and the loop keeps its record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{do: [[serve, r, t, g, [], {member: z}], [note, own, [drain, r, null]], [note, own, [settle, ack, 0]]], ret: break}], {member: m}], returns: null}
      - {call: [notes, own, 0], returns: [[drain, null], [settle, true]]}
      - {call: [service_wait, r, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-loop-waits-for-another-group
    spec: [SV-05]
    why: the record of the body does not hold up that group
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{do: [[serve, r, t, h, []], [note, own, [service_idle, r, null]], [note, own, [revoked]]], ret: break}]], returns: null}
      - {call: [notes, own, 0], returns: [[service_idle, null], [revoked, false]]}
      - {call: [handled, r], returns: [[0, 0, a, 1]]}

  - id: service-handler-drains-and-closes-beside-a-busy-one
    spec: [SV-05]
    why: neither call waits for the other handler, whose record is in flight
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [serve, s, t, g, [{match: a, do: [[gate, x]]}, {do: [[note, own, [drain, s, null]], [note, own, [close_service, s]]]}], {workers: 2}], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [notes, own, 2], returns: [[drain, null], [close_service, null]]}
      - {call: [open, x], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [1, 0, 0]]}}

  - id: service-on-assigned-stops-beside-a-busy-handler
    spec: [SV-05, SV-08]
    why: a callback does not wait for the handlers of its service either
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {on_assigned: {do: [[reached, x, 1], [note, own, [stop, s, null]]]}}], returns: null}
      - {call: [notes, own, 1], returns: [[stop, []]]}
      - {call: [open, x], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-on-assigned-drains-its-own-service
    spec: [SV-05, SV-06, SV-08]
    why: the call only stops, and fails because a record waits
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {on_assigned: {do: [[reached, x, 1], [note, own, [drain, s, null]]]}}], returns: null}
      - {call: [notes, own, 1], returns: [[drain, {raises: timed_out}]]}
      - {call: [open, x], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}

  - id: service-handler-stops-another-service-with-a-limit
    spec: [SV-04, SV-05]
    why: the call waits until its limit, and returns the record of the late handler
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{do: [[gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, s, t, g, [{do: [[note, own, [stop, r, 20]]]}]], returns: null}
      - {call: [notes, own, 1], returns: [[stop, [[0, 0]]]]}

  - id: service-handler-drains-another-service
    spec: [SV-05, SV-06]
    why: the other service goes on until its group is idle, and the call waits for that
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, u, 0, c], returns: 0}
      - {call: [serve, r, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, s, u, g, [{do: [[note, began, [running, r]], [note, own, [drain, r, null]], [note, own, [progress, t, g]]]}]], returns: null}
      - {call: [notes, began, 1], returns: [[running, true]]}
      - {call: [service_wait, r, 20], raises: timed_out}
      - {call: [running, r], returns: true}
      - {call: [open, x], returns: null}
      - {call: [notes, own, 2], returns: [[drain, null], [progress, {members: 0, partitions: [[2, 0, 0]]}]]}
      - {call: [running, s], returns: true}

  - id: service-on-assigned-drains-another-service
    spec: [SV-05, SV-06, SV-08]
    why: a callback waits for another service as a handler does
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, r, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, s, u, g, [], {on_assigned: {do: [[note, began, [running, r]], [note, own, [drain, r, null]], [note, own, [progress, t, g]]]}}], returns: null}
      - {call: [notes, began, 1], returns: [[running, true]]}
      - {call: [service_wait, r, 20], raises: timed_out}
      - {call: [running, r], returns: true}
      - {call: [open, x], returns: null}
      - {call: [notes, own, 2], returns: [[drain, null], [progress, {members: 0, partitions: [[2, 0, 0]]}]]}
