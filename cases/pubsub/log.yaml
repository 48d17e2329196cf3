# yaml-language-server: $schema=../case.schema.json
# What a failed attempt logs.
system: pubsub
cases:
  - id: pubsub-log-has-each-failed-attempt
    spec: [PS-20]
    why: a result of false and an exception are both logged; a confirmed message is not
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: bad, times: 1, ret: false}, {match: bad, ret: throw}]], returns: null}
      - {call: [publish, t, good], returns: 0}
      - {call: [publish, t, bad], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [drain], returns: 0}
      - call: [log, 2]
        returns:
          - "handler failed: retry topic=t subscription=A offset=1 attempt=1"
          - "handler failed: dead letter topic=t subscription=A offset=1 attempt=2"

  - id: pubsub-log-has-a-filter-that-throws
    spec: [PS-20]
    why: a filtered message is no failure, but an exception of the filter is
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {filter: {throw: [bad]}}], returns: null}
      - {call: [publish, t, other], returns: 0}
      - {call: [publish, t, bad], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [log, 1], returns: ["handler failed: dead letter offset=1"]}

  - id: pubsub-log-has-the-failures-of-a-lane
    spec: [PS-20]
    why: the broker's threads log like drain
    new: [{dispatcher: lanes, max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: throw}]], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [log, 1], returns: ["handler failed: dead letter subscription=A"]}

  - id: pubsub-log-has-the-failures-of-a-pool-at-close
    spec: [PS-20]
    why: the line is written when close returns, so a program that ends then does not lose it
    new: [{dispatcher: pool, max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [wait_idle], returns: null}
      - {call: [close], returns: null}
      - {call: [log, 0], returns: ["handler failed: dead letter subscription=A"]}

  - id: pubsub-log-has-ten-retries-of-a-subscription
    spec: [PS-20]
    why: the retries that are left out hide neither the dead letter nor another subscription
    new: [{max_attempts: 13}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {for: i, from: 1, to: 13, each: [{call: [drain], returns: 0}]}
      - {call: [subscribe, t, B, [{ret: false}]], returns: null}
      - {call: [publish, t, m], returns: 1}
      - {call: [drain], returns: 0}
      - call: [log, 12]
        returns:
          - {for: i, from: 1, to: 10, each: ["handler failed: retry subscription=A attempt=$(i)"]}
          - "handler failed: dead letter subscription=A attempt=13"
          - "handler failed: retry subscription=B attempt=1"

  - id: pubsub-log-has-ten-dead-letters-of-a-subscription
    spec: [PS-20]
    why: a handler that always fails must not flood the log
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {for: i, from: 0, to: 11, each: [{call: [publish, t, m], returns: $(i)}]}
      - {call: [drain], returns: 0}
      - {call: [log, 10], returns: [{for: i, from: 0, to: 9, each: ["handler failed: dead letter offset=$(i)"]}]}

  - id: pubsub-log-omits-a-failure-that-counts-no-attempt
    spec: [PS-20]
    why: after a seek or an unsubscribe, neither a retry nor a dead letter follows
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[seek, t, A, 1]], ret: false}]], returns: null}
      - {call: [subscribe, t, B, [{do: [[unsubscribe, t, B]], ret: false}]], returns: null}
      - {call: [subscribe, t, C, [{ret: false}]], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [log, 1], returns: ["handler failed: dead letter subscription=C"]}

  - id: pubsub-log-omits-a-retry-after-close
    spec: [PS-20]
    why: closing makes handlers fail, and no retry follows
    new: [{max_attempts: 3}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 1, ret: false}, {do: [[close]], ret: false}]], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [log, 1], returns: ["handler failed: retry attempt=1"]}

  - id: pubsub-log-has-a-dead-letter-after-close
    spec: [PS-20]
    why: the outcome of a running call still counts
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{do: [[close]], ret: false}]], returns: null}
      - {call: [publish, t, m], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [log, 1], returns: ["handler failed: dead letter attempt=1"]}
