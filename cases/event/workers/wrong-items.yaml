# yaml-language-server: $schema=../../case.schema.json
# One wrong item between good ones makes the whole call fail, and the good ones have no effect.
system: event
cases:
  - id: wrong-item-between-good-ones-in-publish-many
    spec: [EB-17, EB-04]
    why: a refused batch appends no record
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish_many, t, [[0, a], [3, b], [2, c]]], raises: invalid_argument}
      - {call: [publish_many, t, [[0, a], [-1, b], [2, c]]], raises: invalid_argument}
      - {call: [publish_many, t, [[0, a], [1, {repeat: x, times: 1025}], [2, c]]], raises: invalid_argument}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}

  - id: wrong-bytes-between-good-ones-in-publish-many
    spec: [EB-17, EB-04]
    why: every payload must be UTF-8, not only the first and the last
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish_many, t, [[0, a], [1, {hex: ff}], [2, c]]], raises: invalid_argument}
      - {call: [publish_many, t, [[0, a], [1, b], [2, c]]], returns: [0, 0, 0]}

  - id: wrong-item-between-good-ones-in-ack-many
    spec: [EB-17, EB-04]
    why: a refused batch acknowledges no record
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 2, x], returns: 0}
      - {call: [poll, t, g, m, 3], returns: [{topic: t, partition: 0, offset: 0, payload: x}, {topic: t, partition: 1, offset: 0, payload: x}, {topic: t, partition: 2, offset: 0, payload: x}]}
      - {call: [ack_many, t, g, m, [[0, 0], [3, 0], [2, 0]]], raises: invalid_argument}
      - {call: [ack_many, t, g, m, [[0, 0], [-1, 0], [2, 0]]], raises: invalid_argument}
      - {call: [ack_many, t, g, m, [[0, 0], [1, -1], [2, 0]]], raises: invalid_argument}
      - {call: [ack_many, t, g, m, [[0, 0], [1, 0], [2, 0]]], returns: [true, true, true]}

  - id: wrong-item-between-good-ones-in-next-at
    spec: [EX-04, EB-04]
    why: a refused call ends no delivery and takes no record
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 2, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [3, 2, ack, 0], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [-1, 2, ack, 0], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [1, 0, ack, 0], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [1, 2, none, 0], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [1, 2, retry, -1], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [1, 2, retry, 86400001], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [1, 2, keep, 1], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0], [1, 2, ack, 0], [2, 3, ack, 0]], 3, 0], returns: {settled: [1, 1, 1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 4}]}}

  - id: wrong-item-between-good-ones-in-next
    spec: [EX-12, EX-04, EB-04]
    why: a refused call ends no delivery and takes no record
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 2, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next, t, g, m, [[0, 1, ack, 0], [3, 2, ack, 0], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next, t, g, m, [[0, 1, ack, 0], [-1, 2, ack, 0], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next, t, g, m, [[0, 1, ack, 0], [1, 0, ack, 0], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next, t, g, m, [[0, 1, ack, 0], [1, 2, none, 0], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next, t, g, m, [[0, 1, ack, 0], [1, 2, retry, -1], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next, t, g, m, [[0, 1, ack, 0], [1, 2, retry, 86400001], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next, t, g, m, [[0, 1, ack, 0], [1, 2, keep, 1], [2, 3, ack, 0]], 3, 0], raises: invalid_argument}
      - {call: [next, t, g, m, [[0, 1, ack, 0], [1, 2, ack, 0], [2, 3, ack, 0]], 3, 0], returns: {settled: [1, 1, 1], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 4}]}}

  - id: wrong-item-between-good-ones-in-redeliver
    spec: [EX-08, EB-04]
    why: a refused call takes no dead letter off the list
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 2, x], returns: 0}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0], [1, 2, reject, 0], [2, 3, reject, 0]], 0, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [redeliver, t, g, [1, 0, 3]], raises: invalid_argument}
      - {call: [redeliver, t, g, [1, -1, 3]], raises: invalid_argument}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 3}]}
      - {call: [redeliver, t, g, [1, 2, 3]], returns: 3}

  - id: wrong-item-between-good-ones-in-discard
    spec: [EX-08, EB-04]
    why: a refused call takes no dead letter off the list
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, x], returns: 0}
      - {call: [publish, t, 2, x], returns: 0}
      - {call: [next_at, t, g, m, [], 3, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0], [1, 2, reject, 0], [2, 3, reject, 0]], 0, 0], returns: {settled: [1, 1, 1], records: []}}
      - {call: [discard, t, g, [1, 0, 3]], raises: invalid_argument}
      - {call: [discard, t, g, [1, -1, 3]], raises: invalid_argument}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, {topic: t, partition: 1, offset: 0, payload: x, attempt: 1, delivery: 2}, {topic: t, partition: 2, offset: 0, payload: x, attempt: 1, delivery: 3}]}
      - {call: [discard, t, g, [1, 2, 3]], returns: 3}
