# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: topics-and-groups-are-sorted
    spec: [EX-11]
    why: names are sorted by their bytes, and a group without members still exists
    needs: [describe]
    new: [1]
    steps:
      - {call: [topics], returns: []}
      - {call: [create, t, 1], returns: true}
      - {call: [create, T, 1], returns: true}
      - {call: [create, _, 1], returns: true}
      - {call: [topics], returns: [T, _, t]}
      - {call: [groups, t], returns: []}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [join, t, G, a], returns: [0]}
      - {call: [join, T, h, a], returns: [0]}
      - {call: [leave, t, g, a], returns: true}
      - {call: [groups, t], returns: [G, g]}

  - id: describe-counts-records
    spec: [EX-11]
    why: each partition has its own offsets, and an empty one begins with the next record
    needs: [describe]
    new: [3]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 0, retained: 0}, {earliest: 0, next: 0, retained: 0}, {earliest: 0, next: 0, retained: 0}], groups: []}}
      - {call: [join, t, g, a], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [publish, t, 0, w], returns: 2}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [poll, t, g, a, 64], returns: [{topic: t, partition: 0, offset: 0, payload: x}, {topic: t, partition: 1, offset: 0, payload: x}]}
      - {call: [ack, t, g, a, 0, 0], returns: true}
      - {call: [ack, t, g, a, 1, 0], returns: true}
      - {call: [describe, t], returns: {partitions: [{earliest: 1, next: 3, retained: 2}, {earliest: 1, next: 1, retained: 0}, {earliest: 0, next: 0, retained: 0}], groups: [{name: g, members: [a], partitions: [{owner: a, committed: 1, lag: 2, attempts: 0, dead_letters: 0, in_flight: false, since: 0}, {owner: a, committed: 1, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}, {owner: a, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}]}}

  - id: describe-shows-owners
    spec: [EX-11]
    why: members and groups are sorted, and a partition of a group without members has no owner
    needs: [describe]
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, h, a], returns: [0, 1]}
      - {call: [leave, t, h, a], returns: true}
      - {call: [join, t, g, b], returns: [0, 1]}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 0, retained: 0}, {earliest: 0, next: 0, retained: 0}], groups: [{name: g, members: [a, b], partitions: [{owner: a, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}, {owner: b, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}, {name: h, members: [], partitions: [{owner: null, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}, {owner: null, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}]}]}}

  - id: describe-shows-deliveries
    spec: [EX-11, EX-05]
    why: a record that is stuck is found by its attempts and by the time of its delivery, which poll does not know
    needs: [describe, next]
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [next_at, t, g, a, [], 1, 70], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[0, 1, retry, 0]], 0, 80], returns: {settled: [1], records: []}}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [next_at, t, g, a, [], 1, 90], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 2, retained: 2}, {earliest: 0, next: 1, retained: 1}], groups: [{name: g, members: [a], partitions: [{owner: a, committed: 0, lag: 2, attempts: 1, dead_letters: 0, in_flight: true, since: 0}, {owner: a, committed: 0, lag: 1, attempts: 0, dead_letters: 0, in_flight: true, since: 90}]}]}}

  - id: describe-counts-dead-letters
    spec: [EX-11, EX-08]
    why: the lag has the letters that are offered again, and not those in the list
    needs: [describe, next]
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 1}
      - {call: [publish, t, 1, w], returns: 2}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, a, [[1, 1, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 1, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[1, 2, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 0, retained: 0}, {earliest: 2, next: 3, retained: 1}], groups: [{name: g, members: [a], partitions: [{owner: a, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}, {owner: a, committed: 2, lag: 2, attempts: 0, dead_letters: 1, in_flight: false, since: 0}]}]}}
      - {call: [next_at, t, g, a, [], 1, 60], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 0, retained: 0}, {earliest: 2, next: 3, retained: 1}], groups: [{name: g, members: [a], partitions: [{owner: a, committed: 0, lag: 0, attempts: 0, dead_letters: 0, in_flight: false, since: 0}, {owner: a, committed: 2, lag: 2, attempts: 0, dead_letters: 1, in_flight: true, since: 60}]}]}}
