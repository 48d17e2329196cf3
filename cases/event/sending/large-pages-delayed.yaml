# yaml-language-server: $schema=../../case.schema.json
# The list of delayed records ends at 4 MiB. Like admin/large-pages.yaml, the case needs a file of its own.
system: event
cases:
  - id: large-pages-of-delayed-records-end-at-4-mib
    spec: [EX-41]
    why: each record counts 56 bytes and its payload, so the first four have exactly 4 MiB
    new: [9, {max_payload: 1048576}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {for: i, from: 1, to: 4, each: [{call: [send, t, {repeat: x, times: 1048520}, {time: 5, not_before: $(i)}], returns: {partition: 0, offset: -2}}]}
      - {call: [send, t, a, {time: 5, not_before: 5}], returns: {partition: 0, offset: -2}}
      - {call: [delayed, t, 0, 0, 1000], returns: [{for: i, from: 1, to: 4, each: [{record: {topic: t, partition: 0, offset: -2, payload: {repeat: x, times: 1048520}, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: $(i), sequence: $(i)}]}]}
      - {call: [delayed, t, 4, 4, 1000], returns: [{record: {topic: t, partition: 0, offset: -2, payload: a, attempt: 0, delivery: 0, attributes: {time: 5, key: "", headers: []}}, due: 5, sequence: 5}]}
