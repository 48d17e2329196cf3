# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: max-payload-of-0-is-the-default
    spec: [EB-21, EB-01]
    why: 0 means 1,024 bytes in every language
    new: [3, {max_payload: 0}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, {repeat: x, times: 1025}], raises: invalid_argument}
      - {call: [publish, t, 0, {repeat: x, times: 1024}], returns: 0}

  - id: max-payload-of-1-byte-accepts-1-and-refuses-2
    spec: [EB-21, EB-01]
    why: the smallest limit is one byte
    new: [3, {max_payload: 1}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, xy], raises: invalid_argument}
      - {call: [publish, t, 0, "é"], raises: invalid_argument}
      - {call: [publish, t, 0, ""], returns: 1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: ""}]}

  - id: max-payload-of-1-mib-is-accepted
    spec: [EB-21, EB-01]
    why: the largest limit is 1 MiB, and such payloads come back complete
    new: [2, {max_payload: 1048576}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, t, 0, {repeat: x, times: 1048576}], returns: 0}
      - {call: [publish, t, 0, {repeat: "y", times: 1025}], returns: 1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: {repeat: x, times: 1048576}}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: {repeat: "y", times: 1025}}]}

  - id: max-payload-below-the-default-shuts-shorter-payloads-out
    spec: [EB-21, EB-01]
    why: a smaller limit must replace the default of 1,024 bytes
    new: [2, {max_payload: 10}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, {repeat: x, times: 1024}], raises: invalid_argument}
      - {call: [publish, t, 0, abcdefghijk], raises: invalid_argument}
      - {call: [publish, t, 0, abcdefghij], returns: 0}

  - id: max-payload-does-not-limit-identifiers
    spec: [EB-20, EB-01]
    why: the limit is only for payloads
    new: [2, {max_payload: 1}]
    steps:
      - {call: [create, orders, 2], returns: true}
      - {call: [join, orders, billing, member-1], returns: [0, 1]}
      - {call: [publish, orders, 1, ab], raises: invalid_argument}
      - {call: [publish, orders, 1, a], returns: 0}
      - {call: [poll, orders, billing, member-1, 1], returns: [{topic: orders, partition: 1, offset: 0, payload: a}]}
