# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: publish-gives-offsets-from-0
    spec: [EB-05]
    why: the offsets of a partition are 0, 1, 2 and so on
    new: [5]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [publish, t, 0, d], returns: 3}

  - id: publish-counts-each-partition-by-itself
    spec: [EB-05]
    why: each partition has its own offsets
    new: [5]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [publish, t, 1, d], returns: 0}
      - {call: [publish, t, 2, e], returns: 1}
      - {call: [publish, t, 0, f], returns: 2}

  - id: publish-to-a-full-partition-is-minus-1
    spec: [EB-05]
    why: a full partition returns -1 and loses no record
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: -1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: publish-refused-payload-never-appears
    spec: [EB-05]
    why: a record that was not appended must not appear later
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, kept], returns: 0}
      - {call: [publish, t, 0, refused], returns: -1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: kept}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: []}
      - {call: [publish, t, 0, next], returns: 1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: next}]}

  - id: publish-fills-partitions-independently
    spec: [EB-05]
    why: a full partition must not affect the others
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 1, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 1}
      - {call: [publish, t, 1, c], returns: -1}
      - {call: [publish, t, 0, d], returns: 0}
      - {call: [publish, t, 2, e], returns: 0}
      - {call: [publish, t, 2, f], returns: 1}
      - {call: [publish, t, 1, g], returns: -1}
      - {call: [publish, t, 0, h], returns: 1}
      - {call: [publish, t, 0, i], returns: -1}

  - id: publish-does-not-make-room-by-itself
    spec: [EB-05, EB-14]
    why: a full partition must not remove its oldest record
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, r0], returns: 0}
      - {call: [publish, t, 0, r1], returns: 1}
      - {call: [publish, t, 0, r2], returns: 2}
      - {call: [publish, t, 0, r3], returns: -1}
      - {call: [publish, t, 0, r4], returns: -1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: r0}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: r1}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: r2}]}
      - {call: [ack, t, g, m, 0, 2], returns: true}
      - {call: [poll, t, g, m, 1], returns: []}

  - id: publish-a-delivery-in-flight-still-takes-room
    spec: [EB-14, EB-05]
    why: a record is retained until it is acknowledged
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}

  - id: publish-a-retry-makes-no-room
    spec: [EB-13, EB-05]
    why: retry does not remove the record
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: publish-the-same-payload-twice-is-two-records
    spec: [EB-05]
    why: equal payloads are different records
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, same], returns: 0}
      - {call: [publish, t, 0, same], returns: 1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: same}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: same}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [poll, t, g, m, 1], returns: []}

  - id: publish-partition-is-judged-by-its-own-topic
    spec: [EB-05, EB-04]
    why: the named topic decides the number of partitions
    new: [3]
    steps:
      - {call: [create, small, 1], returns: true}
      - {call: [create, large, 8], returns: true}
      - {call: [publish, large, 7, x], returns: 0}
      - {call: [publish, small, 7, x], raises: invalid_argument}
      - {call: [publish, small, 1, x], raises: invalid_argument}
      - {call: [publish, small, 0, x], returns: 0}

  - id: publish-without-groups-fills-up
    spec: [EB-14, EB-05]
    why: without a group, no record is removed
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, no0], returns: -1}
      - {call: [publish, t, 0, no1], returns: -1}
      - {call: [publish, t, 0, no2], returns: -1}
      - {call: [publish, t, 0, no3], returns: -1}
      - {call: [publish, t, 0, no4], returns: -1}

  - id: payload-comes-back-byte-for-byte
    spec: [EB-21]
    why: a byte order mark, blanks, NUL, accents and line ends must not be removed or replaced
    new: [3]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, "\ufeff a\0e\u0301\u212b\ufb01😀\r\n"], returns: 0}
      - {call: [publish, t, 0, {repeat: "é", times: 512}], returns: 1}
      - {call: [publish, t, 0, ""], returns: 2}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: "\ufeff a\0e\u0301\u212b\ufb01😀\r\n"}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: {repeat: "é", times: 512}}]}
      - {call: [ack, t, g, m, 0, 1], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 2, payload: ""}]}

  - id: payload-is-not-trimmed
    spec: [EB-21]
    why: blanks at both ends belong to the payload
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, " a "], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: " a "}]}

  - id: payload-that-looks-like-nothing-is-delivered
    spec: [EB-21]
    why: only blanks, the word null and a line end are payloads like any other
    new: [1]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, " "], returns: 0}
      - {call: [publish, t, 1, "null"], returns: 0}
      - {call: [publish, t, 2, "\n"], returns: 0}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - call: [poll, t, g, m, 3]
        returns:
          - {topic: t, partition: 0, offset: 0, payload: " "}
          - {topic: t, partition: 1, offset: 0, payload: "null"}
          - {topic: t, partition: 2, offset: 0, payload: "\n"}

  - id: publish-of-an-earlier-payload-is-a-new-record
    spec: [EB-05]
    why: payloads that come again after others are different records
    new: [8]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {for: i, from: 0, to: 7, each: [{call: [publish, t, 0, p$(i%3)], returns: $(i)}]}
      - for: i
        from: 0
        to: 7
        each:
          - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: $(i), payload: p$(i%3)}]}
          - {call: [ack, t, g, m, 0, $(i)], returns: true}

  - id: publish-of-null-to-a-full-partition-is-invalid
    spec: [EB-04, EB-20]
    why: the payload is validated before the room is checked
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, null], raises: invalid_argument}

  - id: payload-is-unchanged-after-a-retry
    spec: [EB-21]
    why: a record that comes again has the whole payload
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, "a\0b"], returns: 0}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: "a\0b"}]}
      - {call: [retry, t, g, m, 0, 0], returns: true}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: "a\0b"}]}
