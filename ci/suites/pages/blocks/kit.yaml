# How to test the blocks of the pages of the kit. ../entry_test.go explains the keys.

conformance/README.md:
  - starts: $ build/bin/conform list
    run:
    - build/bin/conform list 'poll-*'
    - build/bin/conform list EB-05
    - build/bin/conform show wrong-ack-offset
    - build/bin/conform explain 'example-*'
  - starts: '# case '
    reads: known
  - starts: '  - id: concurrent-publish'
    wrap: cases.yaml

.github/CONTRIBUTING.md:
  - starts: $ ci/conform
    run:
    - build/bin/conform lint

conformance/ADAPTERS.md:
  - starts: import json
    skip: conformance/cmd/conform/pages_test.go TestPages_AdapterIsWell

conformance/PROTOCOL.md:
  - starts: → {"hello"
    reads: protocol
  - starts: '→ {"id": 19'
    reads: protocol
  - starts: '- {call: [subscribe'
    wrap: steps.yaml
  - starts: '→ {"id": 20'
    reads: protocol
