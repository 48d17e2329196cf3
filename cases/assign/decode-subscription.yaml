# yaml-language-server: $schema=../case.schema.json
system: assign
cases:
  - id: decode-subscription-of-each-version
    spec: [RA-01]
    why: version 1 has owned partitions, version 2 a generation, version 3 a rack
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000000000001000161ffffffff"}], returns: {version: 0, topics: [a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "000100000001000161ffffffff00000001000162000000020000000300000001"}], returns: {version: 1, topics: [a], user_data: null, owned_partitions: [{topic: b, partitions: [3, 1]}], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "000200000001000161ffffffff0000000100016200000001000000030000002a"}], returns: {version: 2, topics: [a], user_data: null, owned_partitions: [{topic: b, partitions: [3]}], generation_id: 42, rack_id: null}}
      - {call: [decode_subscription, {hex: "000300000002000161000262630000000200ff000000010001610000000200000000000000020000000700027231"}], returns: {version: 3, topics: [a, bc], user_data: {hex: "00ff"}, owned_partitions: [{topic: a, partitions: [0, 2]}], generation_id: 7, rack_id: r1}}

  - id: decode-subscription-version-decides-what-is-read
    spec: [RA-01]
    why: the version decides which fields are read from the same bytes
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000000000002000161000262630000000200ff000000010001610000000200000000000000020000000700027231"}], returns: {version: 0, topics: [a, bc], user_data: {hex: "00ff"}, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "000100000002000161000262630000000200ff000000010001610000000200000000000000020000000700027231"}], returns: {version: 1, topics: [a, bc], user_data: {hex: "00ff"}, owned_partitions: [{topic: a, partitions: [0, 2]}], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "000200000002000161000262630000000200ff000000010001610000000200000000000000020000000700027231"}], returns: {version: 2, topics: [a, bc], user_data: {hex: "00ff"}, owned_partitions: [{topic: a, partitions: [0, 2]}], generation_id: 7, rack_id: null}}
      - {call: [decode_subscription, {hex: "000300000002000161000262630000000200ff000000010001610000000200000000000000020000000700027231"}], returns: {version: 3, topics: [a, bc], user_data: {hex: "00ff"}, owned_partitions: [{topic: a, partitions: [0, 2]}], generation_id: 7, rack_id: r1}}

  - id: decode-subscription-of-no-topics
    spec: [RA-01]
    why: a member can subscribe to nothing
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000000000000ffffffff"}], returns: {version: 0, topics: [], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "0003000000000000000000000000ffffffffffff"}], returns: {version: 3, topics: [], user_data: {hex: ""}, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-subscription-keeps-the-order-of-topics
    spec: [RA-01]
    why: topics are not sorted
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000000000003000163000161000162ffffffff"}], returns: {version: 0, topics: [c, a, b], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-subscription-keeps-a-topic-that-is-there-twice
    spec: [RA-01]
    why: repeated topics are not merged
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000000000003000161000161000161ffffffff"}], returns: {version: 0, topics: [a, a, a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-subscription-user-data-null-empty-and-bytes
    spec: [RA-01]
    why: null and empty user data are different, and user data need not be text
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000000000000ffffffff"}], returns: {version: 0, topics: [], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "00000000000000000000"}], returns: {version: 0, topics: [], user_data: {hex: ""}, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "0000000000000000000100"}], returns: {version: 0, topics: [], user_data: {hex: "00"}, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "0000000000000000000400ff80c3"}], returns: {version: 0, topics: [], user_data: {hex: "00ff80c3"}, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "0000000000000000000568656c6c6f"}], returns: {version: 0, topics: [], user_data: {hex: "68656c6c6f"}, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-subscription-owned-partitions-keep-their-order
    spec: [RA-01]
    why: topics and partitions are not sorted
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000100000001000161ffffffff0000000200016200000003000000020000000000000001000161000000020000000500000004"}], returns: {version: 1, topics: [a], user_data: null, owned_partitions: [{topic: b, partitions: [2, 0, 1]}, {topic: a, partitions: [5, 4]}], generation_id: -1, rack_id: null}}

  - id: decode-subscription-owned-topic-twice
    spec: [RA-01]
    why: repeated owned topics are not merged
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000100000001000161ffffffff00000003000161000000010000000000016100000001000000010001610000000100000000"}], returns: {version: 1, topics: [a], user_data: null, owned_partitions: [{topic: a, partitions: [0]}, {topic: a, partitions: [1]}, {topic: a, partitions: [0]}], generation_id: -1, rack_id: null}}

  - id: decode-subscription-owned-topic-without-partitions
    spec: [RA-01]
    why: an owned topic can have no partitions
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000100000001000161ffffffff00000002000161000000000001620000000100000001"}], returns: {version: 1, topics: [a], user_data: null, owned_partitions: [{topic: a, partitions: []}, {topic: b, partitions: [1]}], generation_id: -1, rack_id: null}}

  - id: decode-subscription-owned-topic-that-is-not-subscribed
    spec: [RA-01]
    why: a member can own partitions of a topic that it no longer subscribes to
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000100000001000161ffffffff000000010004676f6e650000000100000000"}], returns: {version: 1, topics: [a], user_data: null, owned_partitions: [{topic: gone, partitions: [0]}], generation_id: -1, rack_id: null}}

  - id: decode-subscription-partitions-are-not-restricted
    spec: [RA-01]
    why: any int32 is valid as a partition
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000100000001000161ffffffff0000000100016100000005ffffffff800000007fffffff00000000ffffffff"}], returns: {version: 1, topics: [a], user_data: null, owned_partitions: [{topic: a, partitions: [-1, -2147483648, 2147483647, 0, -1]}], generation_id: -1, rack_id: null}}

  - id: decode-subscription-partition-bytes-are-not-swapped
    spec: [RA-01]
    why: integers are big-endian
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000100000000ffffffff000000010001610000000101020304"}], returns: {version: 1, topics: [], user_data: null, owned_partitions: [{topic: a, partitions: [16909060]}], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "000100000000ffffffff000000010001610000000180000001"}], returns: {version: 1, topics: [], user_data: null, owned_partitions: [{topic: a, partitions: [-2147483647]}], generation_id: -1, rack_id: null}}

  - id: decode-subscription-generation-is-not-restricted
    spec: [RA-01]
    why: any int32 is valid as a generation
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000200000001000161ffffffff0000000000000000"}], returns: {version: 2, topics: [a], user_data: null, owned_partitions: [], generation_id: 0, rack_id: null}}
      - {call: [decode_subscription, {hex: "000200000001000161ffffffff0000000000000001"}], returns: {version: 2, topics: [a], user_data: null, owned_partitions: [], generation_id: 1, rack_id: null}}
      - {call: [decode_subscription, {hex: "000200000001000161ffffffff00000000ffffffff"}], returns: {version: 2, topics: [a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "000200000001000161ffffffff00000000fffffffe"}], returns: {version: 2, topics: [a], user_data: null, owned_partitions: [], generation_id: -2, rack_id: null}}
      - {call: [decode_subscription, {hex: "000200000001000161ffffffff000000007fffffff"}], returns: {version: 2, topics: [a], user_data: null, owned_partitions: [], generation_id: 2147483647, rack_id: null}}
      - {call: [decode_subscription, {hex: "000200000001000161ffffffff0000000080000000"}], returns: {version: 2, topics: [a], user_data: null, owned_partitions: [], generation_id: -2147483648, rack_id: null}}
      - {call: [decode_subscription, {hex: "000200000001000161ffffffff0000000001020304"}], returns: {version: 2, topics: [a], user_data: null, owned_partitions: [], generation_id: 16909060, rack_id: null}}

  - id: decode-subscription-rack-null-empty-and-text
    spec: [RA-01]
    why: a null rack and an empty rack are different
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000300000001000161ffffffff00000000ffffffffffff"}], returns: {version: 3, topics: [a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "000300000001000161ffffffff00000000ffffffff0000"}], returns: {version: 3, topics: [a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: ""}}
      - {call: [decode_subscription, {hex: "000300000001000161ffffffff00000000ffffffff000172"}], returns: {version: 3, topics: [a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: r}}
      - {call: [decode_subscription, {hex: "000300000001000161ffffffff00000000ffffffff00067261636b2d31"}], returns: {version: 3, topics: [a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: rack-1}}
      - {call: [decode_subscription, {hex: "000300000001000161ffffffff00000000ffffffff000572c3a4636b"}], returns: {version: 3, topics: [a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: "räck"}}

  - id: decode-subscription-topics-may-be-any-text
    spec: [RA-01]
    why: topics need not be identifiers
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000000000008000000036120620005612e622f630006c3b6726465720006e6bca2e5ad970004f09f9880000361006200010affffffff"}], returns: {version: 0, topics: ["", "a b", "a.b/c", "örder", "漢字", "😀", "a\0b", "\n"], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-subscription-owned-topics-and-racks-may-be-any-text
    spec: [RA-01]
    why: NUL, blanks and characters with four bytes are kept
    new: []
    steps:
      - {call: [decode_subscription, {hex: "000300000000ffffffff0000000300000000000100000000000361006200000001000000010004f09f98800000000100000002ffffffff000400c3a920"}], returns: {version: 3, topics: [], user_data: null, owned_partitions: [{topic: "", partitions: [0]}, {topic: "a\0b", partitions: [1]}, {topic: "😀", partitions: [2]}], generation_id: -1, rack_id: "\0é "}}

  - id: decode-subscription-does-not-normalise
    spec: [RA-01]
    why: é as one character and as two are different topics
    new: []
    steps:
      - {call: [decode_subscription, {hex: "0000000000030002c3a9000365cc810002c389ffffffff"}], returns: {version: 0, topics: ["é", "e\u0301", "É"], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-subscription-topics-of-many-lengths
    spec: [RA-01]
    why: topics must not be mixed up
    new: []
    steps:
      - {call: [decode_subscription, {hex: "0000000000070000000161000000026262012c7878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878780000000163ffffffff"}], returns: {version: 0, topics: ["", a, "", bb, xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, "", c], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-lengths-of-128
    spec: [RA-01]
    why: only the first byte of a length has a sign, so a last byte of 0x80 means 128
    new: []
    steps:
      - {call: [decode_subscription, {hex: "00000000000100807878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878000000800101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101"}], returns: {version: 0, topics: [{repeat: x, times: 128}], user_data: {hex: "0101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101010101"}, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "000000000080000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161000161ffffffff"}], returns: {version: 0, topics: [{for: i, from: 1, to: 128, each: [a]}], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}
