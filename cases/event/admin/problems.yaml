# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: problems-name-the-record-that-fails-most
    spec: [EX-56, EX-54]
    why: it has its own reason, although another record has failed since, and reject mends the problem
    new: [9]
    steps:
      - {call: [problems], returns: []}
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a, {time: 4102444800000, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 4102444800000, key: b}], returns: {partition: 0, offset: 1}}
      - {call: [problems], returns: []}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 4102444800000, key: a, headers: []}}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 0], no such card, 10], returns: 1}
      - {call: [problems], returns: []}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2, attributes: {time: 4102444800000, key: a, headers: []}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 3, attributes: {time: 4102444800000, key: b, headers: []}}]}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 100], no such card, 10], returns: 1}
      - {call: [settle_with, t, g, m, [0, 3, retry, 0], busy, 10], returns: 1}
      - {call: [problems], returns: [{kind: failing, topic: t, group: g, text: {set: true}, advice: {set: true}, records: 2, reason: no such card, record: {record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 0, attributes: {time: 4102444800000, key: a, headers: []}}, member: "", since: 0, rests_until: 110, reason: no such card}}]}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [problems], returns: [{kind: dead_letters, topic: t, group: g, text: {set: true}, advice: {set: true}, records: 1, reason: no such card, record: null}]}
      - {call: [discard, t, g, [4]], returns: 1}
      - {call: [problems], returns: []}

  - id: problems-come-with-the-worst-first
    spec: [EX-56]
    why: all topics count, and a paused group waits on purpose
    new: [3]
    steps:
      - {call: [create, a, 1], returns: true}
      - {call: [publish_many, a, [[0, x], [0, w]]], returns: [0, 1]}
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [create_group, t, h], returns: true}
      - {call: [create_group, t, paused], returns: true}
      - {call: [pause, t, paused], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [problems], returns: [{kind: stuck, topic: t, group: g, text: {set: true}, advice: {set: true}, records: 1, reason: "", record: {record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, member: m, since: 10, rests_until: 0, reason: ""}}, {kind: no_members, topic: t, group: h, text: {set: true}, advice: {set: true}, records: 3, reason: "", record: null}, {kind: full, topic: t, group: "", text: {set: true}, advice: {set: true}, records: 3, reason: "", record: null}, {kind: no_groups, topic: a, group: "", text: {set: true}, advice: {set: true}, records: 2, reason: "", record: null}]}
