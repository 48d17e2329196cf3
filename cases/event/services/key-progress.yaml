# yaml-language-server: $schema=../../case.schema.json
# A handler that hangs neither keeps its worker nor ends its service.
system: event
cases:
  - id: reject-frees-the-worker-by-key
    spec: [SV-28, EX-54]
    why: the next record is handled, and stop does not wait for the handler that hangs
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{match: a, do: [[gate, x]]}], {order: key}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [service_idle, s, null], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1]]}
      - {call: [log, 0], returns: []}

  - id: reject-frees-the-worker-by-partition
    spec: [SV-28, EX-54]
    why: the next record is handled, and stop does not wait for the handler that hangs
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{match: a, do: [[gate, x]]}], {order: partition}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [service_idle, s, null], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1]]}
      - {call: [log, 0], returns: []}

  - id: reject-cancels-the-handler
    spec: [SV-28, SV-18]
    why: the error with which it then ends is no failure
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{match: a, do: [[note, began, [cancelled]], [until, [cancelled], true], [note, ended, [revoked]]], ret: throw_if_cancelled}]], returns: null}
      - {call: [notes, began, 1], returns: [[cancelled, false]]}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [notes, ended, 1], returns: [[revoked, true]]}
      - {call: [service_idle, s, null], returns: null}

  - id: service-runs-three-handlers-of-a-record-that-hangs
    spec: [SV-29, SV-16]
    why: the other attempts fail without a handler
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m, retry_for: 3600000, max_attempts: 6, backoff: 1, handler_timeout: 5}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "timed out after 5 ms, and 3 of its handlers still run", m]]}

  - id: service-gives-a-record-that-has-hung-an-extra-attempt
    spec: [SV-29]
    why: an outage may be over although its handlers still hang
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m, retry_for: 3600000, max_attempts: 9, backoff: 1, max_backoff: 1, handler_timeout: 5}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "timed out after 5 ms, and 4 of its handlers still run", m]]}

  - id: service-goes-on-doubling-the-gap-of-extra-attempts
    spec: [SV-29]
    why: an outage may last as long as retry_for, so attempt 128 calls the handler, too
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {member: m, retry_for: 3600000, max_attempts: 128, backoff: 1, max_backoff: 1, handler_timeout: 5}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "timed out after 5 ms", m]]}
