# yaml-language-server: $schema=../../case.schema.json
# Each path through a binding keeps every argument, and every field of a result.
system: event
cases:
  - id: file-keeps-a-max-bytes-of-more-than-32-bits
    spec: [FI-01, OP-03]
    why: the lower 32 bits would make the broker full after one record
    new: [9, {max_bytes: 4294967297}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [reopen, first, {max_bytes: 1}], raises: invalid_argument}
      - {call: [reopen, first, {max_bytes: 4294967297}], returns: null}
      - {call: [publish, t, 0, c], returns: 2}

  - id: file-tells-services-that-it-is-binary
    spec: [FI-01, OP-01, SV-22]
    why: a binding must learn from the file that keys and headers are bytes
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [send, t, {hex: ff00}, {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}], returns: {partition: 0, offset: 0}}
      - {call: [serve, s, t, g, [{do: [[note, seen, [record]]]}]], returns: null}
      - call: [notes, seen, 1]
        returns:
          - [record, {topic: t, partition: 0, offset: 0, payload: {hex: ff00}, attempt: 1, attributes: {time: 1700000000123, key: {hex: fe}, headers: [[b, {hex: "80"}], [a, text], [b, "2"]]}}]

  - id: file-tells-batches-its-max-payload
    spec: [FI-01, EB-17, EX-33]
    why: a binding must learn the limit from the file
    new: [9, {max_payload: 2000}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [publish_many, t, [[0, {repeat: x, times: 2000}], [0, b], [0, {repeat: x, times: 2000}], [0, d]]], returns: [0, 1, 2, 3]}
      - {call: [send_many, t, [{payload: {repeat: x, times: 2000}, time: 0}, {payload: f, time: 0}], {timeout: 0}], returns: [{partition: 0, offset: 4}, {partition: 0, offset: 5}]}
      - {call: [publish_many, t, [[0, a], [0, {repeat: x, times: 2001}], [0, c]]], raises: invalid_argument}
      - {call: [send, t, {repeat: x, times: 2000}, {time: 0}], returns: {partition: 0, offset: 6}}
      - {call: [publish, t, 0, {repeat: x, times: 2000}], returns: 7}
