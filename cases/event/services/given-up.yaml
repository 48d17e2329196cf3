# yaml-language-server: $schema=../../case.schema.json
# What seeks, deletions and starts log. In each case, the calls that give up nothing come first.
system: event
cases:
  - id: given-up-by-a-seek-forward
    spec: [EX-59]
    why: the record in flight counts, too; a delayed record and a redelivery outlast the seek
    new: [8]
    steps:
      - {call: [create, t, 2], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0, 1]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c], [0, d], [0, e]]], returns: [0, 1, 2, 3, 4]}
      - {call: [next_at, t, g, m, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 1, 5], returns: {settled: [1], records: [{topic: t, partition: 0, offset: 1, payload: b, attempt: 1, delivery: 2}]}}
      - {call: [redeliver, t, g, [1]], returns: 1}
      - {call: [publish, t, 1, f], returns: 0}
      - {call: [send, t, later, {time: 5, partition: 0, delay: 3600000}], returns: {partition: 0, offset: -2}}
      - {call: [seek, t, g, 1, 0], returns: true}
      - {call: [seek, t, unknown, 0, 3], returns: false}
      - {call: [seek, t, g, 0, 9], raises: invalid_argument}
      - {call: [seek, t, g, 0, 3], returns: true}
      - {call: [seek_to, t, g, 253402300800000], returns: 1}
      - call: [log, 2]
        returns:
          - "unhandled records were given up: 2 by=seek topic=t group=g"
          - "unhandled records were given up: 3 by=seek_to topic=t group=g"

  - id: given-up-by-a-seek-back
    spec: [EX-59]
    why: the failing record before the position counts, with the one behind it; the later ones come again
    new: [8]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [retain, t, 0, 100000], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [send, t, a1, {time: 10, key: a}], returns: {partition: 0, offset: 0}}
      - {call: [send, t, a2, {time: 20, key: a}], returns: {partition: 0, offset: 1}}
      - {call: [send, t, a3, {time: 30, key: a}], returns: {partition: 0, offset: 2}}
      - {call: [send, t, b1, {time: 40, key: b}], returns: {partition: 0, offset: 3}}
      - {call: [seek_to, t, g, 0], returns: 4}
      - call: [next_at, t, g, m, [], 2, 50]
        returns:
          settled: []
          records:
            - {topic: t, partition: 0, offset: 0, payload: a1, attempt: 1, delivery: 1, attributes: {headers: [], key: a, time: 10}}
            - {topic: t, partition: 0, offset: 3, payload: b1, attempt: 1, delivery: 2, attributes: {headers: [], key: b, time: 40}}
      - {call: [next_at, t, g, m, [[0, 1, retry, 60000], [0, 2, ack, 0]], 0, 50], returns: {settled: [1, 1], records: []}}
      - {call: [seek_to, t, g, 30], returns: 2}
      - {call: [log, 1], returns: ["unhandled records were given up: 2 by=seek_to topic=t group=g"]}

  - id: given-up-by-deleting-a-group
    spec: [EX-59]
    why: the topic keeps the records for which its last group was waiting, but not the dead letter
    new: [8]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, idle], returns: true}
      - {call: [delete_group, t, idle], returns: true}
      - {call: [create_group, t, slow], returns: true}
      - {call: [join_with, t, g, m, {order: partition}], returns: [0]}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [next_at, t, g, m, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [next_at, t, g, m, [[0, 1, reject, 0]], 0, 5], returns: {settled: [1], records: []}}
      - {call: [delete_group, t, slow], returns: true}
      - {call: [delete_group, t, g], returns: true}
      - call: [log, 2]
        returns:
          - "unhandled records were given up: 3 by=delete_group topic=t group=slow"
          - "unhandled records were given up: 0 by=delete_group topic=t group=g dead_letters=1"

  - id: given-up-by-deleting-the-last-group-with-a-window
    spec: [EX-59]
    why: the topic no longer has the record that the group has read
    new: [8]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join_with, t, g, m, {order: key}], returns: []}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [next_at, t, g, m, [], 1, 5], returns: {settled: [], records: [{topic: t, partition: 0, offset: 0, payload: a, attempt: 1, delivery: 1}]}}
      - {call: [publish, t, 0, b], returns: 1}
      - {call: [delete_group, t, g], returns: true}
      - {call: [log, 1], returns: ["unhandled records were given up: 1 by=delete_group topic=t group=g"]}

  - id: given-up-by-deleting-a-topic
    spec: [EX-59]
    why: a record counts for each group that has not settled it, or once without groups
    new: [8]
    steps:
      - {call: [create, empty, 1], returns: true}
      - {call: [delete_topic, empty], returns: true}
      - {call: [create, t, 2], returns: true}
      - {call: [create_group, t, g], returns: true}
      - {call: [create_group, t, h], returns: true}
      - {call: [publish_many, t, [[0, a], [1, b]]], returns: [0, 0]}
      - {call: [send, t, later, {time: 5, partition: 0, delay: 3600000}], returns: {partition: 0, offset: -2}}
      - {call: [delete_topic, t], returns: true}
      - {call: [create, u, 2], returns: true}
      - {call: [publish_many, u, [[0, a], [1, b], [1, c]]], returns: [0, 0, 1]}
      - {call: [delete_topic, u], returns: true}
      - call: [log, 2]
        returns:
          - "unhandled records were given up: 4 by=delete_topic topic=t delayed=1"
          - "unhandled records were given up: 3 by=delete_topic topic=u"

  - id: given-up-by-the-start-of-the-only-group
    spec: [EX-59]
    why: beside another group, a late start takes no record from the topic
    new: [8]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b]]], returns: [0, 1]}
      - {call: [create_group_at, t, early, 0], returns: true}
      - {call: [create_group_at, t, late, 253402300800000], returns: true}
      - {call: [create, u, 1], returns: true}
      - {call: [publish_many, u, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [create_group_at, u, only, 253402300800000], returns: true}
      - {call: [log, 1], returns: ["unhandled records were given up: 3 by=create_group topic=u group=only"]}
