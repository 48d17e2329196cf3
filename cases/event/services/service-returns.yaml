# yaml-language-server: $schema=../../case.schema.json
# A record that the workers of one process give back again and again.
# The warning of close confines the loops to memory. Elsewhere, an adapter may give each loop another connection.
system: event
cases:
  - id: loop-names-a-record-that-ten-loops-have-given-back
    spec: [SV-39]
    why: a program that starts its loop again after each error never gets to the second record
    needs: [worker_log]
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, bad], [0, good]]], returns: [0, 1]}
      - {call: [consume, l1, t, g, [{ret: break}]], returns: null}
      - {call: [consume, l2, t, g, [{ret: break}]], returns: null}
      - {call: [consume, l3, t, g, [{ret: break}]], returns: null}
      - {call: [consume, l4, t, g, [{ret: break}]], returns: null}
      - {call: [consume, l5, t, g, [{ret: break}]], returns: null}
      - {call: [consume, l6, t, g, [{ret: break}]], returns: null}
      - {call: [consume, l7, t, g, [{ret: break}]], returns: null}
      - {call: [consume, l8, t, g, [{ret: break}]], returns: null}
      - {call: [consume, l9, t, g, [{ret: break}]], returns: null}
      - {call: [consume, l10, t, g, [{ret: break}]], returns: null}
      - {call: [consume, l11, t, g, [{ret: break}]], returns: null}
      - {call: [handled, l11], returns: [[0, 0, bad, 1]]}
      - {call: [close], returns: null}
      - {call: [log, 2], returns: ["record keeps coming back without an attempt offset=0", "records were not handled: 2"]}

  - id: loop-names-a-batch-that-ten-loops-have-given-back
    spec: [SV-39, SV-20]
    why: break releases the records of a batch
    needs: [worker_log]
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, bad], returns: 0}
      - {call: [consume, l1, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [consume, l2, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [consume, l3, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [consume, l4, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [consume, l5, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [consume, l6, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [consume, l7, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [consume, l8, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [consume, l9, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [consume, l10, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [consume, l11, t, g, [{ret: break}], {batches: [2, 0]}], returns: null}
      - {call: [close], returns: null}
      - {call: [log, 2], returns: ["record keeps coming back without an attempt offset=0", "records were not handled: 1"]}

  - id: service-names-a-released-record-once
    spec: [SV-39]
    why: nine releases are not enough for the first record, and 25 give one entry for the second
    needs: [worker_log]
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - call: [serve, s, t, g, [{match: a, times: 9, do: [[settle, release, 0]]}, {match: b, times: 25, do: [[settle, release, 0]]}], {max_attempts: 3}]
        returns: null
      - {call: [drain, s, null], returns: null}
      - {call: [log, 1], returns: ["record keeps coming back without an attempt offset=1"]}

  - id: service-names-one-of-the-records-that-are-released-with-a-delay
    spec: [SV-39]
    why: an outage makes the handlers release every record, so the log names only one in a minute
    needs: [worker_log]
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - call: [serve, s, t, g, [{match: a, times: 10, do: [[settle, release, 1]]}, {match: b, times: 10, do: [[settle, release, 1]]}], {max_attempts: 3}]
        returns: null
      - {call: [drain, s, null], returns: null}
      - {call: [log, 1], returns: ["record keeps coming back without an attempt offset=0"]}

  - id: service-counts-the-releases-of-each-attempt
    spec: [SV-39]
    why: the first record fails between its releases, so only the second is named
    needs: [worker_log]
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - call: [serve, s, t, g, [{match: a, times: 6, do: [[settle, release, 0]]}, {match: a, times: 1, do: [[settle, retry, 0]]}, {match: a, times: 6, do: [[settle, release, 0]]}, {match: b, times: 10, do: [[settle, release, 0]]}], {max_attempts: 3}]
        returns: null
      - {call: [drain, s, null], returns: null}
      - {call: [log, 1], returns: ["record keeps coming back without an attempt offset=1"]}
