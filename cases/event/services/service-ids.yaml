# yaml-language-server: $schema=../../case.schema.json
# Services and loops with records that have ids.
system: event
cases:
  - id: service-handler-gets-the-id
    spec: [SV-22, EX-35]
    why: a record keeps nothing of the record before it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 2}}
      - {call: [serve, s, t, g, [{do: [[note, seen, [record]]]}]], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, seen, 0], returns: [[record, {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}], [record, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, attributes: {time: 5, key: "", headers: []}}], [record, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, attributes: {time: 5, key: "", headers: [], id: x}}]]}

  - id: service-handler-gets-the-id-with-binary
    spec: [SV-22, EX-35, OP-01]
    why: the id is still text
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 2}}
      - {call: [serve, s, t, g, [{do: [[note, seen, [record]]]}]], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, seen, 0], returns: [[record, {topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}], [record, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, attributes: {time: 5, key: "", headers: []}}], [record, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, attributes: {time: 5, key: "", headers: [], id: x}}]]}

  - id: service-loop-gets-the-id
    spec: [SV-22, EX-35]
    why: a record keeps nothing of the record before it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 2}}
      - {call: [consume, l, t, g, [{match: c, do: [[note, seen, [record]], [stop_loop, l]]}, {do: [[note, seen, [record]]]}]], returns: null}
      - {call: [notes, seen, 0], returns: [[record, {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}], [record, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, attributes: {time: 5, key: "", headers: []}}], [record, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, attributes: {time: 5, key: "", headers: [], id: x}}]]}

  - id: service-batch-has-the-ids
    spec: [SV-22, SV-20, EX-35]
    why: a record keeps nothing of the record before it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 2}}
      - {call: [consume, l, t, g, [{match: c, do: [[note, seen, [record]], [stop_loop, l]]}, {do: [[note, seen, [record]]]}], {order: key, batches: [3, 0]}], returns: null}
      - {call: [notes, seen, 0], returns: [[record, {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}], [record, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, attributes: {time: 5, key: "", headers: []}}], [record, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, attributes: {time: 5, key: "", headers: [], id: x}}]]}

  - id: service-stop-and-on-error-have-the-id
    spec: [SV-22, SV-04, SV-09, EX-35]
    why: on_error gets the first attempt, and the second one is late
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [serve, s, t, g, [{times: 1, ret: throw}, {do: [[gate, x]]}], {backoff: 1, on_error: {do: [[note, seen, [record]]]}}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [notes, seen, 0], returns: [[record, {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, attributes: {time: 5, key: "", headers: [], id: x}}]]}
      - {call: [late_records, s, 0], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, attributes: {time: 5, key: "", headers: [], id: x}}]}

  - id: service-handler-sends-its-result-once
    spec: [SV-02, EX-35]
    why: the handler fails after its send, so the second attempt sends a duplicate
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{times: 1, do: [[note, sent, [send, u, b, {time: 5, id: x}]]], ret: throw}, {do: [[note, sent, [send, u, b, {time: 5, id: x}]]]}], {backoff: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, sent, 0], returns: [[send, {partition: 0, offset: 0}], [send, {partition: 0, offset: 0, duplicate: true}]]}

  - id: service-drain-ends-with-cancel
    spec: [SV-06, EX-39]
    why: the group is idle without its last delayed record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [start, [note, end, [drain, s, null]]], returns: null}
      - {call: [log, 1], returns: ["drain waits for delayed records: 1"]}
      - {call: [cancel, t, x], returns: true}
      - {call: [notes, end, 1], returns: [[drain, null]]}
      - {call: [handled, s], returns: []}

  - id: service-wakes-for-a-replaced-record
    spec: [SV-01, EX-39]
    why: the worker already waits for the later time of the old record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [send, t, b, {time: 5, id: x, delay: 20, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [service_idle, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, b, 1]]}
