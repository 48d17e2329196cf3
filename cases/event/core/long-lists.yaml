# yaml-language-server: $schema=../../case.schema.json
# Long results. A list without a limit has 257 items, and a list with a limit is full.
system: event
cases:
  - id: long-list-of-polled-records
    spec: [EB-12]
    why: one poll can return a record of each of 64 partitions
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join, t, g, m], returns: [{for: i, from: 0, to: 63, each: [$(i)]}]}
      - {for: i, from: 0, to: 63, each: [{call: [publish, t, $(i), x], returns: 0}]}
      - {call: [poll, t, g, m, 64], returns: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 0, payload: x}]}]}
