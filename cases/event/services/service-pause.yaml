# yaml-language-server: $schema=../../case.schema.json
# Services with a paused group or a history.
system: event
cases:
  - id: service-waits-while-its-group-is-paused
    spec: [SV-01, EX-42]
    why: the running handler finishes and counts, the member stays, and resume wakes the worker
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [serve, s, t, g, [{match: a, do: [[gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [pause, t, g], returns: true}
      - {call: [open, x], returns: null}
      - {call: [send, t, c, {time: 5, timeout: 60000}], returns: {partition: 0, offset: 2}}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[1, 0, 0]]}}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [resume, t, g], returns: true}
      - {call: [service_idle, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1], [0, 2, c, 1]]}
      - {call: [log, 0], returns: []}

  - id: service-drains-a-paused-group
    spec: [SV-06, EX-42]
    why: drain says once why it waits, and goes on after resume
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [pause, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [start, [note, end, [drain, s, null]]], returns: null}
      - {call: [log, 1], returns: ["drain waits for a paused group: 1"]}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [running, s], returns: true}
      - {call: [handled, s], returns: []}
      - {call: [resume, t, g], returns: true}
      - {call: [notes, end, 1], returns: [[drain, null]]}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1]]}
      - {call: [log, 0], returns: ["drain waits for a paused group: 1"]}

  - id: service-drain-logs-a-pause-that-comes-meanwhile
    spec: [SV-06, EX-42]
    why: the group is paused while drain waits for something else
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [start, [note, end, [drain, s, null]]], returns: null}
      - {call: [log, 1], returns: ["drain waits for delayed records: 1"]}
      - {call: [pause, t, g], returns: true}
      - {call: [log, 2], returns: ["drain waits for delayed records: 1", "drain waits for a paused group: 1"]}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, end, 1], returns: [[drain, {raises: timed_out}]]}

  - id: service-drain-of-an-idle-paused-group-logs-nothing
    spec: [SV-06, EX-42]
    why: there is nothing to wait for
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [pause, t, g], returns: true}
      - {call: [drain, s, null], returns: null}
      - {call: [log, 0], returns: []}

  - id: service-replays-a-history
    spec: [SV-01, EX-47]
    why: seek_to wakes the worker, which gets the handled records again
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [seek_to, t, g, 0], returns: 1}
      - {call: [service_idle, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 0, a, 1]]}

  - id: pause-and-history-of-a-closed-broker-fail-as-closed
    spec: [EX-42, EX-43, EX-44, EX-47, EX-48]
    why: each call fails, also one that would change nothing
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [close], returns: null}
      - {call: [pause, t, g], raises: closed}
      - {call: [resume, t, g], raises: closed}
      - {call: [is_paused, t, g], raises: closed}
      - {call: [retry_now, t, g], raises: closed}
      - {call: [retry_record_now, t, g, 0, 0], raises: closed}
      - {call: [retain, t, 0, 0], raises: closed}
      - {call: [history, t], raises: closed}
      - {call: [create_group_at, t, g, 0], raises: closed}
      - {call: [seek_to, t, g, 0], raises: closed}
