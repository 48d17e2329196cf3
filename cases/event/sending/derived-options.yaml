# yaml-language-server: $schema=../../case.schema.json
# Written by: go test ./cases -update. Do not edit.
system: event
cases:
  - id: written-new-send-beside-time
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5, timeout: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5, timeout: 0}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5, timeout: 0}], raises: full}

  - id: written-new-send-beside-key
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: "", partition: 0, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0, timeout: 0}], raises: full}

  - id: written-new-send-beside-headers
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: "", partition: 0, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], raises: full}

  - id: written-new-send-beside-partition
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 1, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {id: "", partition: 1, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 1, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: "", partition: 1, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], raises: full}

  - id: written-new-send-beside-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 86400000}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 86400000}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: written-new-send-beside-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: "", partition: 0, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}

  - id: written-new-send-beside-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [send, t, c, {id: "", partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0, timeout: 0}], returns: {partition: 0, offset: -2}}

  - id: written-new-send-beside-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0, duplicate: true}}

  - id: written-new-send-beside-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0, timeout: 0}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, partition: 0, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0, timeout: 0}], raises: full}

  - id: pair-send-time-and-key
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {key: k, time: 5}], returns: {partition: 2, offset: 0}}
      - {call: [send, t, b, {key: k, time: 5}], returns: {partition: 2, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {key: k, time: 5}], raises: full}

  - id: pair-send-time-and-headers
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {headers: [[h, v]], time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {headers: [[h, v]], time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {headers: [[h, v]], time: 5}], returns: {partition: 2, offset: 0}}

  - id: pair-send-time-and-partition
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {partition: 1, time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {partition: 1, time: 5}], returns: {partition: 1, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {partition: 1, time: 5}], raises: full}

  - id: pair-send-time-and-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {time: 5, timeout: 86400000}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, timeout: 86400000}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-time-and-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {delay: 86400000, time: 5}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {delay: 86400000, time: 5}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {delay: 86400000, time: 5}], returns: {partition: 2, offset: -2}}

  - id: pair-send-time-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {not_before: 10000000000000, time: 5}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {not_before: 10000000000000, time: 5}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [send, t, c, {not_before: 10000000000000, time: 5}], returns: {partition: 2, offset: -2}}

  - id: pair-send-time-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, time: 5}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, time: 5}], returns: {partition: 0, offset: 0, duplicate: true}}

  - id: pair-send-time-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, latest: true, time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, latest: true, time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, latest: true, time: 5}], returns: {partition: 2, offset: 0}}

  - id: pair-send-key-and-headers
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {headers: [[h, v]], key: k, time: 5}], returns: {partition: 2, offset: 0}}
      - {call: [send, t, b, {headers: [[h, v]], key: k, time: 5}], returns: {partition: 2, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {headers: [[h, v]], key: k, time: 5}], raises: full}

  - id: pair-send-key-and-partition
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {partition: 1, key: k, time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {partition: 1, key: k, time: 5}], returns: {partition: 1, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {partition: 1, key: k, time: 5}], raises: full}

  - id: pair-send-key-and-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {key: k, time: 5, timeout: 86400000}], returns: {partition: 2, offset: 0}}
      - {call: [send, t, b, {key: k, time: 5, timeout: 86400000}], returns: {partition: 2, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-key-and-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {delay: 86400000, key: k, time: 5}], returns: {partition: 2, offset: -2}}
      - {call: [send, t, b, {delay: 86400000, key: k, time: 5}], returns: {partition: 2, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {delay: 86400000, key: k, time: 5}], returns: {partition: 2, offset: -2}}

  - id: pair-send-key-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {key: k, not_before: 10000000000000, time: 5}], returns: {partition: 2, offset: -2}}
      - {call: [send, t, b, {key: k, not_before: 10000000000000, time: 5}], returns: {partition: 2, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [send, t, c, {key: k, not_before: 10000000000000, time: 5}], returns: {partition: 2, offset: -2}}

  - id: pair-send-key-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, key: k, time: 5}], returns: {partition: 2, offset: 0}}
      - {call: [send, t, b, {id: x, key: k, time: 5}], returns: {partition: 2, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, key: k, time: 5}], returns: {partition: 2, offset: 0, duplicate: true}}

  - id: pair-send-key-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, key: k, latest: true, time: 5}], returns: {partition: 2, offset: 0}}
      - {call: [send, t, b, {id: x, key: k, latest: true, time: 5}], returns: {partition: 2, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, key: k, latest: true, time: 5}], raises: full}

  - id: pair-send-headers-and-partition
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {partition: 1, headers: [[h, v]], time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {partition: 1, headers: [[h, v]], time: 5}], returns: {partition: 1, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {partition: 1, headers: [[h, v]], time: 5}], raises: full}

  - id: pair-send-headers-and-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {headers: [[h, v]], time: 5, timeout: 86400000}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {headers: [[h, v]], time: 5, timeout: 86400000}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-headers-and-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {delay: 86400000, headers: [[h, v]], time: 5}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {delay: 86400000, headers: [[h, v]], time: 5}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {delay: 86400000, headers: [[h, v]], time: 5}], returns: {partition: 2, offset: -2}}

  - id: pair-send-headers-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {headers: [[h, v]], not_before: 10000000000000, time: 5}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {headers: [[h, v]], not_before: 10000000000000, time: 5}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [send, t, c, {headers: [[h, v]], not_before: 10000000000000, time: 5}], returns: {partition: 2, offset: -2}}

  - id: pair-send-headers-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, headers: [[h, v]], time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, headers: [[h, v]], time: 5}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, headers: [[h, v]], time: 5}], returns: {partition: 0, offset: 0, duplicate: true}}

  - id: pair-send-headers-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, headers: [[h, v]], latest: true, time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, headers: [[h, v]], latest: true, time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [[h, v]], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {id: x, headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, headers: [[h, v]], latest: true, time: 5}], returns: {partition: 2, offset: 0}}

  - id: pair-send-partition-and-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {partition: 1, time: 5, timeout: 86400000}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {partition: 1, time: 5, timeout: 86400000}], returns: {partition: 1, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-partition-and-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {partition: 1, delay: 86400000, time: 5}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, b, {partition: 1, delay: 86400000, time: 5}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {partition: 1, delay: 86400000, time: 5}], returns: {partition: 1, offset: -2}}

  - id: pair-send-partition-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {partition: 1, not_before: 10000000000000, time: 5}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, b, {partition: 1, not_before: 10000000000000, time: 5}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [send, t, c, {partition: 1, not_before: 10000000000000, time: 5}], returns: {partition: 1, offset: -2}}

  - id: pair-send-partition-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, partition: 1, time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {id: x, partition: 1, time: 5}], returns: {partition: 1, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, partition: 1, time: 5}], returns: {partition: 1, offset: 0, duplicate: true}}

  - id: pair-send-partition-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, partition: 1, latest: true, time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {id: x, partition: 1, latest: true, time: 5}], returns: {partition: 1, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, partition: 1, latest: true, time: 5}], raises: full}

  - id: pair-send-timeout-and-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {delay: 86400000, time: 5, timeout: 86400000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {delay: 86400000, time: 5, timeout: 86400000}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-timeout-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {not_before: 10000000000000, time: 5, timeout: 86400000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {not_before: 10000000000000, time: 5, timeout: 86400000}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: "", time: 5}}]}}

  - id: pair-send-timeout-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, time: 5, timeout: 86400000}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, time: 5, timeout: 86400000}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-timeout-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, latest: true, time: 5, timeout: 86400000}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, latest: true, time: 5, timeout: 86400000}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-delay-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {delay: 86400000, not_before: 10000000000000, time: 5}], raises: invalid_argument}
      - {call: [send, t, b, {delay: 86400000, not_before: 10000000000000, time: 5}], raises: invalid_argument}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {delay: 86400000, not_before: 10000000000000, time: 5}], raises: invalid_argument}

  - id: pair-send-delay-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, delay: 86400000, time: 5}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {id: x, delay: 86400000, time: 5}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, delay: 86400000, time: 5}], returns: {partition: 0, offset: -2, duplicate: true}}

  - id: pair-send-delay-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, delay: 86400000, latest: true, time: 5}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {id: x, delay: 86400000, latest: true, time: 5}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, delay: 86400000, latest: true, time: 5}], returns: {partition: 2, offset: -2}}

  - id: pair-send-not-before-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, not_before: 10000000000000, time: 5}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {id: x, not_before: 10000000000000, time: 5}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [send, t, c, {id: x, not_before: 10000000000000, time: 5}], returns: {partition: 0, offset: -2, duplicate: true}}

  - id: pair-send-not-before-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, latest: true, not_before: 10000000000000, time: 5}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {id: x, latest: true, not_before: 10000000000000, time: 5}], returns: {partition: 1, offset: -2}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [send, t, c, {id: x, latest: true, not_before: 10000000000000, time: 5}], returns: {partition: 2, offset: -2}}

  - id: pair-send-id-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send, t, a, {id: x, latest: true, time: 5}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {id: x, latest: true, time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send, t, c, {id: x, latest: true, time: 5}], returns: {partition: 2, offset: 0}}

  - id: written-new-send-many-beside-time
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: "", partition: 0, payload: c, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 5}], {timeout: 0}], raises: full}

  - id: written-new-send-many-beside-key
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: "", partition: 0, payload: c, delay: 0, headers: [], key: k, latest: false, not_before: 0, time: 0}], {timeout: 0}], raises: full}

  - id: written-new-send-many-beside-headers
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: "", partition: 0, payload: c, delay: 0, headers: [[h, v]], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], raises: full}

  - id: written-new-send-many-beside-partition
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 1, payload: a, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [send_many, t, [{id: "", partition: 1, payload: b, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 1, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: "", partition: 1, payload: c, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], raises: full}

  - id: written-new-send-many-beside-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 86400000}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 86400000}], returns: [{partition: 0, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: written-new-send-many-beside-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: "", partition: 0, payload: c, delay: 86400000, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}

  - id: written-new-send-many-beside-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: a, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{id: "", partition: 0, payload: b, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 0}}]}}
      - {call: [send_many, t, [{id: "", partition: 0, payload: c, delay: 0, headers: [], key: "", latest: false, not_before: 10000000000000, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}

  - id: written-new-send-many-beside-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, partition: 0, payload: a, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, partition: 0, payload: b, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, partition: 0, payload: c, delay: 0, headers: [], key: "", latest: false, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}]}

  - id: written-new-send-many-beside-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: 0, false and empty values mean what they say
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, partition: 0, payload: a, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, partition: 0, payload: b, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, partition: 0, payload: c, delay: 0, headers: [], key: "", latest: true, not_before: 0, time: 0}], {timeout: 0}], raises: full}

  - id: pair-send-many-time-and-key
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, key: k, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 0}]}
      - {call: [send_many, t, [{payload: b, key: k, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{payload: c, key: k, time: 5}], {timeout: 0}], raises: full}

  - id: pair-send-many-time-and-headers
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{payload: b, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{payload: c, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 0}]}

  - id: pair-send-many-time-and-partition
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{partition: 1, payload: a, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [send_many, t, [{partition: 1, payload: b, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{partition: 1, payload: c, time: 5}], {timeout: 0}], raises: full}

  - id: pair-send-many-time-and-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, time: 5}], {timeout: 86400000}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{payload: b, time: 5}], {timeout: 86400000}], returns: [{partition: 1, offset: 0}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-many-time-and-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, delay: 86400000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{payload: b, delay: 86400000, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{payload: c, delay: 86400000, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}

  - id: pair-send-many-time-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{payload: b, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [send_many, t, [{payload: c, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}

  - id: pair-send-many-time-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, payload: b, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, payload: c, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}]}

  - id: pair-send-many-time-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, payload: b, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, payload: c, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 0}]}

  - id: pair-send-many-key-and-headers
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, headers: [[h, v]], key: k, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 0}]}
      - {call: [send_many, t, [{payload: b, headers: [[h, v]], key: k, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{payload: c, headers: [[h, v]], key: k, time: 5}], {timeout: 0}], raises: full}

  - id: pair-send-many-key-and-partition
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{partition: 1, payload: a, key: k, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [send_many, t, [{partition: 1, payload: b, key: k, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{partition: 1, payload: c, key: k, time: 5}], {timeout: 0}], raises: full}

  - id: pair-send-many-key-and-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, key: k, time: 5}], {timeout: 86400000}], returns: [{partition: 2, offset: 0}]}
      - {call: [send_many, t, [{payload: b, key: k, time: 5}], {timeout: 86400000}], returns: [{partition: 2, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-many-key-and-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, delay: 86400000, key: k, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}
      - {call: [send_many, t, [{payload: b, delay: 86400000, key: k, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{payload: c, delay: 86400000, key: k, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}

  - id: pair-send-many-key-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, key: k, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}
      - {call: [send_many, t, [{payload: b, key: k, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: k, time: 5}}]}}
      - {call: [send_many, t, [{payload: c, key: k, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}

  - id: pair-send-many-key-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, key: k, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 0}]}
      - {call: [send_many, t, [{id: x, payload: b, key: k, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 0, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, payload: c, key: k, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 0, duplicate: true}]}

  - id: pair-send-many-key-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, key: k, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 0}]}
      - {call: [send_many, t, [{id: x, payload: b, key: k, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: k, time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, payload: c, key: k, latest: true, time: 5}], {timeout: 0}], raises: full}

  - id: pair-send-many-headers-and-partition
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{partition: 1, payload: a, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [send_many, t, [{partition: 1, payload: b, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{partition: 1, payload: c, headers: [[h, v]], time: 5}], {timeout: 0}], raises: full}

  - id: pair-send-many-headers-and-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, headers: [[h, v]], time: 5}], {timeout: 86400000}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{payload: b, headers: [[h, v]], time: 5}], {timeout: 86400000}], returns: [{partition: 1, offset: 0}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-many-headers-and-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, delay: 86400000, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{payload: b, delay: 86400000, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{payload: c, delay: 86400000, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}

  - id: pair-send-many-headers-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, headers: [[h, v]], not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{payload: b, headers: [[h, v]], not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [[h, v]], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [send_many, t, [{payload: c, headers: [[h, v]], not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}

  - id: pair-send-many-headers-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, payload: b, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, payload: c, headers: [[h, v]], time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0, duplicate: true}]}

  - id: pair-send-many-headers-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, headers: [[h, v]], latest: true, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, payload: b, headers: [[h, v]], latest: true, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [[h, v]], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {id: x, headers: [[h, v]], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, payload: c, headers: [[h, v]], latest: true, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 0}]}

  - id: pair-send-many-partition-and-timeout
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{partition: 1, payload: a, time: 5}], {timeout: 86400000}], returns: [{partition: 1, offset: 0}]}
      - {call: [send_many, t, [{partition: 1, payload: b, time: 5}], {timeout: 86400000}], returns: [{partition: 1, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-many-partition-and-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{partition: 1, payload: a, delay: 86400000, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [send_many, t, [{partition: 1, payload: b, delay: 86400000, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{partition: 1, payload: c, delay: 86400000, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}

  - id: pair-send-many-partition-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{partition: 1, payload: a, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [send_many, t, [{partition: 1, payload: b, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [send_many, t, [{partition: 1, payload: c, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}

  - id: pair-send-many-partition-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, partition: 1, payload: a, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [send_many, t, [{id: x, partition: 1, payload: b, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, partition: 1, payload: c, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0, duplicate: true}]}

  - id: pair-send-many-partition-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, partition: 1, payload: a, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [send_many, t, [{id: x, partition: 1, payload: b, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 1}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, partition: 1, payload: c, latest: true, time: 5}], {timeout: 0}], raises: full}

  - id: pair-send-many-timeout-and-delay
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, delay: 86400000, time: 5}], {timeout: 86400000}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{payload: b, delay: 86400000, time: 5}], {timeout: 86400000}], returns: [{partition: 1, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-many-timeout-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, not_before: 10000000000000, time: 5}], {timeout: 86400000}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{payload: b, not_before: 10000000000000, time: 5}], {timeout: 86400000}], returns: [{partition: 1, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {headers: [], key: "", time: 5}}]}}

  - id: pair-send-many-timeout-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, time: 5}], {timeout: 86400000}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, payload: b, time: 5}], {timeout: 86400000}], returns: [{partition: 0, offset: 0, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-many-timeout-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, latest: true, time: 5}], {timeout: 86400000}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, payload: b, latest: true, time: 5}], {timeout: 86400000}], returns: [{partition: 1, offset: 0}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}

  - id: pair-send-many-delay-and-not-before
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a, delay: 86400000, not_before: 10000000000000, time: 5}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: b, delay: 86400000, not_before: 10000000000000, time: 5}], {timeout: 0}], raises: invalid_argument}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{payload: c, delay: 86400000, not_before: 10000000000000, time: 5}], {timeout: 0}], raises: invalid_argument}

  - id: pair-send-many-delay-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, delay: 86400000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{id: x, payload: b, delay: 86400000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, payload: c, delay: 86400000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2, duplicate: true}]}

  - id: pair-send-many-delay-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, delay: 86400000, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{id: x, payload: b, delay: 86400000, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, payload: c, delay: 86400000, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}

  - id: pair-send-many-not-before-and-id
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{id: x, payload: b, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2, duplicate: true}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [send_many, t, [{id: x, payload: c, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2, duplicate: true}]}

  - id: pair-send-many-not-before-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, latest: true, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{id: x, payload: b, latest: true, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [send_many, t, [{id: x, payload: c, latest: true, not_before: 10000000000000, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}

  - id: pair-send-many-id-and-latest
    spec: [EX-15, EX-27, EX-35, EX-40]
    why: neither option hides the other
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{id: x, payload: a, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{id: x, payload: b, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [next_at, t, g, m, [], 9, 9999999999999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {id: x, headers: [], key: "", time: 5}}, {topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {id: x, headers: [], key: "", time: 5}}]}}
      - {call: [next_at, t, g, m, [], 9, 10000000000000], returns: {settled: [], records: []}}
      - {call: [send_many, t, [{id: x, payload: c, latest: true, time: 5}], {timeout: 0}], returns: [{partition: 2, offset: 0}]}
