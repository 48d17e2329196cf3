# yaml-language-server: $schema=../../case.schema.json
# Written by: go test ./cases -update. Do not edit.
system: event
cases:
  - id: written-at-send-beside-time
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5, timeout: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5, timeout: 0}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5, timeout: 0}], raises: full}

  - id: written-at-send-beside-key
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: "", partition: 0, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0, timeout: 0}], raises: full}

  - id: written-at-send-beside-headers
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: "", partition: 0, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], raises: full}

  - id: written-at-send-beside-partition
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 1, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {id: "", partition: 1, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 1, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: "", partition: 1, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], raises: full}

  - id: written-at-send-beside-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 86400000}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 86400000}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: written-at-send-beside-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: "", partition: 0, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}

  - id: written-at-send-beside-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [send, t, c, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}

  - id: written-at-send-beside-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0, duplicate: true}}

  - id: written-at-send-beside-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0, timeout: 0}], raises: full}

  - id: pair-send-waits-with-each-option
    spec: [EX-17, EX-27, EX-40, EX-52]
    why: only a delay or latest keeps a send from waiting for room
    new: [2]
    steps:
      - {call: [create, time, 2], returns: true}
      - {call: [create_group, time, g], returns: true}
      - {call: [send_many, time, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, time, [send, time, b, {time: 5, timeout: 8000}]]], returns: null}
      - {call: [create, key, 2], returns: true}
      - {call: [create_group, key, g], returns: true}
      - {call: [send_many, key, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, key, [send, key, b, {key: k, time: 5, timeout: 8000}]]], returns: null}
      - {call: [create, headers, 2], returns: true}
      - {call: [create_group, headers, g], returns: true}
      - {call: [send_many, headers, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, headers, [send, headers, b, {headers: [[h, v]], time: 5, timeout: 8000}]]], returns: null}
      - {call: [create, partition, 2], returns: true}
      - {call: [create_group, partition, g], returns: true}
      - {call: [send_many, partition, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, partition, [send, partition, b, {partition: 1, time: 5, timeout: 8000}]]], returns: null}
      - {call: [create, timeout, 2], returns: true}
      - {call: [create_group, timeout, g], returns: true}
      - {call: [send_many, timeout, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, timeout, [send, timeout, b, {time: 5, timeout: 8000}]]], returns: null}
      - {call: [create, delay, 2], returns: true}
      - {call: [create_group, delay, g], returns: true}
      - {call: [send_many, delay, [{payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 1, offset: -2}, {partition: 0, offset: -2}, {partition: 1, offset: -2}]}
      - {call: [send, delay, b, {delay: 86400000, time: 5, timeout: 86400000}], raises: full}
      - {call: [create, not_before, 2], returns: true}
      - {call: [create_group, not_before, g], returns: true}
      - {call: [send_many, not_before, [{payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 1, offset: -2}, {partition: 0, offset: -2}, {partition: 1, offset: -2}]}
      - {call: [send, not_before, b, {not_before: 10000000000000, time: 5, timeout: 86400000}], raises: full}
      - {call: [create, id, 2], returns: true}
      - {call: [create_group, id, g], returns: true}
      - {call: [send_many, id, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, id, [send, id, b, {id: x, time: 5, timeout: 8000}]]], returns: null}
      - {call: [create, latest, 2], returns: true}
      - {call: [create_group, latest, g], returns: true}
      - {call: [send_many, latest, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [send, latest, b, {id: x, latest: true, time: 5, timeout: 86400000}], raises: full}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 30], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 30], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 30], returns: {settled: [], records: []}}
      - {call: [seek, time, g, 0, 2], returns: true}
      - {call: [seek, time, g, 1, 2], returns: true}
      - {call: [notes, time, 1], returns: [[send, {partition: 0, offset: 2}]]}
      - {call: [join, time, g, m], returns: [0, 1]}
      - {call: [next_at, time, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: time, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [seek, key, g, 0, 2], returns: true}
      - {call: [seek, key, g, 1, 2], returns: true}
      - {call: [notes, key, 1], returns: [[send, {partition: 0, offset: 2}]]}
      - {call: [join, key, g, m], returns: [0, 1]}
      - {call: [next_at, key, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: key, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [seek, headers, g, 0, 2], returns: true}
      - {call: [seek, headers, g, 1, 2], returns: true}
      - {call: [notes, headers, 1], returns: [[send, {partition: 0, offset: 2}]]}
      - {call: [join, headers, g, m], returns: [0, 1]}
      - {call: [next_at, headers, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: headers, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 3, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [seek, partition, g, 0, 2], returns: true}
      - {call: [seek, partition, g, 1, 2], returns: true}
      - {call: [notes, partition, 1], returns: [[send, {partition: 1, offset: 2}]]}
      - {call: [join, partition, g, m], returns: [0, 1]}
      - {call: [next_at, partition, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: partition, partition: 1, offset: 2, payload: b, attempt: 1, delivery: 4, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [seek, timeout, g, 0, 2], returns: true}
      - {call: [seek, timeout, g, 1, 2], returns: true}
      - {call: [notes, timeout, 1], returns: [[send, {partition: 0, offset: 2}]]}
      - {call: [join, timeout, g, m], returns: [0, 1]}
      - {call: [next_at, timeout, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: timeout, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 5, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [seek, id, g, 0, 2], returns: true}
      - {call: [seek, id, g, 1, 2], returns: true}
      - {call: [notes, id, 1], returns: [[send, {partition: 0, offset: 2}]]}
      - {call: [join, id, g, m], returns: [0, 1]}
      - {call: [next_at, id, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: id, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 6, attributes: {id: x, headers: [], key: "", time: 5}}]}}

  - id: written-at-send-many-beside-time
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: "", partition: 0, payload: c, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5}], {timeout: 0}], raises: full}

  - id: written-at-send-many-beside-key
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: "", partition: 0, payload: c, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0}], {timeout: 0}], raises: full}

  - id: written-at-send-many-beside-headers
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: "", partition: 0, payload: c, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], raises: full}

  - id: written-at-send-many-beside-partition
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 1, payload: a, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [send_many, t, [{id: "", partition: 1, payload: b, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 1, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: "", partition: 1, payload: c, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], raises: full}

  - id: written-at-send-many-beside-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 86400000}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 86400000}], returns: [{partition: 0, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: written-at-send-many-beside-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: "", partition: 0, payload: c, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}

  - id: written-at-send-many-beside-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [send_many, t, [{id: "", partition: 0, payload: c, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}

  - id: written-at-send-many-beside-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, partition: 0, payload: a, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, partition: 0, payload: b, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, partition: 0, payload: c, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}]}

  - id: written-at-send-many-beside-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, partition: 0, payload: a, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, partition: 0, payload: b, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, partition: 0, payload: c, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0}], {timeout: 0}], raises: full}

  - id: pair-send-many-waits-with-each-option
    spec: [EX-17, EX-27, EX-40, EX-52]
    why: only a delay or latest keeps a send from waiting for room
    new: [2]
    steps:
      - {call: [create, time, 2], returns: true}
      - {call: [create_group, time, g], returns: true}
      - {call: [send_many, time, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, time, [send_many, time, [{payload: b, time: 5}], {timeout: 8000}]]], returns: null}
      - {call: [create, key, 2], returns: true}
      - {call: [create_group, key, g], returns: true}
      - {call: [send_many, key, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, key, [send_many, key, [{payload: b, key: k, time: 5}], {timeout: 8000}]]], returns: null}
      - {call: [create, headers, 2], returns: true}
      - {call: [create_group, headers, g], returns: true}
      - {call: [send_many, headers, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, headers, [send_many, headers, [{payload: b, headers: [[h, v]], time: 5}], {timeout: 8000}]]], returns: null}
      - {call: [create, partition, 2], returns: true}
      - {call: [create_group, partition, g], returns: true}
      - {call: [send_many, partition, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, partition, [send_many, partition, [{partition: 1, payload: b, time: 5}], {timeout: 8000}]]], returns: null}
      - {call: [create, timeout, 2], returns: true}
      - {call: [create_group, timeout, g], returns: true}
      - {call: [send_many, timeout, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, timeout, [send_many, timeout, [{payload: b, time: 5}], {timeout: 8000}]]], returns: null}
      - {call: [create, delay, 2], returns: true}
      - {call: [create_group, delay, g], returns: true}
      - {call: [send_many, delay, [{payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 1, offset: -2}, {partition: 0, offset: -2}, {partition: 1, offset: -2}]}
      - {call: [send_many, delay, [{payload: b, delay: 86400000, time: 5}], {timeout: 86400000}], raises: full}
      - {call: [create, not_before, 2], returns: true}
      - {call: [create_group, not_before, g], returns: true}
      - {call: [send_many, not_before, [{payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}, {payload: a, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 1, offset: -2}, {partition: 0, offset: -2}, {partition: 1, offset: -2}]}
      - {call: [send_many, not_before, [{payload: b, not_before: 10000000000000, time: 5}], {timeout: 86400000}], raises: full}
      - {call: [create, id, 2], returns: true}
      - {call: [create_group, id, g], returns: true}
      - {call: [send_many, id, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [start, [note, id, [send_many, id, [{id: x, payload: b, time: 5}], {timeout: 8000}]]], returns: null}
      - {call: [create, latest, 2], returns: true}
      - {call: [create_group, latest, g], returns: true}
      - {call: [send_many, latest, [{payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}, {payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}]}
      - {call: [send_many, latest, [{id: x, payload: b, latest: true, time: 5}], {timeout: 86400000}], raises: full}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 30], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 30], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 30], returns: {settled: [], records: []}}
      - {call: [seek, time, g, 0, 2], returns: true}
      - {call: [seek, time, g, 1, 2], returns: true}
      - {call: [notes, time, 1], returns: [[send_many, [{partition: 0, offset: 2}]]]}
      - {call: [join, time, g, m], returns: [0, 1]}
      - {call: [next_at, time, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: time, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [seek, key, g, 0, 2], returns: true}
      - {call: [seek, key, g, 1, 2], returns: true}
      - {call: [notes, key, 1], returns: [[send_many, [{partition: 0, offset: 2}]]]}
      - {call: [join, key, g, m], returns: [0, 1]}
      - {call: [next_at, key, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: key, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [seek, headers, g, 0, 2], returns: true}
      - {call: [seek, headers, g, 1, 2], returns: true}
      - {call: [notes, headers, 1], returns: [[send_many, [{partition: 0, offset: 2}]]]}
      - {call: [join, headers, g, m], returns: [0, 1]}
      - {call: [next_at, headers, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: headers, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 3, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [seek, partition, g, 0, 2], returns: true}
      - {call: [seek, partition, g, 1, 2], returns: true}
      - {call: [notes, partition, 1], returns: [[send_many, [{partition: 1, offset: 2}]]]}
      - {call: [join, partition, g, m], returns: [0, 1]}
      - {call: [next_at, partition, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: partition, partition: 1, offset: 2, payload: b, attempt: 1, delivery: 4, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [seek, timeout, g, 0, 2], returns: true}
      - {call: [seek, timeout, g, 1, 2], returns: true}
      - {call: [notes, timeout, 1], returns: [[send_many, [{partition: 0, offset: 2}]]]}
      - {call: [join, timeout, g, m], returns: [0, 1]}
      - {call: [next_at, timeout, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: timeout, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 5, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [seek, id, g, 0, 2], returns: true}
      - {call: [seek, id, g, 1, 2], returns: true}
      - {call: [notes, id, 1], returns: [[send_many, [{partition: 0, offset: 2}]]]}
      - {call: [join, id, g, m], returns: [0, 1]}
      - {call: [next_at, id, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: id, partition: 0, offset: 2, payload: b, attempt: 1, delivery: 6, attributes: {id: x, headers: [], key: "", time: 5}}]}}

  - id: written-new-serve-max-attempts-3
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 86400000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-serve-max-attempts-3
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 86400000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-consume-max-attempts-3
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 86400000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-consume-max-attempts-3
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 86400000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-serve-max-attempts-3-with-retry-for
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 3600000, retry_for: 86400000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-serve-max-attempts-3-with-retry-for
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 3600000, retry_for: 86400000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-consume-max-attempts-3-with-retry-for
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, retry_for: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, retry_for: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, retry_for: 86400000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-consume-max-attempts-3-with-retry-for
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, retry_for: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, retry_for: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, retry_for: 86400000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-serve-max-attempts-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 0, backoff: 86400000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 3, 0], [0, 0, 0]]}}

  - id: written-at-serve-max-attempts-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 0, backoff: 86400000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 3, 0], [0, 0, 0]]}}

  - id: written-new-consume-max-attempts-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 0, backoff: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 0, backoff: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 0, backoff: 86400000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 3, 0], [0, 0, 0]]}}

  - id: written-at-consume-max-attempts-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 0, backoff: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 0, backoff: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 0, backoff: 86400000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 3, 0], [0, 0, 0]]}}

  - id: written-new-serve-retry-for-an-hour
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 1200000, jitter: false, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-serve-retry-for-an-hour
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 1200000, jitter: false, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-consume-retry-for-an-hour
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, jitter: false, retry_for: 3600000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, jitter: false, retry_for: 3600000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, jitter: false, retry_for: 3600000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, jitter: false, retry_for: 3600000}], returns: "a#4"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-consume-retry-for-an-hour
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, jitter: false, retry_for: 3600000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, jitter: false, retry_for: 3600000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, jitter: false, retry_for: 3600000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, jitter: false, retry_for: 3600000}], returns: "a#4"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-serve-retry-for-an-hour-with-max-attempts
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 3600000, jitter: false, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-serve-retry-for-an-hour-with-max-attempts
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 3600000, jitter: false, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-consume-retry-for-an-hour-with-max-attempts
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, jitter: false, retry_for: 3600000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, jitter: false, retry_for: 3600000}], returns: "a#2"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-consume-retry-for-an-hour-with-max-attempts
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, jitter: false, retry_for: 3600000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, jitter: false, retry_for: 3600000}], returns: "a#2"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-serve-backoff-100
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 100, max_backoff: 99}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 100, max_backoff: 100}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}

  - id: written-at-serve-backoff-100
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 100, max_backoff: 99}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 100, max_backoff: 100}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}

  - id: written-new-consume-backoff-100
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, r, t, h, [{ret: throw}], {backoff: 100, max_backoff: 99}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 100, max_backoff: 100}], returns: "a#1"}

  - id: written-at-consume-backoff-100
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, r, t, h, [{ret: throw}], {backoff: 100, max_backoff: 99}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 100, max_backoff: 100}], returns: "a#1"}

  - id: written-new-serve-max-backoff-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, retry_for: 10800000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-serve-max-backoff-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, retry_for: 10800000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-consume-max-backoff-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, retry_for: 10800000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, retry_for: 10800000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, retry_for: 10800000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, retry_for: 10800000}], returns: "a#4"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-consume-max-backoff-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, retry_for: 10800000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, retry_for: 10800000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, retry_for: 10800000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, retry_for: 10800000}], returns: "a#4"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-serve-max-backoff-ten-seconds
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 10001, jitter: false, max_backoff: 10000, retry_for: 30000}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, retry_for: 30000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-serve-max-backoff-ten-seconds
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 10001, jitter: false, max_backoff: 10000, retry_for: 30000}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, retry_for: 30000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-consume-max-backoff-ten-seconds
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, r, t, h, [{ret: throw}], {backoff: 10001, jitter: false, max_backoff: 10000, retry_for: 30000}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, retry_for: 30000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, retry_for: 30000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, retry_for: 30000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, retry_for: 30000}], returns: "a#4"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-consume-max-backoff-ten-seconds
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, r, t, h, [{ret: throw}], {backoff: 10001, jitter: false, max_backoff: 10000, retry_for: 30000}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, retry_for: 30000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, retry_for: 30000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, retry_for: 30000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, retry_for: 30000}], returns: "a#4"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-serve-max-backoff-a-minute
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 60001, jitter: false, max_backoff: 60000, retry_for: 210000}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 5], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-serve-max-backoff-a-minute
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 60001, jitter: false, max_backoff: 60000, retry_for: 210000}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 5], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-consume-max-backoff-a-minute
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, r, t, h, [{ret: throw}], {backoff: 60001, jitter: false, max_backoff: 60000, retry_for: 210000}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: "a#4"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: "a#5"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-consume-max-backoff-a-minute
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, r, t, h, [{ret: throw}], {backoff: 60001, jitter: false, max_backoff: 60000, retry_for: 210000}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: "a#4"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, retry_for: 210000}], returns: "a#5"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-serve-jitter-off
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, jitter: false, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-serve-jitter-off
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, jitter: false, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-consume-jitter-off
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, retry_for: 3600000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, retry_for: 3600000}], returns: "a#2"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-consume-jitter-off
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, retry_for: 3600000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: false, retry_for: 3600000}], returns: "a#2"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-serve-jitter-on
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, jitter: true, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-serve-jitter-on
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, jitter: true, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-consume-jitter-on
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: true, retry_for: 3600000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: true, retry_for: 3600000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: true, retry_for: 3600000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-consume-jitter-on
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: true, retry_for: 3600000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: true, retry_for: 3600000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, jitter: true, retry_for: 3600000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-serve-order-partition
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, key], returns: true}
      - {call: [serve, r, t, h, [{ret: throw}], {order: partition}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {order: partition}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [create_group, t, g, key], raises: invalid_argument}

  - id: written-at-serve-order-partition
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, key], returns: true}
      - {call: [serve, r, t, h, [{ret: throw}], {order: partition}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {order: partition}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [create_group, t, g, key], raises: invalid_argument}

  - id: written-new-consume-order-partition
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, key], returns: true}
      - {call: [consume, r, t, h, [{ret: throw}], {order: partition}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {order: partition}], returns: "a#1"}
      - {call: [create_group, t, g, key], raises: invalid_argument}

  - id: written-at-consume-order-partition
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, key], returns: true}
      - {call: [consume, r, t, h, [{ret: throw}], {order: partition}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {order: partition}], returns: "a#1"}
      - {call: [create_group, t, g, key], raises: invalid_argument}

  - id: written-new-serve-order-key
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, partition], returns: true}
      - {call: [serve, r, t, h, [{ret: throw}], {order: key}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {order: key}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [create_group, t, g, partition], raises: invalid_argument}

  - id: written-at-serve-order-key
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, partition], returns: true}
      - {call: [serve, r, t, h, [{ret: throw}], {order: key}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {order: key}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [create_group, t, g, partition], raises: invalid_argument}

  - id: written-new-consume-order-key
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, partition], returns: true}
      - {call: [consume, r, t, h, [{ret: throw}], {order: key}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {order: key}], returns: "a#1"}
      - {call: [create_group, t, g, partition], raises: invalid_argument}

  - id: written-at-consume-order-key
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, partition], returns: true}
      - {call: [consume, r, t, h, [{ret: throw}], {order: key}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {order: key}], returns: "a#1"}
      - {call: [create_group, t, g, partition], raises: invalid_argument}

  - id: written-new-serve-workers-1
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {workers: 1}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: written-at-serve-workers-1
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {workers: 1}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: written-new-serve-prefetch-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {prefetch: 0}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: written-at-serve-prefetch-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {prefetch: 0}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: written-new-serve-handler-timeout-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {handler_timeout: 0}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: written-at-serve-handler-timeout-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {handler_timeout: 0}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: written-new-consume-handler-timeout-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [consume, s, t, g, [{do: [[gate, x]]}], {handler_timeout: 0}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: written-at-consume-handler-timeout-0
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [consume, s, t, g, [{do: [[gate, x]]}], {handler_timeout: 0}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: written-new-serve-batches-without-wait
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 1, batches: [2, 0]}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-serve-batches-without-wait
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 1, batches: [2, 0]}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-new-consume-batches-without-wait
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 1, batches: [2, 0]}], returns: "a#1"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: written-at-consume-batches-without-wait
    spec: [SV-01, SV-11, AT-03]
    why: a default of any constructor has its effect if it is written
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 1, batches: [2, 0]}], returns: "a#1"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-threads-and-max-attempts-3
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, max_attempts: 3, backoff: 86400000, handler_timeout: 86400000, on_error: {ret: true}, prefetch: 8}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-threads-and-max-attempts-3-with-retry-for
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, max_attempts: 3, backoff: 3600000, handler_timeout: 86400000, on_error: {ret: true}, prefetch: 8, retry_for: 86400000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-threads-and-max-attempts-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, max_attempts: 0, backoff: 86400000, handler_timeout: 86400000, on_error: {ret: true}, prefetch: 8}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 3, 0], [0, 0, 0]]}}

  - id: pair-serve-threads-and-retry-for-an-hour
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, backoff: 1200000, handler_timeout: 86400000, jitter: false, on_error: {ret: true}, prefetch: 8, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-threads-and-retry-for-an-hour-with-max-attempts
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, max_attempts: 3, backoff: 3600000, handler_timeout: 86400000, jitter: false, on_error: {ret: true}, prefetch: 8, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-threads-and-backoff-100
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {workers: 2, backoff: 100, handler_timeout: 86400000, max_backoff: 99, on_error: {ret: true}, prefetch: 8}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, backoff: 100, handler_timeout: 86400000, max_backoff: 100, on_error: {ret: true}, prefetch: 8}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}

  - id: pair-serve-threads-and-max-backoff-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, backoff: 3600000, handler_timeout: 86400000, jitter: false, max_backoff: 0, on_error: {ret: true}, prefetch: 8, retry_for: 10800000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-threads-and-max-backoff-ten-seconds
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {workers: 2, backoff: 10001, handler_timeout: 86400000, jitter: false, max_backoff: 10000, on_error: {ret: true}, prefetch: 8, retry_for: 30000}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, backoff: 10000, handler_timeout: 86400000, jitter: false, max_backoff: 10000, on_error: {ret: true}, prefetch: 8, retry_for: 30000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-threads-and-max-backoff-a-minute
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {workers: 2, backoff: 60001, handler_timeout: 86400000, jitter: false, max_backoff: 60000, on_error: {ret: true}, prefetch: 8, retry_for: 210000}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, backoff: 30000, handler_timeout: 86400000, jitter: false, max_backoff: 60000, on_error: {ret: true}, prefetch: 8, retry_for: 210000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 5], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-threads-and-jitter-off
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, backoff: 3600000, handler_timeout: 86400000, jitter: false, on_error: {ret: true}, prefetch: 8, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-threads-and-jitter-on
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, backoff: 3600000, handler_timeout: 86400000, jitter: true, on_error: {ret: true}, prefetch: 8, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-threads-and-order-partition
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, key], returns: true}
      - {call: [serve, r, t, h, [{ret: throw}], {workers: 2, handler_timeout: 86400000, on_error: {ret: true}, order: partition, prefetch: 8}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, handler_timeout: 86400000, on_error: {ret: true}, order: partition, prefetch: 8}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [create_group, t, g, key], raises: invalid_argument}

  - id: pair-serve-threads-and-order-key
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, partition], returns: true}
      - {call: [serve, r, t, h, [{ret: throw}], {workers: 2, handler_timeout: 86400000, on_error: {ret: true}, order: key, prefetch: 8}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {workers: 2, handler_timeout: 86400000, on_error: {ret: true}, order: key, prefetch: 8}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [create_group, t, g, partition], raises: invalid_argument}

  - id: pair-serve-callbacks-and-max-attempts-3
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 86400000, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-callbacks-and-max-attempts-3-with-retry-for
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 3600000, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, retry_for: 86400000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-callbacks-and-max-attempts-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 0, backoff: 86400000, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 3, 0], [0, 0, 0]]}}

  - id: pair-serve-callbacks-and-retry-for-an-hour
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 1200000, jitter: false, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-callbacks-and-retry-for-an-hour-with-max-attempts
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 3600000, jitter: false, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-callbacks-and-backoff-100
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 100, max_backoff: 99, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 100, max_backoff: 100, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}

  - id: pair-serve-callbacks-and-max-backoff-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, jitter: false, max_backoff: 0, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, retry_for: 10800000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-callbacks-and-max-backoff-ten-seconds
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 10001, jitter: false, max_backoff: 10000, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, retry_for: 30000}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 10000, jitter: false, max_backoff: 10000, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, retry_for: 30000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-callbacks-and-max-backoff-a-minute
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 60001, jitter: false, max_backoff: 60000, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, retry_for: 210000}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 30000, jitter: false, max_backoff: 60000, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, retry_for: 210000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 5], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-callbacks-and-jitter-off
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, jitter: false, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-callbacks-and-jitter-on
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, jitter: true, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-callbacks-and-order-partition
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, key], returns: true}
      - {call: [serve, r, t, h, [{ret: throw}], {member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, order: partition}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, order: partition}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [create_group, t, g, key], raises: invalid_argument}

  - id: pair-serve-callbacks-and-workers-1
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {workers: 1, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: pair-serve-callbacks-and-prefetch-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {member: m, on_assigned: {ret: true}, on_revoked: {ret: true}, prefetch: 0}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: pair-serve-callbacks-and-handler-timeout-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {handler_timeout: 0, member: m, on_assigned: {ret: true}, on_revoked: {ret: true}}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: pair-serve-callbacks-and-batches-without-wait
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 1, batches: [2, 0], member: m, on_assigned: {ret: true}, on_revoked: {ret: true}}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-batches-and-max-attempts-3
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 86400000, batches: [2, 0], handler_timeout: 86400000, on_error: {ret: true}}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-batches-and-max-attempts-3-with-retry-for
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, on_error: {ret: true}, retry_for: 86400000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-batches-and-max-attempts-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 0, backoff: 86400000, batches: [2, 0], handler_timeout: 86400000, on_error: {ret: true}}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 3, 0], [0, 0, 0]]}}

  - id: pair-serve-batches-and-retry-for-an-hour
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 1200000, batches: [2, 0], handler_timeout: 86400000, jitter: false, on_error: {ret: true}, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-batches-and-retry-for-an-hour-with-max-attempts
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {max_attempts: 3, backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, on_error: {ret: true}, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-batches-and-backoff-100
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 100, batches: [2, 0], handler_timeout: 86400000, max_backoff: 99, on_error: {ret: true}}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 100, batches: [2, 0], handler_timeout: 86400000, max_backoff: 100, on_error: {ret: true}}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}

  - id: pair-serve-batches-and-max-backoff-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 0, on_error: {ret: true}, retry_for: 10800000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-batches-and-max-backoff-ten-seconds
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 10001, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 10000, on_error: {ret: true}, retry_for: 30000}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 10000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 10000, on_error: {ret: true}, retry_for: 30000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 4], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-batches-and-max-backoff-a-minute
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, r, t, h, [{ret: throw}], {backoff: 60001, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 60000, on_error: {ret: true}, retry_for: 210000}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 30000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 60000, on_error: {ret: true}, retry_for: 210000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 5], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-batches-and-jitter-off
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, on_error: {ret: true}, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-batches-and-jitter-on
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: true, on_error: {ret: true}, retry_for: 3600000}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-serve-batches-and-order-partition
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, key], returns: true}
      - {call: [serve, r, t, h, [{ret: throw}], {batches: [2, 0], handler_timeout: 86400000, on_error: {ret: true}, order: partition}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {batches: [2, 0], handler_timeout: 86400000, on_error: {ret: true}, order: partition}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [create_group, t, g, key], raises: invalid_argument}

  - id: pair-serve-batches-and-order-key
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, partition], returns: true}
      - {call: [serve, r, t, h, [{ret: throw}], {batches: [2, 0], handler_timeout: 86400000, on_error: {ret: true}, order: key}], raises: invalid_argument}
      - {call: [serve, s, t, g, [{do: [[gate, x]], ret: throw}], {batches: [2, 0], handler_timeout: 86400000, on_error: {ret: true}, order: key}], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [create_group, t, g, partition], raises: invalid_argument}

  - id: pair-serve-batches-and-workers-1
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {workers: 1, batches: [2, 0], handler_timeout: 86400000, on_error: {ret: true}}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: pair-serve-batches-and-prefetch-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [serve, s, t, g, [{do: [[gate, x]]}], {batches: [2, 0], handler_timeout: 86400000, on_error: {ret: true}, prefetch: 0}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create, empty, 1], returns: true}
      - {call: [join, empty, g, m], returns: [0]}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [next, empty, g, m, [], 1, 3], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [open, x], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}

  - id: pair-consume-batches-and-max-attempts-3
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 86400000, batches: [2, 0], handler_timeout: 86400000, member: m, timeout: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 86400000, batches: [2, 0], handler_timeout: 86400000, member: m, timeout: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 86400000, batches: [2, 0], handler_timeout: 86400000, member: m, timeout: 86400000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-consume-batches-and-max-attempts-3-with-retry-for
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, member: m, retry_for: 86400000, timeout: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, member: m, retry_for: 86400000, timeout: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, member: m, retry_for: 86400000, timeout: 86400000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-consume-batches-and-max-attempts-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 0, backoff: 86400000, batches: [2, 0], handler_timeout: 86400000, member: m, timeout: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 0, backoff: 86400000, batches: [2, 0], handler_timeout: 86400000, member: m, timeout: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 0, backoff: 86400000, batches: [2, 0], handler_timeout: 86400000, member: m, timeout: 86400000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 3, 0], [0, 0, 0]]}}

  - id: pair-consume-batches-and-retry-for-an-hour
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, batches: [2, 0], handler_timeout: 86400000, jitter: false, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, batches: [2, 0], handler_timeout: 86400000, jitter: false, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, batches: [2, 0], handler_timeout: 86400000, jitter: false, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 1200000, batches: [2, 0], handler_timeout: 86400000, jitter: false, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#4"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-consume-batches-and-retry-for-an-hour-with-max-attempts
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {max_attempts: 3, backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#2"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-consume-batches-and-backoff-100
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, r, t, h, [{ret: throw}], {backoff: 100, batches: [2, 0], handler_timeout: 86400000, max_backoff: 99, member: m, timeout: 86400000}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 100, batches: [2, 0], handler_timeout: 86400000, max_backoff: 100, member: m, timeout: 86400000}], returns: "a#1"}

  - id: pair-consume-batches-and-max-backoff-0
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 0, member: m, retry_for: 10800000, timeout: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 0, member: m, retry_for: 10800000, timeout: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 0, member: m, retry_for: 10800000, timeout: 86400000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 0, member: m, retry_for: 10800000, timeout: 86400000}], returns: "a#4"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-consume-batches-and-max-backoff-ten-seconds
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, r, t, h, [{ret: throw}], {backoff: 10001, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 10000, member: m, retry_for: 30000, timeout: 86400000}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 10000, member: m, retry_for: 30000, timeout: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 10000, member: m, retry_for: 30000, timeout: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 10000, member: m, retry_for: 30000, timeout: 86400000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 10000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 10000, member: m, retry_for: 30000, timeout: 86400000}], returns: "a#4"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-consume-batches-and-max-backoff-a-minute
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, r, t, h, [{ret: throw}], {backoff: 60001, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 60000, member: m, retry_for: 210000, timeout: 86400000}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 60000, member: m, retry_for: 210000, timeout: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 60000, member: m, retry_for: 210000, timeout: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 60000, member: m, retry_for: 210000, timeout: 86400000}], returns: "a#3"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 60000, member: m, retry_for: 210000, timeout: 86400000}], returns: "a#4"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 30000, batches: [2, 0], handler_timeout: 86400000, jitter: false, max_backoff: 60000, member: m, retry_for: 210000, timeout: 86400000}], returns: "a#5"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-consume-batches-and-jitter-off
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: false, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#2"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-consume-batches-and-jitter-on
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: true, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#1"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: true, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#2"}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, s, t, g, [{ret: throw}], {backoff: 3600000, batches: [2, 0], handler_timeout: 86400000, jitter: true, member: m, retry_for: 3600000, timeout: 86400000}], returns: "a#3"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}}

  - id: pair-consume-batches-and-order-partition
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, key], returns: true}
      - {call: [consume, r, t, h, [{ret: throw}], {batches: [2, 0], handler_timeout: 86400000, member: m, order: partition, timeout: 86400000}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {batches: [2, 0], handler_timeout: 86400000, member: m, order: partition, timeout: 86400000}], returns: "a#1"}
      - {call: [create_group, t, g, key], raises: invalid_argument}

  - id: pair-consume-batches-and-order-key
    spec: [SV-01, SV-11]
    why: other options do not hide this option
    new: [2, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, h, partition], returns: true}
      - {call: [consume, r, t, h, [{ret: throw}], {batches: [2, 0], handler_timeout: 86400000, member: m, order: key, timeout: 86400000}], raises: invalid_argument}
      - {call: [consume, s, t, g, [{ret: throw}], {batches: [2, 0], handler_timeout: 86400000, member: m, order: key, timeout: 86400000}], returns: "a#1"}
      - {call: [create_group, t, g, partition], raises: invalid_argument}
