# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: file-backup-has-the-state-of-one-instant
    spec: [FI-09]
    why: later calls change only the original, and the backup has its options
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [backup, copy], returns: null}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [create, u, 1], returns: true}
      - {call: [reopen, copy, {create: false}], returns: null}
      - {call: [topics], returns: [t]}
      - {call: [publish, t, 0, c], returns: 1}
      - {call: [publish, t, 0, d], returns: -1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [reopen, first], returns: null}
      - {call: [topics], returns: [t, u]}

  - id: file-backup-has-dead-letters-but-no-members
    spec: [FI-09]
    why: the record in flight is free in the backup without a failed attempt, and stays in flight in the original
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 1}], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [backup, copy], returns: null}
      - {call: [next_at, t, g, m, [[0, 2, ack, 0]], 0, 0], returns: {settled: [1], records: []}}
      - {call: [reopen, copy], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[1, 0, 1]]}}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}
      - {call: [join, t, g, b], returns: [0]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: file-backup-replaces-an-earlier-backup
    spec: [FI-09]
    why: a regular backup uses the same name
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [backup, copy], returns: null}
      - {call: [create, u, 1], returns: true}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, copy], returns: null}
      - {call: [topics], returns: [t, u]}

  - id: file-backup-replaces-no-broker-that-was-in-use
    spec: [FI-09]
    why: a wrong path must not cost the records of another broker
    new: [2]
    steps:
      - {call: [backup, copy], returns: null}
      - {call: [reopen, copy], returns: null}
      - {call: [create, kept, 1], returns: true}
      - {call: [backup, first], raises: invalid_argument}
      - {call: [reopen, first], returns: null}
      - {call: [backup, copy], raises: invalid_argument}
      - {call: [reopen, copy], returns: null}
      - {call: [topics], returns: [kept]}

  - id: file-backup-of-a-closed-broker
    spec: [FI-09]
    why: the call fails like every other, and writes nothing
    new: [2]
    steps:
      - {call: [close], returns: null}
      - {call: [backup, copy], raises: closed}
      - {call: [reopen, copy, {create: false}], raises: invalid_argument}
