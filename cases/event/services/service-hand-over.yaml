# yaml-language-server: $schema=../../case.schema.json
# A partition moves while its record is being handled. The member a gets partition 0 from the member m.
system: event
cases:
  - id: service-hands-over-after-its-handler
    spec: [SV-08, SV-14]
    why: the callbacks come at once, but the record is handled only once
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, order, [revoked]]]}], {member: m, on_revoked: {do: [[note, lost, [argument]]]}}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [{do: [[note, order, [running, r]]]}], {member: a, on_assigned: {do: [[note, got, [argument]]]}}], returns: null}
      - {call: [notes, lost, 1], returns: [[argument, [0]]]}
      - {call: [notes, got, 1], returns: [[argument, [0]]]}
      - {call: [open, x], returns: null}
      - {call: [service_idle, r, null], returns: null}
      - {call: [notes, order, 0], returns: [[revoked, false], [running, true]]}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [handled, r], returns: [[0, 1, b, 1]]}
      - {call: [log, 0], returns: []}

  - id: service-counts-a-failure-during-a-hand-over
    spec: [SV-02, SV-14]
    why: the new owner makes the second attempt
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {member: m, backoff: 1}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [], {member: a}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [service_idle, r, null], returns: null}
      - {call: [service_idle, s, null], returns: "a#1"}
      - {call: [handled, r], returns: [[0, 0, a, 2]]}
      - {call: [log, 0], returns: ["handler failed: retry"]}

  - id: service-keeps-its-own-rules-during-a-hand-over
    spec: [SV-02, SV-14]
    why: the member that has taken the record makes the dead letter
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {member: m, max_attempts: 1}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [], {member: a, max_attempts: 9}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [service_idle, r, null], returns: null}
      - {call: [handled, r], returns: []}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#1", m]]}

  - id: service-stop-waits-for-a-hand-over
    spec: [SV-03, SV-14]
    why: a deployment starts the new service and then stops the old one
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[note, order, [gate, x]]]}], {member: m}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [], {member: a}], returns: null}
      - {call: [start, [note, order, [stop, s, null]]], returns: null}
      - {call: [until, [running, s], false], returns: null}
      - {call: [progress, t, g], returns: {members: 2, partitions: [[0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [notes, order, 2], returns: [[gate, null], [stop, []]]}
      - {call: [service_idle, r, null], returns: null}
      - {call: [handled, r], returns: [[0, 1, b, 1]]}

  - id: service-stop-ends-a-hand-over-at-its-limit
    spec: [SV-04, SV-14]
    why: the new owner gets the record, and no attempt counts
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [], {member: a}], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0]]}
      - {call: [service_idle, r, null], returns: null}
      - {call: [handled, r], returns: [[0, 0, a, 1]]}

  - id: service-goes-on-with-other-partitions-during-a-hand-over
    spec: [SV-14]
    why: the only worker of the new owner is not kept waiting
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [serve, r, t, g, [{do: [[gate, w]]}], {member: a}], returns: null}
      - {call: [reached, w, 1], returns: null}
      - {call: [handled, r], returns: [[2, 0, c, 1]]}

  - id: service-gets-its-partition-back-during-a-hand-over
    spec: [SV-03, SV-14]
    why: the stop of the waiting service neither waits for the handler nor ends its delivery
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{match: a, do: [[gate, x], [note, own, [revoked]]]}], {member: m}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [], {member: a}], returns: null}
      - {call: [stop, r, null], returns: []}
      - {call: [open, x], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[revoked, false]]}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1]]}
      - {call: [handled, r], returns: []}

  - id: service-loses-its-record-to-a-seek-during-a-hand-over
    spec: [SV-02, SV-14]
    why: the new owner goes on while the old handler still runs
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, own, [revoked]], [note, own, [settle, reject, 0]]]}], {member: m}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [], {member: a}], returns: null}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [service_idle, r, null], returns: null}
      - {call: [handled, r], returns: [[0, 1, b, 1]]}
      - {call: [open, x], returns: null}
      - {call: [notes, own, 2], returns: [[revoked, true], [settle, false]]}

  - id: service-hands-over-to-a-loop
    spec: [SV-11, SV-12, SV-14]
    why: the loop gets nothing, because another thread holds the record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [consume, l, t, g, [], {member: a, timeout: 1}], returns: null}
      - {call: [handled, l], returns: []}
      - {call: [log, 0], returns: ["loop timed out while records wait: 1"]}
      - {call: [open, x], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1]]}

  - id: service-loop-hands-over-after-its-body
    spec: [SV-11, SV-14]
    why: a wait on another thread does not take the record away
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [start, [consume, l, t, g, [{do: [[gate, x], [note, own, [revoked]]]}], {member: m}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [], {member: a}], returns: null}
      - {call: [service_idle, r, 0], raises: timed_out}
      - {call: [open, x], returns: null}
      - {call: [service_idle, r, null], returns: null}
      - {call: [notes, own, 0], returns: [[revoked, false]]}
      - {call: [handled, l], returns: [[0, 0, a, 1]]}
      - {call: [handled, r], returns: [[0, 1, b, 1]]}

  - id: service-loop-gives-its-record-to-an-inner-loop
    spec: [SV-14]
    why: the thread would wait for itself, and no attempt counts
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call:
          - consume
          - l
          - t
          - g
          - [{do: [[consume, k, t, g, [{do: [[settle, ack, 0]], ret: break}], {member: a}], [note, own, [revoked]], [note, own, [settle, reject, 0]]], ret: break}]
          - {member: m}
        returns: null
      - {call: [handled, k], returns: [[0, 0, a, 1]]}
      - {call: [notes, own, 0], returns: [[revoked, true], [settle, false]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-handler-gives-its-record-to-an-inner-loop
    spec: [SV-14]
    why: a worker is a thread like any other, and its failure then has no effect
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[consume, k, t, g, [{do: [[settle, ack, 0]], ret: break}], {member: a}], [note, own, [revoked]]], ret: throw}], {member: m}], returns: null}
      - {call: [notes, own, 1], returns: [[revoked, true]]}
      - {call: [stop, s, null], returns: []}
      - {call: [handled, k], returns: [[0, 0, a, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-loop-keeps-its-record-if-an-inner-loop-does-not-own-it
    spec: [SV-14]
    why: the member z gets no partition, and the group h has its own records
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call:
          - consume
          - l
          - t
          - g
          - [{do: [[consume, k, t, g, [], {member: z, timeout: 1}], [consume, j, t, h, [{ret: break}]], [note, own, [settle, ack, 0]]], ret: break}]
          - {member: m}
        returns: null
      - {call: [handled, k], returns: []}
      - {call: [handled, j], returns: [[0, 0, a, 1]]}
      - {call: [notes, own, 0], returns: [[settle, true]]}

  - id: service-loop-gives-its-record-to-a-service-that-it-waits-for
    spec: [SV-14]
    why: otherwise the group could not become idle
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{do: [[serve, r, t, g, [], {member: a}], [note, own, [service_idle, r, null]], [note, own, [revoked]]], ret: break}], {member: m}], returns: null}
      - {call: [notes, own, 0], returns: [[service_idle, null], [revoked, true]]}
      - {call: [handled, r], returns: [[0, 0, a, 1]]}

  - id: service-loop-gives-its-record-to-a-service-that-it-drains
    spec: [SV-06, SV-14]
    why: otherwise the group could not become idle
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{do: [[serve, r, t, g, [], {member: a}], [note, own, [drain, r, null]], [note, own, [revoked]]], ret: break}], {member: m}], returns: null}
      - {call: [notes, own, 0], returns: [[drain, null], [revoked, true]]}
      - {call: [handled, r], returns: [[0, 0, a, 1]]}
      - {call: [log, 0], returns: []}
