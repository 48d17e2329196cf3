# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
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

  - id: kafka-limits-false-allows-no-dots
    spec: [OP-02]
    needs: [kafka_limits]
    why: the value of the option counts, not its presence
    new: [1, {kafka_limits: false}]
    steps:
      - {call: [create, a.b, 1], raises: invalid_argument}
      - {call: [create, ab, 1], returns: true}
