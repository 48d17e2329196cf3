# yaml-language-server: $schema=../../case.schema.json
# The short calls of ../sending/short-calls.yaml keep each value. That file says how adapters choose a spelling.
system: event
cases:
  - id: short-sends-keep-the-whole-record
    spec: [EX-15, EX-16, EX-31]
    why: each option stands alone once, because any other option may leave the short path
    new: [9]
    steps:
      - for: i
        from: 0
        to: 2
        each:
          - {call: [create, way$(i), 3], returns: true}
          - {call: [send, way$(i), a], returns: {partition: 0, offset: 0}}
          - {call: [send, way$(i), "é"], returns: {partition: 1, offset: 0}}
          - {call: [send, way$(i), ""], returns: {partition: 2, offset: 0}}
          - {call: [send, way$(i), b, {key: ann}], returns: {partition: 2, offset: 1}}
          - {call: [send, way$(i), c, {key: "kö-8byt"}], returns: {partition: 0, offset: 1}}
          - {call: [send, way$(i), d, {key: ""}], returns: {partition: 0, offset: 2}}
          - {call: [send, way$(i), '{"n":1,"é":[true,null,1.5]}'], returns: {partition: 1, offset: 1}}
          - {call: [send, way$(i), '{"n":2}', {key: ann}], returns: {partition: 2, offset: 2}}
          - {call: [send, way$(i), e, {headers: [[b, "1"], [a, "é"]]}], returns: {partition: 2, offset: 3}}
          - {call: [send, way$(i), f, {headers: [[b, "1"], [b, "2"]]}], returns: {partition: 0, offset: 3}}
          - {call: [send, way$(i), g, {partition: 0}], returns: {partition: 0, offset: 4}}
          - {call: [send, way$(i), h, {partition: 2}], returns: {partition: 2, offset: 4}}
          - {call: [send, way$(i), i, {timeout: 8000}], returns: {partition: 1, offset: 2}}
          - {call: [send, way$(i), j, {key: bob, timeout: 8250}], returns: {partition: 0, offset: 5}}
          - {call: [send, way$(i), k, {timeout: 3600000}], returns: {partition: 2, offset: 5}}
          - {call: [send, way$(i), l, {time: 0}], returns: {partition: 0, offset: 6}}
          - {call: [send, way$(i), '{"n":2}', {time: 1700000000250, key: ann, headers: [[b, "1"], [a, "é"]], partition: 0}], returns: {partition: 0, offset: 7}}
          - {call: [peek, way$(i), "", 0, 0, 99], returns: [{topic: way$(i), partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 1, payload: c, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "kö-8byt", headers: []}}, {topic: way$(i), partition: 0, offset: 2, payload: d, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 3, payload: f, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: [[b, "1"], [b, "2"]]}}, {topic: way$(i), partition: 0, offset: 4, payload: g, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 5, payload: j, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: bob, headers: []}}, {topic: way$(i), partition: 0, offset: 6, payload: l, attempt: 0, delivery: 0, attributes: {time: 0, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 7, payload: '{"n":2}', attempt: 0, delivery: 0, attributes: {time: 1700000000250, key: ann, headers: [[b, "1"], [a, "é"]]}}]}
          - {call: [peek, way$(i), "", 1, 0, 99], returns: [{topic: way$(i), partition: 1, offset: 0, payload: "é", attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 1, offset: 1, payload: '{"n":1,"é":[true,null,1.5]}', attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 1, offset: 2, payload: i, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}]}
          - {call: [peek, way$(i), "", 2, 0, 99], returns: [{topic: way$(i), partition: 2, offset: 0, payload: "", attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 2, offset: 1, payload: b, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: ann, headers: []}}, {topic: way$(i), partition: 2, offset: 2, payload: '{"n":2}', attempt: 0, delivery: 0, attributes: {time: {set: true}, key: ann, headers: []}}, {topic: way$(i), partition: 2, offset: 3, payload: e, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: [[b, "1"], [a, "é"]]}}, {topic: way$(i), partition: 2, offset: 4, payload: h, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 2, offset: 5, payload: k, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}]}

  - id: short-batches-keep-the-whole-record
    spec: [EX-16, EX-31, EX-33]
    why: bare payloads stand alone and between records with options
    new: [9]
    steps:
      - for: i
        from: 0
        to: 2
        each:
          - {call: [create, way$(i), 3], returns: true}
          - {call: [send_many, way$(i), [{payload: a}, {payload: "é"}, {payload: ""}, {payload: "8 bytes!"}]], returns: [{partition: 0, offset: 0}, {partition: 1, offset: 0}, {partition: 2, offset: 0}, {partition: 0, offset: 1}]}
          - {call: [send_many, way$(i), [{payload: '{"n":1,"é":[true,null,1.5]}'}, {payload: b}]], returns: [{partition: 1, offset: 1}, {partition: 2, offset: 1}]}
          - {call: [send_many, way$(i), [{payload: c, key: ann}, {payload: d}, {payload: e, headers: [[b, "1"], [a, "é"]]}, {payload: f, partition: 0}, {payload: '{"n":2}', key: "kö"}, {payload: g, time: 1700000000250}]], returns: [{partition: 2, offset: 2}, {partition: 0, offset: 2}, {partition: 1, offset: 2}, {partition: 0, offset: 3}, {partition: 2, offset: 3}, {partition: 2, offset: 4}]}
          - {call: [send_many, way$(i), [{payload: h}, {payload: i}], {timeout: 8000}], returns: [{partition: 0, offset: 4}, {partition: 1, offset: 3}]}
          - {call: [send_many, way$(i), [{payload: j}], {timeout: 8250}], returns: [{partition: 2, offset: 5}]}
          - {call: [send_many, way$(i), [{payload: k}], {timeout: 3600000}], returns: [{partition: 0, offset: 5}]}
          - {call: [peek, way$(i), "", 0, 0, 99], returns: [{topic: way$(i), partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 1, payload: "8 bytes!", attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 2, payload: d, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 3, payload: f, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 4, payload: h, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 5, payload: k, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}]}
          - {call: [peek, way$(i), "", 1, 0, 99], returns: [{topic: way$(i), partition: 1, offset: 0, payload: "é", attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 1, offset: 1, payload: '{"n":1,"é":[true,null,1.5]}', attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 1, offset: 2, payload: e, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: [[b, "1"], [a, "é"]]}}, {topic: way$(i), partition: 1, offset: 3, payload: i, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}]}
          - {call: [peek, way$(i), "", 2, 0, 99], returns: [{topic: way$(i), partition: 2, offset: 0, payload: "", attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 2, offset: 1, payload: b, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 2, offset: 2, payload: c, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: ann, headers: []}}, {topic: way$(i), partition: 2, offset: 3, payload: '{"n":2}', attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "kö", headers: []}}, {topic: way$(i), partition: 2, offset: 4, payload: g, attempt: 0, delivery: 0, attributes: {time: 1700000000250, key: "", headers: []}}, {topic: way$(i), partition: 2, offset: 5, payload: j, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}]}

  - id: short-sends-keep-their-ids-and-delays
    spec: [EX-27, EX-35, EX-39, EX-40, EX-41]
    why: a record with such an option makes its whole batch take another path
    new: [9]
    steps:
      - for: i
        from: 0
        to: 2
        each:
          - {call: [create, way$(i), 1], returns: true}
          - {call: [send, way$(i), a, {id: x}], returns: {partition: 0, offset: 0}}
          - {call: [send, way$(i), b, {id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
          - {call: [send, way$(i), '{"n":1,"é":[true,null,1.5]}', {id: j, key: ann, headers: [[b, "1"], [a, "é"]], timeout: 8250}], returns: {partition: 0, offset: 1}}
          - {call: [send, way$(i), b, {id: j, timeout: 8250}], returns: {partition: 0, offset: 1, duplicate: true}}
          - {call: [send, way$(i), c, {id: x, latest: true, timeout: 8250}], returns: {partition: 0, offset: 2}}
          - {call: [send_many, way$(i), [{payload: d}, {payload: e, id: x}, {payload: '{"n":2}', id: z}, {payload: f}]], returns: [{partition: 0, offset: 3}, {partition: 0, offset: 2, duplicate: true}, {partition: 0, offset: 4}, {partition: 0, offset: 5}]}
          - {call: [peek, way$(i), "", 0, 0, 99], returns: [{topic: way$(i), partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: [], id: x}}, {topic: way$(i), partition: 0, offset: 1, payload: '{"n":1,"é":[true,null,1.5]}', attempt: 0, delivery: 0, attributes: {time: {set: true}, key: ann, headers: [[b, "1"], [a, "é"]], id: j}}, {topic: way$(i), partition: 0, offset: 2, payload: c, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: [], id: x}}, {topic: way$(i), partition: 0, offset: 3, payload: d, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 4, payload: '{"n":2}', attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: [], id: z}}, {topic: way$(i), partition: 0, offset: 5, payload: f, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}]}
          - {call: [send, way$(i), g, {delay: 86400250}], returns: {partition: 0, offset: -2}}
          - {call: [send, way$(i), h, {not_before: 8796093022250}], returns: {partition: 0, offset: -2}}
          - {call: [send, way$(i), i, {id: r, not_before: 8796093023250}], returns: {partition: 0, offset: -2}}
          - {call: [send, way$(i), j, {id: r, not_before: 8796093024250, latest: true, key: ann}], returns: {partition: 0, offset: -2}}
          - {call: [send_many, way$(i), [{payload: k}, {payload: l, delay: 172800250}, {payload: m, not_before: 8796093022000}]], returns: [{partition: 0, offset: 6}, {partition: 0, offset: -2}, {partition: 0, offset: -2}]}
          - {call: [delayed, way$(i), 0, 0, 9], returns: [{record: {topic: way$(i), partition: 0, offset: -2, payload: g, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, due: {set: true}, sequence: 1}, {record: {topic: way$(i), partition: 0, offset: -2, payload: l, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, due: {set: true}, sequence: 5}, {record: {topic: way$(i), partition: 0, offset: -2, payload: m, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, due: 8796093022000, sequence: 6}, {record: {topic: way$(i), partition: 0, offset: -2, payload: h, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, due: 8796093022250, sequence: 2}, {record: {topic: way$(i), partition: 0, offset: -2, payload: j, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: ann, headers: [], id: r}}, due: 8796093024250, sequence: 4}]}
          - {call: [delayed, way$(i), 8796093022250, 2, 9], returns: [{record: {topic: way$(i), partition: 0, offset: -2, payload: j, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: ann, headers: [], id: r}}, due: 8796093024250, sequence: 4}]}

  - id: short-sends-keep-their-bytes
    spec: [EX-15, EX-31, EX-33, OP-01]
    why: JSON becomes bytes, too
    new: [9, {binary: true}]
    steps:
      - for: i
        from: 0
        to: 2
        each:
          - {call: [create, way$(i), 1], returns: true}
          - {call: [send, way$(i), {hex: ff00}], returns: {partition: 0, offset: 0}}
          - {call: [send, way$(i), a, {key: {hex: fe}}], returns: {partition: 0, offset: 1}}
          - {call: [send, way$(i), {hex: "80"}, {key: ann, timeout: 8000}], returns: {partition: 0, offset: 2}}
          - {call: [send, way$(i), '{"n":1,"é":[true,null,1.5]}'], returns: {partition: 0, offset: 3}}
          - {call: [send_many, way$(i), [{payload: {hex: ff00}}, {payload: b}]], returns: [{partition: 0, offset: 4}, {partition: 0, offset: 5}]}
          - {call: [send_many, way$(i), [{payload: '{"n":1,"é":[true,null,1.5]}'}, {payload: {hex: "80"}, key: {hex: fe}}]], returns: [{partition: 0, offset: 6}, {partition: 0, offset: 7}]}
          - {call: [peek, way$(i), "", 0, 0, 99], returns: [{topic: way$(i), partition: 0, offset: 0, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 1, payload: a, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: {hex: fe}, headers: []}}, {topic: way$(i), partition: 0, offset: 2, payload: {hex: "80"}, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: ann, headers: []}}, {topic: way$(i), partition: 0, offset: 3, payload: '{"n":1,"é":[true,null,1.5]}', attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 4, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 5, payload: b, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 6, payload: '{"n":1,"é":[true,null,1.5]}', attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: way$(i), partition: 0, offset: 7, payload: {hex: "80"}, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: {hex: fe}, headers: []}}]}

  - id: short-sends-keep-long-values
    spec: [EX-15, EX-31, EX-33]
    why: a binding may copy long values in another way
    new: [9, {max_payload: 65536}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, {repeat: x, times: 40000}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a, {key: {repeat: k, times: 2000}}], returns: {partition: 0, offset: 1}}
      - {call: [send_many, t, [{payload: {repeat: z, times: 40000}}, {payload: b}, {payload: c, key: {repeat: k, times: 2000}}]], returns: [{partition: 0, offset: 2}, {partition: 0, offset: 3}, {partition: 0, offset: 4}]}
      - {call: [peek, t, "", 0, 0, 99], returns: [{topic: t, partition: 0, offset: 0, payload: {repeat: x, times: 40000}, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: t, partition: 0, offset: 1, payload: a, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: {repeat: k, times: 2000}, headers: []}}, {topic: t, partition: 0, offset: 2, payload: {repeat: z, times: 40000}, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: t, partition: 0, offset: 3, payload: b, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}, {topic: t, partition: 0, offset: 4, payload: c, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: {repeat: k, times: 2000}, headers: []}}]}

  - id: default-time-is-the-current-one
    spec: [EX-15, EX-33, EX-47]
    why: each record has its own partition, and has arrived after 2023 and before 2248
    new: [9]
    steps:
      - for: i
        from: 0
        to: 2
        each:
          - {call: [create, way$(i), 9], returns: true}
          - {call: [retain, way$(i), 86400250, 4096], returns: true}
          - {call: [create_group, way$(i), g], returns: true}
          - {call: [send, way$(i), a], returns: {partition: 0, offset: 0}}
          - {call: [send_many, way$(i), [{payload: b}]], returns: [{partition: 1, offset: 0}]}
          - {call: [send, way$(i), c, {key: ann}], returns: {partition: 8, offset: 0}}
          - {call: [send, way$(i), d, {id: x, partition: 3}], returns: {partition: 3, offset: 0}}
          - {call: [send, way$(i), e, {headers: [[b, "1"], [a, "é"]], partition: 4}], returns: {partition: 4, offset: 0}}
          - {call: [send_many, way$(i), [{payload: f, key: ann, partition: 6}]], returns: [{partition: 6, offset: 0}]}
          - {call: [send_many, way$(i), [{payload: g, id: z, partition: 7}]], returns: [{partition: 7, offset: 0}]}
          - {call: [seek_to, way$(i), g, 253402300800000], returns: 0}
          - {call: [seek_to, way$(i), g, 1700000000250], returns: 7}
          - {call: [history, way$(i)], returns: {duration: 86400250, max_bytes: 4096, records: 7, bytes: 511, oldest: [0, 0, 0, 0, 0, 0, 0, 0, 0], since: {set: true}}}

  - id: short-sends-keep-their-text
    spec: [EX-15, EX-31]
    why: blanks, an empty JSON object and the order of its keys stay
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, '{"z":1,"a":2}'], returns: {partition: 0, offset: 0}}
      - {call: [send, t, '{}'], returns: {partition: 0, offset: 1}}
      - {call: [send, t, " a\n"], returns: {partition: 0, offset: 2}}
      - {call: [send, t, b, {key: " "}], returns: {partition: 0, offset: 3}}
      - call: [peek, t, "", 0, 0, 9]
        returns:
          - {topic: t, partition: 0, offset: 0, payload: '{"z":1,"a":2}', attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}
          - {topic: t, partition: 0, offset: 1, payload: '{}', attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}
          - {topic: t, partition: 0, offset: 2, payload: " a\n", attempt: 0, delivery: 0, attributes: {time: {set: true}, key: "", headers: []}}
          - {topic: t, partition: 0, offset: 3, payload: b, attempt: 0, delivery: 0, attributes: {time: {set: true}, key: " ", headers: []}}
