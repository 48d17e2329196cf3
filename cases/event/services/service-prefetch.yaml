# yaml-language-server: $schema=../../case.schema.json
# Services with prefetch. A service takes records ahead only after its handlers have been fast, so most cases let 70
# calls return at once, and block the next. No result depends on how many records are ahead then; in memory, none are.
system: event
cases:
  - id: service-prefetch-has-a-range
    spec: [SV-23]
    why: it is from 0 through 1,024, and a call that fails has created no group
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {prefetch: -1}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {prefetch: 1025}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {prefetch: 65537}], raises: invalid_argument}
      - {call: [groups, t], returns: []}
      - {call: [serve, s, t, g, [], {prefetch: 0}], returns: null}
      - {call: [serve, r, t, h, [], {prefetch: 1024}], returns: null}
      - {call: [groups, t], returns: [g, h]}
      - {call: [log, 0], returns: []}

  - id: service-prefetch-keeps-the-order-of-a-partition
    spec: [SV-23, SV-24]
    why: each record is handled once, in its first attempt, and drain loses no acknowledgement
    new: [9]
    steps:
      - {call: [create, t, 16], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 127, each: [[$(i/8), p$(i)]]}]], returns: [{for: i, from: 0, to: 127, each: [$(i%8)]}]}
      - {call: [serve, s, t, g, [], {workers: 3, prefetch: 8}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [{for: i, from: 0, to: 127, each: [[$(i/8), $(i%8), p$(i), 1]]}]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [{for: i, from: 0, to: 15, each: [[8, 0, 0]]}]}}
      - {call: [log, 0], returns: []}

  - id: service-prefetch-keeps-the-order-of-a-key
    spec: [SV-23, SV-24, EX-23]
    why: partition 0 has one key, whose records are handled in order among the records of partition 1, which have none
    new: [100]
    steps:
      - {call: [create, t, 2], returns: true}
      - {for: i, from: 0, to: 15, each: [{call: [send, t, a$(i), {time: 5, key: a, partition: 0}], returns: {partition: 0, offset: $(i)}}]}
      - {call: [publish_many, t, [{for: i, from: 0, to: 99, each: [[1, p]]}]], returns: [{for: i, from: 0, to: 99, each: [$(i)]}]}
      - {call: [serve, s, t, g, [{match: p, do: [[note, others, [header, h]]]}, {do: [[note, a, [record]]]}], {workers: 3, order: key, prefetch: 64}], returns: null}
      - {call: [drain, s, null], returns: null}
      - call: [notes, a, 0]
        returns: [{for: i, from: 0, to: 15, each: [[record, {topic: t, partition: 0, offset: $(i), payload: a$(i), attempt: 1, attributes: {time: 5, key: a, headers: []}}]]}]
      - {call: [notes, others, 0], returns: [{for: i, from: 0, to: 99, each: [[header, ""]]}]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[16, 0, 0], [100, 0, 0]]}}

  - id: service-prefetch-acknowledges-while-it-runs
    spec: [SV-24]
    why: the last acknowledgements need no further record and no stop
    new: [9]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 127, each: [[$(i%64), p]]}]], returns: [{for: i, from: 0, to: 127, each: [$(i/64)]}]}
      - {call: [serve, s, t, g, [], {member: m, prefetch: 64}], returns: null}
      - {call: [until, [wait_idle, t, g], null], returns: null}
      - call: [inspect, t]
        returns:
          {partitions: 64, capacity: 9, full: 0, retained: 0, sent: 128, delayed: 0, next_due: 0, groups: [
            {name: g, order: partition, members: [m], lag: 0, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 128, failed: 0, reason: "", failed_at: 0}]}

  - id: service-prefetch-gives-records-back-at-stop
    spec: [SV-23, SV-24, SV-03]
    why: no record ahead is begun or counts an attempt, and all 71 handlers have acknowledged
    new: [9]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 127, each: [[$(i%64), p]]}]], returns: [{for: i, from: 0, to: 127, each: [$(i/64)]}]}
      - {call: [serve, s, t, g, [{times: 70}, {times: 1, do: [[gate, x]]}, {do: [[note, late, [revoked]]]}], {prefetch: 64}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, end, [stop, s, null]]], returns: null}
      - {call: [until, [running, s], false], returns: null}
      - {call: [open, x], returns: null}
      - {call: [notes, end, 1], returns: [[stop, []]]}
      - {call: [notes, late, 0], returns: []}
      - call: [inspect, t]
        returns:
          {partitions: 64, capacity: 9, full: 0, retained: 57, sent: 128, delayed: 0, next_due: 0, groups: [
            {name: g, order: partition, members: [], lag: 57, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 0, since: 0, acknowledged: 71, failed: 0, reason: "", failed_at: 0}]}
      - {call: [log, 0], returns: []}

  - id: service-prefetch-acknowledges-at-the-limit-of-stop
    spec: [SV-23, SV-24, SV-04]
    why: the next service gets the record of the running handler and those behind it, but none of the 70 before it
    new: [9]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 127, each: [[$(i%64), p]]}]], returns: [{for: i, from: 0, to: 127, each: [$(i/64)]}]}
      - {call: [serve, s, t, g, [{times: 70}, {times: 1, do: [[gate, x]]}, {do: [[note, late, [revoked]]]}], {prefetch: 64}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [stop, s, 1]], returns: null}
      - {call: [until, [running, s], false], returns: null}
      - {call: [serve, r, t, g, [{do: [[note, rest, [revoked]]]}]], returns: null}
      - {call: [drain, r, null], returns: null}
      - {call: [notes, rest, 0], returns: [{for: i, from: 70, to: 127, each: [[revoked, false]]}]}
      - {call: [open, x], returns: null}
      - {call: [service_wait, s, null], returns: null}
      - {call: [notes, late, 0], returns: []}

  - id: service-prefetch-begins-no-record-after-a-seek
    spec: [SV-23, EX-09]
    why: the seek has revoked the records ahead, so the next handler gets a record that is published later
    new: [200]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 99, each: [[0, p$(i)]]}]], returns: [{for: i, from: 0, to: 99, each: [$(i)]}]}
      - {call: [serve, s, t, g, [{match: last, do: [[gate, z]]}, {times: 70}, {times: 1, do: [[gate, x]]}, {do: [[note, late, [revoked]]]}], {order: key, prefetch: 64}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [seek, t, g, 0, 100], returns: true}
      - {call: [publish, t, 0, last], returns: 100}
      - {call: [open, x], returns: null}
      - {call: [reached, z, 1], returns: null}
      - {call: [open, z], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [notes, late, 0], returns: []}

  - id: service-prefetch-begins-no-record-in-a-pause
    spec: [SV-23, EX-42]
    why: the records ahead come after resume; the call of next is a pause in which the worker would begin one
    new: [9]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 64], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 127, each: [[$(i%64), p]]}]], returns: [{for: i, from: 0, to: 127, each: [$(i/64)]}]}
      - {call: [serve, s, t, g, [{times: 70}, {times: 1, do: [[gate, x]]}, {do: [[note, late, [revoked]]]}], {prefetch: 64}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [pause, t, g], returns: true}
      - {call: [open, x], returns: null}
      - {call: [next, u, g, m, [], 1, 10], returns: {settled: [], records: []}}
      - {call: [notes, late, 0], returns: []}
      - {call: [resume, t, g], returns: true}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [{for: i, from: 0, to: 127, each: [[$(i/2), $(i%2), p, 1]]}]}

  - id: service-prefetch-begins-no-record-of-a-deleted-group
    spec: [SV-23, SV-10]
    why: the service fails instead
    new: [9]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 127, each: [[$(i%64), p]]}]], returns: [{for: i, from: 0, to: 127, each: [$(i/64)]}]}
      - {call: [serve, s, t, g, [{times: 70}, {times: 1, do: [[gate, x]]}, {do: [[note, late, [revoked]]]}], {prefetch: 64}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [delete_group, t, g], returns: true}
      - {call: [open, x], returns: null}
      - {call: [service_wait, s, null], raises: invalid_argument}
      - {call: [notes, late, 0], returns: []}

  - id: service-prefetch-begins-no-record-of-a-removed-member
    spec: [SV-23, SV-10]
    why: other members may have the records ahead by now
    new: [200]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 99, each: [[0, p$(i)]]}]], returns: [{for: i, from: 0, to: 99, each: [$(i)]}]}
      - {call: [serve, s, t, g, [{times: 70}, {times: 1, do: [[gate, x]]}, {do: [[note, late, [revoked]]]}], {member: m, order: key, prefetch: 64}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [leave, t, g, m], returns: true}
      - {call: [open, x], returns: null}
      - {call: [service_wait, s, null], raises: invalid_argument}
      - {call: [notes, late, 0], returns: []}

  - id: service-prefetch-leaves-waiting-records-to-another-service
    spec: [SV-23, SV-24]
    why: the new service handles all 29 records behind the blocked handler, and no record comes twice
    new: [200]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 99, each: [[0, p$(i)]]}]], returns: [{for: i, from: 0, to: 99, each: [$(i)]}]}
      - {call: [serve, s, t, g, [{times: 70}, {times: 1, do: [[gate, x]]}, {do: [[note, late, [revoked]]]}], {order: key, prefetch: 64}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [serve, r, t, g, [{do: [[note, rest, [revoked]]]}], {order: key, prefetch: 64}], returns: null}
      - {call: [notes, rest, 29], returns: [{for: i, from: 71, to: 99, each: [[revoked, false]]}]}
      - {call: [open, x], returns: null}
      - {call: [drain, r, null], returns: null}
      - {call: [notes, rest, 0], returns: [{for: i, from: 71, to: 99, each: [[revoked, false]]}]}
      - {call: [notes, late, 0], returns: []}

  - id: service-prefetch-retries-as-without-it
    spec: [SV-23, SV-24, SV-02]
    why: a record that fails holds back its partition, and only its own failures count for its dead letter
    new: [9]
    steps:
      - {call: [create, t, 16], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 127, each: [[$(i/8), p$(i)]]}]], returns: [{for: i, from: 0, to: 127, each: [$(i%8)]}]}
      - {call: [serve, s, t, g, [{match: p5, ret: throw}, {match: p14, times: 1, ret: throw}], {member: m, max_attempts: 2, backoff: 1, prefetch: 64}], returns: null}
      - {call: [drain, s, null], returns: null}
      - call: [handled, s]
        returns:
          - {for: i, from: 0, to: 5, each: [[0, $(i), p$(i), 1]]}
          - [0, 5, p5, 2]
          - {for: i, from: 6, to: 14, each: [[$(i/8), $(i%8), p$(i), 1]]}
          - [1, 6, p14, 2]
          - {for: i, from: 15, to: 127, each: [[$(i/8), $(i%8), p$(i), 1]]}
      - {call: [causes, t, g], returns: [[0, 5, "threw p5#2", m]]}

  - id: service-prefetch-sends-other-settlements-at-once
    spec: [SV-24, SV-02]
    why: the dead letter exists while its handler still runs
    new: [200]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [{for: i, from: 0, to: 99, each: [[0, p$(i)]]}]], returns: [{for: i, from: 0, to: 99, each: [$(i)]}]}
      - {call: [serve, s, t, g, [{match: p70, do: [[settle, reject, 0, bad], [gate, x]]}], {member: m, order: key, prefetch: 64}], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [causes, t, g], returns: [[0, 70, bad, m]]}
      - {call: [open, x], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[100, 0, 1]]}}
