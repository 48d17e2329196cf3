# yaml-language-server: $schema=../../case.schema.json
# One wrong item between good ones makes the whole call fail, and the good ones have no effect.
system: event
cases:
  - id: wrong-item-between-good-ones-in-send
    spec: [EX-15, EB-04]
    why: a record with a header that is too long is not published without it
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, x, {time: 0, headers: [[a, b], [{repeat: x, times: 1025}, d], [e, f]]}], raises: invalid_argument}
      - {call: [send, t, x, {time: 0, headers: [[a, b], [c, {repeat: x, times: 1025}], [e, f]]}], raises: invalid_argument}
      - {call: [send, t, x, {time: 0, headers: [[a, b], [c, d], [e, f]]}], returns: {partition: 0, offset: 0}}

  - id: wrong-bytes-between-good-ones-in-send
    spec: [EX-15, EB-04]
    why: every header must be UTF-8, not only the first and the last
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, x, {time: 0, headers: [[a, b], [{hex: ff}, d], [e, f]]}], raises: invalid_argument}
      - {call: [send, t, x, {time: 0, headers: [[a, b], [c, {hex: ff}], [e, f]]}], raises: invalid_argument}
      - {call: [send, t, x, {time: 0, headers: [[a, b], [c, d], [e, f]]}], returns: {partition: 0, offset: 0}}

  - id: wrong-item-between-good-ones-in-send-many
    spec: [EX-33, EB-04]
    why: a refused batch publishes no record
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: 0, partition: 3}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: 0, partition: -1}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: {repeat: x, times: 1025}, time: 0}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: 0, key: {repeat: x, times: 1025}}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: -1}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: 0, partition: 1, headers: [[a, b], [{repeat: x, times: 1025}, d], [e, f]]}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: 0, partition: 1, headers: [[a, b], [c, {repeat: x, times: 1025}], [e, f]]}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: 0, partition: 1, headers: [[a, b], [c, d], [e, f]]}, {payload: c, time: 0, partition: 2}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 2, offset: 0}]}

  - id: wrong-bytes-between-good-ones-in-send-many
    spec: [EX-33, EB-04]
    why: the texts of every record must be UTF-8
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: {hex: ff}, time: 0}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: 0, key: {hex: ff}}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: 0, partition: 1, headers: [[a, b], [{hex: ff}, d], [e, f]]}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: 0, partition: 1, headers: [[a, b], [c, {hex: ff}], [e, f]]}, {payload: c, time: 0, partition: 2}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 0, partition: 0}, {payload: b, time: 0, partition: 1, headers: [[a, b], [c, d], [e, f]]}, {payload: c, time: 0, partition: 2}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 2, offset: 0}]}

  - id: wrong-option-between-good-records-in-send-many
    spec: [EX-40, EB-04]
    why: a refused batch leaves no record and no id
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, id: {repeat: x, times: 257}}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, delay: -1}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, delay: 315360000001}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, not_before: -1}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, not_before: 253402300800000}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, delay: 1, not_before: 1}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, latest: true}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, not_before: 100, latest: true}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, id: x, partition: 3}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, id: w}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 2, offset: -2}]}

  - id: wrong-id-between-good-records-in-send-many
    spec: [EX-40, EB-04]
    why: the id of every record must be UTF-8
    new: [2]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, id: {hex: ff}}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, id: w}, {payload: c, time: 5, id: z, not_before: 100}], {timeout: 0}], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 2, offset: -2}]}

  - id: wrong-latest-between-good-records-in-send-many
    spec: [EX-52, EB-04]
    why: a refused batch frees no id
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send_many, t, [{payload: a, time: 5, id: x, not_before: 100, latest: true}, {payload: b, time: 5, latest: true}, {payload: c, time: 5}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x, not_before: 100, latest: true}, {payload: b, time: 5, not_before: 100, latest: true}, {payload: c, time: 5}], {timeout: 0}], raises: invalid_argument}
      - {call: [send_many, t, [{payload: a, time: 5, id: x, not_before: 100, latest: true}, {payload: b, time: 5, id: x, not_before: 100, latest: true}, {payload: c, time: 5}], {timeout: 0}], raises: invalid_argument}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
