# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: problems-warn-before-max-bytes
    spec: [EX-58, EX-56]
    why: all topics count, the warning begins at 100 of 125 bytes, and full replaces it
    new: [9, {max_bytes: 125}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [publish, u, 0, c], returns: 0}
      - {call: [problems], returns: []}
      - {call: [seek, u, g, 0, 1], returns: true}
      - {call: [publish, u, 0, dd], returns: 1}
      - {call: [problems], returns: [{kind: nearly_full, topic: "", group: "", text: {set: true}, advice: {set: true}, records: 0, reason: "", record: null}]}
      - {call: [publish, u, 0, e], returns: 2}
      - {call: [problems], returns: [{kind: full, topic: t, group: "", text: {set: true}, advice: {set: true}, records: 2, reason: "", record: null}, {kind: full, topic: u, group: "", text: {set: true}, advice: {set: true}, records: 2, reason: "", record: null}]}
      - {call: [seek, u, g, 0, 3], returns: true}
      - {call: [problems], returns: []}

  - id: inspect-counts-the-bytes-of-its-topic
    spec: [EX-58]
    why: other topics and the history do not count, and the limit has 64 bits
    new: [9, {max_bytes: 5000000001}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, u, 0, a], returns: 0}
      - {call: [publish_many, t, [[0, bb], [0, ccc]]], returns: [0, 1]}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 2, sent: 2, delayed: 0, next_due: 0, groups: [], used_bytes: 69, broker_max_bytes: 5000000001}}
      - {call: [create_group, t, g], returns: true}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [], used_bytes: 35, broker_max_bytes: 5000000001}}

  - id: inspect-counts-no-bytes-without-a-limit
    spec: [EX-58]
    why: only a broker with max_bytes has to count
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 1, delayed: 0, next_due: 0, groups: [], used_bytes: 0, broker_max_bytes: 0}}
