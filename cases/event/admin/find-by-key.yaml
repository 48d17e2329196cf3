# yaml-language-server: $schema=../../case.schema.json
# What find says about records that wait behind their keys, or that a group has twice.
system: event
cases:
  - id: find-after-a-seek-past-several-keys
    spec: [EX-55, EX-08, EX-09]
    why: a seek drops the records of every key, with or without a backlog
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: j, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: j, headers: [], id: a}}, {topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: dropped, partition: 0, offset: 1, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: dropped, partition: 0, offset: 2, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-after-a-discard-of-a-record-that-is-held-back
    spec: [EX-55, EX-08, EX-09]
    why: the end of the copy behind a redelivery counts
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, c], returns: {state: waiting, partition: 0, offset: 2, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [discard, t, g, [3]], returns: 1}
      - {call: [settle_with, t, g, m, [0, 4, ack, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 5, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 5, ack, 0], "", 10], returns: 1}
      - {call: [find, t, c], returns: {state: handled, partition: 0, offset: 2, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-after-a-discard-among-unsettled-records
    spec: [EX-55, EX-08, EX-09]
    why: a discard drops a record behind an unsettled record, whether or not its key has more records
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: j, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, v, {time: 5, key: l, id: d}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: j, headers: [], id: a}}, {topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}, {topic: t, partition: 0, offset: 3, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: l, headers: [], id: d}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], "", 10], returns: 1}
      - {call: [discard, t, g, [2, 3]], returns: 2}
      - {call: [find, t, b], returns: {state: dropped, partition: 0, offset: 1, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, d], returns: {state: dropped, partition: 0, offset: 3, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}

  - id: find-after-a-discard-of-a-repeated-record-and-another
    spec: [EX-55, EX-08, EX-09]
    why: a discard leaves out only the record that a seek gives to the group again
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: j, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: j, headers: [], id: a}}, {topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], "", 10], returns: 1}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [discard, t, g, [2, 1]], returns: 2}
      - {call: [find, t, a], returns: {state: dropped, partition: 0, offset: 0, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, b], returns: {state: waiting, partition: 0, offset: 1, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
