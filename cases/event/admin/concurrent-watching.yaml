# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-watching-sees-one-instant
    spec: [EB-15, EX-29, EX-30, EX-31, EX-32]
    why: a call that settles and takes records of several partitions is seen as a whole or not at all
    new: [9]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
    threads:
      - [[next_at, t, g, m, [], 2, 10], [next_at, t, g, m, [[0, 1, reject, 0], [1, 2, reject, 0]], 2, 20]]
      - [[publish_many, t, [[0, c], [1, d]]], [peek, t, g, 0, 0, 10], [failures_after, t, g, 0, 10]]
      - [[inspect, t], [pending, t, g, 10], [inspect, t]]
    rounds: 100
    check: linearizable
