# yaml-language-server: $schema=../../case.schema.json
# Each path through a binding keeps every argument, and every field of a result.
system: event
cases:
  - id: every-call-of-a-closed-broker-fails-as-closed
    spec: [EB-18]
    why: handles that were used before fail, too
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [close], returns: null}
      - {call: [create, u, 1], raises: closed}
      - {call: [join, t, g, m], raises: closed}
      - {call: [leave, t, g, m], raises: closed}
      - {call: [publish, t, 0, a], raises: closed}
      - {call: [send, t, a, {time: 0}], raises: closed}
      - {call: [send, t, a, {time: 0, timeout: 1}], raises: closed}
      - {call: [send, t, a, {time: 0, delay: 1}], raises: closed}
      - {call: [send_many, t, [{payload: a, time: 0}], {timeout: 0}], raises: closed}
      - {call: [send_many, t, [{payload: a, time: 0}], {timeout: 1}], raises: closed}
      - {call: [poll, t, g, m, 1], raises: closed}
      - {call: [ack, t, g, m, 0, 0], raises: closed}
      - {call: [retry, t, g, m, 0, 0], raises: closed}
      - {call: [create_group, t, h], raises: closed}
      - {call: [delete_group, t, g], raises: closed}
      - {call: [publish_many, t, [[0, a]]], raises: closed}
      - {call: [ack_many, t, g, m, [[0, 0]]], raises: closed}
      - {call: [join_with, t, g, o, {max_attempts: 1}], raises: closed}
      - {call: [next_at, t, g, m, [], 1, 0], raises: closed}
      - {call: [next, t, g, m, [], 1, 0], raises: closed}
      - {call: [next, t, g, m, [], 1, 1], raises: closed}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 0], raises: closed}
      - {call: [wait_idle, t, g], raises: closed}
      - {call: [dead_letters, t, g], raises: closed}
      - {call: [failures, t, g], raises: closed}
      - {call: [redeliver, t, g, [1]], raises: closed}
      - {call: [discard, t, g, [1]], raises: closed}
      - {call: [seek, t, g, 0, 0], raises: closed}
      - {call: [delete_topic, t], raises: closed}
      - {call: [topics], raises: closed}
      - {call: [groups, t], raises: closed}
      - {call: [describe, t], raises: closed}
      - {call: [inspect, t], raises: closed}
      - {call: [pending, t, g, 1], raises: closed}
      - {call: [peek, t, g, 0, 0, 1], raises: closed}
      - {call: [failures_after, t, g, 0, 1], raises: closed}
      - {call: [close], returns: null}

  - id: service-callbacks-and-join-with-get-all-64-partitions
    spec: [SV-08, EX-19]
    why: a set of partitions has 64 bits
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join_with, t, h, m, {max_attempts: 1}], returns: [{for: i, from: 0, to: 63, each: [$(i)]}]}
      - {call: [serve, s, t, g, [], {on_assigned: {do: [[note, got, [argument]]]}, on_revoked: {do: [[note, lost, [argument]]]}}], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, got, 0], returns: [[argument, [{for: i, from: 0, to: 63, each: [$(i)]}]]]}
      - {call: [notes, lost, 0], returns: [[argument, [{for: i, from: 0, to: 63, each: [$(i)]}]]]}

  - id: calls-for-one-record-of-a-closed-broker-fail-as-closed
    spec: [EX-52, EX-53, EX-54, EX-55, EX-56]
    why: each call fails, also one that would change nothing
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [close], returns: null}
      - {call: [reject, t, g, 0, 0], raises: closed}
      - {call: [reject_id, t, g, x], raises: closed}
      - {call: [find, t, x], raises: closed}
      - {call: [forget, t, x], raises: closed}
      - {call: [cancel_keeping_id, t, x], raises: closed}
      - {call: [end_delay, t, x], raises: closed}
      - {call: [end_delays, t], raises: closed}
      - {call: [problems], raises: closed}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100, latest: true}], raises: closed}
