system: assign
cases:
  - id: pass-topics-named-like-keywords
    spec: [RA-04]
    why: keys are strings, also those that look like bytes or like words of YAML
    steps:
      - call: [range_assign, {hex: 1, "no": 1, "12": 1, "": 1, repeat: 1}, [{id: hex, topics: [hex, "no", "12", "", repeat]}]]
        returns: {hex: {hex: [0], "no": [0], "12": [0], "": [0], repeat: [0]}}
