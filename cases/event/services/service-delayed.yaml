# yaml-language-server: $schema=../../case.schema.json
# Services and loops with delayed records.
system: event
cases:
  - id: service-handles-a-delayed-record-when-it-is-due
    spec: [SV-01, EX-28]
    why: the record wakes a worker that already waits
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [send, t, a, {time: 5, delay: 20}], returns: {partition: 0, offset: -2}}
      - {call: [service_idle, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [log, 0], returns: []}

  - id: service-drains-a-delayed-record
    spec: [SV-06, SV-12]
    why: drain says once why it waits, and goes on until the record is handled
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [start, [note, end, [drain, s, null]]], returns: null}
      - {call: [log, 1], returns: ["drain waits for delayed records: 1"]}
      - {call: [send, t, b, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [running, s], returns: true}
      - {call: [start, [next_at, t, h, m, [], 1, 10000000000000]], returns: null}
      - {call: [notes, end, 1], returns: [[drain, null]]}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1]]}
      - {call: [log, 0], returns: ["drain waits for delayed records: 1"]}

  - id: service-drain-logs-a-record-that-is-delayed-meanwhile
    spec: [SV-06, SV-12]
    why: the records that are left include the delayed one
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, end, [drain, s, null]]], returns: null}
      - {call: [send, t, b, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [open, x], returns: null}
      - {call: [log, 1], returns: ["drain waits for delayed records: 1"]}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, end, 1], returns: [[drain, {raises: timed_out}]]}
      - {call: [log, 0], returns: ["drain waits for delayed records: 1"]}

  - id: service-loop-does-not-warn-of-delayed-records
    spec: [SV-11, SV-12]
    why: a record that is not due does not wait for the loop
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [consume, l, t, g, [], {timeout: 1}], returns: null}
      - {call: [handled, l], returns: [[0, 0, b, 1]]}
      - {call: [log, 0], returns: []}

  - id: service-close-warns-of-delayed-records
    spec: [SV-13]
    why: a broker in memory loses them
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [consume, l, t, g, [], {timeout: 1}], returns: null}
      - {call: [close], returns: null}
      - {call: [log, 1], returns: ["records were not handled: 2"]}

  - id: service-handles-a-due-record-before-a-later-send
    spec: [SV-01, EX-28]
    why: the only worker is busy when the charge is due, and the refund is sent
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, slow, {time: 5, key: bob}], returns: {partition: 0, offset: 0}}
      - {call: [serve, s, t, g, [{match: slow, do: [[gate, x]]}], {order: key}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [send, t, charge, {time: 5, key: ann, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, refund, {time: 5, key: ann}], returns: {partition: 0, offset: 2}}
      - {call: [open, x], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, slow, 1], [0, 1, charge, 1], [0, 2, refund, 1]]}

  - id: send-that-has-waited-goes-behind-a-due-record
    spec: [SV-01, EX-17, EX-28]
    why: the call that makes room takes no record, so it has not published the due one
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, first], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: first}]}
      - {call: [send, t, charge, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [start, [note, sent, [send, t, refund, {time: 5, timeout: 60000}]]], returns: null}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [notes, sent, 1], returns: [[send, {partition: 0, offset: -2}]]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: charge}]}
