# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-new-without-options
    spec: [PS-05]
    why: the default dispatcher is synchronous
    new: []
    steps:
      - {call: [drain], returns: 0}
      - {call: [publish, t, a], returns: -1}
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [calls_of, t, A], returns: []}
      - {call: [drain], returns: 1}

  - id: pubsub-new-synchronous-by-name
    spec: [PS-11]
    why: the default dispatcher can also be named
    new: [{dispatcher: synchronous}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}

  - id: pubsub-new-max-attempts-2147483647-is-accepted
    spec: [PS-16, PS-07]
    why: the largest limit is valid
    new: [{max_attempts: 2147483647}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 5, ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 1}

  - id: pubsub-new-max-payload-0-is-the-default
    spec: [PS-16]
    why: 0 means 1 MiB in every language
    new: [{max_payload: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1048576}], returns: 0}

  - id: pubsub-payload-has-up-to-1-mib-by-default
    spec: [PS-01, PS-16]
    why: pub-sub does not have the event broker's limit of 1,024 bytes
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1048576}], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, {repeat: x, times: 1048576}, 1]]}

  - id: pubsub-new-max-payload-1-is-one-byte
    spec: [PS-16, PS-01]
    why: the smallest limit is one byte
    new: [{max_payload: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, ab], raises: invalid_argument}
      - {call: [publish, t, "é"], raises: invalid_argument}
      - {call: [publish, t, x], returns: 0}
      - {call: [publish, t, ""], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, x, 1], [1, "", 1]]}

  - id: pubsub-new-max-payload-below-the-default
    spec: [PS-16, PS-01]
    why: a smaller limit must replace the default of 1,024 bytes
    new: [{max_payload: 1023}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, {repeat: x, times: 1024}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1023}], returns: 0}

  - id: pubsub-new-max-payload-above-the-default
    spec: [PS-16, PS-01]
    why: a larger limit must replace the default of 1,024 bytes
    new: [{max_payload: 1025}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, {repeat: x, times: 1026}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1025}], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, {repeat: x, times: 1025}, 1]]}

  - id: pubsub-new-max-payload-1048576-is-one-mebibyte
    spec: [PS-16, PS-07]
    why: the largest limit is 1 MiB, and such payloads come back complete
    new: [{max_payload: 1048576, max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1048576}], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: [[0, {repeat: x, times: 1048576}, 1]]}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: {repeat: x, times: 1048576}, attempts: 1}]}

  - id: pubsub-new-dispatcher-in-another-case-is-refused
    spec: [PS-16, PS-11]
    why: the dispatcher is called pool, so Pool is invalid
    new: [{dispatcher: Pool}]
    new_raises: invalid_argument

  - id: pubsub-new-empty-dispatcher-is-refused
    spec: [PS-16, PS-11]
    why: an empty dispatcher is invalid and does not mean the default
    new: [{dispatcher: ""}]
    new_raises: invalid_argument

  - id: pubsub-new-workers-without-a-dispatcher-are-refused
    spec: [PS-11, PS-16]
    why: the option workers is invalid without the dispatcher pool
    new: [{workers: 2}]
    new_raises: invalid_argument

  - id: pubsub-new-workers-0-without-a-pool-are-accepted
    spec: [PS-11, PS-16]
    why: 0 workers are like a missing option, which every dispatcher accepts
    new: [{workers: 0}]
    steps:
      - {call: [create_topic, t], returns: true}

  - id: pubsub-new-workers-0-are-the-default-of-a-pool
    spec: [PS-11, PS-16]
    why: a pool of 0 workers has the default number
    new: [{dispatcher: pool, workers: 0}]
    steps:
      - {call: [create_topic, t], returns: true}

  - id: pubsub-new-workers-1024-are-accepted
    spec: [PS-11]
    why: the largest number of workers is valid
    new: [{dispatcher: pool, workers: 1024}]
    steps:
      - {call: [create_topic, t], returns: true}

  - id: pubsub-new-block-timeout-of-a-day-is-accepted
    spec: [PS-13, PS-16]
    why: 24 hours are the maximum
    new: [{block_timeout: 86400000}]
    steps:
      - {call: [create_topic, t], returns: true}

  - id: pubsub-new-block-timeout-0-is-accepted
    spec: [PS-13, PS-16]
    why: 0 means the default in every language
    new: [{block_timeout: 0}]
    steps:
      - {call: [create_topic, t], returns: true}

  - id: binary-allows-any-bytes-in-handlers
    spec: [OP-01]
    needs: [binary]
    why: images, protocol buffers and the like must come back unchanged
    new: [{binary: true, max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, s, [{match: {hex: ff00}, ret: false}]], returns: null}
      - {call: [publish, t, {hex: ff00}], returns: 0}
      - {call: [publish, t, {hex: "80"}], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, s], returns: [[0, {hex: ff00}, 1], [1, {hex: "80"}, 1]]}
      - {call: [dead_letters, t, s], returns: [{offset: 0, payload: {hex: ff00}, attempts: 1}]}

  - id: pubsub-has-the-names-of-kafka
    spec: [OP-02]
    why: a name may have dots and up to 249 bytes, without any option
    new: []
    steps:
      - {call: [create_topic, orders.created], returns: true}
      - {call: [create_topic, ...], returns: true}
      - {call: [create_topic, {repeat: t, times: 249}], returns: true}
      - {call: [create_topic, .], raises: invalid_argument}
      - {call: [create_topic, ..], raises: invalid_argument}
      - {call: [create_topic, {repeat: t, times: 250}], raises: invalid_argument}
      - {call: [subscribe, orders.created, {repeat: s, times: 250}, []], raises: invalid_argument}
      - {call: [subscribe, orders.created, s, [], {group: {repeat: g, times: 250}}], raises: invalid_argument}
      - {call: [subscribe, {repeat: t, times: 249}, user.mail, [], {group: {repeat: g, times: 249}}], returns: null}
      - {call: [publish, {repeat: t, times: 249}, b], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, {repeat: t, times: 249}, user.mail], returns: [[0, b, 1]]}
      - {call: [subscribe, orders.created, {repeat: s, times: 249}, [], {group: billing.eu}], returns: null}
      - {call: [publish, orders.created, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, orders.created, {repeat: s, times: 249}], returns: [[0, a, 1]]}
