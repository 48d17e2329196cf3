system: message
cases:
  - id: pass-null-is-a-result
    spec: [MB-04]
    why: poll returns null at the end of the log, which differs from the payload "null"
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [publish, t, "null"], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: "null", attempt: 1}}
