# Faults for the Java binding that do not follow from the table of operations.
# A value that is read from a frame must still be consumed, so `«» * 0` drops a number and `«».repeat(0)` drops a text.
# Where a case must notice that an argument is one more, only 1 becomes 2. With + 1, a refusal at a limit would do.
# The cases in time-limits.yaml check the unit of many waits. TimeoutTest measures with a clock that a wait lasts long enough.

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
  - {what: a batch overwrites its own strings, at: 'free += «padded»', to: 'extraBlocks.isEmpty() ? padded : 0', test: SendManyTest#aBatchMayNeedSeveralBlocksOfMemory}
  - {what: log drops the exception, at: 'Log.entry(log, «cause»)', to: 'null', test: WorkerTest#entriesHaveTheirExceptionAndLevel}
bindings/java/src/main/java/io/github/eventbroker/Check.java:
  - what: the binding's invalid_argument becomes a subclass
    at: '«new IllegalArgumentException("invalid argument: " + argument + ": " + reason)»'
    to: new NumberFormatException(«».getMessage())
  - {what: not_before is rounded down, at: '== 0 ? 0 : «1»', to: '0', test: ApiTest#aDelayIsRoundedUp}
  - {what: the start end is the oldest, at: '«Abi.EVENT_START_END»', to: '0'}
  - {what: a start is a millisecond late, at: '«millis("start", start)»', to: «» + 1}
  - {what: an option below 1 ms is rounded up, at: '«duration.compareTo(MILLISECOND) < 0»', to: 'false', test: ApiTest#anOptionBelowAMillisecondIsRefused}
  - {what: a duration is rounded down, at: '«Math.ceilDiv(duration.toNanos(), 1_000_000)»', to: duration.toMillis(), test: ApiTest#aDelayIsRoundedUp}
bindings/java/src/main/java/io/github/eventbroker/Handle.java:
  - {what: close is not noticed by the handle, at: 'if («isClosed()»)', to: 'false', test: ApiTest#everyMethodRefusesNullAndThenClose}
  - {what: a failed opening keeps the thread of the log, after: 'LogThread.flush();', at: 'removeUser(«user»)', to: new Object(), test: LogThreadTest#theThreadEndsWithTheLastBroker}
bindings/java/src/main/java/io/github/eventbroker/LogThread.java:
  - {what: a broker drops log, at: 'return «!USERS.isEmpty()»', to: 'false'}
  - {what: close does not wait for the log, at: 'c.writeLog(0, 0)) == «0»', to: '-9', test: LogThreadTest#closeInMemoryWaitsForTheLastEntry}
bindings/java/src/main/java/io/github/eventbroker/Log.java:
  - {what: log has errors as warnings, at: '? «Level.ERROR» :', to: Level.WARNING, test: WorkerTest#entriesHaveTheirExceptionAndLevel}

# Options of the brokers
bindings/java/src/main/java/io/github/eventbroker/BrokerOptions.java:
  - {what: new takes binary false for true, at: '«binary» ? 1 : 0', to: 'true', test: ApiTest#binaryFalseAllowsOnlyText}
  - {what: new takes kafka_limits false for true, at: '«kafkaLimits» ? 1 : 0', to: 'true'}
  - {what: at drops binary false, at: 'binary ? Abi.ON : «Abi.OFF»', to: '0', on: java-file}
  - {what: at takes an omitted binary for false, at: '«binaryIfSet == 0»', to: 'false', test: FileTest#limitsThatAreNotSetNeedNotMatch}
  - {what: publish_many and send_many ignore max_payload, at: '«maxPayload == 0» ?', to: 'true'}
  - {what: connect limits drop max_bytes, at: '.maxBytes(«maxBytes»)', to: 0L, test: OptionsTest#connect}
bindings/java/src/main/java/io/github/eventbroker/ConnectOptions.java:
  - {what: connect drops max_payload, after: 'long write(', at: '«limits.maxPayload»', to: '0', test: OptionsTest#connect}
  - {what: connect takes kafka_limits for binary, at: '«limits.binary»,', to: limits.kafkaLimits, test: OptionsTest#connect}
  - {what: connect drops max_bytes, after: 'long write(', at: '«limits.maxBytes»', to: 0L, test: OptionsTest#connect}
  - {what: connect timeout is too short, after: 'long write(', at: '«timeout»', to: timeout / 1000, test: OptionsTest#connect}
  - {what: connect takes timeout for lease, after: 'long write(', at: '«lease»', to: timeout, test: OptionsTest#connect}
  - {what: connect timeout is too short by default, after: 'long write(', at: '«timeout»', to: '«» == 0 ? 3000 : «»', test: OptionsTest#connectDefaults}
  - {what: connect lease is too short by default, after: 'long write(', at: '«lease»', to: '«» == 0 ? 2000 : «»', test: OptionsTest#connectDefaults}
  - {what: connect drops credentials, after: 'long write(', at: 'c.copy("credentials", «credentials»)', to: 'null', test: OptionsTest#connect}
  - {what: connect drops ca, after: 'long write(', at: 'c.copy("ca", «ca»)', to: 'null', test: OptionsTest#connect}
  - {what: connect takes key for certificate, after: 'long write(', at: 'c.copy("certificate", «certificate»)', to: key, test: OptionsTest#connect}
  - {what: connect takes certificate for key, after: 'long write(', at: 'c.copy("key", «key»)', to: certificate, test: OptionsTest#connect}
  - {what: connect ignores the option capacity, at: '«capacityPerPartition != 0»', to: 'false', test: ConnectTest#onlyAtTakesTheCapacityAsAnOption}
  - {what: at drops capacity, after: 'long writeForAt(', at: '«capacityPerPartition»', to: '0'}
  - {what: at drops max_payload, after: 'long writeForAt(', at: '«limits.maxPayload»', to: '0'}
  - {what: at drops binary, at: '«limits.binaryIfSet»', to: '0'}
  - {what: at drops max_bytes, after: 'long writeForAt(', at: '«limits.maxBytes»', to: 0L}
  - {what: at drops sync, at: '«sync» ? 1 :', to: 'false', test: OptionsTest#at}
  - {what: at drops sync_sends, at: '«syncSends» ?', to: 'true', test: OptionsTest#at}
  - {what: at lacks sync_sends by default, at: 'syncSends = «true»', to: 'false', test: OptionsTest#atDefaults}
  - {what: at takes timeout for lease, after: 'long writeForAt(', at: '«lease»', to: timeout, test: OptionsTest#at}
  - {what: at drops create, at: '«create» ? 0 : 1', to: 'true', on: java-file}
  - {what: at does not create by default, at: 'boolean create = «true»', to: 'false'}
  - {what: at syncs by default, at: '«sync» ? 1 :', to: 'true', test: OptionsTest#atDefaults}
  - {what: at timeout is too short, after: 'long writeForAt(', at: '«timeout»', to: timeout / 1000, test: OptionsTest#at}
  - {what: connect ignores the option create, at: '«!create»', to: 'false', test: ConnectTest#onlyAtTakesTheOptionCreate}

# The event broker
bindings/java/src/main/java/io/github/eventbroker/EventBroker.java:
  - {what: at ignores the file's max_payload, at: '«(int) maxPayload[0]»', to: Abi.EVENT_DEFAULT_PAYLOAD, test: FileTest#batchesHaveTheLimitOfTheFile}
  - {what: from_handle ignores max_payload, at: '«Abi.EVENT_MAX_PAYLOAD»', to: Abi.EVENT_DEFAULT_PAYLOAD, test: ApiTest#aBorrowedBrokerHasTheLimitOfItsOwner}
  - {what: topic ignores max_payload in send_many, at: 'handle.root(), «maxPayload»', to: Abi.EVENT_DEFAULT_PAYLOAD, on: java-handles}
  - {what: create_with has two partitions by default, at: 'createWith(topic, «0», groups)', to: '2'}
  - {what: create_with drops partition_count, at: 'return createWith(topic, «partitionCount»', to: '0'}
  - {what: create_with takes 0 partitions for the default, at: '«partitionCount == 0»', to: 'false', test: FileTest#zeroAndNullAreNotTheDefault}
  - {what: create_group has order key by default, at: 'group, «Order.OMITTED»)', to: '2'}
  - {what: create_group from at has order partition by default, at: 'group, «Order.OMITTED»)', to: '1'}
  - {what: create_group_at has order key by default, at: '(start), «Order.OMITTED»)', to: '2', test: HistoryTest#aStartIncludesTheRecordOfItsTime}
  - {what: create_group_at from at has order partition by default, at: '(start), «Order.OMITTED»)', to: '1'}
  - {what: join takes group for member, at: 'c.eventJoin(topic, group, «member»', to: group}
  - {what: join_with drops partitions from 32, at: 'c.read().bytes(«8»)', to: '4'}
  - {what: poll trims payload, at: '«payloads.text(headers.int32())»', to: «».trim()}
  - {what: settle_with has now 0 by default, at: 'reason, «Consumer.NOW»', to: 0L}
  - {what: send drops timeout, at: 'Sending.send(handle, topic, payload, options, «timeout»)', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: send_many drops timeout, at: 'Sending.sendMany(handle, topic, batchOf(records), «timeout»)', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: cancel takes topic for id, at: 'c.eventCancel(topic, «id»)', to: topic}
  - {what: set_id_window returns the new window, at: '«c.eventSetIdWindow(topic, Check.delayMillis("window", window))»', to: «» * 0 + window.toMillis()}
  - {what: the first page of delayed has one record, at: 'EPOCH, 0, «maxRecords»', to: '1', test: IdTest#timesAreRoundedUp}
  - {what: publish_bytes drops partition, at: 'publish(topic, «partition», Bytes', to: '0', test: ApiTest#everyBrokerCarriesBytes}
  - {what: send_bytes drops its options, at: 'Bytes.payload(payload), «options»);', to: new SendOptions(), test: ApiTest#everyBrokerCarriesBytes}
  - {what: send_bytes with timeout drops its options, at: '(payload), «options», timeout)', to: new SendOptions(), test: ApiTest#everyBrokerCarriesBytes}
  - {what: send_bytes drops timeout, at: '(payload), options, «timeout»)', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: wait_idle timeout is too short, at: 'Deadline.after(«Check.millis("timeout", timeout)»)', to: «» / 1000, test: TimeoutTest#waitingForIdle}
  - {what: redeliver_all takes offset for delivery, at: '«record.delivery()»', to: record.offset()}
  - {what: discard_all redelivers, at: '«discard(topic, group, numbers(deliveries))»', to: 'redeliver(topic, group, numbers(deliveries))'}
  - {what: seek offset has 32 bits, at: 'c.eventSeek(topic, group, partition, «offset»', to: (int) offset}
  - {what: the start oldest is a time, at: '(«Abi.EVENT_START_OLDEST»)', to: '1', test: HistoryTest#theOldestStartIncludesTheEarliestTime}
  - {what: peek drops group, at: 'c.eventPeek(topic, «group»', to: '""'}
  - {what: at alters the bytes of a relative path, at: '«absolute.endsWith(text)»', to: 'true', test: FileTest#aRelativePathKeepsBytesThatAreNoText}
  - {what: backup writes another file, at: 'c.eventBackup(«Check.path("path", path)»)', to: «» + "2", on: java-file}
bindings/java/src/main/java/io/github/eventbroker/Sending.java:
  - {what: send timeout is too short, at: 'null ? Deadline.after(«millis»)', to: millis / 1000, test: TimeoutTest#sending}
  - {what: send timeout is too short in a file, at: 'isConnected() ? Deadline.after(«millis»)', to: millis / 1000, test: TimeoutTest#sending}
  - {what: send with timeout drops its options, at: 'c.allowFull(), topic, payload, «options»', to: new SendOptions()}
  - {what: send with an id in a file never waits, at: 'options.write(c), «millis»', to: 'options.hasId() ? 0L : millis', on: java-file}
  - {what: send_many with an id in a file never waits, after: 'c.eventStartSendMany(', at: '«millis»', to: 'batch.stream().anyMatch(ProducerRecord::hasId) ? 0L : millis', on: java-file}
  - {what: send that waits drops its options, at: 'c.eventStartSend(topic, payload, «options»', to: new SendOptions()}
  - {what: send with id gives up on a late answer, at: '.hasId() || «!Call.isCluster(broker.number)»', to: 'true', test: ClusterTest#aSendWithAnIdWaitsForALateAnswer}
  - {what: topic send drops its options, after: 'c.eventTopicSend(', at: '«Check.notNull("options", options)»', to: new SendOptions(), on: java-handles}
  - {what: send_many without timeout hides full, at: 'trySendMany(«c», topic', to: c.allowFull(), test: SendManyTest#itNeedsNoTimeout}
  - {what: send_many timeout is too short, at: 'Deadline deadline = Deadline.after(«millis»)', to: millis / 1000, test: TimeoutTest#sending}
  - {what: send_many with id gives up on a late answer, at: '«!Call.isCluster(broker.number)» || batch', to: 'true', test: ClusterTest#aSendWithAnIdWaitsForALateAnswer}
  - {what: send_many that waits drops its result, at: '«c.eventSenderStop(c.output(), count)»', to: 'Math.min(«», 1)'}
  - {what: send clears the interrupt, at: '«Thread.currentThread()».interrupt()', to: new Thread(), test: WaitTest#anInterruptedSendThrowsOnlyIfNothingIsPublished}
  - what: send throws after an interrupt although the record is published
    at: 'return «Call.run(sender, stop)»'
    to: 'java.util.Optional.of(«»).filter(_ -> !Thread.interrupted()).orElseThrow(InterruptedException::new)'
    test: WaitTest#anInterruptedSendThrowsOnlyIfNothingIsPublished
bindings/java/src/main/java/io/github/eventbroker/SendOptions.java:
  - {what: send drops a time without key and headers, at: '«time != NO_TIME» ||', to: 'false'}
  - {what: send drops a key without time and headers, at: '«!key.isEmpty()» ||', to: 'false', test: ApiTest#aSingleAttributeIsSent}
  - {what: send drops headers without time and key, at: '«!headers.isEmpty()»', to: 'false', test: ApiTest#aSingleAttributeIsSent}
  - {what: send drops a single id, at: '|| «hasId()»', to: 'false'}
  - {what: send drops a single delay, at: '«delay != 0»', to: 'false'}
  - {what: send drops a single not_before, at: '«notBefore != 0»', to: 'false'}
  - {what: send drops a single partition, at: '&& «partition == null»', to: 'true'}
  - {what: send drops latest without id, at: '«!latest»', to: 'true', test: SendManyTest#anErrorNamesTheRecord}
  - {what: send takes name for value in headers, at: 'headers.add(«value»)', to: 'value == null ? null : name'}
  - {what: send takes latest false for true, at: 'this.latest = «latest»', to: 'true'}
bindings/java/src/main/java/io/github/eventbroker/ProducerRecord.java:
  - {what: send_many trims payload, at: '"payload", «record.payload»', to: 'record.payload == null ? null : record.payload.trim()'}
  - {what: send_many takes bytes for text, at: '«Bytes.payload(payload)»', to: new String(payload), test: SendManyTest#itTakesBytes}
bindings/java/src/main/java/io/github/eventbroker/Bytes.java:
  - {what: payload_bytes encodes text, at: '«of(payload())»', to: payload().getBytes(UTF_8), test: ApiTest#everyBrokerCarriesBytes}
  - {what: bytes are sent as text, at: 'null : «asString(bytes)»', to: 'new String(bytes, UTF_8)', test: ApiTest#everyBrokerCarriesBytes}

# Topics and consumers
bindings/java/src/main/java/io/github/eventbroker/Topic.java:
  - {what: topic publish drops partition, at: 'c.eventTopicPublish(«partition»', to: 'Math.min(partition, 0)', on: java-handles}
  - {what: topic publish drops offset, at: '«c.eventTopicPublish(partition, payload)»', to: 'Math.min(«», 0)', on: java-handles}
  - {what: topic send with timeout drops its options, at: 'send(name, payload, «options»', to: new SendOptions(), on: java-handles}
  - {what: topic send drops timeout, at: 'send(name, payload, options, «timeout»', to: Duration.ZERO, test: TimeoutTest#sending}
  - {what: topic send_many drops timeout, at: 'sendMany(name, records, «timeout»', to: Duration.ZERO, test: TimeoutTest#sending}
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
  - {what: next that waits has max_records one, at: 'take(List.of(), «maxRecords»', to: '1'}
  - {what: next that waits drops settled, at: 'new Taken(«first.settled»', to: List.of()}
  - {what: next drops timeout, at: 'await(maxRecords, «deadline»)', to: Deadline.after(0), test: TimeoutTest#taking}
  - {what: next timeout is too short, after: 'Check.range("max_records"', at: '«Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#taking}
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
  - {what: next trims payload, at: '«texts.text(headers.int32())»', to: «».trim()}
bindings/java/src/main/java/io/github/eventbroker/Attributes.java:
  - {what: attributes have an empty key for none, at: '«key.isEmpty()»', to: 'false'}
  - {what: attributes drop id, at: 'headers, «id»);', to: 'null'}
  - {what: header ignores name, at: '«header.name.equals(name)»', to: 'true'}
bindings/java/src/main/java/io/github/eventbroker/FrameReader.java:
  - {what: a missing time is 1970, at: '«millis == 0»', to: 'false', test: ApiTest#aDelayIsRoundedUp}
# Services and loops
bindings/java/src/main/java/io/github/eventbroker/ServeOptions.java:
  - {what: serve has two workers by default, at: 'int workers = «1»', to: '2'}
  - {what: serve has no max_attempts by default, after: 'c.options(', at: '«maxAttempts»', to: '«» == 0 ? Abi.OFF : «»'}
  - {what: serve from at has order partition by default, at: '«EventBroker.Order.OMITTED»', to: '1'}
  - {what: serve has backoff 10 by default, after: 'c.options(', at: '«backoff»', to: '«» == 0 ? 10 : «»'}
  - {what: serve hides workers from the library, at: 'c.options( «workers»', to: '1'}
  - {what: serve drops max_attempts, after: 'c.options(', at: '«maxAttempts»', to: '«» == 0 ? 0 : 3'}
  - {what: serve backoff is too short, after: 'c.options(', at: '«backoff»', to: «» / 1000}
  - {what: serve takes max_attempts 0 and backoff 0 for defaults, at: 'value == 0 ? «Abi.OFF»', to: '0', test: WorkerTest#zeroMeansNoLimitAndNoBackoff}
  - {what: serve drops member, at: 'c.copy("member", «member»)', to: 'null'}
  - {what: serve drops max_backoff, after: 'c.options(', at: '«maxBackoff»', to: 0L}
  - {what: serve drops jitter, at: 'jitter ? «Abi.ON»', to: Abi.OFF}
  - {what: serve drops jitter false, at: 'Abi.ON : «Abi.OFF»', to: '0'}
  - {what: serve has no jitter by default, after: 'c.options(', at: '«jitter»', to: '«» == 0 ? Abi.OFF : «»'}
  - {what: serve drops retry_for, after: 'c.options(', at: '«retryFor»', to: 0L}
  - {what: serve handler_timeout is too short, after: 'c.options(', at: '«handlerTimeout»', to: 'Math.ceilDiv(«», 1000)'}
  - {what: serve drops order, after: 'c.options(', at: '«order»', to: '0'}
  - {what: serve drops prefetch, after: 'c.options(', at: '«prefetch»', to: '0'}
  - {what: serve has prefetch by default, after: 'c.options(', at: '«prefetch»', to: '«» == 0 ? 1 : «»', test: OptionsTest#noPrefetchByDefault}
bindings/java/src/main/java/io/github/eventbroker/ConsumeOptions.java:
  - {what: consume drops order, at: 'service.order(«order»)', to: 'order == null ? null : EventBroker.Order.PARTITION'}
  - {what: consume drops max_attempts, at: 'service.maxAttempts(«maxAttempts»)', to: 'maxAttempts < 0 ? maxAttempts : 3'}
  - {what: consume retry_for is too long, at: 'service.retryFor(«retryFor»)', to: «».multipliedBy(1000)}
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
  - {what: on_error gets no record, at: 'onError.accept(«cursor.record»', to: 'null'}
  - {what: on_error gets another error, at: 'onError.accept(cursor.record, «error»)', to: new RuntimeException(error)}
  - {what: on_assigned and on_revoked get no partitions, at: 'partitions(«c.read().int64()»)', to: 0L}
  - {what: serve drops the reason of a handler that throws, at: '«Reason.of(error)»', to: '""'}
  - {what: running is always true, at: '«member.call(Call::eventServiceRunning) == 1»', to: 'true'}
  - {what: stop drains, at: '«Abi.EVENT_UNTIL_STOPPED», Deadline.NO_LIMIT', to: Abi.EVENT_UNTIL_DRAINED}
  - {what: stop with a limit drains, at: '«Abi.EVENT_UNTIL_STOPPED», Check', to: Abi.EVENT_UNTIL_DRAINED}
  - {what: stop drops limit, at: 'STOPPED, «Check.millis("timeout", timeout)»)', to: «» * 0, test: TimeoutTest#stopping}
  - {what: stop limit is too short, at: 'STOPPED, «Check.millis("timeout", timeout)»)', to: «» / 1000, test: TimeoutTest#stopping}
  - {what: stop drops late records, at: '«late.stream().map(this::held).toList()»', to: List.of()}
  - {what: drain stops, at: '«Abi.EVENT_UNTIL_DRAINED», Deadline.NO_LIMIT', to: Abi.EVENT_UNTIL_STOPPED}
  - {what: drain with a limit stops, at: '«Abi.EVENT_UNTIL_DRAINED», millis', to: Abi.EVENT_UNTIL_STOPPED}
  - {what: drain drops limit, at: 'millis = «Check.millis("timeout", timeout)»', to: «» * 0, test: TimeoutTest#stopping}
  - {what: drain limit is too short, at: 'millis = «Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#stopping}
  - {what: drain interrupts no handler, at: 'if («deadline.isOver()»)', to: 'false', test: WorkerTest#aDrainThatLeavesRecordsThrowsAndInterruptsItsHandlers}
  - {what: service_idle drops limit, at: 'IDLE, «Check.millis("timeout", timeout)»', to: «» * 0, test: TimeoutTest#waitingForIdle}
  - {what: service_idle limit is too short, at: 'IDLE, «Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#waitingForIdle}
  - {what: service_idle drops the failure, at: '? «failure» : crash', to: 'null'}
  - {what: service_wait stops, at: '«Abi.EVENT_UNTIL_ENDED», Deadline.NO_LIMIT', to: Abi.EVENT_UNTIL_STOPPED}
  - {what: service_wait drops limit, at: 'ENDED, «Check.millis("timeout", timeout)»', to: «» * 0, test: TimeoutTest#stopping}
  - {what: service_wait limit is too short, at: 'ENDED, «Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#stopping}
  - {what: close_service does not wait, at: '«!Closing.awaitService(member.handle)»', to: 'true'}
  - {what: close does not wait, at: '«!Closing.awaitBroker(broker)»', to: 'true', test: CloseTest#aBrokerFinishesItsPipeline}
  - {what: an interrupted close stops other brokers, at: '«service.member.broker.number == broker.number»', to: 'true', test: CloseTest#anInterruptClosesTheBrokerAndCostsNoAttempt}
  - {what: on_error gets a batch of several, at: '«(verdict & Abi.EVENT_SHARED) == 0»', to: 'true'}
  - {what: service_idle drops the failure of a batch, at: '«(result & Abi.EVENT_COUNTED_FIRST) != 0»', to: result == Abi.EVENT_COUNTED_FIRST, test: ServeBatchesTest#aLambdaWithoutOptionsHasAResult}
  - {what: run drops its last service, at: 'c.eventRun(c.words(handles), «handles.length»', to: 'Math.min(«», 1)'}
  - {what: run stops no service after an interrupt, at: 'stopTogether(«handles»)', to: 'new long[0]', test: RunTest#anInterruptStopsAllServicesAndWaitsForTheirHandlers}
bindings/java/src/main/java/io/github/eventbroker/Closing.java:
  - {what: close_service stops, at: '«Abi.EVENT_UNTIL_CLOSED»', to: Abi.EVENT_UNTIL_STOPPED, test: CloseTest#aServiceFinishesWhatItsHandlerSends}
  - {what: close holds up a shutdown, at: '«Log.isShuttingDown()»', to: 'false', test: CloseTest#aHookDoesNotWaitForEverForAHandlerThatExits}
bindings/java/src/main/java/io/github/eventbroker/Caller.java:
  - {what: a virtual thread counts as its carrier, at: '«thread.isVirtual()»', to: 'false', test: RoomTest#aStopEndsTheWaitsOfItsThreadsAndCostsNoAttempt}
bindings/java/src/main/java/io/github/eventbroker/HandlerResult.java:
  - {what: serve acks a handler that returns false, at: 'when «!b»', to: 'b && !b', test: HandlerResultTest#aFailureFailsTheAttemptOfAService}
  - {what: serve acks the -1 of publish, at: 'Long n when n == «-1»', to: '-9', test: HandlerResultTest#aFailureFailsTheAttemptOfAService}
  - {what: serve acks a stream, at: '«IS_UNFINISHED.get(part.getClass())»', to: 'part == this', test: HandlerResultTest#aFailureFailsTheAttemptOfAService}
  - {what: serve does not wait for futures, at: '«parts».awaitFutures()', to: new HandlerResult(), test: HandlerResultTest#aFailureFailsTheAttemptOfAService}
  - {what: serve waits for no future after a failure, at: '«(future = futures.poll()) != null»', to: 'failure == null && «»', test: HandlerResultTest#aFailureDoesNotEndTheWait}
  - {what: an interrupt cancels no future, at: '«future».cancel(true)', to: new java.util.concurrent.CompletableFuture<Object>(), test: HandlerResultTest#anInterruptCancelsTheFutureOfALoopAndCostsNoAttempt}
  - {what: an interrupt acks the record of a loop, at: 'forEach(«HeldRecord::release»)', to: 'HeldRecord::attempt', test: HandlerResultTest#anInterruptCancelsTheFutureOfALoopAndCostsNoAttempt}
  - {what: a settled record fails by its result, at: '«records.stream().anyMatch(HeldRecord::awaitsResult)»', to: 'true', test: HandlerResultTest#aSettledRecordHasNoFailureByItsResult}
  - {what: one settled record excuses a batch, at: '«records.stream().anyMatch(HeldRecord::awaitsResult)»', to: 'records.stream().allMatch(HeldRecord::awaitsResult)', test: HandlerResultTest#aFailureOfABatchFailsItsUnsettledRecords}
bindings/java/src/main/java/io/github/eventbroker/JoinRules.java:
  - {what: join_with from at has order partition by default, at: '«EventBroker.Order.OMITTED»', to: '1'}
bindings/java/src/main/java/io/github/eventbroker/Records.java:
  - {what: consume does not watch handler_timeout, at: 'if («supervised»)', to: 'false'}
  - {what: consume drops timeout, at: 'timeout = «options.timeout»', to: 'Math.min(«», 0)', test: TimeoutTest#taking}
  - {what: batches without wait drop size, at: 'batches(«size», Duration.ZERO)', to: '1', test: ApiTest#takesLongBinaryRecordsInOneCall}
  - {what: consume acks a body that throws, at: '«Abi.EVENT_FAIL»', to: Abi.EVENT_ACK}
  - {what: consume drops the reason of a body that throws, at: '«Reason.of(e)»', to: 'null', test: WorkerTest#aReasonMayHaveHalfOfASurrogatePair}
bindings/java/src/main/java/io/github/eventbroker/Member.java:
  - {what: a handler's record has group for topic, at: 'read(«member.topic», in', to: member.group}
  - {what: a batch has group for topic, at: 'read(«member.topic», count', to: member.group}
  - {what: batches size is one more, at: '«Check.range("size", size, 1, Abi.EVENT_MAX_BATCH)»', to: 'Math.min(«» + 1, Abi.EVENT_MAX_BATCH)'}
  - {what: batches drop wait, at: '«Check.optionMillis("wait", wait)»', to: «» * 0}
  - {what: batches wait is too short, at: '«Check.optionMillis("wait", wait)»', to: «» / 1000, test: TimeoutTest#taking}
  - {what: serve_batches has another default size, at: 'new Batching(«64»', to: '63', test: ServeBatchesTest#aBatchHas64RecordsByDefault}
  - {what: serve_batches takes prefetch, at: 'if («batching != null»)', to: 'false', test: ServeBatchesTest#aRefusedOptionAddsNoGroup}
  - {what: batch is reversed, at: '«ConsumerRecord.read(member.topic, count, c)»', to: «».reversed()}
  - {what: batches drop timeout, at: 'wait, «timeout», slice', to: 'Math.min(timeout, 0)', test: TimeoutTest#taking}
bindings/java/src/main/java/io/github/eventbroker/HeldRecord.java:
  - {what: handled drops topic, at: '«record.topic()»', to: '""'}
  - {what: handled drops partition, at: '«record.partition()»', to: '0'}
  - {what: handled drops offset, at: '«record.offset()»', to: 0L}
  - {what: handled drops payload, at: '«record.payload()»', to: '""'}
  - {what: handled attempt is always one, at: '«record.attempt()»', to: '1'}
  - {what: a handler sees no attributes, at: '«record.attributes()»', to: Attributes.NONE}
  - {what: revoked is always false, at: '«!member.settle(record.delivery(), Abi.EVENT_KEEP, 0, null)»', to: «» && false}
  - {what: a settled record is revoked after its loop, at: '«!settled»', to: 'true', test: WorkerTest#aSettledRecordIsNotRevokedAfterItsLoop}
  - {what: settle ack becomes release, at: '«Abi.EVENT_ACK»', to: Abi.EVENT_RELEASE}
  - {what: settle retry without rest ignores backoff, at: '«Abi.EVENT_FAIL», 0, Check', to: Abi.EVENT_RETRY}
  - {what: settle retry without rest drops reason, at: 'FAIL, 0, «Check.reason(reason)»', to: 'null'}
  - {what: settle retry becomes release, at: '«Abi.EVENT_RETRY», Check.millis("rest", rest), Check', to: Abi.EVENT_RELEASE}
  - {what: settle retry drops rest, at: '«Check.millis("rest", rest)», Check', to: «» * 0}
  - {what: settle retry drops reason, at: 'rest), «Check.reason(reason)»', to: 'null'}
  - {what: settle reject becomes retry, at: '«Abi.EVENT_REJECT», 0, Check', to: Abi.EVENT_RETRY}
  - {what: settle reject drops reason, at: 'REJECT, 0, «Check.reason(reason)»', to: 'null'}
  - {what: settle release becomes retry, at: '«Abi.EVENT_RELEASE»', to: Abi.EVENT_RETRY}
  - {what: settle release drops rest, at: 'RELEASE, «Check.millis("rest", rest)»', to: «» * 0}
  - {what: settle rest is too short, at: 'outcome, «rest», reason)', to: rest / 1000}
  - {what: settle is always true, at: '«member.settle(record.delivery(), outcome, rest, reason)»', to: «» || true}
bindings/java/src/main/java/io/github/eventbroker/Batch.java:
  - {what: settle_batch ack becomes retry, at: '«Abi.EVENT_ACK»', to: Abi.EVENT_FAIL}
  - {what: settle_batch retry becomes ack, at: '«Abi.EVENT_FAIL», Check', to: Abi.EVENT_ACK}
  - {what: a settled batch fails by its result, at: '«HeldRecord::markAnswered»', to: 'HeldRecord::attempt', test: HandlerResultTest#aSettledRecordHasNoFailureByItsResult}
  - {what: settle_batch drops reason, at: '«Check.reason(reason)»', to: 'null'}

# The message broker
bindings/java/src/main/java/io/github/eventbroker/MessageBroker.java:
  - {what: message connect drops name, at: 'c.messageConnect(url, «name»', to: '"default"', test: ConnectTest#theLibraryGetsTheArguments}
  - {what: message connect max_attempts is one more, at: 'c.messageConnect(url, name, «maxAttempts»', to: «» + 1, test: ConnectTest#theLibraryGetsTheArguments}
  - {what: message connect drops its options, at: 'name, maxAttempts, «options».', to: new ConnectOptions(), test: ConnectTest#theLibraryGetsTheArguments}
  - {what: message connect_existing drops name, at: 'url, «name», options.', to: '"default"', test: ConnectTest#theLibraryGetsTheArguments}
  - {what: message connect_existing drops its options, at: 'url, name, «options».', to: new ConnectOptions(), test: ConnectTest#theLibraryGetsTheArguments}
  - {what: message poll trims payload, at: '«payloads.text(headers.int32())»', to: «».trim()}

# Pub-sub
bindings/java/src/main/java/io/github/eventbroker/PubSubOptions.java:
  - {what: pubsub drops workers, after: 'c.options(', at: '«workers»', to: '0'}
  - {what: pubsub handler_timeout is too short, after: 'c.options(', at: '«handlerTimeout»', to: «» / 1000, test: OptionsTest#pubSub}
  - {what: pubsub takes max_attempts 0 for the default, at: '«Abi.PUBSUB_NO_LIMIT»', to: '0'}
  - {what: pubsub hides block_timeout from the library, after: 'c.options(', at: '«blockTimeout»', to: 0L, test: OptionsTest#pubSub}
  - {what: pubsub block_timeout is too short by default, at: 'long blockTimeout = «DEFAULT_BLOCK_TIMEOUT»', to: 1L, test: OptionsTest#pubSub}
  - {what: pubsub drops path, at: 'c.copy("path", «path»)', to: 'null', test: OptionsTest#pubSub}
  - {what: pubsub drops sync, at: '«sync» ? 1 :', to: 'false', test: OptionsTest#pubSub}
  - {what: pubsub syncs by default, at: '«sync» ? 1 :', to: 'true', test: OptionsTest#pubSubDefaults}
  - {what: pubsub drops sync_sends, at: '«syncSends» ?', to: 'true', test: OptionsTest#syncOff}
  - {what: pubsub lacks sync_sends by default, at: 'syncSends = «true»', to: 'false', test: OptionsTest#pubSubDefaults}
bindings/java/src/main/java/io/github/eventbroker/SubscribeOptions.java:
  - {what: the default policy drops, at: '«PubSub.Policy.KEEP»', to: PubSub.Policy.DROP}
  - {what: subscribe hides filter from the library, at: '«filter == null»', to: 'true'}
bindings/java/src/main/java/io/github/eventbroker/PubSub.java:
  - {what: pubsub block_timeout is too short, at: '«Check.notNull("options", options).blockTimeout»', to: «» / 1000, test: TimeoutTest#publishing}
  - {what: pubsub from_handle drops block_timeout, at: 'blockTimeout = «-1»', to: '0', test: TimeoutTest#publishing}
  - {what: create_topic has retain 1 by default, at: 'createTopic(topic, «0»)', to: '1'}
  - {what: pubsub publish that waits drops offset, at: '«c.pubsubPublishWait(topic, payload, slice)»', to: «» * 0, test: PubSubTest#aPublisherWaitsForRoomOrAnInterrupt}
  - {what: pubsub wait_idle timeout is too short, at: '«Check.millis("timeout", timeout)»', to: «» / 1000, test: TimeoutTest#publishing}
  - {what: pubsub seek offset has 32 bits, at: 'c.pubsubSeek(topic, name, «offset»)', to: (int) offset}
  - {what: pubsub dead_letters drops error, at: 'attempts, «texts.text(headers.int32())»', to: «».repeat(0)}
  - {what: pubsub backup writes another file, at: '«Check.path("path", path)»', to: «» + "2", test: PubSubTest#aFileKeepsTheState}
  - {what: pubsub close delivers nothing, at: '«!borrowed» &&', to: 'false'}
  - {what: pubsub close drops log, at: 'c.pubsubClose(«0»)', to: 'c.nextLog(0, 0) * 0'}
bindings/java/src/main/java/io/github/eventbroker/Subscriptions.java:
  - {what: subscribe drops filter, at: '«options.filter»', to: 'null'}
  - {what: filter counts as confirmed in drain, at: '«Abi.PUBSUB_FILTERED»', to: Abi.PUBSUB_CONFIRMED}
  - {what: calls_of trims payload, at: '«texts.text(in.int64())», attempt', to: «».trim()}
  - what: pubsub handlers share a lock, so a stuck handler holds up other threads
    at: «subscription.handler.onMessage(delivery.topic, delivery.message)»
    to: 'switch (0) { default -> { synchronized (Subscriptions.class) { yield «»; } } }'
  - {what: subscribe takes ret false for true, at: '«subscription.handler.onMessage(delivery.topic, delivery.message)»', to: «» || true}

# Range assignment
bindings/java/src/main/java/io/github/eventbroker/Assign.java:
  - {what: a subscription has generation_id 0 by default, at: 'List.of(), «-1»', to: '0', test: ApiTest#shortConstructorsHaveTheDefaultsOfKafka}
  - {what: a subscription has version 1 by default, at: 'this(«0», topics', to: '1', test: ApiTest#shortConstructorsHaveTheDefaultsOfKafka}
  - {what: a member has an instance_id by default, at: 'this(id, topics, «null»)', to: id, test: ApiTest#shortConstructorsHaveTheDefaultsOfKafka}
