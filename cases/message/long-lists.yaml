# yaml-language-server: $schema=../case.schema.json
# Long results. A list without a limit has 257 items, and a list with a limit is full.
system: message
cases:
  - id: long-list-of-message-dead-letters
    spec: [MB-10, MB-08]
    why: a group keeps and returns all its dead letters
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - for: i
        from: 0
        to: 256
        each:
          - {call: [publish, t, x], returns: $(i)}
          - {call: [poll, t, g], returns: {topic: t, offset: $(i), payload: x, attempt: 1}}
          - {call: [nack, t, g, $(i), 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{for: i, from: 0, to: 256, each: [{topic: t, offset: $(i), payload: x, attempts: 1}]}]}
