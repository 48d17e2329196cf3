# yaml-language-server: $schema=../../case.schema.json
# Threads do not start at the same instant, so a short script seldom meets a narrow race. These have many chances in a round.
system: event
cases:
  - id: concurrent-last-place-of-many-partitions
    spec: [EB-15, EB-05]
    why: in each partition, only one publisher gets the last free place
    new: [1]
    before:
      - {call: [create, t, 48], returns: true}
    threads:
      - [{for: i, from: 0, to: 47, each: [[publish, t, $(i), a]]}]
      - [{for: i, from: 0, to: 47, each: [[publish, t, $(i), b]]}]
      - [{for: i, from: 0, to: 47, each: [[publish, t, $(i), c]]}]
    rounds: 100
    check: linearizable

  - id: concurrent-ack-and-retry-of-many-deliveries
    spec: [EB-15, EB-13, EB-14]
    why: each delivery ends once, and a thread that finds it acknowledged also finds its room
    new: [1]
    before:
      - {call: [create, t, 32], returns: true}
      - {call: [join, t, g, a], returns: [{for: i, from: 0, to: 31, each: [$(i)]}]}
      - {for: i, from: 0, to: 31, each: [{call: [publish, t, $(i), x], returns: 0}]}
      - {call: [poll, t, g, a, 64], returns: [{for: i, from: 0, to: 31, each: [{topic: t, partition: $(i), offset: 0, payload: x}]}]}
    threads:
      - [{for: i, from: 0, to: 31, each: [[ack, t, g, a, $(i), 0], [publish, t, $(i), a]]}]
      - [{for: i, from: 0, to: 31, each: [[retry, t, g, a, $(i), 0], [publish, t, $(i), b]]}]
      - [{for: i, from: 0, to: 31, each: [[ack, t, g, a, $(i), 0], [publish, t, $(i), c]]}]
    rounds: 100
    check: linearizable

  - id: concurrent-many-rebalances
    spec: [EB-15, EB-08, EB-10, EB-12]
    why: each join and each poll sees the members of one instant
    new: [1]
    before:
      - {call: [create, t, 12], returns: true}
      - {call: [join, t, g, a], returns: [{for: i, from: 0, to: 11, each: [$(i)]}]}
      - {for: i, from: 0, to: 11, each: [{call: [publish, t, $(i), x], returns: 0}]}
    threads:
      - [{for: i, from: 1, to: 24, each: [[join, t, g, b], [leave, t, g, b]]}]
      - [{for: i, from: 1, to: 24, each: [[join, t, g, c], [leave, t, g, c]]}]
      - [{for: i, from: 1, to: 48, each: [[poll, t, g, a, 64]]}]
    rounds: 100
    check: linearizable
