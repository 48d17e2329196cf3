# yaml-language-server: $schema=../../case.schema.json
# The option retry_for. retry_now and retry_record_now end each back-off, which still counts in full.
# The back-offs last for hours, so the time of the attempts changes no result.
system: event
cases:
  - id: retry-for-ends-when-the-backoffs-reach-it
    spec: [SV-25]
    why: by partition, each record has its own retry time, and there is no limit of attempts
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [serve, s, t, g, [{ret: throw}], {jitter: false, member: m, retry_for: 14400000, backoff: 3600000}], returns: null}
      - {for: i, from: 0, to: 7, each: [{call: [until, [retry_record_now, t, g, 0, $(i/4)], true], returns: null}]}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#5", m], [0, 1, "threw b#5", m]]}

  - id: retry-for-belongs-to-the-record-by-key
    spec: [SV-25, EX-24]
    why: the next record of the key begins at 0, and the last back-off may end after retry_for
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a1, {time: 5, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 5, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, order: key, retry_for: 11400000, backoff: 3600000, max_backoff: 86400000}], returns: null}
      - {for: i, from: 0, to: 5, each: [{call: [until, [retry_record_now, t, g, 0, $(i/3)], true], returns: null}]}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a1#4", m], [0, 1, "threw a2#4", m]]}

  - id: retry-for-counts-slow-attempts-but-not-the-first
    spec: [SV-25, SV-15]
    why: each attempt takes longer than retry_for, and the back-off is shorter
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {retry_for: 10, backoff: 1, handler_timeout: 20}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}

  - id: retry-for-counts-the-rest-of-a-retry-but-not-of-a-release
    spec: [SV-25, SV-22]
    why: a release is no failed attempt
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{times: 1, do: [[settle, retry, 3600000]]}, {times: 1, do: [[settle, release, 86400000]]}, {do: [[settle, retry, 3600000, late]]}], {member: m, retry_for: 7200000}], returns: null}
      - {for: i, from: 1, to: 3, each: [{call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}]}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 0, a, 2], [0, 0, a, 2], [0, 0, a, 3]]}
      - {call: [causes, t, g], returns: [[0, 0, late, m]]}

  - id: retry-for-and-max-attempts-end-at-the-first-limit
    spec: [SV-25]
    why: g reaches its attempts first, and h its time
    new: [4]
    steps:
      - {call: [create_with, t, {groups: [g, h]}], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, max_attempts: 3, retry_for: 315360000000, backoff: 1}], returns: null}
      - {call: [serve, r, t, h, [{ret: throw}], {member: m, max_attempts: 3, retry_for: 1, backoff: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [drain, r, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#3", m]]}
      - {call: [causes, t, h], returns: [[0, 0, "threw a#2", m]]}

  - id: retry-for-goes-on-in-the-next-loop
    spec: [SV-25, SV-11]
    why: the retry time belongs to the group, not to the member
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - for: i
        from: 1
        to: 3
        each:
          - {call: [consume, l, t, g, [{ret: throw}], {jitter: false, retry_for: 10800000, backoff: 3600000}], returns: "a#$(i)"}
          - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, l, t, g, [{ret: throw}], {jitter: false, retry_for: 10800000, backoff: 3600000}], returns: "a#4"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}

  - id: retry-for-counts-the-backoff-of-a-batch
    spec: [SV-25, SV-21]
    why: both records have failed once together, so a's second failure reaches the limit
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [consume, l, t, g, [{ret: throw}], {jitter: false, order: key, retry_for: 3600000, backoff: 3600000, batches: [2, 0]}], returns: "a#1"}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: key, in_flight: 0, retrying: 2, held_back: 0}]}}
      - {call: [retry_now, t, g], returns: 2}
      - {call: [consume, l, t, g, [{ret: throw}], {jitter: false, order: key, retry_for: 3600000, backoff: 3600000, batches: [2, 0]}], returns: "a#2"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 1, 1]]}}

  - id: retry-for-begins-again-for-a-dead-letter
    spec: [SV-25, EX-08]
    why: in both orders, a dead letter that is offered again has the whole time again
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [{ret: throw}], {jitter: false, member: m, retry_for: 7200000, backoff: 3600000}], returns: null}
      - {call: [serve, r, t, k, [{ret: throw}], {jitter: false, member: m, retry_for: 7200000, backoff: 3600000, order: key}], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - for: j
        from: 1
        to: 2
        each:
          - {for: i, from: 1, to: 2, each: [{call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}]}
          - {for: i, from: 1, to: 2, each: [{call: [until, [retry_record_now, t, k, 0, 0], true], returns: null}]}
          - {call: [until, [wait_idle, t, g], null], returns: null}
          - {call: [until, [wait_idle, t, k], null], returns: null}
          - {call: [causes, t, g], returns: [[0, 0, "threw a#3", m]]}
          - {call: [causes, t, k], returns: [[0, 0, "threw a#3", m]]}
          - {call: [redeliver_all, t, g, failures], returns: 1}
          - {call: [redeliver_all, t, k, failures], returns: 1}

  - id: retry-for-begins-again-after-a-seek
    spec: [SV-25, EX-09]
    why: the retry time ends with the count of attempts
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{ret: throw}], {retry_for: 7200000, backoff: 3600000}], returns: "a#1"}
      - {call: [seek, t, g, 0, 0], returns: true}
      - for: i
        from: 1
        to: 2
        each:
          - {call: [consume, l, t, g, [{ret: throw}], {retry_for: 7200000, backoff: 3600000}], returns: "a#$(i)"}
          - {call: [retry_now, t, g], returns: 1}

  - id: retry-for-alternates-between-retries-and-other-records
    spec: [SV-25, EX-23]
    why: three retries are due in each group; only without retry_for do they all come first
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join_with, t, h, m, {order: key}], returns: []}
      - {call: [publish_many, t, [{for: i, from: 0, to: 5, each: [[0, x]]}]], returns: [0, 1, 2, 3, 4, 5]}
      - {call: [next_at, t, g, m, [], 3, 5], returns: {settled: [], records: [{for: i, from: 0, to: 2, each: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+1)}]}]}}
      - {call: [next_at, t, h, m, [], 3, 5], returns: {settled: [], records: [{for: i, from: 0, to: 2, each: [{topic: t, partition: 0, offset: $(i), payload: x, attempt: 1, delivery: $(i+4)}]}]}}
      - {call: [next_at, t, g, m, [{for: i, from: 1, to: 3, each: [[0, $(i), retry, 1]]}], 0, 5], returns: {settled: [1, 1, 1], records: []}}
      - {call: [next_at, t, h, m, [{for: i, from: 4, to: 6, each: [[0, $(i), retry, 1]]}], 0, 5], returns: {settled: [1, 1, 1], records: []}}
      - {call: [consume, l, t, g, [], {order: key, retry_for: 3600000, timeout: 1}], returns: null}
      - {call: [handled, l], returns: [{for: i, from: 0, to: 2, each: [[0, $(i), x, 2], [0, $(i+3), x, 1]]}]}
      - {call: [consume, k, t, h, [], {order: key, max_attempts: 3, timeout: 1}], returns: null}
      - {call: [handled, k], returns: [{for: i, from: 0, to: 5, each: [[0, $(i), x, $(2-i/3)]]}]}

  - id: retry-for-makes-drain-log-a-failure-that-comes-meanwhile
    spec: [SV-06, SV-12, SV-25]
    why: on_error replaces the entry of the failure, so the order of the entries is certain
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, later, {time: 5, not_before: 10000000000000, id: x}], returns: {partition: 0, offset: -2}}
      - {call: [serve, s, t, g, [{times: 1, ret: throw}], {retry_for: 7200000, backoff: 3600000, on_error: {ret: true}}], returns: null}
      - {call: [start, [note, end, [drain, s, null]]], returns: null}
      - {call: [log, 1], returns: ["drain waits for delayed records: 1"]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [log, 2], returns: ["drain waits for delayed records: 1", "drain waits for retries: 1"]}
      - {call: [cancel, t, x], returns: true}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [notes, end, 1], returns: [[drain, null]]}

  - id: retry-for-refuses-wrong-times
    spec: [SV-25]
    why: a call that fails has created no group
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {retry_for: -2}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {retry_for: 315360000001}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {retry_for: -2, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {retry_for: 315360000001, timeout: 1}], raises: invalid_argument}
      - {call: [groups, t], returns: []}
      - {call: [consume, l, t, g, [], {retry_for: 315360000000, timeout: 1}], returns: null}
