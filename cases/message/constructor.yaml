# yaml-language-server: $schema=../case.schema.json
system: message
cases:
  - id: max-attempts-1-parks-at-the-first-nack
    spec: [MB-01, MB-08]
    why: with one attempt there is no retry
    new: [1]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 1}]}

  - id: max-attempts-2-allows-one-retry
    spec: [MB-01, MB-08]
    why: the limit counts attempts, not retries
    new: [2]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [nack, t, g, 0, 2], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 2}]}

  - id: max-attempts-2147483647-is-accepted
    spec: [MB-01, MB-07]
    why: the largest limit is valid
    new: [2147483647]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - {call: [publish, t, b], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 2}}
      - {call: [nack, t, g, 0, 2], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 3}}
      - {call: [nack, t, g, 0, 3], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 4}}
      - {call: [nack, t, g, 0, 4], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 5}}
      - {call: [nack, t, g, 0, 5], returns: true}
      - {call: [dead_letters, t, g], returns: []}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: 6}}
      - {call: [ack, t, g, 0, 6], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: b, attempt: 1}}

  - id: message-max-payload-0-is-the-default
    spec: [MB-01]
    why: 0 means 1 MiB in every language
    new: [3, {max_payload: 0}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1048576}], returns: 0}

  - id: message-payload-has-up-to-1-mib-by-default
    spec: [MB-03]
    why: the message broker does not have the event broker's limit of 1,024 bytes
    new: [3]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1048576}], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: {repeat: x, times: 1048576}, attempt: 1}}

  - id: message-max-payload-1-is-one-byte
    spec: [MB-01, MB-03]
    why: the smallest limit is one byte
    new: [3, {max_payload: 1}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, ab], raises: invalid_argument}
      - {call: [publish, t, "é"], raises: invalid_argument}
      - {call: [publish, t, x], returns: 0}
      - {call: [publish, t, ""], returns: 1}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: x, attempt: 1}}
      - {call: [ack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 1, payload: "", attempt: 1}}

  - id: message-max-payload-below-the-default
    spec: [MB-01, MB-03]
    why: a smaller limit must replace the default of 1,024 bytes
    new: [3, {max_payload: 1023}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, {repeat: x, times: 1024}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1023}], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: {repeat: x, times: 1023}, attempt: 1}}

  - id: message-max-payload-above-the-default
    spec: [MB-01, MB-03]
    why: a larger limit must replace the default of 1,024 bytes
    new: [3, {max_payload: 1025}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, {repeat: x, times: 1026}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1025}], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: {repeat: x, times: 1025}, attempt: 1}}

  - id: message-max-payload-1048576-is-one-mebibyte
    spec: [MB-01, MB-03]
    why: the largest limit is 1 MiB, and such payloads come back complete
    new: [2, {max_payload: 1048576}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, t, {repeat: x, times: 1048576}], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: {repeat: x, times: 1048576}, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: {repeat: x, times: 1048576}, attempt: 2}}
      - {call: [nack, t, g, 0, 2], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: {repeat: x, times: 1048576}, attempts: 2}]}

  - id: binary-allows-any-bytes-of-messages
    spec: [OP-01]
    needs: [binary]
    why: images, protocol buffers and the like must come back unchanged
    new: [1, {binary: true}]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, {hex: ff00}], returns: 0}
      - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: {hex: ff00}, attempt: 1}}
      - {call: [nack, t, g, 0, 1], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: {hex: ff00}, attempts: 1}]}

  - id: message-has-the-names-of-kafka
    spec: [OP-02]
    why: a name may have dots and up to 249 bytes, without any option
    new: [1]
    steps:
      - {call: [create_topic, orders.created], returns: true}
      - {call: [create_topic, ...], returns: true}
      - {call: [create_topic, {repeat: t, times: 249}], returns: true}
      - {call: [create_topic, .], raises: invalid_argument}
      - {call: [create_topic, ..], raises: invalid_argument}
      - {call: [create_topic, {repeat: t, times: 250}], raises: invalid_argument}
      - {call: [poll, orders.created, {repeat: g, times: 250}], raises: invalid_argument}
      - {call: [poll, {repeat: t, times: 249}, billing.eu], returns: null}
      - {call: [publish, orders.created, a], returns: 0}
      - {call: [poll, orders.created, {repeat: g, times: 249}], returns: {topic: orders.created, offset: 0, payload: a, attempt: 1}}

  - id: max-attempts-10-allows-nine-retries
    spec: [MB-01, MB-07, MB-08]
    why: the limit is the constructor's, also above the usual 3 or 5
    new: [10]
    steps:
      - {call: [create_topic, t], returns: true}
      - {call: [publish, t, a], returns: 0}
      - for: i
        from: 1
        to: 10
        each:
          - {call: [poll, t, g], returns: {topic: t, offset: 0, payload: a, attempt: $(i)}}
          - {call: [nack, t, g, 0, $(i)], returns: true}
      - {call: [dead_letters, t, g], returns: [{topic: t, offset: 0, payload: a, attempts: 10}]}
