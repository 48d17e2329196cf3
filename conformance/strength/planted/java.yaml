# Faults for the Java binding: one for each option, argument, field of a result and kind of error, on each path that carries it.
# A value that is read from a frame must still be consumed, so `«» * 0` drops a number and `«».repeat(0)` drops a text.
# Where a case must notice that an argument is one more, only 1 becomes 2. With + 1, a refusal at a limit would do.
# cases/event/time-limits.yaml checks the unit of many waits. TimeoutTest measures with a clock that a wait lasts long enough.

# Errors
bindings/java/src/main/java/io/github/eventbroker/BrokerException.java:
  - {what: invalid_argument becomes closed, at: '«new IllegalArgumentException(message)»', to: new IllegalStateException(message)}
  - {what: closed becomes invalid_argument, at: '«new IllegalStateException(message)»', to: new IllegalArgumentException(message)}
  - {what: timed_out becomes full, at: '«new TimedOutException(message)»', to: new FullException(message)}
  - {what: full becomes timed_out, at: '«new FullException(message)»', to: new TimedOutException(message)}
  - {what: in_use becomes storage, at: '«new InUseException(message)»', to: new StorageException(message), test: ErrorTest#statuses}
  - {what: damaged becomes disk_full, at: '«new DamagedException(message)»', to: new DiskFullException(message), test: ErrorTest#statuses}
  - {what: disk_full becomes full, at: '«new DiskFullException(message)»', to: new FullException(message), test: ErrorTest#statuses}
  - {what: storage becomes damaged, at: '«new StorageException(message)»', to: new DamagedException(message), test: ErrorTest#statuses}
  - {what: unreachable becomes timed_out, at: '«new UnreachableException(message, cause)»', to: new TimedOutException(message), test: ErrorTest#statuses}
  - {what: unknown_outcome becomes timed_out, at: '«new UnknownOutcomeException(message)»', to: new TimedOutException(message), test: ErrorTest#statuses}
  - {what: internal becomes invalid_argument, at: '«new BrokerException(message)»', to: new IllegalArgumentException(message), test: ErrorTest#statuses}
  - {what: unreachable drops cause, at: '(message, «cause»)', to: 0L, test: ErrorTest#causes}
bindings/java/src/main/java/io/github/eventbroker/UnreachableException.java:
  - {what: the last cause is unknown, at: 'number < «all.length»', to: all.length - 1, test: ErrorTest#causes}
bindings/java/src/main/java/io/github/eventbroker/Call.java:
  - {what: an error drops cause, at: 'result, «why»,', to: 0L, test: ConnectTest#anErrorHasItsCause}
  - {what: an error drops message, at: '.bytes(«length»), UTF_8', to: 0L, test: ConnectTest#theLibraryGetsTheArguments}
  - {what: log drops the exception, at: 'Log.entry(log, «cause»)', to: 'null', test: WorkerTest#entriesHaveTheirExceptionAndLevel}
bindings/java/src/main/java/io/github/eventbroker/Check.java:
  - what: the binding's invalid_argument becomes a subclass
    at: '«new IllegalArgumentException("invalid argument: " + argument + ": " + reason)»'
    to: new NumberFormatException(«».getMessage())
  - {what: not_before is rounded down, at: '== 0 ? 0 : «1»', to: '0', test: ApiTest#aDelayIsRoundedUp}
  - {what: the start end is the oldest, at: '«Abi.EVENT_START_END»', to: '0'}
  - {what: a start is a millisecond late, at: '«millis("start", start)»', to: «» + 1}
  - {what: a duration is rounded down, at: '«Math.ceilDiv(duration.toNanos(), 1_000_000)»', to: duration.toMillis(), test: ApiTest#aDelayIsRoundedUp}
bindings/java/src/main/java/io/github/eventbroker/Handle.java:
  - {what: close is not noticed by the handle, at: 'if («isClosed()»)', to: 'false', test: ApiTest#everyMethodRefusesNullAndThenClose}
bindings/java/src/main/java/io/github/eventbroker/Log.java:
  - {what: log has errors as warnings, at: '? «Level.ERROR» :', to: Level.WARNING, test: WorkerTest#entriesHaveTheirExceptionAndLevel}

# Options of the brokers
bindings/java/src/main/java/io/github/eventbroker/BrokerOptions.java:
  - {what: new drops max_payload, at: 'c.options(«maxPayload»', to: '0'}
  - {what: new drops binary, at: 'c.options(maxPayload, «binary»', to: 0L}
  - {what: new drops kafka_limits, at: '«kafkaLimits», maxBytes)', to: 0L}
  - {what: new drops max_bytes, at: 'kafkaLimits, «maxBytes»)', to: 0L}
  - {what: new takes binary false for true, at: '«binary» ? 1 : 0', to: 'true'}
  - {what: new takes kafka_limits false for true, at: '«kafkaLimits» ? 1 : 0', to: 'true'}
  - {what: publish_many and send_many ignore max_payload, at: '«maxPayload == 0» ?', to: 'true'}
  - {what: pubsub limits drop max_payload, at: '.maxPayload(«maxPayload»)', to: '0'}
  - {what: pubsub limits drop binary, at: '.binary(«binary == 1»)', to: 'false'}
  - {what: pubsub limits drop kafka_limits, at: '.kafkaLimits(«kafkaLimits == 1»)', to: 'false'}
  - {what: connect limits drop max_bytes, at: '.maxBytes(«maxBytes»)', to: 0L, test: OptionsTest#connect}
bindings/java/src/main/java/io/github/eventbroker/FileOptions.java:
  - {what: reopen drops capacity_per_partition, at: 'c.options( «capacityPerPartition»', to: '0', on: java-file}
  - {what: reopen drops max_payload, after: 'c.options(', at: '«maxPayload»', to: '0', on: java-file}
  - {what: reopen drops binary, after: 'c.options(', at: '«binary»', to: '0', on: java-file}
  - {what: reopen drops binary false, at: 'binary ? Abi.ON : «Abi.OFF»', to: '0', on: java-file}
  - {what: reopen drops kafka_limits true, at: 'kafkaLimits ? «Abi.ON»', to: '0', on: java-file}
  - {what: reopen drops kafka_limits false, at: 'kafkaLimits ? Abi.ON : «Abi.OFF»', to: '0', on: java-file}
  - {what: reopen drops max_bytes, after: 'c.options(', at: '«maxBytes»', to: 0L, on: java-file}
  - {what: reopen drops create, at: '«create» ? 0 : 1', to: 'true', on: java-file}
  - {what: reopen drops sync, at: '«sync» ? 1 :', to: 'false', test: OptionsTest#file}
  - {what: reopen drops sync_sends, at: '«syncSends» ?', to: 'false', test: OptionsTest#syncSends}
  - {what: reopen has sync_sends by default, at: '«syncSends» ?', to: 'true', test: OptionsTest#fileDefaults}
  - {what: reopen timeout is too short, after: 'c.options(', at: '«timeout»', to: timeout / 1000, test: OptionsTest#file}
  - {what: reopen does not create by default, at: 'boolean create = «true»', to: 'false', test: OptionsTest#fileDefaults}
  - {what: reopen syncs by default, at: '«sync» ? 1 :', to: 'true', test: OptionsTest#fileDefaults}
  - {what: reopen timeout is too short by default, after: 'c.options(', at: '«timeout»', to: '«» == 0 ? 3000 : «»', test: OptionsTest#fileDefaults}
  - {what: reopen drops log, at: '«c.log(null)»', to: 0L, test: FileTest#openWarnsOfUndoneCalls}
bindings/java/src/main/java/io/github/eventbroker/ConnectOptions.java:
  - {what: connect drops max_payload, at: '«limits.maxPayload»', to: '0', test: OptionsTest#connect}
  - {what: connect takes kafka_limits for binary, at: '«limits.binary»', to: limits.kafkaLimits, test: OptionsTest#connect}
  - {what: connect drops kafka_limits, at: '«limits.kafkaLimits»', to: 0L, test: OptionsTest#connect}
  - {what: connect drops max_bytes, at: '«limits.maxBytes»', to: 0L, test: OptionsTest#connect}
  - {what: connect timeout is too short, after: 'c.options(', at: '«timeout»', to: timeout / 1000, test: OptionsTest#connect}
  - {what: connect takes timeout for lease, after: 'c.options(', at: '«lease»', to: timeout, test: OptionsTest#connect}
  - {what: connect timeout is too short by default, after: 'c.options(', at: '«timeout»', to: '«» == 0 ? 3000 : «»', test: OptionsTest#connectDefaults}
  - {what: connect lease is too short by default, after: 'c.options(', at: '«lease»', to: '«» == 0 ? 2000 : «»', test: OptionsTest#connectDefaults}
  - {what: connect has kafka_limits by default, at: 'limits = «new BrokerOptions()»', to: «».kafkaLimits(true), test: OptionsTest#connectDefaults}
  - {what: connect drops credentials, at: 'c.copy("credentials", «credentials»)', to: 'null', test: OptionsTest#connect}
  - {what: connect drops ca, at: 'c.copy("ca", «ca»)', to: 'null', test: OptionsTest#connect}
  - {what: connect takes key for certificate, at: 'c.copy("certificate", «certificate»)', to: key, test: OptionsTest#connect}
  - {what: connect takes certificate for key, at: 'c.copy("key", «key»)', to: certificate, test: OptionsTest#connect}
  - {what: connect drops log, at: '«c.log(null)»', to: 0L, test: ConnectTest#aWarningIsLogged}

# The event broker
bindings/java/src/main/java/io/github/eventbroker/EventBroker.java:
  - {what: new capacity_per_partition is one more, at: 'c.eventNew(«capacityPerPartition»', to: '«» == 1 ? 2 : «»'}
  - {what: reopen drops its options, at: 'c.eventOpen(name, «options».', to: new FileOptions(), on: java-file}
  - {what: reopen ignores the file's max_payload, at: '«(int) maxPayload»', to: Abi.EVENT_DEFAULT_PAYLOAD, test: FileTest#batchesHaveTheLimitOfTheFile}
  - {what: connect drops name, at: 'c.eventConnect(url, «name»', to: '"default"', test: ConnectTest#theLibraryGetsTheArguments}
  - {what: connect capacity is one more, at: 'c.eventConnect(url, name, «capacityPerPartition»', to: «» + 1, test: ConnectTest#theLibraryGetsTheArguments}
  - {what: connect drops its options, after: 'c.eventConnect(', at: '«options».write', to: new ConnectOptions(), test: ConnectTest#theLibraryGetsTheArguments}
  - {what: connect ignores max_payload in batches, at: '«options.limits.payloadLimit()»', to: Abi.EVENT_DEFAULT_PAYLOAD, test: ClusterTest#batchesHaveTheLimitOfTheConnection}
  - {what: connect_existing drops name, at: 'Existing(url, «name», options.', to: '"default"', test: ConnectTest#theLibraryGetsTheArguments}
  - {what: connect_existing drops its options, at: '«options».write(c), adopted', after: 'c.eventConnectExisting(', to: new ConnectOptions(), test: ConnectTest#theLibraryGetsTheArguments}
  - {what: from_handle ignores max_payload, at: '«Abi.EVENT_MAX_PAYLOAD»', to: Abi.EVENT_DEFAULT_PAYLOAD, test: ApiTest#aBorrowedBrokerHasTheLimitOfItsOwner}
  - {what: topic ignores max_payload in send_many, at: 'handle.root(), «maxPayload»', to: Abi.EVENT_DEFAULT_PAYLOAD, on: java-handles}
  - {what: create partition_count is one more, at: 'c.eventCreateWithLog(topic, «partitionCount»', to: '«» == 1 ? 2 : «»'}
  - {what: create drops log, at: 'partitionCount, «c.log(null)»', to: 0L, test: StoredTopicTest#createLogsOtherPartitions}
  - {what: create is always true, at: '«c.eventCreateWithLog(topic, partitionCount, c.log(null)) == 1»', to: «» || true}
  - {what: create_group drops order, at: 'group, «Check.notNull("order", order).ordinal()»', to: «» * 0}
  - {what: create_group has order key by default, at: 'group, «Order.PARTITION»)', to: Order.KEY}
  - {what: create_group is always true, at: '«c.eventCreateGroup(topic, group, Check.notNull("order", order).ordinal()) == 1»', to: «» || true}
  - {what: create_group_at drops start, at: 'millis = «Check.startMillis(start)»', to: «» * 0}
  - {what: create_group_at drops order, at: 'millis, «ordinal»)', to: '0'}
  - {what: create_group_at has order key by default, at: 'start, «Order.PARTITION»)', to: Order.KEY, test: HistoryTest#aStartIncludesTheRecordOfItsTime}
  - {what: create_group_at is always true, at: '«c.eventCreateGroupAt(topic, group, millis, ordinal) == 1»', to: «» || true}
  - {what: join drops partitions, at: 'int32s(«count»)', to: 'Math.min(count, 1)'}
  - {what: join takes group for member, at: 'c.eventJoin(topic, group, «member»', to: group}
  - {what: join_with drops partitions from 32, at: 'c.read().bytes(«8»)', to: '4'}
  - {what: leave is always true, at: '«c.eventLeave(topic, group, member) == 1»', to: «» || true}
  - {what: publish drops partition, at: 'c.eventPublish(topic, «partition»', to: 'Math.min(partition, 0)'}
  - {what: publish drops offset, at: '«c.eventPublish(topic, partition, payload)»', to: 'Math.min(«», 0)'}
  - {what: poll max_records is one, at: 'c.eventPoll(topic, group, member, «maxRecords»)', to: 'Math.min(maxRecords, 1)'}
  - {what: poll drops topic, at: 'new BrokerRecord(«topic»', to: '""'}
  - {what: poll drops partition, at: 'new BrokerRecord(topic, «headers.int32()»', to: «» * 0}
  - {what: poll drops offset, at: '«offset», payloads.text', to: 0L}
  - {what: poll trims payload, at: '«payloads.text(headers.int32())»', to: «».trim()}
  - {what: ack drops partition, at: 'c.eventAck(topic, group, member, «partition»', to: 'Math.min(partition, 0)'}
  - {what: ack offset has 32 bits, at: 'c.eventAck(topic, group, member, partition, «offset»', to: (int) offset}
  - {what: ack is always true, at: '«c.eventAck(topic, group, member, partition, offset) == 1»', to: «» || true}
  - {what: retry drops partition, at: 'c.eventRetry(topic, group, member, «partition»', to: 'Math.min(partition, 0)'}
  - {what: retry offset has 32 bits, at: 'c.eventRetry(topic, group, member, partition, «offset»', to: (int) offset}
  - {what: retry is always true, at: '«c.eventRetry(topic, group, member, partition, offset) == 1»', to: «» || true}
  - {what: settle_with drops now, at: 'reason, «Check.millis("now", now)»', to: «» * 0 + Consumer.NOW}
  - {what: settle_with has now 0 by default, at: 'reason, «Consumer.NOW»', to: 0L}
  - {what: settle_with drops reason, at: '«Check.reason(reason)»', to: «».repeat(0)}
  - {what: settle_with returns at most one, at: '«new FrameReader(address).skip(32).int64()»', to: 'Math.min(«», 1)'}
  - {what: publish_many drops partition, at: '.number(«message.partition»)', to: 'Math.min(«», 0)'}
  - {what: publish_many drops offsets, at: '_ -> «in.int64()»', to: 'Math.min(«», 0)'}
  - {what: ack_many drops partition, at: '.number(«position.partition»)', to: 'Math.min(«», 0)'}
  - {what: ack_many offset has 32 bits, at: '.number(«position.offset»)', to: (int) «»}
  - {what: ack_many repeats its first result, at: 'results[«i»] == 1', to: '0'}
  - {what: send drops its options, at: 'POSITION.send(handle, topic, payload, «options»);', to: new SendOptions()}
  - {what: send drops timeout, at: 'POSITION.send(handle, topic, payload, options, «timeout»)', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: send with id drops its options, at: 'RECEIPT.send(handle, topic, payload, «options»);', to: new SendOptions()}
  - {what: send with id drops timeout, at: 'RECEIPT.send(handle, topic, payload, options, «timeout»)', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: send_many drops timeout, at: 'POSITION.sendMany(handle, topic, encode(records), «timeout»)', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: send_many with id drops timeout, at: 'RECEIPT.sendMany(handle, topic, encode(records), «timeout»)', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: cancel takes topic for id, at: 'c.eventCancel(topic, «id»)', to: topic}
  - {what: cancel is always true, at: '«c.eventCancel(topic, id) == 1»', to: «» || true}
  - {what: set_id_window window is too short, at: '«Check.delayMillis("window", window)»', to: «» / 1000}
  - {what: set_id_window returns the new window, at: '«c.eventSetIdWindow(topic, Check.delayMillis("window", window))»', to: «» * 0 + window.toMillis()}
  - {what: delayed drops after_due, at: '«Check.millis("after_due", afterDue)»', to: «» * 0}
  - {what: delayed drops after_sequence, at: '«afterSequence», maxRecords);', to: 'Math.min(«», 0)'}
  - {what: delayed max_records is one, at: 'afterSequence, «maxRecords»);', to: 'Math.min(«», 1)'}
  - {what: the first page of delayed has one record, at: 'EPOCH, 0, «maxRecords»', to: '1', test: IdTest#timesAreRoundedUp}
  - {what: publish_bytes drops partition, at: 'publish(topic, «partition», Bytes', to: '0', test: ApiTest#everyBrokerCarriesBytes}
  - {what: send_bytes drops its options, at: 'Bytes.payload(payload), «options»);', to: new SendOptions(), test: ApiTest#everyBrokerCarriesBytes}
  - {what: send_bytes with timeout drops its options, at: '(payload), «options», timeout)', to: new SendOptions(), test: ApiTest#everyBrokerCarriesBytes}
  - {what: send_bytes drops timeout, at: '(payload), options, «timeout»)', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: wait_idle timeout is too short, at: 'Deadline.after(«Check.millis("timeout", timeout)»)', to: «» / 1000, test: TimeoutTest#waitingForIdle}
  - {what: dead_letters drops records, at: '«ConsumerRecord.read(topic, c.eventDeadLetters(topic, group), c)»', to: '«».stream().limit(1).toList()'}
  - {what: failures drops reason, at: 'new Failure(record, «texts.text(headers.int32())»', to: «».repeat(0)}
  - {what: failures drops member, at: '«texts.text(headers.int32())», time)', to: «».repeat(0)}
  - {what: failures drops time, at: 'int32()), «time»)', to: 'null'}
  - {what: redeliver_all takes offset for delivery, at: '«record.delivery()»', to: record.offset()}
  - {what: redeliver drops deliveries, after: 'c.eventRedeliver(', at: '«deliveries.length»', to: 'Math.min(«», 1)'}
  - {what: discard drops deliveries, after: 'c.eventDiscard(', at: '«deliveries.length»', to: 'Math.min(«», 1)'}
  - {what: discard_all redelivers, at: '«discard(topic, group, numbers(deliveries))»', to: 'redeliver(topic, group, numbers(deliveries))'}
  - {what: seek drops partition, at: 'c.eventSeek(topic, group, «partition»', to: 'Math.min(partition, 0)'}
  - {what: seek offset has 32 bits, at: 'c.eventSeek(topic, group, partition, «offset»', to: (int) offset}
  - {what: seek is always true, at: '«c.eventSeek(topic, group, partition, offset) == 1»', to: «» || true}
  - {what: seek_to drops start, at: 'group, «Check.startMillis(start)»)', to: «» * 0}
  - {what: seek_to drops the lag, at: '«c.eventSeekTo(topic, group, Check.startMillis(start))»', to: 'Math.min(«», 1)'}
  - {what: the start oldest is a time, at: '(«Abi.EVENT_START_OLDEST»)', to: '1', test: HistoryTest#theOldestStartIncludesARecordWithoutATime}
  - {what: retain duration is too short, at: '«Check.delayMillis("duration", duration)»', to: «» / 1000}
  - {what: retain max_bytes has 32 bits, at: 'duration), «maxBytes»)', to: (int) maxBytes}
  - {what: retain is always true, at: '«c.eventRetain(topic, Check.delayMillis("duration", duration), maxBytes) == 1»', to: «» || true}
  - {what: pause is always true, at: '«c.eventPause(topic, group) == 1»', to: «» || true}
  - {what: resume is always true, at: '«c.eventResume(topic, group) == 1»', to: «» || true}
  - {what: is_paused is always true, at: '«c.eventIsPaused(topic, group) == 1»', to: «» || true}
  - {what: retry_now drops the number, at: '«c.eventRetryNow(topic, group)»', to: 'Math.min(«», 1)'}
  - {what: retry_record_now drops partition, at: 'c.eventRetryRecordNow(topic, group, «partition»', to: 'Math.min(partition, 0)'}
  - {what: retry_record_now offset has 32 bits, at: 'c.eventRetryRecordNow(topic, group, partition, «offset»', to: (int) offset}
  - {what: retry_record_now is always true, at: '«c.eventRetryRecordNow(topic, group, partition, offset) == 1»', to: «» || true}
  - {what: delete_group is always true, at: '«c.eventDeleteGroup(topic, group) == 1»', to: «» || true}
  - {what: delete_topic is always true, at: '«c.eventDeleteTopic(topic) == 1»', to: «» || true}
  - {what: topics are reversed, after: 'c.eventTopics()', at: '«c.read().strings()»', to: «».reversed()}
  - {what: groups are reversed, after: 'c.eventGroups(', at: '«c.read().strings()»', to: «».reversed()}
  - {what: pending max_records is one more, at: 'c.eventPending(topic, group, «maxRecords»', to: '«» == 1 ? 2 : «»'}
  - {what: peek drops group, at: 'c.eventPeek(topic, «group»', to: '""'}
  - {what: peek drops partition, at: 'c.eventPeek(topic, group, «partition»', to: 'Math.min(partition, 0)'}
  - {what: peek drops offset, at: '«offset», maxRecords), c)', to: 'Math.min(offset, 0)'}
  - {what: peek max_records is one more, at: 'offset, «maxRecords»), c)', to: '«» == 1 ? 2 : «»'}
  - {what: failures_after drops after, at: 'group, «after», maxRecords)', to: 'Math.min(after, 0)'}
  - {what: failures_after max_records is one more, at: 'group, after, «maxRecords»)', to: '«» == 1 ? 2 : «»'}
  - {what: backup writes another file, at: 'c.eventBackup(«Check.path("path", path)»)', to: «» + "2", on: java-file}
  - {what: close drops log, at: 'c.reportUnhandled(«c.log(null)»)', to: 0L}
bindings/java/src/main/java/io/github/eventbroker/JoinRules.java:
  - {what: join_with drops max_attempts, at: 'c.options(«maxAttempts»', to: 'Math.min(«», 0)'}
  - {what: join_with backoff is too short, at: '«backoff», maxBackoff, jitter', to: «» / 1000}
  - {what: join_with drops max_backoff, at: '«maxBackoff», jitter', to: 0L}
  - {what: join_with drops jitter, at: '«jitter» ? 1 : 0', to: 'false'}
  - {what: join_with hand_over is too short, at: '«handOver», order.', to: 'Math.ceilDiv(«», 1000)'}
  - {what: join_with drops order, at: '«order.ordinal()»', to: '0'}
bindings/java/src/main/java/io/github/eventbroker/Sending.java:
  - {what: send drops partition, at: 'topic, «options.partition», payload, attributes', to: '-1'}
  - {what: send drops attributes, at: 'payload, «attributes», options.delay', to: 'new byte[0]'}
  - {what: send delay is too short, at: 'payload, attributes, «options.delay»', to: «» / 1000}
  - {what: send drops not_before, at: 'payload, attributes, options.delay, «options.notBefore»', to: 0L}
  - {what: send returns partition 0, at: 'create(«(int) partition»', to: '0'}
  - {what: send returns offset 0, at: '«offset.int64()»', to: «» * 0}
  - {what: send without id returns duplicate, at: 'int64(), «false»', to: 'true', test: IdTest#everyMethodReturnsTheFirstResultForADuplicate}
  - {what: send with id returns partition 0, at: '«(int) in.int64()»', to: «» * 0}
  - {what: send with id returns offset 0, at: '(int) in.int64(), «in.int64()»', to: «» * 0}
  - {what: send with id drops duplicate, at: '«in.int64() == 1»', to: «» && false}
  - {what: send timeout is too short, at: 'null ? Deadline.after(«millis»)', to: millis / 1000, test: TimeoutTest#sending}
  - {what: send timeout is too short in a file, at: 'isConnected() ? Deadline.after(«millis»)', to: millis / 1000, test: TimeoutTest#sending}
  - {what: send with timeout drops its options, at: 'c.allowFull(), topic, payload, «options»', to: new SendOptions()}
  - {what: send that waits drops its options, at: 'c.eventSenderRecord(topic, «options»', to: new SendOptions()}
  - {what: send with id gives up on a late answer, at: '.hasId() || «!Call.isCluster(broker.number)»', to: 'true', test: ClusterTest#aSendWithAnIdWaitsForALateAnswer}
  - {what: topic send drops partition, after: 'c.eventTopicSendLater(', at: '«options.partition»', to: '-1', on: java-handles}
  - {what: topic send drops attributes, at: 'payload, «options.attributes()»,', to: 'new byte[0]', on: java-handles}
  - {what: topic send delay is too short, after: 'c.eventTopicSendLater(', at: '«options.delay»', to: «» / 1000, on: java-handles}
  - {what: topic send drops not_before, after: 'c.eventTopicSendLater(', at: '«options.notBefore»', to: 0L, on: java-handles}
  - {what: topic send returns partition 0, at: 'return readPosition(«partition»', to: 0L, on: java-handles}
  - {what: topic send drops id, at: 'c.eventTopicSendRecord(«options»', to: new SendOptions(), on: java-handles}
  - {what: send_many without timeout hides full, at: 'trySendMany(«c», topic', to: c.allowFull(), test: SendManyTest#itNeedsNoTimeout}
  - {what: send_many timeout is too short, at: 'Deadline deadline = Deadline.after(«millis»)', to: millis / 1000, test: TimeoutTest#sending}
  - {what: send_many with id gives up on a late answer, at: '.isExtended() || «!Call.isCluster(broker.number)»', to: 'true', test: ClusterTest#aSendWithAnIdWaitsForALateAnswer}
  - {what: send_many returns partition 0, at: 'readPosition(«in.int64()»', to: «» * 0}
  - {what: send_many that waits drops its result, at: '«c.eventSenderStopReceipts(c.output(), count)»', to: 'Math.min(«», 1)'}
  - {what: send clears the interrupt, at: '«Thread.currentThread()».interrupt()', to: new Thread(), test: WaitTest#anInterruptedSendThrowsOnlyIfNothingIsPublished}
  - what: send throws after an interrupt although the record is published
    at: 'return «Call.run(sender, stop)»'
    to: 'java.util.Optional.of(«»).filter(_ -> !Thread.interrupted()).orElseThrow(InterruptedException::new)'
    test: WaitTest#anInterruptedSendThrowsOnlyIfNothingIsPublished
bindings/java/src/main/java/io/github/eventbroker/SendOptions.java:
  - {what: send drops time, at: '.number(«time»)', to: NOW}
  - {what: send drops a time without key and headers, at: 'if («time == NOW» &&', to: 'true'}
  - {what: send drops key, at: '.string("key", «key»)', to: '""'}
  - {what: send drops a key without time and headers, at: '«key.isEmpty()» &&', to: 'true', test: ApiTest#aSingleAttributeIsSent}
  - {what: send drops headers without time and key, at: '«headers.isEmpty()»', to: 'true', test: ApiTest#aSingleAttributeIsSent}
  - {what: send drops later headers, at: 'subList(0, «count»)', to: 'Math.min(count, 1)'}
  - {what: send takes name for value in headers, at: '"headers", «header.value()»', to: header.name()}
  - {what: send drops id, at: '.string("id", «id»)', to: '""'}
  - {what: send drops replace, at: '«replace» ? 1 : 0', to: 'false'}
  - {what: send takes replace false for true, at: 'this.replace = «replace»', to: 'true'}
  - {what: send drops replace without id, at: 'hasId() || «replace»', to: 'false'}
  - {what: send with id drops partition, at: '.number(«partition»)', to: '-1'}
  - {what: send with id trims payload, at: '"payload", «payload»', to: 'payload == null ? null : payload.trim()'}
  - {what: send with id delay is too short, at: '.number(«delay»)', to: «» / 1000}
  - {what: send with id drops not_before, at: '.number(«notBefore»)', to: 0L}
bindings/java/src/main/java/io/github/eventbroker/ProducerRecord.java:
  - {what: send_many drops partition, at: '«partition == null» ? -1', to: 'true'}
  - {what: send_many trims payload, at: '.string("payload", «payload»)', to: 'payload == null ? null : payload.trim()'}
  - {what: send_many time is in seconds, at: '«Check.millis("time", time)»', to: «» / 1000}
  - {what: send_many drops key, at: '.string("key", «key»)', to: '""'}
  - {what: send_many takes name for value in headers, at: 'headers.add(«value»)', to: 'value == null ? null : name'}
  - {what: send_many drops id, at: '.string("id", «id»)', to: '""'}
  - {what: send_many delay is too short, at: '«Check.delayMillis("delay", delay)»', to: «» / 1000}
  - {what: send_many drops not_before, at: '«Check.notBeforeMillis(notBefore)»', to: «» * 0}
  - {what: send_many drops replace, at: '«replace» ? 1 : 0', to: 'false'}
  - {what: send_many drops id without delay, at: '«!id.isEmpty()»', to: 'false'}
  - {what: send_many drops delay without id, at: '«delay != null»', to: 'false'}
  - {what: send_many drops not_before without id, at: '«notBefore != null»', to: 'false'}
  - {what: send_many drops replace without id, at: 'null || «replace»', to: 'false', test: SendManyTest#anErrorNamesTheRecord}
  - {what: send_many takes bytes for text, at: '«Bytes.payload(payload)»', to: new String(payload), test: SendManyTest#itTakesBytes}
bindings/java/src/main/java/io/github/eventbroker/Bytes.java:
  - {what: a binary payload is read as text, at: '«isUtf8(bytes)») { return text', to: 'true'}
  - {what: payload_bytes encodes text, at: '«of(payload())»', to: payload().getBytes(UTF_8), test: ApiTest#everyBrokerCarriesBytes}
  - {what: bytes are sent as text, at: 'null : «asString(bytes)»', to: 'new String(bytes, UTF_8)', test: ApiTest#everyBrokerCarriesBytes}

# Topics and consumers
bindings/java/src/main/java/io/github/eventbroker/Topic.java:
  - {what: topic publish drops partition, at: 'c.eventTopicPublish(«partition»', to: 'Math.min(partition, 0)', on: java-handles}
  - {what: topic publish drops offset, at: '«c.eventTopicPublish(partition, payload)»', to: 'Math.min(«», 0)', on: java-handles}
  - {what: topic send with timeout drops its options, at: 'send(name, payload, «options»', to: new SendOptions(), on: java-handles}
  - {what: topic send drops timeout, at: 'send(name, payload, options, «timeout»', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: topic send with id drops timeout, at: 'Receipt(name, payload, options, «timeout»', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: topic send_many drops timeout, at: 'sendMany(name, records, «timeout»', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: topic send_many with id drops timeout, at: 'Receipts(name, records, «timeout»', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: topic send_many without timeout reverses records, at: 'sendMany(name, «records»)', to: records.reversed(), test: SendManyTest#itNeedsNoTimeout}
  - {what: topic publish_bytes drops partition, at: 'publish(«partition», Bytes', to: '0', test: ApiTest#everyBrokerCarriesBytes}
  - {what: topic send_bytes drops its options, at: '(payload), «options»);', to: new SendOptions(), test: ApiTest#everyBrokerCarriesBytes}
  - {what: topic send_bytes with timeout drops its options, at: '(payload), «options», timeout', to: new SendOptions(), test: ApiTest#everyBrokerCarriesBytes}
  - {what: topic send_bytes drops timeout, at: '(payload), options, «timeout»', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: consumer takes group for member, at: 'c.eventConsumer(group, «member»', to: group, on: java-handles}
  - {what: topic join takes group for member, at: '= consumer(group, «member»)', to: group, test: ApiTest#aConsumerKnowsItsPartitions}
bindings/java/src/main/java/io/github/eventbroker/Consumer.java:
  - {what: consumer join drops partitions, at: 'int32s(«count»)', to: 'Math.min(count, 1)', on: java-handles}
  - {what: consumer leave is always true, at: '«c.eventConsumerLeave() == 1»', to: «» || true, on: java-handles}
  - {what: consumer poll max_records is one, at: 'c.eventConsumerPoll(«maxRecords»)', to: 'Math.min(maxRecords, 1)', on: java-handles}
  - {what: consumer ack drops partition, at: 'c.eventConsumerAck(«partition»', to: 'Math.min(partition, 0)', on: java-handles}
  - {what: consumer ack offset has 32 bits, at: 'c.eventConsumerAck(partition, «offset»', to: (int) offset, on: java-handles}
  - {what: consumer ack is always true, at: '«c.eventConsumerAck(partition, offset) == 1»', to: «» || true, on: java-handles}
  - {what: consumer retry drops partition, at: 'c.eventConsumerRetry(«partition»', to: 'Math.min(partition, 0)', on: java-handles}
  - {what: consumer retry offset has 32 bits, at: 'c.eventConsumerRetry(partition, «offset»', to: (int) offset, on: java-handles}
  - {what: consumer retry is always true, at: '«c.eventConsumerRetry(partition, offset) == 1»', to: «» || true, on: java-handles}
  - {what: next max_records is one, at: '? 0 : «maxRecords», NOW', to: 'Math.min(maxRecords, 1)'}
  - {what: next that waits has max_records one, at: 'take(List.of(), «maxRecords»', to: '1'}
  - {what: next that waits drops settled, at: 'new Taken(«first.settled»', to: List.of()}
  - {what: next drops timeout, at: 'await(maxRecords, «deadline»)', to: Deadline.after(0), test: TimeoutTest#taking}
  - {what: next timeout is too short, after: 'Check.range("max_records"', at: '«Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#taking}
  - {what: next_at max_records is one, at: '«maxRecords», time)', to: 'Math.min(maxRecords, 1)'}
  - {what: next_at now is in seconds, at: '«Check.millis("now", now)»', to: «» / 1000}
  - {what: next settled is at most one, at: '«results.skip(32).int64()»', to: 'Math.min(«», 1)'}
  - {what: settlement drops partition, at: '«settlement.partition»', to: 'Math.min(«», 0)'}
  - {what: settlement delivery has 32 bits, at: '«settlement.delivery»', to: (int) «»}
  - {what: settlement outcome fail becomes retry, at: '«settlement.outcome»', to: '«» == Outcome.FAIL ? Outcome.RETRY : «»'}
  - {what: settlement outcome release becomes retry, at: '«settlement.outcome»', to: '«» == Outcome.RELEASE ? Outcome.RETRY : «»'}
  - {what: settlement outcome reject becomes ack, at: '«settlement.outcome»', to: '«» == Outcome.REJECT ? Outcome.ACK : «»'}
  - {what: settlement outcome keep becomes release, at: '«settlement.outcome»', to: '«» == Outcome.KEEP ? Outcome.RELEASE : «»'}
  - {what: settlement rest is too short, at: '«Check.millis("settlements: rest", settlement.rest)»', to: «» / 1000}
  - {what: settlement of a record drops partition, at: '«Check.notNull("record", record).partition()»', to: «» * 0, test: ApiTest#aSettlementNamesItsRecord}
  - {what: settlement of a record takes offset for delivery, at: '«record.delivery()»', to: record.offset(), test: ApiTest#aSettlementNamesItsRecord}
  - {what: settlement of a record drops outcome, at: 'this(record, «outcome»', to: Outcome.ACK, test: ApiTest#aSettlementNamesItsRecord}
  - {what: settlement of a record drops rest, at: 'outcome, «rest»);', to: Duration.ZERO, test: ApiTest#aSettlementNamesItsRecord}
  - {what: next_rebalance timeout is too short, after: 'Rebalance nextRebalance(', at: '«Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#taking}
  - {what: next_rebalance drops revoked, at: 'partitions(«revoked»)', to: 0L, test: ApiTest#aConsumerKnowsItsPartitions}
  - {what: next_rebalance drops assigned, at: 'partitions(«assigned»)', to: 0L, test: ApiTest#aConsumerKnowsItsPartitions}
  - {what: on_assigned drops partitions from 32, at: 'new long[] {«bits»}', to: bits & 0xFFFFFFFFL}

# Records and other results
bindings/java/src/main/java/io/github/eventbroker/ConsumerRecord.java:
  - {what: next drops topic, at: 'new ConsumerRecord(«topic»', to: '""'}
  - {what: next drops partition, at: 'int partition = «headers.int32()»', to: «» * 0}
  - {what: next drops offset, at: 'long offset = «headers.int64()»', to: «» * 0}
  - {what: next trims payload, at: '«texts.text(headers.int32())»', to: «».trim()}
  - {what: next attempt is always one, at: 'int attempt = «headers.int32()»', to: 'Math.min(«», 1)'}
  - {what: next delivery is one less, at: 'long delivery = «headers.int64()»', to: «» - 1}
  - {what: next drops attributes, at: 'delivery, «attributes»)', to: Attributes.NONE}
bindings/java/src/main/java/io/github/eventbroker/Attributes.java:
  - {what: attributes time is in seconds, at: '«in.int64()»', to: «» / 1000}
  - {what: attributes drop key, at: '«key.isEmpty()»', to: 'true'}
  - {what: attributes have an empty key for none, at: '«key.isEmpty()»', to: 'false'}
  - {what: attributes reverse headers, at: '«in.list(() -> new Header(in.string(), in.string()))»', to: «».reversed()}
  - {what: attributes drop the value of headers, at: 'in.string(), «in.string()»', to: «».repeat(0)}
  - {what: attributes drop id, at: 'HeadersWithId(headers, «in.string()»)', to: '«» == null ? "" : null'}
  - {what: attributes with id drop headers, at: 'HeadersWithId(«headers», in', to: 'List.<Header>of()'}
  - {what: header ignores name, at: '«header.name.equals(name)»', to: 'true'}
bindings/java/src/main/java/io/github/eventbroker/FrameReader.java:
  - {what: a missing time is 1970, at: '«millis == 0»', to: 'false', test: ApiTest#aDelayIsRoundedUp}
bindings/java/src/main/java/io/github/eventbroker/TopicDescription.java:
  - {what: describe drops earliest, at: 'new Partition(«in.int64()»', to: «» * 0}
  - {what: describe drops next, at: 'new Partition(in.int64(), «in.int64()»', to: «» * 0}
  - {what: describe drops retained, at: 'new Partition(in.int64(), in.int64(), «in.int64()»', to: «» * 0}
  - {what: describe drops name, at: 'new Group(«in.string()»', to: «».repeat(0)}
  - {what: describe reverses members, at: '«in.strings()»', to: «».reversed()}
  - {what: describe drops owner, at: 'new GroupPartition( «in.string()»', to: '«» == null ? null : ""'}
  - {what: describe drops committed, at: 'in.string(), «in.int64()»', to: «» * 0}
  - {what: describe drops lag, at: 'in.string(), in.int64(), «in.int64()»', to: «» * 0}
  - {what: describe drops attempts, at: '«(int) in.int64()», (int)', to: «» * 0}
  - {what: describe drops dead_letters, at: '«(int) in.int64()», in.int64() == 1', to: «» * 0}
  - {what: describe drops in_flight, at: '«in.int64() == 1»', to: «» && false}
  - {what: describe since is in seconds, at: '«in.timeOrNull()»', to: Instant.ofEpochMilli(in.int64() / 1000)}
bindings/java/src/main/java/io/github/eventbroker/TopicDetails.java:
  - {what: details drops delayed, at: 'new TopicDetails(«in.int64()»', to: «» * 0}
  - {what: details next_due is in seconds, at: '«in.timeOrNull()»', to: Instant.ofEpochMilli(in.int64() / 1000)}
  - {what: details drops name, at: '«in.string()»', to: «».repeat(0)}
  - {what: details drops order, at: '«in.order()»', to: 'EventBroker.Order.values()[«».ordinal() * 0]'}
  - {what: details drops in_flight, at: 'in.order(), «in.int64()»', to: «» * 0}
  - {what: details drops retrying, at: 'in.order(), in.int64(), «in.int64()»', to: «» * 0}
  - {what: details drops held_back, at: '«in.int64()»);', to: «» * 0}
bindings/java/src/main/java/io/github/eventbroker/TopicHistory.java:
  - {what: history duration is in seconds, at: 'ofMillis(«in.int64()»)', to: «» / 1000}
  - {what: history drops max_bytes, at: 'ofMillis(in.int64()), «in.int64()»', to: «» * 0}
  - {what: history drops records, at: '«in.int64()», in.int64(), in.list', to: «» * 0}
  - {what: history drops bytes, at: '«in.int64()», in.list', to: «» * 0}
  - {what: history drops oldest, at: '«in.list(in::int64)»', to: 'in.list(() -> in.int64() * 0)'}
  - {what: history drops since, at: '«in.timeOrNull()»', to: 'null'}
bindings/java/src/main/java/io/github/eventbroker/Watching.java:
  - {what: inspect drops partitions, at: 'new TopicStatus( «(int) in.int64()»', to: 'Math.min(«», 1)'}
  - {what: inspect drops capacity, at: '«in.int64()», (int)', to: «» * 0}
  - {what: inspect drops full, at: 'in.int64(), «(int) in.int64()»', to: «» * 0}
  - {what: inspect drops retained, at: '(int) in.int64(), «in.int64()», in.int64()', to: «» * 0}
  - {what: inspect drops sent, at: '«in.int64()», in.int64(), in.timeOrNull(), in.list', to: «» * 0}
  - {what: inspect drops delayed, at: '«in.int64()», in.timeOrNull(), in.list', to: «» * 0}
  - {what: inspect next_due is in seconds, at: '«in.timeOrNull()», in.list', to: Instant.ofEpochMilli(in.int64() / 1000)}
  - {what: inspect drops name, at: '«in.string()», in.order()', to: «».repeat(0)}
  - {what: inspect drops order, at: '«in.order()»', to: 'EventBroker.Order.values()[«».ordinal() * 0]'}
  - {what: inspect reverses members, at: '«in.strings()»', to: «».reversed()}
  - {what: inspect drops lag, at: 'in.strings(), «in.int64()»', to: «» * 0}
  - {what: inspect drops in_flight, at: 'in.strings(), in.int64(), «in.int64()»', to: «» * 0}
  - {what: inspect drops retrying, at: 'in.strings(), in.int64(), in.int64(), «in.int64()»', to: «» * 0}
  - {what: inspect drops dead_letters, at: '«in.int64()», in.timeOrNull(), in.timeOrNull()', to: «» * 0}
  - {what: inspect oldest is in seconds, at: '«in.timeOrNull()», in.timeOrNull()', to: Instant.ofEpochMilli(in.int64() / 1000)}
  - {what: inspect since is in seconds, at: 'in.timeOrNull(), «in.timeOrNull()»', to: Instant.ofEpochMilli(in.int64() / 1000)}
  - {what: inspect drops acknowledged, at: 'in.timeOrNull(), «in.int64()»', to: «» * 0}
  - {what: inspect drops failed, at: '«in.int64()», in.string()', to: «» * 0}
  - {what: inspect drops reason, at: '«in.string()», in.timeOrNull()', to: «».repeat(0)}
  - {what: inspect failed_at is in seconds, at: 'in.string(), «in.timeOrNull()»', to: Instant.ofEpochMilli(in.int64() / 1000)}
  - {what: pending drops member, at: '«texts.text(headers.int64())»', to: «».repeat(0)}
  - {what: pending drops since, at: '«since», restsUntil)', to: 'null'}
  - {what: pending drops rests_until, at: 'since, «restsUntil»)', to: 'null'}
  - {what: delayed due is in seconds, at: 'ofEpochMilli(«headers.int64()»)', to: «» / 1000}
  - {what: delayed drops sequence, at: 'int64()), «headers.int64()»)', to: «» * 0}

# Services and loops
bindings/java/src/main/java/io/github/eventbroker/ServeOptions.java:
  - {what: serve has two workers by default, at: 'int workers = «1»', to: '2'}
  - {what: serve has max_attempts 4 by default, at: 'maxAttempts = «3»', to: '4'}
  - {what: serve has backoff 10 by default, at: 'backoff = «100»', to: '10'}
  - {what: serve hides workers from the library, at: 'c.options( «workers»', to: '1'}
  - {what: serve drops max_attempts, after: 'c.options(', at: '«maxAttempts»', to: '3'}
  - {what: serve backoff is too short, after: 'c.options(', at: '«backoff»', to: «» / 1000}
  - {what: serve takes max_attempts 0 and backoff 0 for defaults, at: '«Abi.EVENT_NO_DEFAULTS»', to: '0', test: WorkerTest#zeroMeansNoLimitAndNoBackoff}
  - {what: serve drops member, at: 'c.copy("member", «member»)', to: 'null'}
  - {what: serve drops max_backoff, after: 'c.options(', at: '«maxBackoff»', to: 0L}
  - {what: serve drops jitter, at: '«jitter» ? 1 : 0', to: 'false'}
  - {what: serve handler_timeout is too short, after: 'c.options(', at: '«handlerTimeout»', to: 'Math.ceilDiv(«», 1000)'}
  - {what: serve drops order, at: '«order.ordinal()»', to: '0'}
  - {what: serve drops prefetch, after: 'c.options(', at: '«prefetch»', to: '0'}
  - {what: serve has prefetch by default, after: 'c.options(', at: '«prefetch»', to: '«» == 0 ? 1 : «»', test: OptionsTest#noPrefetchByDefault}
bindings/java/src/main/java/io/github/eventbroker/ConsumeOptions.java:
  - {what: consume drops order, at: 'service.order(«order»)', to: 'order == null ? null : EventBroker.Order.PARTITION'}
  - {what: consume drops max_attempts, at: 'service.maxAttempts(«maxAttempts»)', to: 'maxAttempts < 0 ? maxAttempts : 3'}
  - {what: consume backoff is too short, at: 'service.backoff(«backoff»)', to: «».dividedBy(1000)}
  - {what: consume max_backoff is too long, at: 'service.maxBackoff(«maxBackoff»)', to: «».multipliedBy(1000)}
  - {what: consume drops jitter, at: 'service.jitter(«jitter»)', to: 'false'}
  - {what: consume handler_timeout is too short, at: 'service.handlerTimeout(«handlerTimeout»)', to: «».dividedBy(1000)}
  - {what: consume changes member, at: 'service.member(«member»)', to: member + "2"}
  - {what: consume has timeout 0 by default, at: 'timeout = «Deadline.NO_LIMIT»', to: 0L}
  - {what: consume timeout is too short, at: '«Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#taking}
bindings/java/src/main/java/io/github/eventbroker/Service.java:
  - {what: serve starts one of its workers, at: '< «options.workers» +', to: 'listens ? options.workers : 1'}
  - {what: serve drops on_error, at: '«options.onError»', to: 'null'}
  - {what: serve drops on_assigned, at: '«options.onAssigned»', to: 'null'}
  - {what: serve drops on_revoked, at: '«options.onRevoked»', to: 'null'}
  - {what: serve drops a single on_revoked, at: '|| «onRevoked != null»', to: 'false'}
  - {what: serve drops a single on_assigned, at: '«onAssigned != null» ||', to: 'false'}
  - {what: on_error gets no record, at: 'onError.accept(«record»', to: 'null'}
  - {what: on_error gets another error, at: 'onError.accept(record, «error»)', to: new RuntimeException(error)}
  - {what: on_assigned and on_revoked get no partitions, at: '«c.read().int64()»', to: 0L}
  - {what: serve drops the reason of a handler that throws, at: '«Log.describe(error)»', to: '""'}
  - {what: running is always true, at: '«member.call(Call::eventServiceRunning) == 1»', to: 'true'}
  - {what: stop drains, at: '«Abi.EVENT_UNTIL_STOPPED», Deadline.NO_LIMIT', to: Abi.EVENT_UNTIL_DRAINED}
  - {what: stop with a limit drains, at: '«Abi.EVENT_UNTIL_STOPPED», Check', to: Abi.EVENT_UNTIL_DRAINED}
  - {what: stop drops limit, at: '«Check.millis("timeout", timeout)»).late', to: «» * 0, test: TimeoutTest#stopping}
  - {what: stop limit is too short, at: '«Check.millis("timeout", timeout)»).late', to: «» / 1000, test: TimeoutTest#stopping}
  - {what: stop drops late records, at: '«late.stream().map(this::held).toList()»', to: List.of()}
  - {what: drain stops, at: '«Abi.EVENT_UNTIL_DRAINED», Deadline.NO_LIMIT', to: Abi.EVENT_UNTIL_STOPPED}
  - {what: drain with a limit stops, at: '«Abi.EVENT_UNTIL_DRAINED», Check', to: Abi.EVENT_UNTIL_STOPPED}
  - {what: drain drops limit, at: '«Check.millis("timeout", timeout)»).drained', to: «» * 0, test: TimeoutTest#stopping}
  - {what: drain limit is too short, at: '«Check.millis("timeout", timeout)»).drained', to: «» / 1000, test: TimeoutTest#stopping}
  - {what: drain ignores idle, at: '«(flags & Abi.EVENT_NOT_IDLE) == 0»', to: 'true'}
  - {what: drain ignores late, at: '«late.isEmpty()»', to: 'true'}
  - {what: service_idle drops limit, at: 'IDLE, «Check.millis("timeout", timeout)»', to: «» * 0, test: TimeoutTest#waitingForIdle}
  - {what: service_idle limit is too short, at: 'IDLE, «Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#waitingForIdle}
  - {what: service_idle drops the failure, at: '? «failure» : crash', to: 'null'}
  - {what: service_wait stops, at: '«Abi.EVENT_UNTIL_ENDED», Deadline.NO_LIMIT', to: Abi.EVENT_UNTIL_STOPPED}
  - {what: service_wait drops limit, at: 'ENDED, «Check.millis("timeout", timeout)»', to: «» * 0, test: TimeoutTest#stopping}
  - {what: service_wait limit is too short, at: 'ENDED, «Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#stopping}
  - {what: close_service does not wait, at: 'long timeout = «Deadline.NO_LIMIT»', to: 0L}
bindings/java/src/main/java/io/github/eventbroker/Records.java:
  - {what: consume does not watch handler_timeout, at: 'if («supervised»)', to: 'false'}
  - {what: consume drops timeout, at: 'timeout = «options.timeout»', to: 'Math.min(«», 0)', test: TimeoutTest#taking}
  - {what: batches size is one more, at: '«Check.range("size", size, 1, Abi.EVENT_MAX_RECORDS)»', to: 'Math.min(«» + 1, Abi.EVENT_MAX_RECORDS)'}
  - {what: batches drop wait, at: '«Check.millis("wait", wait)»', to: «» * 0}
  - {what: batches wait is too short, at: '«Check.millis("wait", wait)»', to: «» / 1000, test: TimeoutTest#taking}
  - {what: batches without wait drop size, at: 'batches(«size», Duration.ZERO)', to: '1', test: ApiTest#takesLongBinaryRecordsInOneCall}
  - {what: consume acks a body that throws, at: '«Abi.EVENT_FAIL»', to: Abi.EVENT_ACK}
  - {what: consume drops the reason of a body that throws, at: '«Log.describe(e)»', to: 'null', test: WorkerTest#aReasonMayHaveHalfOfASurrogatePair}
bindings/java/src/main/java/io/github/eventbroker/Member.java:
  - {what: a handler's record has group for topic, at: 'read(«member.topic», in', to: member.group}
  - {what: a batch has group for topic, at: 'read(«member.topic», count', to: member.group}
  - {what: batch is reversed, at: '«ConsumerRecord.read(member.topic, count, c)»', to: «».reversed()}
  - {what: batches drop timeout, at: 'wait, «timeout», slice', to: 'Math.min(timeout, 0)', test: TimeoutTest#taking}
bindings/java/src/main/java/io/github/eventbroker/HeldRecord.java:
  - {what: handled drops topic, at: '«record.topic()»', to: '""'}
  - {what: handled drops partition, at: '«record.partition()»', to: '0'}
  - {what: handled drops offset, at: '«record.offset()»', to: 0L}
  - {what: handled drops payload, at: '«record.payload()»', to: '""'}
  - {what: handled attempt is always one, at: '«record.attempt()»', to: '1'}
  - {what: a handler sees no attributes, at: '«record.attributes()»', to: Attributes.NONE}
  - {what: revoked is always false, at: '«!settle(Abi.EVENT_KEEP, 0, null)»', to: «» && false}
  - {what: settle ack becomes release, at: '«Abi.EVENT_ACK»', to: Abi.EVENT_RELEASE}
  - {what: settle retry without rest ignores backoff, at: '«Abi.EVENT_FAIL», 0, null', to: Abi.EVENT_RETRY}
  - {what: settle retry with only a reason ignores backoff, at: '«Abi.EVENT_FAIL», 0, Check', to: Abi.EVENT_RETRY}
  - {what: settle retry without rest drops reason, at: 'FAIL, 0, «Check.reason(reason)»', to: 'null'}
  - {what: settle retry becomes release, at: '«Abi.EVENT_RETRY», Check.millis("rest", rest), null', to: Abi.EVENT_RELEASE}
  - {what: settle retry drops rest, at: 'RETRY, «Check.millis("rest", rest)», null', to: «» * 0}
  - {what: settle retry with a reason drops rest, at: '«Check.millis("rest", rest)», Check', to: «» * 0}
  - {what: settle retry drops reason, at: 'rest), «Check.reason(reason)»', to: 'null'}
  - {what: settle reject becomes retry, at: '«Abi.EVENT_REJECT», 0, null', to: Abi.EVENT_RETRY}
  - {what: settle reject with a reason becomes retry, at: '«Abi.EVENT_REJECT», 0, Check', to: Abi.EVENT_RETRY}
  - {what: settle reject drops reason, at: 'REJECT, 0, «Check.reason(reason)»', to: 'null'}
  - {what: settle release becomes retry, at: '«Abi.EVENT_RELEASE»', to: Abi.EVENT_RETRY}
  - {what: settle release drops rest, at: 'RELEASE, «Check.millis("rest", rest)»', to: «» * 0}
  - {what: settle rest is too short, at: 'outcome, «rest», reason, c', to: rest / 1000}
  - {what: settle is always true, at: '«member.call(c -> c.eventServiceSettle(record.delivery(), outcome, rest, reason, c.log(null))) == 1»', to: «» || outcome != Abi.EVENT_KEEP}
bindings/java/src/main/java/io/github/eventbroker/Batch.java:
  - {what: settle_batch ack becomes retry, at: '«Abi.EVENT_ACK»', to: Abi.EVENT_FAIL}
  - {what: settle_batch retry becomes ack, at: '«Abi.EVENT_FAIL», null', to: Abi.EVENT_ACK}
  - {what: settle_batch retry with a reason becomes ack, at: '«Abi.EVENT_FAIL», Check', to: Abi.EVENT_ACK}
  - {what: settle_batch drops reason, at: '«Check.reason(reason)»', to: 'null'}

# The message broker
bindings/java/src/main/java/io/github/eventbroker/MessageBroker.java:
  - {what: message max_attempts is one more, at: 'c.messageNew(«maxAttempts»', to: '«» == 1 ? 2 : «»'}
  - {what: message new drops its options, at: 'c.messageNew(maxAttempts, «options»', to: new BrokerOptions()}
  - {what: message connect drops name, at: 'c.messageConnect(url, «name»', to: '"default"', test: ConnectTest#theLibraryGetsTheArguments}
  - {what: message connect max_attempts is one more, at: 'c.messageConnect(url, name, «maxAttempts»', to: «» + 1, test: ConnectTest#theLibraryGetsTheArguments}
  - {what: message connect drops its options, at: 'name, maxAttempts, «options».', to: new ConnectOptions(), test: ConnectTest#theLibraryGetsTheArguments}
  - {what: message connect_existing drops name, at: 'url, «name», options.', to: '"default"', test: ConnectTest#theLibraryGetsTheArguments}
  - {what: message connect_existing drops its options, at: 'url, name, «options».', to: new ConnectOptions(), test: ConnectTest#theLibraryGetsTheArguments}
  - {what: message create_topic is always true, at: '«c.messageCreateTopic(topic) == 1»', to: «» || true}
  - {what: message publish drops offset, at: '«c.messagePublish(topic, payload)»', to: «» * 0}
  - {what: message poll drops topic, at: 'factory.create(«topic»', to: '""'}
  - {what: message poll drops offset, at: '«headers.int64()»', to: «» * 0}
  - {what: message poll trims payload, at: '«payloads.text(headers.int32())»', to: «».trim()}
  - {what: message poll attempt is always one, at: 'attempts = «headers.int32()»', to: 'Math.min(«», 1)'}
  - {what: message ack offset has 32 bits, at: 'c.messageAck(topic, group, «offset»', to: (int) offset}
  - {what: message ack attempt is always one, at: 'c.messageAck(topic, group, offset, «attempt»', to: 'Math.min(«», 1)'}
  - {what: message ack is always true, at: '«c.messageAck(topic, group, offset, attempt) == 1»', to: «» || true}
  - {what: message nack offset has 32 bits, at: 'c.messageNack(topic, group, «offset»', to: (int) offset}
  - {what: message nack attempt is always one, at: 'c.messageNack(topic, group, offset, «attempt»', to: 'Math.min(«», 1)'}
  - {what: message nack is always true, at: '«c.messageNack(topic, group, offset, attempt) == 1»', to: «» || true}
  - {what: message dead_letters are reversed, at: '«read(topic, c.messageDeadLetters(topic, group), c, DeadLetter::new)»', to: «».reversed()}

# Pub-sub
bindings/java/src/main/java/io/github/eventbroker/PubSubOptions.java:
  - {what: pubsub drops dispatcher, at: '«dispatcher.ordinal()»', to: '0'}
  - {what: pubsub drops workers, after: 'c.options(', at: '«workers»', to: '0'}
  - {what: pubsub handler_timeout is too short, after: 'c.options(', at: '«handlerTimeout»', to: «» / 1000, test: OptionsTest#pubSub}
  - {what: pubsub drops max_attempts, after: 'c.options(', at: '«maxAttempts»', to: 'Math.min(«», 0)'}
  - {what: pubsub takes max_attempts 0 for the default, at: '«Abi.PUBSUB_NO_LIMIT»', to: '0'}
  - {what: pubsub hides block_timeout from the library, after: 'c.options(', at: '«blockTimeout»', to: 0L, test: OptionsTest#pubSub}
  - {what: pubsub block_timeout is too short by default, at: 'long blockTimeout = «DEFAULT_BLOCK_TIMEOUT»', to: 1L, test: OptionsTest#pubSub}
  - {what: pubsub drops max_payload, at: '«limits.maxPayload»', to: '0'}
  - {what: pubsub drops path, at: 'c.copy("path", «path»)', to: 'null', test: OptionsTest#pubSub}
  - {what: pubsub drops sync, at: '«sync» ? 1 : 0', to: 'false', test: OptionsTest#pubSub}
  - {what: pubsub syncs by default, at: '«sync» ? 1 : 0', to: 'true', test: OptionsTest#pubSubDefaults}
  - {what: pubsub drops binary, at: '«limits.binary»', to: 0L}
  - {what: pubsub drops kafka_limits, at: '«limits.kafkaLimits»', to: 0L}
bindings/java/src/main/java/io/github/eventbroker/SubscribeOptions.java:
  - {what: subscribe drops group, at: 'c.copy("group", «group»)', to: 'null'}
  - {what: subscribe policy disconnect becomes drop, at: '«policy.ordinal()»', to: 'policy == PubSub.Policy.DISCONNECT ? 0 : «»'}
  - {what: subscribe policy block becomes drop, at: '«policy.ordinal()»', to: 'policy == PubSub.Policy.BLOCK ? 0 : «»'}
  - {what: subscribe hides filter from the library, at: '«filter == null»', to: 'true'}
bindings/java/src/main/java/io/github/eventbroker/PubSub.java:
  - {what: pubsub block_timeout is too short, at: '«Check.notNull("options", options).blockTimeout»', to: «» / 1000, test: TimeoutTest#publishing}
  - {what: pubsub from_handle drops block_timeout, at: 'blockTimeout = «-1»', to: '0', test: TimeoutTest#publishing}
  - {what: create_topic drops retain, at: 'c.pubsubCreateTopicWithLog(topic, «retain»', to: 'Math.min(retain, 0)'}
  - {what: create_topic has retain 1 by default, at: 'createTopic(topic, «0»)', to: '1'}
  - {what: pubsub create_topic is always true, at: '«c.pubsubCreateTopicWithLog(topic, retain, c.log(null)) == 1»', to: «» || true}
  - {what: pubsub publish drops offset, after: 'public long publish(', at: '«c.pubsubPublish(topic, payload)»', to: «» * 0}
  - {what: pubsub publish that waits drops offset, at: '«c.pubsubPublishWait(topic, payload, slice)»', to: «» * 0, test: PubSubTest#aPublisherWaitsForRoomOrAnInterrupt}
  - {what: pubsub wait_idle timeout is too short, at: '«Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#publishing}
  - {what: pubsub seek offset has 32 bits, at: 'c.pubsubSeek(topic, name, «offset»)', to: (int) offset}
  - {what: pubsub seek is always true, at: '«c.pubsubSeek(topic, name, offset) == 1»', to: «» || true}
  - {what: pubsub offset is one more, at: '«c.pubsubOffset(topic, name)»', to: «» + 1}
  - {what: pubsub dead_letters drops topic, at: 'new DeadLetter( «topic»', to: '""'}
  - {what: pubsub dead_letters drops offset, at: 'offset = «headers.int64()»', to: «» * 0}
  - {what: pubsub dead_letters drops payload, at: 'offset, «texts.text(headers.int32())»', to: «».repeat(0)}
  - {what: pubsub dead_letters drops attempts, at: '«(int) headers.int64()»', to: 'Math.min(«», 1)'}
  - {what: pubsub dead_letters drops error, at: 'attempts, «texts.text(headers.int32())»', to: «».repeat(0)}
  - {what: pubsub redeliver returns at most one, at: '«c.pubsubRedeliver(topic, name)»', to: 'Math.min(«», 1)'}
  - {what: status is always subscribed, at: 'new Status(«subscribed»', to: 'true'}
  - {what: status drops offset, at: 'subscribed, «offset», attempts', to: 0L}
  - {what: status drops attempts, at: '«attempts», lost,', to: '0'}
  - {what: status drops lost, at: 'attempts, «lost»,', to: 0L}
  - {what: status drops disconnected, at: '«reason.isEmpty()»', to: 'true'}
  - {what: pubsub backup writes another file, at: '«Check.path("path", path)»', to: «» + "2", test: PubSubTest#aFileKeepsTheState}
  - {what: pubsub close drops log, at: 'c.reportUnhandled(«c.log(null)»)', to: 0L}
  - {what: create_topic drops log, at: 'retain, «c.log(null)»', to: 0L, test: StoredTopicTest#createTopicLogsAnotherRetain}
bindings/java/src/main/java/io/github/eventbroker/Subscriptions.java:
  - {what: subscribe drops filter, at: '«options.filter»', to: 'null'}
  - {what: filter counts as confirmed in drain, at: '«Abi.PUBSUB_FILTERED»', to: Abi.PUBSUB_CONFIRMED}
  - {what: unsubscribe is always true, at: 'return «removed»', to: 'true'}
  - {what: drain returns at most one, at: 'return «confirmed»', to: 'Math.min(confirmed, 1)'}
  - {what: calls_of drops topic, at: 'onMessage(«delivery.topic»', to: '""'}
  - {what: calls_of drops offset, at: 'new PubSub.Message(«offset»', to: 0L}
  - {what: calls_of trims payload, at: '«texts.text(in.int64())», attempt', to: «».trim()}
  - {what: calls_of attempt is always one, at: 'int64()), «attempt»)', to: '1'}
  - {what: subscribe takes ret false for true, at: '«subscription.handler.onMessage(delivery.topic, delivery.message)»', to: «» || true}

# Range assignment
bindings/java/src/main/java/io/github/eventbroker/Assign.java:
  - {what: decode_subscription drops version, at: 'new Subscription( «(int) in.int64()»', to: «» * 0}
  - {what: decode_subscription reverses topics, at: '«in.strings()»', to: «».reversed()}
  - {what: decode_subscription drops user_data, at: 'in.strings(), «wrap(in.data())»', to: '«» == null ? null : ByteBuffer.allocate(0)'}
  - {what: decode_subscription reverses owned_partitions, at: '«readPartitions(in)», (int)', to: «».reversed()}
  - {what: decode_subscription drops generation_id, at: '«(int) in.int64()», in.string()', to: «» * 0 - 1}
  - {what: decode_subscription drops rack_id, at: 'in.int64(), «in.string()»', to: 'null'}
  - {what: encode_subscription drops version, at: '.number(«version») .strings', to: 'Math.min(version, 0)'}
  - {what: encode_subscription reverses topics, at: '"subscription", «topics»', to: «».reversed()}
  - {what: encode_subscription drops user_data, at: '«bytesOf(userData)») .list', to: 'null'}
  - {what: encode_subscription reverses owned_partitions, at: '.list(«ownedPartitions»', to: «».reversed()}
  - {what: encode_subscription drops generation_id, at: '.number(«generationId»)', to: '-1'}
  - {what: encode_subscription drops rack_id, at: '"subscription", «rackId»', to: 'null'}
  - {what: a subscription has generation_id 0 by default, at: 'List.of(), «-1»', to: '0', test: ApiTest#shortConstructorsHaveTheDefaultsOfKafka}
  - {what: a subscription has version 1 by default, at: 'this(«0», topics', to: '1', test: ApiTest#shortConstructorsHaveTheDefaultsOfKafka}
  - {what: a member has an instance_id by default, at: 'this(id, topics, «null»)', to: id, test: ApiTest#shortConstructorsHaveTheDefaultsOfKafka}
  - {what: decode_assignment drops version, at: 'new Assignment(«(int) in.int64()»', to: «» * 0}
  - {what: decode_assignment reverses partitions, at: '«in.integers()»', to: «».reversed()}
  - {what: decode_assignment drops user_data, at: 'readPartitions(in), «wrap(in.data())»', to: 'null'}
  - {what: encode_assignment drops version, at: '.number(«version») .list', to: 'Math.min(version, 0)'}
  - {what: encode_assignment reverses partitions, at: '«owned.partitions»', to: «».reversed()}
  - {what: encode_assignment drops user_data, at: '«bytesOf(userData)») .toBytes', to: 'null'}
  - {what: range_assign count is one more, at: '«Check.notNull("partitions_by_topic: count", count)»', to: '«» == 1 ? 2 : «»'}
  - {what: range_assign drops instance_id, at: '«member.instanceId»', to: 'null'}
  - {what: range_assign drops topics, at: '«member.topics»', to: '«».stream().limit(1).toList()'}
