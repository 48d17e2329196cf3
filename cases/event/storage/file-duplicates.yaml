# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: file-keeps-the-count-of-duplicates
    spec: [EX-63, FI-02, FI-09]
    why: a send that has only duplicates is stored, too, and a backup has the count of its instant
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [send, t, a, {time: 5, id: x}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, b, {time: 5, id: x}], returns: {partition: 0, offset: 0, duplicate: true}}
      - {call: [backup, copy], returns: null}
      - call: [send_many, t, [{payload: c, time: 5, id: x}, {payload: d, time: 5, id: x}], {timeout: 0}]
        returns: [{partition: 0, offset: 0, duplicate: true}, {partition: 0, offset: 0, duplicate: true}]
      - {call: [reopen, first], returns: null}
      - {call: [inspect, t], returns: {duplicates: 3}}
      - {call: [reopen, copy, {create: false}], returns: null}
      - {call: [inspect, t], returns: {duplicates: 1}}
