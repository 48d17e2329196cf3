# How to test the blocks of the pages of the languages. ../entry_test.go explains the keys.

bindings/cpp/README.md:
  - starts: '#include <eventbroker/broker.hpp>'
    stop: billed book
    prints: billed book

bindings/python/README.md:
  - starts: from eventbroker
    stop: a book
  - starts: import asyncio
    stop: a book

bindings/java/README.md:
  - starts: try (var broker
    wrap: worker.java
    prints: |-
      billed a book
      stopped
  - starts: import io.github
    prints: billed a book to Ada
  - starts: try (var records
    wrap: loop.java
    prints: |-
      3 books
      gave up many after 3 attempts

cabi/README.md:
  - starts: "#include <inttypes.h>"
    stop: attempt 2
    prints: |-
      book, attempt 1
      yacht, attempt 1
      yacht, attempt 2
  - starts: static struct {
    wrap: pubsub.c
    prints: 7 a book
