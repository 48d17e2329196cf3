# yaml-language-server: $schema=../case.schema.json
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

  - id: kafka-limits-allow-longer-names-with-dots
    spec: [OP-02]
    needs: [kafka_limits, describe]
    why: programs written for Kafka have such names
    new: [1, {kafka_limits: true}]
    steps:
      - {call: [create, orders.created, 1], returns: true}
      - {call: [create, {repeat: x, times: 249}, 1], returns: true}
      - {call: [publish, {repeat: x, times: 249}, 0, a], returns: 0}
      - {call: [create, {repeat: x, times: 250}, 1], raises: invalid_argument}
      - {call: [create, ., 1], raises: invalid_argument}
      - {call: [create, .., 1], raises: invalid_argument}
      - {call: [create, "a b", 1], raises: invalid_argument}
      - {call: [join, orders.created, billing.eu, {repeat: m, times: 249}], returns: [0]}
      - {call: [publish, orders.created, 0, a], returns: 0}
      - {call: [poll, orders.created, billing.eu, {repeat: m, times: 249}, 1], returns: [{topic: orders.created, partition: 0, offset: 0, payload: a}]}
      - {call: [groups, orders.created], returns: [billing.eu]}

  - id: kafka-limits-allow-large-partitions
    spec: [OP-02]
    needs: [kafka_limits]
    why: 1,000 records are too few for many programs
    new: [2147483647, {kafka_limits: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}

  - id: kafka-limits-end-too
    spec: [OP-02]
    needs: [long_integers, kafka_limits]
    why: a capacity has 32 bits
    new: [2147483648, {kafka_limits: true}]
    new_raises: invalid_argument
