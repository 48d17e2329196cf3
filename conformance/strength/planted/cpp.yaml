# Faults of the C++ binding that do not follow from the table of operations.
# Each `test` is in bindings/cpp/tests/stub_test.cpp.
# Where a case must notice that an argument is off by one, only 1 becomes 2. With + 1, a refusal at a limit would do.

# Constructors, at and connect.
bindings/cpp/include/eventbroker/handle.hpp:
  - {what: publish_many lacks the adopted max_payload, at: 'BrokerOptions{«max_payload»}', to: '0', test: Stub.PayloadLimit}
  - {what: from_handle closes the broker of a service, at: 'Owner(handle, «false»)', to: 'true'}

bindings/cpp/include/eventbroker/options.hpp:
  - {what: at drops capacity, at: '«given.capacity»', to: 'std::optional<Integer>()'}
  - {what: at drops max_payload, at: '«given.max_payload».value_or(0)', to: 'std::optional<Integer>()'}
  - {what: at drops binary, at: '«to_switch(given.binary)»', to: '0'}
  - {what: at drops max_bytes, at: '«given.max_bytes».value_or(0)', to: 'std::optional<Integer>()'}
  - {what: at drops sync, at: '(«given.sync»,', to: 'false', test: Stub.At}
  - {what: at drops sync_sends, at: '«given.sync_sends»', to: 'true', test: Stub.SyncOff}
  - {what: at drops create, at: '!«given.create»', to: 'true', test: Stub.At}
  - {what: at takes 0 for the default, at: '«option && value == 0»', to: 'false', test: Stub.ZeroIsNotTheDefault}
  - {what: connect drops max_payload, at: '= «given.max_payload»;', to: '0', test: Stub.Connect}
  - {what: connect drops binary, at: '= «given.binary»;', to: 'false', test: Stub.Connect}
  - {what: connect drops max_bytes, at: '= «given.max_bytes»;', to: '0', test: Stub.Connect}
  - {what: connect timeout is too short, at: '«zero_if_omitted("timeout", given.timeout)»', to: «» / 1000, test: Stub.Connect}
  - {what: connect takes timeout for lease, at: '«given.lease»', to: given.timeout, test: Stub.Connect}
  - {what: connect drops credentials, at: '«Text(given.credentials).size()»', to: '0', test: Stub.Connect}
  - {what: connect drops ca, at: '«Text(given.ca).size()»', to: '0', test: Stub.Connect}
  - {what: connect drops certificate, at: '«Text(given.certificate).size()»', to: '0', test: Stub.Connect}
  - {what: connect takes certificate for key, at: '«given.key».data()', to: given.certificate, test: Stub.Connect}
  - {what: default max_payload is too large, at: 'std::int64_t max_payload = «0»', to: EB_EVENT_MAX_PAYLOAD}
  - {what: default max_payload of message is too small, at: 'std::int64_t max_payload = «0»', to: EB_EVENT_DEFAULT_PAYLOAD}
  - {what: connect sets max_bytes, at: 'std::int64_t max_bytes = «0»', to: '1', test: Stub.Connect}
  - {what: at does not create by default, at: 'create = «true»', to: 'false'}
  - {what: at syncs by default, at: 'bool sync = «false»', to: 'true', test: Stub.At}
  - {what: at lacks sync_sends by default, at: 'sync_sends = «true»', to: 'false', test: Stub.At}
  - {what: default timeout of connect is too short, at: 'seconds(«30»)', to: '3', test: Stub.Connect}
  - {what: default lease is too short, at: 'seconds(«10»)', to: '2', test: Stub.Connect}

# Kinds of errors.
bindings/cpp/include/eventbroker/error.hpp:
  - {what: invalid_argument becomes internal, at: '«throw std::invalid_argument(message(status))»', to: throw internal_error(message(status))}
  - {what: closed becomes invalid_argument, at: '«throw closed_error(message(status))»', to: throw std::invalid_argument(message(status))}
  - {what: timed_out becomes full, at: '«throw timed_out_error(message(status))»', to: throw full_error(message(status))}
  - {what: full becomes timed_out, at: '«throw full_error(message(status))»', to: throw timed_out_error(message(status))}
  - {what: forked becomes closed, at: '«throw forked_error(message(status))»', to: throw closed_error(message(status)), test: Stub.Errors}
  - {what: in_use becomes damaged, at: '«throw in_use_error(message(status))»', to: throw damaged_error(message(status)), test: Stub.Errors}
  - {what: damaged becomes storage, at: '«throw damaged_error(message(status))»', to: throw storage_error(message(status)), test: Stub.Errors}
  - {what: storage becomes disk_full, at: '«throw storage_error(message(status))»', to: throw disk_full_error(message(status)), test: Stub.Errors}
  - {what: disk_full becomes full, at: '«throw disk_full_error(message(status))»', to: throw full_error(message(status)), test: Stub.Errors}
  - {what: unreachable becomes timed_out, at: 'switch («status»)', to: 'status == EB_UNREACHABLE ? +EB_TIMED_OUT : status', test: Stub.Errors}
  - {what: unknown_outcome becomes timed_out, at: '«throw unknown_outcome_error(message(status))»', to: throw timed_out_error(message(status)), test: Stub.Errors}
  - {what: internal becomes storage, at: '«throw internal_error(message(status))»', to: throw storage_error(message(status)), test: Stub.Errors}
  - {what: unreachable drops its cause, at: '«eb_last_cause()»', to: '0', test: Stub.UnreachableHasACause}
  - {what: an error drops its message, at: '«size <= 0»', to: 'true', test: Stub.ErrorNamesTheArgument}

# The calls of EventBroker.
bindings/cpp/include/eventbroker/event.hpp:
  - {what: at drops its options, at: 'detail::convert(«options»)', to: AtOptions()}
  - {what: join_with limits max_attempts by default, at: 'max_attempts.value_or(«0»)', to: '3'}
  - {what: start_send ignores timeout, at: '«detail::check_timeout(options.timeout) > 0»', to: 'false', test: Stub.StartSend}
  - {what: start_send drops its options, at: 'call_with(«options»,', to: SendOptions(), test: Stub.StartSend}
  - {what: a sender has a timeout, at: 'given, «-1»,', to: '1000', test: Stub.Timeouts}
  - {what: a sender of a batch has a timeout, at: 'batch..., «-1», &sender', to: '1000', test: Stub.Timeouts}
  - {what: publish_many lacks max_payload of at, at: '«adopted.max_payload»', to: '0', test: Stub.PayloadLimit}
  - {what: create_group_at drops start, at: 'if («start»)', to: 'std::nullopt'}
  - {what: close does not wait for its warning, at: '«write_log(nullptr)»', to: void(), test: Stub.ClosingWaitsForTheLoggerUnlessItIsBehind}
  - {what: close leaves the work, at: 'close_services(«owned»)', to: '0'}
  - {what: close drops the error of the file, at: '= «owned_handle()»', to: '0', test: Stub.CloseThrows}
  - {what: a destructor drops the error of the file, at: 'log_error(«error»)', to: 'std::make_exception_ptr(std::bad_alloc())', test: Stub.ADestructorPrintsTheErrorOfClose}
  - {what: create drops partition_count, at: '«count», names.data()', to: '0'}
  - {what: create takes a partition_count of 0 for the default, at: '«count == 0»', to: 'false', test: Stub.ZeroIsNotTheDefault}
  - {what: join cuts member short, after: eb_event_join(, at: '«member.size()»', to: 'std::min<std::int64_t>(«», 1)'}
  - {what: retain max_bytes is too large, after: eb_event_retain(, at: '«max_bytes.value("max_bytes")»', to: '«» > 0 && «» < 1000000 ? 2 * «» : «»'}
  - {what: publish_many lacks max_payload, at: 'messages, «payload_limit()»', to: EB_EVENT_DEFAULT_PAYLOAD}
  - {what: send_many drops timeout, at: 'topic, records, «timeout»', to: Duration(), test: Stub.Timeouts}
  - {what: send_many waits by default, after: '> send_many(Text topic', at: 'milliseconds(«0»)', to: '1000', test: Stub.Timeouts}
  - {what: cancel shortens the id, at: 'eb_event_cancel, topic, «id»', to: 'id.size() > 1 ? Text(std::string_view(id.data(), id.size() - 1)) : «»'}
  - {what: start_send_many has one receipt, at: 'sender, «records.size()»', to: '1', test: Stub.StartSendMany}
  - {what: settle_with takes a now of -1 for the current time, at: '? «-2» :', to: '-1'}
  - {what: settle_with takes 1970 for the current time, at: 'time = «-1»;', to: '0'}
  - {what: wait_idle timeout is too short, at: '«detail::check_time("timeout", timeout).count()»', to: «» / 1000, test: Stub.Timeouts}
  - {what: default timeout of wait_idle is too short, at: 'seconds(«10»)', to: '1', test: Stub.Timeouts}
  - {what: peek drops group, after: eb_event_peek, at: 'topic, «group», partition.value', to: Text("")}
  - {what: backup cuts the path of the file short, at: '«path.size()»', to: «» - 1, on: cpp-file}

bindings/cpp/include/eventbroker/log.hpp:
  - {what: a call waits for a Logger that is behind, at: '«is_behind» ?', to: 'is_behind && false', test: Stub.ClosingWaitsForTheLoggerUnlessItIsBehind}

bindings/cpp/include/eventbroker/argument.hpp:
  - {what: an option that is false becomes the default, at: 'EB_ON : «EB_OFF»', to: eb_switch(0), test: Stub.OmittedAndGiven}
  - {what: sync_sends of false becomes the default, at: 'EB_SYNC_SENDS : «EB_OFF»', to: '0', test: Stub.SyncOff}
  - {what: a timeout of stop or send_many is too short, at: '«check_time("timeout", *timeout).count()»', to: «» / 1000}
  - {what: no limit for stop or drain becomes 0, at: '.count() : «-1»', to: '0'}
  - {what: not_before is rounded down, at: 'is_cut_ ? «1»', to: '0', test: Stub.StartSendDelays}
  - {what: a timeout may be negative, at: '«time < std::chrono::milliseconds(0)»', to: 'false'}

bindings/cpp/include/eventbroker/batch.hpp:
  - {what: publish_many takes a null payload for empty, at: 'null ? «-1»', to: '0', test: Stub.NullInABatch}

# Sending.
bindings/cpp/include/eventbroker/send_options.hpp:
  - {what: send waits by default, at: 'timeout = std::chrono::milliseconds(«0»)', to: '1000', test: Stub.Timeouts}

bindings/cpp/include/eventbroker/producer_record.hpp:
  - {what: ProducerRecord drops key, at: ' key(«std::move(its_key)»)', to: Key(), test: Stub.StartSendMany}
  - {what: ProducerRecord drops headers, at: ' headers(«std::move(its_headers)»)', to: 'std::vector<Header>()', test: Stub.StartSendMany}

bindings/cpp/include/eventbroker/send_records.hpp:
  - {what: send drops partition 0, at: 'has_partition = «1»', to: 'given.partition->value(argument) != 0'}
  - {what: send drops the time 0, at: 'has_time = «1»', to: 'given.time->since_1970().count() != 0'}
  - {what: send takes 1970 for the current time, at: 'options.size = «sizeof options»', to: '(options.has_time = 1, «»)', test: Stub.SendWithoutATime}
  - {what: send takes a null id for none, at: ': «1»;', to: '0', test: Stub.StartSend}
  - {what: send drops key, at: 'if («given.key»)', to: 'std::nullopt', test: Stub.SendWithoutATime}
  - {what: send drops id, at: 'if («given.id»)', to: 'std::nullopt'}
  - {what: send drops latest, at: '«given.latest»', to: 'false'}
  - {what: send drops not_before, at: '«given.not_before»', to: 'std::nullopt'}
  - {what: send delay is too short, at: '«given.delay.value_or(Duration()).count()»', to: «» / 1000, test: Stub.StartSendDelays}
  - {what: send timeout is too short, at: '«check_timeout(given.timeout)»', to: '«» > 0 ? «» / 1000 : «»'}
  - {what: no limit for send becomes 0, at: '«check_timeout(given.timeout)»', to: 'std::max<std::int64_t>(«», 0)', test: Stub.Timeouts}
  - {what: send_many with an id is always the latest, at: '«record.latest()»', to: '«» || (record.delay().count() > 0 && !record.id().empty())'}
  - {what: send_many mixes up the headers of its records, at: 'next_header += «given[i].headers.size()»', to: '0', test: Stub.StartSendMany}
  - {what: send_many timeout is too short, at: 'limit = «check_timeout(timeout)»', to: «» / 1000}

bindings/cpp/include/eventbroker/sender.hpp:
  - {what: Sender timeout is too short, at: '«detail::check_time("timeout", timeout).count()»', to: «» / 1000, test: Stub.SenderWaits}
  - {what: Sender wait_for is always true, at: '«detail::check(eb_event_sender_wait(handle(), detail::check_time("timeout", timeout).count())) == 1»', to: «» || true, test: Stub.SenderWaits}

bindings/cpp/include/eventbroker/receipt.hpp:
  - {what: a receipt has no partition, at: '«written.partition»', to: '0', test: Stub.StartSend}
  - {what: a receipt has no offset, at: '«written.offset»', to: '0', test: Stub.StartSend}

# Handles.
bindings/cpp/include/eventbroker/topic.hpp:
  - {what: publish by handle drops partition, at: '«partition.value("partition")»', to: '0', on: cpp-handles}
  - {what: publish by handle drops payload, after: eb_event_topic_publish(, at: '«payload.size()»', to: '0', on: cpp-handles}
  - {what: send by handle drops payload, after: eb_event_topic_send(, at: '«payload.size()»', to: '0', on: cpp-handles}
  - {what: send_many by handle drops timeout, at: 'name_, records, «timeout»', to: Duration(), on: cpp-handles}
  - {what: send_many by handle waits by default, after: '> send_many(const', at: 'milliseconds(«0»)', to: '1000', test: Stub.Timeouts}
  - {what: poll by handle drops topic, at: 'topic = «name_»', to: 'std::string()', on: cpp-handles}
  - {what: Topic join takes group for member, at: 'consumer(group, «member»)', to: group, test: Stub.TopicJoins}

bindings/cpp/include/eventbroker/consumer.hpp:
  - {what: leave by handle is always true, at: '«detail::check(eb_event_consumer_leave(handle())) == 1»', to: «» || true, on: cpp-handles}
  - {what: poll by handle drops max_records, at: 'poll(handle(), «limit»', to: EB_EVENT_MAX_RECORDS, on: cpp-handles}
  - {what: ack by handle drops partition, at: 'ack(handle(), «partition.value("partition")»', to: '0', on: cpp-handles}
  - {what: ack by handle drops offset, after: eb_event_consumer_ack(, at: '«offset.value("offset")»', to: '0', on: cpp-handles}
  - {what: ack by handle is always true, at: '«detail::check(eb_event_consumer_ack(handle(), partition.value("partition"), offset.value("offset"))) == 1»', to: «» || true, on: cpp-handles}
  - {what: retry by handle drops partition, at: 'retry(handle(), «partition.value("partition")»', to: '0', on: cpp-handles}
  - {what: retry by handle drops offset, after: check(eb_event_consumer_retry(, at: '«offset.value("offset")»', to: '0', on: cpp-handles}
  - {what: retry by handle is always true, at: '«detail::check(eb_event_consumer_retry(handle(), partition.value("partition"), offset.value("offset"))) == 1»', to: «» || true, on: cpp-handles}
  - {what: next timeout is too short, at: 'max_records, «detail::check_time("timeout", timeout).count()»', to: «» / 1000}
  - {what: no limit for next becomes 0, at: 'max_records, «-1»', to: '0', test: Stub.Timeouts}
  - {what: next_rebalance timeout is too short, at: 'rebalance(«detail::check_time("timeout", timeout).count()»', to: «» / 1000, test: Stub.NextRebalance}
  - {what: no limit for next_rebalance becomes 0, at: 'wait_for_rebalance(«-1»)', to: '0', test: Stub.NextRebalance}
  - {what: next_rebalance takes assigned for revoked, at: 'partitions_of(«revoked»)', to: assigned, test: Stub.NextRebalance}
  - {what: next_rebalance takes revoked for assigned, at: 'partitions_of(«assigned»)', to: revoked, test: Stub.NextRebalance}

# Results.
bindings/cpp/include/eventbroker/record.hpp:
  - {what: poll payload ends at a NUL, at: '«std::string(next(record.payload_len))»', to: 'std::string(«».c_str())'}

bindings/cpp/include/eventbroker/consumer_record.hpp:
  - {what: next payload ends at a NUL, at: '«std::string(next(record.payload_len))»', to: 'std::string(«».c_str())'}
  - {what: next takes offset for delivery, after: topic.string(), at: '«record.delivery»', to: record.offset}
  - {what: join_with returns only 32 partitions, at: '«set != 0»', to: «» && p < 32}
  - {what: Settlement of a record drops partition, at: 'Settlement(«record.partition»', to: '0', test: Stub.SettlementOfARecord}
  - {what: Settlement of a record takes offset for delivery, at: '«record.delivery», how', to: record.offset, test: Stub.SettlementOfARecord}
  - {what: Settlement of a record drops outcome, at: '«how», rest_time) {}', to: 'Outcome::ack', test: Stub.SettlementOfARecord}
  - {what: Settlement of a record rest is too short, at: 'how, «rest_time») {}', to: «» / 1000, test: Stub.SettlementOfARecord}
  - {what: Settlement of a record releases by default, at: '&record, Outcome how = «Outcome::ack»', to: 'Outcome::release', test: Stub.SettlementOfARecord}

bindings/cpp/include/eventbroker/attributes.hpp:
  - {what: header ignores the name, at: '«header.name == wanted»', to: 'true'}

bindings/cpp/include/eventbroker/failure.hpp:
  - {what: redeliver_all takes the offsets of failures, at: '«failure.record.delivery»', to: failure.record.offset}

bindings/cpp/include/eventbroker/watching.hpp:
  - {what: inspect takes 1970 for a missing time, at: '«since_1970 == 0»', to: 'false'}

bindings/cpp/include/eventbroker/description.hpp:
  - {what: describe takes an empty owner for none, at: '«frame.nullable_string()»', to: 'std::make_optional(«».value_or(""))'}

bindings/cpp/include/eventbroker/start.hpp:
  - {what: the oldest start skips records without a time, at: '«EB_EVENT_START_OLDEST»', to: '1'}
  - {what: the start at the end is the oldest, at: 'Start(«EB_EVENT_START_END»)', to: EB_EVENT_START_OLDEST}

# Services and loops. member.hpp carries the options that both have.
bindings/cpp/include/eventbroker/member.hpp:
  - {what: max_attempts is never omitted, at: '«given.max_attempts»', to: '«».value_or(0)', test: Stub.OmittedAndGiven}
  - {what: jitter is never off, at: '«to_switch(given.jitter)»', to: '0', test: Stub.OmittedAndGiven}
  - {what: default backoff is too short, at: '«given.backoff»', to: '«».value_or(Duration())'}
  - {what: serve drops member, at: '«given.member» ?', to: 'std::nullopt'}
  - {what: serve drops max_attempts, at: '«given.max_attempts»', to: '«» ? std::optional<Integer>(3) : std::nullopt'}
  - {what: serve backoff is too short, at: '«given.backoff»', to: '«» ? std::optional<Duration>(*«» / 1000) : std::nullopt'}
  - {what: serve takes 0 for the default, at: '«value == 0»', to: 'false', test: Stub.OmittedAndGiven}
  - {what: serve takes -1 for 0, at: '«value == EB_OFF»', to: 'false'}
  - {what: serve drops max_backoff, at: '«zero_to_off("max_backoff", given.max_backoff)»', to: '0'}
  - {what: serve drops jitter, at: '«to_switch(given.jitter)»', to: to_switch(false)}
  - {what: serve handler_timeout is too short, at: '«zero_to_off("handler_timeout", given.handler_timeout)»', to: «» / 1000}
  - {what: serve drops order, at: '«order_of(given.order)»', to: 'std::int64_t{0}'}
  - {what: serve drops retry_for, at: '«check_retry_for(given.retry_for)»', to: '0'}
  - {what: serve takes a retry_for of 0 for the default, at: 'check_retry_for(«given.retry_for»)', to: '«» == std::chrono::milliseconds(0) ? std::nullopt : «»', test: Stub.ZeroIsNotTheDefault}

bindings/cpp/include/eventbroker/order.hpp:
  - {what: an omitted order is by partition, at: '(*order) : «0»', to: EB_EVENT_BY_PARTITION}

bindings/cpp/include/eventbroker/workers.hpp:
  - {what: default workers of serve is off by one, at: 'workers.value_or(«1»)', to: '2'}
  - {what: serve has prefetch by default, at: '«options_.prefetch»', to: '«».value_or(1)', test: Stub.NoPrefetchByDefault}
  - {what: serve drops prefetch, at: '«options_.prefetch»', to: 'std::nullopt'}
  - {what: serve starts only one of its workers, at: 'i < «workers()»', to: '1'}
  - {what: serve does not pass on workers, at: 'options_, «options_.workers»', to: '1'}
  - {what: serve drops on_assigned without on_revoked, at: 'return «options_.on_assigned» ||', to: nullptr}
  - {what: serve drops on_revoked without on_assigned, at: '|| «options_.on_revoked»', to: nullptr}
  - {what: serve swaps on_assigned and on_revoked, at: '«step == EB_EVENT_ASSIGNED» ?', to: '!(«»)'}
  - {what: on_assigned partitions are off by one, at: 'partitions_of(«partitions»)', to: «» << 1U}
  - {what: serve drops on_error, at: '«worker.source == EB_EVENT_IN_HANDLER» &&', to: 'false'}
  - {what: serve logs a failure in spite of on_error, at: '? «EB_EVENT_ON_ERROR» :', to: eb_event_service_flag(0)}
  - {what: on_error gets another error, at: 'record(), «error»)', to: thread_ended_}
  - {what: causes lack the reason of a handler that throws, at: '«text.size()»', to: '0'}
  - {what: stop returns no late records, at: '«(result & EB_EVENT_GAVE_UP) == 0»', to: 'true'}
  - {what: service_idle drops the error of a handler, at: '«(result & (EB_EVENT_FAILED | EB_EVENT_CRASHED)) != 0»', to: 'false'}
  - {what: close_service does not wait, at: 'current_delivery, EB_EVENT_UNTIL_CLOSED, «-1»', to: '0'}
  - {what: close_service leaves the work, at: 'current_delivery, «EB_EVENT_UNTIL_CLOSED», -1', to: EB_EVENT_UNTIL_STOPPED}
  - {what: serve_batches drops size, at: '«job_.batches.size».value_or', to: 'std::optional<Integer>()'}
  - {what: serve_batches drops wait, at: '«job_.batches.wait».value_or', to: 'std::optional<Duration>()'}
  - {what: serve_batches joins before it validates, at: '«new_worker()->batches->next(-1)»', to: 'false'}
  - {what: on_error gets the failure of a batch, at: 'return «result == EB_EVENT_COUNTED» ||', to: 'result > EB_EVENT_IGNORED'}

bindings/cpp/include/eventbroker/service.hpp:
  - {what: stop drains, at: '«EB_EVENT_UNTIL_STOPPED»', to: EB_EVENT_UNTIL_DRAINED}
  - {what: stop drops its limit, at: 'EB_EVENT_UNTIL_STOPPED, «timeout»', to: 'std::nullopt'}
  - {what: drain stops at once, at: '«EB_EVENT_UNTIL_DRAINED»', to: EB_EVENT_UNTIL_STOPPED}
  - {what: drain drops its limit, at: 'EB_EVENT_UNTIL_DRAINED, «timeout»', to: 'std::nullopt'}
  - {what: service_wait drops its limit, at: 'EB_EVENT_UNTIL_ENDED, «timeout»', to: 'std::nullopt'}
  - {what: service_idle limit is too short, at: 'EB_EVENT_UNTIL_IDLE, «timeout»', to: «» / 1000}
  - {what: default limit of service_idle is too short, at: 'seconds(«10»)', to: '1', test: Stub.Timeouts}
  - {what: running is always true, at: '«eb_event_service_running(workers_->handle()) == 1»', to: «» || true}
  - {what: running is always false, at: '«eb_event_service_running(workers_->handle()) == 1»', to: 'false'}

bindings/cpp/include/eventbroker/records.hpp:
  - {what: consume timeout is too short, at: '«options.timeout»', to: 'options.timeout ? std::optional<Duration>(*options.timeout / 1000) : std::nullopt'}
  - {what: consume does not watch handler_timeout, at: 'if («has_time_limit(options)»)', to: 'false'}
  - {what: stop_loop does nothing, at: 'stop(«member_->handle»)', to: '0'}
  - {what: batches drop size, at: '«size.value("size")»', to: EB_EVENT_MAX_RECORDS}
  - {what: batches wait is too short, at: '«wait.count()»', to: «» / 1000}
  - {what: batches drop timeout, at: 'wait.count(), «timeout_»', to: '0'}

bindings/cpp/include/eventbroker/batches.hpp:
  - {what: settle_batch ack releases, at: '«EB_EVENT_ACK»', to: EB_EVENT_RELEASE}
  - {what: settle_batch retry with a reason releases, at: '«EB_EVENT_FAIL», reason', to: EB_EVENT_RELEASE}
  - {what: settle_batch drops reason, at: '«reason.size()»', to: '0'}
  - {what: Batch size is off by one, at: '«records_.size()»', to: «» - 1, test: Stub.Batch}
  - {what: Batch ignores the index, at: 'records_[«index»]', to: index * 0, test: Stub.Batch}

bindings/cpp/include/eventbroker/held_record.hpp:
  - {what: handled records have no partition, at: '«header.partition»', to: '0'}
  - {what: handled records have no offset, at: '«header.offset»', to: '0'}
  - {what: handled records have the first attempt, at: '«header.attempt»', to: '1'}
  - {what: handled records have no payload, at: 'assign(text, «static_cast<std::size_t>(header.payload_len)»', to: '0'}
  - {what: the record of a handler has no attributes, at: '«static_cast<std::size_t>(header.attributes_len)»', to: '0'}
  - {what: the record of a handler has no topic, at: 'record_.topic = «member.topic»', to: 'std::string()'}
  - {what: late_records have no topic, at: 'blank.topic = «member.topic»', to: 'std::string()'}
  - {what: revoked is always true, at: '«!settle(Outcome::keep)»', to: «» || true}
  - {what: revoked is always false, at: '«!settle(Outcome::keep)»', to: «» && false}
  - {what: settle ack releases, at: '«Outcome::ack»', to: 'Outcome::release'}
  - {what: fail with a reason skips the backoff, at: '«Outcome::fail», {}', to: 'Outcome::retry'}
  - {what: fail drops reason, at: 'Outcome::fail, {}, «reason»', to: Text("")}
  - {what: settle retry rest is too short with a reason, at: 'Outcome::retry, «rest», reason', to: «» / 1000}
  - {what: settle retry drops reason, at: 'Outcome::retry, rest, «reason»', to: Text("")}
  - {what: settle reject with a reason retries, at: '«Outcome::reject», {}', to: 'Outcome::fail'}
  - {what: settle reject drops reason, at: 'Outcome::reject, {}, «reason»', to: Text("")}
  - {what: settle release counts an attempt, at: '«Outcome::release»', to: 'Outcome::retry'}
  - {what: settle release rest is too short, at: 'Outcome::release, «rest»', to: «» / 1000}
  - {what: settle always returns true, at: '«detail::check(result) == 1»', to: 'detail::check(result) >= 0'}
  - {what: consume counts an attempt after break, at: 'failed ? EB_EVENT_FAIL : «EB_EVENT_RELEASE»', to: EB_EVENT_FAIL}
  - {what: consume counts no attempt after throw, at: 'failed ? «EB_EVENT_FAIL»', to: EB_EVENT_RELEASE}

# MessageBroker.
bindings/cpp/include/eventbroker/message.hpp:
  - {what: message connect max_attempts is off by one, after: eb_message_connect(, at: '«max_attempts.value("max_attempts")»', to: «» + 1, test: Stub.Connect}
  - {what: message connect takes url for name, after: eb_message_connect(, at: '«name».data()', to: url, test: Stub.Connect}
  - {what: message connect_existing drops its options, after: 'MessageBroker connect_existing(', at: 'convert(«options»)', to: ConnectOptions(), test: Stub.ConnectExisting}
  - {what: message poll payload ends at a NUL, at: '«std::string(next(header.payload_len))»', to: 'std::string(«».c_str())'}

# PubSub.
bindings/cpp/include/eventbroker/pubsub.hpp:
  - {what: pubsub drops workers, at: '«options.workers»', to: '0'}
  - {what: pubsub handler_timeout is too short, at: '«options.handler_timeout.count()»', to: «» / 1000, test: Stub.PubSubOptions}
  - {what: pubsub takes a max_attempts of 0 for the default, at: '«EB_PUBSUB_NO_LIMIT»', to: '0'}
  - {what: default max_attempts of pubsub is off by one, at: 'max_attempts = «3»', to: '4'}
  - {what: pubsub block_timeout is too short, at: '«options.block_timeout.count()»', to: «» / 1000}
  - {what: default block_timeout is too long, at: 'seconds(«1»)', to: '10', test: Stub.PubSubOptions}
  - {what: pubsub publish does not wait for block_timeout, at: 'payload.size(), «broker_timeout»', to: '0'}
  - {what: pubsub drops path, at: 'if («options.path»)', to: 'std::nullopt', test: Stub.PubSubOptions}
  - {what: pubsub drops sync, at: '(«options.sync»,', to: 'false', test: Stub.PubSubOptions}
  - {what: pubsub drops sync_sends, at: '«options.sync_sends»', to: 'true', test: Stub.PubSubOptions}
  - {what: pubsub lacks sync_sends by default, at: 'sync_sends = «true»', to: 'false', test: Stub.PubSubOptions}
  - {what: default max_payload of pubsub is too small, at: 'max_payload = «0»', to: '1024'}
  - {what: the default policy drops, at: 'policy = «Policy::keep»', to: 'Policy::drop'}
  - {what: subscribe allows a filter in a group, at: 'options.filter ? «1»', to: '0'}
  - {what: subscribe drops filter, at: '«std::move(options.filter)»', to: Filter()}
  - {what: pubsub wait_idle timeout is too short, at: '«detail::check_time("timeout", timeout).count()»', to: «» / 1000, test: Stub.Timeouts}
  - {what: default timeout of pubsub wait_idle is too short, at: 'seconds(«10»)', to: '1', test: Stub.Timeouts}
  - {what: letter_errors have no topic, at: '«topic.string()»', to: 'std::string()'}
  - {what: letter_errors have no error, at: '«next(letter.error_len)»', to: '«».substr(0, 0)'}
  - {what: pubsub backup cuts the path short, at: '«path.size()»', to: «» - 1, test: Stub.PubSubBackup}

bindings/cpp/include/eventbroker/host.hpp:
  - {what: pubsub close delivers nothing, at: 'try { «finish()»;', to: void()}
  - {what: pubsub close does not wait for its warning, at: '«write_log(nullptr)»', to: void(), test: Stub.ClosingWaitsForTheLoggerUnlessItIsBehind}

bindings/cpp/include/eventbroker/delivery.hpp:
  - what: pubsub handlers share a lock, so a stuck handler holds up other threads
    at: «subscriber->handler(message)»
    to: '[&] { static std::recursive_mutex all; const std::lock_guard guard(all); return «»; }()'
  - {what: drain confirms what a filter skips, at: '«EB_PUBSUB_FILTERED»', to: EB_PUBSUB_CONFIRMED}
  - {what: drain confirms if a handler returns false, at: ': «EB_PUBSUB_FAILED»', to: EB_PUBSUB_CONFIRMED}
  - {what: drain confirms if a handler throws, at: '«fail(frame, error.what())»', to: 'settle(frame, EB_PUBSUB_CONFIRMED, "")'}
  - {what: drain counts failed attempts, at: '+= «settled.confirmed»', to: 'true'}
  - {what: letter_errors lack what a handler throws, at: '«error.what()»', to: nullptr}
