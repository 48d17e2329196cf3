# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: file-defaults-allow-large-payloads-and-kafka-names
    spec: [FI-01]
    why: a new file takes text of 1 MiB, and names with dots
    new: [1]
    steps:
      - {call: [reopen, other], returns: null}
      - {call: [topics], returns: []}
      - {call: [create, shop.orders, 1], returns: true}
      - {call: [publish, shop.orders, 0, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, shop.orders, 0, {repeat: x, times: 1048576}], returns: 0}

  - id: file-defaults-are-the-values-of-the-contract
    spec: [FI-01]
    why: an option that differs from the default would be refused
    new: [1]
    steps:
      - {call: [reopen, other], returns: null}
      - {call: [reopen, other, {capacity: 1000000, max_payload: 1048576, binary: false}], returns: null}
      - {call: [reopen, other, {capacity: 999999}], raises: invalid_argument}
      - {call: [reopen, other, {max_bytes: 9223372036854775807}], raises: invalid_argument}

  - id: file-keeps-capacity-and-max-payload
    spec: [FI-01]
    why: options that are not set come from the file, not from the defaults
    new: [2, {max_payload: 3}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [create, shop.orders, 1], raises: invalid_argument}
      - {call: [publish, t, 0, abcd], raises: invalid_argument}
      - {call: [publish, t, 0, abc], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: -1}

  - id: file-keeps-binary
    spec: [FI-01, OP-01]
    why: a binding must learn from the file that payloads are bytes
    new: [2, {binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [publish, t, 0, {hex: ff00}], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}}]}

  - id: file-keeps-max-bytes
    spec: [FI-01, OP-03]
    why: the limit and the stored bytes both survive
    new: [5, {max_bytes: 33}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [reopen, first], returns: null}
      - {call: [publish, t, 0, b], returns: -1}

  - id: file-refuses-other-options
    spec: [FI-01]
    why: each option is compared, also false, and a refusal changes nothing
    new: [2, {max_payload: 3, binary: true, kafka_limits: true, max_bytes: 500}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [reopen, first, {capacity: 3}], raises: invalid_argument}
      - {call: [reopen, first, {max_payload: 4}], raises: invalid_argument}
      - {call: [reopen, first, {binary: false}], raises: invalid_argument}
      - {call: [reopen, first, {max_bytes: 501}], raises: invalid_argument}
      - {call: [reopen, first, {capacity: 2, max_payload: 3, binary: true, max_bytes: 500}], returns: null}
      - {call: [topics], returns: [t]}

  - id: file-refuses-options-that-it-lacks
    spec: [FI-01]
    why: an option cannot be turned on later
    new: [2]
    steps:
      - {call: [reopen, first, {binary: true}], raises: invalid_argument}
      - {call: [reopen, first, {max_bytes: 500}], raises: invalid_argument}
      - {call: [reopen, first, {binary: false}], returns: null}

  - id: file-is-not-created-by-a-refused-open
    spec: [FI-01, AT-01]
    why: neither create false nor a wrong option leaves a broker behind
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [reopen, other, {create: false}], raises: invalid_argument}
      - {call: [reopen, other, {capacity: -1}], raises: invalid_argument}
      - {call: [reopen, other, {max_payload: 1048577}], raises: invalid_argument}
      - {call: [reopen, other, {create: false}], raises: invalid_argument}
      - {call: [reopen, first, {create: false}], returns: null}
      - {call: [topics], returns: [t]}
      - {call: [reopen, other, {create: true}], returns: null}
      - {call: [reopen, other, {create: false}], returns: null}
      - {call: [topics], returns: []}

  - id: file-keeps-records-and-offsets
    spec: [FI-02]
    why: a group goes on after its last ack, with or without sync, and a record keeps its attributes
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [reopen, first, {sync: true}], returns: null}
      - {call: [send, t, b, {time: 5, key: k, headers: [[name, value]]}], returns: {partition: 0, offset: 1}}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [[name, value]]}}]}}
      - {call: [publish, t, 0, c], returns: 2}

  - id: file-keeps-acks-with-sync-for-sends
    spec: [FI-02, FI-03]
    why: a settlement that does not wait for the disk is in the file like a send that does
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [reopen, first, {sync_sends: true}], returns: null}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [reopen, first, {sync: true, sync_sends: true}], returns: null}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: file-keeps-calls-with-the-sync-off
    spec: [FI-02, FI-03]
    why: a send and a settlement that do not wait for the disk are in the file after close
    new: [3]
    steps:
      - {call: [reopen, first, {sync_sends: false}], returns: null}
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: file-takes-each-combination-of-sync-options
    spec: [FI-03]
    why: sync applies whatever sync_sends is, and each connection chooses for itself, because the file keeps neither
    new: [10]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [reopen, first, {sync: true, sync_sends: false}], returns: null}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [reopen, first, {sync: false, sync_sends: false}], returns: null}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [reopen, first, {sync: false, sync_sends: true}], returns: null}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [reopen, first, {sync: false}], returns: null}
      - {call: [publish, t, 0, d], returns: 3}

  - id: file-keeps-dead-letters-and-attempts
    spec: [FI-02, EX-21]
    why: a dead letter keeps its cause and its number, and a failed attempt still counts
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "no credit", 7], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 8], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, retry, 0]], 0, 8], returns: {settled: [1], records: []}}
      - {call: [reopen, first], returns: null}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, reason: "no credit", member: m, time: 7}]}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [next_at, t, g, b, [], 1, 9], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 3}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}

  - id: file-close-ends-members-and-counts-no-attempt
    spec: [FI-04]
    why: the record would be a dead letter if its only attempt counted
    new: [3]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 1}], returns: [0, 1]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [reopen, first], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0], [0, 0, 0]]}}
      - {call: [join, t, g, b], returns: [0, 1]}
      - {call: [next_at, t, g, b, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2}]}}

  - id: file-close-stops-a-service-and-keeps-its-result
    spec: [SV-41, FI-04]
    why: the service stops while its handler runs, and the second record waits in the file
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [serve, s, t, g, [{do: [[gate, x], [note, order, [send, u, c, {time: 5}]]]}]], returns: null}
      - {call: [reached, x, 1], returns: null}
      - {call: [start, [note, order, [close]]], returns: null}
      - {call: [until, [running, s], false], returns: null}
      - {call: [open, x], returns: null}
      - {call: [notes, order, 2], returns: [[send, {partition: 0, offset: 0}], [close, null]]}
      - {call: [reopen, first], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 0]]}}
      - {call: [publish, u, 0, d], returns: 1}
