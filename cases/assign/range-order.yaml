# yaml-language-server: $schema=../case.schema.json
system: assign
cases:
  - id: range-order-is-not-numeric
    spec: [RA-04]
    why: consumer-10 comes before consumer-2
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: consumer-10, topics: [t]}, {id: consumer-2, topics: [t]}]], returns: {consumer-10: {t: [0, 1]}, consumer-2: {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: consumer-2, topics: [t]}, {id: consumer-10, topics: [t]}]], returns: {consumer-2: {t: [2]}, consumer-10: {t: [0, 1]}}}

  - id: range-order-is-not-that-of-arrival
    spec: [RA-04]
    why: members are sorted by id
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t]}, {id: b, topics: [t]}]], returns: {a: {t: [0, 1]}, b: {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: b, topics: [t]}, {id: a, topics: [t]}]], returns: {b: {t: [2]}, a: {t: [0, 1]}}}

  - id: range-order-has-upper-case-before-lower
    spec: [RA-04]
    why: B comes before a
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: B, topics: [t]}, {id: a, topics: [t]}]], returns: {B: {t: [0, 1]}, a: {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t]}, {id: B, topics: [t]}]], returns: {a: {t: [2]}, B: {t: [0, 1]}}}

  - id: range-order-has-a-prefix-before-what-it-begins
    spec: [RA-04]
    why: the shorter id comes first
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: m, topics: [t]}, {id: m-, topics: [t]}]], returns: {m: {t: [0, 1]}, m-: {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: m-, topics: [t]}, {id: m, topics: [t]}]], returns: {m-: {t: [2]}, m: {t: [0, 1]}}}

  - id: range-order-has-a-hyphen-before-a-digit
    spec: [RA-04]
    why: ids are compared by code units, unlike in a dictionary
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: m-1, topics: [t]}, {id: m1, topics: [t]}]], returns: {m-1: {t: [0, 1]}, m1: {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: m1, topics: [t]}, {id: m-1, topics: [t]}]], returns: {m1: {t: [2]}, m-1: {t: [0, 1]}}}

  - id: range-order-has-an-underscore-between-the-cases
    spec: [RA-04]
    why: ids are compared by code units, unlike in a dictionary
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: m_, topics: [t]}, {id: ma, topics: [t]}]], returns: {m_: {t: [0, 1]}, ma: {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: ma, topics: [t]}, {id: m_, topics: [t]}]], returns: {ma: {t: [2]}, m_: {t: [0, 1]}}}

  - id: range-order-has-a-prefix-before-nul
    spec: [RA-04]
    why: an id does not end at a NUL
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t]}, {id: "a\0", topics: [t]}]], returns: {a: {t: [0, 1]}, "a\0": {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: "a\0", topics: [t]}, {id: a, topics: [t]}]], returns: {"a\0": {t: [2]}, a: {t: [0, 1]}}}

  - id: range-order-of-u-10000-before-u-ff5e
    spec: [RA-04]
    why: characters with two UTF-16 units come before U+FF5E, unlike in UTF-8
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: "\U00010000", topics: [t]}, {id: "\uff5e", topics: [t]}]], returns: {"\U00010000": {t: [0, 1]}, "\uff5e": {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: "\uff5e", topics: [t]}, {id: "\U00010000", topics: [t]}]], returns: {"\uff5e": {t: [2]}, "\U00010000": {t: [0, 1]}}}

  - id: range-order-of-the-last-code-point-before-u-e000
    spec: [RA-04]
    why: all characters with two UTF-16 units come before U+E000
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: "\U0010ffff", topics: [t]}, {id: "\ue000", topics: [t]}]], returns: {"\U0010ffff": {t: [0, 1]}, "\ue000": {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: "\ue000", topics: [t]}, {id: "\U0010ffff", topics: [t]}]], returns: {"\ue000": {t: [2]}, "\U0010ffff": {t: [0, 1]}}}

  - id: range-order-of-two-pairs
    spec: [RA-04]
    why: the first unit of a character decides
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: "\U00010000", topics: [t]}, {id: "\U0010ffff", topics: [t]}]], returns: {"\U00010000": {t: [0, 1]}, "\U0010ffff": {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: "\U0010ffff", topics: [t]}, {id: "\U00010000", topics: [t]}]], returns: {"\U0010ffff": {t: [2]}, "\U00010000": {t: [0, 1]}}}

  - id: range-order-of-a-pair-behind-a-common-prefix
    spec: [RA-04]
    why: the first unit that differs decides
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: "m\U00010000a", topics: [t]}, {id: "m\uff5ea", topics: [t]}]], returns: {"m\U00010000a": {t: [0, 1]}, "m\uff5ea": {t: [2]}}}
      - {call: [range_assign, {t: 3}, [{id: "m\uff5ea", topics: [t]}, {id: "m\U00010000a", topics: [t]}]], returns: {"m\uff5ea": {t: [2]}, "m\U00010000a": {t: [0, 1]}}}

  - id: range-order-of-six-at-once
    spec: [RA-04]
    why: ids with all kinds of characters are sorted by their UTF-16 code units
    new: []
    steps:
      - {call: [range_assign, {t: 6}, [{id: "\uffff", topics: [t]}, {id: "😀", topics: [t]}, {id: a, topics: [t]}, {id: "\ud7ff", topics: [t]}, {id: "\ue000", topics: [t]}, {id: "é", topics: [t]}]], returns: {
          "\uffff": {t: [5]},
          "😀": {t: [3]},
          a: {t: [0]},
          "\ud7ff": {t: [2]},
          "\ue000": {t: [4]},
          "é": {t: [1]}}}

  - id: range-order-has-static-members-first
    spec: [RA-04]
    why: members with an instance id come first
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t]}, {id: z, topics: [t], instance_id: zz}]], returns: {a: {t: [2]}, z: {t: [0, 1]}}}
      - {call: [range_assign, {t: 3}, [{id: z, topics: [t], instance_id: zz}, {id: a, topics: [t]}]], returns: {z: {t: [0, 1]}, a: {t: [2]}}}

  - id: range-order-of-static-members-is-by-instance-id
    spec: [RA-04]
    why: the member id does not matter if there is an instance id
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: i2}, {id: b, topics: [t], instance_id: i1}]], returns: {a: {t: [2]}, b: {t: [0, 1]}}}
      - {call: [range_assign, {t: 3}, [{id: b, topics: [t], instance_id: i2}, {id: a, topics: [t], instance_id: i1}]], returns: {b: {t: [2]}, a: {t: [0, 1]}}}

  - id: range-order-of-static-members-is-by-utf-16
    spec: [RA-04]
    why: instance ids are compared like member ids
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: "\uff5e"}, {id: b, topics: [t], instance_id: "\U00010000"}]], returns: {a: {t: [2]}, b: {t: [0, 1]}}}
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: "\U0010ffff"}, {id: b, topics: [t], instance_id: "\ue000"}]], returns: {a: {t: [0, 1]}, b: {t: [2]}}}

  - id: range-order-of-static-and-other-members-mixed
    spec: [RA-04]
    why: members with an instance id come first, then the others
    new: []
    steps:
      - {call: [range_assign, {t: 5}, [{id: e, topics: [t]}, {id: d, topics: [t], instance_id: "y"}, {id: c, topics: [t]}, {id: b, topics: [t], instance_id: x}, {id: a, topics: [t]}]], returns: {
          e: {t: [4]},
          d: {t: [1]},
          c: {t: [3]},
          b: {t: [0]},
          a: {t: [2]}}}

  - id: range-order-in-each-topic-by-itself
    spec: [RA-04]
    why: only subscribers of the topic count
    new: []
    steps:
      - {call: [range_assign, {t: 3, u: 3}, [{id: a, topics: [t, u]}, {id: z, topics: [u], instance_id: i}, {id: b, topics: [t]}]], returns: {a: {t: [0, 1], u: [2]}, z: {u: [0, 1]}, b: {t: [2]}}}

  - id: range-instance-id-null-and-left-out-are-alike
    spec: [RA-04]
    why: a null instance id is the same as a missing one
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: b, topics: [t], instance_id: null}, {id: a, topics: [t]}]], returns: {b: {t: [2]}, a: {t: [0, 1]}}}
      - {call: [range_assign, {t: 3}, [{id: b, topics: [t]}, {id: a, topics: [t], instance_id: null}]], returns: {b: {t: [2]}, a: {t: [0, 1]}}}

  - id: range-instance-id-may-be-that-of-a-member
    spec: [RA-06, RA-04]
    why: an instance id can be equal to the member id of another member
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: a, topics: [t], instance_id: b}, {id: b, topics: [t], instance_id: a}]], returns: {a: {t: [2]}, b: {t: [0, 1]}}}
      - {call: [range_assign, {t: 3}, [{id: x, topics: [t], instance_id: x}, {id: w, topics: [t]}]], returns: {x: {t: [0, 1]}, w: {t: [2]}}}

  - id: range-sorts-whole-ids-by-their-characters
    spec: [RA-04, RA-05]
    why: a blank is part of an id, and U+0100 comes after z although its low byte is 0
    new: []
    steps:
      - {call: [range_assign, {t: 3}, [{id: "\u0100", topics: [t]}, {id: z, topics: [t]}, {id: " z", topics: [t]}]], returns: {" z": {t: [0]}, z: {t: [1]}, "\u0100": {t: [2]}}}

  - id: range-sorts-digits-and-long-ids-as-strings
    spec: [RA-04]
    why: an id of digits is no number, and the last character of a long id counts
    new: []
    steps:
      - {call: [range_assign, {t: 2}, [{id: "2", topics: [t]}, {id: "10", topics: [t]}]], returns: {"10": {t: [0]}, "2": {t: [1]}}}
      - {call: [range_assign, {t: 2}, [{id: consumer-of-the-billing-service-1-b, topics: [t]}, {id: consumer-of-the-billing-service-1-a, topics: [t]}]], returns: {consumer-of-the-billing-service-1-a: {t: [0]}, consumer-of-the-billing-service-1-b: {t: [1]}}}
