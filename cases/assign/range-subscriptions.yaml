# yaml-language-server: $schema=../case.schema.json
system: assign
cases:
  - id: range-only-subscribers-get-a-topic
    spec: [RA-04]
    why: a member only gets partitions of its own topics
    new: []
    steps:
      - {call: [range_assign, {a: 2, b: 2}, [{id: m1, topics: [a]}, {id: m2, topics: [b]}]], returns: {m1: {a: [0, 1]}, m2: {b: [0, 1]}}}

  - id: range-subscriptions-that-overlap
    spec: [RA-04]
    why: each topic is divided among its own subscribers
    new: []
    steps:
      - {call: [range_assign, {a: 4, b: 4, c: 4}, [{id: m1, topics: [a, b]}, {id: m2, topics: [b, c]}, {id: m3, topics: [a, b, c]}]], returns: {m1: {a: [0, 1], b: [0, 1]}, m2: {b: [2], c: [0, 1]}, m3: {a: [2, 3], b: [3], c: [2, 3]}}}

  - id: range-order-of-topics-in-a-subscription-does-not-count
    spec: [RA-04]
    why: the order of a member's topics does not matter
    new: []
    steps:
      - {call: [range_assign, {a: 3, b: 3}, [{id: m1, topics: [b, a]}, {id: m2, topics: [a, b]}]], returns: {m1: {a: [0, 1], b: [0, 1]}, m2: {a: [2], b: [2]}}}
      - {call: [range_assign, {b: 3, a: 3}, [{id: m2, topics: [b, a]}, {id: m1, topics: [a, b]}]], returns: {m2: {b: [2], a: [2]}, m1: {b: [0, 1], a: [0, 1]}}}

  - id: range-members-beyond-the-partitions-get-nothing
    spec: [RA-05]
    why: members without partitions are in the result, without topics
    new: []
    steps:
      - {call: [range_assign, {t: 1}, [{id: b, topics: [t]}, {id: c, topics: [t]}, {id: a, topics: [t]}]], returns: {b: {}, c: {}, a: {t: [0]}}}

  - id: range-member-without-topics-is-in-the-result
    spec: [RA-05]
    why: a member without topics is in the result
    new: []
    steps:
      - {call: [range_assign, {t: 2}, [{id: a, topics: [t]}, {id: b, topics: []}]], returns: {a: {t: [0, 1]}, b: {}}}

  - id: range-topic-without-metadata-is-passed-over
    spec: [RA-05]
    why: a topic without a number of partitions is ignored
    new: []
    steps:
      - {call: [range_assign, {t: 1}, [{id: a, topics: [t, gone]}, {id: b, topics: [gone]}]], returns: {a: {t: [0]}, b: {}}}
      - {call: [range_assign, {}, [{id: a, topics: [t]}]], returns: {a: {}}}

  - id: range-topic-without-partitions-is-passed-over
    spec: [RA-05]
    why: a topic with 0 partitions is not in the result
    new: []
    steps:
      - {call: [range_assign, {t: 0, u: 1}, [{id: a, topics: [t, u]}, {id: b, topics: [t]}]], returns: {a: {u: [0]}, b: {}}}

  - id: range-topic-without-subscribers-is-passed-over
    spec: [RA-05, RA-04]
    why: a topic without subscribers is ignored
    new: []
    steps:
      - {call: [range_assign, {t: 1, u: 5}, [{id: a, topics: [t]}]], returns: {a: {t: [0]}}}

  - id: range-topic-named-twice-counts-once
    spec: [RA-05]
    why: a member that names a topic twice counts once
    new: []
    steps:
      - {call: [range_assign, {t: 4}, [{id: a, topics: [t, t]}, {id: b, topics: [t]}]], returns: {a: {t: [0, 1]}, b: {t: [2, 3]}}}

  - id: range-topic-named-twice-by-everyone
    spec: [RA-05]
    why: members that name a topic twice count once
    new: []
    steps:
      - {call: [range_assign, {t: 2}, [{id: a, topics: [t, t]}, {id: b, topics: [t, t]}, {id: c, topics: [t, t, t]}]], returns: {a: {t: [0]}, b: {t: [1]}, c: {}}}

  - id: range-no-members-no-result
    spec: [RA-05]
    why: without members the result is empty
    new: []
    steps:
      - {call: [range_assign, {}, []], returns: {}}
      - {call: [range_assign, {t: 3}, []], returns: {}}
      - {call: [range_assign, {t: 1}, [{id: a, topics: [t]}]], returns: {a: {t: [0]}}}

  - id: range-names-may-be-any-text
    spec: [RA-04]
    why: topics and member ids need not be identifiers
    new: []
    steps:
      - {call: [range_assign, {"": 2, "a b": 1, "örder/漢字": 3, "\t\"\\": 1}, [{id: "m 1", topics: ["", "a b", "örder/漢字", "\t\"\\"]}, {id: "\n😀", topics: ["", "örder/漢字"]}, {id: "m\0", topics: ["a b"]}]], returns: {"m 1": {"": [1], "örder/漢字": [2], "\t\"\\": [0]}, "\n😀": {"": [0], "örder/漢字": [0, 1]}, "m\0": {"a b": [0]}}}

  - id: range-topics-in-another-case-are-others
    spec: [RA-04, RA-05]
    why: topics are found by their exact name
    new: []
    steps:
      - {call: [range_assign, {t: 1, T: 2}, [{id: a, topics: [t]}, {id: b, topics: [T]}, {id: c, topics: ["ť"]}]], returns: {a: {t: [0]}, b: {T: [0, 1]}, c: {}}}

  - id: range-topics-are-not-normalised
    spec: [RA-04, RA-05]
    why: é as one character and as two are different topics
    new: []
    steps:
      - {call: [range_assign, {"é": 1, "e\u0301": 2}, [{id: a, topics: ["é"]}, {id: b, topics: ["e\u0301"]}]], returns: {a: {"é": [0]}, b: {"e\u0301": [0, 1]}}}

  - id: range-ids-that-differ-in-form-only
    spec: [RA-04]
    why: é as one character and as two are different ids, and so are a and A
    new: []
    steps:
      - {call: [range_assign, {t: 4}, [{id: "é", topics: [t]}, {id: "e\u0301", topics: [t]}, {id: a, topics: [t]}, {id: A, topics: [t]}]], returns: {"é": {t: [3]}, "e\u0301": {t: [2]}, a: {t: [1]}, A: {t: [0]}}}

  - id: range-topic-is-no-prefix
    spec: [RA-04, RA-05]
    why: t and t1 are different topics
    new: []
    steps:
      - {call: [range_assign, {t: 1, t1: 1}, [{id: a, topics: [t]}, {id: b, topics: [t1]}]], returns: {a: {t: [0]}, b: {t1: [0]}}}

  - id: range-unknown-topic-before-a-known-one
    spec: [RA-05]
    why: an unknown topic is skipped, and the topics after it are still assigned
    new: []
    steps:
      - {call: [range_assign, {t: 1}, [{id: a, topics: [gone, t]}]], returns: {a: {t: [0]}}}
