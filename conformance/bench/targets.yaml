# The benchmarks of ci/bench. A side is a program and the name of a benchmark in it, see
# compare/side.go. The two sides of a ratio run one after the other, each in its own
# process.
#
# at_most is the largest ratio of the times. at_least is the smallest ratio of the rates.
# Without a peer, the target is for the number itself, in its unit. With a rate, the table
# shows amounts per second. The reason says why a target is missed. The README shows
# only rows with readme, which is the text of their first column there. A row with once is
# slow, so only the first round measures it.
#
# W is the unit of work: publish a payload of 100 bytes, poll it in one group, ack it.
groups:
  - name: go
    title: Go
    rows:
      - {what: W with plain calls, ours: event Work/plain, peer: event Work/simple, against: "hand-written broker (mutex, maps)", at_most: 0.5, reason: "The allocation in Poll takes a fifth of the time, and looking up five names takes another fifth."}
      - {what: W with AppendPoll, ours: event Work/append, peer: event Work/simple, against: "hand-written broker (mutex, maps)", at_most: 0.4, reason: "Looking up five names takes half of the time. Handles avoid that."}
      - {what: W with handles, ours: event Work/handles, peer: event Work/simple, against: "hand-written broker (mutex, maps)", at_most: 0.22}
      - {what: W with handles, ours: event Work/handles, peer: event Mutex, against: locking and unlocking a mutex, at_most: 4, reason: "W locks the topic three times, so the target leaves only 5 ns for everything else."}
      - {what: W with Next, ours: event Work/next, peer: event Work/simple, against: "hand-written broker (mutex, maps)"}
      - {what: W in batches of 64, ours: event Work/batches, peer: event Work/simple, against: "hand-written broker (mutex, maps)"}
      - {what: ack with 128 groups, ours: event Ack/groups=128, peer: event Ack/groups=1, against: ack with 1 group, at_most: 1.1}
      - {what: empty poll of 64 partitions, ours: event EmptyPoll/partitions=64, peer: event EmptyPoll/partitions=1, against: empty poll of 1 partition, at_most: 1.1}
      - {what: two threads on two topics, ours: event Threads/apart=2, peer: event Threads/together=2, against: two threads on one topic, at_least: 1.9}
      - {what: "memory per record, without payload", ours: event Retained/publish, unit: B/record, at_most: 28}
  - name: peers
    title: Go, against others
    rows:
      - {what: W with handles, ours: event Work/handles, peer: peers WatermillWork, against: watermill's gochannel, at_most: 0.03}
      - {what: W with handles, readme: Go, ours: event Work/handles, peer: event Channel, against: a Go channel}
      - {what: W with handles, ours: event Work/handles, peer: peers NATS/single, against: "NATS JetStream (embedded, in memory)"}
      - {what: W in batches of 64, ours: event Work/batches, peer: peers NATS/pipelined, against: "NATS JetStream, batches of 64"}
      - {what: W with handles, ours: event Work/handles, peer: peers Redis/single, against: Redis Streams (Unix socket)}
      - {what: W in batches of 64, ours: event Work/batches, peer: peers Redis/pipelined, against: "Redis Streams, pipelines of 64"}
  - name: cpp
    title: C++ and C
    rows:
      - {what: W with plain calls, ours: cpp work_plain, peer: cpp work_simple, against: "hand-written broker (deque, unordered_map)", at_most: 1.2, reason: "Three empty calls into Go already take 0.7 of the time of the hand-written broker. W also looks up five names, and each poll allocates twice."}
      - {what: W with handles, readme: C++, ours: cpp work_handles, peer: cpp work_simple, against: "hand-written broker (deque, unordered_map)"}
      - {what: W with next, ours: cpp work_next, peer: cpp work_simple, against: "hand-written broker (deque, unordered_map)", at_most: 1.5, reason: "Two empty calls into Go already take 0.6 of the time of the hand-written broker. next also reads the clock, and its result allocates three times."}
      - {what: W in batches of 64, ours: cpp batches, peer: cpp batch_simple, against: "hand-written broker (deque, unordered_map)", at_most: 0.5, reason: "Each payload is copied four times, and only twice in the hand-written broker."}
      - {what: W in batches of 64, ours: cpp batches, peer: cpp batch_simple_singly, against: "the same, polling one at a time"}
      - {what: "publish from C", ours: cpp publish_plain, peer: cpp publish_empty, against: an empty call into Go, at_most: 1.8, reason: "Locking the topic takes 20 ns, and checking and copying the payload takes 36 ns."}
      - {what: "publish with a handle, from C", ours: cpp publish_handle, peer: cpp publish_empty, against: an empty call into Go}
  - name: python
    title: Python
    rows:
      - {what: "ctypes, W with handles", ours: python handles, peer: python handwritten, against: "hand-written broker (dict, list, Lock)", at_most: 0.75}
      - {what: "ctypes, W with handles", ours: python handles, peer: python remembering, against: "the same, checking each name once"}
      - {what: "ctypes, W with plain calls", ours: python names, peer: python handwritten, against: "hand-written broker (dict, list, Lock)"}
      - {what: "ctypes, W with next", ours: python next, peer: python handwritten, against: "hand-written broker (dict, list, Lock)"}
      - {what: "ctypes, W in batches of 64", ours: python batches, peer: python handwritten, against: "hand-written broker (dict, list, Lock)"}
      - {what: "ctypes, polling 64 records, per record", ours: python polled, peer: python structures, against: struct arrays, at_most: 0.6}
      - {what: "accelerator, W with handles", readme: "Python, accelerator", ours: python-c handles, peer: python handwritten, against: "hand-written broker (dict, list, Lock)", at_most: 0.16, reason: "Most of the time is spent in the interpreter. Called from C, W takes 0.4 of this time."}
      - {what: "accelerator, W with handles", ours: python-c handles, peer: python remembering, against: "the same, checking each name once"}
      - {what: "accelerator, W with plain calls", ours: python-c names, peer: python handwritten, against: "hand-written broker (dict, list, Lock)"}
      - {what: "accelerator, W with next", ours: python-c next, peer: python handwritten, against: "hand-written broker (dict, list, Lock)", at_most: 0.12, reason: "Two thirds of the time are spent in the interpreter, most of it to make the record and the result."}
      - {what: "accelerator, W in batches of 64", ours: python-c batches, peer: python handwritten, against: "hand-written broker (dict, list, Lock)"}
      - {what: "accelerator, polling 64 records, per record", ours: python-c polled, peer: python structures, against: struct arrays}
      - {what: "accelerator, message broker, W", ours: python-c messages, peer: python messages, against: ctypes}
  - name: java
    title: Java
    rows:
      - {what: W with plain calls, ours: java names, peer: java handwritten, against: "hand-written broker (HashMap, synchronized)"}
      - {what: W with handles, ours: java handles, peer: java handwritten, against: "hand-written broker (HashMap, synchronized)"}
      - {what: W with handles, ours: java handles, peer: java queue, against: "ArrayBlockingQueue"}
      - {what: W with next, ours: java next, peer: java handwritten, against: "hand-written broker (HashMap, synchronized)"}
      - {what: W in a consume loop, ours: java consume, peer: java handwritten, against: "hand-written broker (HashMap, synchronized)"}
      - {what: W in batches of 64, ours: java batches, peer: java handwritten-batches, against: "hand-written broker (HashMap, synchronized)"}
  - name: systems
    title: Other systems
    rows:
      - {what: "message broker, W", ours: message Work, peer: peers WatermillWork, against: watermill's gochannel}
      - {what: "pub-sub, synchronous, 10 subscribers", ours: pubsub FanOut/synchronous/subscribers=10, peer: peers WatermillFanOut/subscribers=10, against: watermill's gochannel, rate: deliveries}
      - {what: "pub-sub, lanes, 10 subscribers", ours: pubsub FanOut/lanes/subscribers=10, peer: peers WatermillFanOut/subscribers=10, against: watermill's gochannel, rate: deliveries}
      - {what: "pub-sub, pool, 10 subscribers", ours: pubsub FanOut/pool/subscribers=10, peer: peers WatermillFanOut/subscribers=10, against: watermill's gochannel, rate: deliveries}
      - {what: "pub-sub, publish to a file", ours: pubsub PublishToFile/redelivered=30000, peer: pubsub PublishToFile/redelivered=0, against: "the same, before 30,000 dead letters were redelivered", at_most: 1.5}
      - {what: "pub-sub, lanes, 10 subscribers", ours: pubsub FanOut/lanes/subscribers=10, peer: pubsub Channels/subscribers=10, against: 10 Go channels, rate: deliveries}
      - {what: "assigning 1,000 partitions to 1,000 members", ours: peers Assign/ours, peer: peers Assign/franz-go, against: franz-go's balancer}
  - name: cluster # one process measures all sides, on the same servers
    title: Cluster of three servers
    rows:
      - {what: "1 worker", ours: cluster ours/workers=1, peer: cluster jetstream/workers=1, against: JetStream consumer, rate: W}
      - {what: "1 worker", ours: cluster ours/workers=1, peer: cluster redis/workers=1, against: Redis Streams, rate: W}
      - {what: "16 workers", ours: cluster ours/workers=16, peer: cluster jetstream/workers=16, against: JetStream consumer, rate: W}
      - {what: "16 workers", ours: cluster ours/workers=16, peer: cluster redis/workers=16, against: Redis Streams, rate: W}
      - {what: "256 workers", ours: cluster ours/workers=256, peer: cluster jetstream/workers=256, against: JetStream consumer, rate: W}
      - {what: "256 workers", ours: cluster ours/workers=256, peer: cluster redis/workers=256, against: Redis Streams, rate: W}
      - {what: "1 worker, synced", ours: cluster synced/ours/workers=1, peer: cluster synced/jetstream/workers=1, against: JetStream consumer, rate: W}
      - {what: "1 worker, synced", ours: cluster synced/ours/workers=1, peer: cluster synced/redis/workers=1, against: Redis Streams, rate: W}
      - {what: "16 workers, synced", ours: cluster synced/ours/workers=16, peer: cluster synced/jetstream/workers=16, against: JetStream consumer, rate: W}
      - {what: "16 workers, synced", ours: cluster synced/ours/workers=16, peer: cluster synced/redis/workers=16, against: Redis Streams, rate: W}
      - {what: "256 workers, synced", ours: cluster synced/ours/workers=256, peer: cluster synced/jetstream/workers=256, against: JetStream consumer, rate: W}
      - {what: "256 workers, synced", ours: cluster synced/ours/workers=256, peer: cluster synced/redis/workers=256, against: Redis Streams, rate: W}
      - {what: 256 workers in 64 processes, ours: cluster ours/processes=64, peer: cluster ours/workers=256, against: in 1 process, rate: W, at_most: 6}
  - name: file # file/main.go lists the experiments
    title: In a file
    rows:
      - {what: "Go, CPU for W, 1 process", ours: file work ours 1 -> cpu, peer: file work goqite 1 -> cpu, against: goqite, at_most: 0.15}
      - {what: "Go, CPU for W, 1 process", ours: file work ours 1 -> cpu, peer: file work table 1 -> cpu, against: a bare SQLite table, at_most: 0.6}
      - {what: "Go, CPU for W, 1 process", ours: file work ours 1 -> cpu, peer: file work goqite-cached 1 -> cpu, against: goqite with a statement cache}
      - {what: "Go, CPU for W, 4 processes", ours: file work ours 4 -> cpu, peer: file work goqite 4 -> cpu, against: goqite, at_most: 0.15}
      - {what: "Go, CPU for W, 4 processes", ours: file work ours 4 -> cpu, peer: file work table 4 -> cpu, against: a bare SQLite table, at_most: 0.6}
      - {what: "Go, 4 processes", ours: file work ours 4 -> time, peer: file work table 4 -> time, against: a bare SQLite table, rate: W}
      - {what: "Go, 1 process, synced", ours: file work ours+sync 1 -> time, peer: file work table+sync 1 -> time, against: a bare SQLite table, rate: W}
      - {what: "Go, 4 processes, synced", ours: file work ours+sync 4 -> time, peer: file work table+sync 4 -> time, against: a bare SQLite table, rate: W, at_most: 0.5}
      # Two for the calls, and two more each second for the header of the file.
      - {what: "syncs for W, 1 process, synced", ours: file syncs ours+sync 1 -> syncs, unit: syncs, at_most: 2.01}
      - {what: "syncs for W, 8 processes, synced", ours: file syncs ours+sync 8 -> syncs, unit: syncs, at_most: 1.2}
      - {what: "Python, CPU for W, 1 process", ours: file work python/ours 1 -> cpu, peer: file work python/litequeue 1 -> cpu, against: litequeue, at_most: 0.4}
      - {what: "Python, CPU for W, 1 process", ours: file work python/ours 1 -> cpu, peer: file work python/huey 1 -> cpu, against: "huey's storage, without an ack", at_most: 0.75}
      - {what: "Python, CPU for W, 1 process", ours: file work python/ours 1 -> cpu, peer: file work python/honker 1 -> cpu, against: honker}
      - {what: "Python, CPU for W, 4 processes", ours: file work python/ours 4 -> cpu, peer: file work python/litequeue 4 -> cpu, against: litequeue, at_most: 0.7}
      - {what: "Python, longest W, 4 processes", ours: file work python/ours 4 -> longest, peer: file work python/litequeue 4 -> longest, against: litequeue, at_most: 0.25}
      - {what: "Python, waking a worker in another process", ours: file wake python/ours -> wake, peer: file wake python/honker -> wake, against: honker, at_most: 0.75}
      - {what: "Python, CPU of an idle worker", ours: file wake python/ours -> idle, peer: file wake python/honker -> idle, against: honker, unit: "%", at_most: 0.2}
      - {what: memory to open a million records, ours: file backlog 1000000 -> reader-peak, peer: file replica 1000000 -> peak, against: a replica of a cluster, unit: MB, at_most: 0.1, once: true}
      - {what: "a million records, extra memory of the publisher", ours: file backlog 1000000 -> publisher-more, unit: MB, at_most: 40, once: true}
      - {what: "a million records, extra memory of the worker", ours: file backlog 1000000 -> worker-more, unit: MB, at_most: 40, once: true}
      - {what: "a million records, size of the file", ours: file backlog 1000000 -> publisher-file, unit: MB, once: true}
      - {what: "a million records, size after draining and closing", ours: file backlog 1000000 -> worker-file, unit: MB, once: true}
      - {what: "a million records, longest call while publishing", ours: file backlog 1000000 -> publisher-longest, unit: ms, once: true}
      - {what: "a million records, longest call while draining", ours: file backlog 1000000 -> worker-longest, unit: ms, once: true}
      - {what: "ten million records, extra memory of the publisher", ours: file backlog 10000000 -> publisher-more, unit: MB, at_most: 40, once: true}
      - {what: "ten million records, extra memory of the worker", ours: file backlog 10000000 -> worker-more, unit: MB, at_most: 40, once: true}
      - {what: "ten million records, size of the file", ours: file backlog 10000000 -> publisher-file, unit: MB, once: true}
      - {what: "ten million records, size after draining and closing", ours: file backlog 10000000 -> worker-file, unit: MB, once: true}
      - {what: "ten million records, longest call while publishing", ours: file backlog 10000000 -> publisher-longest, unit: ms, once: true}
      - {what: "ten million records, longest call while draining", ours: file backlog 10000000 -> worker-longest, unit: ms, once: true}
  - name: keys # file/keys.go and file/waiting.go have the experiments
    title: Order by key, and delayed records
    rows:
      - {what: "100 workers, handlers of 100 ms, Go, in memory", ours: file slow memory -> time, peer: file slow memory -> ideal, against: the ideal, rate: records, at_least: 0.9, once: true}
      - {what: "100 workers, handlers of 100 ms, Go, in a file", ours: file slow file -> time, peer: file slow file -> ideal, against: the ideal, rate: records, at_least: 0.9, once: true}
      - {what: "100 workers, handlers of 100 ms, Python's aserve, in memory", ours: file slow python/memory -> time, peer: file slow python/memory -> ideal, against: the ideal, rate: records, at_least: 0.9, once: true}
      - {what: "100 workers, handlers of 100 ms, Python's aserve, in a file", ours: file slow python/file -> time, peer: file slow python/file -> ideal, against: the ideal, rate: records, at_least: 0.9, once: true}
      - {what: "3 workers, 1.2 % of the records fail, capacity 1,000", ours: file failing 12 1000 -> time, peer: file failing 0 1000 -> time, against: no record fails, rate: records, at_least: 0.6, reason: "The records behind the failing ones fill the capacity, which limits the rate to about 55,000 a second.", once: true}
      - {what: "3 workers, 1.2 % of the records fail, capacity 10,000", ours: file failing 12 10000 -> time, peer: file failing 0 10000 -> time, against: no record fails, rate: records, at_least: 0.6, once: true}
      - {what: "behind a hot key, in memory, CPU for a record", ours: file hot memory 500000 -> with, peer: file hot memory 500000 -> without, against: without the key, at_most: 3, once: true}
      - {what: "behind a hot key, in memory, extra memory", ours: file hot memory 500000 -> more, unit: MB, once: true}
      - {what: "behind a hot key, in memory, longest call", ours: file hot memory 500000 -> longest, unit: ms, once: true}
      - {what: "behind a hot key, in a file, CPU for a record", ours: file hot file 500000 -> with, peer: file hot file 500000 -> without, against: without the key, at_most: 3, once: true}
      - {what: "behind a hot key, in a file, extra memory", ours: file hot file 500000 -> more, unit: MB, at_most: 60, once: true}
      - {what: "behind a hot key, in a file, longest call", ours: file hot file 500000 -> longest, unit: ms, once: true}
      - {what: "beside delayed records, in memory, CPU for a record", ours: file delayed memory 1000000 -> with, peer: file delayed memory 1000000 -> without, against: without them, at_most: 3, once: true}
      - {what: "beside delayed records, in memory, extra memory", ours: file delayed memory 1000000 -> more, unit: MB, once: true}
      - {what: "beside delayed records, in memory, longest call", ours: file delayed memory 1000000 -> longest, unit: ms, once: true}
      - {what: "beside delayed records, in a file, CPU for a record", ours: file delayed file 1000000 -> with, peer: file delayed file 1000000 -> without, against: without them, at_most: 3, once: true}
      - {what: "beside delayed records, in a file, extra memory", ours: file delayed file 1000000 -> more, unit: MB, at_most: 60, once: true}
      - {what: "beside delayed records, in a file, longest call", ours: file delayed file 1000000 -> longest, unit: ms, once: true}
  - name: corpus # surfaces with handles run fewer cases
    title: Running the cases
    rows:
      - {what: C, ours: corpus c, peer: corpus go, against: Go, rate: cases}
      - {what: C++, ours: corpus cpp, peer: corpus go, against: Go, rate: cases}
      - {what: "Python, ctypes", ours: corpus python, peer: corpus go, against: Go, rate: cases}

# The time of W as a number grows, compared with its time at the first point.
growth:
  - {what: partitions, side: event Growth/partitions, points: [1, 2, 4, 8, 16, 32, 64]}
  - {what: groups, side: event Growth/groups, points: [1, 2, 4, 8, 16, 32, 64, 128]}
  - {what: members, side: event Growth/members, points: [1, 2, 4, 8, 16, 32, 64]}
  - {what: capacity, side: event Growth/capacity, points: [1, 10, 100, 1000]}
  - {what: topics, side: event Growth/topics, points: [1, 2, 4, 8, 16, 32]}
  - {what: "threads, one topic", side: event Threads/together, points: [1, 2, 4, 8]}
  - {what: "threads, one topic each", side: event Threads/apart, points: [1, 2, 4, 8]}
