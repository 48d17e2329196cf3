# yaml-language-server: $schema=../../case.schema.json
# Making delayed records due. A not_before below 10^12 has passed, and one from 10^13 has not.
system: event
cases:
  - id: end-delay-leaves-other-records
    spec: [EX-53]
    why: a record that is due keeps its place, and a key or an id of another topic does not count
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [send, t, b, {time: 5, id: z}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, id: w, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [end_delay, t, x], returns: false}
      - {call: [end_delay, t, z], returns: false}
      - {call: [end_delay, t, W], returns: false}
      - {call: [end_delay, u, w], returns: false}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: x}}, due: 100, sequence: 1}, {record: {topic: t, partition: 0, offset: -2, payload: c, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: w}}, due: 10000000000000, sequence: 2}]}
      - {call: [send, t, d, {time: 5, key: k, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [end_delay, t, k], returns: false}
      - {call: [end_delay, t, ""], raises: invalid_argument}
      - {call: [end_delay, t, {repeat: x, times: 257}], raises: invalid_argument}
      - {call: [end_delay, v, x], raises: invalid_argument}

  - id: end-delay-takes-the-next-sequence
    spec: [EX-53, EX-41]
    why: the numbers do not begin again for the only record, and it can still be cancelled
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x, delay: 3600000}], returns: {partition: 0, offset: -2}}
      - {call: [end_delay, t, x], returns: true}
      - {call: [send, t, b, {time: 5, id: z, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, x], returns: true}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: b, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: z}}, due: 10000000000000, sequence: 3}]}

  - id: end-delay-needs-no-room
    spec: [EX-53]
    why: the bytes stay the same
    new: [1, {max_bytes: 34}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [end_delay, t, x], returns: true}
      - {call: [send, t, b, {time: 5, not_before: 100}], raises: full}
      - {call: [cancel, t, x], returns: true}
      - {call: [send, t, a, {time: 5, id: x, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [end_delays, t], returns: 1}
      - {call: [next, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: x}}]}}

  - id: end-delays-keeps-the-order
    spec: [EX-53]
    why: it counts only the records that were not due, and leaves later records and other topics
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [end_delays, t], returns: 0}
      - {call: [send, t, d, {time: 5, not_before: 10000000000001}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: x, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, u, e, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [end_delays, t], returns: 3}
      - {call: [end_delays, t], returns: 0}
      - {call: [send, t, f, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [next, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: x}}, {topic: t, partition: 0, offset: 2, payload: c, attempt: 1, delivery: 3, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 0, offset: 3, payload: d, attempt: 1, delivery: 4, attributes: {time: 5, key: "", headers: []}}]}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: f, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 10000000000000, sequence: 8}]}
      - {call: [end_delays, u], returns: 1}
      - {call: [end_delays, v], raises: invalid_argument}

  - id: end-delays-in-all-partitions
    spec: [EX-53]
    why: each record stays in its partition
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [send, t, a, {time: 5, partition: 1, not_before: 10000000000000}], returns: {partition: 1, offset: -2}}
      - {call: [send, t, b, {time: 5, partition: 0, delay: 3600000}], returns: {partition: 0, offset: -2}}
      - {call: [end_delays, t], returns: 2}
      - {call: [next, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: []}}, {topic: t, partition: 1, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: []}}]}}

  - id: concurrent-end-delay-ends-the-wait-of-next
    spec: [EB-15, EX-53]
    why: only one of the calls makes the record due
    new: [9]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, id: x, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
    threads:
      - [[next, t, g, m, [], 1, 60000]]
      - [[end_delay, t, x]]
      - [[end_delays, t]]
    rounds: 30
    check: linearizable
