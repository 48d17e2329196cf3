# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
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
