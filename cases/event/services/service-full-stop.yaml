# yaml-language-server: $schema=../../case.schema.json
# A stop while a handler waits for room.
system: event
cases:
  - id: stop-publishes-the-sends-of-a-handler-that-waits-for-room
    spec: [SV-35]
    why: nobody runs the next stage; the second send begins during the stop, and the topic is full again afterwards
    needs: [safe_stops]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, old], returns: 0}
      - {call: [publish, t, 0, a], returns: 0}
      - call: [serve, s, t, g, [{do: [[open, x], [note, sent, [send, u, b, {time: 5, timeout: 60000}]], [note, sent, [send, u, c, {time: 5, timeout: 60000}]]]}], {max_attempts: 1}]
        returns: null
      - {call: [gate, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, sent, 2], returns: [[send, {partition: 0, offset: 1}], [send, {partition: 0, offset: 2}]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [send, u, d, {time: 5, timeout: 300}], raises: full}

  - id: stop-ends-a-cycle-that-waits-for-room
    spec: [SV-35, EX-33]
    why: the batch needs the room of the handler's own record
    needs: [safe_stops]
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call: [serve, s, t, g, [{do: [[open, x], [send_many, t, [{payload: b, time: 5}, {payload: c, time: 5}], {timeout: 60000}]]}]]
        returns: null
      - {call: [gate, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [consume, l, t, g, [], {timeout: 1}], returns: null}
      - {call: [handled, l], returns: [[0, 1, b, 1], [0, 2, c, 1]]}

  - id: stop-exceeds-max-bytes-by-half
    spec: [SV-35, OP-03]
    why: the two records count 200 bytes, and the handler's first send adds 100
    needs: [safe_stops]
    new: [9, {max_bytes: 200}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, {repeat: x, times: 135}], returns: 0}
      - {call: [publish, t, 0, a], returns: 0}
      - call: [serve, s, t, g, [{do: [[open, x], [note, sent, [send, u, {repeat: x, times: 44}, {time: 5, timeout: 60000}]], [note, sent, [send, u, c, {time: 5, timeout: 300}]]]}]]
        returns: null
      - {call: [gate, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, sent, 2], returns: [[send, {partition: 0, offset: 1}], [send, {raises: full}]]}

  - id: stop-leaves-each-topic-its-own-half-of-max-bytes
    spec: [SV-35, OP-03]
    why: the topics u and v get 100 bytes each, and the broker then stores twice its limit
    needs: [safe_stops]
    new: [9, {max_bytes: 200}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [create, v, 1], returns: true}
      - {call: [create, w, 1], returns: true}
      - {call: [publish, u, 0, {repeat: x, times: 69}], returns: 0}
      - {call: [publish, v, 0, a], returns: 0}
      - {call: [publish, w, 0, a], returns: 0}
      - {call: [publish, t, 0, a], returns: 0}
      - call: [serve, s, t, g, [{do: [[open, x], [note, sent, [send, u, {repeat: x, times: 44}, {time: 5, timeout: 60000}]], [note, sent, [send, v, {repeat: x, times: 44}, {time: 5, timeout: 60000}]], [note, sent, [send, w, c, {time: 5, timeout: 300}]]]}]]
        returns: null
      - {call: [gate, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, sent, 3], returns: [[send, {partition: 0, offset: 1}], [send, {partition: 0, offset: 1}], [send, {raises: full}]]}

  - id: stop-of-a-loop-publishes-the-send-of-its-body
    spec: [SV-35]
    why: the loop cannot end before its body does
    needs: [safe_stops]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [note, end, [consume, l, t, g, [{do: [[open, x], [send, t, b, {time: 5, timeout: 60000}]]}]]]], returns: null}
      - {call: [gate, x], returns: null}
      - {call: [stop_loop, l], returns: null}
      - {call: [notes, end, 1], returns: [[consume, null]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
