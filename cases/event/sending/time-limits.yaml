# yaml-language-server: $schema=../../case.schema.json
# Calls that wait have their time limits in the right unit. The cases give a call 8 seconds for what takes 90 ms, and
# expect a call with a limit of 12 ms to end before notes gives up. A call of next on the empty topic u is a pause.
#
# No operation shows that a call has begun to wait. So the handler that ends the wait stands at a gate until directly
# before the call, and then pauses three times: a busy machine that holds up both threads uses up only one pause. If
# the call still comes too late, it need not wait and the case passes, so a correct broker never fails for that reason.
system: event
cases:
  - id: delay-is-not-over-too-early
    spec: [EX-27, EX-28]
    why: a delay of 20 seconds outlasts a wait of 30 ms, whatever the timeout of send is
    new: [4]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [join, t, g, m], returns: [0]}
      - {call: [send, t, a, {time: 5, delay: 20000}], returns: {partition: 0, offset: -2}}
      - {call: [send, t, b, {time: 5, delay: 20000, timeout: 1}], returns: {partition: 0, offset: -2}}
      - {call: [next, t, g, m, [], 1, 30], returns: {settled: [], records: []}}
