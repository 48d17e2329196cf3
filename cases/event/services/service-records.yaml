# yaml-language-server: $schema=../../case.schema.json
# The fields and the methods of the record that a handler, a callback or a loop gets.
system: event
cases:
  - id: service-handler-gets-the-whole-record
    spec: [SV-22]
    why: a record keeps nothing of the record before it
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send, t, x, {time: 0, partition: 3}], returns: {partition: 3, offset: 0}}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 3}], returns: {partition: 3, offset: 1}}
      - {call: [publish, t, 3, z], returns: 2}
      - {call: [serve, s, t, g, [{match: "y", times: 1, do: [[note, seen, [record]], [note, found, [header, b]], [note, found, [header, a]], [note, found, [header, c]], [fail]]}, {match: z, do: [[note, seen, [record]], [note, found, [header, b]]]}, {do: [[note, seen, [record]]]}], {backoff: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - call: [notes, seen, 0]
        returns:
          - [record, {topic: t, partition: 3, offset: 0, payload: x, attempt: 1, attributes: {time: 0, key: "", headers: []}}]
          - [record, {topic: t, partition: 3, offset: 1, payload: "y", attempt: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]
          - [record, {topic: t, partition: 3, offset: 1, payload: "y", attempt: 2, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]
          - [record, {topic: t, partition: 3, offset: 2, payload: z, attempt: 1}]
      - {call: [notes, found, 0], returns: [[header, "1"], [header, "é"], [header, ""], [header, ""]]}

  - id: service-loop-gets-the-whole-record
    spec: [SV-22]
    why: a record keeps nothing of the record before it
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send, t, x, {time: 0, partition: 3}], returns: {partition: 3, offset: 0}}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 3}], returns: {partition: 3, offset: 1}}
      - {call: [publish, t, 3, z], returns: 2}
      - {call: [consume, l, t, g, [{match: "y", times: 1, do: [[note, seen, [record]], [note, found, [header, b]], [note, found, [header, a]], [note, found, [header, c]], [fail]]}, {match: z, do: [[note, seen, [record]], [note, found, [header, b]], [stop_loop, l]]}, {do: [[note, seen, [record]]]}], {backoff: 1}], returns: null}
      - call: [notes, seen, 0]
        returns:
          - [record, {topic: t, partition: 3, offset: 0, payload: x, attempt: 1, attributes: {time: 0, key: "", headers: []}}]
          - [record, {topic: t, partition: 3, offset: 1, payload: "y", attempt: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]
          - [record, {topic: t, partition: 3, offset: 1, payload: "y", attempt: 2, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]
          - [record, {topic: t, partition: 3, offset: 2, payload: z, attempt: 1}]
      - {call: [notes, found, 0], returns: [[header, "1"], [header, "é"], [header, ""], [header, ""]]}

  - id: service-batch-has-whole-records
    spec: [SV-22, SV-20]
    why: the records of one batch differ in each field
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send, t, x, {time: 0, partition: 3}], returns: {partition: 3, offset: 0}}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 3}], returns: {partition: 3, offset: 1}}
      - {call: [publish, t, 3, z], returns: 2}
      - {call: [consume, l, t, g, [{match: "y", times: 1, do: [[note, seen, [record]], [note, found, [header, b]], [note, found, [header, a]], [note, found, [header, c]], [fail]]}, {match: "y", do: [[note, seen, [record]], [stop_loop, l]]}, {match: z, do: [[note, seen, [record]], [note, found, [header, b]]]}, {do: [[note, seen, [record]]]}], {order: key, backoff: 1, batches: [3, 0]}], returns: null}
      - call: [notes, seen, 0]
        returns:
          - [record, {topic: t, partition: 3, offset: 0, payload: x, attempt: 1, attributes: {time: 0, key: "", headers: []}}]
          - [record, {topic: t, partition: 3, offset: 1, payload: "y", attempt: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]
          - [record, {topic: t, partition: 3, offset: 2, payload: z, attempt: 1}]
          - [record, {topic: t, partition: 3, offset: 1, payload: "y", attempt: 2, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]
      - {call: [notes, found, 0], returns: [[header, "1"], [header, "é"], [header, ""], [header, ""]]}

  - id: service-stop-and-on-error-have-whole-records
    spec: [SV-22, SV-04, SV-09]
    why: on_error gets the first attempt, and the second one is late
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish, t, 3, x], returns: 0}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 3}], returns: {partition: 3, offset: 1}}
      - {call: [publish, t, 2, z], returns: 0}
      - {call: [serve, s, t, g, [{match: x}, {match: "y", times: 1, ret: throw}, {do: [[gate, x]]}], {workers: 2, backoff: 1, on_error: {do: [[note, seen, [record]]]}}], returns: null}
      - {call: [reached, x, 2], returns: null}
      - call: [notes, seen, 0]
        returns:
          - [record, {topic: t, partition: 3, offset: 1, payload: "y", attempt: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]
      - call: [late_records, s, 0]
        returns:
          - {topic: t, partition: 2, offset: 0, payload: z, attempt: 1}
          - {topic: t, partition: 3, offset: 1, payload: "y", attempt: 2, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}

  - id: service-handler-gets-the-whole-binary-record
    spec: [SV-22, OP-01]
    why: a record keeps nothing of the record before it
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send, t, x, {time: 0, partition: 3}], returns: {partition: 3, offset: 0}}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 3}], returns: {partition: 3, offset: 1}}
      - {call: [publish, t, 3, z], returns: 2}
      - {call: [serve, s, t, g, [{match: {hex: ff00}, times: 1, do: [[note, seen, [record]], [note, found, [header, b]], [note, found, [header, a]], [note, found, [header, c]], [fail]]}, {match: z, do: [[note, seen, [record]], [note, found, [header, b]]]}, {do: [[note, seen, [record]]]}], {backoff: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - call: [notes, seen, 0]
        returns:
          - [record, {topic: t, partition: 3, offset: 0, payload: x, attempt: 1, attributes: {time: 0, key: "", headers: []}}]
          - [record, {topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]
          - [record, {topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 2, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]
          - [record, {topic: t, partition: 3, offset: 2, payload: z, attempt: 1}]
      - {call: [notes, found, 0], returns: [[header, {hex: "80"}], [header, text], [header, ""], [header, ""]]}

  - id: service-loop-gets-the-whole-binary-record
    spec: [SV-22, OP-01]
    why: a record keeps nothing of the record before it
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send, t, x, {time: 0, partition: 3}], returns: {partition: 3, offset: 0}}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 3}], returns: {partition: 3, offset: 1}}
      - {call: [publish, t, 3, z], returns: 2}
      - {call: [consume, l, t, g, [{match: {hex: ff00}, times: 1, do: [[note, seen, [record]], [note, found, [header, b]], [note, found, [header, a]], [note, found, [header, c]], [fail]]}, {match: z, do: [[note, seen, [record]], [note, found, [header, b]], [stop_loop, l]]}, {do: [[note, seen, [record]]]}], {backoff: 1}], returns: null}
      - call: [notes, seen, 0]
        returns:
          - [record, {topic: t, partition: 3, offset: 0, payload: x, attempt: 1, attributes: {time: 0, key: "", headers: []}}]
          - [record, {topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]
          - [record, {topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 2, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]
          - [record, {topic: t, partition: 3, offset: 2, payload: z, attempt: 1}]
      - {call: [notes, found, 0], returns: [[header, {hex: "80"}], [header, text], [header, ""], [header, ""]]}

  - id: service-batch-has-whole-binary-records
    spec: [SV-22, OP-01, SV-20]
    why: the records of one batch differ in each field
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send, t, x, {time: 0, partition: 3}], returns: {partition: 3, offset: 0}}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 3}], returns: {partition: 3, offset: 1}}
      - {call: [publish, t, 3, z], returns: 2}
      - {call: [consume, l, t, g, [{match: {hex: ff00}, times: 1, do: [[note, seen, [record]], [note, found, [header, b]], [note, found, [header, a]], [note, found, [header, c]], [fail]]}, {match: {hex: ff00}, do: [[note, seen, [record]], [stop_loop, l]]}, {match: z, do: [[note, seen, [record]], [note, found, [header, b]]]}, {do: [[note, seen, [record]]]}], {order: key, backoff: 1, batches: [3, 0]}], returns: null}
      - call: [notes, seen, 0]
        returns:
          - [record, {topic: t, partition: 3, offset: 0, payload: x, attempt: 1, attributes: {time: 0, key: "", headers: []}}]
          - [record, {topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]
          - [record, {topic: t, partition: 3, offset: 2, payload: z, attempt: 1}]
          - [record, {topic: t, partition: 3, offset: 1, payload: {hex: ff00}, attempt: 2, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]
      - {call: [notes, found, 0], returns: [[header, {hex: "80"}], [header, text], [header, ""], [header, ""]]}

  - id: service-stop-and-on-error-have-whole-binary-records
    spec: [SV-22, OP-01, SV-04, SV-09]
    why: on_error gets the first attempt, and the second one is late
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish, t, 3, x], returns: 0}
      - {call: [send, t, "y", {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 3}], returns: {partition: 3, offset: 1}}
      - {call: [publish, t, 2, z], returns: 0}
      - {call: [serve, s, t, g, [{match: x}, {match: "y", times: 1, ret: throw}, {do: [[gate, x]]}], {workers: 2, backoff: 1, on_error: {do: [[note, seen, [record]]]}}], returns: null}
      - {call: [reached, x, 2], returns: null}
      - call: [notes, seen, 0]
        returns:
          - [record, {topic: t, partition: 3, offset: 1, payload: "y", attempt: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]
      - call: [late_records, s, 0]
        returns:
          - {topic: t, partition: 2, offset: 0, payload: z, attempt: 1}
          - {topic: t, partition: 3, offset: 1, payload: "y", attempt: 2, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}

  - id: service-and-loops-get-the-largest-record
    spec: [SV-22]
    why: the buffer must have room for the attributes, too
    new: [9, {max_payload: 1048576}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, {repeat: x, times: 1000000}, {time: 253402300799999, key: {repeat: k, times: 20000}, headers: [[h, {repeat: v, times: 28000}]]}], returns: {partition: 0, offset: 0}}
      - {call: [consume, l, t, g, [{do: [[note, seen, [record]]], ret: break}]], returns: null}
      - {call: [consume, k, t, g, [{do: [[note, seen, [record]]], ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [serve, s, t, g, [{do: [[note, seen, [record]], [gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - call: [notes, seen, 0]
        returns:
          - [record, {topic: t, partition: 0, offset: 0, payload: {repeat: x, times: 1000000}, attempt: 1, attributes: {time: 253402300799999, key: {repeat: k, times: 20000}, headers: [[h, {repeat: v, times: 28000}]]}}]
          - [record, {topic: t, partition: 0, offset: 0, payload: {repeat: x, times: 1000000}, attempt: 1, attributes: {time: 253402300799999, key: {repeat: k, times: 20000}, headers: [[h, {repeat: v, times: 28000}]]}}]
          - [record, {topic: t, partition: 0, offset: 0, payload: {repeat: x, times: 1000000}, attempt: 1, attributes: {time: 253402300799999, key: {repeat: k, times: 20000}, headers: [[h, {repeat: v, times: 28000}]]}}]
      - call: [late_records, s, 0]
        returns:
          - {topic: t, partition: 0, offset: 0, payload: {repeat: x, times: 1000000}, attempt: 1, attributes: {time: 253402300799999, key: {repeat: k, times: 20000}, headers: [[h, {repeat: v, times: 28000}]]}}

  - id: service-record-rests-as-long-as-it-is-told
    spec: [SV-22, EX-06, EX-23]
    why: the records come in the order in which their back-offs end, after 1, 6, 12, 18 and 24 hours
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d], [0, e]]], returns: [0, 1, 2, 3, 4]}
      - {call: [join_with, t, g, o, {order: key}], returns: []}
      - {call: [next, t, g, o, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next, t, g, o, [[0, 1, release, 86400000], [0, 2, release, 3600000]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [serve, s, t, g, [{match: c, do: [[note, own, [settle, retry, 64800000]]]}, {match: d, do: [[note, own, [fail]]]}, {do: [[note, own, [settle, release, 21600000]]]}], {order: key, backoff: 43200000}], returns: null}
      - {call: [notes, own, 3], returns: [[settle, true], [fail, true], [settle, true]]}
      - {call: [stop, s, null], returns: []}
      - {call: [next_at, t, g, o, [], 5, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 6}, {topic: t, partition: 0, offset: 4, payload: e, attempt: 1, delivery: 7}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 2, delivery: 8}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 2, delivery: 9}, {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 10}]}}

  - id: service-record-with-a-reason-rests-as-long-as-it-is-told
    spec: [SV-22, EX-06, EX-23]
    why: the records come in the order in which their back-offs end, after 1, 6, 12, 18 and 24 hours
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d], [0, e]]], returns: [0, 1, 2, 3, 4]}
      - {call: [join_with, t, g, o, {order: key}], returns: []}
      - {call: [next, t, g, o, [], 2, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next, t, g, o, [[0, 1, release, 86400000], [0, 2, release, 3600000]], 0, 0], returns: {settled: [1, 1], records: []}}
      - {call: [consume, l, t, g, [{match: c, do: [[note, own, [settle, retry, 64800000, busy]]]}, {match: d, do: [[note, own, [fail, busy]]]}, {do: [[note, own, [settle, release, 21600000]], [stop_loop, l]]}], {order: key, backoff: 43200000}], returns: null}
      - {call: [notes, own, 3], returns: [[settle, true], [fail, true], [settle, true]]}
      - {call: [next_at, t, g, o, [], 5, 10000000000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 6}, {topic: t, partition: 0, offset: 4, payload: e, attempt: 1, delivery: 7}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 2, delivery: 8}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 2, delivery: 9}, {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 10}]}}

  - id: service-record-is-retried-without-a-rest
    spec: [SV-22, SV-02]
    why: only the first settlement counts, and the last attempt keeps its reason
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [serve, s, t, g, [{match: a, do: [[note, own, [fail, busy]], [note, own, [fail, again]]]}, {do: [[note, own, [fail]], [note, own, [fail]]]}], {member: m, max_attempts: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, own, 0], returns: [[fail, true], [fail, false], [fail, true], [fail, false]]}
      - {call: [causes, t, g], returns: [[0, 0, busy, m], [0, 1, "", m]]}
      - {call: [log, 0], returns: []}

  - id: service-record-says-whether-a-settlement-has-counted
    spec: [SV-02]
    why: each method returns true for the first settlement, and false for a later one
    new: [9]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}
      - {call: [consume, l, t, g, [{match: a, do: [[note, own, [settle, reject, 0, bad]], [note, own, [settle, reject, 0, bad]], [note, own, [settle, reject, 0]]]}, {match: b, do: [[note, own, [settle, retry, 86400000, busy]], [note, own, [settle, retry, 1, busy]]]}, {do: [[note, own, [settle, release, 0]], [note, own, [settle, release, 0]], [stop_loop, l]]}]], returns: null}
      - {call: [notes, own, 0], returns: [[settle, true], [settle, false], [settle, false], [settle, true], [settle, false], [settle, true], [settle, false]]}
