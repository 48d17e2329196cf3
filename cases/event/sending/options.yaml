# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: binary-allows-any-bytes
    spec: [OP-01]
    needs: [binary, send, batch, next]
    why: images, protocol buffers and the like must come back unchanged
    new: [5, {binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, {hex: ff00}], returns: 0}
      - {call: [publish_many, t, [[0, {hex: c080}], [0, text]]], returns: [1, 2]}
      - {call: [send, t, {hex: eda080}, {time: 0, key: {hex: fe}, headers: [[name, {hex: "80"}]]}], returns: {partition: 0, offset: 3}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: {hex: c080}, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: text, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 3, payload: {hex: eda080}, attempt: 1, delivery: 3, attributes: {time: 0, key: {hex: fe}, headers: [[name, {hex: "80"}]]}}]}}
