# yaml-language-server: $schema=../case.schema.json
system: message
cases:
  - id: message-keeps-a-json-payload
    spec: [MB-04, MB-10]
    why: a binding may have a method that parses such a payload
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, '{"n":1,"é":[true,null]}'], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: '{"n":1,"é":[true,null]}', attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: '{"n":1,"é":[true,null]}', attempts: 1}]}
