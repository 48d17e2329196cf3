# yaml-language-server: $schema=../../case.schema.json
# A record with the payload x or z counts 33 bytes.
system: event
cases:
  - id: max-bytes-leaves-room-in-an-empty-partition
    spec: [OP-03, EX-16]
    why: otherwise a handler that sends to another topic would wait for its own acknowledgement
    new: [9, {max_bytes: 33}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [send, t, z, {time: 5}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, z, {time: 5}], raises: full}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, x], returns: 1}

  - id: max-bytes-fails-a-send
    spec: [OP-03, EX-16, EX-17]
    why: no partition has room, and the refused record takes no turn
    new: [9, {max_bytes: 66}]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [publish_many, t, [[0, x], [1, x]]], returns: [0, 0]}
      - {call: [send, t, z, {time: 5}], raises: full}
      - {call: [send, t, z, {time: 5, key: k, timeout: 1}], raises: full}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [send, t, z, {time: 5}], returns: {partition: 0, offset: 1}}

  - id: max-bytes-counts-attributes
    spec: [OP-03, EX-15]
    why: the record counts 33 + 24 + 8 for its key + 16 + 8 + 16 for its header
    new: [9, {max_bytes: 105}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, x, {time: 5, key: k, headers: [[name, "123456789"]]}], returns: {partition: 0, offset: 0}}
      - {call: [publish, t, 0, z], returns: -1}

  - id: max-bytes-counts-no-more-than-the-attributes
    spec: [OP-03, EX-15]
    why: the same record leaves one byte free
    new: [9, {max_bytes: 106}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, x, {time: 5, key: k, headers: [[name, "123456789"]]}], returns: {partition: 0, offset: 0}}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [publish, t, 0, z], returns: -1}

  - id: max-bytes-counts-a-send-without-key-and-headers
    spec: [OP-03, EX-15]
    why: its time is stored, so it counts 57 bytes
    new: [9, {max_bytes: 57}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, x, {time: 0}], returns: {partition: 0, offset: 0}}
      - {call: [publish, t, 0, z], returns: -1}

  - id: max-bytes-is-freed-of-the-attributes
    spec: [OP-03, EX-15]
    why: an ack frees all that the record has counted
    new: [9, {max_bytes: 34}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, x, {time: 5, key: k, headers: [[name, "123456789"]]}], returns: {partition: 0, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [publish, t, 0, x], returns: 2}
      - {call: [publish, t, 0, z], returns: -1}

  - id: max-bytes-counts-the-attributes-of-a-dead-letter
    spec: [OP-03, EX-15]
    why: a dead letter counts as much as its record
    new: [9, {max_bytes: 105}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, x, {time: 5, key: k, headers: [[name, "123456789"]]}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [[name, "123456789"]]}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [publish, t, 0, z], returns: -1}

  - id: concurrent-max-bytes-wakes-a-sender-with-an-ack
    spec: [OP-03, EX-17]
    why: the room comes from another topic
    new: [9, {max_bytes: 66}]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, x], returns: 0}
    threads:
      - [[send, u, z, {time: 5, timeout: 60000}]]
      - [[publish, t, 0, z], [ack, t, g, m, 0, 0]]
    rounds: 50
    check: linearizable

  - id: concurrent-max-bytes-wakes-a-sender-with-a-discard
    spec: [OP-03, EX-17]
    why: the room comes from a dead letter
    new: [9, {max_bytes: 33}]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [create, u, 1], returns: true}
    threads:
      - [[send, u, z, {time: 5, timeout: 60000}]]
      - [[publish, t, 0, z], [discard, t, g, [1]]]
    rounds: 50
    check: linearizable

  - id: concurrent-max-bytes-wakes-a-sender-with-a-deletion
    spec: [OP-03, EX-17]
    why: the topic that had the bytes is gone
    new: [9, {max_bytes: 66}]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, x], returns: 0}
    threads:
      - [[send, u, z, {time: 5, timeout: 60000}]]
      - [[publish, t, 0, z], [delete_topic, t]]
    rounds: 50
    check: linearizable
