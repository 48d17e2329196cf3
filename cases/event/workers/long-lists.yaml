# yaml-language-server: $schema=../../case.schema.json
# Long results. A list without a limit has 257 items, and a list with a limit is full.
system: event
cases:
  - id: long-lists-of-settlements-and-records
    spec: [EX-01, EX-04, EX-12]
    why: one call can carry out 1,024 settlements and take 64 records
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join, t, g, m], returns: [{for: i, from: 0, to: 63, each: [$(i)]}]}
      - {for: i, from: 0, to: 63, each: [{call: [publish, t, $(i), x], returns: 0}]}
      - call: [next_at, t, g, m, [], 64, 0]
        returns:
          settled: []
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 0, payload: x, attempt: 1, delivery: $(i+1)}]}]
      - call: [next_at, t, g, m, [{for: i, from: 1, to: 960, each: [[0, 1, keep, 0]]}, {for: i, from: 0, to: 63, each: [[$(i), $(i+1), release, 0]]}], 64, 0]
        returns:
          settled: [{for: i, from: 1, to: 1024, each: [1]}]
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 0, payload: x, attempt: 1, delivery: $(i+65)}]}]
      - call: [next, t, g, m, [{for: i, from: 1, to: 960, each: [[0, 1, keep, 0]]}, {for: i, from: 0, to: 63, each: [[$(i), $(i+65), release, 0]]}], 64, 0]
        returns:
          settled: [{for: i, from: 1, to: 960, each: [0]}, {for: i, from: 1, to: 64, each: [1]}]
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 0, payload: x, attempt: 1, delivery: $(i+129)}]}]

  - id: long-list-of-event-dead-letters
    spec: [EX-07, EX-08]
    why: a group keeps and returns all dead letters for which it has room
    new: [257]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {for: i, from: 0, to: 256, each: [{call: [publish, t, 0, x], returns: $(i)}]}
      - call: [next_at, t, g, m, [], 1, 0]
        returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}
      - for: i
        from: 1
        to: 256
        each:
          - call: [next_at, t, g, m, [[0, $(i), reject, 0]], 1, 0]
            returns: {settled: [1], records: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1)}]}
      - {call: [next_at, t, g, m, [[0, 257, reject, 0]], 1, 0], returns: {settled: [1], records: []}}
      - call: [dead_letters, t, g]
        returns: [{for: i, from: 0, to: 256, each: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1)}]}]
      - {call: [discard, t, g, [{for: i, from: 513, to: 257, each: [$(i)]}]], returns: 1}
      - {call: [redeliver, t, g, [{for: i, from: 1, to: 257, each: [$(i)]}]], returns: 256}
      - {call: [dead_letters, t, g], returns: []}

  - id: long-list-of-topics
    spec: [EX-11]
    why: topics returns all names, sorted
    new: [1]
    steps:
      - {for: i, from: 256, to: 0, digits: 3, each: [{call: [create, t$(i), 1], returns: true}]}
      - {call: [topics], returns: [{for: i, from: 0, to: 256, digits: 3, each: [t$(i)]}]}

  - id: long-list-of-groups
    spec: [EX-11]
    why: groups and describe return all groups, sorted
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {for: i, from: 256, to: 0, digits: 3, each: [{call: [join, t, g$(i), m], returns: [0]}]}
      - {call: [groups, t], returns: [{for: i, from: 0, to: 256, digits: 3, each: [g$(i)]}]}
      - call: [describe, t]
        returns:
          partitions: [{earliest: 0, next: 0, retained: 0}]
          groups:
            - for: i
              from: 0
              to: 256
              digits: 3
              each:
                - name: g$(i)
                  members: [m]
                  partitions: [{owner: m, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]

  - id: long-list-of-members
    spec: [EX-11]
    why: describe returns all members, sorted
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {for: i, from: 256, to: 0, digits: 3, each: [{call: [join, t, g, m$(i)], returns: [0]}]}
      - call: [describe, t]
        returns:
          partitions: [{earliest: 0, next: 0, retained: 0}]
          groups:
            - name: g
              members: [{for: i, from: 0, to: 256, digits: 3, each: [m$(i)]}]
              partitions: [{owner: m000, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]

  - id: long-list-of-partitions
    spec: [EX-11]
    why: describe returns all 64 partitions, of the topic and of each group
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join, t, g, m], returns: [{for: i, from: 0, to: 63, each: [$(i)]}]}
      - call: [describe, t]
        returns:
          partitions: [{for: i, from: 1, to: 64, each: [{earliest: 0, next: 0, retained: 0}]}]
          groups:
            - name: g
              members: [m]
              partitions:
                - for: i
                  from: 1
                  to: 64
                  each: [{owner: m, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]

  - id: long-list-of-failures
    spec: [EX-21]
    why: a group returns the failures of all partitions
    new: [5]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join, t, g, m], returns: [{for: i, from: 0, to: 63, each: [$(i)]}]}
      - {for: i, from: 0, to: 256, each: [{call: [publish, t, $(i%64), x], returns: $(i/64)}]}
      - call: [next_at, t, g, m, [], 64, 0]
        returns:
          settled: []
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 0, payload: x, attempt: 1, delivery: $(i+1)}]}]
      - call: [next_at, t, g, m, [{for: i, from: 0, to: 63, each: [[$(i), $(i+1), reject, 0]]}], 64, 1]
        returns:
          settled: [{for: i, from: 1, to: 64, each: [1]}]
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 1, payload: x, attempt: 1, delivery: $(i+65)}]}]
      - call: [next_at, t, g, m, [{for: i, from: 0, to: 63, each: [[$(i), $(i+65), reject, 0]]}], 64, 2]
        returns:
          settled: [{for: i, from: 1, to: 64, each: [1]}]
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 2, payload: x, attempt: 1, delivery: $(i+129)}]}]
      - call: [next_at, t, g, m, [{for: i, from: 0, to: 63, each: [[$(i), $(i+129), reject, 0]]}], 64, 3]
        returns:
          settled: [{for: i, from: 1, to: 64, each: [1]}]
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 3, payload: x, attempt: 1, delivery: $(i+193)}]}]
      - call: [next_at, t, g, m, [{for: i, from: 0, to: 63, each: [[$(i), $(i+193), reject, 0]]}], 64, 4]
        returns:
          settled: [{for: i, from: 1, to: 64, each: [1]}]
          records: [{topic: t, partition: 0, offset: 4, payload: x, attempt: 1, delivery: 257}]
      - {call: [next_at, t, g, m, [[0, 257, reject, 0]], 64, 5], returns: {settled: [1], records: []}}
      - call: [failures, t, g]
        returns:
          - for: i
            from: 0
            to: 256
            each:
              - record: {topic: t, partition: $(i%64), offset: $(i/64), payload: x, attempt: 1, delivery: $(i+1)}
                reason: ""
                member: m
                time: $(i/64+1)

  - id: dead-letters-of-more-than-one-step
    spec: [EX-08]
    why: the whole list is validated first, and each step of 65,536 numbers has the order of the dead letters
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, v], returns: 0}
      - {call: [publish, t, 0, v], returns: 1}
      - {call: [publish, t, 0, v], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 1, 10], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 1, 10], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 3, reject, 0]], 1, 10], returns: {settled: [1], records: []}}
      - {call: [discard, t, g, [3, {for: i, from: 1, to: 65534, each: [99]}, 2, 0]], raises: invalid_argument}
      - {call: [redeliver, t, g, [3, {for: i, from: 1, to: 65534, each: [99]}, 2, 1]], returns: 3}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 4}]}}
      - {call: [next_at, t, g, m, [[0, 4, reject, 0]], 1, 10], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 5}]}}
      - {call: [next_at, t, g, m, [[0, 5, reject, 0]], 1, 10], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 6}]}}
      - {call: [discard, t, g, [4, {for: i, from: 1, to: 65534, each: [99]}, 99, 5]], returns: 2}
