# yaml-language-server: $schema=../../case.schema.json
# The option create of at. The cases of the profile storage open files that exist.
system: event
cases:
  - id: at-without-create-refuses-a-missing-broker
    spec: [AT-01]
    why: in every home, a program that only looks at a broker must not get a new one
    new: [0, {at: "", create: false}]
    new_raises: invalid_argument

  - id: at-without-create-refuses-memory
    spec: [AT-01]
    why: a broker in memory is always new, whatever its limits are
    new: [5, {at: "memory:", create: false}]
    new_raises: invalid_argument

  - id: at-with-create-makes-a-new-broker
    spec: [AT-01]
    why: the default has its effect if it is written
    new: [0, {at: "", create: true}]
    steps:
      - {call: [topics], returns: []}
      - {call: [create, t, 1], returns: true}
