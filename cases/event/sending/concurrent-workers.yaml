# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-sender-follows-the-call-that-makes-room
    spec: [EB-15, EX-17, OP-01, OP-02]
    why: a waiting record must not be published between the settlement and the take of one call
    needs: [next, send, binary, kafka_limits]
    new: [1, {binary: true, kafka_limits: true}]
    before:
      - {call: [create, t.u, 1], returns: true}
      - {call: [join, t.u, g, a], returns: [0]}
      - {call: [publish, t.u, 0, p0], returns: 0}
      - {call: [next_at, t.u, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t.u, partition: 0, offset: 0, payload: p0, attempt: 1, delivery: 1}]}}
    threads:
      - [[send, t.u, {hex: ff}, {time: 1, key: {hex: fe}, headers: [[h, {hex: fd}]], timeout: 20}]]
      - [[send, t.u, p2, {time: 2, timeout: 1}], [next_at, t.u, g, a, [[0, 1, ack, 0]], 1, 0], [next_at, t.u, g, a, [], 1, 0]]
    rounds: 200
    check: linearizable
