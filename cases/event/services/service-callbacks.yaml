# yaml-language-server: $schema=../../case.schema.json
# on_assigned, on_revoked and on_error.
system: event
cases:
  - id: service-reports-each-rebalance
    spec: [SV-08]
    why: the callbacks get only the partitions that have changed, also at the start and the end
    new: [4]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [serve, s, t, g, [], {member: m, on_assigned: {do: [[note, got, [argument]]]}, on_revoked: {do: [[note, lost, [argument]]]}}], returns: null}
      - {call: [notes, got, 1], returns: [[argument, [0, 1, 2, 3]]]}
      - {call: [join, t, g, o], returns: [1, 3]}
      - {call: [notes, lost, 1], returns: [[argument, [1, 3]]]}
      - {call: [leave, t, g, o], returns: true}
      - {call: [notes, got, 2], returns: [[argument, [0, 1, 2, 3]], [argument, [1, 3]]]}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, lost, 0], returns: [[argument, [1, 3]], [argument, [0, 1, 2, 3]]]}

  - id: service-that-stops-at-once-calls-both-callbacks
    spec: [SV-03, SV-08]
    why: what on_assigned opens, on_revoked can close
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [serve, s, t, g, [], {on_assigned: {do: [[note, order, [argument]]]}, on_revoked: {do: [[note, order, [running, s]], [note, order, [argument]]]}}], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, order, 0], returns: [[argument, [0, 1]], [running, false], [argument, [0, 1]]]}

  - id: service-stop-waits-for-the-last-on-revoked
    spec: [SV-03, SV-08]
    why: the program may end as soon as stop has returned
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {on_revoked: {do: [[note, order, [gate, x]]]}}], returns: null}
      - {call: [start, [note, order, [stop, s, null]]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [service_wait, s, 0], raises: timed_out}
      - {call: [open, x], returns: null}
      - {call: [notes, order, 2], returns: [[gate, null], [stop, []]]}

  - id: service-stop-gives-up-on-a-callback
    spec: [SV-04, SV-08]
    why: the service leaves, and on_revoked comes only after on_assigned has returned
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {on_assigned: {do: [[note, order, [gate, x]]]}, on_revoked: {do: [[note, order, [argument]]]}}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, 0], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [notes, order, 2], returns: [[gate, null], [argument, [0]]]}
      - {call: [service_wait, s, null], returns: null}

  - id: service-records-do-not-wait-for-on-assigned
    spec: [SV-08]
    why: a slow callback delays no record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {on_assigned: {do: [[gate, x]]}}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [service_idle, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}

  - id: service-goes-on-after-on-assigned-has-failed
    spec: [SV-07, SV-08, SV-12]
    why: the failure is logged and raised once
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {on_assigned: {ret: throw}, on_revoked: {do: [[note, lost, [argument]]]}}], returns: null}
      - {call: [log, 1], returns: ["callback failed: on_assigned"]}
      - {call: [service_idle, s, null], returns: on_assigned}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [service_idle, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, lost, 0], returns: [[argument, [0]]]}
      - {call: [service_wait, s, null], returns: null}

  - id: service-logs-a-failure-of-the-last-on-revoked
    spec: [SV-03, SV-07, SV-08]
    why: the entry is there when stop returns
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {on_revoked: {ret: throw}}], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["callback failed: on_revoked"]}
      - {call: [service_idle, s, null], returns: on_revoked}
      - {call: [service_wait, s, null], returns: null}

  - id: service-on-error-replaces-the-entry
    spec: [SV-07, SV-09]
    why: it gets each error before the attempt counts
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {max_attempts: 2, backoff: 1, on_error: {do: [[note, errors, [argument]], [note, before, [progress, t, g]]]}}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, errors, 0], returns: [[argument, "a#1"], [argument, "a#2"]]}
      - {call: [notes, before, 0], returns: [[progress, {members: 1, partitions: [[0, 0, 0]]}], [progress, {members: 1, partitions: [[0, 1, 0]]}]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}
      - {call: [log, 0], returns: []}
      - {call: [service_idle, s, null], returns: "a#1"}

  - id: service-on-error-settles-the-record
    spec: [SV-09]
    why: its settlement is the first
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {backoff: 3600000, on_error: {do: [[note, own, [settle, reject, 0]]]}}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[settle, true]]}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}

  - id: service-goes-on-after-on-error-has-failed
    spec: [SV-07, SV-09, SV-12]
    why: the attempt counts, and wait_idle raises the handler's error
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{times: 1, ret: throw}], {max_attempts: 3, backoff: 1, on_error: {ret: throw}}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 0, a, 2]]}
      - {call: [log, 0], returns: ["callback failed: on_error"]}
      - {call: [service_idle, s, null], returns: "a#1"}
      - {call: [service_idle, s, null], returns: null}
