# yaml-language-server: $schema=../../case.schema.json
# What a file keeps for find.
system: event
cases:
  - id: file-keeps-what-find-shows
    spec: [FI-02, FI-09, EX-55, EX-36]
    why: a backup also has the dropped records, and the ids of dead letters and redeliveries
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: k, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, v, {time: 5, key: k, id: d}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, v, {time: 5, key: k, id: e}], returns: {partition: 0, offset: 4}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], broken, 10], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], broken, 10], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: c}}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], broken, 10], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 3, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: d}}]}}
      - {call: [settle_with, t, g, m, [0, 4, ack, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 5], returns: true}
      - {call: [redeliver, t, g, [1, 2]], returns: 2}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [find, t, d], returns: {state: handled, partition: 0, offset: 3, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, e], returns: {state: dropped, partition: 0, offset: 4, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 0, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: dead_letter, partition: 0, offset: 2, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: broken, delivery: 3}]}}
      - {call: [forget, t, b], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 5}}
      - {call: [reopen, copy], returns: null}
      - {call: [find, t, d], returns: {state: handled, partition: 0, offset: 3, due: 0, groups: [{name: g, state: handled, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, e], returns: {state: dropped, partition: 0, offset: 4, due: 0, groups: [{name: g, state: dropped, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [find, t, a], returns: {state: waiting, partition: 0, offset: 0, due: 0, groups: [{name: g, state: waiting, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [find, t, c], returns: {state: dead_letter, partition: 0, offset: 2, due: 0, groups: [{name: g, state: dead_letter, attempt: 1, reason: broken, delivery: 3}]}}
      - {call: [forget, t, b], returns: true}
      - {call: [reopen, copy], returns: null}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 5}}
