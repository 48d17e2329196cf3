# yaml-language-server: $schema=../../case.schema.json
# Calls that wait have their time limits in the right unit. The cases give a call 8 seconds for what takes 90 ms, and
# expect a call with a limit of 12 ms to end before notes gives up. A call of next on the empty topic u is a pause.
#
# No operation shows that a call has begun to wait. So the handler that ends the wait stands at a gate until directly
# before the call, and then pauses three times: a busy machine that holds up both threads uses up only one pause. If
# the call still comes too late, it need not wait and the case passes, so a correct broker never fails for that reason.
system: event
cases:
  - id: sends-that-wait-keep-the-whole-record
    spec: [EX-17, EX-33]
    why: room comes three pauses after the gate has opened
    new: [1]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 2, a], returns: 0}
      - {call: [start, [consume, t, t, g, [{do: [[gate, t], {for: i, from: 1, to: 3, each: [[next, u, g, m, [], 1, 30]]}, [stop_loop, t]]}]]], returns: null}
      - {call: [reached, t, 1], returns: null}
      - {call: [open, t], returns: null}
      - {call: [send, t, "y", {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 2, timeout: 8000}], returns: {partition: 2, offset: 1}}
      - {call: [peek, t, "", 2, 0, 9], returns: [{topic: t, partition: 2, offset: 1, payload: "y", attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}
      - {call: [create, v, 3], returns: true}
      - {call: [publish, v, 2, a], returns: 0}
      - {call: [start, [consume, v, v, g, [{do: [[gate, v], {for: i, from: 1, to: 3, each: [[next, u, g, m, [], 1, 30]]}, [stop_loop, v]]}]]], returns: null}
      - {call: [reached, v, 1], returns: null}
      - {call: [open, v], returns: null}
      - {call: [send_many, v, [{payload: b, time: 0, partition: 1}, {payload: "y", time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]], partition: 2}], {timeout: 8000}], returns: [{partition: 1, offset: 0}, {partition: 2, offset: 1}]}
      - {call: [peek, v, "", 2, 0, 9], returns: [{topic: v, partition: 2, offset: 1, payload: "y", attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"], [b, "2"]]}}]}

  - id: sends-that-wait-keep-their-ids
    spec: [EX-17, EX-35, EX-40]
    why: room comes three pauses after the gate has opened
    new: [1]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [consume, first, t, g, [{do: [[gate, t], {for: i, from: 1, to: 3, each: [[next, u, g, m, [], 1, 30]]}, [stop_loop, first]]}]]], returns: null}
      - {call: [reached, t, 1], returns: null}
      - {call: [open, t], returns: null}
      - {call: [send, t, b, {time: 5, id: x, timeout: 8000}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [create, v, 1], returns: true}
      - {call: [publish, v, 0, a], returns: 0}
      - {call: [start, [consume, second, v, g, [{do: [[gate, v], {for: i, from: 1, to: 3, each: [[next, u, g, m, [], 1, 30]]}, [stop_loop, second]]}]]], returns: null}
      - {call: [reached, v, 1], returns: null}
      - {call: [open, v], returns: null}
      - {call: [send_many, v, [{payload: b, time: 5, id: x}], {timeout: 8000}], returns: [{partition: 0, offset: 1}]}
      - {call: [send, v, c, {time: 5, id: x}], returns: {partition: 0, offset: 1, duplicate: true}}

  - id: sends-that-wait-keep-the-whole-binary-record
    spec: [EX-17, EX-33, OP-01]
    why: room comes three pauses after the gate has opened
    new: [1, {binary: true}]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 2, a], returns: 0}
      - {call: [start, [consume, t, t, g, [{do: [[gate, t], {for: i, from: 1, to: 3, each: [[next, u, g, m, [], 1, 30]]}, [stop_loop, t]]}]]], returns: null}
      - {call: [reached, t, 1], returns: null}
      - {call: [open, t], returns: null}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 2, timeout: 8000}], returns: {partition: 2, offset: 1}}
      - {call: [peek, t, "", 2, 0, 9], returns: [{topic: t, partition: 2, offset: 1, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}
      - {call: [create, v, 3], returns: true}
      - {call: [publish, v, 2, a], returns: 0}
      - {call: [start, [consume, v, v, g, [{do: [[gate, v], {for: i, from: 1, to: 3, each: [[next, u, g, m, [], 1, 30]]}, [stop_loop, v]]}]]], returns: null}
      - {call: [reached, v, 1], returns: null}
      - {call: [open, v], returns: null}
      - {call: [send_many, v, [{payload: b, time: 0, partition: 1}, {payload: {hex: ff00}, time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]], partition: 2}], {timeout: 8000}], returns: [{partition: 1, offset: 0}, {partition: 2, offset: 1}]}
      - {call: [peek, v, "", 2, 0, 9], returns: [{topic: v, partition: 2, offset: 1, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]}

  - id: sends-and-next-give-up-at-their-timeouts
    spec: [EX-12, EX-17, EX-33]
    why: no room and no record will come
    new: [1]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [note, one, [send, t, b, {time: 0, timeout: 12}]]], returns: null}
      - {call: [start, [note, many, [send_many, t, [{payload: b, time: 0}], {timeout: 12}]]], returns: null}
      - {call: [start, [note, taken, [next, u, g, m, [], 1, 12]]], returns: null}
      - {call: [notes, one, 1], returns: [[send, {raises: full}]]}
      - {call: [notes, many, 1], returns: [[send_many, {raises: full}]]}
      - {call: [notes, taken, 1], returns: [[next, {settled: [], records: []}]]}

  - id: service-stop-has-its-limit
    spec: [SV-03, SV-04]
    why: the first handler pauses, and the second one hangs
    new: [4]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], {for: i, from: 1, to: 3, each: [[next, u, g, m, [], 1, 30]]}]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [open, x], returns: null}
      - {call: [stop, s, 8000], returns: []}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, r, t, g, [{do: [[gate, z]]}]], returns: null}
      - {call: [reached, z, 1], returns: null}
      - {call: [start, [note, end, [stop, r, 12]]], returns: null}
      - {call: [notes, end, 1], returns: [[stop, [[0, 1]]]]}

  - id: service-drain-has-its-limit
    spec: [SV-06]
    why: the first handler pauses, and the second one hangs
    new: [4]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], {for: i, from: 1, to: 3, each: [[next, u, g, m, [], 1, 30]]}]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [open, x], returns: null}
      - {call: [drain, s, 8000], returns: null}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, r, t, g, [{do: [[gate, z]]}]], returns: null}
      - {call: [reached, z, 1], returns: null}
      - {call: [start, [note, end, [drain, r, 12]]], returns: null}
      - {call: [notes, end, 1], returns: [[drain, {raises: timed_out}]]}

  - id: service-wait-idle-has-its-limit
    spec: [SV-07]
    why: the first handler pauses, and the second one hangs
    new: [4]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], {for: i, from: 1, to: 3, each: [[next, u, g, m, [], 1, 30]]}]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [open, x], returns: null}
      - {call: [service_idle, s, 8000], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, r, t, g, [{do: [[gate, z]]}]], returns: null}
      - {call: [reached, z, 1], returns: null}
      - {call: [start, [note, end, [service_idle, r, 12]]], returns: null}
      - {call: [notes, end, 1], returns: [[service_idle, {raises: timed_out}]]}

  - id: service-wait-has-its-limit
    spec: [SV-10]
    why: the first handler pauses, and the second one hangs
    new: [4]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], {for: i, from: 1, to: 3, each: [[next, u, g, m, [], 1, 30]]}, [stop, s, null]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [open, x], returns: null}
      - {call: [service_wait, s, 8000], returns: null}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, r, t, g, [{do: [[gate, z]]}]], returns: null}
      - {call: [reached, z, 1], returns: null}
      - {call: [start, [note, end, [service_wait, r, 12]]], returns: null}
      - {call: [notes, end, 1], returns: [[service_wait, {raises: timed_out}]]}

  - id: service-loop-has-its-timeout
    spec: [SV-11]
    why: the record is due after 90 ms, and then no record comes
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, delay: 90}], returns: {partition: 0, offset: -2}}
      - {call: [consume, l, t, g, [{do: [[stop_loop, l]]}], {timeout: 8000}], returns: null}
      - {call: [handled, l], returns: [[0, 0, a, 1]]}
      - {call: [start, [note, end, [consume, k, t, g, [], {timeout: 12}]]], returns: null}
      - {call: [notes, end, 1], returns: [[consume, null]]}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [consume, j, t, g, [{ret: break}], {timeout: 86400000}], returns: null}
      - {call: [handled, j], returns: [[0, 1, b, 1]]}

  - id: service-loop-over-batches-has-its-timeout
    spec: [SV-11, SV-20]
    why: the record is due after 90 ms, and then no record comes
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, delay: 90}], returns: {partition: 0, offset: -2}}
      - {call: [consume, l, t, g, [{do: [[stop_loop, l]]}], {timeout: 8000, batches: [2, 0]}], returns: null}
      - {call: [handled, l], returns: [[0, 0, a, 1]]}
      - {call: [start, [note, end, [consume, k, t, g, [], {timeout: 12, batches: [2, 0]}]]], returns: null}
      - {call: [notes, end, 1], returns: [[consume, null]]}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [consume, j, t, g, [{ret: break}], {timeout: 86400000, batches: [2, 0]}], returns: null}
      - {call: [handled, j], returns: [[0, 1, b, 1]]}

  - id: service-batch-has-its-wait
    spec: [SV-20]
    why: b is due after 90 ms, and no record follows c
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [send, t, b, {time: 5, partition: 1, delay: 90}], returns: {partition: 1, offset: -2}}
      - {call: [consume, l, t, g, [{match: a, do: [[note, seen, [batch]], [stop_loop, l]]}], {batches: [2, 8000]}], returns: null}
      - {call: [publish, t, 0, c], returns: 1}
      - {call: [start, [consume, k, t, g, [{do: [[note, seen, [batch]]]}], {batches: [2, 12]}]], returns: null}
      - {call: [notes, seen, 2], returns: [[batch, [a, b]], [batch, [c]]]}
