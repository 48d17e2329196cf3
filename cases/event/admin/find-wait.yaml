# yaml-language-server: $schema=../../case.schema.json
# The record that find returns, and what it waits for.
system: event
cases:
  - id: find-returns-the-whole-record
    spec: [EX-64]
    why: the record comes with its key and headers, until no group needs it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, a pen, {time: 5, key: k, id: a, headers: [[from, shop], [try, "2"]]}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a book, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [find, t, a], returns: {state: waiting, record: {topic: t, partition: 0, offset: 0, payload: a pen, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [[from, shop], [try, "2"]], id: a}}}}
      - {call: [find, t, b], returns: {state: waiting, record: {topic: t, partition: 0, offset: 1, payload: a book, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [], id: b}}}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a pen, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [[from, shop], [try, "2"]], id: a}}]}}
      - {call: [find, t, a], returns: {state: running, record: {topic: t, partition: 0, offset: 0, payload: a pen, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [[from, shop], [try, "2"]], id: a}}}}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: handled, record: null}}
      - {call: [find, t, c], returns: {state: unknown, record: null}}

  - id: find-returns-a-record-of-the-history
    spec: [EX-64, EX-44]
    why: a handled record can be read while the history has it
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 10], returns: 1}
      - {call: [find, t, a], returns: {state: handled, record: {topic: t, partition: 0, offset: 0, payload: v, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [], id: a}}}}
      - {call: [find, t, a], returns: {groups: [{state: handled, waits_for: "", head: null}]}}
      - {call: [retain, t, 0, 0], returns: true}
      - {call: [find, t, a], returns: {state: handled, record: null}}

  - id: find-returns-dead-letters-and-redeliveries
    spec: [EX-64, EX-08]
    why: only the group has these records, also when their ids are forgotten
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, first, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, second, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: first, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: second, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [settle_with, t, g, m, [0, 2, reject, 0], "", 10], returns: 1}
      - {call: [find, t, b], returns: {state: dead_letter, record: {topic: t, partition: 0, offset: 1, payload: second, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [], id: b}}}}
      - {call: [find, t, b], returns: {groups: [{state: dead_letter, waits_for: "", head: null}]}}
      - {call: [forget, t, a], returns: true}
      - {call: [find, t, a], returns: {state: dead_letter, record: {topic: t, partition: 0, offset: 0, payload: first, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [], id: a}}}}
      - {call: [redeliver, t, g, [1, 2]], returns: 2}
      - {call: [find, t, b], returns: {state: waiting, record: {topic: t, partition: 0, offset: 1, payload: second, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [], id: b}}}}
      - {call: [find, t, b], returns: {groups: [{state: waiting, waits_for: partition, head: {offset: 0, id: a, attempt: 1, reason: "", member: "", since: 0, rests_until: 0}}]}}
      - {call: [find, t, a], returns: {state: waiting, record: {topic: t, partition: 0, offset: 0, payload: first, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [], id: a}}}}
      - {call: [find, t, a], returns: {groups: [{state: waiting, waits_for: turn, head: {offset: 0, id: a, attempt: 1, reason: "", member: "", since: 0, rests_until: 0}}]}}

  - id: find-returns-the-records-of-a-window
    spec: [EX-64, EX-23]
    why: the history has dropped these records, so only the window has them
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, first, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, second, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: x, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, v, {time: 5, key: z, id: d}], returns: {partition: 0, offset: 3}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: first, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}, {topic: t, partition: 0, offset: 2, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: x, headers: [], id: c}}, {topic: t, partition: 0, offset: 3, payload: v, attempt: 1, delivery: 3, attributes: {time: 5, key: z, headers: [], id: d}}]}}
      - {call: [settle_with, t, g, m, [0, 2, ack, 0], "", 10], returns: 1}
      - {call: [settle_with, t, g, m, [0, 3, ack, 0], "", 10], returns: 1}
      - {call: [peek, t, "", 0, 0, 1], returns: [{topic: t, partition: 0, offset: 2, payload: v, attempt: 0, delivery: 0, attributes: {time: 5, key: x, headers: [], id: c}}]}
      - {call: [find, t, a], returns: {state: running, record: {topic: t, partition: 0, offset: 0, payload: first, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [], id: a}}}}
      - {call: [find, t, b], returns: {state: waiting, record: {topic: t, partition: 0, offset: 1, payload: second, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [], id: b}}}}

  - id: find-says-what-a-key-waits-for
    spec: [EX-64, EX-24]
    why: a record waits for the head of its key, and the head for its handler or its back-off
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, v, {time: 5, key: x, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [find, t, b], returns: {groups: [{state: waiting, waits_for: turn, head: null}]}}
      - {call: [next_at, t, g, m, [], 1, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, a], returns: {groups: [{state: running, waits_for: handler, head: {offset: 0, id: a, attempt: 1, reason: "", member: m, since: 10, rests_until: 0}}]}}
      - {call: [find, t, b], returns: {groups: [{state: waiting, waits_for: key, head: {offset: 0, id: a, attempt: 1, reason: "", member: m, since: 10, rests_until: 0}}]}}
      - {call: [find, t, c], returns: {groups: [{state: waiting, waits_for: turn, head: null}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 1000], busy, 9000000000000], returns: 1}
      - {call: [find, t, a], returns: {groups: [{state: retrying, waits_for: backoff, head: {offset: 0, id: a, attempt: 2, reason: busy, member: "", since: 0, rests_until: 9000000001000}}]}}
      - {call: [find, t, b], returns: {groups: [{state: waiting, waits_for: key, head: {offset: 0, id: a, attempt: 2, reason: busy, member: "", since: 0, rests_until: 9000000001000}}]}}
      - {call: [retry_now, t, g], returns: 1}
      - {call: [find, t, a], returns: {groups: [{state: retrying, waits_for: turn, head: {offset: 0, id: a, attempt: 2, reason: busy, member: "", since: 0, rests_until: 0}}]}}

  - id: find-says-what-a-partition-waits-for
    spec: [EX-64, EX-06]
    why: any record waits for the head of its partition, and a back-off that has ended holds up nothing
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: x, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [find, t, a], returns: {groups: [{state: waiting, waits_for: turn, head: {offset: 0, id: a, attempt: 1, reason: "", member: "", since: 0, rests_until: 0}}]}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, b], returns: {groups: [{state: waiting, waits_for: partition, head: {offset: 0, id: a, attempt: 1, reason: "", member: m, since: 10, rests_until: 0}}]}}
      - {call: [settle_with, t, g, m, [0, 1, retry, 1000], busy, 10], returns: 1}
      - {call: [find, t, a], returns: {groups: [{state: retrying, waits_for: turn, head: {offset: 0, id: a, attempt: 2, reason: busy, member: "", since: 0, rests_until: 1010}}]}}
      - {call: [next_at, t, g, m, [], 9, 2000], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 2, delivery: 2, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [find, t, a], returns: {groups: [{state: running, waits_for: handler, head: {offset: 0, id: a, attempt: 2, reason: busy, member: m, since: 2000, rests_until: 0}}]}}
      - {call: [settle_with, t, g, m, [0, 2, release, 1000], "", 9000000000000], returns: 1}
      - {call: [find, t, a], returns: {groups: [{state: retrying, waits_for: backoff, head: {offset: 0, id: a, attempt: 2, reason: busy, member: "", since: 0, rests_until: 9000000001000}}]}}

  - id: find-names-the-record-in-flight-before-a-redelivery
    spec: [EX-64, EX-08]
    why: a dead letter that is offered again waits for the delivery that has begun
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [settle_with, t, g, m, [0, 1, reject, 0], "", 10], returns: 1}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: k, headers: [], id: b}}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [find, t, a], returns: {groups: [{state: waiting, waits_for: partition, head: {offset: 1, id: b, attempt: 1, reason: "", member: m, since: 10, rests_until: 0}}]}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 0], busy, 10], returns: 1}
      - {call: [find, t, b], returns: {groups: [{state: retrying, waits_for: partition, head: {offset: 0, id: a, attempt: 1, reason: "", member: "", since: 0, rests_until: 0}}]}}

  - id: find-blames-a-pause-before-a-worker
    spec: [EX-64, EX-42]
    why: both come before the head, but neither stops a handler that runs
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}]}}
      - {call: [pause, t, g], returns: true}
      - {call: [find, t, a], returns: {groups: [{state: running, waits_for: handler, head: {offset: 0, id: a, attempt: 1, reason: "", member: m, since: 10, rests_until: 0}}]}}
      - {call: [find, t, b], returns: {groups: [{state: waiting, waits_for: pause, head: {offset: 0, id: a, attempt: 1, reason: "", member: m, since: 10, rests_until: 0}}]}}
      - {call: [leave, t, g, m], returns: true}
      - {call: [find, t, b], returns: {groups: [{state: waiting, waits_for: pause, head: {offset: 0, id: a, attempt: 1, reason: "", member: "", since: 0, rests_until: 0}}]}}
      - {call: [resume, t, g], returns: true}
      - {call: [find, t, b], returns: {groups: [{state: waiting, waits_for: worker, head: {offset: 0, id: a, attempt: 1, reason: "", member: "", since: 0, rests_until: 0}}]}}

  - id: find-says-what-a-delayed-record-waits-for
    spec: [EX-64, EX-27]
    why: its time comes first, then the group, and then the room in its partition
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g, key], returns: true}
      - {call: [send, t, later, {time: 5, key: k, id: a, not_before: 9000000000000}], returns: {partition: 0, offset: -2}}
      - {call: [find, t, a], returns: {state: delayed, record: {topic: t, partition: 0, offset: -2, payload: later, attempt: 0, delivery: 0, attributes: {time: 5, key: k, headers: [], id: a}}}}
      - {call: [find, t, a], returns: {groups: [{state: delayed, waits_for: delay, head: null}]}}
      - {call: [send, t, v, {time: 5, key: k, id: b}], returns: {partition: 0, offset: 0}}
      - {call: [end_delay, t, a], returns: true}
      - {call: [find, t, a], returns: {groups: [{state: delayed, waits_for: worker, head: null}]}}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [find, t, a], returns: {groups: [{state: delayed, waits_for: room, head: null}]}}
      - {call: [seek, t, g, 0, 1], returns: true}
      - {call: [find, t, a], returns: {groups: [{state: delayed, waits_for: turn, head: null}]}}
      - {call: [cancel_keeping_id, t, a], returns: true}
      - {call: [find, t, a], returns: {state: dropped, record: null}}

  - id: find-says-that-a-window-is-full
    spec: [EX-64, EX-23]
    why: only a record whose key has no head waits for the window
    new: [2]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, v, {time: 5, key: k, id: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, v, {time: 5, id: b}], returns: {partition: 0, offset: 1}}
      - {call: [next_at, t, g, m, [], 9, 10], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: v, attempt: 1, delivery: 1, attributes: {time: 5, key: k, headers: [], id: a}}, {topic: t, partition: 0, offset: 1, payload: v, attempt: 1, delivery: 2, attributes: {time: 5, key: "", headers: [], id: b}}]}}
      - {call: [send, t, v, {time: 5, id: c}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, v, {time: 5, key: k, id: d}], returns: {partition: 0, offset: 3}}
      - {call: [find, t, c], returns: {groups: [{state: waiting, waits_for: window, head: null}]}}
      - {call: [find, t, d], returns: {groups: [{state: waiting, waits_for: key, head: {offset: 0, id: a, attempt: 1, reason: "", member: m, since: 10, rests_until: 0}}]}}
      - {call: [settle_with, t, g, m, [0, 2, release, 1000], "", 9000000000000], returns: 1}
      - {call: [find, t, b], returns: {groups: [{state: waiting, waits_for: backoff, head: {offset: 1, id: b, attempt: 1, reason: "", member: "", since: 0, rests_until: 9000000001000}}]}}
      - {call: [settle_with, t, g, m, [0, 1, ack, 0], "", 10], returns: 1}
      - {call: [find, t, c], returns: {groups: [{state: waiting, waits_for: turn, head: null}]}}

  - id: find-keeps-the-bytes-and-the-position
    spec: [EX-64, OP-01]
    why: the record is binary, and neither it nor its head is at the start
    new: [9, {binary: true}]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {for: i, from: 0, to: 2, each: [{call: [publish, t, 2, v], returns: $(i)}]}
      - {call: [seek, t, g, 2, 2], returns: true}
      - {call: [send, t, {hex: ff00}, {time: 5, key: {hex: fe}, headers: [[b, {hex: "80"}]], id: a, partition: 2}], returns: {partition: 2, offset: 3}}
      - call: [find, t, a]
        returns:
          record: {topic: t, partition: 2, offset: 3, payload: {hex: ff00}, attempt: 0, delivery: 0, attributes: {time: 5, key: {hex: fe}, headers: [[b, {hex: "80"}]], id: a}}
          groups: [{waits_for: partition, head: {offset: 2, id: "", attempt: 1, reason: "", member: "", since: 0, rests_until: 0}}]
