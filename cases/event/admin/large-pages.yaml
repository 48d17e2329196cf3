# yaml-language-server: $schema=../../case.schema.json
# The lists of the calls for watching end at 4 MiB. The case has its own file, because the strings
# with repeat may have 16 MiB in each file.
system: event
cases:
  - id: large-pages-end-at-4-mib
    spec: [EX-30, EX-31]
    why: each record counts 32 bytes and its payload, so the offsets 1 to 5 have exactly 4 MiB, and 0 to 4 one byte less
    new: [9, {max_payload: 1048576}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 0, {repeat: x, times: 1048544}], returns: 1}
      - {call: [publish, t, 0, {repeat: x, times: 1048544}], returns: 2}
      - {call: [publish, t, 0, {repeat: x, times: 1048544}], returns: 3}
      - {call: [publish, t, 0, {repeat: x, times: 1048510}], returns: 4}
      - {call: [publish, t, 0, bb], returns: 5}
      - {call: [publish, t, 0, c], returns: 6}
      - {call: [peek, t, "", 0, 1, 10], returns: [{topic: t, partition: 0, offset: 1, payload: {repeat: x, times: 1048544}, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 2, payload: {repeat: x, times: 1048544}, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 3, payload: {repeat: x, times: 1048544}, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 4, payload: {repeat: x, times: 1048510}, attempt: 0, delivery: 0}, {topic: t, partition: 0, offset: 5, payload: bb, attempt: 0, delivery: 0}]}
      - {call: [next_at, t, g, m, [], 7, 1], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, {topic: t, partition: 0, offset: 1, payload: {repeat: x, times: 1048544}, attempt: 1, delivery: 2}, {topic: t, partition: 0, offset: 2, payload: {repeat: x, times: 1048544}, attempt: 1, delivery: 3}, {topic: t, partition: 0, offset: 3, payload: {repeat: x, times: 1048544}, attempt: 1, delivery: 4}, {topic: t, partition: 0, offset: 4, payload: {repeat: x, times: 1048510}, attempt: 1, delivery: 5}, {topic: t, partition: 0, offset: 5, payload: bb, attempt: 1, delivery: 6}, {topic: t, partition: 0, offset: 6, payload: c, attempt: 1, delivery: 7}]}}
      - {call: [pending, t, g, 10], returns: [{record: {topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}, member: m, since: 1, rests_until: 0}, {record: {topic: t, partition: 0, offset: 1, payload: {repeat: x, times: 1048544}, attempt: 1, delivery: 2}, member: m, since: 1, rests_until: 0}, {record: {topic: t, partition: 0, offset: 2, payload: {repeat: x, times: 1048544}, attempt: 1, delivery: 3}, member: m, since: 1, rests_until: 0}, {record: {topic: t, partition: 0, offset: 3, payload: {repeat: x, times: 1048544}, attempt: 1, delivery: 4}, member: m, since: 1, rests_until: 0}, {record: {topic: t, partition: 0, offset: 4, payload: {repeat: x, times: 1048510}, attempt: 1, delivery: 5}, member: m, since: 1, rests_until: 0}, {record: {topic: t, partition: 0, offset: 5, payload: bb, attempt: 1, delivery: 6}, member: m, since: 1, rests_until: 0}]}
