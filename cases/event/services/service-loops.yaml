# yaml-language-server: $schema=../../case.schema.json
# Loops.
system: event
cases:
  - id: service-loop-gives-a-record-back-at-a-break
    spec: [SV-11]
    why: the end of the body acknowledges, and break counts no attempt
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [consume, l, t, g, [{match: b, ret: break}]], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [consume, k, t, g, [{do: [[note, own, [settle, ack, 0]]], ret: break}]], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 0]]}}
      - {call: [handled, l], returns: [[0, 0, a, 1], [0, 1, b, 1]]}
      - {call: [handled, k], returns: [[0, 1, b, 1]]}
      - {call: [notes, own, 0], returns: [[settle, true]]}
      - {call: [log, 0], returns: []}

  - id: service-loop-counts-an-exception-as-an-attempt
    spec: [SV-11]
    why: the caller gets the exception, so it is not logged
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{ret: throw}], {max_attempts: 2, backoff: 1}], returns: "a#1"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}
      - {call: [consume, k, t, g, [{ret: throw}], {max_attempts: 2, backoff: 1}], returns: "a#2"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}
      - {call: [log, 0], returns: []}

  - id: service-loop-stops-after-its-record
    spec: [SV-11]
    why: a stop in the body is no break
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [consume, l, t, g, [{do: [[stop_loop, l]]}]], returns: null}
      - {call: [handled, l], returns: [[0, 0, a, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-loop-is-stopped-by-another-thread
    spec: [SV-11]
    why: the stop ends the wait for a record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [start, [note, other, [consume, l, t, g, []]]], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[1, 0, 0]]}}
      - {call: [stop_loop, l], returns: null}
      - {call: [notes, other, 1], returns: [[consume, null]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}

  - id: service-loop-ends-at-its-timeout
    spec: [SV-11]
    why: no record is left, so nothing is logged
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [consume, l, t, g, [], {timeout: 1}], returns: null}
      - {call: [handled, l], returns: [[0, 0, a, 1], [0, 1, b, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 0]]}}
      - {call: [log, 0], returns: []}

  - id: service-loop-warns-if-records-wait-at-its-timeout
    spec: [SV-11, SV-12]
    why: the records of another member's partition do not count
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [join, t, g, o], returns: [0, 1]}
      - {call: [consume, l, t, g, [{do: [[settle, retry, 3600000]]}], {member: m, timeout: 1}], returns: null}
      - {call: [handled, l], returns: [[0, 0, a, 1]]}
      - {call: [log, 0], returns: ["loop timed out while records wait: 2"]}

  - id: service-loop-logs-a-last-attempt-without-room
    spec: [SV-11, SV-12]
    why: the exception does not say that the record stays
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{ret: throw}], {max_attempts: 1}], returns: "a#1"}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [consume, k, t, g, [{ret: throw}], {max_attempts: 1}], returns: "b#1"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 1, 1]]}}
      - {call: [log, 0], returns: [dead letters are full]}

  - id: service-loop-fails-when-its-member-is-gone
    spec: [SV-11]
    why: the caller gets the error, so it is not logged
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{do: [[leave, t, g, m]]}], {member: m}], raises: invalid_argument}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
      - {call: [consume, k, t, g, [{do: [[delete_topic, t]]}]], raises: invalid_argument}
      - {call: [handled, k], returns: [[0, 0, a, 1]]}
      - {call: [log, 0], returns: []}
