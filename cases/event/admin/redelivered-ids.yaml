# yaml-language-server: $schema=../../case.schema.json
# A dead letter holds its id from redeliver until it is settled.
system: event
cases:
  - id: redelivery-yields-to-a-newer-record-by-partition
    spec: [EX-36, EX-52]
    why: it has the id only while no other record has, and forget ends its hold
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [settle_with, t, g, m, [0, 2, ack, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [forget, t, a], returns: true}
      - {call: [forget, t, a], returns: false}
      - {call: [find, t, a], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: [{name: g, state: unknown, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 2, duplicate: true}}

  - id: redelivery-frees-its-id-for-reject-and-latest-by-partition
    spec: [EX-36, EX-52, EX-54]
    why: a send is a duplicate, but not with latest
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [reject_id, t, g, a], returns: true}
      - {call: [forget, t, a], returns: false}
      - {call: [redeliver, t, g, [3]], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a, not_before: 100}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, v, {time: 5, key: k, id: a, not_before: 100, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, a], returns: true}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1}}

  - id: redelivery-yields-to-a-newer-record-by-key
    spec: [EX-36, EX-52]
    why: it has the id only while no other record has, and forget ends its hold
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [settle_with, t, g, m, [0, 2, ack, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [forget, t, a], returns: true}
      - {call: [forget, t, a], returns: false}
      - {call: [find, t, a], returns: {state: unknown, partition: -1, offset: -1, due: 0, groups: [{name: g, state: unknown, attempt: 0, reason: "", delivery: 0}]}}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 2}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 2, duplicate: true}}

  - id: redelivery-frees-its-id-for-reject-and-latest-by-key
    spec: [EX-36, EX-52, EX-54]
    why: a send is a duplicate, but not with latest
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [reject_id, t, g, a], returns: true}
      - {call: [forget, t, a], returns: false}
      - {call: [redeliver, t, g, [3]], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a, not_before: 100}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [send, t, v, {time: 5, key: k, id: a, not_before: 100, latest: true}], returns: {partition: 0, offset: -2}}
      - {call: [cancel, t, a], returns: true}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1}}

  - id: two-redeliveries-of-one-record-hold-its-id
    spec: [EX-36]
    why: the first settlement does not free it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 0], returns: true}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], "", 10], returns: 1}
      - {call: [redeliver, t, g, [1, 2]], returns: 2}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 4, ack, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1}}
