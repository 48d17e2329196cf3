# yaml-language-server: $schema=../../case.schema.json
# Long results. A list without a limit has 257 items, and a list with a limit is full.
system: event
cases:
  - id: long-list-of-peeked-records
    spec: [EX-31]
    why: peek returns as many records as max_records allows
    new: [257]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [{for: i, from: 1, to: 257, each: [[0, x]]}]], returns: [{for: i, from: 0, to: 256, each: [$(i)]}]}
      - call: [peek, t, "", 0, 0, 1000]
        returns: [{for: i, from: 0, to: 256, each: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 0, delivery: 0}]}]

  - id: long-list-of-pending-records
    spec: [EX-30]
    why: pending returns as many records as max_records allows
    new: [257]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish_many, t, [{for: i, from: 1, to: 257, each: [[0, x]]}]], returns: [{for: i, from: 0, to: 256, each: [$(i)]}]}
      - call: [next_at, t, g, m, [], 64, 1]
        returns:
          settled: []
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1)}]}]
      - call: [next_at, t, g, m, [], 64, 1]
        returns:
          settled: []
          records: [{for: i, from: 64, to: 127, each: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1)}]}]
      - call: [next_at, t, g, m, [], 64, 1]
        returns:
          settled: []
          records: [{for: i, from: 128, to: 191, each: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1)}]}]
      - call: [next_at, t, g, m, [], 64, 1]
        returns:
          settled: []
          records: [{for: i, from: 192, to: 255, each: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1)}]}]
      - call: [next_at, t, g, m, [], 64, 1]
        returns: {settled: [], records: [{topic: t, partition: 0, offset: 256, payload: x, attempt: 1, delivery: 257}]}
      - call: [pending, t, g, 1000]
        returns:
          - for: i
            from: 0
            to: 256
            each:
              - record: {topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1)}
                member: m
                since: 1
                rests_until: 0

  - id: long-page-of-failures
    spec: [EX-32]
    why: failures_after returns as many dead letters as max_records allows
    new: [5]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join, t, g, m], returns: [{for: i, from: 0, to: 63, each: [$(i)]}]}
      - call: [publish_many, t, [{for: i, from: 0, to: 256, each: [[$(i%64), x]]}]]
        returns: [{for: i, from: 0, to: 256, each: [$(i/64)]}]
      - call: [next_at, t, g, m, [], 64, 1]
        returns:
          settled: []
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 0, payload: x, attempt: 1, delivery: $(i+1)}]}]
      - call: [next_at, t, g, m, [{for: i, from: 0, to: 63, each: [[$(i), $(i+1), reject, 0]]}], 64, 1]
        returns:
          settled: [{for: i, from: 1, to: 64, each: [1]}]
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 1, payload: x, attempt: 1, delivery: $(i+65)}]}]
      - call: [next_at, t, g, m, [{for: i, from: 0, to: 63, each: [[$(i), $(i+65), reject, 0]]}], 64, 1]
        returns:
          settled: [{for: i, from: 1, to: 64, each: [1]}]
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 2, payload: x, attempt: 1, delivery: $(i+129)}]}]
      - call: [next_at, t, g, m, [{for: i, from: 0, to: 63, each: [[$(i), $(i+129), reject, 0]]}], 64, 1]
        returns:
          settled: [{for: i, from: 1, to: 64, each: [1]}]
          records: [{for: i, from: 0, to: 63, each: [{topic: t, partition: $(i), offset: 3, payload: x, attempt: 1, delivery: $(i+193)}]}]
      - call: [next_at, t, g, m, [{for: i, from: 0, to: 63, each: [[$(i), $(i+193), reject, 0]]}], 64, 1]
        returns:
          settled: [{for: i, from: 1, to: 64, each: [1]}]
          records: [{topic: t, partition: 0, offset: 4, payload: x, attempt: 1, delivery: 257}]
      - {call: [next_at, t, g, m, [[0, 257, reject, 0]], 64, 1], returns: {settled: [1], records: []}}
      - call: [failures_after, t, g, 0, 1000]
        returns:
          - for: i
            from: 0
            to: 256
            each:
              - record: {topic: t, partition: $(i%64), offset: $(i/64), payload: x, attempt: 1, delivery: $(i+1)}
                reason: ""
                member: m
                time: 1

  - id: long-list-of-headers-of-a-peeked-record
    spec: [EX-31, EX-15]
    why: peek returns all headers of a record
    new: [1, {max_payload: 16384}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, x, {time: 5, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}], returns: {partition: 0, offset: 0}}
      - call: [peek, t, "", 0, 0, 1]
        returns:
          - topic: t
            partition: 0
            offset: 0
            payload: x
            attempt: 0
            delivery: 0
            attributes: {time: 5, key: "", headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}

  - id: long-list-of-headers-of-a-found-record
    spec: [EX-64, EX-15]
    why: find returns all headers of a record
    new: [1, {max_payload: 16384}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, x, {time: 5, id: a, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}], returns: {partition: 0, offset: 0}}
      - call: [find, t, a]
        returns:
          record:
            topic: t
            partition: 0
            offset: 0
            payload: x
            attempt: 0
            delivery: 0
            attributes: {time: 5, key: "", id: a, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}

  - id: long-list-of-headers-of-a-pending-record
    spec: [EX-30, EX-15]
    why: pending returns all headers of a record
    new: [1, {max_payload: 16384}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, x, {time: 5, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}], returns: {partition: 0, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - call: [pending, t, g, 1]
        returns:
          - record:
              topic: t
              partition: 0
              offset: 0
              payload: x
              attempt: 1
              delivery: 0
              attributes: {time: 5, key: "", headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}
            member: m
            since: 0
            rests_until: 0

  - id: long-list-of-headers-in-a-page-of-failures
    spec: [EX-32, EX-15]
    why: failures_after returns all headers of a record
    new: [1, {max_payload: 16384}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, x, {time: 5, headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}], returns: {partition: 0, offset: 0}}
      - call: [next_at, t, g, m, [], 1, 0]
        returns:
          settled: []
          records:
            - topic: t
              partition: 0
              offset: 0
              payload: x
              attempt: 1
              delivery: 1
              attributes: {time: 5, key: "", headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 6], returns: {settled: [1], records: []}}
      - call: [failures_after, t, g, 0, 1]
        returns:
          - record:
              topic: t
              partition: 0
              offset: 0
              payload: x
              attempt: 1
              delivery: 1
              attributes: {time: 5, key: "", headers: [{for: i, from: 0, to: 256, each: [[h, v$(i)]]}]}
            reason: ""
            member: m
            time: 6

  - id: long-lists-of-inspected-groups-and-members
    spec: [EX-29]
    why: inspect returns all groups and members, sorted
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {for: i, from: 256, to: 0, digits: 3, each: [{call: [join, t, g, m$(i)], returns: [0]}]}
      - {for: i, from: 255, to: 0, digits: 3, each: [{call: [join, t, g$(i), m], returns: [0]}]}
      - call: [inspect, t]
        returns:
          partitions: 1
          capacity: 1
          full: 0
          retained: 0
          sent: 0
          delayed: 0
          next_due: 0
          groups:
            - name: g
              order: partition
              members: [{for: i, from: 0, to: 256, digits: 3, each: [m$(i)]}]
              lag: 0
              in_flight: 0
              retrying: 0
              dead_letters: 0
              oldest: 0
              since: 0
              acknowledged: 0
              failed: 0
              reason: ""
              failed_at: 0
            - for: i
              from: 0
              to: 255
              digits: 3
              each:
                - name: g$(i)
                  order: partition
                  members: [m]
                  lag: 0
                  in_flight: 0
                  retrying: 0
                  dead_letters: 0
                  oldest: 0
                  since: 0
                  acknowledged: 0
                  failed: 0
                  reason: ""
                  failed_at: 0

  - id: long-list-of-oldest-offsets
    spec: [EX-48]
    why: history returns an offset for all 64 partitions
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join, t, g, m], returns: [{for: i, from: 0, to: 63, each: [$(i)]}]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [1, {for: i, from: 1, to: 63, each: [0]}], since: 0}}

  - id: long-list-of-groups-of-a-record
    spec: [EX-55]
    why: find returns all groups, sorted
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {for: i, from: 256, to: 0, digits: 3, each: [{call: [join, t, g$(i), m], returns: [0]}]}
      - {call: [find, t, x], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: [{for: i, from: 0, to: 256, digits: 3, each: [{name: g$(i), state: unknown, attempt: 0, reason: "", delivery: 0}]}]}}

  - id: long-list-of-inspected-oldest-offsets
    spec: [EX-29]
    why: the history of inspect has an offset for all 64 partitions
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [inspect, t], returns: {partitions: 64, capacity: 1, full: 0, retained: 0, sent: 0, delayed: 0, next_due: 0, groups: [], history: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [{for: i, from: 0, to: 63, each: [0]}], since: 0}}}
