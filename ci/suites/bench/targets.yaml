# The tables of ci/bench. It prints all of them. With --write, a table that has a page also replaces the text behind its
# name there. Pages show no targets.
#
# A side is EXPERIMENT -> FIGURE, see compare/side.go. An experiment runs once in a round, in its own process.
#
# A table with columns shows figures: each cell is the side of its column, with the row's ours in place of {}.
# Another table shows the side ours of each row, and its ratio to the side peer. at_most or at_least is the target
# for the ratio, or without a peer for the figure. The reason is shown if the target is missed.
#
# A figure is a time, unless it has a unit. The unit /s shows a time as a rate, and count shows only the number.
# rounds is the most rounds of a slow table.
#
# A send to a file waits for the disk, as by default, and Redis has appendfsync always. The exceptions are the sides with
# +nosync, and the tables that say that the sync is off.

tables:
  # The CPU time for a record. It runs only with --against, whose commit the sides with earlier/ use.
  - name: against
    group: against
    rows:
      - {what: "Go, in memory", ours: serve go memory+bykey 3 -> cpu, peer: serve earlier/go memory+bykey 3 -> cpu}
      - {what: "Go, in a file without sync", ours: serve go file+bykey+nosync 3 -> cpu, peer: serve earlier/go file+bykey+nosync 3 -> cpu}
      - {what: "Go, publish, poll and ack", ours: serve go calls 1 -> cpu, peer: serve earlier/go calls 1 -> cpu}
      - {what: "C++, in memory", ours: serve cpp memory+bykey 3 -> cpu, peer: serve earlier/cpp memory+bykey 3 -> cpu}
      - {what: "C++, publish, poll and ack", ours: serve cpp calls 1 -> cpu, peer: serve earlier/cpp calls 1 -> cpu}
      - {what: "Java, in memory", ours: serve java memory+bykey 3 -> cpu, peer: serve earlier/java memory+bykey 3 -> cpu}
      - {what: "Java, publish, poll and ack", ours: serve java calls 1 -> cpu, peer: serve earlier/java calls 1 -> cpu}
      - {what: "Python, in memory", ours: serve python memory+bykey 3 -> cpu, peer: serve earlier/python memory+bykey 3 -> cpu}
      - {what: "Python, in a file without sync", ours: serve python file+bykey+nosync 3 -> cpu, peer: serve earlier/python file+bykey+nosync 3 -> cpu}
      - {what: "Python, publish, poll and ack", ours: serve python calls 1 -> cpu, peer: serve earlier/python calls 1 -> cpu}
      - {what: "Python, ctypes, in memory", ours: serve ctypes memory+bykey 3 -> cpu, peer: serve earlier/ctypes memory+bykey 3 -> cpu}
      - {what: "Go, pub-sub", ours: fanout go drain 10 100 -> cpu, peer: fanout earlier/go drain 10 100 -> cpu}
      - {what: "Python, pub-sub", ours: fanout python drain 10 100 -> cpu, peer: fanout earlier/python drain 10 100 -> cpu}
      - {what: "Go, cluster, batches, all processes", ours: serve go cluster+bykey+batches+pinned 3 -> total-cpu, peer: serve earlier/go cluster+bykey+batches+pinned 3 -> total-cpu}

  # In memory, unless a row names the cluster. In the rows "in order of keys", both groups get 1,000 different keys.
  - name: targets
    group: serve
    rows:
      - {what: "Go, CPU beside watermill", ours: serve go memory 3 -> cpu, peer: serve go watermill 3 -> cpu, against: watermill, at_most: 0.13,
         reason: "Much of the time is for the lock and the memory that sender and workers share."}
      - {what: "Go, allocations", ours: serve go memory 3 -> allocations, unit: count, at_most: 2}
      - {what: "Go, CPU in order of keys", ours: serve go memory+bykey 3 -> cpu, peer: serve go memory+keys 3 -> cpu, against: in order of partitions, at_most: 1.5}
      - {what: "C++, delay", ours: serve cpp memory 3 -> median, peer: serve cpp plain 3 -> median, against: a locked deque, at_most: 1.3}
      - {what: "C++, context switches", ours: serve cpp memory 3 -> switches, unit: count, at_most: 6}
      - {what: "C++, CPU in order of keys", ours: serve cpp memory+bykey 3 -> cpu, peer: serve cpp memory+keys 3 -> cpu, against: in order of partitions, at_most: 1.5}
      - {what: "Java, delay", ours: serve java memory 3 -> median, peer: serve java plain 3 -> median, against: ThreadPoolExecutor, at_most: 1.3}
      - {what: "Java, context switches", ours: serve java memory 3 -> switches, unit: count, at_most: 6}
      - {what: "Java, CPU in order of keys", ours: serve java memory+bykey 3 -> cpu, peer: serve java memory+keys 3 -> cpu, against: in order of partitions, at_most: 1.5}
      - {what: "Python, delay", ours: serve python memory 3 -> median, peer: serve python plain 3 -> median, against: queue.Queue, at_most: 1.3}
      - {what: "Python, context switches", ours: serve python memory 3 -> switches, unit: count, at_most: 6}
      - {what: "Python, CPU with one worker", ours: serve python memory 1 -> cpu, peer: serve python plain 1 -> cpu, against: queue.Queue, at_most: 0.7}
      - {what: "Python, CPU in order of keys", ours: serve python memory+bykey 3 -> cpu, peer: serve python memory+keys 3 -> cpu, against: in order of partitions, at_most: 1.5}
      - {what: "cluster, log entries for a backlog, one worker", ours: entries 1 -> backlog, unit: count, at_most: 1}
      - {what: "cluster, log entries from send to an idle service", ours: entries 3 -> idle, unit: count, at_most: 3}
      - {what: "cluster, time with one worker", ours: serve go cluster 1 -> time, peer: serve go jetstream 1 -> time, against: JetStream, at_most: 1.2}

  # experiment/serve.go describes the queues. The CPU time beside Redis includes its server.
  - name: speed
    group: serve
    rows:
      - {what: "Go, file without sync, batches: CPU", ours: serve go file+bykey+batches+nosync 3 -> total-cpu, peer: serve go redis+batches+nosync 3 -> total-cpu, against: Redis, at_most: 0.6}
      - {what: "Go, file, send_many: rate", ours: serve go file+many 3 -> time, peer: serve go redis+batches 3 -> time, against: Redis, unit: /s, at_least: 1}
      - {what: "Go, cluster, batches: rate", ours: serve go cluster+bykey+batches 3 -> time, peer: serve go jetstream+batches 3 -> time, against: JetStream, unit: /s, at_least: 1.3}
      - {what: "Python, cluster, batches: rate", ours: serve python cluster+bykey+batches 3 -> time, peer: serve python jetstream+batches+async 3 -> time, against: JetStream, unit: /s, at_least: 1.3}
      - {what: "Python, cluster, batches, aserve: rate", ours: serve python cluster+bykey+batches+async 3 -> time, peer: serve python jetstream+batches+async 3 -> time, against: JetStream, unit: /s, at_least: 1.3}

  # A send and an ack share an entry of the log. The sides are in Go, on three servers on loopback. The sender and the
  # workers share a connection.
  - name: together
    group: log
    rows:
      - {what: "single: rate beside JetStream", ours: serve go cluster+bykey+pinned 3 -> time, peer: serve go jetstream+pinned 3 -> time, against: JetStream, unit: /s, at_least: 0.95}
      - {what: "single: entries for a record", ours: serve go cluster+bykey+pinned 3 -> entries, unit: count, at_most: 1.1}

  # One process sends, and has dramatiq's default of 8 threads. broker/docs/dramatiq.md relies on the target.
  - name: dramatiq
    group: serve
    rows:
      - {what: "dramatiq on a file, CPU of all processes", ours: serve python file+dramatiq 8 -> total-cpu, peer: serve python redis+dramatiq 8 -> total-cpu, against: on Redis, at_most: 1}

  - name: memory
    page: broker/docs/performance.md
    group: serve
    columns: &speed
      - {title: rate, side: "serve {} 3 -> time", unit: /s}
      - {title: CPU, side: "serve {} 3 -> cpu"}
      - {title: delay, side: "serve {} 3 -> median"}
      - {title: p99, side: "serve {} 3 -> p99"}
    rows:
      - {what: "**Go**", ours: go memory+bykey}
      - {what: "Go: watermill", ours: go watermill}
      - {what: "Go: a channel", ours: go plain}
      - {what: "**C++**", ours: cpp memory+bykey}
      - {what: "C++: a locked deque", ours: cpp plain}
      - {what: "**Java**", ours: java memory+bykey}
      - {what: "Java: ThreadPoolExecutor", ours: java plain}
      - {what: "**Python**", ours: python memory+bykey}
      - {what: "**Python, ctypes**", ours: ctypes memory+bykey}
      - {what: "Python: dramatiq", ours: python dramatiq}
      - {what: "Python: queue.Queue", ours: python plain}
      - {what: "**Python, aserve**", ours: python memory+bykey+async}
      - {what: "Python: asyncio.Queue", ours: python plain+async}

  # In Python, with the default options; see experiment/durable.go. A run fails if a lone send of any side does not wait
  # for a sync. The targets are for syncs of 2 ms, because the ratios fall as a disk gets faster.
  - name: slow-disk
    group: disk
    rounds: 3
    rows:
      - {what: "1 thread", ours: durable 2ms file threads 1 -> time, peer: durable 2ms sqlite threads 1 -> time, against: SQLite, unit: /s, at_least: 0.95}
      - {what: "1 thread", ours: durable 2ms file threads 1 -> time, peer: durable 2ms redis threads 1 -> time, against: Redis, unit: /s, at_least: 0.95}
      - {what: "8 threads", ours: durable 2ms file threads 8 -> time, peer: durable 2ms sqlite threads 8 -> time, against: SQLite, unit: /s, at_least: 6}
      - {what: "8 threads", ours: durable 2ms file threads 8 -> time, peer: durable 2ms redis threads 8 -> time, against: Redis, unit: /s, at_least: 1.5}
      - {what: "64 threads", ours: durable 2ms file threads 64 -> time, peer: durable 2ms sqlite threads 64 -> time, against: SQLite, unit: /s, at_least: 25}
      - {what: "64 threads", ours: durable 2ms file threads 64 -> time, peer: durable 2ms redis threads 64 -> time, against: Redis, unit: /s, at_least: 1}
      - {what: "8 tasks", ours: durable 2ms file tasks 8 -> time, peer: durable 2ms sqlite tasks 8 -> time, against: SQLite, unit: /s, at_least: 6}
      - {what: "8 tasks", ours: durable 2ms file tasks 8 -> time, peer: durable 2ms redis tasks 8 -> time, against: Redis, unit: /s, at_least: 1.5}
      - {what: "64 tasks", ours: durable 2ms file tasks 64 -> time, peer: durable 2ms sqlite tasks 64 -> time, against: SQLite, unit: /s, at_least: 28}
      - {what: "64 tasks", ours: durable 2ms file tasks 64 -> time, peer: durable 2ms redis tasks 64 -> time, against: Redis, unit: /s, at_least: 1.3}
      - {what: "8 processes", ours: durable 2ms file processes 8 -> time, peer: durable 2ms sqlite processes 8 -> time, against: SQLite, unit: /s, at_least: 6}
      - {what: "8 processes", ours: durable 2ms file processes 8 -> time, peer: durable 2ms redis processes 8 -> time, against: Redis, unit: /s, at_least: 1.4}
      - {what: "64 processes", ours: durable 2ms file processes 64 -> time, peer: durable 2ms sqlite processes 64 -> time, against: SQLite, unit: /s, at_least: 10,
         reason: "Each process replays the sends of the other 63."}
      - {what: "64 processes", ours: durable 2ms file processes 64 -> time, peer: durable 2ms redis processes 64 -> time, against: Redis, unit: /s, at_least: 0.35,
         reason: "Each process replays the sends of the other 63."}
      - {what: "8 senders to 3 workers", ours: durable 2ms file workers 8 -> time, peer: durable 2ms sqlite workers 8 -> time, against: SQLite, unit: /s, at_least: 11}
      - {what: "8 senders to 3 workers", ours: durable 2ms file workers 8 -> time, peer: durable 2ms redis workers 8 -> time, against: Redis, unit: /s, at_least: 3.7}
      - {what: "pub-sub, 1 publisher", ours: durable 2ms file subscribers 1 -> time, peer: durable 2ms sqlite subscribers 1 -> time, against: SQLite, unit: /s, at_least: 3.5}
      - {what: "pub-sub, 8 publishers", ours: durable 2ms file subscribers 8 -> time, peer: durable 2ms sqlite subscribers 8 -> time, against: SQLite, unit: /s, at_least: 20}

  - name: slow-disk-rates
    page: broker/docs/performance.md
    group: disk
    rounds: 3
    columns:
      - {title: EventBroker, side: "durable 2ms file{} -> time", unit: /s}
      - {title: SQLite, side: "durable 2ms sqlite{} -> time", unit: /s}
      - {title: Redis, side: "durable 2ms redis{} -> time", unit: /s}
    rows:
      - {what: 1 thread, ours: " threads 1"}
      - {what: 8 threads, ours: " threads 8"}
      - {what: 64 threads, ours: " threads 64"}
      - {what: 8 tasks, ours: " tasks 8"}
      - {what: 64 tasks, ours: " tasks 64"}
      - {what: 8 processes, ours: " processes 8"}
      - {what: 64 processes, ours: " processes 64"}
      - {what: 8 senders to 3 workers, ours: " workers 8"}

  - name: own-disk
    page: broker/docs/performance.md
    group: disk
    rounds: 3
    columns: &own-disk
      - {title: EventBroker, side: "durable own file{} -> time", unit: /s}
      - {title: SQLite, side: "durable own sqlite{} -> time", unit: /s}
      - {title: Redis, side: "durable own redis{} -> time", unit: /s}
    rows:
      - {what: 1 thread, ours: " threads 1"}
      - {what: 8 threads, ours: " threads 8"}
      - {what: 64 threads, ours: " threads 64"}
      - {what: 8 tasks, ours: " tasks 8"}
      - {what: 64 tasks, ours: " tasks 64"}
      - {what: 8 processes, ours: " processes 8"}
      - {what: 64 processes, ours: " processes 64"}
      - {what: 8 senders to 3 workers, ours: " workers 8"}
      - {what: "1 thread, without sync", ours: "+nosync threads 1"}

  - name: pubsub-file
    page: broker/docs/performance.md
    group: disk
    rounds: 3
    columns:
      - {title: EventBroker, side: "durable own file subscribers {} -> time", unit: /s}
      - {title: SQLite, side: "durable own sqlite subscribers {} -> time", unit: /s}
      - {title: "EventBroker, slow disk", side: "durable 2ms file subscribers {} -> time", unit: /s}
      - {title: "SQLite, slow disk", side: "durable 2ms sqlite subscribers {} -> time", unit: /s}
    rows:
      - {what: 1 publisher, ours: "1"}
      - {what: 8 publishers, ours: "8"}

  - name: readme-file
    page: README.md
    group: disk
    rounds: 3
    columns: *own-disk
    rows:
      - {what: 1 thread, ours: " threads 1"}
      - {what: 8 threads, ours: " threads 8"}
      - {what: 64 tasks, ours: " tasks 64"}
      - {what: 8 senders to 3 workers, ours: " workers 8"}

  - name: file
    page: broker/docs/performance.md
    group: disk
    rounds: 3
    columns: *speed
    rows:
      - {what: "**Go**", ours: go file+bykey}
      - {what: "Go: Redis", ours: go redis}
      - {what: "**C++**", ours: cpp file+bykey}
      - {what: "**Java**", ours: java file+bykey}
      - {what: "**Python**", ours: python file+bykey}
      - {what: "**Python, ctypes**", ours: ctypes file+bykey}
      - {what: "**Python, aserve**", ours: python file+bykey+async}
      - {what: "Python: huey", ours: python huey}

  - name: cluster
    page: broker/docs/performance.md
    group: servers
    rounds: 3
    columns: *speed
    rows:
      - {what: "**Go**", ours: go cluster+bykey}
      - {what: "Go: JetStream", ours: go jetstream}
      - {what: "**C++**", ours: cpp cluster+bykey}
      - {what: "**Java**", ours: java cluster+bykey}
      - {what: "**Python**", ours: python cluster+bykey}
      - {what: "**Python, aserve**", ours: python cluster+bykey+async}

  - name: network
    page: broker/docs/performance.md
    group: servers
    rounds: 1
    columns:
      - {title: rate, side: "serve go {}+distant 3 -> time", unit: /s}
      - {title: delay of a lone record, side: "serve go {}+distant 3 -> lone"}
    rows:
      - {what: "**Go**", ours: cluster+bykey}
      - {what: "Go: JetStream", ours: jetstream}

  - name: batches
    page: broker/docs/performance.md
    group: disk
    rounds: 3
    columns:
      - {title: rate, side: "serve {} 3 -> time", unit: /s}
      - {title: CPU, side: "serve {} 3 -> total-cpu"}
    rows:
      - {what: "**Go, file**", ours: go file+bykey+batches}
      - {what: "Go: Redis", ours: go redis+batches}
      - {what: "**Python, file**", ours: python file+bykey+batches}
      - {what: "Python: Redis", ours: python redis+batches}
      - {what: "**Python, file, aserve**", ours: python file+bykey+batches+async}
      - {what: "Python: Redis with asyncio", ours: python redis+batches+async}

  - name: cluster-batches
    page: broker/docs/performance.md
    group: servers
    rounds: 3
    columns:
      - {title: rate, side: "serve {} 3 -> time", unit: /s}
      - {title: CPU, side: "serve {} 3 -> total-cpu"}
    rows:
      - {what: "**Go, cluster**", ours: go cluster+bykey+batches}
      - {what: "Go: JetStream", ours: go jetstream+batches}
      - {what: "**Python, cluster**", ours: python cluster+bykey+batches}
      - {what: "**Python, cluster, aserve**", ours: python cluster+bykey+batches+async}
      - {what: "Python: JetStream with asyncio", ours: python jetstream+batches+async}

  - name: start
    page: broker/docs/performance.md
    group: serve
    rounds: 3
    columns:
      - {title: start, side: "serve {} memory+bykey 3 -> start"}
      - {title: peak in memory, side: "serve {} memory+bykey 3 -> peak", unit: MB}
      - {title: peak on a cluster, side: "serve {} cluster+bykey 3 -> peak", unit: MB}
    rows:
      - {what: Go, ours: go}
      - {what: C++, ours: cpp}
      - {what: Java, ours: java}
      - {what: Python, ours: python}

  - name: readme
    page: README.md
    group: serve
    rounds: 3
    columns:
      - {title: rate in memory, side: "serve {} memory+bykey 3 -> time", unit: /s}
      - {title: rate on a cluster, side: "serve {} cluster+bykey 3 -> time", unit: /s}
      - {title: delay in memory, side: "serve {} memory+bykey 3 -> median"}
      - {title: delay on a cluster, side: "serve {} cluster+bykey 3 -> median"}
    rows:
      - {what: Go, ours: go}
      - {what: C++, ours: cpp}
      - {what: Java, ours: java}
      - {what: Python, ours: python}

  # The CPU time for publish, poll and ack of one record in memory, on one thread.
  - name: calls
    group: core
    rounds: 3
    columns:
      - {title: with names, side: "serve {} calls 1 -> cpu"}
      - {title: with handles, side: "serve {} handles 1 -> cpu"}
    rows:
      - {what: Go, ours: go}
      - {what: C++, ours: cpp}
      - {what: Java, ours: java}
      - {what: Python, ours: python}
      - {what: "Python, ctypes", ours: ctypes}

  # The CPU time for publish, poll and ack of one record; see experiment/serve.go. Load hides what threads cost each other.
  - name: plain-brokers
    page: broker/docs/performance.md
    group: specified
    rows:
      - {what: "Go, 1 thread", ours: serve go calls 1 -> cpu, peer: serve go plain-calls 1 -> cpu, against: plain broker}
      - {what: "Go, 8 threads", ours: serve go calls 8 -> cpu, peer: serve go plain-calls 8 -> cpu, against: plain broker}
      - {what: "C++, 1 thread", ours: serve cpp calls 1 -> cpu, peer: serve cpp plain-calls 1 -> cpu, against: plain broker}
      - {what: "C++, 8 threads", ours: serve cpp calls 8 -> cpu, peer: serve cpp plain-calls 8 -> cpu, against: plain broker}
      - {what: "Java, 1 thread", ours: serve java calls 1 -> cpu}
      - {what: "Python, 1 thread", ours: serve python calls 1 -> cpu, peer: serve python plain-calls 1 -> cpu, against: plain broker}
      - {what: "Python, 8 threads", ours: serve python calls 8 -> cpu, peer: serve python plain-calls 8 -> cpu, against: plain broker}
      - {what: "Python, ctypes, 1 thread", ours: serve ctypes calls 1 -> cpu, peer: serve python plain-calls 1 -> cpu, against: plain broker, at_most: 1.6}

  # Further rows, which the page leaves out.
  - name: more-plain-brokers
    group: core
    rows:
      - {what: "Go, 2 threads", ours: serve go calls 2 -> cpu, peer: serve go plain-calls 2 -> cpu, against: plain broker}
      - {what: "C++, 2 threads", ours: serve cpp calls 2 -> cpu, peer: serve cpp plain-calls 2 -> cpu, against: plain broker}
      - {what: "Python, 2 threads", ours: serve python calls 2 -> cpu, peer: serve python plain-calls 2 -> cpu, against: plain broker}
      - {what: "Python, ctypes, 2 threads", ours: serve ctypes calls 2 -> cpu, peer: serve python plain-calls 2 -> cpu, against: plain broker, at_most: 0.5}
      - {what: "Python, ctypes, 8 threads", ours: serve ctypes calls 8 -> cpu, peer: serve python plain-calls 8 -> cpu, against: plain broker, at_most: 0.5}

  # The CPU time for one call; see experiment/assign.go.
  - name: range-assignment
    page: broker/docs/performance.md
    group: specified
    rows:
      - {what: "Python, 1,000 members", ours: assign ours 1000 -> cpu, peer: assign kafka-python 1000 -> cpu, against: kafka-python, at_most: 0.5}

  # In Go, as the numbers of groups, partitions and threads grow.
  - name: growth
    group: core
    rows:
      - {what: ack with 128 groups, ours: event Ack/groups=128 -> ns/op, peer: event Ack/groups=1 -> ns/op, against: 1 group, at_most: 1.1}
      - {what: empty poll of 64 partitions, ours: event EmptyPoll/partitions=64 -> ns/op, peer: event EmptyPoll/partitions=1 -> ns/op, against: 1 partition, at_most: 1.1}
      - {what: two threads on two topics, ours: event Threads/apart=2 -> ns/op, peer: event Threads/together=2 -> ns/op, against: on one topic, unit: /s, at_least: 1.9}
      - {what: "memory for a record, without its payload", ours: event Retained/publish -> B/record, unit: B, at_most: 28}

  # In Go, and in memory unless the row says otherwise. Watermill uses gochannel with a buffer.
  - name: others
    group: core
    rounds: 3
    rows:
      - {what: "message broker: publish, poll and ack", ours: message Work -> ns/op, peer: peers WatermillWork -> ns/op, against: watermill, unit: /s}
      - {what: "pub-sub: publish to a file without sync, after 30,000 redeliveries", ours: pubsub PublishToFile/redelivered=30000 -> ns/op, peer: pubsub PublishToFile/redelivered=0 -> ns/op, against: before them, at_most: 1.5}

  # The CPU time for one delivery; see experiment/fanout.go. The targets of Python's pool and of 1 × 1 are only aims.
  - name: pubsub
    page: broker/docs/performance.md
    group: specified
    rows:
      - {what: "Go, drain, 10 × 100", ours: fanout go drain 10 100 -> cpu, peer: fanout go plain 10 100 -> cpu, against: a plain broker, at_most: 1.3}
      - {what: "Go, lanes, 10 × 100", ours: fanout go lanes 10 100 -> cpu, peer: fanout go watermill 10 100 -> cpu, against: Watermill}
      - {what: "C++, drain, 10 × 100", ours: fanout cpp drain 10 100 -> cpu, peer: fanout cpp signals2 10 100 -> cpu, against: boost.signals2, at_most: 5}
      - {what: "Python, drain, 10 × 100", ours: fanout python drain 10 100 -> cpu, peer: fanout python pyee 10 100 -> cpu, against: pyee, at_most: 1.3}
      - {what: "Python, ctypes, drain, 10 × 100", ours: fanout ctypes drain 10 100 -> cpu, peer: fanout python pyee 10 100 -> cpu, against: pyee, at_most: 10}
      - {what: "Python, lanes, 10 × 100", ours: fanout python lanes 10 100 -> cpu, peer: fanout python plain 10 100 -> cpu, against: queue.Queue, at_most: 0.6}
      - {what: "Python, pool, 10 × 100", ours: fanout python pool 10 100 -> cpu, peer: fanout python plain 10 100 -> cpu, against: queue.Queue, at_most: 1.5}
      - {what: "Python, drain, 1 × 1", ours: fanout python drain 1 1 -> cpu, peer: fanout python pyee 1 1 -> cpu, against: pyee, at_most: 1.5,
         reason: "The work in Go alone takes as long as pyee, and five calls into Go half as long."}
      - {what: "Python, lanes, 1,000 × 1", ours: fanout python lanes 1000 1 -> cpu, peer: fanout python plain 1000 1 -> cpu, against: queue.Queue, at_most: 1}

  # Further rows, which the page leaves out.
  - name: more-pubsub
    group: core
    rows:
      - {what: "Go, pool, 10 × 100", ours: fanout go pool 10 100 -> cpu, peer: fanout go watermill 10 100 -> cpu, against: Watermill}
      - {what: "Python, ctypes, lanes, 10 × 100", ours: fanout ctypes lanes 10 100 -> cpu, peer: fanout python plain 10 100 -> cpu, against: queue.Queue, at_most: 1.7}
      - {what: "Python, drain, 1 × 1, beside 3,000 idle topics", ours: fanout python drain+3000 1 1 -> cpu, peer: fanout python drain+300 1 1 -> cpu, against: beside 300, at_most: 2}
      - {what: "Python, ctypes, lanes, 1,000 × 1", ours: fanout ctypes lanes 1000 1 -> cpu, peer: fanout python plain 1000 1 -> cpu, against: queue.Queue, at_most: 1}

  # N+N means N processes that send and N that serve, with one topic and one thread each, in order of keys. Together
  # they send 1,000 records a second, with random ones of 1,000 keys. After a warm-up, the CPU time of all processes
  # counts, including Redis's server. The rate counts until the last record is handled, so it stays a little below the
  # asked one. Redis gets an XADD, an XREADGROUP and an XACK for each record. experiment/crowd.go describes the queues.
  #
  # strace counts syncs and wake-ups, in runs of their own. A wake-up is a FUTEX_WAIT or FUTEX_WAIT_BITSET that lacks
  # the private flag and returns 0; only the lock file has such futexes. Waits with a limit below 10 ms do not count,
  # because they are for the write lock. For wake-ups, 16+16 processes send only 50 records a second, so that each
  # record finds the workers asleep. Both counts are from Python.
  #
  # The sync is off, so that the disk does not hide what the processes cost each other.
  # The rows "full speed" use the workload of the table processes.
  - name: sharing
    group: processes
    rows:
      - {what: "Python, 16+16: CPU", ours: processes python file+bykey+nosync 16 -> cpu, peer: processes python redis+nosync 16 -> cpu, against: Redis, at_most: 1.2}
      - {what: "Python, 16+16: rate", ours: processes python file+bykey+nosync 16 -> time, peer: processes python file+bykey+nosync 16 -> ideal, against: the asked rate, unit: /s, at_least: 0.97}
      - {what: "Python, 32+32: CPU", ours: processes python file+bykey+nosync 32 -> cpu, peer: processes python redis+nosync 32 -> cpu, against: Redis, at_most: 1.5}
      - {what: "Python, 32+32: rate", ours: processes python file+bykey+nosync 32 -> time, peer: processes python file+bykey+nosync 32 -> ideal, against: the asked rate, unit: /s, at_least: 0.97}
      - {what: "Go, 16+16: CPU", ours: processes go file+bykey+nosync 16 -> cpu, peer: processes go redis+nosync 16 -> cpu, against: Redis, at_most: 1.2}
      - {what: "Go, 16+16: rate", ours: processes go file+bykey+nosync 16 -> time, peer: processes go file+bykey+nosync 16 -> ideal, against: the asked rate, unit: /s, at_least: 0.97}
      - {what: "Go, 32+32: CPU", ours: processes go file+bykey+nosync 32 -> cpu, peer: processes go redis+nosync 32 -> cpu, against: Redis, at_most: 1.5}
      - {what: "Go, 32+32: rate", ours: processes go file+bykey+nosync 32 -> time, peer: processes go file+bykey+nosync 32 -> ideal, against: the asked rate, unit: /s, at_least: 0.97}
      - {what: "wake-ups for a record, by partition, 1 topic", ours: wake-ups python file+nosync 16 -> wake-ups, unit: count, at_most: 1.5}
      - {what: "wake-ups for a record, by partition, 16 topics", ours: wake-ups python file+topics+nosync 16 -> wake-ups, unit: count, at_most: 1.5}
      - {what: "syncs a second, 4+4", ours: sync-rate python file+bykey+nosync 4 -> syncs, unit: count, at_most: 4}
      - {what: "syncs a second, 32+32", ours: sync-rate python file+bykey+nosync 32 -> syncs, unit: count, at_most: 4}
      - {what: "full speed, 4 processes", ours: work file 4 -> time, peer: work file 1 -> time, against: 1 process, unit: /s, at_least: 0.55}
      - {what: "full speed, 16 processes", ours: work file 16 -> time, peer: work file 1 -> time, against: 1 process, unit: /s, at_least: 0.25}

  # The same load with the default sync.
  - name: process-counts
    group: disk
    rounds: 3
    columns:
      - {title: 1 + 1, side: "processes {} 1 -> cpu"}
      - {title: 4 + 4, side: "processes {} 4 -> cpu"}
      - {title: 16 + 16, side: "processes {} 16 -> cpu"}
      - {title: 32 + 32, side: "processes {} 32 -> cpu"}
    rows:
      - {what: "**Go, file**", ours: go file+bykey}
      - {what: "Go: Redis", ours: go redis}
      - {what: "**Python, file**", ours: python file+bykey}
      - {what: "Python: Redis", ours: python redis}

  # The share of one core that 32 idle worker processes take together. broker/docs/file.md calls it almost nothing.
  - name: idle
    group: processes
    rounds: 3
    columns:
      - {title: file, side: "idle {} file+bykey 32 -> cpu", unit: "%"}
      - {title: Redis, side: "idle {} redis 32 -> cpu", unit: "%"}
    rows:
      - {what: Go, ours: go}
      - {what: Python, ours: python}

  # Each Go process repeats publish, poll and ack with its own topic in one file. Every call waits for the disk.
  - name: processes
    group: files
    rounds: 3
    rows:
      # Two for the calls, and two more each second for the header of the file.
      - {what: "syncs for a record, 1 process", ours: syncs synced 1 -> syncs, unit: count, at_most: 2.01}
      - {what: "syncs for a record, 8 processes", ours: syncs synced 8 -> syncs, unit: count, at_most: 1.2}

  # A Go process publishes records to 64 partitions, 256 in a call. Then another takes 64 in a call.
  # Extra memory is the peak of resident memory, minus the peak with an empty file. The sync is off, also in the
  # tables from here to delayed.
  - name: backlog
    group: files
    rounds: 1
    rows:
      - {what: memory to open a million records, ours: backlog 1000000 -> reader-peak, unit: MB, at_most: 26}
      - {what: "ten million: extra memory of the publisher", ours: backlog 10000000 -> publisher-more, unit: MB, at_most: 40}
      - {what: "ten million: extra memory of the worker", ours: backlog 10000000 -> worker-more, unit: MB, at_most: 40}

  - name: backlog-size
    page: broker/docs/performance.md
    group: files
    rounds: 1
    columns:
      - {title: size of the file, side: "{}-file", unit: MB}
      - {title: extra memory, side: "{}-more", unit: MB}
      - {title: longest call, side: "{}-longest", unit: ms}
    rows:
      - {what: ten million waiting records, ours: backlog 10000000 -> publisher}
      - {what: ten million ids of handled records, ours: ids 10000000 -> filler}
      - {what: ten million records in a history, ours: history 10000000 -> keeper}

  # Python lists 100 dead letters of 1 MB. The figure is the extra memory at the peak, divided by these 100 MB.
  - name: failures
    group: files
    rounds: 1
    rows:
      - {what: "memory of `failures`, in memory", ours: failures memory 100 -> memory, unit: count, at_most: 2.5}
      - {what: "memory of `failures`, in a file", ours: failures file 100 -> memory, unit: count, at_most: 2.5}

  # The first rows send to a service. In the others, the records are handled, and a file only remembers their ids.
  - name: ids
    group: files
    rounds: 3
    rows:
      - {what: "Go, CPU with ids, in memory", ours: serve go memory+ids 3 -> cpu, peer: serve go memory 3 -> cpu, against: without ids, at_most: 1.5,
         reason: "A new id misses the cache once, and the workers spin for the topic's lock meanwhile. The hash and the clock add to that."}
      - {what: "Go, CPU with ids, in a file", ours: serve go file+ids+nosync 3 -> cpu, peer: serve go file+nosync 3 -> cpu, against: without ids, at_most: 1.5}
      - {what: "a million ids: extra memory of their sender", ours: ids 1000000 -> filler-more, unit: MB, at_most: 40}
      - {what: "a million ids: extra memory of a later sender", ours: ids 1000000 -> sender-more, unit: MB, at_most: 40}
      - {what: "a million ids: time to open", ours: ids 1000000 -> open, peer: ids 1000000 -> open-empty, against: an empty file, at_most: 2}

  # A service handles the records, and the history drops one for each that enters.
  - name: retain
    group: files
    rounds: 3
    rows:
      - {what: "Go, CPU with a history, in memory", ours: serve go memory+retain 3 -> cpu, peer: serve go memory 3 -> cpu, against: without it, at_most: 1.5}
      - {what: "Go, CPU with a history, in a file", ours: serve go file+retain+nosync 3 -> cpu, peer: serve go file+nosync 3 -> cpu, against: without it, at_most: 1.5}

  # A Go process sends and handles records in 64 partitions of a file, which keeps them. A later process sends and
  # handles more, seeks to random times, and replays. In the last rows, six times the limit passes through a history.
  - name: history
    group: files
    rounds: 1
    rows:
      - {what: "ten million kept: extra memory of their sender", ours: history 10000000 -> keeper-more, unit: MB, at_most: 40}
      - {what: "ten million kept: extra memory of a later process", ours: history 10000000 -> visitor-more, unit: MB, at_most: 40}
      - {what: "ten million kept: CPU of a seek by time, 6 partitions", ours: search 6 10000000 -> seek, peer: search 6 1000000 -> seek, against: a million, at_most: 2}
      - {what: "ten million kept: CPU of a seek by time", ours: search 64 10000000 -> seek, peer: search 64 1000000 -> seek, against: a million, at_most: 2,
         reason: "Both read one block of each partition. With 64 partitions, the blocks of the smaller file are shorter."}
      - {what: "a limit of 156 MB: size of the history", ours: trimmed 1000000 -> kept, peer: trimmed 1000000 -> limit, against: the limit, unit: MB, at_least: 0.95}
      - {what: "a limit of 156 MB: largest size of the file", ours: trimmed 1000000 -> late, peer: trimmed 1000000 -> limit, against: the limit, unit: MB, at_most: 1.25}
      - {what: "a limit of 156 MB: the same", ours: trimmed 1000000 -> late, peer: trimmed 1000000 -> early, against: after half of the records, unit: MB, at_most: 1.05}

  # The groups are ordered by key. First, 100 workers handle 2,000 records with different keys, and a handler takes
  # 100 ms; the formula is workers ÷ handler time. Then 3 workers run handlers of 12 µs in memory, while a sender keeps
  # the partitions full with 10,000 keys. A bad record fails 5 times.
  - name: slow
    group: keys
    rounds: 1
    rows:
      - {what: "100 workers, Go, in memory", ours: slow memory -> time, peer: slow memory -> ideal, against: the formula, unit: /s, at_least: 0.9}
      - {what: "100 workers, Go, in a file", ours: slow file -> time, peer: slow file -> ideal, against: the formula, unit: /s, at_least: 0.9}
      - {what: "100 workers, aserve, in memory", ours: slow python/memory -> time, peer: slow python/memory -> ideal, against: the formula, unit: /s, at_least: 0.9}
      - {what: "100 workers, aserve, in a file", ours: slow python/file -> time, peer: slow python/file -> ideal, against: the formula, unit: /s, at_least: 0.9}
      - {what: "1.2 % fail, capacity 10,000", ours: failing 12 10000 -> time, peer: failing 0 10000 -> time, against: none fails, unit: /s, at_least: 0.6}
      - {what: "1.2 % fail, capacity 1,000", ours: failing 12 1000 -> time, peer: failing 0 1000 -> time, against: none fails, unit: /s}

  # A hot key has 500,000 records behind a failed one. The delayed records are a million, with random delays. Both are
  # in one partition, in which a Go process sends, takes and acknowledges other records one at a time. Then it takes
  # all waiting records, from a file after opening it again. Extra memory is how far this raises its resident peak.
  - name: waiting
    group: keys
    rounds: 1
    rows:
      - {what: "a hot key in memory: CPU for another record", ours: hot memory 500000 -> with, peer: hot memory 500000 -> without, against: without it, at_most: 3}
      - {what: "a hot key in a file: CPU for another record", ours: hot file 500000 -> with, peer: hot file 500000 -> without, against: without it, at_most: 3}
      - {what: "a hot key in a file: extra memory", ours: hot file 500000 -> more, unit: MB, at_most: 60}
      - {what: "delayed records in memory: CPU for another record", ours: delayed memory 1000000 -> with, peer: delayed memory 1000000 -> without, against: without them, at_most: 3}
      - {what: "delayed records in a file: CPU for another record", ours: delayed file 1000000 -> with, peer: delayed file 1000000 -> without, against: without them, at_most: 3}
      - {what: "delayed records in a file: extra memory", ours: delayed file 1000000 -> more, unit: MB, at_most: 60}

  - name: delayed
    group: keys
    rounds: 1
    columns:
      - {title: extra memory, side: "delayed {} 1000000 -> more", unit: MB}
      - {title: CPU for another record, side: "delayed {} 1000000 -> with"}
      - {title: the same without delayed records, side: "delayed {} 1000000 -> without"}
    rows:
      - {what: in memory, ours: memory}
      - {what: in a file, ours: file}

  # A service in Go gets one record at a time, beside idle things that it has nothing to do with. With +apart, these
  # are in a second connection. The sync is off.
  - name: beside
    group: files
    rounds: 3
    rows:
      - {what: "CPU for a record beside 250 idle services", ours: beside file services 250 -> cpu, peer: beside file services 25 -> cpu, against: beside 25, at_most: 1.5}
      - {what: "the same, in another connection", ours: beside file+apart services 250 -> cpu, peer: beside file+apart services 25 -> cpu, against: beside 25, at_most: 1.5}
      - {what: "CPU for a record beside 2,000 groups", ours: beside file groups 2000 -> cpu, peer: beside file groups 200 -> cpu, against: beside 200, at_most: 1.5}
      - {what: "CPU for a delivery to each of 2,000 groups", ours: groups file 2000 -> cpu, peer: groups file 200 -> cpu, against: of 200, at_most: 1.5}
      - {what: "CPU to start each of 400 services in one group", ours: beside file members 400 -> start, peer: beside file members 40 -> start, against: of 40, at_most: 2}
      - {what: "CPU to stop each of them", ours: beside file members 400 -> stop, peer: beside file members 40 -> stop, against: of 40, at_most: 2}

  - name: threads
    page: broker/docs/performance.md
    group: servers
    rounds: 3
    columns:
      - {title: 1 thread, side: "peers Cluster -> {}/workers=1", unit: /s}
      - {title: 16 threads, side: "peers Cluster -> {}/workers=16", unit: /s}
      - {title: 256 threads, side: "peers Cluster -> {}/workers=256", unit: /s}
    rows:
      - {what: "**Go**", ours: ours}
      - {what: "Go: JetStream", ours: jetstream}

  # The group size runs only if --only names it or one of its tables, because it needs 12 GB of disk. It has one server,
  # and records of 1 kB in 64 partitions; see experiment/replica.go.
  - name: large
    group: size
    rounds: 1
    rows:
      - {what: "5 GB: peak of the replica, sending", ours: replica cluster 5000000 -> send-peak, unit: MB, at_most: 250}
      - {what: "5 GB: peak of the replica, draining", ours: replica cluster 5000000 -> drain-peak, unit: MB, at_most: 250}
      - {what: "5 GB moved: peak of the replica, copy", ours: moved cluster 5000000 -> copy-peak, unit: MB, at_most: 250}
      - {what: "5 GB moved: peak of the replica, backup", ours: moved cluster 5000000 -> backup-peak, unit: MB, at_most: 250}
      - {what: "20 groups: bytes fetched for a byte delivered", ours: lagging cluster 500000 -> fetched, unit: count, at_most: 3}

  - name: stored
    page: broker/docs/performance.md
    group: size
    rounds: 1
    columns:
      - {title: rate, side: "{}-time", unit: /s}
      - {title: longest call, side: "{}-longest"}
      - {title: peak of the replica, side: "{}-peak", unit: MB}
      - {title: peak of the server, side: "{}-server", unit: MB}
    rows:
      - {what: sending 5 GB, ours: replica cluster 5000000 -> send}
      - {what: "1 group drains 5 GB", ours: replica cluster 5000000 -> drain}
      - {what: "20 groups lag in 500 MB", ours: lagging cluster 500000 -> lag}
      - {what: "the same with `GOGC=25`", ours: lagging cluster+gogc 500000 -> lag}

  - name: replica
    page: ci/suites/bench/README.md
    group: size
    rounds: 1
    columns:
      - {title: size of the streams, side: "replica {} -> stored", unit: MB}
      - {title: start of a new replica, side: "replica {} -> start-time"}
      - {title: its peak, side: "replica {} -> start-peak", unit: MB}
    rows:
      - {what: 5 GB, ours: cluster 5000000}

  - name: moved
    page: ci/suites/bench/README.md
    group: size
    rounds: 1
    columns:
      - {title: time for 5 GB, side: "moved cluster 5000000 -> {}-time"}
      - {title: peak of the replica, side: "moved cluster 5000000 -> {}-peak", unit: MB}
      - {title: peak of the command, side: "moved cluster 5000000 -> {}-command", unit: MB}
    rows:
      - {what: "`copy` from a file", ours: copy}
      - {what: "`backup`", ours: backup}
