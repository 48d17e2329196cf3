# yaml-language-server: $schema=../case.schema.json
# One wrong item between good ones makes the whole call fail.
system: assign
cases:
  - id: wrong-item-between-good-ones-in-range-assign
    spec: [RA-06]
    why: every member and every topic is validated
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: x}, {id: "", topics: [t]}, {id: c, topics: [t]}]], raises: invalid_argument}
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: x}, {id: a, topics: [t]}, {id: c, topics: [t]}]], raises: invalid_argument}
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: x}, {id: b, topics: [t], instance_id: ""}, {id: c, topics: [t]}]], raises: invalid_argument}
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: x}, {id: b, topics: [t], instance_id: x}, {id: c, topics: [t]}]], raises: invalid_argument}
      - {call: [range_assign, {s: 1, t: -1, u: 1}, [{id: a, topics: [t], instance_id: x}, {id: b, topics: [t]}, {id: c, topics: [t]}]], raises: invalid_argument}
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: x}, {id: b, topics: [t]}, {id: c, topics: [t]}]], returns: {a: {t: [0]}, b: {t: [1]}, c: {t: [2]}}}

  - id: wrong-item-between-good-ones-in-encode
    spec: [RA-03]
    why: the length of every topic is validated
    new: []
    steps:
      - {call: [encode_subscription, {version: 1, topics: [a, {repeat: x, times: 32768}, c], owned_partitions: [{topic: a, partitions: []}, {topic: b, partitions: []}, {topic: c, partitions: []}], generation_id: -1}], raises: invalid_argument}
      - {call: [encode_subscription, {version: 1, topics: [a, b, c], owned_partitions: [{topic: a, partitions: []}, {topic: {repeat: x, times: 32768}, partitions: []}, {topic: c, partitions: []}], generation_id: -1}], raises: invalid_argument}
      - {call: [encode_assignment, {version: 0, partitions: [{topic: a, partitions: []}, {topic: {repeat: x, times: 32768}, partitions: []}, {topic: c, partitions: []}]}], raises: invalid_argument}
      - {call: [encode_subscription, {version: 1, topics: [a, b, c], owned_partitions: [{topic: a, partitions: []}, {topic: b, partitions: []}, {topic: c, partitions: []}], generation_id: -1}], returns: {hex: "000100000003000161000162000163ffffffff00000003000161000000000001620000000000016300000000"}}
      - {call: [encode_assignment, {version: 0, partitions: [{topic: a, partitions: []}, {topic: b, partitions: []}, {topic: c, partitions: []}]}], returns: {hex: "000000000003000161000000000001620000000000016300000000ffffffff"}}

  - id: wrong-item-between-good-ones-in-decode
    spec: [RA-02]
    why: every topic must be UTF-8, not only the first and the last
    new: []
    steps:
      - {call: [decode_subscription, {hex: "0001000000030001610001ff000163ffffffff00000003000161000000000001620000000000016300000000"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "000100000003000161000162000163ffffffff00000003000161000000000001ff0000000000016300000000"}], raises: invalid_argument}
      - {call: [decode_assignment, {hex: "000000000003000161000000000001ff0000000000016300000000ffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "000100000003000161000162000163ffffffff00000003000161000000000001620000000000016300000000"}], returns: {version: 1, topics: [a, b, c], user_data: null, owned_partitions: [{topic: a, partitions: []}, {topic: b, partitions: []}, {topic: c, partitions: []}], generation_id: -1, rack_id: null}}
      - {call: [decode_assignment, {hex: "000000000003000161000000000001620000000000016300000000ffffffff"}], returns: {version: 0, partitions: [{topic: a, partitions: []}, {topic: b, partitions: []}, {topic: c, partitions: []}], user_data: null}}

  - id: wrong-bytes-between-good-ones-in-assign
    spec: [RA-03, RA-06]
    why: every name must be UTF-8, not only the first and the last
    new: []
    steps:
      - {call: [encode_subscription, {version: 1, topics: [a, {hex: ff}, c], owned_partitions: [{topic: a, partitions: []}, {topic: b, partitions: []}, {topic: c, partitions: []}], generation_id: -1}], raises: invalid_argument}
      - {call: [encode_subscription, {version: 1, topics: [a, b, c], owned_partitions: [{topic: a, partitions: []}, {topic: {hex: ff}, partitions: []}, {topic: c, partitions: []}], generation_id: -1}], raises: invalid_argument}
      - {call: [encode_assignment, {version: 0, partitions: [{topic: a, partitions: []}, {topic: {hex: ff}, partitions: []}, {topic: c, partitions: []}]}], raises: invalid_argument}
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: x}, {id: {hex: ff}, topics: [t]}, {id: c, topics: [t]}]], raises: invalid_argument}
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: x}, {id: b, topics: [t, {hex: ff}, u]}, {id: c, topics: [t]}]], raises: invalid_argument}
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: x}, {id: b, topics: [t]}, {id: c, topics: [t]}]], returns: {a: {t: [0]}, b: {t: [1]}, c: {t: [2]}}}
