# yaml-language-server: $schema=../../case.schema.json
# create with groups, or without a number of partitions.
system: event
cases:
  - id: create-with-groups-keeps-records-for-them
    spec: [EX-51, EB-14]
    why: a name may repeat; the broker is not from at, so the groups are ordered by partition
    new: [2]
    steps:
      - {call: [create_with, t, {partition_count: 2, groups: [h, g, h]}], returns: true}
      - {call: [groups, t], returns: [g, h]}
      - {call: [publish, t, 1, a], returns: 0}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 1, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 1, 0], returns: true}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [poll, t, h, m, 1], returns: [{topic: t, partition: 1, offset: 0, payload: a}]}

  - id: create-with-takes-1024-groups
    spec: [EX-51]
    why: a name that repeats counts each time
    new: [2]
    steps:
      - {call: [create_with, t, {groups: [{for: i, from: 0, to: 1024, each: [g]}]}], raises: invalid_argument}
      - {call: [create_with, t, {partition_count: 64, groups: [{for: i, from: 1, to: 1023, each: [g]}, last]}], returns: true}
      - {call: [groups, t], returns: [g, last]}

  - id: create-with-only-a-count
    spec: [EX-51]
    why: a count without groups gives the topic that many partitions
    new: [9]
    steps:
      - {call: [create_with, t, {partition_count: 3}], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
