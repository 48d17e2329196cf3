# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: failures-have-reason-member-and-time
    spec: [EX-21]
    why: the time says when the record was settled, not when it was delivered
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 3], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [failures, t, g], returns: []}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "no credit", 1700000000123], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: "no credit", member: m, time: 1700000000123}]}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}

  - id: failures-of-next-at-have-no-reason
    spec: [EX-21]
    why: member and time are known without settle_with, up to the latest time
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 253402300799999], returns: {settled: [1], records: []}}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: "", member: m, time: 253402300799999}]}

  - id: failures-of-an-absent-group
    spec: [EX-21, EX-07]
    why: asking creates no group, and other groups have their own failures
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], r, 1], returns: 1}
      - {call: [failures, t, h], returns: []}
      - {call: [groups, t], returns: [g]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [failures, t, h], returns: []}

  - id: failures-are-in-the-order-of-their-settlements
    spec: [EX-21, EX-07]
    why: neither partition nor time decides, and each has its own cause, also after its member has left
    new: [2]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [join, t, g, bcd], returns: [1]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 0}
      - {call: [publish, t, 1, w], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, bcd, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, bcd, [1, 2, reject, 0], first, 9], returns: 1}
      - {call: [next_at, t, g, a, [[0, 1, reject, 0]], 0, 8], returns: {settled: [1], records: []}}
      - {call: [next_at, t, g, bcd, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 1, payload: w, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, bcd, [1, 3, reject, 0], "the third", 7], returns: 1}
      - {call: [leave, t, g, bcd], returns: true}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 1, offset: 0, payload: z, attempt: 1, delivery: 2}, reason: first, member: bcd, time: 9}, {record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: "", member: a, time: 8}, {record: {topic: t, partition: 1, offset: 1, payload: w, attempt: 1, delivery: 3}, reason: "the third", member: bcd, time: 7}]}

  - id: failures-of-binary-payloads-have-text
    spec: [EX-21]
    why: the option binary is for payloads, not for reasons
    new: [2, {binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, {hex: ff00}], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "é", 1], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 1, delivery: 1}, reason: "é", member: m, time: 1}]}

  - id: failures-have-the-reason-of-the-last-attempt
    spec: [EX-21, EX-19]
    why: fail and retry keep their reason only if they make the dead letter
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {max_attempts: 2}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, fail, 0], one, 1], returns: 1}
      - {call: [failures, t, g], returns: []}
      - {call: [next_at, t, g, m, [], 1, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, fail, 0], two, 2], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 2], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, retry, 0], three, 3], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 3], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 2, delivery: 4}]}}
      - {call: [settle_with, t, g, m, [0, 4, retry, 0], four, 4], returns: 2}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}, reason: two, member: m, time: 2}, {record: {topic: t, partition: 0, offset: 1, payload: z, attempt: 2, delivery: 4}, reason: four, member: m, time: 4}]}

  - id: failures-do-not-inherit-a-reason
    spec: [EX-21]
    why: the reason of an earlier attempt says nothing about a settlement without a reason
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 0], busy, 1], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [next_at, t, g, m, [[0, 2, reject, 0]], 0, 2], returns: {settled: [1], records: []}}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}, reason: "", member: m, time: 2}]}

  - id: failures-ignore-a-late-reason
    spec: [EX-21, EX-04]
    why: a settlement with the result 0 changes nothing
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], first, 1], returns: 1}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], second, 2], returns: 0}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: first, member: m, time: 1}]}

  - id: failures-without-room
    spec: [EX-21, EX-07]
    why: the record backs off, and the dead letter that fills the list keeps its cause
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], first, 1], returns: 1}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], second, 2], returns: -1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: first, member: m, time: 1}]}
      - {call: [next_at, t, g, m, [], 1, 1001], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 1, 1002], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 2, delivery: 3}]}}

  - id: failures-get-a-new-cause-after-redeliver
    spec: [EX-21, EX-08]
    why: nothing of the first failure remains
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], first, 1], returns: 1}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [failures, t, g], returns: []}
      - {call: [join, t, g, a], returns: [0]}
      - {call: [next_at, t, g, a, [], 1, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [next_at, t, g, a, [[0, 2, reject, 0]], 0, 2], returns: {settled: [1], records: []}}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}, reason: "", member: a, time: 2}]}
      - {call: [redeliver, t, g, [2]], returns: 1}
      - {call: [next_at, t, g, a, [], 1, 2], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, a, [0, 3, reject, 0], third, 3], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 3}, reason: third, member: a, time: 3}]}

  - id: failures-keep-their-causes-after-discard
    spec: [EX-21, EX-08]
    why: the causes move with their dead letters
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], one, 1], returns: 1}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], two, 1], returns: 1}
      - {call: [publish, t, 0, x], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], three, 1], returns: 1}
      - {call: [discard, t, g, [2]], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: one, member: m, time: 1}, {record: {topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3}, reason: three, member: m, time: 1}]}

  - id: reason-may-have-any-characters
    spec: [EX-21]
    why: a language must not trim it, end it at a NUL, or take the replacement character for an error
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 1], returns: 1}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], " a\0b\n", 1], returns: 1}
      - {call: [publish, t, 0, x], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], "\uFFFD\U0001F600", 1], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: "", member: m, time: 1}, {record: {topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2}, reason: " a\0b\n", member: m, time: 1}, {record: {topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3}, reason: "\uFFFD\U0001F600", member: m, time: 1}]}

  - id: reason-is-cut-after-512-bytes
    spec: [EX-21]
    why: a long reason is never refused, and max_payload does not apply to it
    new: [3, {max_payload: 1}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], {repeat: x, times: 512}, 1], returns: 1}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], {repeat: x, times: 513}, 1], returns: 1}
      - {call: [publish, t, 0, x], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], {repeat: xz, times: 50000}, 1], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: {repeat: x, times: 512}, member: m, time: 1}, {record: {topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2}, reason: {repeat: x, times: 512}, member: m, time: 1}, {record: {topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3}, reason: {repeat: xz, times: 256}, member: m, time: 1}]}

  - id: reason-is-cut-between-characters
    spec: [EX-21]
    why: the limit counts bytes, and a character that crosses it is dropped whole
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], {repeat: "é", times: 257}, 1], returns: 1}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], {repeat: "€", times: 171}, 1], returns: 1}
      - {call: [publish, t, 0, x], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], {repeat: "\U0001F600abc", times: 74}, 1], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: {repeat: "é", times: 256}, member: m, time: 1}, {record: {topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2}, reason: {repeat: "€", times: 170}, member: m, time: 1}, {record: {topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3}, reason: {repeat: "\U0001F600abc", times: 73}, member: m, time: 1}]}

  - id: reason-that-is-not-utf8
    spec: [EX-21]
    why: each wrong byte becomes one question mark, also in a character that is cut off or is a surrogate
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], {hex: "61fffe62"}, 1], returns: 1}
      - {call: [publish, t, 0, x], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], {hex: "c3a9e282"}, 1], returns: 1}
      - {call: [publish, t, 0, x], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], {hex: "eda080c080"}, 1], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: "a??b", member: m, time: 1}, {record: {topic: t, partition: 0, offset: 1, payload: x, attempt: 1, delivery: 2}, reason: "é??", member: m, time: 1}, {record: {topic: t, partition: 0, offset: 2, payload: x, attempt: 1, delivery: 3}, reason: "?????", member: m, time: 1}]}

  - id: reason-of-wrong-bytes-is-cut-too
    spec: [EX-21]
    why: bytes that continue no character do not move the cut
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], {hex: "808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080808080"}, 1], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}, reason: {repeat: "?", times: 512}, member: m, time: 1}]}

  - id: settle-with-has-every-outcome
    spec: [EX-21, EX-04]
    why: a reason is allowed with each outcome, and the call takes no record
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, z], returns: 1}
      - {call: [settle_with, t, g, m, [0, 1, keep, 0], r, 0], returns: 1}
      - {call: [settle_with, t, g, m, [0, 1, release, 0], r, 0], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 0], r, 0], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 3}]}}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], r, 0], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: z, attempt: 1, delivery: 4}]}}
      - {call: [failures, t, g], returns: []}

  - id: settle-with-frees-room
    spec: [EX-21, EB-14]
    why: an acknowledged record is removed, as in next_at
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, z], returns: -1}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 0], returns: 1}
      - {call: [publish, t, 0, z], returns: 1}

  - id: settle-with-at-the-time-0
    spec: [EX-21, EX-06]
    why: 0 is a time, and does not stand for the current one
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 5], r, 0], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 4], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], r, 0], returns: 1}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}, reason: r, member: m, time: 0}]}

  - id: settle-with-at-the-current-time
    spec: [EX-21, EX-06]
    why: without a time, the back-off begins now, which is after 2020
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 5], r, null], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 1600000000000], returns: {settled: [], records: []}}
      - {call: [next_at, t, g, m, [], 1, 253402300799999], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 2, delivery: 2}]}}

  - id: settle-with-ends-no-hand-over
    spec: [EX-21, EX-20]
    why: it takes no record, so the new owner has no reason to end the delivery
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, c, {hand_over: 10}], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, c, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [join_with, t, g, b, {max_attempts: 0}], returns: [0]}
      - {call: [settle_with, t, g, b, [0, 1, ack, 0], r, 99], returns: 0}
      - {call: [settle_with, t, g, c, [0, 1, ack, 0], r, 99], returns: 1}

  - id: settle-with-refuses-what-next-at-refuses
    spec: [EX-21, EB-04]
    why: the delivery goes on after each refused call
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
      - {call: [settle_with, t, g, a, [0, 1, ack, 0], r, 0], raises: invalid_argument}
      - {call: [settle_with, t, h, m, [0, 1, ack, 0], r, 0], raises: invalid_argument}
      - {call: [settle_with, t, g, m, [0, 1, fail, 0], r, 0], raises: invalid_argument}
      - {call: [settle_with, t, g, m, [0, 1, keep, 1], r, 0], raises: invalid_argument}
      - {call: [settle_with, t, g, m, [0, 1, reject, 86400001], r, 0], raises: invalid_argument}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], r, -1], raises: invalid_argument}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], r, 253402300800000], raises: invalid_argument}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], r, 0], returns: 1}

  - id: concurrent-settle-with
    spec: [EX-21, EB-15]
    why: a dead letter has the reason and the time of the one settlement that made it, from the first instant
    new: [2]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: x, attempt: 1, delivery: 1}]}}
    threads:
      - [[settle_with, t, g, m, [0, 1, reject, 0], one, 1], [failures, t, g]]
      - [[settle_with, t, g, m, [0, 1, reject, 0], two, 2], [failures, t, g]]
      - [[failures, t, g], [next_at, t, g, m, [[0, 1, reject, 0]], 0, 3]]
    rounds: 100
    check: linearizable
