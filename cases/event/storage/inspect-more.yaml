# yaml-language-server: $schema=../../case.schema.json
# The totals of inspect. A case names only those that it is about.
system: event
cases:
  - id: file-keeps-the-later-fields-of-inspect
    spec: [EX-29, FI-02]
    why: the times of a pause and of a delayed record are stored
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 1300, id: x, not_before: 5500}], returns: {partition: 0, offset: -2}}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [pause, t, g], returns: true}
      - {call: [reopen, first], returns: null}
      - {call: [inspect, t], returns: {partitions: 1, capacity: 9, full: 0, retained: 1, sent: 1, delayed: 0, next_due: 0, groups: [{name: g, order: partition, members: [], lag: 1, in_flight: 0, retrying: 0, dead_letters: 0, oldest: 1300, since: 0, acknowledged: 0, failed: 0, reason: "", failed_at: 0, damaged: 0, waiting_since: 5500, paused_since: {set: true}}], ids: 1}}
