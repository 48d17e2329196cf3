# yaml-language-server: $schema=../../case.schema.json
# A service that adds a group gets the records that another group has not settled.
system: event
cases:
  - id: new-service-by-key-gets-the-records-of-a-hung-group
    spec: [EX-62]
    why: the first group has read all records, and has settled none
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: k}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, key: k}], returns: {partition: 0, offset: 2}}
      - {call: [serve, s, t, g, [{match: a, do: [[gate, x]]}], {order: key, workers: 2}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, h, [], {order: key}], returns: null}
      - {call: [service_idle, r, null], returns: null}
      - {call: [stop, r, null], returns: []}
      - {call: [handled, r], returns: [[0, 0, a, 1], [0, 1, b, 1], [0, 2, c, 1]]}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}

  - id: new-service-by-partition-gets-the-records-of-a-hung-group
    spec: [EX-62]
    why: the first group has read all records, and has settled none
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, key: k}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, key: k}], returns: {partition: 0, offset: 2}}
      - {call: [serve, s, t, g, [{match: a, do: [[gate, x]]}], {order: key, workers: 2}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, h, [], {order: partition}], returns: null}
      - {call: [service_idle, r, null], returns: null}
      - {call: [stop, r, null], returns: []}
      - {call: [handled, r], returns: [[0, 0, a, 1], [0, 1, b, 1], [0, 2, c, 1]]}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
