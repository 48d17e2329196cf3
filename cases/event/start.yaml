# yaml-language-server: $schema=../case.schema.json
# The start 0 is the oldest record, and 253402300800000 is the end.
system: event
cases:
  - id: start-at-the-oldest-record-a-time-or-the-end
    spec: [EX-45, EX-47, EX-48]
    why: a start stands for the first record with at least that time, to the millisecond
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [send, t, a, {time: 1700000000001, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [send, t, b, {time: 1700000000002, partition: 1}], returns: {partition: 1, offset: 1}}
      - {call: [send, t, c, {time: 253402300799999, partition: 1}], returns: {partition: 1, offset: 2}}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 1000, records: 3, bytes: 171, oldest: [0, 0]}}
      - {call: [seek_to, t, g, 0], returns: 3}
      - {call: [seek_to, t, g, 1700000000001], returns: 3}
      - {call: [seek_to, t, g, 1700000000002], returns: 2}
      - {call: [seek_to, t, g, 253402300799999], returns: 1}
      - {call: [seek_to, t, g, 253402300800000], returns: 0}
      - {call: [seek_to, t, g, 253402300800001], raises: invalid_argument}
      - {call: [create_group_at, t, h, 1700000000002], returns: true}
      - {call: [join, t, h, m], returns: [0, 1]}
      - {call: [poll, t, h, m, 2], returns: [{topic: t, partition: 1, offset: 1, payload: b}]}
      - {call: [create_group_at, t, k, 0, key], returns: true}
      - {call: [details, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}, {name: h, order: partition, in_flight: 1, retrying: 0, held_back: 0}, {name: k, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [delete_group, t, k], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 2, bytes: 114, oldest: [0, 1]}}
