# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-keeps-a-json-payload
    spec: [PS-07]
    why: a binding may have a method that parses such a payload
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, '{"n":1,"é":[true,null]}'], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, '{"n":1,"é":[true,null]}', 1]]}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: '{"n":1,"é":[true,null]}', attempts: 1}]}
