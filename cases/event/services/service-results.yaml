# yaml-language-server: $schema=../../case.schema.json
# What a handler returns.
system: event
cases:
  - id: result-false-fails
    spec: [SV-34]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: false}], {backoff: 3600000}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}

  - id: result-full-fails
    spec: [SV-34]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: full}], {backoff: 3600000}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}

  - id: result-error-fails
    spec: [SV-34]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: error}], {backoff: 3600000}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}

  - id: result-failed-future-fails
    spec: [SV-34]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: failed_future}], {backoff: 3600000}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}

  - id: result-false-future-fails
    spec: [SV-34]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: false_future}], {backoff: 3600000}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}

  - id: result-cancelled-future-fails
    spec: [SV-34]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: cancelled_future}], {backoff: 3600000}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}

  - id: result-failed-futures-fails
    spec: [SV-34]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: failed_futures}], {backoff: 3600000}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}

  - id: result-other-acknowledges
    spec: [SV-34]
    why: 0 is the first offset that publish returns, and no failure
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: other}], {max_attempts: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [log, 0], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: result-future-is-awaited
    spec: [SV-34]
    why: nothing is settled until the last future has ended
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: future}], {backoff: 3600000}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [service_idle, s, 20], raises: timed_out}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: result-futures-is-awaited
    spec: [SV-34]
    why: nothing is settled until the last future has ended
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: futures}], {backoff: 3600000}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [service_idle, s, 20], raises: timed_out}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: result-failed-futures-is-awaited
    spec: [SV-34]
    why: nothing is settled until the last future has ended
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: failed_futures}], {backoff: 3600000}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [service_idle, s, 20], raises: timed_out}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}

  - id: result-false-fails-for-a-batch
    spec: [SV-34, SV-40]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{ret: false}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: result-full-fails-for-a-batch
    spec: [SV-34, SV-40]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{ret: full}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: result-error-fails-for-a-batch
    spec: [SV-34, SV-40]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{ret: error}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: result-failed-future-fails-for-a-batch
    spec: [SV-34, SV-40]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{ret: failed_future}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: result-false-future-fails-for-a-batch
    spec: [SV-34, SV-40]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{ret: false_future}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: result-cancelled-future-fails-for-a-batch
    spec: [SV-34, SV-40]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{ret: cancelled_future}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: result-failed-futures-fails-for-a-batch
    spec: [SV-34, SV-40]
    why: the attempt has failed, and is logged once
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{ret: failed_futures}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["handler failed: retry"]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: result-other-acknowledges-for-a-batch
    spec: [SV-34]
    why: 0 is the first offset that publish returns, and no failure
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{ret: other}], {max_attempts: 1, batches: [2, 0]}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [log, 0], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [1, 0, 0]]}}

  - id: result-future-is-awaited-for-a-batch
    spec: [SV-34]
    why: nothing is settled until the last future has ended
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: future}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [service_idle, s, 20], raises: timed_out}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0], [0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [1, 0, 0]]}}

  - id: result-futures-is-awaited-for-a-batch
    spec: [SV-34]
    why: nothing is settled until the last future has ended
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: futures}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [service_idle, s, 20], raises: timed_out}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0], [0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [1, 0, 0]]}}

  - id: result-failed-futures-is-awaited-for-a-batch
    spec: [SV-34]
    why: nothing is settled until the last future has ended
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: failed_futures}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [service_idle, s, 20], raises: timed_out}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0], [0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0]]}}

  - id: result-error-reaches-on-error
    spec: [SV-34, SV-09, SV-07]
    why: the exception is the failure
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: error}], {backoff: 3600000, on_error: {do: [[note, errors, [argument]]]}}], returns: null}
      - {call: [service_idle, s, null], returns: "a#1"}
      - {call: [notes, errors, 1], returns: [[argument, "a#1"]]}

  - id: result-failed-future-reaches-on-error
    spec: [SV-34, SV-09, SV-07]
    why: the exception is the failure
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: failed_future}], {backoff: 3600000, on_error: {do: [[note, errors, [argument]]]}}], returns: null}
      - {call: [service_idle, s, null], returns: "a#1"}
      - {call: [notes, errors, 1], returns: [[argument, "a#1"]]}

  - id: result-false-makes-a-dead-letter
    spec: [SV-34]
    why: the last attempt counts like any other failure
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: false}], {max_attempts: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}

  - id: result-is-no-failure-after-a-settlement
    spec: [SV-34]
    why: a handler may end with a call of its record that returns false
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[settle, ack, 0]], ret: false}]], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: result-fails-the-unsettled-records-of-a-batch
    spec: [SV-34, SV-40]
    why: the settlement of one record does not excuse the result
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{do: [[settle, ack, 0]], ret: false}], {backoff: 3600000, batches: [2, 0]}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [0, 1, 0]]}}

  - id: result-future-is-late-at-a-stop
    spec: [SV-34, SV-04]
    why: its handler counts as running
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: future}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}

  - id: result-future-has-the-time-limit
    spec: [SV-34, SV-15]
    why: its handler counts as running
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: future}], {backoff: 3600000, handler_timeout: 20}], returns: null}
      - {call: [log, 1], returns: ["handler timed out: retry"]}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 1, 0]]}}
