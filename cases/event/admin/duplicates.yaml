# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: inspect-counts-the-duplicates-of-each-topic
    spec: [EX-63]
    why: each repetition counts, also after the record is settled, and only in its own topic
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [inspect, t], returns: {duplicates: 0}}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, u, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [inspect, t], returns: {duplicates: 0}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [send, t, c, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [inspect, t], returns: {sent: 1, duplicates: 2}}
      - {call: [inspect, u], returns: {sent: 1, duplicates: 0}}

  - id: inspect-counts-each-duplicate-of-a-batch
    spec: [EX-63, EX-40]
    why: the first record may come from an earlier call or from the batch itself
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: b, time: 5, id: x}], {timeout: 0}]
        returns: [{partition: 0, offset: 0}, {partition: 0, offset: 0, duplicate: true}]
      - {call: [inspect, t], returns: {duplicates: 1}}
      - call: [send_many, t, [{payload: c, time: 5, id: x}, {payload: d, time: 5}], {timeout: 0}]
        returns: [{partition: 0, offset: 0, duplicate: true}, {partition: 0, offset: 1}]
      - {call: [inspect, t], returns: {duplicates: 2}}
      - call: [send_many, t, [{payload: e, time: 5, id: x}, {payload: f, time: 5, id: x}], {timeout: 0}]
        returns: [{partition: 0, offset: 0, duplicate: true}, {partition: 0, offset: 0, duplicate: true}]
      - {call: [inspect, t], returns: {sent: 2, duplicates: 4}}

  - id: a-refused-batch-counts-no-duplicate
    spec: [EX-63, EX-40]
    why: its sender repeats it, and has then dropped one record
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: c, time: 5}], {timeout: 0}], raises: full}
      - {call: [send_many, t, [{payload: a, time: 5, id: x}, {payload: c, time: 5}], {timeout: 1}], raises: full}
      - {call: [inspect, t], returns: {duplicates: 0}}

  - id: inspect-counts-a-delayed-duplicate-but-no-replacement
    spec: [EX-63, EX-52]
    why: latest drops an earlier record on purpose
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x, not_before: 100}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: x, not_before: 200}], returns: {partition: 0, offset: -2, duplicate: true}}
      - {call: [inspect, t], returns: {delayed: 1, duplicates: 1}}
      - {call: [send, t, c, {time: 5, id: x, not_before: 300, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, d, {time: 5, id: x, latest: true}], returns: {partition: 0, offset: 0}}
      - {call: [inspect, t], returns: {delayed: 0, duplicates: 1}}

  - id: the-count-of-duplicates-lasts-as-long-as-the-topic
    spec: [EX-63]
    why: it outlasts the ids, and a new topic of the same name begins at 0
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [forget, t, x], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [inspect, t], returns: {ids: 0, duplicates: 1}}
      - {call: [delete_topic, t], returns: true}
      - {call: [create, t, 1], returns: true}
      - {call: [inspect, t], returns: {duplicates: 0}}
