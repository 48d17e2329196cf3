# How to test the blocks of the pages for programmers. ../entry_test.go explains the keys.

broker/README.md:
  - starts: package main
    stop: billed book
    prints: billed book

broker/docs/workers.md:
  - starts: from eventbroker import EventBroker, run
    stop: a book
    prints: a book
  - starts: from eventbroker import EventBroker, run
    stop: "['book', 'pen']"
    prints: "['book', 'pen']"
  - starts: import signal
    stop: a book
    prints: a book

broker/docs/order.md:
  - starts: from eventbroker
    stop: ann a book
    prints: ann a book

broker/docs/history.md:
  - starts: from datetime
    stop: a book
    prints: a book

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

broker/docs/dramatiq.md:
  - starts: import dramatiq
    skip: it needs dramatiq, so bindings/python/tests/test_dramatiq_command.py runs it

bindings/watermill/README.md:
  - starts: package main
    skip: it needs Watermill, so bindings/watermill/readme_test.go runs it
