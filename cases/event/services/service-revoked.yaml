# yaml-language-server: $schema=../../case.schema.json
# A record that its handler has settled was not taken away, so it is never revoked.
system: event
cases:
  - id: service-settled-record-is-not-revoked
    spec: [SV-02]
    why: that holds for each of the four answers
    new: [4]
    steps:
      - {call: [create, t, 4], returns: true}
      - call:
          - serve
          - s
          - t
          - g
          - - {match: a, do: [[note, a, [settle, ack, 0]], [note, a, [revoked]]]}
            - {match: b, do: [[note, b, [settle, retry, 3600000, busy]], [note, b, [revoked]]]}
            - {match: c, do: [[note, c, [settle, reject, 0, bad]], [note, c, [revoked]]]}
            - {match: d, do: [[note, d, [settle, release, 3600000]], [note, d, [revoked]]]}
        returns: null
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [publish, t, 3, d], returns: 0}
      - {call: [notes, a, 2], returns: [[settle, true], [revoked, false]]}
      - {call: [notes, b, 2], returns: [[settle, true], [revoked, false]]}
      - {call: [notes, c, 2], returns: [[settle, true], [revoked, false]]}
      - {call: [notes, d, 2], returns: [[settle, true], [revoked, false]]}

  - id: service-loop-settled-record-is-not-revoked
    spec: [SV-02, SV-11]
    why: a second answer returns false, but does not revoke the record
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, g, [{do: [[note, own, [settle, retry, 3600000, busy]], [note, own, [revoked]], [note, own, [settle, ack, 0]], [note, own, [revoked]]], ret: break}]], returns: null}
      - {call: [notes, own, 0], returns: [[settle, true], [revoked, false], [settle, false], [revoked, false]]}

  - id: service-on-error-settled-record-is-not-revoked
    spec: [SV-02, SV-09]
    why: the answer of on_error is the record's own, too
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{ret: throw}], {on_error: {do: [[note, own, [settle, reject, 0, bad]], [note, own, [revoked]]]}}], returns: null}
      - {call: [notes, own, 2], returns: [[settle, true], [revoked, false]]}

  - id: service-batch-settled-records-are-not-revoked
    spec: [SV-02, SV-20]
    why: the batch's retry is the answer of each of its records
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - call:
          - consume
          - l
          - t
          - g
          - [{match: a, do: [[settle_batch, retry, busy], [note, own, [revoked]]]}, {do: [[note, own, [revoked]], [stop_loop, l]]}]
          - {backoff: 3600000, batches: [2, 0]}
        returns: null
      - {call: [notes, own, 0], returns: [[revoked, false], [revoked, false]]}

  - id: service-settled-record-is-not-revoked-by-a-stop
    spec: [SV-02, SV-04]
    why: the stop gives up on the handler, but has no record to take away
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[settle, ack, 0], [gate, x], [note, own, [revoked]]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [stop, s, 0], returns: [[0, 0]]}
      - {call: [open, x], returns: null}
      - {call: [notes, own, 1], returns: [[revoked, false]]}

  - id: service-record-stays-revoked-after-an-answer
    spec: [SV-02]
    why: an answer that comes too late does not count as the record's own
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, own, [settle, ack, 0]], [note, own, [revoked]]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [open, x], returns: null}
      - {call: [notes, own, 2], returns: [[settle, false], [revoked, true]]}
