# yaml-language-server: $schema=../../case.schema.json
# What a file keeps of groups ordered by key and of delayed records.
system: event
cases:
  - id: file-keeps-the-window-of-a-group-ordered-by-key
    spec: [FI-02, EX-23, EX-24]
    why: the log no longer has these records; the order, the attempts and the back-offs stay
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b1, {time: 5, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, c1, {time: 5, key: c}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, b2, {time: 5, key: b}], returns: {partition: 0, offset: 4}}
      - {call: [next_at, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 2, attributes: {time: 5, key: b, headers: []}}, {topic: t, partition: 0, offset: 3, payload: c1, attempt: 1, delivery: 3, attributes: {time: 5, key: c, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 100], [0, 3, ack, 0]], 64, 0], returns: {settled: [1, 1], records: []}}
      - {call: [reopen, first], returns: null}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 1, held_back: 2}]}}
      - {call: [join, t, g, m], raises: invalid_argument}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [], 64, 99], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b1, attempt: 1, delivery: 4, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 4, ack, 0]], 64, 100], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: a1, attempt: 2, delivery: 5, attributes: {time: 5, key: a, headers: []}}, {topic: t, partition: 0, offset: 4, payload: b2, attempt: 1, delivery: 6, attributes: {time: 5, key: b, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 5, ack, 0]], 64, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: a2, attempt: 1, delivery: 7, attributes: {time: 5, key: a, headers: []}}]}}

  - id: file-keeps-delayed-records
    spec: [FI-02, EX-27, EX-28]
    why: a backup has them too, and a record is published only once
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, not_before: 200}], returns: {partition: 0, offset: -2}}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [], 64, 100], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 64, 0], returns: {settled: [1], records: []}}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [inspect, t], returns: {delayed: 2, next_due: 200, groups: [{name: g, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [reopen, copy], returns: null}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [next_at, t, g, m, [], 64, 200], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: []}}]}}
