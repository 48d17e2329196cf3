# yaml-language-server: $schema=../../case.schema.json
# Making delayed records due. A not_before below 10^12 has passed, and one from 10^13 has not.
system: event
cases:
  - id: end-delay-makes-one-record-due
    spec: [EX-53]
    why: it keeps its time, its id and its partition, and only next publishes it
    new: [9]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [end_delay, t, x], returns: false}
      - {call: [send, t, a, {time: 5, id: z, not_before: 10000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, id: "xö", not_before: 10000000000000}], returns: {partition: 1, offset: -2}}
      - {call: [end_delay, t, "xö"], returns: true}
      - {call: [end_delay, t, "xö"], returns: false}
      - {call: [peek, t, "", 1, 0, 10], returns: []}
      - {call: [send, t, c, {time: 5, id: "xö"}], returns: {partition: 1, offset: -2, duplicate: true}}
      - {call: [next, t, g, m, [], 64, 0], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: b, attempt: 1, delivery: 1, attributes: {time: 5, key: "", headers: [], id: "xö"}}]}}
      - {call: [end_delay, t, "xö"], returns: false}
      - {call: [delayed, t, 0, 0, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: [], id: z}}, due: 10000000000000, sequence: 1}]}
