# yaml-language-server: $schema=../../case.schema.json
# What a worker says about its group and its dead letters.
system: event
cases:
  - id: log-names-the-groups-beside-a-new-one
    spec: [SV-30]
    why: a misspelled group would handle each record again; the first group and one that exists are no news
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [serve, s, t, billing, []], returns: null}
      - {call: [serve, r, t, biling, []], returns: null}
      - {call: [serve, q, t, billing, []], returns: null}
      - {call: [consume, l, t, mail, [], {timeout: 1}], returns: null}
      - {call: [log, 0], returns: ["created a group beside others: billing", "created a group beside others: biling, billing"]}

  - id: log-has-the-start-and-the-wait-of-run
    spec: [SV-30, SV-26]
    why: the lag includes the record in flight, and an idle service has no handler to name
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [send, t, a, {time: 5, key: ann, id: order-17}], returns: {partition: 0, offset: 0}}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [serve, r, u, g, []], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, end, [run, [s, r]]]], returns: null}
      - {call: [log, 2], returns: ["serving: 2", "serving: 0"]}
      - {call: [stop, r, null], returns: []}
      - {call: [start, [stop, s, null]], returns: null}
      - {call: [log, 3], returns: ["serving: 2", "serving: 0", "run waits for a handler key=ann id=order-17"]}
      - {call: [open, x], returns: null}
      - {call: [notes, end, 1], returns: [[run, null]]}

  - id: log-has-each-dead-letter-of-a-worker-once
    spec: [SV-31, SV-09]
    why: by a rejection, by the last retry, behind on_error, and in a loop; a failure that is logged needs no second line
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, key: ann, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, c, {time: 5, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [serve, s, t, g, [{match: a, do: [[settle, reject, 0]]}, {match: b, do: [[settle, retry, 1]]}, {ret: throw}], {max_attempts: 1}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [send, t, d, {time: 5, id: d}], returns: {partition: 0, offset: 3}}
      - {call: [serve, r, t, g, [{ret: throw}], {max_attempts: 1, on_error: {ret: true}}], returns: null}
      - {call: [drain, r, null], returns: null}
      - {call: [send, t, e, {time: 5, id: e}], returns: {partition: 0, offset: 4}}
      - {call: [consume, l, t, g, [{ret: throw}], {max_attempts: 1}], returns: "e#1"}
      - call: [log, 5]
        returns: [new dead letter key=ann id=a, new dead letter id=b, "handler failed: dead letter id=c", new dead letter id=d, new dead letter id=e]

  - id: log-has-a-dead-letter-of-an-operator-once
    spec: [SV-31, EX-54]
    why: the next service logs what was rejected without a member, and of two services only one logs
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, key: ann, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [consume, l, t, g, [{ret: throw}], {backoff: 3600000}], returns: "a#1"}
      - {call: [reject_id, t, g, a], returns: true}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [serve, r, t, g, [{do: [[gate, x]]}]], returns: null}
      - {call: [log, 1], returns: [new dead letter key=ann id=a]}
      - {call: [send, t, b, {time: 5, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [reached, x, 1], returns: null}
      - {call: [reject_id, t, g, b], returns: true}
      - {call: [log, 2], returns: [new dead letter key=ann id=a, new dead letter id=b]}
      - {call: [open, x], returns: null}
      - {call: [stop, s, null], returns: []}
      - {call: [stop, r, null], returns: []}
      - {call: [log, 0], returns: [new dead letter key=ann id=a, new dead letter id=b]}

  - id: log-has-a-retry-with-a-reason
    spec: [SV-37]
    why: a loop has no other way to log a failure; a retry without a reason and a release are no news
    needs: [worker_log]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, key: ann, id: a}], returns: {partition: 0, offset: 0}}
      - call:
          - consume
          - l
          - t
          - g
          - - {times: 1, do: [[settle, retry, 0]]}
            - {times: 1, do: [[settle, release, 0]]}
            - {times: 1, do: [[settle, retry, 0, no stock]]}
            - {do: [[settle, ack, 0]], ret: break}
          - {max_attempts: 9}
        returns: null
      - {call: [log, 1], returns: ["handler failed: retry attempt=2 key=ann id=a"]}

  - id: log-has-the-retry-of-a-handler-with-a-reason
    spec: [SV-37, SV-31]
    why: the last attempt has only the line of its dead letter
    needs: [worker_log]
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [serve, s, t, g, [{do: [[settle, retry, 1, no stock]]}], {max_attempts: 2}], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [log, 2], returns: ["handler failed: retry attempt=1 id=a", new dead letter attempt=2 id=a]}

  - id: log-has-a-retry-after-an-ack
    spec: [SV-37]
    why: the retry has no effect, and only the first such call is logged
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [serve, s, t, g, [{do: [[settle, ack, 0], [settle, retry, 1, busy]]}]], returns: null}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 0, a, 1], [0, 1, b, 1]]}
      - {call: [log, 1], returns: [a record is settled too late]}
