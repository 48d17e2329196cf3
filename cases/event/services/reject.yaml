# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: reject-takes-a-record-from-its-handler
    spec: [EX-54, SV-02]
    why: what the handler then returns has no effect, and is no failure
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, key: a, id: hangs}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [serve, s, t, g, [{match: a, do: [[gate, x]], ret: throw}], {order: key}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [reject_id, t, g, hangs], returns: true}
      - {call: [open, x], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1]]}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: a, headers: [], id: hangs}}, reason: rejected by an operator, member: "", time: {set: true}}]}
      - {call: [log, 0], returns: []}
