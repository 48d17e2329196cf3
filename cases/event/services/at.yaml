# yaml-language-server: $schema=../../case.schema.json
# A broker from at: its address, its limits, and the order of its groups.
system: event
cases:
  - id: at-has-the-limits-of-a-file
    spec: [AT-02]
    why: in every home, it takes a million records, text of 1 MiB, names with dots, and a history with only a time
    new: [0, {at: ""}]
    steps:
      - {call: [topics], returns: []}
      - {call: [create, shop.orders, 1], returns: true}
      - {call: [inspect, shop.orders], returns: {partitions: 1, capacity: 1000000, full: 0, retained: 0, sent: 0, delayed: 0, next_due: 0, groups: []}}
      - {call: [publish, shop.orders, 0, {repeat: x, times: 1048577}], raises: invalid_argument}
      - {call: [publish, shop.orders, 0, {repeat: x, times: 1048576}], returns: 0}
      - {call: [retain, shop.orders, 600000, 0], returns: true}

  - id: at-takes-only-text
    spec: [AT-02, OP-01]
    why: binary is off
    new: [0, {at: ""}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, {hex: ff}], raises: invalid_argument}

  - id: at-takes-a-capacity-and-max-payload
    spec: [AT-02]
    why: names may have dots whatever the other limits are
    new: [2, {at: "", max_payload: 3}]
    steps:
      - {call: [create, a.b, 1], returns: true}
      - {call: [publish, a.b, 0, abcd], raises: invalid_argument}
      - {call: [publish_many, a.b, [[0, abc], [0, b], [0, c]]], returns: [0, 1, -1]}

  - id: at-takes-binary-and-max-bytes
    spec: [AT-02, OP-01, OP-03]
    why: both replace their defaults
    new: [0, {at: "", binary: true, max_bytes: 34}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, {hex: ff00}], returns: 0}
      - {call: [publish, t, 0, b], returns: -1}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: {hex: ff00}}]}

  - {id: at-refuses-a-negative-capacity, spec: [AT-02], why: it is not taken for a missing one, new: [-1, {at: ""}], new_raises: invalid_argument}
  - {id: at-refuses-a-large-max-payload, spec: [AT-02], why: the default is also the limit, new: [0, {at: "", max_payload: 1048577}], new_raises: invalid_argument}
  - {id: at-refuses-negative-max-bytes, spec: [AT-02], why: it is not taken for a missing one, new: [0, {at: "", max_bytes: -1}], new_raises: invalid_argument}

  - id: at-memory-makes-a-new-broker
    spec: [AT-01]
    why: the adapter has used this address before, or will use it again
    new: [0, {at: "memory:"}]
    steps:
      - {call: [topics], returns: []}
      - {call: [create, t, 1], returns: true}

  - id: at-memory-has-a-second-spelling
    spec: [AT-01]
    why: it is SQLite's, and no name of a file
    new: [0, {at: ":memory:"}]
    steps:
      - {call: [topics], returns: []}
      - {call: [create, t, 1], returns: true}

  # No address here names a host.
  - {id: at-refuses-an-unknown-scheme, spec: [AT-01], why: it does not become a file, new: [0, {at: "nat:///orders"}], new_raises: invalid_argument}
  - {id: at-refuses-a-mistyped-memory, spec: [AT-01], why: it does not become a file, new: [0, {at: "memroy:"}], new_raises: invalid_argument}
  - {id: at-refuses-a-name-in-memory, spec: [AT-01], why: two calls would not share a broker, new: [0, {at: "memory:orders"}], new_raises: invalid_argument}

  - id: at-orders-new-groups-by-key
    spec: [AT-03]
    why: each call that creates a group has this default, except join
    new: [0, {at: ""}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g1], returns: true}
      - {call: [create_group_at, t, g2, 0], returns: true}
      - {call: [join_with, t, g3, m, {max_attempts: 1}], returns: []}
      - {call: [serve, s, t, g4, []], returns: null}
      - {call: [serve, r, t, g5, [], {on_error: {ret: true}}], returns: null}
      - {call: [consume, l, t, g6, [], {timeout: 1}], returns: null}
      - {call: [consume, k, t, g7, [], {timeout: 1, batches: [2, 0]}], returns: null}
      - {call: [create_with, t, {groups: [g8]}], returns: false}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{for: i, from: 1, to: 8, each: [{name: g$(i), order: key, in_flight: 0, retrying: 0, held_back: 0}]}]}}

  - id: at-orders-by-partition-if-it-is-told
    spec: [AT-03]
    why: a binding must not take this order for a missing one
    new: [0, {at: ""}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g1, partition], returns: true}
      - {call: [create_group_at, t, g2, 0, partition], returns: true}
      - {call: [join_with, t, g3, m, {order: partition}], returns: [0]}
      - {call: [serve, s, t, g4, [], {order: partition}], returns: null}
      - {call: [consume, l, t, g5, [], {order: partition, timeout: 1}], returns: null}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{for: i, from: 1, to: 5, each: [{name: g$(i), order: partition, in_flight: 0, retrying: 0, held_back: 0}]}]}}

  - id: at-takes-the-order-of-a-group-by-partition
    spec: [AT-03]
    why: a missing order fits every group, but a given one must match
    new: [0, {at: ""}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g, partition], returns: true}
      - {call: [create_group, t, g], returns: false}
      - {call: [create_group_at, t, g, 0], returns: false}
      - {call: [join_with, t, g, m, {max_attempts: 1}], returns: [0]}
      - {call: [serve, s, t, g, []], returns: null}
      - {call: [consume, l, t, g, [], {timeout: 1}], returns: null}
      - {call: [create_group, t, g, key], raises: invalid_argument}
      - {call: [serve, r, t, g, [], {order: key}], raises: invalid_argument}
      - {call: [inspect, t], returns: {delayed: 0, next_due: 0, groups: [{name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}]}}

  - id: at-takes-the-order-of-a-group-by-key
    spec: [AT-03]
    why: a missing order fits every group, but a given one must match
    new: [0, {at: ""}]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [create_group, t, g, key], returns: true}
      - {call: [create_group, t, g], returns: false}
      - {call: [create_group_at, t, g, 0], returns: false}
      - {call: [join_with, t, g, m, {max_attempts: 1}], returns: []}
      - {call: [create_group, t, g, partition], raises: invalid_argument}
      - {call: [join_with, t, g, k, {order: partition}], raises: invalid_argument}
      - {call: [serve, r, t, g, [], {order: partition}], raises: invalid_argument}
      - {call: [consume, l, t, g, [], {order: partition, timeout: 1}], raises: invalid_argument}

  - id: at-joins-by-partition
    spec: [AT-03]
    why: poll would return nothing in a group ordered by key
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t, {groups: [declared]}], returns: true}
      - {call: [publish, t, 0, a], returns: 0}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}
      - {call: [join, t, declared, m], raises: invalid_argument}

  - id: at-orders-by-partition-for-callbacks
    spec: [AT-03, SV-08]
    why: only this order has partitions to assign and to revoke
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t, {groups: [k]}], returns: true}
      - {call: [serve, s, t, g, [], {on_assigned: {do: [[note, got, [argument]]]}}], returns: null}
      - {call: [notes, got, 1], returns: [[argument, [0]]]}
      - {call: [serve, r, t, h, [], {on_revoked: {ret: true}}], returns: null}
      - {call: [serve, q, t, k, [], {on_assigned: {ret: true}}], raises: invalid_argument}
      - call: [inspect, t]
        returns:
          delayed: 0
          next_due: 0
          groups:
            - {name: g, order: partition, in_flight: 0, retrying: 0, held_back: 0}
            - {name: h, order: partition, in_flight: 0, retrying: 0, held_back: 0}
            - {name: k, order: key, in_flight: 0, retrying: 0, held_back: 0}

  - id: at-keeps-several-workers-busy
    spec: [AT-03, SV-12]
    why: by key, one partition is enough, so there is no warning about the number of workers
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t], returns: true}
      - {call: [publish_many, t, [[0, a], [0, b], [0, c]]], returns: [0, 1, 2]}
      - {call: [serve, s, t, g, [{do: [[gate, x]]}], {workers: 3}], returns: null}
      - {call: [reached, x, 3], returns: null}
      - {call: [log, 0], returns: []}

  - id: at-handles-records-in-the-order-of-sending
    spec: [AT-03, EX-23, EX-51]
    why: with one worker and the default of one partition, records without keys keep their order
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, t, {groups: [g]}], returns: true}
      - {for: i, from: 0, to: 9, each: [{call: [send, t, r$(i), {time: 5}], returns: {partition: 0, offset: $(i)}}]}
      - {call: [serve, s, t, g, []], returns: null}
      - {for: i, from: 10, to: 19, each: [{call: [send, t, r$(i), {time: 5}], returns: {partition: 0, offset: $(i)}}]}
      - {call: [drain, s, null], returns: null}
      - {call: [handled, s], returns: [{for: i, from: 0, to: 19, each: [[0, $(i), r$(i), 1]]}]}

  - id: at-runs-one-application-in-every-home
    spec: [AT-02, SV-01]
    why: it has a record of 100 kB, 5,000 reminders, a history by time and topics with dots, and passes no limit
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, shop.orders, {groups: [billing]}], returns: true}
      - {call: [create_with, shop.reminders, {groups: [mail]}], returns: true}
      - {call: [retain, shop.orders, 604800000, 0], returns: true}
      - {call: [send, shop.orders, {repeat: x, times: 100000}, {time: 5, key: ada}], returns: {partition: 0, offset: 0}}
      - for: j
        from: 1
        to: 5
        each:
          - call: [send_many, shop.reminders, [{for: i, from: 1, to: 1000, each: [{payload: pay, time: 5, not_before: 10000000000000}]}], {timeout: 0}]
            returns: [{for: i, from: 1, to: 1000, each: [{partition: 0, offset: -2}]}]
      - {call: [serve, billing, shop.orders, billing, [{do: [[send, shop.reminders, thanks, {time: 5, delay: 1}]]}]], returns: null}
      - {call: [serve, mail, shop.reminders, mail, [{do: [[stop, mail, null]]}]], returns: null}
      - {call: [drain, billing, null], returns: null}
      - {call: [run, [billing, mail]], returns: null}
      - {call: [handled, billing], returns: [[0, 0, {repeat: x, times: 100000}, 1]]}
      - {call: [handled, mail], returns: [[0, 0, thanks, 1]]}
      - {call: [inspect, shop.reminders], returns: {delayed: 5000, next_due: 10000000000000, groups: [{name: mail, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [seek_to, shop.orders, billing, 0], returns: 1}
