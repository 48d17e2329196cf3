# yaml-language-server: $schema=../../case.schema.json
# Calls that leave out what programs leave out. Bindings have short paths for them, and the project's adapters choose a
# spelling by these values:
#
#   milliseconds that end with 000   an int in Python
#   milliseconds that end with 250   a timedelta or a datetime in Python, and a time with microseconds in C++
#   a timeout of an hour             no limit in Python and C++
#   a payload with a JSON object     json= and json() in Python
#   the topics way1 and way2         in C++, the methods of EventBroker, and a Sender
system: event
cases:
  - id: short-send-is-delivered
    spec: [EX-15, EX-16]
    why: without options, the partitions take turns, and the time is the current one
    new: [5]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, '{"n":2}'], returns: {partition: 0, offset: 0}}
      - {call: [send, t, '{"n":1,"é":[true,null,1.5]}', {key: ann}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c], returns: {partition: 1, offset: 0}}
      - {call: [send_many, t, [{payload: d}, {payload: e}]], returns: [{partition: 0, offset: 2}, {partition: 1, offset: 1}]}
      - {call: [poll, t, g, m, 9], returns: [{topic: t, partition: 0, offset: 0, payload: '{"n":2}'}, {topic: t, partition: 1, offset: 0, payload: c}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [ack, t, g, m, 1, 0], returns: true}
      - {call: [next, t, g, m, [], 9, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: '{"n":1,"é":[true,null,1.5]}', attempt: 1, delivery: 1, attributes: {time: {set: true}, key: ann, headers: []}}, {topic: t, partition: 1, offset: 1, payload: e, attempt: 1, delivery: 2, attributes: {time: {set: true}, key: "", headers: []}}]}}

  - id: short-delays-keep-their-days
    spec: [EX-27, EX-40]
    why: a delay of two hours ends before one of a day
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {delay: 86400250}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {delay: 7200000}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1], returns: [{record: {topic: t, partition: 0, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, due: {set: true}, sequence: 2}]}

  - id: short-sends-do-not-wait-for-room
    spec: [EX-17, EX-33]
    why: the default timeout is 0, and a batch that does not fit stores nothing
    new: [2]
    steps:
      - for: i
        from: 0
        to: 2
        each:
          - {call: [create, way$(i), 1], returns: true}
          - {call: [send, way$(i), a], returns: {partition: 0, offset: 0}}
          - {call: [send_many, way$(i), [{payload: b}, {payload: c}]], raises: full}
          - {call: [send_many, way$(i), [{payload: d}]], returns: [{partition: 0, offset: 1}]}
          - {call: [send, way$(i), e], raises: full}
          - {call: [send, way$(i), e, {key: ann}], raises: full}
          - {call: [send, way$(i), '{"n":1,"é":[true,null,1.5]}'], raises: full}
          - {call: [send, way$(i), e, {id: x}], raises: full}
          - {call: [send_many, way$(i), [{payload: e}]], raises: full}
          - {call: [send_many, way$(i), [{payload: e, id: x}]], raises: full}
          - {call: [send, way$(i), e, {timeout: 1}], raises: full}
          - {call: [send_many, way$(i), [{payload: e}], {timeout: 1}], raises: full}
          - {call: [join, way$(i), g, m], returns: [0]}
          - {call: [poll, way$(i), g, m, 9], returns: [{topic: way$(i), partition: 0, offset: 0, payload: a}]}
          - {call: [ack, way$(i), g, m, 0, 0], returns: true}
          - {call: [send, way$(i), f], returns: {partition: 0, offset: 2}}
          - {call: [poll, way$(i), g, m, 9], returns: [{topic: way$(i), partition: 0, offset: 1, payload: d}]}

  - id: short-sends-are-validated
    spec: [EX-15, EX-17, EX-33, EX-39]
    why: the first record that is stored gets the offset 0
    new: [9]
    steps:
      - for: i
        from: 0
        to: 2
        each:
          - {call: [create, way$(i), 1], returns: true}
          - {call: [send, absent, a], raises: invalid_argument}
          - {call: [send_many, absent, [{payload: a}]], raises: invalid_argument}
          - {call: [send, way$(i), {repeat: x, times: 1025}], raises: invalid_argument}
          - {call: [send_many, way$(i), [{payload: a}, {payload: {repeat: x, times: 1025}}]], raises: invalid_argument}
          - {call: [send, way$(i), {repeat: x, times: 1017}, {key: k}], raises: invalid_argument}
          - {call: [send, way$(i), a, {latest: true}], raises: invalid_argument}
          - {call: [send, way$(i), a, {partition: 1}], raises: invalid_argument}
          - {call: [send, way$(i), a, {partition: -1}], raises: invalid_argument}
          - {call: [send_many, way$(i), [{payload: a, partition: -1}]], raises: invalid_argument}
          - {call: [send_many, way$(i), []], returns: []}
          - {call: [send, way$(i), {repeat: x, times: 1024}], returns: {partition: 0, offset: 0}}
          - {call: [send_many, way$(i), [{payload: {repeat: x, times: 1024}}]], returns: [{partition: 0, offset: 1}]}
          - {call: [send, way$(i), {repeat: x, times: 1016}, {key: k}], returns: {partition: 0, offset: 2}}

  - id: short-delays-keep-their-fraction
    spec: [EX-27, EX-40]
    why: a delay below a second still delays the record
    new: [9]
    steps:
      - for: i
        from: 0
        to: 2
        each:
          - {call: [create, way$(i), 2], returns: true}
          - {call: [send, way$(i), a, {delay: 250, partition: 1}], returns: {partition: 1, offset: -2}}
          - {call: [send_many, way$(i), [{payload: b, delay: 250}]], returns: [{partition: 0, offset: -2}]}
          - {call: [send, way$(i), c, {delay: 250, id: x}], returns: {partition: 1, offset: -2}}

  - id: timeouts-have-one-range-in-each-spelling
    spec: [EX-12, EX-17, EX-33]
    why: a timeout has at most a day
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {timeout: -1000}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a}], {timeout: -1000}], raises: invalid_argument}
      - {call: [next, t, g, m, [], 0, -1000], raises: invalid_argument}
      - {call: [send, t, a, {timeout: 86400001}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a}], {timeout: 86400001}], raises: invalid_argument}
      - {call: [next, t, g, m, [], 0, 86400001], raises: invalid_argument}
      - {call: [send, t, a, {timeout: 86400250}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a}], {timeout: 86400250}], raises: invalid_argument}
      - {call: [next, t, g, m, [], 0, 86400250], raises: invalid_argument}
      - {call: [send, t, a, {timeout: 86401000}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a}], {timeout: 86401000}], raises: invalid_argument}
      - {call: [next, t, g, m, [], 0, 86401000], raises: invalid_argument}
      - {call: [send, t, a, {timeout: 86399250}], returns: {partition: 0, offset: 0}}
      - {call: [send_many, t, [{payload: a}], {timeout: 86399250}], returns: [{partition: 0, offset: 1}]}
      - {call: [next, t, g, m, [], 0, 86399250], returns: {settled: [], records: []}}
      - {call: [send, t, a, {timeout: 86400000}], returns: {partition: 0, offset: 2}}
      - {call: [send_many, t, [{payload: a}], {timeout: 86400000}], returns: [{partition: 0, offset: 3}]}
      - {call: [next, t, g, m, [], 0, 86400000], returns: {settled: [], records: []}}

  - id: next-settles-the-records-that-it-has-returned
    spec: [EX-01, EX-12]
    why: a program passes the records themselves to acknowledge them, and max_records is 1 by default
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [send_many, t, [{payload: a}, {payload: b}, {payload: c}, {payload: d}, {payload: e}, {payload: f}, {payload: g}, {payload: h}, {payload: i}]], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 2, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 1}, {partition: 2, offset: 1}, {partition: 0, offset: 2}, {partition: 1, offset: 2}, {partition: 2, offset: 2}]}
      - {call: [next, t, g, m, [], 1, 3600000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: {set: true}, key: "", headers: []}}]}}
      - {call: [next, t, g, m, [], 2, 8000], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 2, attributes: {time: {set: true}, key: "", headers: []}}, {topic: t, partition: 2, offset: 0, payload: c, attempt: 1, delivery: 3, attributes: {time: {set: true}, key: "", headers: []}}]}}
      - {call: [next, t, g, m, [[2, 3, ack, 0], [1, 2, ack, 0]], 3, 0], returns: {settled: [1, 1], records: [{topic: t, partition: 1, offset: 1, payload: e, attempt: 1, delivery: 4, attributes: {time: {set: true}, key: "", headers: []}}, {topic: t, partition: 2, offset: 1, payload: f, attempt: 1, delivery: 5, attributes: {time: {set: true}, key: "", headers: []}}]}}
      - {call: [next, t, g, m, [[2, 3, ack, 0], [0, 1, ack, 0]], 1, 8250], returns: {settled: [0, 1], records: [{topic: t, partition: 0, offset: 1, payload: d, attempt: 1, delivery: 6, attributes: {time: {set: true}, key: "", headers: []}}]}}
      - {call: [next, t, g, m, [[1, 4, retry, 0], [2, 5, ack, 0]], 3, 3600000], returns: {settled: [1, 1], records: [{topic: t, partition: 1, offset: 1, payload: e, attempt: 2, delivery: 7, attributes: {time: {set: true}, key: "", headers: []}}, {topic: t, partition: 2, offset: 2, payload: i, attempt: 1, delivery: 8, attributes: {time: {set: true}, key: "", headers: []}}]}}
      - {call: [next, t, g, m, [[0, 6, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [poll, t, g, m, 9], returns: [{topic: t, partition: 0, offset: 2, payload: g}]}

  - id: times-keep-their-value-in-each-spelling
    spec: [EX-01, EX-06, EX-21, EX-36]
    why: no spelling loses the days or the fraction of a second
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 86400250], returns: 3600000}
      - {call: [set_id_window, t, 2000], returns: 86400250}
      - {call: [set_id_window, t, 0], returns: 2000}
      - {call: [join_with, t, g, m, {max_attempts: 9, backoff: 1250, jitter: false}], returns: [0]}
      - {call: [send, t, a, {time: 1700000000250}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 250], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 1700000000250, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 1250]], 1, 250], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 1, 1499], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 1, 1500], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2, attributes: {time: 1700000000250, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, release, 1250]], 1, 2000], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 1, 3249], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 1, 3250], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 3, attributes: {time: 1700000000250, key: "", headers: []}}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], why, 1700000000250], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 3, attributes: {time: 1700000000250, key: "", headers: []}}, reason: why, member: m, time: 1700000000250}]}
