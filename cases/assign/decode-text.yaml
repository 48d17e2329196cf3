# yaml-language-server: $schema=../case.schema.json
system: assign
cases:
  - id: decode-topic-with-cut-character
    spec: [RA-02]
    why: the length must not end inside a character
    new: []
    steps:
      - {call: [decode_subscription, {hex: "0000000000010001c3ffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "000000000001000361e282ffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "0000000000010003f09f98ffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "000000000001000161ffffffff"}], returns: {version: 0, topics: [a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-topic-with-surrogate
    spec: [RA-02]
    why: surrogates are not UTF-8, not even in pairs
    new: []
    steps:
      - {call: [decode_subscription, {hex: "0000000000010003eda080ffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "0000000000010003edbfbfffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "0000000000010006eda0bdedb880ffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "000000000001000161ffffffff"}], returns: {version: 0, topics: [a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-topic-with-overlong
    spec: [RA-02]
    why: NUL in two bytes is not UTF-8, although Java writes it
    new: []
    steps:
      - {call: [decode_subscription, {hex: "0000000000010002c080ffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "0000000000010002c0afffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "0000000000010003e080afffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "0000000000010004f08080afffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "000000000001000161ffffffff"}], returns: {version: 0, topics: [a], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-character-across-two-topics
    spec: [RA-02]
    why: each string must be UTF-8 by itself
    new: []
    steps:
      - {call: [decode_subscription, {hex: "0000000000020001c30001a9ffffffff"}], raises: invalid_argument}
      - {call: [decode_subscription, {hex: "0000000000010002c3a9ffffffff"}], returns: {version: 0, topics: ["é"], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}

  - id: decode-user-data-need-not-be-utf-8
    spec: [RA-01, RA-03]
    why: user data can be any bytes
    new: []
    steps:
      - {call: [decode_subscription, {hex: "00000000000000000003ff80c3"}], returns: {version: 0, topics: [], user_data: {hex: ff80c3}, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_assignment, {hex: "00000000000000000003eda080"}], returns: {version: 0, partitions: [], user_data: {hex: eda080}}}

  - id: decode-edges-of-utf-8
    spec: [RA-01]
    why: the first and the last character of each length are valid
    new: []
    steps:
      - {call: [decode_subscription, {hex: "00030000000200087fc280dfbfe0a080000befbfbff0908080f48fbfbfffffffff000000010006ed9fbfee80800000000100000000000000000006efbbbfefbfbd"}], returns: {version: 3, topics: ["\u007f\u0080߿ࠀ", "\uffff\U00010000\U0010ffff"], user_data: null, owned_partitions: [{topic: "\ud7ff\ue000", partitions: [0]}], generation_id: 0, rack_id: "\ufeff\ufffd"}}

  - id: decode-topic-with-a-byte-order-mark
    spec: [RA-01]
    why: a byte order mark is part of the topic
    new: []
    steps:
      - {call: [decode_subscription, {hex: "0000000000010004efbbbf61ffffffff"}], returns: {version: 0, topics: ["\ufeffa"], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_subscription, {hex: "000300000000ffffffff000000010003efbbbf00000000000000070004efbbbf72"}], returns: {version: 3, topics: [], user_data: null, owned_partitions: [{topic: "\ufeff", partitions: []}], generation_id: 7, rack_id: "\ufeffr"}}
      - {call: [decode_assignment, {hex: "0000000000010004efbbbf6100000000ffffffff"}], returns: {version: 0, partitions: [{topic: "\ufeffa", partitions: []}], user_data: null}}

  - id: decode-topic-with-nul
    spec: [RA-01]
    why: a topic does not end at a NUL
    new: []
    steps:
      - {call: [decode_subscription, {hex: "0000000000020001000003610062ffffffff"}], returns: {version: 0, topics: ["\0", "a\0b"], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}
      - {call: [decode_assignment, {hex: "000000000001000361006200000000ffffffff"}], returns: {version: 0, partitions: [{topic: "a\0b", partitions: []}], user_data: null}}

  - id: decode-assignment-in-little-endian
    spec: [RA-02, RA-03]
    why: integers are big-endian, so this length is too large
    new: []
    steps:
      - {call: [decode_assignment, {hex: "0000010000000100610100000005000000ffffffff"}], raises: invalid_argument}
      - {call: [decode_assignment, {hex: "0000000000010001610000000105000000ffffffff"}], returns: {version: 0, partitions: [{topic: a, partitions: [83886080]}], user_data: null}}
      - {call: [decode_assignment, {hex: "010000000000ffffffff"}], returns: {version: 256, partitions: [], user_data: null}}

  - id: decode-topic-keeps-its-first-character
    spec: [RA-01]
    why: U+FEFF at the beginning of a topic is a character, although some decoders drop it
    new: []
    steps:
      - {call: [decode_subscription, {hex: "0000000000010004efbbbf61ffffffff"}], returns: {version: 0, topics: ["\ufeffa"], user_data: null, owned_partitions: [], generation_id: -1, rack_id: null}}
