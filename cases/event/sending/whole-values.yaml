# yaml-language-server: $schema=../../case.schema.json
# Each path through a binding keeps every argument, and every field of a result.
system: event
cases:
  - id: delayed-sends-keep-the-whole-record
    spec: [EX-27, EX-28]
    why: a send with a timeout may take another path; ten years from today are after 2034
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 3, not_before: 1800000000456}], returns: {partition: 3, offset: -2}}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 2, not_before: 1800000000456, timeout: 1}], returns: {partition: 2, offset: -2}}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 1, delay: 315360000000}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 0, delay: 315360000000, timeout: 1}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 4, 1800000000455], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 4, 1800000000456], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: "y", attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}, {topic: t, partition: 3, offset: 0, payload: "y", attempt: 1, delivery: 2, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}}
      - {call: [next_at, t, g, m, [], 4, 2050000000000], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 4, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: "y", attempt: 1, delivery: 3, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}, {topic: t, partition: 1, offset: 0, payload: "y", attempt: 1, delivery: 4, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}}

  - id: delayed-sends-keep-the-whole-binary-record
    spec: [EX-27, EX-28, OP-01]
    why: a send with a timeout may take another path; ten years from today are after 2034
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 3, not_before: 1800000000456}], returns: {partition: 3, offset: -2}}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 2, not_before: 1800000000456, timeout: 1}], returns: {partition: 2, offset: -2}}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 1, delay: 315360000000}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 0, delay: 315360000000, timeout: 1}], returns: {partition: 0, offset: -2}}
      - {call: [next_at, t, g, m, [], 4, 1800000000455], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 4, 1800000000456], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, {topic: t, partition: 3, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 2, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}}
      - {call: [next_at, t, g, m, [], 4, 2050000000000], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 4, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 3, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}, {topic: t, partition: 1, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 4, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}}

  - id: next-without-settlements-has-the-whole-record
    spec: [EX-12, EX-03, EX-05]
    why: a call without settlements may take another path
    new: [9]
    steps:
      - {call: [create, t, 6], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3, 4, 5]}
      - {call: [publish, t, 5, x], returns: 0}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 5}], returns: {partition: 5, offset: 1}}
      - {call: [seek, t, g, 5, 1], returns: true}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 5, offset: 1, payload: "y", attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}}
      - {call: [next_at, t, g, m, [[5, 1, release, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 5, offset: 1, payload: "y", attempt: 1, delivery: 2, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}}
      - {call: [retry, t, g, m, 5, 1], returns: true}
      - {call: [next, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 5, offset: 1, payload: "y", attempt: 2, delivery: 3, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}}
      - {call: [retry, t, g, m, 5, 1], returns: true}
      - {call: [next, t, g, m, [], 1, 60000], returns: {settled: [], records: [{topic: t, partition: 5, offset: 1, payload: "y", attempt: 3, delivery: 4, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}}

  - id: next-without-settlements-has-the-whole-binary-record
    spec: [EX-12, EX-03, EX-05, OP-01]
    why: a call without settlements may take another path
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 6], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3, 4, 5]}
      - {call: [publish, t, 5, x], returns: 0}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 5}], returns: {partition: 5, offset: 1}}
      - {call: [seek, t, g, 5, 1], returns: true}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 5, offset: 1, payload: {hex: ff00}, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}}
      - {call: [next_at, t, g, m, [[5, 1, release, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 5, offset: 1, payload: {hex: ff00}, attempt: 1, delivery: 2, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}}
      - {call: [retry, t, g, m, 5, 1], returns: true}
      - {call: [next, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 5, offset: 1, payload: {hex: ff00}, attempt: 2, delivery: 3, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}}
      - {call: [retry, t, g, m, 5, 1], returns: true}
      - {call: [next, t, g, m, [], 1, 60000], returns: {settled: [], records: [{topic: t, partition: 5, offset: 1, payload: {hex: ff00}, attempt: 3, delivery: 4, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}}

  - id: batches-have-the-max-payload-of-the-broker
    spec: [EB-17, EX-33]
    why: a payload above the default limit does not end the batch
    new: [9, {max_payload: 2000}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, {repeat: x, times: 2000}], [0, b], [0, {repeat: x, times: 2000}], [0, d]]], returns: [0, 1, 2, 3]}
      - {call: [send_many, t, [{payload: {repeat: x, times: 2000}, time: 0}, {payload: f, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 4}, {partition: 0, offset: 5}]}
      - {call: [publish_many, t, [[0, a], [0, {repeat: x, times: 2001}], [0, c]]], raises: invalid_argument}
      - {call: [send, t, {repeat: x, times: 2000}, {time: 0}], returns: {partition: 0, offset: 6}}
      - {call: [publish, t, 0, {repeat: x, times: 2000}], returns: 7}
