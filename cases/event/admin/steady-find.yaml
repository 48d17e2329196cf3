# yaml-language-server: $schema=../../case.schema.json
# A handled record does not turn into a dropped record or a dead letter.
system: event
cases:
  - id: find-ignores-a-late-group
    spec: [EX-55]
    why: the state dropped would invite sending a handled record again
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, id: a, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 10], returns: 1}
      - {call: [create_group, t, h], returns: true}
      - {call: [find, t, a], returns: {state: handled, partition: 0, offset: 0, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}, {name: h, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [send, t, v, {time: 5, id: b, key: k}], returns: {partition: 0, offset: 1}}
      - {call: [seek, t, h, 0, 2], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: handled, partition: 0, offset: 0, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}, {name: h, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: dropped, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}, {name: h, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [delete_group, t, g], returns: true}
      - {call: [find, t, a], returns: {state: unknown, partition: 0, offset: 0, due: 0, groups: [{name: h, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-ignores-a-late-group-until-it-seeks-back
    spec: [EX-55, EX-47]
    why: a group that has asked for a record counts like the others
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, id: a, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [create_group_at, t, h, 253402300800000, partition], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: handled, partition: 0, offset: 0, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}, {name: h, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [seek, t, h, 0, 0], returns: true}
      - {call: [seek, t, h, 0, 1], returns: true}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}, {name: h, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-counts-what-the-first-group-skips
    spec: [EX-55, EX-47]
    why: no other group can have handled the record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, v, {time: 5, id: a, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [create_group_at, t, g, 253402300800000, partition], returns: true}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-shows-a-corrected-dead-letter-as-outdated
    spec: [EX-55, EX-52]
    why: the state dead_letter would invite redelivering the wrong version
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, id: a, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], bad, 10], returns: 1}
      - {call: [send, t, v, {time: 5, id: a, key: k, latest: true}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 2, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [find, t, a], returns: {state: unknown, partition: 0, offset: 0, due: 0, groups: [{name: g, state: unknown, attempt: 1, reason: bad, delivery: 1}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], bad, 10], returns: 1}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: bad, delivery: 3}]}}

  - id: find-outdates-a-dead-letter-by-any-later-record
    spec: [EX-55, EX-36]
    why: a forgotten id needs no latest, and a delayed record counts when it is published
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, id: a, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], bad, 10], returns: 1}
      - {call: [send, t, v, {time: 5, id: b, key: k}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], bad, 10], returns: 1}
      - {call: [send, t, v, {time: 5, id: a, key: k}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: unknown, partition: 0, offset: 0, due: 0, groups: [{name: g, state: unknown, attempt: 1, reason: bad, delivery: 1}]}}
      - {call: [send, t, v, {time: 5, id: b, key: k, not_before: 9}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, b], returns: true}
      - {call: [find, t, b], returns: {state: dead_letter, partition: 0, offset: 1, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: bad, delivery: 2}]}}
      - {call: [send, t, v, {time: 5, id: b, key: k, not_before: 9}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 3, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 4, ack, 0], "", 10], returns: 1}
      - {call: [find, t, b], returns: {state: unknown, partition: 0, offset: 1, due: 0, groups: [{name: g, state: unknown, attempt: 1, reason: bad, delivery: 2}]}}

  - id: find-outdates-a-dead-letter-at-once-with-latest
    spec: [EX-55, EX-52]
    why: the sender has given up the old version, also in a batch
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, id: a, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], bad, 10], returns: 1}
      - {call: [send, t, v, {time: 5, id: b, key: k}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], bad, 10], returns: 1}
      - {call: [send, t, v, {time: 5, id: a, key: k, not_before: 9, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [send_many, t, [{payload: v, time: 5, id: b, not_before: 9, latest: true}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [cancel, t, a], returns: true}
      - {call: [cancel, t, b], returns: true}
      - {call: [find, t, a], returns: {state: unknown, partition: 0, offset: 0, due: 0, groups: [{name: g, state: unknown, attempt: 1, reason: bad, delivery: 1}]}}
      - {call: [find, t, b], returns: {state: unknown, partition: 0, offset: 1, due: 0, groups: [{name: g, state: unknown, attempt: 1, reason: bad, delivery: 2}]}}

  - id: find-outdates-a-record-that-fails-after-its-correction
    spec: [EX-55, EX-52]
    why: its dead letter is the last one, but does not belong to the last record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join_with, t, h, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, id: a, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, id: a, key: k, latest: true}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], bad, 10], returns: 1}
      - {call: [next_at, t, h, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, h, m, [0, 3, reject, 0], bad, 10], returns: 1}
      - {call: [next_at, t, h, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, h, m, [0, 4, ack, 0], "", 10], returns: 1}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 0, offset: 1, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: bad, delivery: 2}, {name: h, state: unknown, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [discard, t, g, [2]], returns: 1}
      - {call: [find, t, a], returns: {state: unknown, partition: 0, offset: 0, due: 0, groups: [{name: g, state: unknown, attempt: 0, reason: "", delivery: 0}, {name: h, state: unknown, attempt: 1, reason: bad, delivery: 3}]}}
