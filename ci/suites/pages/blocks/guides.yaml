# How to test the blocks of the pages for programmers. ../entry_test.go explains the keys.

broker/README.md:
  - starts: package main
    skip: ci/lib/readme_test.sh runs it
  - starts: b, err := event.New
    wrap: basic.go
    prints: true 0 [0 1] [{orders 0 0 a book}] true <nil>

broker/docs/workers.md:
  - starts: import signal
    stop: attempt 2

broker/docs/assign.md:
  - starts: $ go run ./broker/assign/cmd/rangeassign
    run:
    - go run ./broker/assign/cmd/rangeassign <<END

broker/docs/testing.md:
  - starts: def test_billing
    wrap: testing.py
  - starts: func TestRetries
    wrap: retries.go
    prints: PASS
  - starts: from types import SimpleNamespace
    wrap: kafka.py
    prints: |-
      produced orders.created 1 0
      produced orders.created 1 1
      b'customer-7' b'a book' [('currency', b'EUR')]
      b'customer-7' b'a pen' None
