# yaml-language-server: $schema=../../case.schema.json
# Calls that wait or run while a group moves to a start.
system: event
cases:
  - id: concurrent-seek-to-wakes-a-waiting-next
    spec: [EB-15, EX-47]
    why: the worker gets a record of the history
    new: [9]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [join, t, g, a], returns: [0, 1]}
    threads:
      - [[next, t, g, a, [], 2, 60000]]
      - [[seek_to, t, g, 0]]
    rounds: 50
    check: linearizable

  - id: concurrent-start-at-the-end-makes-room
    spec: [EB-15, EX-47, EX-17]
    why: a send that waits is published after the call, so the new group gets its record
    new: [1]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
    threads:
      - [[send, t, z, {time: 5, timeout: 60000}]]
      - [[create_group_at, t, g, 253402300800000], [seek_to, t, g, 0]]
    rounds: 50
    check: linearizable

  - id: concurrent-replay-and-the-end-of-a-history
    spec: [EB-15, EX-45, EX-47]
    why: a group either gets the whole history, or begins after it
    new: [9]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [publish, t, 1, z], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
    threads:
      - [[retain, t, 0, 0], [history, t]]
      - [[create_group_at, t, h, 0], [join, t, h, a], [poll, t, h, a, 2]]
      - [[seek_to, t, g, 0]]
    rounds: 50
    check: linearizable

  - id: concurrent-start-of-a-replay-makes-room
    spec: [EB-15, EX-50, EX-17]
    why: a send that waits is published when the only group goes back
    new: [1]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
    threads:
      - [[send, t, z, {time: 5, timeout: 60000}]]
      - [[seek_to, t, g, 0]]
    rounds: 20
    check: linearizable

  - id: concurrent-retain-makes-room-for-a-replay
    spec: [EB-15, EX-50, EX-17]
    why: a send that waits is published when the history may grow
    new: [1]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 66], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [seek_to, t, g, 0], returns: 1}
      - {call: [publish, t, 0, b], returns: 1}
    threads:
      - [[send, t, z, {time: 5, timeout: 60000}]]
      - [[retain, t, 0, 1000]]
    rounds: 20
    check: linearizable

  - id: concurrent-replay-makes-room-in-another-partition
    spec: [EB-15, EX-50, EX-17]
    why: a send that waits is published when an acknowledgement frees the history
    new: [1]
    before:
      - {call: [create, t, 2], returns: true}
      - {call: [retain, t, 0, 99], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [seek_to, t, g, 0], returns: 2}
      - {call: [publish, t, 1, c], returns: 1}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
    threads:
      - [[send, t, z, {time: 5, partition: 1, timeout: 60000}]]
      - [[ack, t, g, m, 0, 0]]
    rounds: 20
    check: linearizable

  - id: concurrent-join-begins-a-replay-and-makes-room
    spec: [EB-15, EX-50, EX-17]
    why: a send that waits is published when the only group begins more than the capacity before the end
    new: [1]
    before:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 1000], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [create_group_at, t, g, 253402300800000], returns: true}
      - {call: [seek_to, t, g, 0], returns: 1}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [publish, t, 0, c], returns: 2}
      - {call: [delete_group, t, g], returns: true}
    threads:
      - [[send, t, z, {time: 5, timeout: 60000}]]
      - [[join, t, h, m]]
    rounds: 20
    check: linearizable
