# Cases that pass on a correct broker, and are written in unusual ways.
system: event
cases:
  - id: pass-bytes-are-the-string-they-spell
    spec: [EB-16]
    why: a payload may be written as text or as bytes, and the keys of a record have no order
    new: [2, {max_payload: 4}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, {hex: c3a9}], returns: 0}
      - {call: [publish, t, 0, abcde], raises: invalid_argument}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{payload: é, offset: 0, partition: 0, topic: t}]}

  - id: pass-refused-constructor
    spec: [EB-01]
    why: the constructor must fail
    new: [0]
    new_raises: invalid_argument
