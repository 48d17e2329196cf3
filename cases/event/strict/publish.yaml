# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: publish-invalid-to-a-full-partition-is-invalid
    spec: [EB-04, EB-21]
    why: arguments are validated even if there is no room
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [publish, t, 0, {repeat: x, times: 1025}], raises: invalid_argument}
      - {call: [publish, t, 1, b], raises: invalid_argument}
      - {call: [publish, t, 0, b], returns: -1}
