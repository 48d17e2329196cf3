# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-offsets-are-distinct-and-consecutive
    spec: [EB-15, EB-05]
    why: publishers must get different offsets without gaps
    new: [200]
    before:
      - {call: [create, t, 2], returns: true}
    threads:
      - [[publish, t, 0, a1], [publish, t, 0, a2], [publish, t, 1, a3], [publish, t, 0, a4]]
      - [[publish, t, 0, b1], [publish, t, 0, b2], [publish, t, 1, b3], [publish, t, 0, b4]]
      - [[publish, t, 0, c1], [publish, t, 1, c2], [publish, t, 0, c3], [publish, t, 0, c4]]
      - [[publish, t, 0, d1], [publish, t, 1, d2], [publish, t, 0, d3], [publish, t, 0, d4]]
    rounds: 200
    check: linearizable

  - id: concurrent-publish-keeps-to-the-capacity
    spec: [EB-15, EB-05]
    why: only one of two publishers gets the last free place
    new: [2]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, first], returns: 0}
    threads:
      - [[publish, t, 0, a1], [publish, t, 1, a2]]
      - [[publish, t, 0, b1], [publish, t, 1, b2]]
      - [[publish, t, 0, c1], [publish, t, 1, c2]]
    rounds: 200
    check: linearizable

  - id: concurrent-create-is-true-once
    spec: [EB-15, EB-02]
    why: only one of several threads creates the topic, with its number of partitions
    new: [4]
    threads:
      - [[create, t, 1], [publish, t, 0, a1], [publish, t, 1, a2]]
      - [[create, t, 2], [publish, t, 0, b1], [publish, t, 1, b2]]
      - [[create, t, 3], [publish, t, 0, c1], [publish, t, 2, c2]]
    rounds: 200
    check: linearizable
