# yaml-language-server: $schema=../../case.schema.json
# Deliveries that end without a result. The first three of a record are free.
system: event
cases:
  - id: loop-gets-past-a-record-that-ends-each-loop
    spec: [SV-39, SV-11]
    why: the fifth start finds the first of 21 records in its back-off, and handles the other keys
    new: [99]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, bad, {time: 5, key: bad}], returns: {partition: 0, offset: 0}}
      - {for: i, from: 1, to: 20, each: [{call: [send, t, good, {time: 5, key: k$(i)}], returns: {partition: 0, offset: $(i)}}]}
      - for: i
        from: 1
        to: 4
        each:
          - {call: [consume, l$(i), t, g, [{match: bad, ret: break}], {order: key, max_backoff: 3600000}], returns: null}
          - {call: [handled, l$(i)], returns: [[0, 0, bad, 1]]}
      - {call: [log, 1], returns: ["handler failed: retry offset=0 attempt=1 key=bad"]}
      - {call: [consume, l, t, g, [{match: bad, ret: break}], {timeout: 1}], returns: null}
      - {call: [handled, l], returns: [{for: i, from: 1, to: 20, each: [[0, $(i), good, 1]]}]}
      - call: [pending, t, g, 9]
        returns:
          - record: {topic: t, partition: 0, offset: 0, payload: bad, attempt: 2, delivery: 0, attributes: {time: 5, key: bad, headers: []}}
            member: ""
            since: 0
            rests_until: {set: true}
            reason: its worker has ended, and the record has used up its three free returns

  - id: loop-gets-to-the-other-partitions-of-a-record-that-ends-each-loop
    spec: [SV-39]
    why: each new member begins with partition 0; the record's own partition keeps its order
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish_many, t, [[0, bad], [0, behind], [1, good]]], returns: [0, 1, 0]}
      - {for: i, from: 1, to: 4, each: [{call: [consume, l$(i), t, g, [{match: bad, ret: break}], {max_backoff: 3600000}], returns: null}]}
      - {call: [consume, l, t, g, [{match: bad, ret: break}], {timeout: 1}], returns: null}
      - {call: [handled, l], returns: [[1, 0, good, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [1, 0, 0]]}}

  - id: loop-makes-a-dead-letter-of-a-record-that-ends-each-loop
    spec: [SV-39, SV-25]
    why: two of the longest back-offs use up retry_for, although the first back-off after a failure is short
    needs: [worker_log]
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, bad], returns: 0}
      - for: i
        from: 1
        to: 3
        each:
          - {call: [consume, f$(i), t, g, [{ret: break}], {retry_for: 120000, jitter: false}], returns: null}
          - {call: [retry_now, t, g], returns: 0}
      - for: i
        from: 1
        to: 2
        each:
          - {call: [consume, l$(i), t, g, [{ret: break}], {retry_for: 120000, jitter: false}], returns: null}
          - {call: [handled, l$(i)], returns: [[0, 0, bad, $(i)]]}
          - {call: [retry_now, t, g], returns: 1}
      - {call: [consume, l, t, g, [{ret: break}], {member: m, retry_for: 120000, jitter: false}], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "its worker has ended, and the record has used up its three free returns", m]]}
      - {call: [log, 3], returns: ["handler failed: retry attempt=1", "handler failed: retry attempt=2", "new dead letter attempt=3"]}

  - id: loop-lets-the-other-records-of-a-returned-batch-through
    spec: [SV-39, SV-21]
    why: the batch makes no dead letter at its last attempt, and its records then come alone
    new: [9]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b], [2, bad]]], returns: [0, 0, 0]}
      - {for: i, from: 1, to: 4, each: [{call: [consume, l$(i), t, g, [{match: bad, ret: break}], {max_attempts: 1, batches: [9, 0]}], returns: null}]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0], [0, 1, 0], [0, 1, 0]]}}
      - {call: [retry_now, t, g], returns: 3}
      - {call: [consume, l, t, g, [{match: bad, ret: break}], {max_attempts: 1, batches: [9, 0]}], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0], [1, 0, 0], [1, 0, 1]]}}

  - id: service-returns-the-record-on-which-a-stop-gives-up
    spec: [SV-39, SV-04]
    why: the handler hangs, and each stop has a limit
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - for: i
        from: 1
        to: 4
        each:
          - {call: [serve, s$(i), t, g, [{do: [[gate, x]]}]], returns: null}
          - {call: [reached, x, $(i)], returns: null}
          - {call: [stop, s$(i), 0], returns: [[0, 0]]}
          - {call: [handled, s$(i)], returns: [[0, 0, a, 1]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 1, 0]]}}
      - {call: [log, 1], returns: ["handler failed: retry offset=0"]}

  - id: service-counts-the-releases-without-a-delay
    spec: [SV-39, SV-02]
    why: a failure in between does not make returns free again
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call: [serve, s, t, g, [{times: 2, do: [[settle, release, 0]]}, {times: 1, do: [[settle, retry, 0]]}, {do: [[settle, release, 0]]}], {member: m, max_attempts: 3, backoff: 1, max_backoff: 1}]
        returns: null
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 0, a, 1], [0, 0, a, 1], [0, 0, a, 2], [0, 0, a, 2], [0, 0, a, 3]]}
      - {call: [causes, t, g], returns: [[0, 0, "its handler has released it, and the record has used up its three free returns", m]]}

  - id: service-counts-no-release-with-a-delay
    spec: [SV-39]
    why: that is how a handler waits out an outage, and it leaves the three returns free
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call: [serve, s, t, g, [{times: 5, do: [[settle, release, 1]]}, {times: 3, do: [[settle, release, 0]]}], {max_attempts: 1}]
        returns: null
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [{for: i, from: 1, to: 9, each: [[0, 0, a, 1]]}]}
      - {call: [causes, t, g], returns: []}

  - id: service-counts-returns-anew-for-the-next-record-and-after-a-seek
    spec: [SV-39, EX-09]
    why: the count belongs to the attempts of one record
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, keeps], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {for: i, from: 1, to: 3, each: [{call: [consume, a$(i), t, g, [{ret: break}], {max_attempts: 1}], returns: null}]}
      - {for: i, from: 1, to: 3, each: [{call: [consume, b$(i), t, g, [{match: b, ret: break}], {max_attempts: 1}], returns: null}]}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {for: i, from: 1, to: 3, each: [{call: [consume, c$(i), t, g, [{ret: break}], {max_attempts: 1}], returns: null}]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}

  - id: service-counts-no-return-if-a-stop-ends-a-wait-for-room
    spec: [SV-39, SV-35]
    why: the record has no free return left, but the cause is the full topic
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, u, 0, old], returns: 0}
      - {call: [publish, t, 0, a], returns: 0}
      - call: [serve, s, t, g, [{times: 3, do: [[settle, release, 0]]}, {do: [[open, x], [send, u, b, {time: 5, timeout: 60000}]], ret: throw}], {max_attempts: 1}]
        returns: null
      - {call: [gate, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
