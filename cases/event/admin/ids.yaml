# yaml-language-server: $schema=../../case.schema.json
# Records with ids. No time passes in a case, so a window is 0 or long.
system: event
cases:
  - id: id-comes-with-the-attributes
    spec: [EX-35]
    why: each call that returns the attributes of a record returns its id
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}], returns: {partition: 0, offset: 0}}
      - {call: [peek, t, "", 0, 0, 9], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}]}
      - {call: [peek, t, g, 0, 0, 9], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 0, delivery: 0, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}]}
      - {call: [next_at, t, g, m, [], 64, 3], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}]}}
      - {call: [pending, t, g, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}, member: m, since: 3, rests_until: 0}]}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], why, 7], returns: 1}
      - {call: [dead_letters, t, g], returns: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}]}
      - {call: [failures, t, g], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}, reason: why, member: m, time: 7}]}
      - {call: [failures_after, t, g, 0, 9], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}, reason: why, member: m, time: 7}]}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 2, attributes: {time: 1700000000123, key: "kö", headers: [[b, "1"], [a, "é"]], id: "order-ß7"}}]}}
