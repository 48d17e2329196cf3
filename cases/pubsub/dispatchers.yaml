# yaml-language-server: $schema=../case.schema.json
# The model offers a message that fails only 5 times.
system: pubsub
cases:
  - id: pubsub-lanes-deliver
    spec: [PS-11, PS-03, PS-18]
    why: each subscription gets every message in order, and a failed one again
    needs: [wait_idle]
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, times: 1, ret: false}]], returns: null}
      - {call: [subscribe, t, B, [{match: a, times: 2, ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [1, b, 2]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [0, a, 2], [0, a, 3], [1, b, 1]]}

  - id: pubsub-pool-delivers
    spec: [PS-11, PS-07, PS-12, PS-18]
    why: each subscription gets every message in order, until its last attempt fails
    needs: [wait_idle]
    new: [{dispatcher: pool, workers: 2, max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, ret: false}]], returns: null}
      - {call: [subscribe, t, B, [], {filter: {pass: [a, c]}}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [1, b, 2], [2, c, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [2, c, 1]]}

  - id: pubsub-pool-delivers-to-a-group-in-turn
    spec: [PS-11, PS-14, PS-18]
    why: each message goes to one member, and a failed one to the next
    needs: [wait_idle]
    new: [{dispatcher: pool}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{match: b, ret: false}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [wait_idle], returns: null}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 2]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1], [2, c, 1]]}

  - id: pubsub-lanes-answer-as-ever
    spec: [PS-11, PS-01, PS-16]
    why: topics, offsets and results do not depend on the dispatcher
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, t], returns: false}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, a], returns: -1}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [subscribe, t, A, []], raises: invalid_argument}
      - {call: [subscribe, u, A, []], raises: invalid_argument}
      - {call: [offset, t, A], returns: 1}
      - {call: [seek, t, A, 2], raises: invalid_argument}
      - {call: [seek, t, B, 0], returns: false}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [unsubscribe, t, A], returns: false}
      - {call: [offset, t, A], returns: -1}
      - {call: [publish, t, b], returns: 1}

  - id: pubsub-lanes-drain-is-0
    spec: [PS-11]
    why: drain does not wait for the workers
    new: [{dispatcher: lanes}]
    steps:
      - {call: [drain], returns: 0}
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}

  - id: pubsub-pool-drain-is-0
    spec: [PS-11]
    why: drain does not wait for the workers
    new: [{dispatcher: pool, workers: 1}]
    steps:
      - {call: [drain], returns: 0}
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}

  - id: pubsub-pool-of-several-workers
    spec: [PS-11]
    why: the option workers can be used together with other options
    new: [{dispatcher: pool, workers: 3, max_attempts: 2, max_payload: 16}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, {repeat: x, times: 17}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 16}], returns: 0}

  - id: pubsub-lanes-accept-the-policy-block
    spec: [PS-13, PS-11]
    why: with lanes, the policy block is valid, also in a group or with a filter
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: block}], returns: null}
      - {call: [subscribe, t, B, [], {policy: block, group: g}], returns: null}
      - {call: [subscribe, t, C, [], {policy: block, filter: {pass: [a]}}], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [unsubscribe, t, B], returns: true}
      - {call: [unsubscribe, t, C], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}

  - id: pubsub-block-publisher-times-out
    spec: [PS-13, PS-11]
    why: a publish that times out must not append the message or use an offset
    new: [{dispatcher: lanes, max_attempts: 0, block_timeout: 50}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {policy: block}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], raises: timed_out}
      - {call: [offset, t, A], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, b], returns: 1}

  - id: pubsub-block-does-not-hold-up-for-other-policies
    spec: [PS-13]
    why: a publisher only waits for subscriptions with the policy block
    new: [{dispatcher: pool, workers: 1, max_attempts: 0}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [subscribe, t, B, [{ret: false}], {policy: keep}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}

  - id: pubsub-block-group-without-members-holds-up-nobody
    spec: [PS-14, PS-13]
    why: a publisher must not wait for a group without members
    new: [{dispatcher: lanes}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: block, group: g}], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}

  - id: pubsub-block-does-not-hold-up-while-there-is-room
    spec: [PS-13]
    why: a publisher only waits if the topic would lose a message
    new: [{dispatcher: lanes, max_attempts: 0, block_timeout: 50}]
    steps:
      - {call: [create_topic, t, {retain: 3}], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {policy: block}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], raises: timed_out}
      - {call: [seek, t, A, 1], returns: true}
      - {call: [publish, t, d], returns: 3}

  - id: pubsub-block-on-a-topic-that-keeps-all
    spec: [PS-13]
    why: a topic without retain loses no messages, so publishers never wait
    new: [{dispatcher: pool, max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {policy: block}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}

  - id: pubsub-drop-and-disconnect-let-publishers-pass
    spec: [PS-13]
    why: the handlers never confirm a message, and the topic keeps only one
    new: [{dispatcher: lanes, max_attempts: 0}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {policy: drop}], returns: null}
      - {call: [subscribe, t, B, [{ret: false}], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
