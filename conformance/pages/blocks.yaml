# What the tests must know about blocks of the pages: page, beginning of the block,
# entry. entry_test.go explains the keys.

README.md:
  - starts: package main
    skip: ci/readme_test.sh runs it
  - starts: import sys
    skip: ci/readme_test.sh runs it
  - starts: '#include <eventbroker/event.hpp>'
    skip: ci/readme_test.sh runs it

bindings/TESTING.md:
  - starts: def test_welcome
    wrap: testing.py
  - starts: func TestBilling
    wrap: testing.go
    prints: PASS
  - starts: def test_billing
    wrap: testing.py
  - starts: void test_billing
    wrap: testing.cpp
  - starts: def test_rebalance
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

bindings/TOUR.md:
  - starts: b, err := message.New
    wrap: message.go
    prints: true 0 {orders 0 a book 1} true true [] <nil>
  - starts: b = eventbroker.MessageBroker
    wrap: message.py
    prints: True 0 Delivery(topic='orders', offset=0, payload='a book', attempt=1) True []
  - starts: eventbroker::MessageBroker b
    wrap: message.cpp
    prints: 10Delivery("orders", 0, "a book", 1)10
  - starts: b, err := pubsub.New
    wrap: pubsub.go
    prints: |-
      a book
      true 0 1 <nil>
  - starts: b = eventbroker.PubSub
    wrap: pubsub.py
    prints: |-
      a book
      True 0 1
  - starts: eventbroker::PubSub b
    wrap: pubsub.cpp
    prints: |-
      a book
      101
  - starts: wanted, err := assign
    wrap: assign.go
    prints: map[m1:map[orders:[0 1 2]]] <nil>
  - starts: wanted = assign
    wrap: assign.py
    prints: '{''m1'': {''orders'': [0, 1, 2]}}'
  - starts: auto wanted
    wrap: assign.cpp
    prints: '3'
  - starts: $ go run ./broker/assign/cmd/rangeassign
    run:
    - go run ./broker/assign/cmd/rangeassign <<END

bindings/TROUBLESHOOTING.md:
  - starts: 'eventbroker''s library could not be built: …'
    source: bindings/python/build_library.py
  - starts: 'cabi/build.sh: go is missing; install Go 1.26 or later (https://go.dev/d'
    fails: |
      without go
      PATH=$PWD/bin "$ROOT/cabi/build.sh" out
  - starts: 'cabi/build.sh: gcc is missing; install it with: apt-get install gcc libc'
    fails: |
      without gcc
      PATH=$PWD/bin "$ROOT/cabi/build.sh" out
  - starts: '  Could not find a package configuration file provided by "eventbroker" '
    fails: |
      project 'find_package(eventbroker REQUIRED)'
      cmake -S . -B out
  - starts: Package eventbroker was not found in the pkg-config search path.
    fails: |
      PKG_CONFIG_PATH= pkg-config --cflags eventbroker
  - starts: '… fatal error: eventbroker/event.hpp: No such file or directory'
    fails: |
      program | c++ -std=c++17 -x c++ -
  - starts: … cannot find -leventbroker
    fails: |
      program | cpp -L. -leventbroker
  - starts: … undefined reference to `eb_event_new'
    fails: |
      program | cpp
  - starts: './app: error while loading shared libraries: libeventbroker.so.1: cannot'
    fails: |
      cp "$APP" .
      ./app
  - starts: 'ImportError: cannot load the eventbroker library: …/eventbroker/libevent'
    fails: |
      mkdir eventbroker
      cp "$ROOT"/bindings/python/src/eventbroker/*.py eventbroker
      EVENTBROKER_LIBRARY='' PYTHONPATH=. py 'import eventbroker'
  - starts: 'ImportError: cannot load the eventbroker library: EVENTBROKER_LIBRARY na'
    fails: |
      EVENTBROKER_LIBRARY=/opt/none.so py 'import eventbroker'
  - starts: 'ImportError: cannot load the eventbroker library: … is not a shared libr'
    fails: |
      echo text >text.so
      EVENTBROKER_LIBRARY=text.so py 'import eventbroker'
  - starts: 'ImportError: cannot load the eventbroker library: … is built for another'
    fails: |
      another_processor
      EVENTBROKER_LIBRARY=libeventbroker.so.1 py 'import eventbroker'
  - starts: 'ImportError: cannot load the eventbroker library: … is not libeventbroke'
    fails: |
      library 'int x;'
      EVENTBROKER_LIBRARY=libeventbroker.so.1 py 'import eventbroker'
  - starts: './app: error while loading shared libraries: …/libeventbroker.so.1: inva'
    fails: |
      cp "$APP" .
      echo a text that is longer than a header of ELF has to be, which has sixty-four bytes >libeventbroker.so.1
      LD_LIBRARY_PATH=$PWD ./app
  - starts: './app: error while loading shared libraries: libeventbroker.so.1: cannot'
    fails: |
      cp "$APP" .
      another_processor
      LD_LIBRARY_PATH=$PWD ./app
  - starts: './app: …/libc.so.6: version `GLIBC_2.34'' not found (required by …/libeve'
    fails: |
      cp "$APP" .
      newer_glibc
      LD_LIBRARY_PATH=$PWD ./app 2>&1 | sed s/GLIBC_2.94/GLIBC_2.34/
  - starts: 'ImportError: cannot load the eventbroker library: …/libc.so.6: version `'
    fails: |
      newer_glibc
      EVENTBROKER_LIBRARY=libeventbroker.so.1 py 'import eventbroker' 2>&1 | sed s/GLIBC_2.94/GLIBC_2.34/
  - starts: 'Error loading shared library ld-linux-x86-64.so.2: No such file or direc'
    skip: the loader of musl 1.2.3, seen with a program linked to both
  - starts: 'Error relocating …/libeventbroker.so.1: …: initial-exec TLS resolves to '
    skip: the loader of musl 1.2.3, seen with a library built for it
  - starts: 'ImportError: cannot load the eventbroker library: a Go library cannot be'
    fails: |
      library 'int missing(void); int x(void) { return missing(); }'
      export EVENTBROKER_LIBRARY=libeventbroker.so.1
      py 'import sysconfig; sysconfig.get_config_var = lambda name: "cpython-312-x86_64-linux-musl"; import eventbroker'
  - starts: 'ImportError: cannot load the eventbroker library: … has interface versio'
    fails: |
      library 'long long eb_abi_version(void) { return 2 * 65536; }'
      EVENTBROKER_LIBRARY=libeventbroker.so.1 py 'import eventbroker'
  - starts: '  what():  libeventbroker speaks interface version 2, this header version 1'
    fails: |
      cp "$APP" .
      library "long long eb_abi_version(void) { return 2 * 65536; } $others"
      LD_LIBRARY_PATH=$PWD ./app
  - starts: 'ImportError: cannot load the eventbroker library: the library that this '
    fails: |
      library 'long long eb_abi_version(void) { return 2 * 65536; }'
      py 'import ctypes; ctypes.CDLL("./libeventbroker.so.1"); import eventbroker'
  - starts: 'ImportError: …_accel.abi3.so does not match this version of the package'
    fails: |
      py - <<'END'
      import sys, types
      older = sys.modules["eventbroker._accel"] = types.ModuleType("eventbroker._accel")
      older.FUNCTIONS, older.__file__ = [], "_accel.abi3.so"
      older.connect = lambda addresses, version: None
      import eventbroker
      END
  - starts: './app: symbol lookup error: ./app: undefined symbol: eb_event_…'
    fails: |
      cp "$APP" .
      library "long long eb_abi_version(void) { return 65536; } $others"
      LD_BIND_NOW=1 LD_LIBRARY_PATH=$PWD ./app
  - starts: ==…==ASan runtime does not come first in initial library list; you shoul
    fails: |
      library 'int x;' -fsanitize=address
      EVENTBROKER_LIBRARY=libeventbroker.so.1 py 'import eventbroker'
  - starts: 'ImportError: cannot load the eventbroker library: …libtsan.so…: cannot a'
    fails: |
      library 'int x;' -fsanitize=thread
      EVENTBROKER_LIBRARY=libeventbroker.so.1 py 'import eventbroker'
  - starts: 'ImportError: cannot load the eventbroker library: it needs 2 GB'
    fails: |
      ulimit -v 800000
      py 'import eventbroker'
  - starts: 'fatal error: failed to reserve page summary memory'
    fails: |
      ulimit -v 400000
      LD_LIBRARY_PATH=$LIB "$APP"
  - starts: 'eventbroker.ForkedError: used in a forked child: the library does not su'
    fails: |
      py - <<'END'
      import os
      from eventbroker import EventBroker
      broker = EventBroker(1)
      child = os.fork()
      if child == 0:
          broker.create("t", 1)
      raise SystemExit(os.waitpid(child, 0)[1] != 0)
      END
  - starts: '  what():  used in a forked child: the library does not survive fork; op'
    fails: |
      cpp -L"$LIB" -leventbroker -Wl,-rpath,"$LIB" <<'END'
      #include <eventbroker/event.hpp>
      #include <sys/wait.h>
      #include <unistd.h>
      int main() {
          eventbroker::EventBroker b(1);
          if (fork() == 0)
              b.create("t", 1);
          int status;
          wait(&status);
          return status != 0;
      }
      END
      ./app
  - starts: 'eventbroker.ClosedError: broker is closed'
    fails: |
      py - <<'END'
      from eventbroker import EventBroker
      with EventBroker(1) as broker:
          pass
      broker.create("t", 1)
      END
  - starts: '  what():  broker is closed'
    fails: |
      cpp -L"$LIB" -leventbroker -Wl,-rpath,"$LIB" <<'END'
      #include <eventbroker/event.hpp>
      #include <sys/wait.h>
      #include <unistd.h>
      int main() {
          eventbroker::EventBroker b(1);
          b.close();
          b.create("t", 1);
      }
      END
      ./app
  - starts: 'eventbroker.ClosedError: topic is closed'
    fails: |
      py - <<'END'
      from eventbroker import EventBroker
      with EventBroker(1) as broker:
          broker.create("t", 1)
          topic = broker.topic("t")
          topic.close()
          topic.publish(0, "a")
      END
  - starts: 'eventbroker.FullError: full: partition 0'
    fails: |
      py - <<'END'
      from eventbroker import EventBroker
      with EventBroker(1) as broker:
          broker.create("orders", 1)
          broker.publish("orders", 0, "first")
          broker.join("orders", "billing", "m1")
          broker.seek("orders", "billing", 0, 1)
          for offset in range(1, 17):
              broker.publish("orders", 0, "")
              broker.poll("orders", "billing", "m1", 1)
              broker.ack("orders", "billing", "m1", 0, offset)
          broker.publish("orders", 0, "")
          broker.send("orders", "", partition=0)
      END
  - starts: 'ValueError: invalid argument: max_records: 65 is outside 1 through 64'
    fails: |
      py - <<'END'
      from eventbroker import EventBroker
      broker = EventBroker(1)
      broker.create("t", 1)
      broker.poll("t", "g", "m", 65)
      END
  - starts: '  what():  invalid argument: topic: "order" does not exist'
    fails: |
      cpp -L"$LIB" -leventbroker -Wl,-rpath,"$LIB" <<'END'
      #include <eventbroker/event.hpp>
      #include <sys/wait.h>
      #include <unistd.h>
      int main() {
          eventbroker::EventBroker b(1);
          b.join("order", "g", "m");
      }
      END
      ./app
  - starts: 'eventbroker.TimedOutError: timed out: topic'
    fails: |
      py - <<'END'
      import threading
      from eventbroker import PubSub
      done = threading.Event()
      with PubSub(dispatcher="lanes", block_timeout=0.01) as broker:
          broker.create_topic("t", retain=1)
          broker.subscribe("t", "n", lambda message: done.wait(), policy="block")
          try:
              for _ in range(3):
                  broker.publish("t", "a")
          finally:
              done.set()
      END
  - starts: 'RuntimeWarning: the handler bill returned None'
    fails: |
      py - <<'END'
      from eventbroker import PubSub
      def bill(message):
          pass
      with PubSub(max_attempts=1) as broker:
          broker.create_topic("orders")
          broker.subscribe("orders", "billing", bill)
          broker.publish("orders", "a")
          broker.drain()
      raise SystemExit(1)
      END
  - starts: 'RuntimeWarning: closed before handlers got all messages'
    fails: |
      py - <<'END'
      from eventbroker import PubSub
      def bill(message):
          while True:
              broker.offset("orders", "billing")  # fails when the broker is closed
      with PubSub(dispatcher="lanes") as broker:
          broker.create_topic("orders")
          broker.subscribe("orders", "billing", bill)
          for _ in range(37):
              broker.publish("orders", "a")
      raise SystemExit(1)
      END
  - starts: 'eventbroker.TimedOutError: timed out: orders/billing'
    fails: |
      py - <<'END'
      import threading
      from eventbroker import PubSub
      done = threading.Event()
      with PubSub(dispatcher="lanes") as broker:
          broker.create_topic("orders")
          broker.subscribe("orders", "billing", lambda message: done.wait())
          try:
              for _ in range(37):
                  broker.publish("orders", "a")
              broker.wait_idle(0.01)
          finally:
              done.set()
      END
  - starts: 'RuntimeError: lanes and pools need threads, but gevent has replaced'
    fails: |
      py - <<'END'
      import threading
      from eventbroker import PubSub
      def get_ident(original=threading.get_ident):
          return original()
      get_ident.__module__ = "gevent.thread"
      threading.get_ident = get_ident  # as gevent does
      PubSub(dispatcher="pool")
      END
  - starts: KeyboardInterrupt
    fails: |
      py - <<'END'
      import signal
      from eventbroker import PubSub
      with PubSub() as broker:
          broker.create_topic("t")
          broker.subscribe("t", "n", lambda message: signal.raise_signal(signal.SIGINT))
          broker.publish("t", "a")
          broker.drain()
      END
  - starts: 'eventbroker.InUseError: in use: orders.db'
    fails: |
      py - <<'END'
      from eventbroker import PubSub
      with PubSub(path="orders.db"):
          PubSub(path="orders.db")
      END
  - starts: 'eventbroker.DamagedError: damaged: orders.db: …'
    fails: |
      py - <<'END'
      from eventbroker import PubSub
      open("orders.db", "w").write("no broker's")
      PubSub(path="orders.db")
      END
  - starts: 'ValueError: invalid argument: path: "orders.db" was written by a newer'
    fails: |
      py - <<'END'
      from pathlib import Path
      from eventbroker import PubSub
      def version(layout):  # the record, with the CRC-32C of its key and body
          body, crc = b"eventbroker pubsub %d" % layout, 0xFFFFFFFF
          for byte in b"version" + body:
              crc ^= byte
              for _ in range(8):
                  crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
          return (crc ^ 0xFFFFFFFF).to_bytes(4, "big") + body
      PubSub(path="orders.db").close()
      file = Path("orders.db")
      file.write_bytes(file.read_bytes().replace(version(2), version(9)))
      PubSub(path="orders.db")
      END
  - starts: 'eventbroker.DiskFullError: disk full: orders.db: …'
    fails: |
      ulimit -f 60
      py - <<'END'
      from eventbroker import PubSub
      with PubSub(path="orders.db", max_payload=100_000) as broker:
          broker.create_topic("t")
          for _ in range(9):
              broker.publish("t", "x" * 100_000)
      END
  - starts: 'eventbroker.StorageError: storage failed: orders.db cannot be used any mor'
    fails: |
      py - <<'END'
      import os
      from eventbroker import PubSub
      broker = PubSub(path="orders.db")
      os.remove("orders.db")
      broker.create_topic("t")
      END
  - starts: 'ValueError: invalid argument: path: "nowhere/orders.db" is in a folder t'
    fails: |
      py - <<'END'
      from eventbroker import PubSub
      PubSub(path="nowhere/orders.db")
      END
  - starts: 'eventbroker.UnreachableError: unreachable: cannot connect to a NATS'
    fails: |
      py 'import eventbroker; eventbroker.EventBroker.connect("nats://127.0.0.1:1", name="n", capacity=1, timeout=1)'

bindings/python/README.md:
  - starts: import signal
    stop: attempt 5

bindings/cpp/README.md:
  - starts: '#include <eventbroker/event.hpp>'
    stop: attempt 5
    prints: |-
      attempt 1
      attempt 2
      attempt 3
      attempt 4
      attempt 5
      order 0, 0 late, ConsumerRecord("orders", 0, 0, "a book", 5, 6)
  - starts: '#include <eventbroker/event.hpp>'
    prints: |-
      HeldRecord("orders", 0, 0, "a book", 1)
      HeldRecord("orders", 0, 1, "a pen", 1)
  - starts: '#include <eventbroker/event.hpp>'
    prints: BrokerRecord("orders", 0, 0, "a")
  - starts: '#include <eventbroker/event.hpp>'
    prints: |-
      kept
      kept
      kept
      done
      done
  - starts: '#include <eventbroker/message.hpp>'
    prints: DeadLetter("orders", 1, "bad", 2, "")
  - starts: '#include <eventbroker/pubsub.hpp>'
    prints: |-
      Message("orders", 0, "good", 1)
      Message("orders", 1, "bad", 1)
      Message("orders", 1, "bad", 2)
      Message("orders", 1, "bad", 3)
      DeadLetter("orders", 1, "bad", 3, "no such order")
      order-1
  - starts: '#include <eventbroker/assign.hpp>'
    prints: |-
      m1 is sent 30 bytes
      m2 is sent 30 bytes

broker/README.md:
  - starts: import "github.com
    wrap: import.go
  - starts: func bill(
    wrap: service.go
    stop: attempt 5

conformance/README.md:
  - starts: $ ci/conform
    run:
    - build/bin/conform explain 'example-*'
    - build/bin/conform list 'poll-*'
    - build/bin/conform lint
  - starts: import json
    skip: conformance/cmd/conform/readme_test.go TestReadme_AdapterIsWell
  - starts: '# case '
    reads: known
  - starts: → {"hello"
    reads: protocol
  - starts: '- {call: [subscribe'
    wrap: steps.yaml
  - starts: '→ {"id": 19'
    reads: protocol
  - starts: '  - id: concurrent-publish'
    wrap: cases.yaml

conformance/bazel/README.md:
  - starts: load("@bazel_tools
    source: conformance/bazel/testdata/WORKSPACE
