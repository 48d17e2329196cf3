# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: file-keeps-the-counters-of-a-group
    spec: [FI-02, EX-29]
    why: a backup has the counters and the last reason too
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [next_at, t, g, m, [], 1, 0], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, ack, 0]], 1, 0], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [settle_with, t, g, m, [0, 2, retry, 100], why, 20], returns: 1}
      - {call: [leave, t, g, m], returns: true}
      - {call: [backup, copy], returns: null}
      - {call: [reopen, first], returns: null}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [], lag: 1, in_flight: 0, retrying: 1, dead_letters: 0, oldest: 0, since: 0, acknowledged: 1, failed: 1, reason: why, failed_at: 20}]}}
      - {call: [reopen, copy], returns: null}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 2, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [], lag: 1, in_flight: 0, retrying: 1, dead_letters: 0, oldest: 0, since: 0, acknowledged: 1, failed: 1, reason: why, failed_at: 20}]}}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 1, payload: b, attempt: 2, delivery: 0}, member: "", since: 0, rests_until: 120}]}
