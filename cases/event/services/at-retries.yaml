# yaml-language-server: $schema=../../case.schema.json
# The retries of a broker from at. retry_record_now ends each back-off, which still counts in full.
system: event
cases:
  - id: at-retries-more-than-three-times
    spec: [SV-01]
    why: a service without options has no limit of attempts
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{times: 5, do: [[settle, retry, 1]]}]], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [{for: i, from: 1, to: 6, each: [[0, 0, a, $(i)]]}]}
      - {call: [causes, t, g], returns: []}

  - id: at-retries-more-than-three-times-in-a-loop
    spec: [SV-01]
    why: a loop without options has no limit of attempts
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - for: i
        from: 1
        to: 4
        each:
          - {call: [consume, l, t, g, [{ret: throw}]], returns: "a#$(i)"}
          - {call: [retry_now, t, g], returns: 1}

  - id: at-retries-for-an-hour-and-rests-at-most-a-minute
    spec: [SV-01, SV-25]
    why: one back-off of 30 seconds and 60 of a minute are the fewest that reach an hour
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, backoff: 30000, jitter: false}], returns: null}
      - {for: i, from: 1, to: 61, each: [{call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}]}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#62", m]]}

  - id: at-retries-for-an-hour-in-a-loop
    spec: [SV-01, SV-25]
    why: a back-off that is longer than a minute is its own limit
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - for: i
        from: 1
        to: 4
        each:
          - {call: [consume, l, t, g, [{ret: throw}], {backoff: 900000, jitter: false}], returns: "a#$(i)"}
          - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, l, t, g, [{ret: throw}], {backoff: 900000, jitter: false}], returns: "a#5"}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}

  - id: at-has-jitter
    spec: [SV-01, SV-25]
    why: one shortened back-off is less than an hour, and two are not
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, backoff: 3600000}], returns: null}
      - {for: i, from: 1, to: 2, each: [{call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}]}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#3", m]]}

  - id: at-has-jitter-in-a-loop
    spec: [SV-01, SV-25]
    why: one shortened back-off is less than an hour
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - for: i
        from: 1
        to: 2
        each:
          - {call: [consume, l, t, g, [{ret: throw}], {backoff: 3600000}], returns: "a#$(i)"}
          - {call: [retry_now, t, g], returns: 1}

  - id: at-keeps-the-first-backoff
    spec: [SV-01]
    why: it is 100, which max_backoff must reach
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [serve, s, t, g, [], {max_backoff: 99}], raises: invalid_argument}
      - {call: [serve, s, t, g, [], {max_backoff: 100}], returns: null}

  - id: at-has-no-limit-of-time-beside-max-attempts
    spec: [SV-01]
    why: a binding must not take 3 for a missing option; the first back-off is longer than an hour
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t, {groups: [g, h]}], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, max_attempts: 3, backoff: 86400000}], returns: null}
      - for: i
        from: 1
        to: 2
        each:
          - {call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}
          - {call: [consume, l, t, h, [{ret: throw}], {max_attempts: 3, backoff: 86400000}], returns: "a#$(i)"}
          - {call: [retry_now, t, h], returns: 1}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#3", m]]}
      - {call: [consume, l, t, h, [{ret: throw}], {max_attempts: 3, backoff: 86400000}], returns: "a#3"}
      - {call: [progress, t, h], returns: {members: 0, partitions: [[1, 0, 1]]}}

  - id: at-takes-another-retry-for
    spec: [SV-01, SV-25]
    why: it replaces the hour
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, retry_for: 14400000, backoff: 3600000, jitter: false}], returns: null}
      - {for: i, from: 1, to: 4, each: [{call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}]}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#5", m]]}

  - id: at-leaves-the-rules-of-join-with-alone
    spec: [SV-01, EX-19]
    why: such a member has no jitter and no limit of time, and its back-offs end at 10 seconds
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join_with, t, g, m, {backoff: 8000}], returns: []}
      - {call: [next_at, t, g, m, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 86400000]], 1, 5], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, m, [], 1, 90000000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, fail, 0]], 0, 90000000], returns: {settled: [1], records: []}}
      - {call: [pending, t, g, 1], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 3, delivery: 0}, member: "", since: 0, rests_until: 90010000}]}

  - id: at-lets-a-test-fail-at-once
    spec: [SV-01, SV-07]
    why: wait_idle of the service raises the first failure, and does not wait for the hour of retries
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}]], returns: null}
      - {call: [service_idle, s, null], returns: "a#1"}

  - id: at-logs-that-drain-waits-for-retries
    spec: [SV-01, SV-06, SV-12]
    why: it does so once, although the record fails again
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{times: 2, ret: throw}], {backoff: 600000}], returns: null}
      - {call: [log, 1], returns: ["handler failed: retry"]}
      - {call: [start, [note, end, [drain, s, null]]], returns: null}
      - {call: [log, 2], returns: ["handler failed: retry", "drain waits for retries: 1"]}
      - {for: i, from: 1, to: 2, each: [{call: [until, [retry_record_now, t, g, 0, 0], true], returns: null}]}
      - {call: [notes, end, 1], returns: [[drain, null]]}
      - {call: [log, 3], returns: ["handler failed: retry", "drain waits for retries: 1", "handler failed: retry"]}
