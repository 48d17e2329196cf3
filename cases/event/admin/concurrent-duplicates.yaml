# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: concurrent-senders-that-wait-count-their-duplicates
    spec: [EB-15, EX-63]
    why: the full partition never gets room, so the waiting record and the waiting batch end as duplicates
    new: [1]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
    threads:
      - [[send, t, b, {time: 5, id: x, partition: 0, timeout: 60000}], [inspect, t]]
      - [[send_many, t, [{payload: c, time: 5, id: x, partition: 0}], {timeout: 60000}], [inspect, t]]
      - [[send, t, d, {time: 5, id: x, partition: 1}]]
    rounds: 30
    check: linearizable
