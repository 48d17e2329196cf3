# How to test the blocks of the pages that quote errors. ../entry_test.go explains the keys.

broker/docs/install.md:
  - starts: local_repository(
    source: conformance/bazel/testdata/WORKSPACE
  - starts: 'cabi/build.sh: go is missing'
    fails: |
      without go
      PATH=$PWD/bin "$ROOT/cabi/build.sh" out
    also:
    - |
      old_go
      "$ROOT/cabi/build.sh" out
    - |
      old_go
      cmake -S "$ROOT/bindings/cpp" -B out -DEVENTBROKER_TESTS=OFF
    - |
      without gcc
      PATH=$PWD/bin "$ROOT/cabi/build.sh" out
    - |
      project 'find_package(eventbroker REQUIRED)'
      cmake -S . -B out
    - |
      PKG_CONFIG_PATH= pkg-config --cflags eventbroker
    - |
      program | c++ -std=c++23 -x c++ -
    - |
      program | cpp -L. -leventbroker
    - |
      program | cpp
  - starts: './app: error while loading shared libraries'
    fails: |
      cp "$APP" .
      ./app
    also:
    - |
      cp "$APP" .
      another_processor
      LD_LIBRARY_PATH=$PWD ./app
    - |
      cp -r "$ROOT"/bindings/python/src/eventbroker .
      EVENTBROKER_LIBRARY='' PYTHONPATH=. py 'import eventbroker'
    - |
      EVENTBROKER_LIBRARY=/opt/none.so py 'import eventbroker'
    - |
      echo text >text.so
      EVENTBROKER_LIBRARY=text.so py 'import eventbroker'
    - |
      another_processor
      EVENTBROKER_LIBRARY=libeventbroker.so.2 py 'import eventbroker'
    - |
      library 'int x;'
      EVENTBROKER_LIBRARY=libeventbroker.so.2 py 'import eventbroker'
    - |
      head -c 100000 "$LIB/libeventbroker.so.2" >part.so
      EVENTBROKER_LIBRARY=part.so py 'import eventbroker'
    - |
      cp "$APP" .
      echo a text that is longer than a header of ELF has to be, which has sixty-four bytes >libeventbroker.so.2
      LD_LIBRARY_PATH=$PWD ./app
  - starts: … has interface version
    fails: |
      library 'long long eb_abi_version(void) { return 3 * 65536; }'
      EVENTBROKER_LIBRARY=libeventbroker.so.2 py 'import eventbroker'
    also:
    - |
      LC_ALL=C sed s/eb_event_seek/eb_event_look/g "$LIB/libeventbroker.so.2" >older.so
      EVENTBROKER_LIBRARY=older.so py 'import eventbroker; eventbroker.EventBroker(1)'
    - |
      cp "$APP" .
      library "long long eb_abi_version(void) { return 3 * 65536; } $others"
      LD_LIBRARY_PATH=$PWD ./app
    - |
      cp "$APP" .
      library "long long eb_abi_version(void) { return 2 * 65536; } $others"
      LD_BIND_NOW=1 LD_LIBRARY_PATH=$PWD ./app
    - |
      library 'long long eb_abi_version(void) { return 3 * 65536; }'
      py 'import ctypes; ctypes.CDLL("./libeventbroker.so.2"); import eventbroker'
    - |
      py - <<'END'
      import sys, types
      older = sys.modules["eventbroker._accel"] = types.ModuleType("eventbroker._accel")
      older.FUNCTIONS, older.__file__ = [], "_accel.abi3.so"
      older.connect = lambda addresses, version: None
      import eventbroker
      END
  - starts: …/libc.so.6
    fails: |
      cp "$APP" .
      newer_glibc
      LD_LIBRARY_PATH=$PWD ./app 2>&1 | sed s/GLIBC_2.94/GLIBC_2.34/
    also:
    - |
      newer_glibc
      EVENTBROKER_LIBRARY=libeventbroker.so.2 py 'import eventbroker' 2>&1 | sed s/GLIBC_2.94/GLIBC_2.34/
    - |
      ulimit -v 800000
      py 'import eventbroker'
    - |
      ulimit -v 400000
      LD_LIBRARY_PATH=$LIB "$APP"
    - |
      library 'int missing(void); int x(void) { return missing(); }'
      export EVENTBROKER_LIBRARY=libeventbroker.so.2
      py 'import importlib.machinery as m; m.EXTENSION_SUFFIXES.insert(0, ".cpython-312-x86_64-linux-musl.so"); import eventbroker'
  - starts: Error loading shared library ld-linux
    skip: needs the loader of musl; these are the messages of version 1.2.3
  - starts: ==…==ASan runtime does not come first in initial library list
    fails: |
      library 'int x;' -fsanitize=address
      EVENTBROKER_LIBRARY=libeventbroker.so.2 py 'import eventbroker'
    also:
    - |
      library 'int x;' -fsanitize=thread
      EVENTBROKER_LIBRARY=libeventbroker.so.2 py 'import eventbroker'

broker/docs/troubleshooting.md:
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
    also:
    - |
      py - <<'END'
      from eventbroker import PubSub
      broker = PubSub()
      broker.create_topic("orders")
      broker.subscribe("orders", "billing", bool)
      for _ in range(37):
          broker.publish("orders", "a")
      raise SystemExit(1)
      END
    - |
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
    - |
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
    also:
    - |
      py - <<'END'
      from eventbroker import EventBroker
      with EventBroker(1000) as broker:
          broker.create("mails", 1)
          for _ in range(1001):
              broker.send("mails", "", delay=3600)
      END
  - starts: … cannot be opened for writing
    source: broker/file/open.go broker/internal/osfile/path.go broker/file/closed_file.go broker/file/lock_file.go broker/file/errors.go broker/file/upgrade.go
  - starts: 'eventbroker.DamagedError: "notes.txt"'
    fails: |
      echo text >notes.txt
      py 'from eventbroker import EventBroker; EventBroker.at("notes.txt")'
    also:
    - |
      py - <<'END'
      import os
      from eventbroker import EventBroker
      with EventBroker.at("orders.db"):
          os.remove("orders.db-lock")
          EventBroker.at("orders.db")
      END
  - starts: … is it stopped?
    source: broker/file/lock.go broker/file/open.go broker/file/change.go broker/file/client.go broker/file/call.go
  - starts: eventbroker.DiskFullError
    fails: |
      ulimit -f 4000
      py - <<'END'
      from eventbroker import EventBroker
      with EventBroker.at("orders.db") as broker:
          broker.create("t", 1)
          for _ in range(9):
              broker.send("t", "x" * 1_000_000)
      END
    also:
    - |
      ulimit -f 60
      py - <<'END'
      from eventbroker import PubSub
      with PubSub(path="orders.db", max_payload=100_000) as broker:
          broker.create_topic("t")
          for _ in range(9):
              broker.publish("t", "x" * 100_000)
      END
  - starts: the file was …
    source: broker/internal/osfile/place.go broker/file/verify.go broker/file/open.go broker/file/disk.go broker/file/client.go broker/file/call.go broker/file/errors.go
  - starts: the last calls before a crash
    source: broker/file/open.go broker/file/recover.go
  - starts: 'eventbroker.InUseError: in use: orders.db'
    fails: |
      py - <<'END'
      from eventbroker import PubSub
      with PubSub(path="orders.db"):
          PubSub(path="orders.db")
      END
    also:
    - |
      py - <<'END'
      from eventbroker import PubSub
      open("orders.db", "w").write("no broker's")
      PubSub(path="orders.db")
      END
    - |
      py - <<'END'
      import os
      from eventbroker import PubSub
      broker = PubSub(path="orders.db")
      os.remove("orders.db")
      broker.create_topic("t")
      END
  - starts: eventbroker.UnreachableError
    fails: |
      py 'import eventbroker; eventbroker.EventBroker.at("nats://127.0.0.1:1/n", timeout=1)'
  - starts: the servers refuse the replica
    source: broker/cluster/natscluster/refusal.go broker/cluster/natscluster/inbox.go broker/cluster/replica_apply.go broker/cluster/natscluster/server.go broker/cluster/natscluster/settings.go broker/cluster/natscluster/natscluster.go
  - starts: 'stream …: it does not exist'
    source: broker/cluster/natscluster/message.go broker/cluster/natscluster/create.go broker/cluster/natscluster/opener.go broker/cluster/natscluster/log.go broker/cluster/internal/state/digest.go broker/cluster/replica.go broker/cluster/replica_apply.go broker/cluster/replica_snapshot.go broker/cluster/peer.go broker/internal/pages/reader.go
