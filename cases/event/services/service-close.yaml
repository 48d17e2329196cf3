# yaml-language-server: $schema=../../case.schema.json
# Closing a service or a broker. The cases that need close_warning run only in memory.
system: event
cases:
  - id: close-handles-the-records-that-were-sent
    spec: [SV-41, SV-13]
    why: a program that ends just after its sends would otherwise lose them
    needs: [close_warning]
    new: [100]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, g, []], returns: null}
      - {for: i, from: 0, to: 99, each: [{call: [send, t, r$(i), {time: 5}], returns: {partition: 0, offset: $(i)}}]}
      - {call: [close], returns: null}
      - {call: [handled, s], returns: [{for: i, from: 0, to: 99, each: [[0, $(i), r$(i), 1]]}]}
      - {call: [running, s], returns: false}
      - {call: [log, 0], returns: []}

  - id: close-of-a-service-handles-its-backlog
    spec: [SV-41]
    why: the close begins while the first handler runs; the other service goes on
    needs: [close_warning]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [serve, r, u, g, []], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, end, [close_service, s]]], returns: null}
      - {call: [service_wait, s, 20], raises: timed_out}
      - {call: [open, x], returns: null}
      - {call: [notes, end, 1], returns: [[close_service, null]]}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[3, 0, 0]]}}
      - {call: [running, r], returns: true}

  - id: close-finishes-a-pipeline
    spec: [SV-41]
    why: the later stages are idle when the close begins, whether they were started before or after the first stage
    needs: [close_warning]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [create, v, 1], returns: true}
      - {call: [serve, last, v, g, []], returns: null}
      - call: [serve, first, t, g, [{do: [[gate, x], [send, u, b, {time: 5, timeout: 60000}], [send, u, c, {time: 5, timeout: 60000}]]}]]
        returns: null
      - {call: [serve, second, u, g, [{do: [[send, v, d, {time: 5, timeout: 60000}]]}]], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, end, [close]]], returns: null}
      - {call: [service_wait, last, 20], raises: timed_out}
      - {call: [open, x], returns: null}
      - {call: [notes, end, 1], returns: [[close, null]]}
      - {call: [handled, last], returns: [[0, 0, d, 1], [0, 1, d, 1]]}
      - {call: [log, 0], returns: []}

  - id: close-of-a-service-waits-for-a-slow-earlier-stage
    spec: [SV-41]
    why: blocks and destructors close the last stage first, and the first stage needs more than a second
    needs: [close_warning]
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [serve, first, t, g, [{do: [[gate, x], [send, u, b, {time: 5}]]}]], returns: null}
      - {call: [serve, last, u, g, []], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, end, [close_service, last]]], returns: null}
      - {call: [service_wait, last, 1200], raises: timed_out}
      - {call: [open, x], returns: null}
      - {call: [notes, end, 1], returns: [[close_service, null]]}
      - {call: [handled, last], returns: [[0, 0, b, 1]]}

  - id: close-waits-for-a-handler-that-feeds-its-own-topic
    spec: [SV-41]
    why: seven handlers wait 200 ms each, which is longer than the records of other senders would get
    needs: [close_warning]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [serve, idle, u, g, []], returns: null}
      - {call: [serve, s, t, g, [{times: 7, do: [[note, waits, [service_wait, idle, 200]], [send, t, a, {time: 5}]]}]], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [close_service, s], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[8, 0, 0]]}}

  - id: close-ends-the-wait-of-a-batch
    spec: [SV-41, SV-40]
    why: the batch would wait a day for its second record
    needs: [close_warning]
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [serve, s, t, g, [], {batches: [2, 86400000]}], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [service_idle, s, 20], raises: timed_out}
      - {call: [close], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1]]}
      - {call: [log, 0], returns: []}

  - id: close-waits-for-no-delay-backoff-or-pause
    spec: [SV-41, SV-13]
    why: only a and c can run now; the log counts a, the record behind it, the delayed record and the paused group's record
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [serve, s, t, g, [{match: a, do: [[settle, retry, 3600000]]}]], returns: null}
      - {call: [serve, r, u, g, []], returns: null}
      - {call: [pause, u, g], returns: true}
      - {call: [publish, u, 0, paused], returns: 0}
      - {call: [send, t, late, {time: 5, partition: 1, not_before: 10000000000000}], returns: {partition: 1, offset: -2}}
      - {call: [publish_many, t, [[0, a], [0, b], [1, c]]], returns: [0, 1, 0]}
      - {call: [close], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [1, 0, c, 1]]}
      - {call: [handled, r], returns: []}
      - {call: [log, 1], returns: ["records were not handled: 4"]}

  - id: close-waits-for-a-running-handler
    spec: [SV-41]
    why: in every home, the handler can still send and settle
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, order, [send, u, b, {time: 5}]], [note, order, [settle, ack, 0]]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, order, [close]]], returns: null}
      - {call: [service_wait, s, 20], raises: timed_out}
      - {call: [open, x], returns: null}
      - {call: [notes, order, 3], returns: [[send, {partition: 0, offset: 0}], [settle, true], [close, null]]}
