# yaml-language-server: $schema=../../case.schema.json
# Many partitions, members and groups: sets of 32 or 64 bits would be too small.
system: event
cases:
  - id: wide-partition-31-32-and-33-are-three
    spec: [EB-12, EB-05]
    why: a set of 32 bits would mix up partitions 0 and 32
    new: [2]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 58, 59, 60, 61, 62, 63]}
      - {call: [publish, t, 32, x], returns: 0}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 32, offset: 0, payload: x}]}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [publish, t, 33, z], returns: 0}
      - {call: [publish, t, 1, b], returns: 0}
      - {call: [publish, t, 31, w], returns: 0}
      - {call: [poll, t, g, m, 64], returns: [
          {topic: t, partition: 0, offset: 0, payload: a},
          {topic: t, partition: 1, offset: 0, payload: b},
          {topic: t, partition: 31, offset: 0, payload: w},
          {topic: t, partition: 33, offset: 0, payload: z}]}

  - id: wide-retention-in-the-upper-half
    spec: [EB-14, EB-05, EB-12]
    why: a set of 32 bits would mix up partitions 8 and 40
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [join, t, g, m], returns: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56, 57, 58, 59, 60, 61, 62, 63]}
      - {call: [publish, t, 8, a], returns: 0}
      - {call: [publish, t, 40, b], returns: 0}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 8, offset: 0, payload: a}, {topic: t, partition: 40, offset: 0, payload: b}]}
      - {call: [ack, t, g, m, 40, 0], returns: true}
      - {call: [publish, t, 8, c], returns: -1}
      - {call: [publish, t, 40, c], returns: 1}
      - {call: [poll, t, g, m, 64], returns: [{topic: t, partition: 40, offset: 1, payload: c}]}

  - id: the-sixty-fifth-group-holds-records
    spec: [EB-14]
    why: a set of 64 bits would not have room for all groups
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, g00, m], returns: [0]}
      - {call: [join, t, g01, m], returns: [0]}
      - {call: [join, t, g02, m], returns: [0]}
      - {call: [join, t, g03, m], returns: [0]}
      - {call: [join, t, g04, m], returns: [0]}
      - {call: [join, t, g05, m], returns: [0]}
      - {call: [join, t, g06, m], returns: [0]}
      - {call: [join, t, g07, m], returns: [0]}
      - {call: [join, t, g08, m], returns: [0]}
      - {call: [join, t, g09, m], returns: [0]}
      - {call: [join, t, g10, m], returns: [0]}
      - {call: [join, t, g11, m], returns: [0]}
      - {call: [join, t, g12, m], returns: [0]}
      - {call: [join, t, g13, m], returns: [0]}
      - {call: [join, t, g14, m], returns: [0]}
      - {call: [join, t, g15, m], returns: [0]}
      - {call: [join, t, g16, m], returns: [0]}
      - {call: [join, t, g17, m], returns: [0]}
      - {call: [join, t, g18, m], returns: [0]}
      - {call: [join, t, g19, m], returns: [0]}
      - {call: [join, t, g20, m], returns: [0]}
      - {call: [join, t, g21, m], returns: [0]}
      - {call: [join, t, g22, m], returns: [0]}
      - {call: [join, t, g23, m], returns: [0]}
      - {call: [join, t, g24, m], returns: [0]}
      - {call: [join, t, g25, m], returns: [0]}
      - {call: [join, t, g26, m], returns: [0]}
      - {call: [join, t, g27, m], returns: [0]}
      - {call: [join, t, g28, m], returns: [0]}
      - {call: [join, t, g29, m], returns: [0]}
      - {call: [join, t, g30, m], returns: [0]}
      - {call: [join, t, g31, m], returns: [0]}
      - {call: [join, t, g32, m], returns: [0]}
      - {call: [join, t, g33, m], returns: [0]}
      - {call: [join, t, g34, m], returns: [0]}
      - {call: [join, t, g35, m], returns: [0]}
      - {call: [join, t, g36, m], returns: [0]}
      - {call: [join, t, g37, m], returns: [0]}
      - {call: [join, t, g38, m], returns: [0]}
      - {call: [join, t, g39, m], returns: [0]}
      - {call: [join, t, g40, m], returns: [0]}
      - {call: [join, t, g41, m], returns: [0]}
      - {call: [join, t, g42, m], returns: [0]}
      - {call: [join, t, g43, m], returns: [0]}
      - {call: [join, t, g44, m], returns: [0]}
      - {call: [join, t, g45, m], returns: [0]}
      - {call: [join, t, g46, m], returns: [0]}
      - {call: [join, t, g47, m], returns: [0]}
      - {call: [join, t, g48, m], returns: [0]}
      - {call: [join, t, g49, m], returns: [0]}
      - {call: [join, t, g50, m], returns: [0]}
      - {call: [join, t, g51, m], returns: [0]}
      - {call: [join, t, g52, m], returns: [0]}
      - {call: [join, t, g53, m], returns: [0]}
      - {call: [join, t, g54, m], returns: [0]}
      - {call: [join, t, g55, m], returns: [0]}
      - {call: [join, t, g56, m], returns: [0]}
      - {call: [join, t, g57, m], returns: [0]}
      - {call: [join, t, g58, m], returns: [0]}
      - {call: [join, t, g59, m], returns: [0]}
      - {call: [join, t, g60, m], returns: [0]}
      - {call: [join, t, g61, m], returns: [0]}
      - {call: [join, t, g62, m], returns: [0]}
      - {call: [join, t, g63, m], returns: [0]}
      - {call: [join, t, g64, m], returns: [0]}
      - {call: [poll, t, g00, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g00, m, 0, 0], returns: true}
      - {call: [poll, t, g01, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g01, m, 0, 0], returns: true}
      - {call: [poll, t, g02, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g02, m, 0, 0], returns: true}
      - {call: [poll, t, g03, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g03, m, 0, 0], returns: true}
      - {call: [poll, t, g04, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g04, m, 0, 0], returns: true}
      - {call: [poll, t, g05, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g05, m, 0, 0], returns: true}
      - {call: [poll, t, g06, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g06, m, 0, 0], returns: true}
      - {call: [poll, t, g07, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g07, m, 0, 0], returns: true}
      - {call: [poll, t, g08, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g08, m, 0, 0], returns: true}
      - {call: [poll, t, g09, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g09, m, 0, 0], returns: true}
      - {call: [poll, t, g10, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g10, m, 0, 0], returns: true}
      - {call: [poll, t, g11, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g11, m, 0, 0], returns: true}
      - {call: [poll, t, g12, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g12, m, 0, 0], returns: true}
      - {call: [poll, t, g13, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g13, m, 0, 0], returns: true}
      - {call: [poll, t, g14, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g14, m, 0, 0], returns: true}
      - {call: [poll, t, g15, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g15, m, 0, 0], returns: true}
      - {call: [poll, t, g16, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g16, m, 0, 0], returns: true}
      - {call: [poll, t, g17, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g17, m, 0, 0], returns: true}
      - {call: [poll, t, g18, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g18, m, 0, 0], returns: true}
      - {call: [poll, t, g19, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g19, m, 0, 0], returns: true}
      - {call: [poll, t, g20, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g20, m, 0, 0], returns: true}
      - {call: [poll, t, g21, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g21, m, 0, 0], returns: true}
      - {call: [poll, t, g22, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g22, m, 0, 0], returns: true}
      - {call: [poll, t, g23, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g23, m, 0, 0], returns: true}
      - {call: [poll, t, g24, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g24, m, 0, 0], returns: true}
      - {call: [poll, t, g25, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g25, m, 0, 0], returns: true}
      - {call: [poll, t, g26, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g26, m, 0, 0], returns: true}
      - {call: [poll, t, g27, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g27, m, 0, 0], returns: true}
      - {call: [poll, t, g28, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g28, m, 0, 0], returns: true}
      - {call: [poll, t, g29, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g29, m, 0, 0], returns: true}
      - {call: [poll, t, g30, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g30, m, 0, 0], returns: true}
      - {call: [poll, t, g31, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g31, m, 0, 0], returns: true}
      - {call: [poll, t, g32, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g32, m, 0, 0], returns: true}
      - {call: [poll, t, g33, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g33, m, 0, 0], returns: true}
      - {call: [poll, t, g34, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g34, m, 0, 0], returns: true}
      - {call: [poll, t, g35, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g35, m, 0, 0], returns: true}
      - {call: [poll, t, g36, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g36, m, 0, 0], returns: true}
      - {call: [poll, t, g37, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g37, m, 0, 0], returns: true}
      - {call: [poll, t, g38, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g38, m, 0, 0], returns: true}
      - {call: [poll, t, g39, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g39, m, 0, 0], returns: true}
      - {call: [poll, t, g40, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g40, m, 0, 0], returns: true}
      - {call: [poll, t, g41, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g41, m, 0, 0], returns: true}
      - {call: [poll, t, g42, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g42, m, 0, 0], returns: true}
      - {call: [poll, t, g43, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g43, m, 0, 0], returns: true}
      - {call: [poll, t, g44, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g44, m, 0, 0], returns: true}
      - {call: [poll, t, g45, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g45, m, 0, 0], returns: true}
      - {call: [poll, t, g46, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g46, m, 0, 0], returns: true}
      - {call: [poll, t, g47, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g47, m, 0, 0], returns: true}
      - {call: [poll, t, g48, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g48, m, 0, 0], returns: true}
      - {call: [poll, t, g49, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g49, m, 0, 0], returns: true}
      - {call: [poll, t, g50, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g50, m, 0, 0], returns: true}
      - {call: [poll, t, g51, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g51, m, 0, 0], returns: true}
      - {call: [poll, t, g52, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g52, m, 0, 0], returns: true}
      - {call: [poll, t, g53, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g53, m, 0, 0], returns: true}
      - {call: [poll, t, g54, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g54, m, 0, 0], returns: true}
      - {call: [poll, t, g55, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g55, m, 0, 0], returns: true}
      - {call: [poll, t, g56, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g56, m, 0, 0], returns: true}
      - {call: [poll, t, g57, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g57, m, 0, 0], returns: true}
      - {call: [poll, t, g58, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g58, m, 0, 0], returns: true}
      - {call: [poll, t, g59, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g59, m, 0, 0], returns: true}
      - {call: [poll, t, g60, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g60, m, 0, 0], returns: true}
      - {call: [poll, t, g61, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g61, m, 0, 0], returns: true}
      - {call: [poll, t, g62, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g62, m, 0, 0], returns: true}
      - {call: [poll, t, g63, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g63, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [poll, t, g64, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [ack, t, g64, m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [poll, t, g00, m, 1], returns: [{topic: t, partition: 0, offset: 1, payload: b}]}

  - id: wide-group-of-64-members
    spec: [EB-08]
    why: with 64 members and 64 partitions, each member has one partition
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {for: i, from: 1, to: 64, digits: 2, each: [{call: [join, t, g, m$(i)], returns: [{for: k, from: 1, to: $(64/i), each: [$(k*i-1)]}]}]}
      - {for: i, from: 1, to: 64, digits: 2, each: [{call: [join, t, g, m$(i)], returns: [$(i-1)]}]}

  - id: wide-broker-of-32-topics
    spec: [EB-02, EB-05]
    why: each of 32 topics has its own log
    new: [1]
    steps:
      - {for: i, from: 1, to: 32, each: [{call: [create, t$(i), 1], returns: true}]}
      - {for: i, from: 1, to: 32, each: [{call: [publish, t$(i), 0, a], returns: 0}]}

  - id: wide-topic-of-128-groups
    spec: [EB-06]
    why: a topic can have 128 groups
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {for: i, from: 1, to: 128, each: [{call: [join, t, g$(i), m], returns: [0]}]}

  - id: wide-retention-waits-for-128-groups
    spec: [EB-14, EB-06]
    why: the last of 128 acks frees the record, and the groups leave room for members and for the groups of other topics
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {for: i, from: 1, to: 128, each: [{call: [join, t, g$(i), m], returns: [0]}]}
      - {call: [join, t, g1, z], returns: []}
      - {call: [create, u, 1], returns: true}
      - {call: [join, u, g, m], returns: [0]}
      - for: i
        from: 1
        to: 128
        each:
          - {call: [publish, t, 0, b], returns: -1}
          - {call: [poll, t, g$(i), m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
          - {call: [ack, t, g$(i), m, 0, 0], returns: true}
      - {call: [publish, t, 0, b], returns: 1}

  - id: wide-duplicate-of-32-topics-is-false
    spec: [EB-02]
    why: a duplicate is no further topic
    new: [1]
    steps:
      - {for: i, from: 1, to: 32, each: [{call: [create, t$(i), 1], returns: true}]}
      - {call: [create, t1, 1], returns: false}

  - id: wide-delivery-of-partition-63-ends-in-every-way
    spec: [EB-10, EB-13]
    why: retry, a new owner and ack each end the delivery of the last partition
    new: [1]
    steps:
      - {call: [create, t, 64], returns: true}
      - {call: [publish, t, 63, x], returns: 0}
      - {call: [join, t, g, a], returns: [{for: i, from: 0, to: 63, each: [$(i)]}]}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 63, offset: 0, payload: x}]}
      - {call: [retry, t, g, a, 63, 0], returns: true}
      - {call: [poll, t, g, a, 1], returns: [{topic: t, partition: 63, offset: 0, payload: x}]}
      - {call: [join, t, g, b], returns: [{for: i, from: 0, to: 31, each: [$(2*i+1)]}]}
      - {call: [poll, t, g, b, 1], returns: [{topic: t, partition: 63, offset: 0, payload: x}]}
      - {call: [ack, t, g, b, 63, 0], returns: true}
      - {call: [publish, t, 63, z], returns: 1}
