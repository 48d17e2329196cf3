# yaml-language-server: $schema=../../case.schema.json
# What has become of the record with an id.
system: event
cases:
  - id: find-follows-a-record-by-partition
    spec: [EX-55]
    why: each state has its attempt and reason, also for a dead letter that is offered again
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [find, t, a], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: [{name: g, state: unknown, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 0, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, a], returns: {state: running, partition: 0, offset: 0, due: 0, groups: [{name: g, state: running, attempt: 1, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: waiting, partition: 0, offset: 1, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 0], busy, 10], returns: 1}
      - {call: [find, t, a], returns: {state: retrying, partition: 0, offset: 0, due: 0, groups: [{name: g, state: retrying, attempt: 2, reason: busy, delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 2, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, a], returns: {state: running, partition: 0, offset: 0, due: 0, groups: [{name: g, state: running, attempt: 2, reason: busy, delivery: 0}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], broken, 10], returns: 1}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dead_letter, attempt: 2, reason: broken, delivery: 2}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 0, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: []}}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 0, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: running, partition: 0, offset: 1, due: 0, groups: [{name: g, state: running, attempt: 1, reason: "", delivery: 0}]}}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, a], returns: {state: running, partition: 0, offset: 0, due: 0, groups: [{name: g, state: running, attempt: 1, reason: "", delivery: 0}]}}
      - {call: [settle_with, t, g, m, [0, 4, retry, 0], again, 10], returns: 1}
      - {call: [find, t, a], returns: {state: retrying, partition: 0, offset: 0, due: 0, groups: [{name: g, state: retrying, attempt: 2, reason: again, delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 2, delivery: 5, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 5, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: handled, partition: 0, offset: 0, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: [{name: g, state: unknown, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-shows-what-was-dropped-by-partition
    spec: [EX-55, EX-08, EX-09]
    why: a discard and a seek drop only their own records
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, v, {time: 5, key: k, id: d}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, v, {time: 5, key: k, id: e}], returns: {partition: 0, offset: 4}}
      - {call: [send, t, v, {time: 5, key: k, id: f}], returns: {partition: 0, offset: 5}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, ack, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [discard, t, g, [1]], returns: 1}
      - {call: [seek, t, g, 0, 4], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 4, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: e}}]}}
      - {call: [settle_with, t, g, m, [0, 4, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: dropped, partition: 0, offset: 2, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, d], returns: {state: dropped, partition: 0, offset: 3, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, e], returns: {state: handled, partition: 0, offset: 4, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, f], returns: {state: waiting, partition: 0, offset: 5, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [find, t, e], returns: {state: handled, partition: 0, offset: 4, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, f], returns: {state: dropped, partition: 0, offset: 5, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-counts-the-last-ending-by-partition
    spec: [EX-55, EX-44]
    why: after a seek back, an ack overrides a skip or a discard, and a skip overrides an ack
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: waiting, partition: 0, offset: 1, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 10], returns: 1}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [find, t, c], returns: {state: waiting, partition: 0, offset: 2, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [discard, t, g, [2]], returns: 1}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 4, ack, 0], "", 10], returns: 1}
      - {call: [find, t, c], returns: {state: handled, partition: 0, offset: 2, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 5, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 5, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 6, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [discard, t, g, [5]], returns: 1}
      - {call: [settle_with, t, g, m, [0, 6, ack, 0], "", 10], returns: 1}
      - {call: [find, t, c], returns: {state: handled, partition: 0, offset: 2, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 7, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 7, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [discard, t, g, [7]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 8, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 8, ack, 0], "", 10], returns: 1}
      - {call: [find, t, c], returns: {state: handled, partition: 0, offset: 2, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [find, t, b], returns: {state: dropped, partition: 0, offset: 1, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-counts-the-ack-of-a-dead-letter-by-partition
    spec: [EX-55, EX-08]
    why: it overrides the skip of the same record, but not of its neighbours
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [find, t, b], returns: {state: dead_letter, partition: 0, offset: 1, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: "", delivery: 1}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: dropped, partition: 0, offset: 2, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-follows-a-record-by-key
    spec: [EX-55]
    why: each state has its attempt and reason, also for a dead letter that is offered again
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [find, t, a], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: [{name: g, state: unknown, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 0, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, a], returns: {state: running, partition: 0, offset: 0, due: 0, groups: [{name: g, state: running, attempt: 1, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: waiting, partition: 0, offset: 1, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 0], busy, 10], returns: 1}
      - {call: [find, t, a], returns: {state: retrying, partition: 0, offset: 0, due: 0, groups: [{name: g, state: retrying, attempt: 2, reason: busy, delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 2, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, a], returns: {state: running, partition: 0, offset: 0, due: 0, groups: [{name: g, state: running, attempt: 2, reason: busy, delivery: 0}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], broken, 10], returns: 1}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dead_letter, attempt: 2, reason: broken, delivery: 2}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 0, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: []}}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 0, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: running, partition: 0, offset: 1, due: 0, groups: [{name: g, state: running, attempt: 1, reason: "", delivery: 0}]}}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, a], returns: {state: running, partition: 0, offset: 0, due: 0, groups: [{name: g, state: running, attempt: 1, reason: "", delivery: 0}]}}
      - {call: [settle_with, t, g, m, [0, 4, retry, 0], again, 10], returns: 1}
      - {call: [find, t, a], returns: {state: retrying, partition: 0, offset: 0, due: 0, groups: [{name: g, state: retrying, attempt: 2, reason: again, delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 2, delivery: 5, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 5, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: handled, partition: 0, offset: 0, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: [{name: g, state: unknown, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-shows-what-was-dropped-by-key
    spec: [EX-55, EX-08, EX-09]
    why: a discard and a seek drop only their own records
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, v, {time: 5, key: k, id: d}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, v, {time: 5, key: k, id: e}], returns: {partition: 0, offset: 4}}
      - {call: [send, t, v, {time: 5, key: k, id: f}], returns: {partition: 0, offset: 5}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, ack, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [discard, t, g, [1]], returns: 1}
      - {call: [seek, t, g, 0, 4], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 4, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: e}}]}}
      - {call: [settle_with, t, g, m, [0, 4, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: dropped, partition: 0, offset: 2, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, d], returns: {state: dropped, partition: 0, offset: 3, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, e], returns: {state: handled, partition: 0, offset: 4, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, f], returns: {state: waiting, partition: 0, offset: 5, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [find, t, e], returns: {state: handled, partition: 0, offset: 4, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, f], returns: {state: dropped, partition: 0, offset: 5, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-counts-the-last-ending-by-key
    spec: [EX-55, EX-44]
    why: after a seek back, an ack overrides a skip or a discard, and a skip overrides an ack
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: waiting, partition: 0, offset: 1, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 10], returns: 1}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [find, t, c], returns: {state: waiting, partition: 0, offset: 2, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [discard, t, g, [2]], returns: 1}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 4, ack, 0], "", 10], returns: 1}
      - {call: [find, t, c], returns: {state: handled, partition: 0, offset: 2, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 5, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 5, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 6, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [discard, t, g, [5]], returns: 1}
      - {call: [settle_with, t, g, m, [0, 6, ack, 0], "", 10], returns: 1}
      - {call: [find, t, c], returns: {state: handled, partition: 0, offset: 2, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 7, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 7, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [discard, t, g, [7]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 8, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 8, ack, 0], "", 10], returns: 1}
      - {call: [find, t, c], returns: {state: handled, partition: 0, offset: 2, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [find, t, b], returns: {state: dropped, partition: 0, offset: 1, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-counts-the-ack-of-a-dead-letter-by-key
    spec: [EX-55, EX-08]
    why: it overrides the skip of the same record, but not of its neighbours
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [find, t, b], returns: {state: dead_letter, partition: 0, offset: 1, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: "", delivery: 1}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: dropped, partition: 0, offset: 2, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-tells-the-keys-of-a-window-apart
    spec: [EX-55, EX-24]
    why: a seek drops the heads and the held-back records, but not the handled records between them
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: j, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, v, {time: 5, key: j, id: d}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, v, {time: 5, key: k, id: e}], returns: {partition: 0, offset: 4}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}, {topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: j, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, ack, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 3, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: j, headers: [], id: d}}]}}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: waiting, partition: 0, offset: 2, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, d], returns: {state: handled, partition: 0, offset: 3, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, e], returns: {state: waiting, partition: 0, offset: 4, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [seek, t, g, 0, 5], returns: true}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: dropped, partition: 0, offset: 2, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, d], returns: {state: handled, partition: 0, offset: 3, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, e], returns: {state: dropped, partition: 0, offset: 4, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-sums-up-the-groups
    spec: [EX-55]
    why: the most urgent state wins, and the groups are sorted by name
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, h, m, {order: key}], returns: []}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0, 1]}
      - {call: [send, t, v, {time: 5, key: k, id: a, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, h, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, a], returns: {state: running, partition: 1, offset: 0, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}, {name: h, state: running, attempt: 1, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [1, 2, retry, 0], busy, 10], returns: 1}
      - {call: [find, t, a], returns: {state: retrying, partition: 1, offset: 0, due: 0, groups: [{name: g, state: retrying, attempt: 2, reason: busy, delivery: 0}, {name: h, state: running, attempt: 1, reason: "", delivery: 0}]}}
      - {call: [settle_with, t, h, m, [1, 1, reject, 0], broken, 10], returns: 1}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 1, offset: 0, due: 0, groups: [{name: g, state: retrying, attempt: 2, reason: busy, delivery: 0}, {name: h, state: dead_letter, attempt: 1, reason: broken, delivery: 1}]}}
      - {call: [discard, t, h, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: v, attempt: 2, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [1, 3, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: dropped, partition: 1, offset: 0, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}, {name: h, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [create_group, t, i, partition], returns: true}
      - {call: [delete_group, t, h], returns: true}
      - {call: [find, t, a], returns: {state: handled, partition: 1, offset: 0, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}, {name: i, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [join_with, t, h, m, {order: key}], returns: []}
      - {call: [find, t, a], returns: {state: handled, partition: 1, offset: 0, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}, {name: h, state: dropped, attempt: 0, reason: "", delivery: 0}, {name: i, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-shows-where-a-group-began
    spec: [EX-55, EX-47]
    why: a group that begins in the history has dropped only the records before its start
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 6, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [create_group_at, t, h, 6, partition], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: v}]}
      - {call: [find, t, b], returns: {state: running, partition: 0, offset: 1, due: 0, groups: [{name: h, state: running, attempt: 1, reason: "", delivery: 0}]}}
      - {call: [ack, t, h, m, 0, 1], returns: true}
      - {call: [find, t, a], returns: {state: unknown, partition: 0, offset: 0, due: 0, groups: [{name: h, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: handled, partition: 0, offset: 1, due: 0, groups: [{name: h, state: handled, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-follows-a-delayed-record
    spec: [EX-55, EX-52]
    why: it has its offset once it is published, and a cancelled record is dropped only if its id is kept
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0, 1]}
      - {call: [send, t, v, {time: 5, key: k, id: a, partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, v, {time: 5, key: k, id: b, partition: 1, not_before: 200}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, v, {time: 5, key: k, id: c, partition: 1, not_before: 300}], returns: {partition: 1, offset: -2}}
      - {call: [find, t, b], returns: {state: delayed, partition: 1, offset: -2, due: 200, groups: [{name: g, state: delayed, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 100], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, a], returns: {state: running, partition: 1, offset: 0, due: 0, groups: [{name: g, state: running, attempt: 1, reason: "", delivery: 0}]}}
      - {call: [cancel, t, b], returns: true}
      - {call: [find, t, b], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: [{name: g, state: unknown, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [cancel_keeping_id, t, c], returns: true}
      - {call: [find, t, c], returns: {state: dropped, partition: 1, offset: -2, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [find, t, c], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: [{name: g, state: unknown, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, a], returns: {state: running, partition: 1, offset: 0, due: 0, groups: [{name: g, state: running, attempt: 1, reason: "", delivery: 0}]}}

  - id: find-without-groups
    spec: [EX-55]
    why: only the topic can say something
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [find, t, a], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: []}}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 0, due: 0, groups: []}}
      - {call: [find, t, b], returns: {state: delayed, partition: 0, offset: -2, due: 100, groups: []}}
      - {call: [cancel_keeping_id, t, b], returns: true}
      - {call: [find, t, b], returns: {state: dropped, partition: 0, offset: -2, due: 0, groups: []}}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [find, t, a], returns: {state: unknown, partition: 0, offset: 0, due: 0, groups: []}}

  - id: find-a-dead-letter-whose-id-is-forgotten
    spec: [EX-55, EX-36]
    why: the last dead letter counts, until a new record has the id
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join_with, t, h, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], first, 10], returns: 1}
      - {call: [next_at, t, h, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, h, m, [0, 2, reject, 0], second, 10], returns: 1}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: first, delivery: 1}, {name: h, state: dead_letter, attempt: 1, reason: second, delivery: 2}]}}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1}}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 1, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}, {name: h, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], third, 10], returns: 1}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 0, offset: 1, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: third, delivery: 3}, {name: h, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, h, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, h, m, [0, 4, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 0, offset: 1, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: third, delivery: 3}, {name: h, state: unknown, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [redeliver, t, g, [3]], returns: 1}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 1, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}, {name: h, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 5, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 5, ack, 0], "", 10], returns: 1}
      - {call: [discard, t, h, [2]], returns: 1}
      - {call: [find, t, a], returns: {state: unknown, partition: 0, offset: 0, due: 0, groups: [{name: g, state: unknown, attempt: 1, reason: first, delivery: 1}, {name: h, state: unknown, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [discard, t, g, [1]], returns: 1}
      - {call: [find, t, a], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: [{name: g, state: unknown, attempt: 0, reason: "", delivery: 0}, {name: h, state: unknown, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-takes-the-last-dead-letter-of-a-record
    spec: [EX-55]
    why: a seek back can make a second one
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], first, 10], returns: 1}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], second, 10], returns: 1}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: second, delivery: 2}]}}
      - {call: [discard, t, g, [2]], returns: 1}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: first, delivery: 1}]}}
      - {call: [forget, t, a], returns: true}
      - {call: [find, t, a], returns: {state: dead_letter, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: first, delivery: 1}]}}
