# yaml-language-server: $schema=../case.schema.json
# One good call of each operation. The kit repeats this case for each parameter, with wrong calls in front of the
# good one: the broker must refuse them, and all other answers must stay the same. A new operation needs a step here.
system: pubsub
cases:
  - id: pubsub-wrong-arguments
    spec: [PS-16]
    needs: [redeliver, status, wait_idle]
    why: each operation accepts good arguments
    new: [{dispatcher: synchronous, max_attempts: 1, max_payload: 1024}]
    steps:
      - {call: [create_topic, t, {retain: 9}], returns: true}
      - {call: [subscribe, t, a, [{match: x, times: 1, ret: false}], {policy: drop}], returns: null}
      - {call: [subscribe, t, b, [], {group: g}], returns: null}
      - {call: [publish, t, x], returns: 0}
      - {call: [publish, t, "y"], returns: 1}
      - {call: [drain], returns: 3}
      - {call: [dead_letters, t, a], returns: [{offset: 0, payload: x, attempts: 1}]}
      - {call: [redeliver, t, a], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [seek, t, a, 1], returns: true}
      - {call: [offset, t, a], returns: 1}
      - {call: [status, t, a], returns: {subscribed: true, offset: 1, attempts: 0, lost: 0, disconnected: false}}
      - {call: [drain], returns: 1}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, a], returns: [[0, x, 1], [1, "y", 1], [0, x, 1], [1, "y", 1]]}
      - {call: [unsubscribe, t, a], returns: true}

  - id: pubsub-discard-wrong-arguments
    spec: [PS-16]
    why: discard accepts good arguments
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, a, [{ret: false}]], returns: null}
      - {call: [publish, t, x], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [discard, t, a], returns: 1}

  - id: pubsub-pool-wrong-arguments
    spec: [PS-16]
    why: only a pool accepts a number of workers
    new: [{dispatcher: pool, workers: 2, block_timeout: 1000}]
    steps:
      - {call: [drain], returns: 0}
