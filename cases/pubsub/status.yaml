# yaml-language-server: $schema=../case.schema.json
system: pubsub
cases:
  - id: status-of-a-new-subscription
    spec: [PS-17]
    needs: [status]
    why: a new subscription is at the end and has no failures
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [status, t, A], returns: {subscribed: true, offset: 1, attempts: 0, lost: 0, disconnected: false}}

  - id: status-of-what-is-absent
    spec: [PS-17, PS-16]
    needs: [status]
    why: an unknown topic or subscription is no error, and status must not create it
    new: []
    steps:
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}
      - {call: [create_topic, t], returns: true}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}
      - {call: [subscribe, t, A, []], returns: null}
      - {call: [status, t, B], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}
      - {call: [status, u, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}

  - id: status-counts-failed-tries
    spec: [PS-17, PS-07]
    needs: [status]
    why: the failed attempts belong to the next message
    new: [{max_attempts: 3}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [status, t, A], returns: {subscribed: true, offset: 0, attempts: 0, lost: 0, disconnected: false}}
      - {call: [drain], returns: 0}
      - {call: [status, t, A], returns: {subscribed: true, offset: 0, attempts: 1, lost: 0, disconnected: false}}
      - {call: [drain], returns: 0}
      - {call: [status, t, A], returns: {subscribed: true, offset: 0, attempts: 2, lost: 0, disconnected: false}}
      - {call: [drain], returns: 0}
      - {call: [status, t, A], returns: {subscribed: true, offset: 1, attempts: 0, lost: 0, disconnected: false}}

  - id: status-counts-failed-tries-without-a-limit
    spec: [PS-17, PS-07]
    needs: [status]
    why: failed attempts also count if there is no limit
    new: [{max_attempts: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{times: 4, ret: throw}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [status, t, A], returns: {subscribed: true, offset: 0, attempts: 4, lost: 0, disconnected: false}}
      - {call: [drain], returns: 1}
      - {call: [status, t, A], returns: {subscribed: true, offset: 1, attempts: 0, lost: 0, disconnected: false}}

  - id: status-after-a-seek-has-no-failed-tries
    spec: [PS-17, PS-09]
    needs: [status]
    why: a seek resets the failed attempts
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [seek, t, A, 0], returns: true}
      - {call: [status, t, A], returns: {subscribed: true, offset: 0, attempts: 0, lost: 0, disconnected: false}}

  - id: status-after-a-seek-in-a-failing-call-has-no-failed-tries
    spec: [PS-17, PS-09]
    needs: [status]
    why: after a seek inside the handler, the failure does not count
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: b, do: [[seek, t, A, 0]], ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [status, t, A], returns: {subscribed: true, offset: 0, attempts: 0, lost: 0, disconnected: false}}

  - id: status-counts-the-tries-of-a-filter
    spec: [PS-17, PS-12]
    needs: [status]
    why: an exception of a filter is a failed attempt
    new: []
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [], {filter: {throw: [b]}}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [status, t, A], returns: {subscribed: true, offset: 1, attempts: 1, lost: 0, disconnected: false}}

  - id: status-counts-lost-messages
    spec: [PS-17, PS-13]
    needs: [status]
    why: lost messages add up
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [publish, t, e], returns: 4}
      - {call: [status, t, A], returns: {subscribed: true, offset: 0, attempts: 0, lost: 0, disconnected: false}}
      - {call: [drain], returns: 2}
      - {call: [status, t, A], returns: {subscribed: true, offset: 5, attempts: 0, lost: 3, disconnected: false}}
      - {call: [publish, t, f], returns: 5}
      - {call: [drain], returns: 1}
      - {call: [status, t, A], returns: {subscribed: true, offset: 6, attempts: 0, lost: 3, disconnected: false}}
      - {call: [publish, t, g], returns: 6}
      - {call: [publish, t, h], returns: 7}
      - {call: [publish, t, i], returns: 8}
      - {call: [drain], returns: 2}
      - {call: [status, t, A], returns: {subscribed: true, offset: 9, attempts: 0, lost: 4, disconnected: false}}

  - id: status-keeps-lost-messages-over-a-seek
    spec: [PS-17, PS-13, PS-09]
    needs: [status]
    why: a seek does not reset the lost messages, and skipped messages are not lost
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 2}
      - {call: [seek, t, A, 1], returns: true}
      - {call: [seek, t, A, 3], returns: true}
      - {call: [status, t, A], returns: {subscribed: true, offset: 3, attempts: 0, lost: 1, disconnected: false}}

  - id: status-of-a-failed-message-that-was-pushed-out
    spec: [PS-17, PS-13, PS-07]
    needs: [status]
    why: a failed message can also be lost
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{match: a, ret: false}], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [status, t, A], returns: {subscribed: true, offset: 0, attempts: 1, lost: 0, disconnected: false}}
      - {call: [drain], returns: 1}
      - {call: [status, t, A], returns: {subscribed: true, offset: 2, attempts: 0, lost: 1, disconnected: false}}

  - id: status-lost-ends-with-the-subscription
    spec: [PS-17, PS-13]
    needs: [status]
    why: a new subscription must not have the lost messages of the old one with its name
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [status, t, A], returns: {subscribed: true, offset: 2, attempts: 0, lost: 0, disconnected: false}}

  - id: status-of-an-unsubscribed-name-is-not-disconnected
    spec: [PS-17, PS-13]
    needs: [status]
    why: unsubscribe is not a disconnection
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}

  - id: status-of-a-disconnected-name
    spec: [PS-17, PS-13]
    needs: [status]
    why: the reason is kept until unsubscribe is called
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [status, t, A], returns: {subscribed: true, offset: 0, attempts: 0, lost: 0, disconnected: false}}
      - {call: [drain], returns: 0}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: true}}
      - {call: [drain], returns: 0}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: true}}
      - {call: [unsubscribe, t, A], returns: false}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}

  - id: status-of-a-disconnected-name-that-subscribes-again
    spec: [PS-17, PS-13]
    needs: [status]
    why: subscribe clears the reason
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [subscribe, t, A, [], {policy: drop}], returns: null}
      - {call: [status, t, A], returns: {subscribed: true, offset: 2, attempts: 0, lost: 0, disconnected: false}}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}

  - id: status-of-a-disconnected-name-after-a-refused-subscribe
    spec: [PS-17, PS-16]
    needs: [status]
    why: a subscribe that fails must not clear the reason
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [subscribe, t, A, [], {policy: block}], raises: invalid_argument}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: true}}

  - id: status-of-a-disconnected-name-is-that-names-own
    spec: [PS-17, PS-13]
    needs: [status]
    why: other subscriptions do not have the reason
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [create_topic, u, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {policy: disconnect}], returns: null}
      - {call: [subscribe, t, B, [], {policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 1}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: true}}
      - {call: [status, t, B], returns: {subscribed: true, offset: 2, attempts: 0, lost: 1, disconnected: false}}
      - {call: [status, u, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}

  - id: status-is-shared-by-a-group
    spec: [PS-17, PS-14]
    needs: [status]
    why: members have the same position, attempts and lost messages
    new: []
    steps:
      - {call: [create_topic, t, {retain: 2}], returns: true}
      - {call: [subscribe, t, A, [{match: c, ret: false}], {group: g, policy: drop}], returns: null}
      - {call: [subscribe, t, B, [{match: c, ret: false}], {group: g, policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [drain], returns: 1}
      - {call: [status, t, A], returns: {subscribed: true, offset: 2, attempts: 1, lost: 1, disconnected: false}}
      - {call: [status, t, B], returns: {subscribed: true, offset: 2, attempts: 1, lost: 1, disconnected: false}}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}
      - {call: [status, t, B], returns: {subscribed: true, offset: 2, attempts: 1, lost: 1, disconnected: false}}

  - id: status-of-a-group-that-was-disconnected
    spec: [PS-17, PS-14, PS-13]
    needs: [status]
    why: each member has the reason until unsubscribe is called for it
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [], {group: g, policy: disconnect}], returns: null}
      - {call: [subscribe, t, B, [], {group: g, policy: disconnect}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: true}}
      - {call: [unsubscribe, t, A], returns: false}
      - {call: [status, t, A], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}
      - {call: [status, t, B], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: true}}

  - id: status-of-a-group-outlives-its-last-member
    spec: [PS-17, PS-14]
    needs: [status]
    why: a group without members keeps its failed attempts and lost messages
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {call: [subscribe, t, A, [{ret: false}], {group: g, policy: drop}], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [unsubscribe, t, A], returns: true}
      - {call: [subscribe, t, B, [], {group: g, policy: drop}], returns: null}
      - {call: [status, t, B], returns: {subscribed: true, offset: 1, attempts: 1, lost: 1, disconnected: false}}

  - id: status-does-not-tell-the-tries-of-dead-letters
    spec: [PS-17]
    needs: [redeliver, status]
    why: attempts of dead letters do not count for the next message
    new: [{max_attempts: 2}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [subscribe, t, A, [{match: a, ret: false}]], returns: null}
      - {call: [publish, t, a], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [drain], returns: 0}
      - {call: [redeliver, t, A], returns: 1}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [status, t, A], returns: {subscribed: true, offset: 1, attempts: 0, lost: 0, disconnected: false}}

  - id: pubsub-status-has-the-last-1000-reasons
    spec: [PS-17]
    why: a topic forgets the oldest reason, because a program need never use that name again
    new: []
    steps:
      - {call: [create_topic, t, {retain: 1}], returns: true}
      - {for: i, from: 0, to: 1000, each: [{call: [subscribe, t, A$(i), [], {policy: disconnect}], returns: null}]}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [drain], returns: 0}
      - {call: [status, t, A0], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: false}}
      - {call: [status, t, A1], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: true}}
      - {call: [status, t, A1000], returns: {subscribed: false, offset: -1, attempts: 0, lost: 0, disconnected: true}}
