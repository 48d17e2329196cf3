# yaml-language-server: $schema=../case.schema.json
# A record from publish with a payload of one byte counts 33 bytes.
system: event
cases:
  - id: retain-says-whether-it-changed-a-limit
    spec: [EX-44, EX-48]
    why: history returns the limits to the millisecond and the byte, and a new topic has none
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [history, t], returns: {duration: 0, max_bytes: 0, records: 0, bytes: 0, oldest: [0, 0]}}
      - {call: [retain, t, 0, 0], returns: false}
      - {call: [retain, t, 600001, 1000], returns: true}
      - {call: [retain, t, 600001, 1000], returns: false}
      - {call: [history, t], returns: {duration: 600001, max_bytes: 1000, records: 0, bytes: 0, oldest: [0, 0]}}
      - {call: [retain, t, 315360000000, 1000], returns: true}
      - {call: [retain, t, 315360000000, 9223372036854775807], returns: true}
      - {call: [history, t], returns: {duration: 315360000000, max_bytes: 9223372036854775807, records: 0, bytes: 0, oldest: [0, 0]}}
      - {call: [retain, t, 315360000001, 1000], raises: invalid_argument}
      - {call: [retain, t, 0, 0], returns: true}
