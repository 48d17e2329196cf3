system: assign
cases:
  - id: fail-null-for-empty-bytes
    spec: [RA-03, MY-01]
    why: empty bytes are not null
    steps:
      - {call: [decode_assignment, {hex: "00000000000000000000"}], returns: {version: 0, partitions: [], user_data: null}}
