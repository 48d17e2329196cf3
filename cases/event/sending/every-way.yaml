# yaml-language-server: $schema=../../case.schema.json
# Each way of a call keeps its values, for example with a timeout and without one.
# conformance/strength/faults derives the faults that these cases notice.
system: event
cases:
  - id: send-with-a-timeout-returns-its-position
    spec: [EX-15, EX-17, EX-27]
    why: the last delay is below a second
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish_many, t, [[2, a], [2, b]]], returns: [0, 1]}
      - {call: [send, t, c, {time: 5, partition: 2, timeout: 8000}], returns: {partition: 2, offset: 2}}
      - {call: [send, t, d, {time: 5, partition: 2, delay: 999, timeout: 8000}], returns: {partition: 2, offset: -2}}

  - id: sends-with-a-timeout-keep-their-delays
    spec: [EX-27, EX-35, EX-40]
    why: a minute outlasts a wait of 60 ms, and the last delays are below a second
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [send, t, a, {time: 5, partition: 0, id: a, delay: 60000, timeout: 8000}], returns: {partition: 0, offset: -2}}
      - {call: [send_many, t, [{payload: b, time: 5, partition: 1, delay: 60000}], {timeout: 8000}], returns: [{partition: 1, offset: -2}]}
      - {call: [send_many, t, [{payload: c, time: 5, partition: 2, id: c, delay: 60000}], {timeout: 8000}], returns: [{partition: 2, offset: -2}]}
      - {call: [next, t, g, m, [], 4, 60], returns: {settled: [], records: []}}
      - {call: [send, t, d, {time: 5, partition: 0, id: d, delay: 999, timeout: 8000}], returns: {partition: 0, offset: -2}}
      - {call: [send_many, t, [{payload: e, time: 5, partition: 1, delay: 999}], {timeout: 8000}], returns: [{partition: 1, offset: -2}]}
      - {call: [send_many, t, [{payload: f, time: 5, partition: 2, id: f, delay: 999}], {timeout: 8000}], returns: [{partition: 2, offset: -2}]}

  - id: sends-without-a-timeout-keep-their-delays
    spec: [EX-27, EX-35, EX-40]
    why: a minute outlasts a wait of 60 ms, and the last delays are below a second
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3]}
      - {call: [send, t, a, {time: 5, partition: 0, id: a, delay: 60000}], returns: {partition: 0, offset: -2}}
      - {call: [send_many, t, [{payload: b, time: 5, partition: 1, delay: 60000}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [send_many, t, [{payload: c, time: 5, partition: 2, id: c, delay: 60000}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}
      - {call: [next, t, g, m, [], 4, 60], returns: {settled: [], records: []}}
      - {call: [send, t, d, {time: 5, partition: 0, id: d, delay: 999}], returns: {partition: 0, offset: -2}}
      - {call: [send_many, t, [{payload: e, time: 5, partition: 1, delay: 999}], {timeout: 0}], returns: [{partition: 1, offset: -2}]}
      - {call: [send_many, t, [{payload: f, time: 5, partition: 2, id: f, delay: 999}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}

  - id: delayed-batch-with-a-timeout-keeps-the-whole-record
    spec: [EX-40, EX-41, OP-01]
    why: a batch with a delay but without an id may take another path
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish_many, t, [[2, a], [2, b]]], returns: [0, 1]}
      - {call: [send_many, t, [{payload: {hex: ff00}, time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], partition: 2, not_before: 18000000000456}, {payload: c, time: 5, partition: 2}, {payload: d, time: 5, partition: 1, not_before: 18000000000457}], {timeout: 8000}], returns: [{partition: 2, offset: -2}, {partition: 2, offset: 2}, {partition: 1, offset: -2}]}
      - {call: [delayed, t, 0, 0, 1], returns: [{record: {topic: t, partition: 2, offset: -2, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]]}}, due: 18000000000456, sequence: 1}]}

  - id: batch-with-ids-with-a-timeout-keeps-the-whole-record
    spec: [EX-40, EX-41, OP-01]
    why: only the last batch replaces the record
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send_many, t, [{payload: a, time: 5, partition: 2, id: a, not_before: 18000000000456}], {timeout: 8000}], returns: [{partition: 2, offset: -2}]}
      - {call: [send_many, t, [{payload: b, time: 5, partition: 2, id: a, not_before: 18000000000456, latest: false}], {timeout: 8000}], returns: [{partition: 2, offset: -2, duplicate: true}]}
      - {call: [send_many, t, [{payload: {hex: ff00}, time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], partition: 2, id: a, not_before: 18000000000457, latest: true}], {timeout: 8000}], returns: [{partition: 2, offset: -2}]}
      - {call: [delayed, t, 0, 0, 9], returns: [{record: {topic: t, partition: 2, offset: -2, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], id: a}}, due: 18000000000457, sequence: 1}]}

  - id: delayed-batch-without-a-timeout-keeps-the-whole-record
    spec: [EX-40, EX-41, OP-01]
    why: a batch with a delay but without an id may take another path
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish_many, t, [[2, a], [2, b]]], returns: [0, 1]}
      - {call: [send_many, t, [{payload: {hex: ff00}, time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], partition: 2, not_before: 18000000000456}, {payload: c, time: 5, partition: 2}, {payload: d, time: 5, partition: 1, not_before: 18000000000457}], {timeout: 0}], returns: [{partition: 2, offset: -2}, {partition: 2, offset: 2}, {partition: 1, offset: -2}]}
      - {call: [delayed, t, 0, 0, 1], returns: [{record: {topic: t, partition: 2, offset: -2, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]]}}, due: 18000000000456, sequence: 1}]}

  - id: batch-with-ids-without-a-timeout-keeps-the-whole-record
    spec: [EX-40, EX-41, OP-01]
    why: only the last batch replaces the record
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send_many, t, [{payload: a, time: 5, partition: 2, id: a, not_before: 18000000000456}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}
      - {call: [send_many, t, [{payload: b, time: 5, partition: 2, id: a, not_before: 18000000000456, latest: false}], {timeout: 0}], returns: [{partition: 2, offset: -2, duplicate: true}]}
      - {call: [send_many, t, [{payload: {hex: ff00}, time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], partition: 2, id: a, not_before: 18000000000457, latest: true}], {timeout: 0}], returns: [{partition: 2, offset: -2}]}
      - {call: [delayed, t, 0, 0, 9], returns: [{record: {topic: t, partition: 2, offset: -2, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], id: a}}, due: 18000000000457, sequence: 1}]}

  - id: next-with-a-timeout-keeps-the-whole-record
    spec: [EX-12, EX-19, EX-35, OP-01]
    why: the last call takes nothing from partition 0, which backs off for less than a second
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 1}], returns: [0, 1, 2, 3]}
      - {call: [publish_many, t, [[2, a], [2, b]]], returns: [0, 1]}
      - {call: [seek, t, g, 2, 2], returns: true}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], partition: 2, id: a}], returns: {partition: 2, offset: 2}}
      - {call: [publish, t, 3, c], returns: 0}
      - {call: [next, t, g, m, [], 1, 8000], returns: {settled: [], records: [{topic: t, partition: 2, offset: 2, payload: {hex: ff00}, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], id: a}}]}}
      - {call: [publish, t, 0, d], returns: 0}
      - {call: [next_at, t, g, m, [], 2, 5], returns: {settled: [], records: [{topic: t, partition: 3, offset: 0, payload: c, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 0, payload: d, attempt: 1, delivery: 3}]}}
      - {call: [next, t, g, m, [[3, 2, fail, 0]], 0, 8000], returns: {settled: [2], records: []}}
      - {call: [publish, t, 3, e], returns: 1}
      - {call: [publish, t, 1, f], returns: 0}
      - {call: [next, t, g, m, [[2, 1, release, 0]], 2, 8000], returns: {settled: [1], records: [{topic: t, partition: 1, offset: 0, payload: f, attempt: 1, delivery: 4}, {topic: t, partition: 2, offset: 2, payload: {hex: ff00}, attempt: 1, delivery: 5, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], id: a}}]}}
      - {call: [next, t, g, m, [[0, 3, release, 999]], 4, 8000], returns: {settled: [1], records: [{topic: t, partition: 3, offset: 1, payload: e, attempt: 1, delivery: 6}]}}

  - id: next-without-a-timeout-keeps-the-whole-record
    spec: [EX-12, EX-19, EX-35, OP-01]
    why: the last call takes nothing from partition 0, which backs off for less than a second
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 1}], returns: [0, 1, 2, 3]}
      - {call: [publish_many, t, [[2, a], [2, b]]], returns: [0, 1]}
      - {call: [seek, t, g, 2, 2], returns: true}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], partition: 2, id: a}], returns: {partition: 2, offset: 2}}
      - {call: [publish, t, 3, c], returns: 0}
      - {call: [next, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 2, offset: 2, payload: {hex: ff00}, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], id: a}}]}}
      - {call: [publish, t, 0, d], returns: 0}
      - {call: [next_at, t, g, m, [], 2, 5], returns: {settled: [], records: [{topic: t, partition: 3, offset: 0, payload: c, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 0, payload: d, attempt: 1, delivery: 3}]}}
      - {call: [next, t, g, m, [[3, 2, fail, 0]], 0, 0], returns: {settled: [2], records: []}}
      - {call: [publish, t, 3, e], returns: 1}
      - {call: [publish, t, 1, f], returns: 0}
      - {call: [next, t, g, m, [[2, 1, release, 0]], 2, 0], returns: {settled: [1], records: [{topic: t, partition: 1, offset: 0, payload: f, attempt: 1, delivery: 4}, {topic: t, partition: 2, offset: 2, payload: {hex: ff00}, attempt: 1, delivery: 5, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, v]], id: a}}]}}
      - {call: [next, t, g, m, [[0, 3, release, 999]], 4, 0], returns: {settled: [1], records: [{topic: t, partition: 3, offset: 1, payload: e, attempt: 1, delivery: 6}]}}

  - id: latest-arrives-on-every-way
    spec: [EX-52]
    why: only the records with the option are no duplicates, with and without a timeout
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: z}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a, {time: 5, id: w}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, b, {time: 5, id: x, not_before: 10000000000100, latest: false, timeout: 1}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, b, {time: 5, id: x, not_before: 10000000000100, latest: true, timeout: 1}], returns: {partition: 0, offset: -2}}
      - {call: [send_many, t, [{payload: b, time: 5, id: z, not_before: 10000000000100, latest: false}], {timeout: 1}], returns: [{partition: 0, offset: 1, duplicate: true}]}
      - {call: [send_many, t, [{payload: b, time: 5, id: z, not_before: 10000000000100, latest: true}], {timeout: 1}], returns: [{partition: 0, offset: -2}]}
      - {call: [send_many, t, [{payload: b, time: 5, id: w, not_before: 10000000000100, latest: false}], {timeout: 0}], returns: [{partition: 0, offset: 2, duplicate: true}]}
      - {call: [send_many, t, [{payload: b, time: 5, id: w, not_before: 10000000000100, latest: true}], {timeout: 0}], returns: [{partition: 0, offset: -2}]}
      - {call: [send, t, c, {time: 5, id: x, latest: true, timeout: 1}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, c, {time: 5, id: x, latest: true}], returns: {partition: 0, offset: 4}}
      - {call: [send_many, t, [{payload: c, time: 5, id: z, latest: true}], {timeout: 1}], returns: [{partition: 0, offset: 5}]}
      - {call: [send_many, t, [{payload: c, time: 5, id: z, latest: true}], {timeout: 0}], returns: [{partition: 0, offset: 6}]}
