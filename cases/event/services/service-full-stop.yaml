# yaml-language-server: $schema=../../case.schema.json
# A stop while a handler waits for room. Each case takes a second.
system: event
cases:
  - id: stop-ends-the-wait-of-a-handler-for-room
    spec: [SV-35, EX-17, EX-33]
    why: nobody runs the next stage; the only attempt is not used up, u keeps its capacity, and another thread's send waits on until there is room
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, old], returns: 0}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [note, other, [send, u, c, {time: 5, timeout: 60000}]]], returns: null}
      - call: [serve, s, t, g, [{do: [[open, x], [note, own, [send, u, b, {time: 5, timeout: 60000}]], [note, own, [revoked]]], ret: throw}], {max_attempts: 1}]
        returns: null
      - {call: [gate, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, own, 0], returns: [[send, {raises: full}], [revoked, true]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [log, 0], returns: []}
      - {call: [notes, other, 0], returns: []}
      - {call: [consume, l, u, g, [{match: c, ret: break}]], returns: null}
      - {call: [handled, l], returns: [[0, 0, old, 1], [0, 1, c, 1]]}
      - {call: [notes, other, 1], returns: [[send, {partition: 0, offset: 1}]]}

  - id: stop-gives-back-a-batch-that-waits-for-room
    spec: [SV-35, SV-40, EX-33]
    why: the handler needs the room of its own record; the settled record stays settled, and a return acknowledges no other
    new: [1]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - call:
          - serve
          - s
          - t
          - g
          - - {match: a, do: [[settle, ack, 0]]}
            - {match: b, do: [[open, x], [note, own, [send_many, t, [{payload: d, time: 5, partition: 1}, {payload: e, time: 5, partition: 0}], {timeout: 60000}]]]}
          - {batches: [3, 60000], max_attempts: 1}
        returns: null
      - {call: [gate, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, own, 0], returns: [[send_many, {raises: full}]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [0, 0, 0], [0, 0, 0]]}}
      - {call: [consume, l, t, g, [], {timeout: 1}], returns: null}
      - {call: [handled, l], returns: [[1, 0, b, 1], [2, 0, c, 1]]}

  - id: stop-of-a-loop-ends-the-wait-of-its-body-for-room
    spec: [SV-35]
    why: the loop cannot end before its body does
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call: [start, [note, end, [consume, l, t, g, [{do: [[open, x], [note, end, [send, t, b, {time: 5, timeout: 60000}]]]}]]]]
        returns: null
      - {call: [gate, x], returns: null}
      - {call: [stop_loop, l], returns: null}
      - {call: [notes, end, 2], returns: [[send, {raises: full}], [consume, null]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}

  - id: stop-ends-the-waits-of-on-error-and-a-callback-for-room
    spec: [SV-35, SV-08, SV-09]
    why: on_error could not report the failure, so the record comes again; the callback's send begins during the stop
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, old], returns: 0}
      - {call: [publish, t, 0, a], returns: 0}
      - call:
          - serve
          - s
          - t
          - g
          - [{ret: throw}]
          - max_attempts: 1
            on_error: {do: [[open, x], [note, own, [send, u, b, {time: 5, timeout: 60000}]]]}
        returns: null
      - call: [serve, r, u, g, [{do: [[settle, release, 3600000], [open, z]]}], {on_revoked: {do: [[note, own, [send, u, c, {time: 5, timeout: 60000}]]]}}]
        returns: null
      - {call: [gate, x], returns: null}
      - {call: [gate, z], returns: null}
      - {call: [start, [stop, r, null]], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [service_wait, r, null], returns: null}
      - {call: [notes, own, 0], returns: [[send, {raises: full}], [send, {raises: full}]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
