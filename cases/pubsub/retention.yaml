# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: pubsub-retain-keeps-the-last-n
    spec: [PS-13]
    why: a slow subscription continues with the earliest retained message
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[2, c, 1], [3, d, 1]]}
      - {call: [offset, t, A], returns: 4}

  - id: pubsub-retain-exactly-n-loses-nothing
    spec: [PS-13]
    why: no message is lost while there is room
    new: []
    steps:
      - {call: [create_topic, t, {retain: 3}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [2, c, 1]]}

  - id: pubsub-retain-0-keeps-all
    spec: [PS-13, PS-16]
    why: with retain 0, the topic keeps all messages, as without the option
    new: []
    steps:
      - {call: [create_topic, t, {retain: 0}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}

  - id: pubsub-retain-1-keeps-the-last
    spec: [PS-13]
    why: with retain 1, the topic keeps only the last message
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}

  - id: pubsub-retain-leaves-who-keeps-up-alone
    spec: [PS-13, PS-04]
    why: a fast subscription gets every message
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [2, c, 1]]}
      - {call: [offset, t, A], returns: 3}

  - id: pubsub-retain-counts-offsets-on
    spec: [PS-13, PS-01]
    why: offsets do not restart
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [publish, t, e], returns: 4}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [offset, t, A], returns: 5}
      - {call: [publish, t, f], returns: 5}

  - id: pubsub-retain-is-the-topics-own
    spec: [PS-13]
    why: other topics keep all messages
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [create_topic, u], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [subscribe, u, A, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, u, a], returns: 0}
      - {call: [publish, u, b], returns: 1}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[1, b, 1]]}
      - {call: [calls_of, u, A], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-retain-moves-no-place-before-the-message-would-be-offered
    spec: [PS-13, PS-04]
    why: only drain moves the position of a slow subscription, not publish
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: 3}

  - id: pubsub-retain-seek-to-the-earliest-kept
    spec: [PS-09, PS-13]
    why: a seek can only reach retained messages
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [seek, t, A, 0], raises: invalid_argument}
      - {call: [offset, t, A], returns: 3}
      - {call: [seek, t, A, 1], returns: true}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[1, b, 1], [2, c, 1], [1, b, 1], [2, c, 1]]}

  - id: pubsub-retain-seek-before-the-earliest-is-invalid-not-moved
    spec: [PS-16, PS-13]
    why: a seek to a removed message fails and must not move the position
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [seek, t, A, 0], returns: false}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [seek, t, A, 0], raises: invalid_argument}
      - {call: [offset, t, A], returns: 2}
      - {call: [drain], returns: 0}
      - {call: [seek, t, A, 1], returns: true}
      - {call: [drain], returns: 1}

  - id: pubsub-retain-seek-rescues-one-that-is-behind
    spec: [PS-13, PS-09]
    why: after a seek to a retained message, a slow subscription is not disconnected
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [seek, t, A, 1], returns: true}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[1, b, 1], [2, c, 1]]}
      - {call: [offset, t, A], returns: 3}

  - id: pubsub-drop-in-the-middle-of-a-turn
    spec: [PS-13, PS-05]
    why: a handler can publish so many messages that its subscription loses some
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, t, b], [publish, t, c], [publish, t, d]]}], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [3, d, 1]]}
      - {call: [offset, t, A], returns: 4}

  - id: pubsub-drop-of-the-message-that-is-being-handled
    spec: [PS-13, PS-04]
    why: the message that is being handled can be removed from the topic
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, t, b]]}], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [offset, t, A], returns: 2}

  - id: pubsub-drop-of-a-message-that-failed
    spec: [PS-13, PS-07]
    why: the next message has all its attempts
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}
      - {call: [offset, t, A], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 1, payload: b, attempts: 2}]}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [1, b, 2]]}

  - id: pubsub-drop-of-a-message-that-fails-while-it-is-pushed-out
    spec: [PS-13, PS-06]
    why: the next drain skips the failed message, because it was removed
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, t, b]], ret: false}], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
      - {call: [offset, t, A], returns: 2}

  - id: pubsub-dead-letter-outlives-the-message
    spec: [PS-07, PS-13]
    why: a dead letter stays after the topic has removed its message
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, ret: false}], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 1}]}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [2, c, 1]]}

  - id: pubsub-dead-letter-of-a-message-pushed-out-by-its-own-handler
    spec: [PS-07, PS-13]
    why: a message can become a dead letter after the topic has removed it
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, t, b]], ret: throw}], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 1}]}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}

  - id: pubsub-disconnect-ends-the-subscription-that-is-behind
    spec: [PS-13]
    why: a disconnected subscription gets no more messages
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [calls_of, t, A], returns: []}
      - {call: [offset, t, A], returns: -1}
      - {call: [seek, t, A, 1], returns: false}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 0}
      - {call: [unsubscribe, t, A], returns: false}

  - id: pubsub-disconnect-not-before-the-message-would-be-offered
    spec: [PS-13]
    why: only drain disconnects a slow subscription, not publish
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [subscribe, t, A, []], raises: invalid_argument}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [unsubscribe, t, A], returns: false}

  - id: pubsub-disconnect-leaves-the-name-free
    spec: [PS-13, PS-02]
    why: the name can subscribe again and starts at the end
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [offset, t, A], returns: 2}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[2, c, 1]]}

  - id: pubsub-disconnect-leaves-the-others-alone
    spec: [PS-13, PS-05]
    why: after a disconnection, the drain must not skip the next subscription
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [subscribe, t, B, [], {policy: disconnect}], returns: null}
      - {call: [subscribe, t, C, [], {policy: disconnect}], returns: null}
      - {call: [subscribe, t, D, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[1, b, 1]]}
      - {call: [offset, t, B], returns: -1}
      - {call: [offset, t, C], returns: -1}
      - {call: [calls_of, t, D], returns: [[1, b, 1]]}

  - id: pubsub-disconnect-in-the-middle-of-a-turn
    spec: [PS-13, PS-05]
    why: drain counts messages that were confirmed before the disconnection
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, t, b], [publish, t, c]]}], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}
      - {call: [offset, t, A], returns: -1}

  - id: pubsub-disconnect-of-a-failed-message
    spec: [PS-13, PS-06]
    why: a failed message can be removed before its next attempt
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, ret: false}], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [offset, t, A], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [offset, t, A], returns: -1}
      - {call: [calls_of, t, A], returns: [[0, a, 1]]}

  - id: pubsub-disconnect-ends-the-dead-letters
    spec: [PS-13, PS-16]
    why: a disconnected subscription has no dead letters
    new: [{max_attempts: 1}]
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: [{offset: 0, payload: a, attempts: 1}]}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 0}
      - {call: [dead_letters, t, A], returns: []}

  - id: pubsub-block-with-the-synchronous-dispatcher-is-invalid
    spec: [PS-13, PS-16]
    why: block is invalid with the synchronous dispatcher, because a waiting publisher could not call drain
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: block}], raises: invalid_argument}
      - {call: [subscribe, t, A, [], {policy: block, group: g}], raises: invalid_argument}
      - {call: [offset, t, A], returns: -1}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [subscribe, t, A, []], returns: null}

  - id: pubsub-policy-without-retention-has-nothing-to-do
    spec: [PS-13]
    why: a topic without retain loses no messages
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 3}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1], [2, c, 1]]}

  - id: pubsub-drop-of-filtered-messages
    spec: [PS-13, PS-12]
    why: a removed message is lost, even if the filter would accept it
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [], {filter: {pass: [a, d]}, policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, A], returns: [[3, d, 1]]}
      - {call: [offset, t, A], returns: 4}

  - id: pubsub-drop-of-a-group
    spec: [PS-13, PS-14]
    why: the members of a group share one position, so they skip a removed message together
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [], {group: g, policy: drop}], returns: null}
      - {call: [subscribe, t, B, [], {group: g, policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[1, b, 1]]}
      - {call: [calls_of, t, B], returns: [[2, c, 1]]}
      - {call: [offset, t, A], returns: 3}

  - id: pubsub-drop-of-a-group-without-members
    spec: [PS-13, PS-14]
    why: a group without members can lose messages
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {group: g, policy: drop}], returns: null}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [subscribe, t, B, [], {group: g, policy: drop}], returns: null}
      - {call: [offset, t, B], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: [[1, b, 1]]}

  - id: pubsub-disconnect-of-a-group-ends-all-its-members
    spec: [PS-13, PS-14]
    why: a disconnection ends the group with all members, and a new group starts at the end
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {group: g, policy: disconnect}], returns: null}
      - {call: [subscribe, t, B, [], {group: g, policy: disconnect}], returns: null}
      - {call: [subscribe, t, C, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [offset, t, A], returns: -1}
      - {call: [offset, t, B], returns: -1}
      - {call: [offset, t, C], returns: 2}
      - {call: [subscribe, t, A, [], {group: g, policy: drop}], returns: null}
      - {call: [offset, t, A], returns: 2}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[2, c, 1]]}
      - {call: [calls_of, t, B], returns: []}

  - id: pubsub-disconnect-of-a-group-in-the-middle-of-a-turn
    spec: [PS-13, PS-14]
    why: drain counts messages confirmed before the disconnection, and calls no other member of the group
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, t, b], [publish, t, c]]}], {group: g, policy: disconnect}], returns: null}
      - {call: [subscribe, t, B, [], {group: g, policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 1}
      - {call: [calls_of, t, B], returns: []}
      - {call: [offset, t, A], returns: -1}
      - {call: [offset, t, B], returns: -1}

  - id: pubsub-disconnect-by-a-nested-drain
    spec: [PS-13, PS-05]
    why: after a disconnection in the inner drain, the outer drain continues with the next subscription
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: b, do: [[drain]]}], {policy: drop}], returns: null}
      - {call: [subscribe, t, B, [], {policy: disconnect}], returns: null}
      - {call: [subscribe, t, C, [{match: b, times: 1, ret: false}], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 2}
      - {call: [offset, t, B], returns: -1}
      - {call: [calls_of, t, C], returns: [[1, b, 1], [1, b, 2]]}

  - id: pubsub-retain-seek-in-a-handler-to-what-it-pushed-out
    spec: [PS-09, PS-13, PS-16]
    why: after a seek to a removed message has failed, the confirmation moves the position
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, do: [[publish, t, b], [seek, t, A, 0]]}], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 2}
      - {call: [calls_of, t, A], returns: [[0, a, 1], [1, b, 1]]}
