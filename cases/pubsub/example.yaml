# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-example-of-the-description
    spec: [PS-01, PS-02, PS-04, PS-05, PS-06, PS-21]
    why: a message that fails with one subscription is offered again only to that subscription
    new: []
    steps:
      - {call: [create_topic, orders], returns: true}
      - {call: [subscribe, orders, billing, [{match: order-2, times: 1, ret: throw}]], returns: null}
      - {call: [subscribe, orders, email, []], returns: null}
      - {call: [offset, orders, billing], returns: 0}
      - {call: [offset, orders, email], returns: 0}
      - {call: [publish, orders, order-1], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, orders, billing], returns: [[0, order-1, 1]]}
      - {call: [calls_of, orders, email], returns: [[0, order-1, 1]]}
      - {call: [offset, orders, billing], returns: 1}
      - {call: [publish, orders, order-2], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [offset, orders, billing], returns: 1}
      - {call: [offset, orders, email], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, orders, billing], returns: [[0, order-1, 1], [1, order-2, 1], [1, order-2, 2]]}
      - {call: [calls_of, orders, email], returns: [[0, order-1, 1], [1, order-2, 1]]}
      - {call: [offset, orders, billing], returns: 2}
      - {call: [drain], returns: 0}

  - id: pubsub-example-that-leaves-in-the-middle
    spec: [PS-08]
    why: a handler can end its subscription during a drain
    new: []
    steps:
      - {call: [create_topic, orders], returns: true}
      - {call: [subscribe, orders, billing, [{match: order-1, do: [[unsubscribe, orders, billing]]}]], returns: null}
      - {call: [subscribe, orders, email, []], returns: null}
      - {call: [publish, orders, order-1], returns: 0}
      - {call: [publish, orders, order-2], returns: 1}
      - {call: [drain], returns: 3}
      - {call: [calls_of, orders, billing], returns: [[0, order-1, 1]]}
      - {call: [calls_of, orders, email], returns: [[0, order-1, 1], [1, order-2, 1]]}
      - {call: [offset, orders, billing], returns: -1}
      - {call: [unsubscribe, orders, billing], returns: false}

  - id: pubsub-example-of-a-replay
    spec: [PS-09, PS-02, PS-21]
    why: a new subscription gets older messages only after a seek
    new: []
    steps:
      - {call: [create_topic, orders], returns: true}
      - {call: [publish, orders, order-1], returns: 0}
      - {call: [publish, orders, order-2], returns: 1}
      - {call: [subscribe, orders, audit, []], returns: null}
      - {call: [drain], returns: 0}
      - {call: [seek, orders, audit, 0], returns: true}
      - {call: [drain], returns: 2}
      - {call: [calls_of, orders, audit], returns: [[0, order-1, 1], [1, order-2, 1]]}
