# yaml-language-server: $schema=../../case.schema.json
# run, without signals.
system: event
cases:
  - id: run-needs-a-service
    spec: [SV-26]
    why: an empty list does not stand for all services
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [run, []], raises: invalid_argument}
      - {call: [running, s], returns: true}

  - id: run-returns-when-all-services-have-ended
    spec: [SV-26]
    why: a service that is stopped leaves the others running, and a service may be named twice
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [serve, r, t, h, []], returns: null}
      - {call: [start, [note, end, [run, [s, r, s]]]], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [service_wait, r, 20], raises: timed_out}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [service_idle, r, null], returns: null}
      - {call: [notes, end, 0], returns: []}
      - {call: [stop, r, null], returns: []}
      - {call: [notes, end, 1], returns: [[run, null]]}

  - id: run-returns-when-the-broker-is-closed
    spec: [SV-26, SV-10]
    why: that is no failure, neither during the call nor before it
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [start, [note, end, [run, [s]]]], returns: null}
      - {call: [service_wait, s, 20], raises: timed_out}
      - {call: [close], returns: null}
      - {call: [notes, end, 1], returns: [[run, null]]}
      - {call: [run, [s]], returns: null}

  - id: run-goes-on-after-a-handler-has-failed
    spec: [SV-26]
    why: only the failure of a service ends it, and only that is raised
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [{times: 1, ret: throw}], {backoff: 1}], returns: null}
      - {call: [start, [note, end, [run, [s]]]], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, end, 1], returns: [[run, null]]}

  - id: run-raises-a-failure-that-came-before-it
    spec: [SV-26, SV-10]
    why: the other service has left when run returns
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [serve, r, t, h, []], returns: null}
      - {call: [delete_group, t, h], returns: true}
      - {call: [service_wait, r, null], raises: invalid_argument}
      - {call: [run, [s, r]], raises: invalid_argument}
      - {call: [running, s], returns: false}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}

  - id: run-stops-all-services-at-once
    spec: [SV-26, SV-03]
    why: each stops while the handler of the other still runs; both handlers finish, and their results count
    new: [4]
    steps:
      - {call: [create_with, t, {groups: [g, h]}], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [create, u, 1], returns: true}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [serve, r, t, h, [{do: [[gate, x]]}]], returns: null}
      - {call: [serve, q, u, g, []], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [start, [note, end, [run, [s, q, r]]]], returns: null}
      - {call: [delete_topic, u], returns: true}
      - {call: [until, [running, s], false], returns: null}
      - {call: [until, [running, r], false], returns: null}
      - {call: [service_wait, s, 20], raises: timed_out}
      - {call: [notes, end, 0], returns: []}
      - {call: [open, x], returns: null}
      - {call: [notes, end, 1], returns: [[run, {raises: invalid_argument}]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [progress, t, h], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: run-does-not-wait-in-a-handler
    spec: [SV-26, SV-05]
    why: it would wait for itself, so it fails at once, and stops no service
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create, u, 1], returns: true}
      - {call: [serve, r, u, g, []], returns: null}
      - {call: [serve, s, t, g, [{do: [[note, own, [run, [r, s]]]]}]], returns: null}
      - {call: [notes, own, 1], returns: [[run, {raises: timed_out}]]}
      - {call: [running, s], returns: true}
      - {call: [running, r], returns: true}
