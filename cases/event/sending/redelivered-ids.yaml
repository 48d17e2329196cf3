# yaml-language-server: $schema=../../case.schema.json
# A dead letter holds its id from redeliver until it is settled.
system: event
cases:
  - id: redelivery-holds-its-id-by-partition
    spec: [EX-36]
    why: a repeated send does not run the job twice, and no id window begins
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [set_id_window, t, 3600000], returns: 0}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 2, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 4, reject, 0], "", 10], returns: 1}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [redeliver, t, g, [4]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 5, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 5, reject, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 2}}

  - id: redelivery-holds-its-id-by-key
    spec: [EX-36]
    why: a repeated send does not run the job twice, and no id window begins
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [set_id_window, t, 3600000], returns: 0}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 0], "", 10], returns: 1}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 2, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 4, reject, 0], "", 10], returns: 1}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [redeliver, t, g, [4]], returns: 1}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 5, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 5, reject, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 2}}

  - id: redeliveries-hold-an-id-until-the-last-ends
    spec: [EX-36]
    why: the first by position counts, and deleting a group ends its holds
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [join_with, t, h, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 10], returns: 1}
      - {call: [next_at, t, h, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, h, m, [0, 2, reject, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 3, reject, 0], "", 10], returns: 1}
      - {call: [next_at, t, h, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 4, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, h, m, [0, 4, reject, 0], "", 10], returns: 1}
      - {call: [redeliver, t, g, [3]], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [redeliver, t, h, [2, 4]], returns: 2}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [next_at, t, h, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 5, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, h, m, [0, 5, ack, 0], "", 10], returns: 1}
      - {call: [delete_group, t, g], returns: true}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 1, duplicate: true}}
      - {call: [delete_group, t, h], returns: true}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 2}}

  - id: concurrent-redeliver-ends-the-wait-of-its-duplicate
    spec: [EB-15, EX-35, EX-36]
    why: the full partition never gets room
    new: [1]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
    threads:
      - [[send, t, v, {time: 5, id: a, timeout: 60000}]]
      - [[redeliver, t, g, [1]]]
    rounds: 30
    check: linearizable

  - id: concurrent-redeliver-gives-a-waiting-duplicate-the-lowest-position
    spec: [EB-15, EX-35, EX-36]
    why: the older dead letter has the higher position; the short wait lets the other thread begin its own
    new: [1]
    before:
      - {call: [create, t, 3], returns: true}
      - {call: [set_id_window, t, 0], returns: 3600000}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0, 1, 2]}
      - {call: [send, t, v, {time: 5, key: k, id: a, partition: 2}], returns: {partition: 2, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 2, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [2, 1, reject, 0], "", 10], returns: 1}
      - {call: [send, t, v, {time: 5, key: k, id: a, partition: 1}], returns: {partition: 1, offset: 0}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 1, offset: 0, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [1, 2, reject, 0], "", 10], returns: 1}
      - {call: [publish, t, 0, v], returns: 0}
    threads:
      - [[send, t, v, {time: 5, id: a, partition: 0, timeout: 60000}]]
      - [[send, t, v, {time: 5, partition: 0, timeout: 2}], [redeliver, t, g, [1, 2]]]
    rounds: 30
    check: linearizable
