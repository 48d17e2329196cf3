# yaml-language-server: $schema=../case.schema.json
# Each path through a binding keeps every argument, and every field of a result.
system: pubsub
cases:
  - id: pubsub-filter-and-dead-letter-have-the-whole-message
    spec: [PS-19, PS-12]
    why: the handler throws for b, and the filter for the last message
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [subscribe, t, s, [{ret: throw}], {filter: {pass: [b], throw: ["é"]}}], returns: null}
      - {call: [publish, t, a], returns: 1}
      - {call: [publish, t, b], returns: 2}
      - {call: [publish, t, "é"], returns: 3}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [filter_calls, t, s], returns: [[1, a, 1], [2, b, 1], [2, b, 2], [3, "é", 1], [3, "é", 2]]}
      - {call: [dead_letters, t, s], returns: [{offset: 2, payload: b, attempts: 2}, {offset: 3, payload: "é", attempts: 2}]}
      - {call: [letter_errors, t, s], returns: [[t, the handler throws], [t, the filter throws]]}

  - id: pubsub-filter-and-dead-letter-have-the-whole-binary-message
    spec: [PS-19, PS-12, OP-01]
    why: the handler throws for b, and the filter for the last message
    new: [{max_attempts: 2, binary: true}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [subscribe, t, s, [{ret: throw}], {filter: {pass: [b], throw: [{hex: ff00}]}}], returns: null}
      - {call: [publish, t, a], returns: 1}
      - {call: [publish, t, b], returns: 2}
      - {call: [publish, t, {hex: ff00}], returns: 3}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [filter_calls, t, s], returns: [[1, a, 1], [2, b, 1], [2, b, 2], [3, {hex: ff00}, 1], [3, {hex: ff00}, 2]]}
      - {call: [dead_letters, t, s], returns: [{offset: 2, payload: b, attempts: 2}, {offset: 3, payload: {hex: ff00}, attempts: 2}]}
      - {call: [letter_errors, t, s], returns: [[t, the handler throws], [t, the filter throws]]}

  - id: pubsub-lanes-passes-on-the-whole-message
    spec: [PS-19, PS-11, OP-01]
    why: the broker's own threads may take another path than drain
    new: [{dispatcher: lanes, max_attempts: 1, binary: true}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, a], returns: 1}
      - {call: [subscribe, t, s, [{ret: throw}], {filter: {pass: [{hex: ff00}]}}], returns: null}
      - {call: [publish, t, a], returns: 2}
      - {call: [publish, t, {hex: ff00}], returns: 3}
      - {call: [wait_idle], returns: null}
      - {call: [filter_calls, t, s], returns: [[2, a, 1], [3, {hex: ff00}, 1]]}
      - {call: [calls_of, t, s], returns: [[3, {hex: ff00}, 1]]}
      - {call: [letter_errors, t, s], returns: [[t, the handler throws]]}

  - id: pubsub-pool-passes-on-the-whole-message
    spec: [PS-19, PS-11, OP-01]
    why: the broker's own threads may take another path than drain
    new: [{dispatcher: pool, max_attempts: 1, binary: true}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, a], returns: 1}
      - {call: [subscribe, t, s, [{ret: throw}], {filter: {pass: [{hex: ff00}]}}], returns: null}
      - {call: [publish, t, a], returns: 2}
      - {call: [publish, t, {hex: ff00}], returns: 3}
      - {call: [wait_idle], returns: null}
      - {call: [filter_calls, t, s], returns: [[2, a, 1], [3, {hex: ff00}, 1]]}
      - {call: [calls_of, t, s], returns: [[3, {hex: ff00}, 1]]}
      - {call: [letter_errors, t, s], returns: [[t, the handler throws]]}

  - id: pubsub-every-call-of-a-closed-broker-fails-as-closed
    spec: [PS-08]
    why: a closed broker is not mistaken for a wrong argument
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, s, []], returns: null}
      - {call: [close], returns: null}
      - {call: [create_topic, u], raises: closed}
      - {call: [subscribe, t, r, []], raises: closed}
      - {call: [unsubscribe, t, s], raises: closed}
      - {call: [publish, t, a], raises: closed}
      - {call: [drain], raises: closed}
      - {call: [wait_idle], raises: closed}
      - {call: [seek, t, s, 0], raises: closed}
      - {call: [offset, t, s], raises: closed}
      - {call: [dead_letters, t, s], raises: closed}
      - {call: [redeliver, t, s], raises: closed}
      - {call: [discard, t, s], raises: closed}
      - {call: [status, t, s], raises: closed}
      - {call: [close], returns: null}

  - id: pubsub-block-timeout-is-not-over-too-early
    spec: [PS-13]
    why: room comes after the back-off of 100 ms
    new: [{dispatcher: lanes, block_timeout: 8000}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, s, [{times: 1, ret: false}], {policy: block}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, s], returns: [[0, a, 1], [0, a, 2], [1, b, 1]]}
