# yaml-language-server: $schema=../../case.schema.json
system: event
cases:
  - id: create-more-than-32-topics
    spec: [EB-02]
    why: a broker must not have a limit of topics
    new: [1]
    steps:
      - {call: [create, t0, 1], returns: true}
      - {call: [create, t1, 1], returns: true}
      - {call: [create, t2, 1], returns: true}
      - {call: [create, t3, 1], returns: true}
      - {call: [create, t4, 1], returns: true}
      - {call: [create, t5, 1], returns: true}
      - {call: [create, t6, 1], returns: true}
      - {call: [create, t7, 1], returns: true}
      - {call: [create, t8, 1], returns: true}
      - {call: [create, t9, 1], returns: true}
      - {call: [create, t10, 1], returns: true}
      - {call: [create, t11, 1], returns: true}
      - {call: [create, t12, 1], returns: true}
      - {call: [create, t13, 1], returns: true}
      - {call: [create, t14, 1], returns: true}
      - {call: [create, t15, 1], returns: true}
      - {call: [create, t16, 1], returns: true}
      - {call: [create, t17, 1], returns: true}
      - {call: [create, t18, 1], returns: true}
      - {call: [create, t19, 1], returns: true}
      - {call: [create, t20, 1], returns: true}
      - {call: [create, t21, 1], returns: true}
      - {call: [create, t22, 1], returns: true}
      - {call: [create, t23, 1], returns: true}
      - {call: [create, t24, 1], returns: true}
      - {call: [create, t25, 1], returns: true}
      - {call: [create, t26, 1], returns: true}
      - {call: [create, t27, 1], returns: true}
      - {call: [create, t28, 1], returns: true}
      - {call: [create, t29, 1], returns: true}
      - {call: [create, t30, 1], returns: true}
      - {call: [create, t31, 1], returns: true}
      - {call: [create, t32, 1], returns: true}
      - {call: [create, t32, 1], returns: false}
      - {call: [publish, t32, 0, x], returns: 0}
      - {call: [publish, t0, 0, x], returns: 0}
      - {call: [publish, t33, 0, x], raises: invalid_argument}
