# yaml-language-server: $schema=../../case.schema.json
# A record that keeps ending its worker.
system: event
cases:
  - id: file-names-a-record-that-three-connections-have-given-back
    spec: [CL-18, EX-56, EX-54]
    why: two connections are not enough, the record stays first, and reject needs no delivery
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, bad], [0, good]]], returns: [0, 1]}
      - {call: [consume, l1, t, g, [{ret: break}]], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [consume, l2, t, g, [{ret: break}]], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [pending, t, g, 9], returns: []}
      - {call: [consume, l3, t, g, [{ret: break}]], returns: null}
      - {call: [reopen, first], returns: null}
      - call: [problems]
        returns:
          - {kind: stuck, topic: t, group: g, text: {set: true}, advice: {set: true}, records: 1, reason: "", record: {record: {topic: t, partition: 0, offset: 0, payload: bad, attempt: 1, delivery: 0}, member: "", since: 0, rests_until: 0}}
          - {kind: no_members, topic: t, group: g, text: {set: true}, advice: {set: true}, records: 2, reason: "", record: null}
      - {call: [consume, l4, t, g, [{ret: break}]], returns: null}
      - {call: [handled, l4], returns: [[0, 0, bad, 1]]}
      - {call: [log, 1], returns: ["record keeps coming back without an attempt offset=0"]}
      - {call: [reject, t, g, 0, 0], returns: true}
      - {call: [consume, l5, t, g, [], {timeout: 1}], returns: null}
      - {call: [handled, l5], returns: [[0, 1, good, 1]]}

  - id: file-does-not-name-a-record-that-its-handlers-release
    spec: [CL-18]
    why: these workers outlive the record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l1, t, g, [{do: [[settle, release, 0]], ret: break}]], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [consume, l2, t, g, [{do: [[settle, release, 0]], ret: break}]], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [consume, l3, t, g, [{do: [[settle, release, 0]], ret: break}]], returns: null}
      - {call: [pending, t, g, 9], returns: []}
