# yaml-language-server: $schema=../../case.schema.json
# create with groups, or without a number of partitions.
system: event
cases:
  - id: create-with-no-number-makes-one-partition
    spec: [EX-51]
    why: a missing number fits every topic that exists
    new: [2]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 0, retained: 0}], groups: []}}
      - {call: [create, u, 3], returns: true}
      - {call: [create_with, u], returns: false}
      - {call: [create_with, u, {groups: [g]}], returns: false}
      - {call: [join, u, g, m], returns: [0, 1, 2]}
      - {call: [log, 0], returns: []}

  - id: create-with-adds-only-the-missing-groups
    spec: [EX-51, EB-07]
    why: the result is about the topic, and a group that exists keeps its order and its progress
    new: [2]
    steps:
      - {call: [create_with, t, {partition_count: 1, groups: []}], returns: true}
      - {call: [create_group, t, k, key], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [create_group, t, g], returns: true}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [seek, t, k, 0, 2], returns: true}
      - {call: [create_with, t, {partition_count: 1, groups: [k, h, g]}], returns: false}
      - {call: [progress, t, k], returns: {members: 0, partitions: [[2, 0, 0]]}}
      - {call: [progress, t, h], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - call: [inspect, t]
        returns:
          delayed: 0
          next_due: 0
          groups:
            - {name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}
            - {name: h, order: partition, in_flight: 0, retrying: 0, held_back: 0}
            - {name: k, order: key, in_flight: 0, retrying: 0, held_back: 0}

  - id: create-with-another-number-still-adds-groups
    spec: [EX-51]
    why: the topic keeps its partitions, and on a broker from at a group keeps the order partition
    new: [0, {at: ""}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [create_group, t, g, partition], returns: true}
      - {call: [create_with, t, {partition_count: 3, groups: [g, h]}], returns: false}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [groups, t], returns: [g, h]}

  - id: create-with-refuses-wrong-arguments
    spec: [EX-51, EB-04]
    why: a call that fails has created neither the topic nor its good groups
    new: [2]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [create_with, a/b], raises: invalid_argument}
      - {call: [create_with, a/b, {groups: [g]}], raises: invalid_argument}
      - {call: [create_with, t, {partition_count: -1, groups: [g]}], raises: invalid_argument}
      - {call: [create_with, t, {partition_count: 65, groups: [g]}], raises: invalid_argument}
      - {call: [create_with, t, {groups: [g, a/b]}], raises: invalid_argument}
      - {call: [create_with, t, {groups: [g, ""]}], raises: invalid_argument}
      - {call: [create_with, u, {groups: [g, a.b]}], raises: invalid_argument}
      - {call: [create_with, u, {partition_count: 65, groups: [g]}], raises: invalid_argument}
      - {call: [topics], returns: [u]}
      - {call: [groups, u], returns: []}
      - {call: [close], returns: null}
      - {call: [create_with, u], raises: closed}
