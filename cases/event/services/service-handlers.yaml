# yaml-language-server: $schema=../../case.schema.json
# What a handler's result and its settlements do to a record.
system: event
cases:
  - id: service-acknowledges-when-the-handler-returns
    spec: [SV-01, SV-02]
    why: a handler that returns has handled its record, and nothing is logged
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1]]}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[2, 0, 0]]}}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-retries-a-failure-until-it-is-a-dead-letter
    spec: [SV-02, SV-07, SV-12]
    why: each failure counts and is logged, and wait_idle raises only the first
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{match: a, ret: throw}], {max_attempts: 2, backoff: 1}], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 0, a, 2], [0, 1, b, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 1]]}}
      - {call: [log, 0], returns: ["handler failed: retry", "handler failed: dead letter"]}
      - {call: [service_idle, s, null], returns: "a#1"}
      - {call: [service_idle, s, null], returns: null}

  - id: service-takes-the-largest-limit-of-attempts
    spec: [SV-01, SV-02]
    why: this number means no limit in every language
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{times: 4, ret: throw}], {max_attempts: 2147483647, backoff: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 0, a, 2], [0, 0, a, 3], [0, 0, a, 4], [0, 0, a, 5]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-goes-on-with-other-partitions-during-a-backoff
    spec: [SV-02, SV-07]
    why: the failed record backs off, and wait_idle does not wait for its other attempts
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{match: a, ret: throw}, {do: [[gate, x]]}], {backoff: 3600000}], returns: null}
      - {call: [service_idle, s, null], returns: "a#1"}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [service_idle, s, 0], raises: timed_out}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [reached, x, 1], returns: null}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [1, 0, 0]]}}

  - id: service-counts-only-the-first-settlement
    spec: [SV-02]
    why: later settlements and the end of the handler change nothing
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[note, own, [revoked]], [note, own, [settle, reject, 0]], [note, own, [settle, ack, 0]], [note, own, [settle, retry, 1]]]}], {max_attempts: 3}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[revoked, false], [settle, true], [settle, false], [settle, false]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}
      - {call: [log, 0], returns: []}

  - id: service-counts-no-attempt-for-a-release
    spec: [SV-02]
    why: the record comes again with the same attempt, even if only one is allowed
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{times: 1, do: [[note, own, [settle, release, 0]]]}], {max_attempts: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[settle, true]]}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 0, a, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-counts-an-attempt-for-a-retry
    spec: [SV-02, SV-07]
    why: retry has its own back-off, makes a dead letter in the last attempt, and is no failure of the handler
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[note, own, [settle, retry, 1]]]}], {max_attempts: 2, backoff: 3600000}], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, own, 0], returns: [[settle, true], [settle, true]]}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 0, a, 2]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}
      - {call: [log, 0], returns: []}

  - id: service-reports-a-failure-after-a-settlement
    spec: [SV-02, SV-07, SV-12]
    why: the acknowledgement stays, but the failure is not hidden
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[note, own, [settle, ack, 0]]], ret: throw}], {max_attempts: 3}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[settle, true]]}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [service_idle, s, null], returns: "a#1"}
      - {call: [log, 0], returns: ["handler failed: nothing"]}

  - id: service-ignores-a-failure-after-the-record-was-taken-away
    spec: [SV-02, SV-07, SV-09]
    why: the record belongs to another member, so the handler has not failed
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, own, [revoked]]], ret: throw}], {member: m, on_error: {do: [[note, own, [argument]]]}}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, own, 0], returns: [[revoked, true]]}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0]]}}
      - {call: [service_idle, s, 0], raises: timed_out}
      - {call: [log, 0], returns: []}

  - id: service-logs-no-failure-after-the-record-was-taken-away
    spec: [SV-02, SV-12]
    why: without on_error, there is no entry either, and a settlement is too late
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, own, [settle, ack, 0]]], ret: throw}], {member: m}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, own, 0], returns: [[settle, false]]}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0]]}}
      - {call: [service_idle, s, 0], raises: timed_out}
      - {call: [log, 0], returns: []}

  - id: service-logs-a-rejection-without-room
    spec: [SV-12]
    why: otherwise the partition would stand still in silence
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{times: 2, do: [[settle, reject, 0]]}, {do: [[gate, x]]}]], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [log, 1], returns: ["dead letters are full"]}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[1, 1, 1]]}}

  - id: service-logs-a-last-attempt-without-room
    spec: [SV-12]
    why: the entry replaces the entry for the failed handler
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{times: 2, ret: throw}, {do: [[gate, x]]}], {max_attempts: 1}], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [log, 2], returns: ["handler failed: dead letter", "dead letters are full"]}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[1, 1, 1]]}}
