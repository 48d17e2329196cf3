# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: reason-of-a-handler-and-its-log
    spec: [EX-30, SV-02, SV-12]
    why: the entry names the key and the id
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, key: ann, id: order-17}], returns: {partition: 0, offset: 0}}
      - {call: [serve, s, t, g, [{ret: throw}], {backoff: 3600000, order: key}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry key=ann id=order-17"]}
      - {call: [stop, s, null], returns: []}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 0, attributes: {time: 5, key: ann, headers: [], id: order-17}}, member: "", since: 0, rests_until: {set: true}, reason: {set: true}}]}
