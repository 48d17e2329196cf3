# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: send-many-keeps-the-attributes-of-each-record
    spec: [EX-33, EX-15]
    why: each record has its own time, key and headers, and the records keep their order
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send_many, t, [{payload: a, time: 5, key: "é", headers: [[b, "1"], [a, ""], [b, "2"]]}, {payload: "", time: 0}, {payload: "c\0d", time: 253402300799999, key: "12345678k", headers: [["", "\0"]]}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 0, offset: 1}, {partition: 0, offset: 2}]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "é", headers: [[b, "1"], [a, ""], [b, "2"]]}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: "", attempt: 1, delivery: 2, attributes: {time: 0, key: "", headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 2, payload: "c\0d", attempt: 1, delivery: 3, attributes: {time: 253402300799999, key: "12345678k", headers: [["", "\0"]]}}]}}

  - id: send-many-chooses-partitions-like-send
    spec: [EX-33, EX-16]
    why: a partition comes before a key, and only the records without both take turns
    new: [8]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send_many, t, [{payload: a, time: 0, key: customer-7}, {payload: b, time: 0}, {payload: c, time: 0, key: customer-7, partition: 0}, {payload: d, time: 0, key: ""}, {payload: e, time: 0, partition: 3}, {payload: f, time: 0}], {timeout: 0}], returns: [{partition: 3, offset: 0}, {partition: 0, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 0}, {partition: 3, offset: 1}, {partition: 2, offset: 0}]}

  - id: send-many-shares-the-turn-with-send
    spec: [EX-33, EX-16]
    why: a batch begins where the last send has stopped, and the next send continues
    new: [8]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send, t, s, {time: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0}, {payload: x, time: 0}], {timeout: 0}], returns: [{partition: 1, offset: 0}, {partition: 2, offset: 0}, {partition: 0, offset: 1}]}
      - {call: [send, t, s, {time: 0}], returns: {partition: 1, offset: 1}}

  - id: send-many-skips-full-partitions
    spec: [EX-33, EX-16]
    why: records without a key skip a partition that is full, or that the batch has filled
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 1}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 0, offset: 1}, {partition: 1, offset: 0}]}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0}, {payload: x, time: 0}], {timeout: 0}], returns: [{partition: 1, offset: 1}, {partition: 2, offset: 0}, {partition: 2, offset: 1}]}

  - id: send-many-leaves-room-for-its-later-records
    spec: [EX-33]
    why: a record without a key does not take the place that a later record of the batch needs
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0, partition: 0}], {timeout: 0}], returns: [{partition: 1, offset: 0}, {partition: 0, offset: 0}]}

  - id: send-many-accepts-an-empty-batch
    spec: [EX-33, EB-03]
    why: an empty batch needs no room, but it needs the topic
    new: [1]
    steps:
      - {call: [send_many, t, [], {timeout: 0}], raises: invalid_argument}
      - {call: [create, t, 1], returns: true}
      - {call: [send_many, t, [], {timeout: 0}], returns: []}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [], {timeout: 60000}], returns: []}

  - id: send-many-publishes-nothing-if-one-partition-lacks-room
    spec: [EX-33, EB-04]
    why: a batch without room uses no offset and no turn
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 1}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0, partition: 2}, {payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 1}], {timeout: 0}], raises: full}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0, partition: 2}, {payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 1}], {timeout: 1}], raises: full}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0, partition: 2}, {payload: x, time: 0, partition: 1}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 2, offset: 0}, {partition: 1, offset: 1}]}

  - id: send-many-publishes-nothing-if-the-topic-lacks-room
    spec: [EX-33, EB-04]
    why: the records without a key need room, too
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 1}], {timeout: 0}], returns: [{partition: 1, offset: 0}]}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0}, {payload: x, time: 0}, {payload: x, time: 0, partition: 0}], {timeout: 0}], raises: full}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0}, {payload: x, time: 0, partition: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 1}, {partition: 0, offset: 1}]}

  - id: send-many-gets-the-room-of-acknowledged-records
    spec: [EX-33, EB-14]
    why: a batch that has failed as full fits after an acknowledgement
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1, attributes: {time: 0, key: "", headers: []}}]}}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 0}], {timeout: 0}], raises: full}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 0}], {timeout: 0}], returns: [{partition: 0, offset: 1}, {partition: 0, offset: 2}]}

  - id: send-many-refuses-more-than-a-partition-holds
    spec: [EX-33]
    why: a batch that can never fit a partition does not wait
    new: [2]
    steps:
      - {call: [create, t, 4], returns: true}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 1}], {timeout: 86400000}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, key: customer-7}, {payload: a, time: 0, key: customer-7}, {payload: x, time: 0, partition: 3}], {timeout: 86400000}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 1}], {timeout: 0}], returns: [{partition: 1, offset: 0}, {partition: 1, offset: 1}]}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 1}], {timeout: 0}], raises: invalid_argument}

  - id: send-many-refuses-more-than-the-topic-holds
    spec: [EX-33]
    why: a batch that can never fit the topic does not wait
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0}, {payload: x, time: 0, partition: 0}], {timeout: 86400000}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}]}

  - id: send-many-refuses-more-than-max-bytes
    spec: [EX-33, OP-03]
    why: the records before the last one must count less than max_bytes
    new: [8, {max_bytes: 114}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 0}], {timeout: 86400000}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: "", time: 0}, {payload: x, time: 0}, {payload: {repeat: x, times: 1000}, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 0, offset: 1}, {partition: 0, offset: 2}]}

  - id: send-many-may-exceed-max-bytes-once
    spec: [EX-33, OP-03]
    why: only the bytes that were stored before the batch count
    new: [8, {max_bytes: 114}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 0}], {timeout: 0}], returns: [{partition: 0, offset: 1}, {partition: 0, offset: 2}]}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}], {timeout: 0}], raises: full}

  - id: send-many-enters-empty-partitions-of-a-full-broker
    spec: [EX-33, OP-03]
    why: a handler can send a batch to empty partitions while the broker is full
    new: [8, {max_bytes: 114}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 0, offset: 1}]}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 0}], {timeout: 0}], raises: full}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 1}], {timeout: 0}], returns: [{partition: 1, offset: 0}, {partition: 1, offset: 1}]}
      - {call: [send_many, t, [{payload: x, time: 0}, {payload: x, time: 0}], {timeout: 0}], returns: [{partition: 2, offset: 0}, {partition: 2, offset: 1}]}
      - {call: [send_many, t, [{payload: x, time: 0}], {timeout: 0}], raises: full}

  - id: send-many-limits-each-record-to-max-payload
    spec: [EX-33, EX-15]
    why: the limit is for each record with its key and headers, not for the batch
    new: [4, {max_payload: 16}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send_many, t, [{payload: a, time: 0}, {payload: abcdefghi, time: 0, key: k}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: abcdefgh, time: 0, key: k}, {payload: {repeat: x, times: 16}, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 0, offset: 1}]}

  - id: send-many-takes-any-bytes-with-binary
    spec: [EX-33, OP-01]
    why: payloads, keys and the values of headers may have any bytes
    new: [4, {binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send_many, t, [{payload: {hex: ff00}, time: 0, key: {hex: c080}, headers: [[h, {hex: fe}]]}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 1, attributes: {time: 0, key: {hex: c080}, headers: [[h, {hex: fe}]]}}]}}

  - id: concurrent-send-many-does-not-mix
    spec: [EX-33, EB-15]
    why: batches and single records compete for room, and a batch gets all of its places or none
    new: [3]
    before:
      - {call: [create, t, 2], returns: true}
    threads:
      - [[publish, t, 0, p], [publish, t, 1, p]]
      - [[send_many, t, [{payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 0}], {timeout: 0}]]
      - [[send_many, t, [{payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 1}, {payload: x, time: 0, partition: 0}], {timeout: 0}]]
      - [[send_many, t, [{payload: x, time: 0}, {payload: x, time: 0}], {timeout: 0}]]
    rounds: 200
    check: linearizable

  - id: concurrent-send-many-is-seen-whole
    spec: [EX-33, EB-15]
    why: a poll returns all records of a batch or none
    new: [4]
    before:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [join, t, h, m], returns: [0, 1, 2]}
    threads:
      - [[send_many, t, [{payload: x, time: 0}, {payload: x, time: 0}, {payload: x, time: 0}], {timeout: 0}]]
      - [[poll, t, g, m, 64], [poll, t, g, m, 64], [poll, t, g, m, 64]]
      - [[poll, t, h, m, 64], [poll, t, h, m, 64]]
    rounds: 200
    check: linearizable

  - id: concurrent-send-many-waits-for-room
    spec: [EX-33, EX-17]
    why: the batch is published when the last of its partitions has room
    new: [1]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 1}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}]}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 0, offset: 0, payload: x}, {topic: t, partition: 1, offset: 0, payload: x}]}
    threads:
      - [[send_many, t, [{payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 1}], {timeout: 60000}]]
      - [[ack, t, g, m, 0, 0], [poll, t, g, m, 2]]
      - [[ack, t, g, m, 1, 0], [poll, t, g, m, 2]]
    rounds: 200
    check: linearizable

  - id: concurrent-send-many-ends-with-its-topic
    spec: [EX-33, EX-17, EX-10]
    why: a batch stops waiting when the topic is deleted
    new: [1]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [send_many, t, [{payload: x, time: 0, partition: 0}], {timeout: 0}], returns: [{partition: 0, offset: 0}]}
    threads:
      - [[send_many, t, [{payload: x, time: 0, partition: 0}, {payload: x, time: 0, partition: 1}], {timeout: 60000}]]
      - [[delete_topic, t]]
    rounds: 200
    check: linearizable
