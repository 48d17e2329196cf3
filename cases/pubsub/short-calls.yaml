# yaml-language-server: $schema=../case.schema.json
# The adapter for Python reads a JSON object with json(), and uses the forms for asyncio in a case that has the
# topic awaited.
system: pubsub
cases:
  - id: pubsub-has-the-same-results-for-asyncio
    spec: [PS-01, PS-07, PS-08, PS-09, PS-17, PS-18]
    why: each operation has a form for asyncio, and publish has a short path of its own there
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, awaited, {retain: 2}], returns: true}
      - {call: [create_topic, awaited], returns: false}
      - {call: [subscribe, awaited, A, [{match: '{"n":1}', times: 1, ret: false}], {filter: {pass: ['{"n":1}', "é"]}, policy: drop}], returns: null}
      - {call: [publish, awaited, '{"n":1}'], returns: 0}
      - {call: [publish, awaited, "é"], returns: 1}
      - {call: [publish, absent, a], returns: -1}
      - {call: [publish, awaited, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [wait_idle], raises: timed_out}
      - {call: [drain], returns: 1}
      - {call: [wait_idle], returns: null}
      - {call: [offset, awaited, A], returns: 2}
      - {call: [dead_letters, awaited, A], returns: [{offset: 0, payload: '{"n":1}', attempts: 1}]}
      - {call: [redeliver, awaited, A], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [discard, awaited, A], returns: 0}
      - {call: [publish, awaited, c], returns: 2}
      - {call: [seek, awaited, A, 0], raises: invalid_argument}
      - {call: [seek, awaited, A, 1], returns: true}
      - {call: [status, awaited, A], returns: {subscribed: true, offset: 1, attempts: 0, lost: 0, disconnected: false}}
      - {call: [drain], returns: 1}
      - {call: [unsubscribe, awaited, A], returns: true}
      - {call: [unsubscribe, awaited, A], returns: false}
      - {call: [calls_of, awaited, A], returns: [[0, '{"n":1}', 1], [1, "é", 1], [0, '{"n":1}', 1], [1, "é", 1]]}

  - id: pubsub-drain-counts-a-long-turn
    spec: [PS-05]
    why: a binding may interrupt a turn after 1,024 messages, but the drain counts all
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, [{times: 1024, do: [[publish, t, x]]}]], returns: null}
      - {call: [publish, t, x], returns: 0}
      - {call: [drain], returns: 1025}
