# yaml-language-server: $schema=../../case.schema.json
# No send overtakes a record that is due. A not_before below 10^12 has passed, and one from 10^13 has not.
system: event
cases:
  - id: send-goes-behind-a-due-record
    spec: [EX-28]
    why: the refund must not overtake the charge, although no worker has asked for records
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, charge, {time: 5, key: ann, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, reminder, {time: 5, key: ann, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, refund, {time: 5, key: ann}], returns: {partition: 0, offset: 1}}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: charge}]}

  - id: each-kind-of-send-goes-behind-a-due-record
    spec: [EX-28, EX-40, EX-52]
    why: an id, latest, a timeout and a batch with or without a delayed record make no difference
    new: [99]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: x, latest: true}], returns: {partition: 0, offset: 3}}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, timeout: 60000}], returns: {partition: 0, offset: 5}}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send_many, t, [{payload: b, time: 5}, {payload: c, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: 7}, {partition: 0, offset: 8}]}
      - {call: [send_many, t, [{payload: a, time: 5, not_before: 100}, {payload: b, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 0, offset: 10}]}

  - id: send-goes-behind-a-record-whose-delay-was-ended
    spec: [EX-28, EX-53]
    why: end_delay makes the record due
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x, delay: 3600000}], returns: {partition: 0, offset: -2}}
      - {call: [end_delay, t, x], returns: true}
      - {call: [send, t, b, {time: 5}], returns: {partition: 0, offset: 1}}

  - id: only-a-new-record-of-the-partition-publishes-a-due-record
    spec: [EX-28, EX-35, EX-52]
    why: after a duplicate, a refusal, publish and a send to another partition, latest still replaces the record
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [send, t, a, {time: 5, partition: 0, id: z}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, old, {time: 5, partition: 0, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, a, {time: 5, partition: 0, id: z}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send_many, t, [{payload: b, time: 5, partition: 0}, {payload: c, time: 5, partition: 0}], {timeout: 0}], raises: full}
      - {call: [send, t, b, {time: 5, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, new, {time: 5, partition: 0, id: x, latest: true}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, partition: 1, not_before: 100}], returns: {partition: 1, offset: -2}}
      - {call: [publish, t, 1, d], returns: 1}

  - id: send-gives-its-room-to-a-due-record
    spec: [EX-28, EX-35]
    why: the partition has room for only one of them, so the new record is delayed until now, although the delays were full
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [publish, t, 0, first], returns: 0}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [send, t, d, {time: 5}], raises: full}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: first}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: a}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: b}]}
      - {call: [ack, t, g, m, 0, 2], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 3, payload: c}]}

  - id: batch-leaves-room-for-its-own-records
    spec: [EX-28, EX-33]
    why: due records take only the spare room, and then the room of one record each
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {for: i, from: 1, to: 2, each: [{call: [send, t, a, {time: 5, not_before: 100}], returns: {partition: 0, offset: -2}}]}
      - {call: [send_many, t, [{payload: b, time: 5}, {payload: c, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 0, offset: -2}]}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 3, retained: 3}], groups: []}}

  - id: send-queues-behind-many-due-records
    spec: [EX-28]
    why: a call publishes 256 of them, and one more for each of its own records; the later sends keep their order
    new: [1000]
    steps:
      - {call: [create, t, 1], returns: true}
      - call: [send_many, t, [{for: i, from: 1, to: 600, each: [{payload: due, time: 5, not_before: 100}]}], {timeout: 0}]
        returns: [{for: i, from: 1, to: 600, each: [{partition: 0, offset: -2}]}]
      - {call: [send, t, a, {time: 5}], returns: {partition: 0, offset: -2}}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 257, retained: 257}], groups: []}}
      - {call: [send_many, t, [{payload: b, time: 5}, {payload: c, time: 5}], {timeout: 0}], returns: [{partition: 0, offset: -2}, {partition: 0, offset: -2}]}
      - {call: [describe, t], returns: {partitions: [{earliest: 0, next: 515, retained: 515}], groups: []}}
      - {call: [send, t, d, {time: 5}], returns: {partition: 0, offset: 603}}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [seek, t, g, 0, 600], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 600, payload: a}]}
      - {call: [ack, t, g, m, 0, 600], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 601, payload: b}]}

  - id: past-not-before-does-not-overtake-a-queued-send
    spec: [EX-28]
    why: b was sent without a delay, so it stays ahead of c, as it would in the log
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, first], returns: 0}
      - {call: [send, t, a, {time: 5, key: ann, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, key: ann}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, c, {time: 5, key: ann, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [seek, t, g, 0, 2], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: b}]}
      - {call: [ack, t, g, m, 0, 2], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 3, payload: c}]}
