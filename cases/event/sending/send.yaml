# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: send-adds-key-headers-and-time
    spec: [EX-15]
    needs: [send, next]
    why: workers need them to trace a record back to its sender
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, key: "é", headers: [[b, "1"], [a, ""], [b, "2"]]}], returns: {partition: 0, offset: 0}}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "é", headers: [[b, "1"], [a, ""], [b, "2"]]}}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}

  - id: send-without-options-has-only-a-time
    spec: [EX-15]
    needs: [send, next]
    why: a time of 0 is not a missing time, and an empty key is none
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, "", {time: 0, key: ""}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: "", attempt: 1, delivery: 1, attributes: {time: 0, key: "", headers: []}}]}}

  - id: send-and-poll
    spec: [EX-15, EB-16]
    needs: [send]
    why: a record of poll has four fields, and its payload does not include the attributes
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, key: k, headers: [[name, value]]}], returns: {partition: 0, offset: 0}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: send-keeps-attributes-of-dead-letters
    spec: [EX-15, EX-07, EX-08]
    needs: [send, next]
    why: a dead letter is delivered again as it was sent
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, key: k}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: []}}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: []}}]}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: []}}]}}

  - id: send-chooses-the-partition-of-the-key-like-kafka
    spec: [EX-16]
    needs: [send]
    why: programs that move to Kafka or back find a key in the same partition
    new: [5]
    steps:
      - {call: [create, t, 10], returns: true}
      - {call: [send, t, "", {time: 0, key: "21"}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, "", {time: 0, key: foobar}], returns: {partition: 6, offset: 0}}
      - {call: [send, t, "", {time: 0, key: foobar}], returns: {partition: 6, offset: 1}}
      - {call: [send, t, "", {time: 0, key: a-little-bit-long-string}], returns: {partition: 2, offset: 0}}
      - {call: [send, t, "", {time: 0, key: "é"}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, "", {time: 0, key: hello}], returns: {partition: 9, offset: 0}}
      - {call: [send, t, "", {time: 0, key: abc}], returns: {partition: 7, offset: 0}}
      - {call: [send, t, "", {time: 0, key: abc, partition: 9}], returns: {partition: 9, offset: 1}}

  - id: send-without-a-key-takes-turns
    spec: [EX-16]
    needs: [send]
    why: records without a key are spread over all partitions that have room
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send, t, a, {time: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 0, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [publish, t, 1, c], returns: 1}
      - {call: [send, t, d, {time: 0}], returns: {partition: 2, offset: 0}}
      - {call: [send, t, e, {time: 0}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, f, {time: 0}], returns: {partition: 2, offset: 1}}
      - {call: [send, t, g, {time: 0}], raises: full}

  - id: send-to-a-full-partition
    spec: [EX-17]
    needs: [send]
    why: an error cannot be overlooked like the -1 of publish, and nothing is published
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 0, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {time: 0, partition: 1}], raises: full}
      - {call: [send, t, c, {time: 0, partition: 1, timeout: 1}], raises: full}
      - {call: [poll, t, g, m, 2], returns: [{topic: t, partition: 1, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 1, 0], returns: true}
      - {call: [poll, t, g, m, 2], returns: []}
      - {call: [send, t, d, {time: 0, partition: 1}], returns: {partition: 1, offset: 1}}

  - id: send-limits-key-and-headers
    spec: [EX-15]
    needs: [send]
    why: the limit counts the payload, the key and the headers, in multiples of 8
    new: [9, {max_payload: 64}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, {repeat: x, times: 64}, {time: 0}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, {repeat: x, times: 56}, {time: 0, key: "12345678"}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, {repeat: x, times: 56}, {time: 0, key: "123456789"}], raises: invalid_argument}
      - {call: [send, t, {repeat: x, times: 57}, {time: 0, key: "1"}], raises: invalid_argument}
      - {call: [send, t, {repeat: x, times: 48}, {time: 0, headers: [["", ""]]}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, {repeat: x, times: 49}, {time: 0, headers: [["", ""]]}], raises: invalid_argument}
      - {call: [send, t, {repeat: x, times: 32}, {time: 0, headers: [[a, b]]}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, {repeat: x, times: 33}, {time: 0, headers: [[a, b]]}], raises: invalid_argument}
