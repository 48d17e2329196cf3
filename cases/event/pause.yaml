# yaml-language-server: $schema=../case.schema.json
system: event
cases:
  - id: pause-and-resume-say-whether-they-changed-the-group
    spec: [EX-42]
    why: a second pause or resume changes nothing, and other groups keep their state
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [create_group, t, h], returns: true}
      - {call: [is_paused, t, g], returns: false}
      - {call: [resume, t, g], returns: false}
      - {call: [pause, t, g], returns: true}
      - {call: [pause, t, g], returns: false}
      - {call: [is_paused, t, g], returns: true}
      - {call: [is_paused, t, h], returns: false}
      - {call: [resume, t, g], returns: true}
      - {call: [resume, t, g], returns: false}
      - {call: [is_paused, t, g], returns: false}
