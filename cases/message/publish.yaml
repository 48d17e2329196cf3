# yaml-language-server: $schema=../case.schema.json
system: message
cases:
  - id: message-offsets-count-from-0
    spec: [MB-03]
    why: the offsets of a topic are 0, 1, 2 and so on
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [publish, t, c], returns: 2}
      - {call: [publish, t, d], returns: 3}
      - {call: [publish, t, e], returns: 4}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}

  - id: message-log-is-kept-after-every-ack
    spec: [MB-03, MB-04]
    why: a new group gets messages that others have acknowledged
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, h, 0, 1], returns: true}
      - {call: [poll, t, h], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-log-is-kept-after-a-dead-letter
    spec: [MB-03, MB-08]
    why: a dead letter of one group stays available for others
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [publish, t, c], returns: 2}
      - {call: [poll, t, h], returns: {topic: t, offset: 0, payload: a, attempt: 1}}

  - id: message-publish-while-a-delivery-is-in-flight
    spec: [MB-03, MB-05]
    why: publish must not change the delivery
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-publish-between-nack-and-poll
    spec: [MB-03, MB-07]
    why: a new message must not overtake the one that is retried
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [ack, t, g, 0, 2], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-publish-after-the-group-caught-up
    spec: [MB-04, MB-03]
    why: after a poll that returned null, the next message must arrive
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: null}
      - {call: [publish, t, c], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: c, attempt: 1}}

  - id: message-equal-payloads-are-two-messages
    spec: [MB-03]
    why: equal payloads are different messages
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, a], returns: 1}
      - {call: [publish, t, a], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: a, attempt: 1}}
      - {call: [nack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: a, attempt: 1}}
      - {call: [ack, t, g, 2, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 1, payload: a, attempts: 1}]}

  - id: message-refused-publish-takes-no-offset
    spec: [MB-03, MB-11]
    why: a publish that fails must not use an offset
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, u, x], raises: invalid_argument}
      - {call: [publish, "", x], raises: invalid_argument}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-payload-comes-back-byte-for-byte
    spec: [MB-03, MB-10]
    why: a byte order mark, blanks, NUL, accents and line ends must not be removed or replaced
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, "\ufeff a\0e\u0301\u212b\ufb01😀\r\n"], returns: 0}
      - {call: [publish, t, {repeat: "é", times: 512}], returns: 1}
      - {call: [publish, t, ""], returns: 2}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: "\ufeff a\0e\u0301\u212b\ufb01😀\r\n", attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: {repeat: "é", times: 512}, attempt: 1}}
      - {call: [ack, t, g, 1, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 2, payload: "", attempt: 1}}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: "\ufeff a\0e\u0301\u212b\ufb01😀\r\n", attempts: 1}]}

  - id: message-log-of-101-messages
    spec: [MB-03]
    why: a topic must not have a limit of messages
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, a], returns: 1}
      - {call: [publish, t, a], returns: 2}
      - {call: [publish, t, a], returns: 3}
      - {call: [publish, t, a], returns: 4}
      - {call: [publish, t, a], returns: 5}
      - {call: [publish, t, a], returns: 6}
      - {call: [publish, t, a], returns: 7}
      - {call: [publish, t, a], returns: 8}
      - {call: [publish, t, a], returns: 9}
      - {call: [publish, t, a], returns: 10}
      - {call: [publish, t, a], returns: 11}
      - {call: [publish, t, a], returns: 12}
      - {call: [publish, t, a], returns: 13}
      - {call: [publish, t, a], returns: 14}
      - {call: [publish, t, a], returns: 15}
      - {call: [publish, t, a], returns: 16}
      - {call: [publish, t, a], returns: 17}
      - {call: [publish, t, a], returns: 18}
      - {call: [publish, t, a], returns: 19}
      - {call: [publish, t, a], returns: 20}
      - {call: [publish, t, a], returns: 21}
      - {call: [publish, t, a], returns: 22}
      - {call: [publish, t, a], returns: 23}
      - {call: [publish, t, a], returns: 24}
      - {call: [publish, t, a], returns: 25}
      - {call: [publish, t, a], returns: 26}
      - {call: [publish, t, a], returns: 27}
      - {call: [publish, t, a], returns: 28}
      - {call: [publish, t, a], returns: 29}
      - {call: [publish, t, a], returns: 30}
      - {call: [publish, t, a], returns: 31}
      - {call: [publish, t, a], returns: 32}
      - {call: [publish, t, a], returns: 33}
      - {call: [publish, t, a], returns: 34}
      - {call: [publish, t, a], returns: 35}
      - {call: [publish, t, a], returns: 36}
      - {call: [publish, t, a], returns: 37}
      - {call: [publish, t, a], returns: 38}
      - {call: [publish, t, a], returns: 39}
      - {call: [publish, t, a], returns: 40}
      - {call: [publish, t, a], returns: 41}
      - {call: [publish, t, a], returns: 42}
      - {call: [publish, t, a], returns: 43}
      - {call: [publish, t, a], returns: 44}
      - {call: [publish, t, a], returns: 45}
      - {call: [publish, t, a], returns: 46}
      - {call: [publish, t, a], returns: 47}
      - {call: [publish, t, a], returns: 48}
      - {call: [publish, t, a], returns: 49}
      - {call: [publish, t, a], returns: 50}
      - {call: [publish, t, a], returns: 51}
      - {call: [publish, t, a], returns: 52}
      - {call: [publish, t, a], returns: 53}
      - {call: [publish, t, a], returns: 54}
      - {call: [publish, t, a], returns: 55}
      - {call: [publish, t, a], returns: 56}
      - {call: [publish, t, a], returns: 57}
      - {call: [publish, t, a], returns: 58}
      - {call: [publish, t, a], returns: 59}
      - {call: [publish, t, a], returns: 60}
      - {call: [publish, t, a], returns: 61}
      - {call: [publish, t, a], returns: 62}
      - {call: [publish, t, a], returns: 63}
      - {call: [publish, t, a], returns: 64}
      - {call: [publish, t, a], returns: 65}
      - {call: [publish, t, a], returns: 66}
      - {call: [publish, t, a], returns: 67}
      - {call: [publish, t, a], returns: 68}
      - {call: [publish, t, a], returns: 69}
      - {call: [publish, t, a], returns: 70}
      - {call: [publish, t, a], returns: 71}
      - {call: [publish, t, a], returns: 72}
      - {call: [publish, t, a], returns: 73}
      - {call: [publish, t, a], returns: 74}
      - {call: [publish, t, a], returns: 75}
      - {call: [publish, t, a], returns: 76}
      - {call: [publish, t, a], returns: 77}
      - {call: [publish, t, a], returns: 78}
      - {call: [publish, t, a], returns: 79}
      - {call: [publish, t, a], returns: 80}
      - {call: [publish, t, a], returns: 81}
      - {call: [publish, t, a], returns: 82}
      - {call: [publish, t, a], returns: 83}
      - {call: [publish, t, a], returns: 84}
      - {call: [publish, t, a], returns: 85}
      - {call: [publish, t, a], returns: 86}
      - {call: [publish, t, a], returns: 87}
      - {call: [publish, t, a], returns: 88}
      - {call: [publish, t, a], returns: 89}
      - {call: [publish, t, a], returns: 90}
      - {call: [publish, t, a], returns: 91}
      - {call: [publish, t, a], returns: 92}
      - {call: [publish, t, a], returns: 93}
      - {call: [publish, t, a], returns: 94}
      - {call: [publish, t, a], returns: 95}
      - {call: [publish, t, a], returns: 96}
      - {call: [publish, t, a], returns: 97}
      - {call: [publish, t, a], returns: 98}
      - {call: [publish, t, a], returns: 99}
      - {call: [publish, t, a], returns: 100}

  - id: message-log-keeps-its-beginning
    spec: [MB-03, MB-04, MB-11]
    why: after 1,025 more messages, a new group still gets the first one
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, {repeat: a, times: 1024}], returns: 0}
      - {for: i, from: 1, to: 1025, each: [{call: [publish, t, b], returns: $(i)}]}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: {repeat: a, times: 1024}, attempt: 1}}

  - id: message-payload-keeps-nul-and-emoji
    spec: [MB-03, MB-04]
    why: a payload is neither a string of C nor limited to characters of 16 bits
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, "a\0\U0001F600"], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: "a\0\U0001F600", attempt: 1}}
