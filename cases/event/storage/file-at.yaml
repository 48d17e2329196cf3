# yaml-language-server: $schema=../../case.schema.json
# What a file keeps of at and of retry_for.
system: event
cases:
  - id: file-from-at-has-the-default-limits
    spec: [AT-02, FI-01]
    why: an option that differs would be refused, and a file has no max_bytes
    new: [0, {at: ""}]
    steps:
      - {call: [reopen, first, {capacity: 1000000, max_payload: 1048576, binary: false}], returns: null}
      - {call: [reopen, first, {max_bytes: 268435456}], raises: invalid_argument}

  - id: file-keeps-its-settings-for-at
    spec: [AT-02]
    why: the defaults are only for a new broker, and options that are set must match
    new: [2, {max_payload: 3, binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [create, shop.orders, 1], raises: invalid_argument}
      - {call: [publish, t, 0, abcd], raises: invalid_argument}
      - {call: [publish_many, t, [[0, {hex: ff}], [0, b], [0, c]]], returns: [0, 1, -1]}
      - {call: [reopen, first, {capacity: 2, max_payload: 3, binary: true}], returns: null}
      - {call: [reopen, first, {capacity: 3}], raises: invalid_argument}
      - {call: [reopen, first, {max_payload: 4}], raises: invalid_argument}
      - {call: [reopen, first, {binary: false}], raises: invalid_argument}
      - {call: [reopen, first, {max_bytes: 1000}], raises: invalid_argument}

  - id: file-does-not-keep-the-default-order
    spec: [AT-03]
    why: it belongs to the connection, whichever call has created the file, and a group keeps its order
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, p], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [create_group, t, p], returns: false}
      - {call: [create_with, t, {groups: [k, p]}], returns: false}
      - {call: [reopen, first], returns: null}
      - {call: [create_group, t, k], returns: false}
      - {call: [join, t, p, m], returns: [0]}
      - {call: [join, t, k, m], raises: invalid_argument}

  - id: file-keeps-the-retry-time
    spec: [SV-25, FI-02, FI-09, AT-05]
    why: in both orders, an hour from before the reopen and an hour from before the backup count
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t, {groups: [k]}], returns: true}
      - {call: [create_group, t, p, partition], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [consume, l, t, k, [{ret: throw}], {retry_for: 7200000, backoff: 3600000, jitter: false}], returns: "a#1"}
      - {call: [consume, l, t, p, [{ret: throw}], {retry_for: 7200000, backoff: 3600000, jitter: false}], returns: "a#1"}
      - {call: [reopen, first], returns: null}
      - {call: [retry_now, t, k], returns: 1}
      - {call: [retry_now, t, p], returns: 1}
      - {call: [consume, l, t, k, [{ret: throw}], {retry_for: 7200000, backoff: 3600000, jitter: false}], returns: "a#2"}
      - {call: [consume, l, t, p, [{ret: throw}], {retry_for: 7200000, backoff: 3600000, jitter: false}], returns: "a#2"}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, copy], returns: null}
      - {call: [retry_now, t, k], returns: 1}
      - {call: [retry_now, t, p], returns: 1}
      - {call: [consume, l, t, k, [{ret: throw}], {retry_for: 7200000, backoff: 3600000, jitter: false}], returns: "a#3"}
      - {call: [consume, l, t, p, [{ret: throw}], {retry_for: 7200000, backoff: 3600000, jitter: false}], returns: "a#3"}
      - {call: [progress, t, k], returns: {members: 0, partitions: [[1, 0, 1]]}}
      - {call: [progress, t, p], returns: {members: 0, partitions: [[1, 0, 1]]}}
