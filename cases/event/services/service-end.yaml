# yaml-language-server: $schema=../../case.schema.json
# A service that ends without a stop, and what closing the broker logs.
system: event
cases:
  - id: service-wait-returns-after-a-stop
    spec: [SV-10]
    why: wait does not stop the service itself
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [service_wait, s, 0], raises: timed_out}
      - {call: [running, s], returns: true}
      - {call: [start, [note, other, [service_wait, s, null]]], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [service_idle, s, null], returns: null}
      - {call: [notes, other, 0], returns: []}
      - {call: [stop, s, null], returns: []}
      - {call: [notes, other, 1], returns: [[service_wait, null]]}
      - {call: [service_wait, s, 0], returns: null}
      - {call: [running, s], returns: false}

  - id: service-ends-when-its-topic-is-deleted
    spec: [SV-07, SV-10, SV-12]
    why: there is one entry, however many workers notice it
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [serve, s, t, g, [], {workers: 3}], returns: null}
      - {call: [delete_topic, t], returns: true}
      - {call: [service_wait, s, null], raises: invalid_argument}
      - {call: [running, s], returns: false}
      - {call: [service_idle, s, null], raises: invalid_argument}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 1], returns: [service ended]}

  - id: service-fails-while-its-workers-are-busy
    spec: [SV-10]
    why: a later stop does not hide the reason
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [delete_topic, t], returns: true}
      - {call: [until, [running, s], false], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0]]}
      - {call: [open, x], returns: null}
      - {call: [service_wait, s, null], raises: invalid_argument}
      - {call: [log, 1], returns: [service ended]}

  - id: service-ends-when-its-group-is-deleted
    spec: [SV-07, SV-10, SV-12]
    why: it does not create the group again
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [delete_group, t, g], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [service_idle, s, null], raises: invalid_argument}
      - {call: [service_wait, s, null], raises: invalid_argument}
      - {call: [stop, s, null], returns: []}
      - {call: [handled, s], returns: []}
      - {call: [groups, t], returns: []}
      - {call: [log, 1], returns: [service ended]}

  - id: service-ends-when-its-member-is-removed
    spec: [SV-07, SV-08, SV-10]
    why: wait_idle raises the reason even though the group is idle
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [serve, s, t, g, [], {member: m, on_revoked: {do: [[note, lost, [argument]]]}}], returns: null}
      - {call: [leave, t, g, m], returns: true}
      - {call: [service_idle, s, null], raises: invalid_argument}
      - {call: [service_wait, s, null], raises: invalid_argument}
      - {call: [notes, lost, 0], returns: [[argument, [0, 1]]]}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 1], returns: [service ended]}

  - id: service-drain-after-the-topic-was-deleted
    spec: [SV-06, SV-12]
    why: the deletion has left no record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [delete_topic, t], returns: true}
      - {call: [log, 1], returns: [service ended]}
      - {call: [drain, s, null], returns: null}
      - {call: [log, 0], returns: [service ended]}

  - id: service-ends-when-the-broker-is-closed
    spec: [SV-01, SV-08, SV-10]
    why: that is no failure, and the last on_revoked comes
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [serve, s, t, g, [], {workers: 2, on_revoked: {do: [[note, lost, [argument]]]}}], returns: null}
      - {call: [close], returns: null}
      - {call: [running, s], returns: false}
      - {call: [service_wait, s, null], returns: null}
      - {call: [notes, lost, 0], returns: [[argument, [0, 1]]]}
      - {call: [service_idle, s, null], raises: closed}
      - {call: [close_service, s], returns: null}
      - {call: [serve, r, t, g, []], raises: closed}
      - {call: [consume, l, t, g, []], raises: closed}
      - {call: [log, 0], returns: []}

  - id: service-stop-waits-for-a-handler-after-the-broker-is-closed
    spec: [SV-03, SV-10]
    why: the handler's own close takes the record away, but does not end the handler
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[close], [gate, x], [note, order, [revoked]]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, order, [stop, s, null]]], returns: null}
      - {call: [service_wait, s, 0], raises: timed_out}
      - {call: [open, x], returns: null}
      - {call: [notes, order, 2], returns: [[revoked, true], [stop, []]]}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}

  - id: service-drain-ends-when-the-broker-is-closed
    spec: [SV-06, SV-10]
    why: the record would back off for an hour; the callback completes the close before the drain can count that record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {backoff: 3600000, on_revoked: {do: [[close]]}}], returns: null}
      - {call: [service_idle, s, null], returns: "a#1"}
      - {call: [start, [note, other, [drain, s, null]]], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 1, 0]]}}
      - {call: [close], returns: null}
      - {call: [notes, other, 1], returns: [[drain, {raises: closed}]]}
      - {call: [service_wait, s, null], returns: null}

  - id: service-records-are-counted-when-the-broker-is-closed
    spec: [SV-13, SV-41]
    why: close does not wait for a handler on which a stop has given up; its record is lost, too, and a broker warns once
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0]]}
      - {call: [close], returns: null}
      - {call: [log, 0], returns: ["records were not handled: 2"]}
      - {call: [close], returns: null}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [log, 0], returns: ["records were not handled: 2"]}

  - id: service-and-loop-that-have-ended-still-count-at-close
    spec: [SV-13]
    why: one entry has the sum of both groups, without the group of a plain member
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, plain, m], returns: [0]}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [consume, l, t, h, [{match: b, ret: break}]], returns: null}
      - {call: [close], returns: null}
      - {call: [log, 0], returns: ["records were not handled: 3"]}

  - id: service-that-has-handled-everything-closes-in-silence
    spec: [SV-13]
    why: a dead letter is handled, and a group without a service or loop does not count
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, plain, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{match: a, do: [[settle, reject, 0]]}]], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [close], returns: null}
      - {call: [log, 0], returns: []}

  - id: declared-group-without-a-service-counts-at-close
    spec: [SV-13]
    why: one group has handled the records, but the other group has never got them
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t, {groups: [billing, mail]}], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, billing, []], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [close], returns: null}
      - {call: [log, 1], returns: ["records were not handled: 2"]}

  - id: group-that-never-had-a-member-counts-at-close
    spec: [SV-13]
    why: the program only sends, and the group's order does not matter
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g, partition], returns: true}
      - {call: [create_group, t, h, key], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [close], returns: null}
      - {call: [log, 1], returns: ["records were not handled: 2"]}

  - id: declared-group-that-was-joined-or-is-idle-closes-in-silence
    spec: [SV-13]
    why: a program that polls decides itself what it leaves, also after its member has left
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g, partition], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [create, empty, 1], returns: true}
      - {call: [create_group, empty, g, key], returns: true}
      - {call: [close], returns: null}
      - {call: [log, 0], returns: []}
