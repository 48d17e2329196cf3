# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-group-gives-each-message-to-one-member
    spec: [PS-14]
    why: members take turns in the order in which they subscribed
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [2, c, 1]]}
      - {call: [calls_of, t, A], returns: [[1, b, 1], [3, d, 1]]}

  - id: pubsub-group-of-three-takes-turns
    spec: [PS-14]
    why: after the last member comes the first
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [publish, t, e], returns: 4}
      - {call: [publish, t, f], returns: 5}
      - {call: [publish, t, g], returns: 6}
      - {call: [drain], returns: 7}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [3, d, 1], [6, g, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1], [4, e, 1]]}
      - {call: [calls_of, t, C], returns: [[2, c, 1], [5, f, 1]]}

  - id: pubsub-group-goes-on-taking-turns-in-the-next-drain
    spec: [PS-14]
    why: the next drain continues with the next member
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-group-starts-at-the-end
    spec: [PS-14, PS-02]
    why: a new group only gets new messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, old], returns: 0}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [offset, t, A], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [publish, t, new], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[1, new, 1]]}

  - id: pubsub-group-is-joined-where-it-is
    spec: [PS-14]
    why: a new member continues at the position of the group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, old], returns: 0}
      - {call: [subscribe, t, A, [{match: b, ret: false}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 1}
      - {call: [publish, t, b], returns: 2}
      - {call: [publish, t, c], returns: 3}
      - {call: [drain], returns: 1}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [offset, t, B], returns: 2}
      - {call: [offset, t, A], returns: 2}

  - id: pubsub-group-member-who-joins-does-not-take-the-turn
    spec: [PS-14]
    why: a new member goes to the end of the order
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[2, c, 1]]}

  - id: pubsub-group-shares-its-place
    spec: [PS-14, PS-04]
    why: all members have the same position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: []}
      - {call: [offset, t, A], returns: 1}
      - {call: [offset, t, B], returns: 1}

  - id: pubsub-group-failure-ends-its-turn-and-the-next-member-tries
    spec: [PS-14, PS-06]
    why: the next member gets the failed message in the next drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, ret: false}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: []}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 2]]}

  - id: pubsub-group-shares-its-tries
    spec: [PS-14, PS-07]
    why: failures of all members count together
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{ret: throw}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}]}
      - {call: [dead_letters, t, B], returns: [{offset: 0, payload: a, attempts: 2}]}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 2]]}

  - id: pubsub-group-parks-and-rotates-in-one-turn
    spec: [PS-14, PS-07]
    why: after a dead letter, the next member gets the next message
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}
      - {call: [dead_letters, t, B], returns: [{offset: 0, payload: a, attempts: 1}, {offset: 2, payload: c, attempts: 1}]}

  - id: pubsub-group-is-sought-by-any-member
    spec: [PS-14, PS-09]
    why: a seek with the name of any member moves the whole group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [seek, t, B, 0], returns: true}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1], [1, b, 1]]}

  - id: pubsub-group-seek-forgets-the-tries-of-all
    spec: [PS-14, PS-09]
    why: a seek resets the failed attempts of the group
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{ret: false}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [seek, t, B, 0], returns: true}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}]}

  - id: pubsub-group-seek-under-the-name-of-another-member-prevails
    spec: [PS-14, PS-09]
    why: a handler can move its group by a seek with the name of another member
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, times: 1, do: [[seek, t, B, 2]]}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[2, c, 1]]}

  - id: pubsub-group-and-single-subscriptions-each-get-every-message
    spec: [PS-14, PS-05]
    why: a group gets every message once, like a subscription
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, S, []], returns: null}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, S], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-groups-of-a-topic-are-independent
    spec: [PS-14]
    why: each group has its own position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{times: 1, ret: false}], {group: h}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [subscribe, t, D, [], {group: h}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [offset, t, A], returns: 2}
      - {call: [offset, t, B], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, C], returns: [[1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, D], returns: [[0, a, 2]]}

  - id: pubsub-group-of-the-same-name-on-two-topics
    spec: [PS-14]
    why: a group belongs to one topic
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, u, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, b], returns: 0}
      - {call: [publish, u, c], returns: 1}
      - {call: [drain], returns: 3}
      - {call: [offset, t, A], returns: 1}
      - {call: [offset, u, B], returns: 2}

  - id: pubsub-group-names-are-exact
    spec: [PS-14]
    why: g and G are two groups
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: G}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}

  - id: pubsub-group-and-subscription-of-one-name
    spec: [PS-14, PS-02]
    why: a group and a subscription can have the same name
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [offset, t, g], returns: -1}
      - {call: [unsubscribe, t, g], returns: false}
      - {call: [seek, t, g, 0], returns: false}
      - {call: [subscribe, t, g, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: 1}
      - {call: [offset, t, g], returns: 0}
      - {call: [unsubscribe, t, g], returns: true}
      - {call: [offset, t, A], returns: 1}

  - id: pubsub-group-member-of-its-own-name
    spec: [PS-14]
    why: a member can have the name of its group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, g, [], {group: g}], returns: null}
      - {call: [subscribe, t, h, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [unsubscribe, t, g], returns: true}
      - {call: [offset, t, h], returns: 2}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, g], returns: [[0, a, 1]]}
      - {call: [calls_of, t, h], returns: [[1, b, 1], [2, c, 1]]}

  - id: pubsub-group-member-name-in-use-is-invalid
    spec: [PS-14, PS-02]
    why: a name can be used once in a topic, whatever the group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, A, [], {group: g}], raises: invalid_argument}
      - {call: [subscribe, t, A, [], {group: h}], raises: invalid_argument}
      - {call: [subscribe, t, A, []], raises: invalid_argument}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-group-with-another-policy-is-invalid
    spec: [PS-14, PS-13, PS-16]
    why: all members have the same policy
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {group: g, policy: drop}], returns: null}
      - {call: [subscribe, t, B, [], {group: g, policy: disconnect}], raises: invalid_argument}
      - {call: [offset, t, B], returns: -1}
      - {call: [subscribe, t, B, [], {group: g, policy: drop}], returns: null}
      - {call: [subscribe, t, C, [], {group: h, policy: disconnect}], returns: null}
      - {call: [subscribe, t, D, [], {group: h}], raises: invalid_argument}
      - {call: [subscribe, t, D, [], {group: h, policy: drop}], raises: invalid_argument}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}
      - {call: [calls_of, t, C], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-group-that-one-leaves
    spec: [PS-14, PS-08]
    why: the other members get all messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [unsubscribe, t, B], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}
      - {call: [calls_of, t, B], returns: []}
      - {call: [calls_of, t, C], returns: [[1, b, 1]]}
      - {call: [offset, t, B], returns: -1}

  - id: pubsub-group-left-by-the-one-whose-turn-it-is
    spec: [PS-14]
    why: if the member whose turn it is leaves, the member after it gets the turn
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [unsubscribe, t, B], returns: true}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}
      - {call: [calls_of, t, C], returns: [[1, b, 1]]}

  - id: pubsub-group-left-by-one-before-the-turn
    spec: [PS-14]
    why: if another member leaves, the turn stays with the same member
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}
      - {call: [calls_of, t, C], returns: [[2, c, 1]]}

  - id: pubsub-group-left-by-a-member-in-its-own-call
    spec: [PS-14, PS-08]
    why: if a member leaves in its own handler, its confirmation counts and the next member gets the turn
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A]]}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1], [3, d, 1]]}
      - {call: [calls_of, t, C], returns: [[2, c, 1]]}

  - id: pubsub-group-left-by-a-member-in-its-own-call-that-fails
    spec: [PS-14, PS-08, PS-07]
    why: if a member leaves in its own handler and fails, the failure counts for the group
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A]], ret: throw}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{match: a, ret: false}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, B], returns: []}
      - {call: [offset, t, B], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: [[0, a, 2], [1, b, 1]]}
      - {call: [dead_letters, t, B], returns: [{offset: 0, payload: a, attempts: 2}]}

  - id: pubsub-group-member-ends-another-in-its-call
    spec: [PS-14, PS-08]
    why: a member that was removed gets no messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, B]]}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}
      - {call: [calls_of, t, B], returns: []}
      - {call: [calls_of, t, C], returns: [[1, b, 1]]}

  - id: pubsub-group-member-ends-an-earlier-one-in-its-call
    spec: [PS-14, PS-08]
    why: if a handler removes an earlier member, the turn still goes to the member after the caller
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{match: b, do: [[unsubscribe, t, A]]}], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1], [3, d, 1]]}
      - {call: [calls_of, t, C], returns: [[2, c, 1]]}

  - id: pubsub-group-left-by-its-last-member-in-its-call
    spec: [PS-14, PS-08]
    why: if the only member leaves in its own handler, its confirmation still moves the group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A]]}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [offset, t, B], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-group-left-by-its-last-member-in-its-call-that-parks
    spec: [PS-14, PS-07]
    why: if the only member leaves in its own handler and fails, the group keeps the dead letter
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A]], ret: false}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [dead_letters, t, B], returns: [{offset: 0, payload: a, attempts: 1}]}
      - {call: [offset, t, B], returns: 1}

  - id: pubsub-group-outlives-its-last-member
    spec: [PS-14]
    why: a group without members keeps its position
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [publish, t, c], returns: 2}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [offset, t, B], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, B], returns: [[1, b, 1], [2, c, 1]]}

  - id: pubsub-group-outlives-its-last-member-with-tries-and-dead-letters
    spec: [PS-14, PS-07]
    why: a group without members keeps its failed attempts and dead letters
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [offset, t, A], returns: -1}
      - {call: [subscribe, t, A, [{ret: false}], {group: g}], returns: null}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}]}
      - {call: [offset, t, A], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 2}, {offset: 1, payload: b, attempts: 2}]}

  - id: pubsub-group-without-members-cannot-be-asked
    spec: [PS-14, PS-16]
    why: operations take the name of a member, not of a group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [offset, t, A], returns: -1}
      - {call: [seek, t, A, 0], returns: false}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [offset, t, B], returns: 0}
      - {call: [drain], returns: 2}

  - id: pubsub-group-stands-at-its-first-member
    spec: [PS-14, PS-05]
    why: a drain serves a group when it reaches the first member
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, trace], returns: true}
      - {call: [subscribe, t, S1, [{do: [[publish, trace, S1]]}]], returns: null}
      - {call: [subscribe, t, A, [{do: [[publish, trace, A]]}], {group: g}], returns: null}
      - {call: [subscribe, t, S2, [{do: [[publish, trace, S2]]}]], returns: null}
      - {call: [subscribe, t, B, [{do: [[publish, trace, B]]}], {group: g}], returns: null}
      - {call: [subscribe, trace, log, []], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 12}
      - {call: [calls_of, trace, log], returns: [[0, S1, 1], [1, S1, 1], [2, A, 1], [3, B, 1], [4, S2, 1], [5, S2, 1]]}

  - id: pubsub-group-stands-at-who-is-its-first-member-now
    spec: [PS-14, PS-05]
    why: after the first member has left, the place of the next one counts
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, trace], returns: true}
      - {call: [subscribe, t, A, [{do: [[publish, trace, A]]}], {group: g}], returns: null}
      - {call: [subscribe, t, S, [{do: [[publish, trace, S]]}]], returns: null}
      - {call: [subscribe, t, B, [{do: [[publish, trace, B]]}], {group: g}], returns: null}
      - {call: [subscribe, trace, log, []], returns: null}
      - {call: [publish, t, m0], returns: 0}
      - {call: [drain], returns: 4}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, m1], returns: 1}
      - {call: [drain], returns: 4}
      - {call: [subscribe, t, A, [{do: [[publish, trace, A]]}], {group: g}], returns: null}
      - {call: [publish, t, m2], returns: 2}
      - {call: [publish, t, m3], returns: 3}
      - {call: [drain], returns: 8}
      - {call: [calls_of, trace, log], returns: [[0, A, 1], [1, S, 1], [2, S, 1], [3, B, 1], [4, S, 1], [5, S, 1], [6, B, 1], [7, A, 1]]}

  - id: pubsub-group-joined-in-a-call-of-its-own
    spec: [PS-14, PS-05]
    why: a new member takes part in the running drain, because the drain is serving the group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[subscribe, t, B, [], {group: g}]]}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-group-joined-before-the-drain-comes-to-it
    spec: [PS-14, PS-05]
    why: a new member takes part if the drain has not reached the group yet
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, S, [{match: a, do: [[subscribe, t, B, [], {group: g}]]}]], returns: null}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-group-begun-in-a-call-is-not-in-this-drain
    spec: [PS-14, PS-05]
    why: a new group is served by the next drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, S, [{match: a, do: [[subscribe, t, A, [], {group: g}], [publish, t, b]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: []}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[1, b, 1]]}

  - id: pubsub-group-without-members-joined-in-a-call-is-not-in-this-drain
    spec: [PS-14, PS-05]
    why: a group that had no members when the drain reached the topic is served by the next drain
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, S, [{match: a, do: [[subscribe, t, B, [], {group: g}]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: []}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}

  - id: pubsub-group-whose-only-member-is-replaced-before-the-drain-comes-to-it
    spec: [PS-14, PS-05]
    why: if a handler replaces the only member of a later group, the same drain serves the new member
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, S, [{match: a, do: [[unsubscribe, t, A], [subscribe, t, B, [], {group: g}]]}]], returns: null}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: []}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}

  - id: pubsub-group-left-by-all-before-the-drain-comes-to-it
    spec: [PS-14, PS-08]
    why: a drain skips a group without members
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, S, [{match: a, do: [[unsubscribe, t, A], [unsubscribe, t, B]]}]], returns: null}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: []}
      - {call: [calls_of, t, B], returns: []}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, C], returns: [[0, a, 1]]}

  - id: pubsub-group-has-one-call-at-a-time
    spec: [PS-14, PS-10]
    why: a drain inside a handler skips the handler's group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, trace], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[drain], [publish, trace, A]]}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{do: [[publish, trace, B]]}], {group: g}], returns: null}
      - {call: [subscribe, trace, log, []], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 4}
      - {call: [calls_of, trace, log], returns: [[0, A, 1], [1, B, 1]]}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-group-failure-in-a-nested-drain
    spec: [PS-14, PS-05]
    why: after a failure in the inner drain, the outer drain gives the message to the next member
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, S, [{do: [[drain]]}]], returns: null}
      - {call: [subscribe, t, A, [{ret: false}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[0, a, 2]]}

  - id: pubsub-group-joined-again-by-who-left
    spec: [PS-14, PS-02]
    why: a member that subscribes again goes to the end of the order
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [offset, t, A], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, B], returns: [[0, a, 1]]}
      - {call: [calls_of, t, A], returns: [[1, b, 1]]}

  - id: pubsub-group-left-for-another
    spec: [PS-14]
    why: a member can change its group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, A, [], {group: h}], returns: null}
      - {call: [offset, t, A], returns: 1}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[1, b, 1]]}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [offset, t, B], returns: 0}

  - id: pubsub-group-member-who-publishes
    spec: [PS-14, PS-05]
    why: the next member gets the message that a handler published
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, t, b]]}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-group-left-by-its-last-in-order-in-its-own-call
    spec: [PS-14, PS-08]
    why: if the last member in the order leaves in its own handler, the first member gets the turn
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [{match: c, do: [[unsubscribe, t, C]]}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [publish, t, e], returns: 4}
      - {call: [drain], returns: 5}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [3, d, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1], [4, e, 1]]}
      - {call: [calls_of, t, C], returns: [[2, c, 1]]}

  - id: pubsub-group-member-ends-an-earlier-one-and-itself
    spec: [PS-14, PS-08]
    why: if a handler removes an earlier member and itself, the next remaining member gets the turn
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{match: b, do: [[unsubscribe, t, A], [unsubscribe, t, B]]}], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [subscribe, t, D, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, C], returns: [[2, c, 1]]}
      - {call: [calls_of, t, D], returns: [[3, d, 1]]}

  - id: pubsub-group-member-ends-itself-and-an-earlier-one
    spec: [PS-14, PS-08]
    why: if a handler removes itself and an earlier member, the next remaining member gets the turn
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{match: b, do: [[unsubscribe, t, B], [unsubscribe, t, A]]}], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [subscribe, t, D, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, C], returns: [[2, c, 1]]}
      - {call: [calls_of, t, D], returns: [[3, d, 1]]}

  - id: pubsub-group-member-replaced-by-another-in-its-own-call
    spec: [PS-14, PS-05, PS-08]
    why: if a handler replaces its own member, the running drain continues with the new member
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[unsubscribe, t, A], [subscribe, t, B, [], {group: g}]]}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-group-seek-in-a-call-that-fails
    spec: [PS-14, PS-09]
    why: after a seek in a handler that fails, the failure does not count and the next member has the turn
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{match: b, do: [[seek, t, B, 0]], ret: throw}], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}
      - {call: [calls_of, t, C], returns: [[0, a, 1]]}

  - id: pubsub-group-member-ended-from-another-handler-while-its-call-runs
    spec: [PS-14, PS-08, PS-10]
    why: the result of the running handler still counts for the group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[drain]]}], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, t, S, [{match: a, do: [[unsubscribe, t, A]]}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}
      - {call: [calls_of, t, S], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-group-left-and-joined-again-by-its-last-in-order-in-its-own-call
    spec: [PS-14, PS-02]
    why: if the last member leaves and subscribes again in its own handler, the first member gets the turn
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [{match: b, do: [[unsubscribe, t, B], [subscribe, t, B, [], {group: g}]]}], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-group-joined-after-the-last-in-order-left-with-the-turn
    spec: [PS-14]
    why: if the last member leaves when it has the turn, the first member gets the turn, not a new one
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [unsubscribe, t, B], returns: true}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [calls_of, t, C], returns: []}

  - id: pubsub-group-takes-turns-by-time-not-by-name
    spec: [PS-14]
    why: members take turns in the order in which they subscribed
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [3, d, 1]]}
      - {call: [calls_of, t, C], returns: [[1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[2, c, 1]]}

  - id: pubsub-group-member-made-anew-in-its-own-call
    spec: [PS-14]
    why: a member that subscribes again goes to the end of the order
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - call: [subscribe, t, B, [{do: [[unsubscribe, t, B], [subscribe, t, B, [], {group: g}]]}], {group: g}]
        returns: null
      - {call: [subscribe, t, C, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [drain], returns: 4}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, t, B], returns: [[1, b, 1], [3, d, 1]]}
      - {call: [calls_of, t, C], returns: [[2, c, 1]]}

  - id: pubsub-groups-of-one-name-on-two-topics-take-turns-apart
    spec: [PS-14]
    why: groups of different topics take turns independently
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [subscribe, t, B, [], {group: g}], returns: null}
      - {call: [subscribe, u, C, [], {group: g}], returns: null}
      - {call: [subscribe, u, D, [], {group: g}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, u, b], returns: 0}
      - {call: [publish, u, c], returns: 1}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [calls_of, u, C], returns: [[0, b, 1]]}
      - {call: [calls_of, u, D], returns: [[1, c, 1]]}

  - id: pubsub-group-without-members-takes-another-policy
    spec: [PS-14]
    why: the policy belongs to the members, not to the group
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {group: g}], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, B, [], {group: g, policy: disconnect}], returns: null}
      - {call: [subscribe, t, C, [], {group: g}], raises: invalid_argument}
