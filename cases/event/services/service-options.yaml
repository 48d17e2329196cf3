# yaml-language-server: $schema=../../case.schema.json
# The arguments of serve and consume.
system: event
cases:
  - id: service-runs-its-workers-at-the-same-time
    spec: [SV-01, SV-12]
    why: the workers share one member, and each partition has one record in flight, so most of them are idle
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 1, c], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {workers: 8}], returns: null}
      - {call: [log, 0], returns: [more workers than partitions]}
      - {call: [reached, x, 2], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, c, 1]]}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0], [0, 0, 0]]}}
      - {call: [open, x], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[2, 0, 0], [1, 0, 0]]}}

  - id: service-warns-only-about-its-own-workers
    spec: [SV-12]
    why: during a deployment, two services together have more workers than partitions
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [serve, s, t, g, [], {workers: 2}], returns: null}
      - {call: [serve, r, t, g, [], {workers: 2}], returns: null}
      - {call: [log, 0], returns: []}
      - {call: [serve, q, t, g, [], {workers: 3}], returns: null}
      - {call: [log, 0], returns: [more workers than partitions]}

  - id: service-caps-its-backoff
    spec: [SV-01]
    why: without max_backoff, these attempts would take minutes
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, max_attempts: 24, backoff: 1, max_backoff: 2, jitter: true}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#24", m]]}

  - id: service-refuses-a-member-that-is-in-the-group
    spec: [SV-01, SV-11]
    why: two services with one member would take each other's records
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, [], {member: m}], returns: null}
      - {call: [serve, r, t, g, [], {member: m}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {member: m, timeout: 1}], raises: invalid_argument}
      - {call: [running, s], returns: true}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0]]}}
      - {call: [stop, s, null], returns: []}
      - {call: [serve, r, t, g, [], {member: m}], returns: null}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[0, 0, 0]]}}

  - id: service-refuses-wrong-arguments
    spec: [SV-01]
    why: a call that fails has created no group and logged nothing; the default back-off is 100
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, u, g, []], raises: invalid_argument}
      - {call: [serve, s, a/b, g, []], raises: invalid_argument}
      - {call: [serve, s, t, a/b, []], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {member: a/b}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {workers: -1}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {workers: 1025}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {max_attempts: -1}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {backoff: -1}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {backoff: 86400001}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {max_backoff: -2}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {max_backoff: 86400001}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {backoff: 3, max_backoff: 2}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {max_backoff: 99}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {handler_timeout: -2}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {handler_timeout: 86400001}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {workers: 2, member: a/b}], raises: invalid_argument}
      - {call: [groups, t], returns: []}
      - {call: [serve, s, t, g, [], {backoff: 86400000, max_backoff: 86400000, jitter: false}], returns: null}
      - {call: [groups, t], returns: [g]}
      - {call: [log, 0], returns: []}

  - id: service-loop-refuses-wrong-arguments
    spec: [SV-11]
    why: a call that fails has created no group
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [consume, l, u, g, [], {timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, a/b, [], {timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {member: a/b, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {max_attempts: -1, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {backoff: -1, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {backoff: 86400001, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {max_backoff: -2, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {max_backoff: 86400001, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {backoff: 3, max_backoff: 2, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {max_backoff: 99, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {handler_timeout: -2, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {handler_timeout: 86400001, timeout: 1}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {timeout: -2}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {timeout: 86400001}], raises: invalid_argument}
      - {call: [groups, t], returns: []}
      - {call: [consume, l, t, g, [], {max_backoff: 100, jitter: true, timeout: 1}], returns: null}
      - {call: [groups, t], returns: [g]}

  - id: service-has-no-more-workers-than-it-is-told
    spec: [SV-01]
    why: the default is 1; the call of next is a pause in which another worker would take a record
    new: [4]
    steps:
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [create, t, 3], returns: true}
      - {call: [create_group, t, h], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {workers: 2}], returns: null}
      - {call: [serve, r, t, h, [{do: [[gate, z]]}]], returns: null}
      - {call: [reached, x, 2], returns: null}
      - {call: [reached, z, 1], returns: null}
      - {call: [next, u, g, m, [], 1, 10], returns: {settled: [], records: []}}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]}
      - {call: [handled, r], returns: [[0, 0, a, 1]]}

  - id: service-retries-for-an-hour-with-every-constructor
    spec: [SV-01, SV-25]
    why: one back-off of 30 seconds and 60 of a minute are the fewest that reach an hour
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, backoff: 30000, jitter: false}], returns: null}
      - {for: i, from: 1, to: 61, each: [{call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}]}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#62", m]]}

  - id: service-has-jitter-with-every-constructor
    spec: [SV-01, SV-25]
    why: one shortened back-off is less than an hour, and two are not
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, backoff: 3600000}], returns: null}
      - {for: i, from: 1, to: 2, each: [{call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}]}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#3", m]]}

  - id: service-takes-the-order-of-its-group-with-every-constructor
    spec: [SV-01, SV-11]
    why: only a new group is ordered by partition
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group, t, g, key], returns: true}
      - {call: [consume, l, t, g, [{ret: break}]], returns: null}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [serve, r, t, h, []], returns: null}
      - {call: [create_group, t, h, key], raises: invalid_argument}
