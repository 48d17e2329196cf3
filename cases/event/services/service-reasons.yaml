# yaml-language-server: $schema=../../case.schema.json
# Why a record of a service or a loop became a dead letter, and what to do with the list.
system: event
cases:
  - id: service-gives-the-last-exception-as-the-reason
    spec: [SV-02, EX-21]
    why: the reason has the type and the text, as the language prints them
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, "größe ✓"], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, max_attempts: 2, backoff: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw größe ✓#2", m]]}

  - id: service-handler-rejects-with-a-reason
    spec: [SV-02, EX-21]
    why: the reason is optional, is cut to 512 bytes, and does not pass to the next record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - call:
          - serve
          - s
          - t
          - g
          - [{match: a, do: [[settle, reject, 0, "größe\n\0✓"]]}, {match: b, do: [[settle, reject, 0]]}, {do: [[settle, reject, 0, {repeat: é, times: 5000}]]}]
          - {member: m}
        returns: null
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "größe\n\0✓", m], [0, 1, "", m], [0, 2, {repeat: é, times: 256}, m]]}
      - {call: [log, 0], returns: []}

  - id: service-handler-retries-with-a-reason
    spec: [SV-02, EX-21]
    why: only the reason of the last attempt is kept, also if that has none
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - call:
          - serve
          - s
          - t
          - g
          - - {match: a, times: 1, ret: throw}
            - {match: a, do: [[settle, retry, 1, still busy]]}
            - {times: 1, do: [[settle, retry, 1, busy]]}
            - {do: [[settle, retry, 1]]}
          - {member: m, max_attempts: 2, backoff: 1}
        returns: null
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, still busy, m], [0, 1, "", m]]}

  - id: service-keeps-the-reason-of-the-first-settlement
    spec: [SV-02, EX-21]
    why: neither a second settlement nor an exception replaces it
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[settle, reject, 0, first], [settle, reject, 0, second]], ret: throw}], {member: m, max_attempts: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, first, m]]}

  - id: service-on-error-gives-its-own-reason
    spec: [SV-02, SV-09]
    why: its settlement is the first
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, on_error: {do: [[settle, reject, 0, no credit]]}}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, no credit, m]]}

  - id: service-keeps-the-handlers-reason-after-on-error
    spec: [SV-02, SV-09]
    why: on_error has settled nothing, and its own exception is not the cause
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {member: m, max_attempts: 1, on_error: {ret: true}}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, r, t, g, [{ret: throw}], {member: o, max_attempts: 1, on_error: {ret: throw}}], returns: null}
      - {call: [drain, r, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "threw a#1", m], [0, 1, "threw b#1", o]]}

  - id: service-loop-gives-reasons
    spec: [SV-02, SV-11]
    why: the reason for an exception is left out here, because a loop in C++ cannot see it
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [consume, l, t, g, [{match: a, do: [[settle, reject, 0, no credit]]}, {do: [[settle, retry, 1, busy]], ret: throw}], {member: m, max_attempts: 1}], returns: "b#1"}
      - {call: [causes, t, g], returns: [[0, 0, no credit, m], [0, 1, busy, m]]}

  - id: service-gets-all-failures-again
    spec: [SV-02, EX-08, EX-21]
    why: redeliver takes both lists, and a record that fails again has the new reason
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{times: 2, do: [[settle, reject, 0, first]]}, {match: b, times: 1, do: [[settle, reject, 0, second]]}], {member: m}], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [redeliver_all, t, g, failures], returns: 2}
      - {call: [service_idle, s, null], returns: null}
      - {call: [causes, t, g], returns: [[0, 1, second, m]]}
      - {call: [redeliver_all, t, g, dead_letters], returns: 1}
      - {call: [service_idle, s, null], returns: null}
      - {call: [redeliver_all, t, g, failures], returns: 0}
      - {call: [redeliver_all, t, g, dead_letters], returns: 0}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1], [0, 0, a, 1], [0, 1, b, 1], [0, 1, b, 1]]}

  - id: service-failures-are-discarded
    spec: [EX-08, EX-21]
    why: discard takes both lists, also empty ones
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [serve, s, t, g, [{do: [[settle, reject, 0, no credit]]}]], returns: null}
      - {call: [service_idle, s, null], returns: null}
      - {call: [discard_all, t, g, failures], returns: 2}
      - {call: [publish, t, 0, c], returns: 1}
      - {call: [publish, t, 1, d], returns: 1}
      - {call: [service_idle, s, null], returns: null}
      - {call: [discard_all, t, g, dead_letters], returns: 2}
      - {call: [discard_all, t, g, failures], returns: 0}
      - {call: [discard_all, t, g, dead_letters], returns: 0}
      - {call: [progress, t, g], returns: {members: 1, partitions: [[2, 0, 0], [2, 0, 0]]}}
