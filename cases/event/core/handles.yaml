# yaml-language-server: $schema=../../case.schema.json
# A handle must not remember more than names. The cases also run without handles.
system: event
cases:
  - id: handle-serves-a-member-that-joins-later
    spec: [EB-06]
    why: a consumer handle must not remember that its member did not exist
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [leave, t, g, m], returns: false}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}

  - id: handle-serves-a-member-that-joins-a-group-later
    spec: [EB-06, EB-12]
    why: a consumer handle must not remember that its member was missing in the group
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 1, a], returns: 0}
      - {call: [join, t, g, a], returns: [0, 1]}
      - {call: [poll, t, g, b, 64], returns: []}
      - {call: [leave, t, g, b], returns: false}
      - {call: [join, t, g, b], returns: [1]}
      - {call: [poll, t, g, b, 64], returns: [{topic: t, partition: 1, offset: 0, payload: a}]}

  - id: handle-does-not-join
    spec: [EB-06]
    why: making a handle must not add a member or create a group
    new: [1]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 1, 0], returns: false}
      - {call: [leave, t, g, m], returns: false}
      - {call: [join, t, g, z], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [join, t, g, z], returns: [0, 1]}
      - {call: [poll, t, ghost, m, 64], returns: []}
      - {call: [publish, t, 0, x], returns: 0}
      - {call: [poll, t, g, z, 64], returns: [{topic: t, partition: 0, offset: 0, payload: x}]}
      - {call: [ack, t, g, z, 0, 0], returns: true}
      - {call: [publish, t, 0, v], returns: 1}

  - id: handle-of-a-member-that-left
    spec: [EB-06, EB-10]
    why: after leave, the handle must not use the old membership
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [retry, t, g, m, 0, 0], returns: false}
      - {call: [leave, t, g, m], returns: false}
      - {call: [join, t, g, other], returns: [0, 1]}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [poll, t, g, other, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}]}

  - id: handle-of-a-member-that-left-and-joined-again
    spec: [EB-10]
    why: after leave and join, the handle uses the new membership, without the old delivery
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [leave, t, g, m], returns: true}
      - {call: [poll, t, g, m, 64], returns: []}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: handle-of-a-member-that-left-and-joined-beside-another
    spec: [EB-08]
    why: after leave and join, the handle uses the new partitions
    new: [4]
    steps:
      - {call: [create, t, 3], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 2, c], returns: 0}
      - {call: [join, t, g, m], returns: [0, 1, 2]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 1, offset: 0, payload: b}, {topic: t, partition: 2, offset: 0, payload: c}]}
      - {call: [leave, t, g, m], returns: true}
      - {call: [join, t, g, k], returns: [0, 1, 2]}
      - {call: [join, t, g, m], returns: [1]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [ack, t, g, m, 0, 0], returns: false}
      - {call: [ack, t, g, m, 1, 0], returns: true}
      - {call: [poll, t, g, k, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}, {topic: t, partition: 2, offset: 0, payload: c}]}

  - id: handle-of-a-member-whose-partitions-moved
    spec: [EB-10]
    why: the handle must notice that partitions have moved
    new: [4]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [join, t, g, m], returns: [0, 1]}
      - {call: [poll, t, g, k, 64], returns: []}
      - {call: [join, t, g, k], returns: [0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 1, offset: 0, payload: b}]}
      - {call: [leave, t, g, k], returns: true}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g, m, 0, 0], returns: true}
      - {call: [ack, t, g, m, 1, 0], returns: true}

  - id: handle-of-a-topic-that-comes-later
    spec: [EB-03]
    why: a handle must not remember that its topic did not exist
    new: [4]
    steps:
      - {call: [publish, t, 0, a], raises: invalid_argument}
      - {call: [join, t, g, m], raises: invalid_argument}
      - {call: [poll, t, g, m, 1], raises: invalid_argument}
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}

  - id: handle-names-are-told-apart
    spec: [EB-06]
    why: handles must not be mixed up, although g + mk and gm + k are the same text
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [create, t-g, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, u, 0, b], returns: 0}
      - {call: [publish, t-g, 0, c], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [join, t, h, m], returns: [0]}
      - {call: [join, u, g, m], returns: [0]}
      - {call: [join, t, gm, k], returns: [0]}
      - {call: [join, t-g, m, m], returns: [0]}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [poll, t, g, mk, 64], returns: []}
      - {call: [poll, t, h, m, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [poll, u, g, m, 64], returns: [{topic: u, partition: 0, offset: 0, payload: b}]}
      - {call: [poll, t, gm, k, 64], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [poll, t, gm, m, 64], returns: []}
      - {call: [poll, t-g, m, m, 64], returns: [{topic: t-g, partition: 0, offset: 0, payload: c}]}
      - {call: [poll, t-g, g, m, 64], returns: []}
