# yaml-language-server: $schema=../case.schema.json
# A broker from at: its address, its limits, and the order of its groups.
system: event
cases:
  - id: at-serves-a-declared-group
    spec: [EB-02]
    why: the first program needs no option
    new: [0, {at: ""}]
    steps:
      - {call: [create_with, shop.orders, {groups: [billing]}], returns: true}
      - {call: [send, shop.orders, a, {time: 1}], returns: {partition: 0, offset: 0}}
      - {call: [details, shop.orders], returns: {delayed: 0, next_due: 0, groups: [{name: billing, order: key, in_flight: 0, retrying: 0, held_back: 0}]}}
      - {call: [serve, s, shop.orders, billing, [{times: 4, ret: throw}], {backoff: 1, retry_for: 60000}], returns: null}
      - {call: [drain, s, null], returns: {late: [], idle: true}}
      - {call: [run, [s]], returns: null}
      - {call: [handled, s], returns: [{for: i, from: 1, to: 5, each: [[0, 0, a, $(i)]]}]}
