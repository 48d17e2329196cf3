# yaml-language-server: $schema=../../case.schema.json
# Connections that end while they have a record.
system: event
cases:
  - id: file-counts-the-returns-of-closed-connections
    spec: [CL-18, SV-39]
    why: the body closes the broker, as an exit does; the file keeps the count, and the next service logs the dead letter
    needs: [worker_log]
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, bad], [0, good]]], returns: [0, 1]}
      - for: i
        from: 1
        to: 4
        each:
          - {call: [note, ends, [consume, l$(i), t, g, [{do: [[close]]}], {member: m, max_attempts: 1}]], returns: null} # it fails in some languages
          - {call: [reopen, first], returns: null}
      - {call: [causes, t, g], returns: [[0, 0, "its worker has ended, and the record has used up its three free returns", m]]}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [log, 1], returns: ["new dead letter offset=0"]}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [[0, 1, good, 1]]}

  - id: file-counts-no-return-in-a-backup
    spec: [CL-18, FI-09]
    why: the record has no free return left, but its handler runs on
    new: [9]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - call: [serve, s, t, g, [{times: 3, do: [[settle, release, 0]]}, {do: [[gate, x]]}], {max_attempts: 1}]
        returns: null
      - {call: [reached, x, 1], returns: null}
      - {call: [backup, copy], returns: null}
      - {call: [open, x], returns: null}
      - {call: [reopen, copy], returns: null}
      - {call: [progress, t, g], returns: {members: 0, partitions: [[0, 0, 0]]}}
