# Faults of the C++ binding. Each `test` is in bindings/cpp/tests/stub_test.cpp.
# Where a case must notice that an argument is off by one, only 1 becomes 2. With + 1, a refusal at a limit would do.

# Constructors, open and connect.
bindings/cpp/include/eventbroker/handle.hpp:
  - {what: new drops max_payload, at: 'sizeof(Options), «given.max_payload»', to: '0'}
  - {what: new drops binary, after: 'sizeof(Options),', at: '«given.binary»', to: 'false'}
  - {what: new drops kafka_limits, after: 'sizeof(Options),', at: '«given.kafka_limits»', to: 'false'}
  - {what: new drops max_bytes, after: 'sizeof(Options),', at: '«max_bytes.value("max_bytes")»', to: '0'}
  - {what: open drops capacity_per_partition, at: '«given.capacity_per_partition.value_or(0)»', to: '0', on: cpp-file}
  - {what: open drops max_payload, at: '«given.max_payload.value_or(0)»', to: '0', on: cpp-file}
  - {what: open drops binary, at: '«to_switch(given.binary)»', to: '0', on: cpp-file}
  - {what: open drops kafka_limits, at: '«to_switch(given.kafka_limits)»', to: '0', on: cpp-file}
  - {what: open takes false for an option that is not set, at: 'EB_ON : «EB_OFF»', to: eb_switch(0), on: cpp-file}
  - {what: open drops max_bytes, at: '«given.max_bytes.value_or(0)»', to: '0', on: cpp-file}
  - {what: open drops create, at: '!«given.create»', to: 'true', on: cpp-file}
  - {what: open drops sync, at: '«given.sync» ?', to: 'false', test: Stub.Open}
  - {what: open drops sync_sends, at: '«given.sync_sends»', to: 'false', test: Stub.SyncSends}
  - {what: open timeout is too short, at: 'sync, «timeout»', to: «» / 1000, test: Stub.Open}
  - {what: open drops its log, after: '!given.create', at: '«log.entry()»', to: nullptr, test: Stub.Open}
  - {what: open takes a timeout of 0 for the default, at: '«timeout == 0» || given', to: 'false', test: Stub.ZeroIsNotTheDefault}
  - {what: open takes a capacity of 0 for the default, at: '«given.capacity_per_partition == 0»', to: 'false', test: Stub.ZeroIsNotTheDefault}
  - {what: publish_many lacks max_payload of the file, after: eb_event_open(, at: '«adopted.max_payload»', to: '0', on: cpp-file}
  - {what: connect drops max_payload, at: 'sizeof(eb_connect_options), «given.max_payload»', to: '0', test: Stub.Connect}
  - {what: connect drops binary, after: sizeof(eb_connect_options), at: '«given.binary»', to: 'false', test: Stub.Connect}
  - {what: connect drops kafka_limits, after: sizeof(eb_connect_options), at: '«given.kafka_limits»', to: 'false', test: Stub.Connect}
  - {what: connect timeout is too short, at: '«timeout», lease,', to: «» / 1000, test: Stub.Connect}
  - {what: connect takes timeout for lease, at: '«given.lease».count()', to: given.timeout, test: Stub.Connect}
  - {what: connect drops credentials, at: '«credentials.size()»', to: '0', test: Stub.Connect}
  - {what: connect drops ca, at: '«ca.size()»', to: '0', test: Stub.Connect}
  - {what: connect takes key for certificate, at: '«given.certificate»', to: given.key, test: Stub.Connect}
  - {what: connect takes certificate for key, at: '«given.key»', to: given.certificate, test: Stub.Connect}
  - {what: connect drops max_bytes, at: 'to_options(given, «max_bytes», log)', to: Integer(0), test: Stub.Connect}
  - {what: connect drops its log, after: key.size(), at: '«log.entry()»', to: nullptr, test: Stub.Connect}
  - {what: connect takes a timeout of 0 for the default, at: '«timeout == 0» || lease', to: 'false', test: Stub.ZeroIsNotTheDefault}
  - {what: connect takes a lease of 0 for the default, at: '«lease == 0»', to: 'false', test: Stub.ZeroIsNotTheDefault}
  - {what: publish_many lacks max_payload of connect, at: 'Owner(handle, «given»)', to: ConnectOptions(), test: Stub.PayloadLimit}
  - {what: connect_existing demands the default max_payload, at: 'options.max_payload = «0»;', to: options.max_payload, test: Stub.ConnectExisting}
  - {what: publish_many lacks max_payload of connect_existing, after: Options adopted, at: '«adopted.max_payload»', to: '0', test: Stub.PayloadLimit}
  - {what: from_handle closes the broker of a service, at: 'Owner(handle, «false»)', to: 'true'}

bindings/cpp/include/eventbroker/options.hpp:
  - {what: default max_payload is too large, at: '= «EB_EVENT_DEFAULT_PAYLOAD»', to: EB_EVENT_MAX_PAYLOAD}
  - {what: open does not create by default, at: 'create = «true»', to: 'false', on: cpp-file}
  - {what: open syncs by default, at: 'sync = «false»', to: 'true', test: Stub.Open}
  - {what: open has sync_sends by default, at: 'sync_sends = «false»', to: 'true', test: Stub.Open}
  - {what: default timeout of open is too short, after: 'bool sync =', at: 'seconds(«30»)', to: '3', test: Stub.Open}
  - {what: default timeout of connect is too short, after: 'struct ConnectOptions', at: 'seconds(«30»)', to: '3', test: Stub.Connect}
  - {what: default lease is too short, at: 'seconds(«10»)', to: '2', test: Stub.Connect}
  - {what: join_with limits max_attempts by default, at: 'max_attempts = «0»', to: '3'}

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
  - {what: new capacity_per_partition is off by one, at: 'eb_event_new, «capacity_per_partition.value("capacity_per_partition")»', to: '«» == 1 ? 2 : «»'}
  - {what: connect capacity is off by one, at: 'name, «capacity_per_partition.value("capacity_per_partition")»', to: «» + 1, test: Stub.Connect}
  - {what: connect takes url for name, at: 'eb_event_connect, url, «name»', to: url, test: Stub.Connect}
  - {what: connect_existing drops its options, at: 'existing, url, name, «options»', to: ConnectOptions(), test: Stub.ConnectExisting}
  - {what: connect sets max_bytes, at: 'capacity_per_partition, options, «0»)', to: '1', test: Stub.Connect}
  - {what: close drops its warning, at: 'report_unhandled(«broker»)', to: '0'}
  - {what: create partition_count is off by one, at: '«partition_count.value("partition_count")»', to: '«» == 1 ? 2 : «»'}
  - {what: create is always true, at: '«detail::check(eb_event_create(handle(), topic.data(), topic.size(), partition_count.value("partition_count"))) == 1»', to: «» || true}
  - {what: create_group drops order, after: 'eb_event_create_group,', at: '«static_cast<std::int64_t>(order)»', to: '0'}
  - {what: create_group orders by key by default, at: 'group, Order order = «Order::partition»', to: 'Order::key'}
  - {what: create_group is always true, at: '«call(eb_event_create_group, topic, group, static_cast<std::int64_t>(order)) == 1»', to: «» || true}
  - {what: create_group_at drops start, after: eb_event_create_group_at, at: '«start.value()»', to: '0'}
  - {what: create_group_at drops order, after: eb_event_create_group_at, at: '«static_cast<std::int64_t>(order)»', to: '0'}
  - {what: create_group_at orders by key by default, at: 'start, Order order = «Order::partition»', to: 'Order::key'}
  - {what: create_group_at is always true, at: '«call(eb_event_create_group_at, topic, group, start.value(), static_cast<std::int64_t>(order)) == 1»', to: «» || true}
  - {what: join cuts member short, after: eb_event_join(, at: '«member.size()»', to: 'std::min<std::int64_t>(«», 1)'}
  - {what: join_with drops max_attempts, at: '«options.max_attempts»', to: '0'}
  - {what: join_with backoff is too short, at: '«options.backoff.count()»', to: «» / 1000}
  - {what: join_with drops max_backoff, at: '«options.max_backoff.count()»', to: '0'}
  - {what: join_with drops jitter, at: '«options.jitter»', to: 'false'}
  - {what: join_with hand_over is too short, at: '«options.hand_over.count()»', to: «» / 1000}
  - {what: join_with drops order, at: '«options.order»', to: 'Order::partition'}
  - {what: join_with partitions are off by one, at: 'partitions_of(«set»', to: «» << 1U}
  - {what: leave is always true, at: '«detail::check(eb_event_leave(handle(), topic.data(), topic.size(), group.data(), group.size(), member.data(), member.size())) == 1»', to: «» || true}
  - {what: delete_group is always true, at: '«call(eb_event_delete_group, topic, group) == 1»', to: «» || true}
  - {what: delete_topic is always true, at: '«detail::check(eb_event_delete_topic(handle(), topic.data(), topic.size())) == 1»', to: «» || true}
  - {what: seek drops partition, after: 'eb_event_seek,', at: '«partition.value("partition")»', to: '0'}
  - {what: seek drops offset, after: 'eb_event_seek,', at: '«offset.value("offset")»', to: '0'}
  - {what: seek is always true, at: '«call(eb_event_seek, topic, group, partition.value("partition"), offset.value("offset")) == 1»', to: «» || true}
  - {what: seek_to drops start, after: eb_event_seek_to, at: '«start.value()»', to: '0'}
  - {what: seek_to returns a bool, at: '«call(eb_event_seek_to, topic, group, start.value())»', to: «» != 0}
  - {what: retain duration is too short, at: '«duration.count()»', to: «» / 1000}
  - {what: retain max_bytes is too large, after: eb_event_retain(, at: '«max_bytes.value("max_bytes")»', to: '«» > 0 && «» < 1000000 ? 2 * «» : «»'}
  - {what: retain is always true, at: '«detail::check(eb_event_retain(handle(), topic.data(), topic.size(), duration.count(), max_bytes.value("max_bytes"))) == 1»', to: «» || true}
  - {what: pause is always true, at: '«call(eb_event_pause, topic, group) == 1»', to: «» || true}
  - {what: resume is always true, at: '«call(eb_event_resume, topic, group) == 1»', to: «» || true}
  - {what: is_paused is always false, at: '«call(eb_event_is_paused, topic, group) == 1»', to: «» && false}
  - {what: retry_now returns a bool, at: '«call(eb_event_retry_now, topic, group)»', to: «» != 0}
  - {what: retry_record_now drops partition, after: eb_event_retry_record_now, at: '«partition.value("partition")»', to: '0'}
  - {what: retry_record_now drops offset, after: eb_event_retry_record_now, at: '«offset.value("offset")»', to: '0'}
  - {what: retry_record_now is always true, at: '«call(eb_event_retry_record_now, topic, group, partition.value("partition"), offset.value("offset")) == 1»', to: «» || true}
  - {what: publish drops partition, after: eb_event_publish(, at: '«partition.value("partition")»', to: '0'}
  - {what: publish drops payload, after: eb_event_publish(, at: '«payload.size()»', to: '0'}
  - {what: publish_many lacks max_payload, at: 'messages, «payload_limit()»', to: EB_EVENT_DEFAULT_PAYLOAD}
  - {what: send drops partition, after: eb_event_send_later(, at: '«partition»,', to: '-1'}
  - {what: send drops payload, after: eb_event_send_later(, at: '«payload.size()»', to: '0'}
  - {what: start_send drops partition, after: eb_event_sender_later(, at: '«partition»,', to: '-1', test: Stub.StartSend}
  - {what: start_send drops payload, after: eb_event_sender_later(, at: '«payload.size()»', to: '0', test: Stub.StartSend}
  - {what: start_send delay is too short, at: '«options.delay.count()»', to: «» / 1000, test: Stub.StartSendDelays}
  - {what: start_send drops not_before, at: '«detail::not_before_ms(options.not_before)»', to: '0', test: Stub.StartSendDelays}
  - {what: send_many drops timeout, at: 'send_many( records, «timeout»', to: 'std::chrono::milliseconds(0)'}
  - {what: send_many waits by default, after: 'send_many(Text topic, const std::vector<ProducerRecord> &records, std::optional', at: 'milliseconds(«0»)', to: '1000', test: Stub.Timeouts}
  - {what: send_many with an id drops timeout, at: 'receipts(topic, records, «timeout»)', to: 'std::chrono::milliseconds(0)', test: Stub.SendManyKeepsEachOption}
  - {what: send with an id drops timeout, at: 'send_with_receipt(record, «timeout»', to: 'std::chrono::milliseconds(0)', test: Stub.TimeoutsWithReceipts}
  - {what: send with an id waits by default, after: Receipt send_with_receipt(, at: 'milliseconds(«0»)', to: '1000', test: Stub.TimeoutsWithReceipts}
  - {what: receipts of a batch with an id drop timeout, at: 'with_receipts(records, «timeout»', to: 'std::chrono::milliseconds(0)', test: Stub.TimeoutsWithReceipts}
  - {what: receipts of a batch with an id wait by default, after: send_many_with_receipts(Text, at: 'milliseconds(«0»)', to: '1000', test: Stub.TimeoutsWithReceipts}
  - {what: a sender with an id has a timeout, at: '«-1», &sender', to: '1000', test: Stub.TimeoutsWithReceipts}
  - {what: cancel is always true, at: '«detail::check(eb_event_cancel(handle(), topic.data(), topic.size(), id.data(), id.size())) == 1»', to: «» || true}
  - {what: cancel shortens the id, at: '«id.size()»', to: '«» > 1 ? «» - 1 : «»'}
  - {what: set_id_window is too short, at: '«window.count()»', to: «» / 1000}
  - {what: set_id_window returns 0, at: '«detail::check(eb_event_set_id_window(handle(), topic.data(), topic.size(), window.count()))»', to: «» * 0}
  - {what: delayed drops after_due, at: '«after_due->since_1970().count()»', to: '0'}
  - {what: delayed drops after_sequence, at: '«after_sequence.value("after_sequence")»', to: '0'}
  - {what: delayed drops max_records, after: eb_event_delayed(, at: '«max_records.value("max_records")»', to: EB_EVENT_MAX_PAGE}
  - {what: start_send_many has one position, at: 'sender, «records.size()»', to: '1', test: Stub.StartSendMany}
  - {what: poll drops max_records, at: 'limit = «max_records.value("max_records")»', to: EB_EVENT_MAX_RECORDS}
  - {what: ack drops partition, after: eb_event_ack(, at: '«partition.value("partition")»', to: '0'}
  - {what: ack drops offset, after: eb_event_ack(, at: '«offset.value("offset")»', to: '0'}
  - {what: ack is always true, at: '«detail::check(eb_event_ack(handle(), topic.data(), topic.size(), group.data(), group.size(), member.data(), member.size(), partition.value("partition"), offset.value("offset"))) == 1»', to: «» || true}
  - {what: retry drops partition, after: check(eb_event_retry(, at: '«partition.value("partition")»', to: '0'}
  - {what: retry drops offset, after: check(eb_event_retry(, at: '«offset.value("offset")»', to: '0'}
  - {what: retry is always true, at: '«detail::check(eb_event_retry(handle(), topic.data(), topic.size(), group.data(), group.size(), member.data(), member.size(), partition.value("partition"), offset.value("offset"))) == 1»', to: «» || true}
  - {what: settle_with drops partition, at: '«settlement.partition»', to: '0'}
  - {what: settle_with delivery is off by one, at: '«settlement.delivery»', to: '«» == 1 ? 2 : «»'}
  - {what: settle_with drops outcome, at: '«settlement.outcome»', to: 'Outcome::ack'}
  - {what: settle_with rest is too short, at: '«settlement.rest.count()»', to: «» / 1000}
  - {what: settle_with drops reason, at: '«reason.size()»', to: '0'}
  - {what: settle_with drops now, at: 'if («now»)', to: 'std::nullopt'}
  - {what: settle_with takes a now of -1 for the current time, at: '? «-2» :', to: '-1'}
  - {what: settle_with takes 1970 for the current time, at: 'time = «-1»;', to: '0'}
  - {what: settle_with result is a bool, at: '«given.result»', to: «» != 0}
  - {what: wait_idle timeout is too short, at: '«detail::check_time("timeout", timeout).count()»', to: «» / 1000, test: Stub.Timeouts}
  - {what: default timeout of wait_idle is too short, at: 'seconds(«10»)', to: '1', test: Stub.Timeouts}
  - {what: pending drops max_records, after: (eb_event_pending, at: '«max_records.value("max_records")»', to: EB_EVENT_MAX_PAGE}
  - {what: peek drops group, after: eb_event_peek, at: 'topic, «group», partition.value', to: Text("")}
  - {what: peek drops partition, after: (eb_event_peek, at: '«partition.value("partition")»', to: '0'}
  - {what: peek drops offset, after: (eb_event_peek, at: '«offset.value("offset")»', to: '0'}
  - {what: peek drops max_records, after: (eb_event_peek, at: '«max_records.value("max_records")»', to: EB_EVENT_MAX_PAGE}
  - {what: failures_after drops after, at: '«after.value("after")»', to: '0'}
  - {what: failures_after drops max_records, after: after.value(, at: '«max_records.value("max_records")»', to: EB_EVENT_MAX_PAGE}
  - {what: redeliver takes only the first of deliveries, after: eb_event_redeliver(, at: '«deliveries.size()»', to: 'std::min<std::size_t>(«», 1)'}
  - {what: discard takes only the first of deliveries, after: eb_event_discard(, at: '«deliveries.size()»', to: 'std::min<std::size_t>(«», 1)'}
  - {what: backup cuts the path of the file short, at: '«path.size()»', to: «» - 1, on: cpp-file}
  - {what: Topic lacks max_payload, at: 'std::move(copy), «payload_limit()»', to: EB_EVENT_DEFAULT_PAYLOAD, test: Stub.PayloadLimit}

bindings/cpp/include/eventbroker/argument.hpp:
  - {what: a timeout of stop or send_many is too short, at: '«check_time("timeout", *timeout).count()»', to: «» / 1000}
  - {what: no limit for stop or drain becomes 0, at: '.count() : «-1»', to: '0'}
  - {what: a timeout may be negative, at: '«time < std::chrono::milliseconds(0)»', to: 'false'}

bindings/cpp/include/eventbroker/batch.hpp:
  - {what: publish_many drops partition, at: '«message.partition»', to: '0'}
  - {what: publish_many takes a null payload for empty, at: 'null ? «-1»', to: '0', test: Stub.NullInABatch}
  - {what: ack_many drops partition, at: '«positions[i].partition»', to: '0'}
  - {what: ack_many drops offset, at: '«positions[i].offset»', to: '0'}
  - {what: ack_many repeats its first result, at: 'acked[«i»]', to: '0'}

# Sending.
bindings/cpp/include/eventbroker/send_options.hpp:
  - {what: send drops partition without attributes, at: 'function(«partition», ""', to: '-1', test: Stub.StartSend}
  - {what: send drops a time without key, at: '«!options.time» &&', to: 'true'}
  - {what: send drops a key without time, at: '«options.key.text()->empty()»', to: 'true', test: Stub.StartSend}
  - {what: send drops headers without time, at: '«options.headers.empty()»', to: 'true', test: Stub.StartSend}
  - {what: send time is in seconds, at: '«options.time->since_1970().count()»', to: «» / 1000}
  - {what: send takes 1970 for the current time, at: ': «EB_EVENT_NOW»', to: '0', test: Stub.StartSend}
  - {what: send drops key, at: 'write(«*options.key.text()»)', to: 'std::string()'}
  - {what: send drops the names of headers, at: '«header.name»', to: 'std::string()'}
  - {what: send drops the values of headers, at: '«header.value»', to: 'std::string()'}
  - {what: send delay is too short, at: '«options.delay.count()»', to: «» / 1000}
  - {what: send not_before is in seconds, at: '«not_before->since_1970().count()»', to: «» / 1000}
  - {what: send timeout is too short, at: '«check_time("timeout", *options.timeout).count()»', to: «» / 1000}
  - {what: no limit for send becomes 0, at: 'timeout).count() : «-1»', to: '0', test: Stub.Timeouts}
  - {what: send waits by default, at: 'timeout = std::chrono::milliseconds(«0»)', to: '1000', test: Stub.Timeouts}
  - {what: send returns no partition, at: '{«chosen», offset}', to: '0'}
  - {what: send returns no offset, at: '{chosen, «offset»}', to: '0'}

bindings/cpp/include/eventbroker/producer_record.hpp:
  - {what: ProducerRecord drops key, at: ' key(«std::move(its_key)»)', to: Key(), test: Stub.StartSendMany}
  - {what: ProducerRecord drops headers, at: ' headers(«std::move(its_headers)»)', to: 'std::vector<Header>()', test: Stub.StartSendMany}
  - {what: set_id drops the id, at: 'id_ = «text.string()»', to: 'std::string()'}
  - {what: set_delay in a batch with an id is too short, at: 'delay_ = «duration»', to: «» / 1000}
  - {what: set_not_before in a batch with an id has no effect, at: 'not_before_ = «due»', to: 'std::optional<Time>()'}
  - {what: set_replace with an id has no effect, at: 'replace_ = «on»', to: 'false'}

bindings/cpp/include/eventbroker/send_records.hpp:
  - {what: send with an id drops partition, at: '«check_partition(record.partition)»', to: '-1'}
  - {what: send with an id always replaces, at: '«record.replace()» ? 1', to: '«» || record.delay().count() > 0'}
  - {what: send_many drops an id, at: '«!record.id().empty()»', to: 'false', test: Stub.SendManyKeepsEachOption}
  - {what: send_many without an id drops delay, at: '«record.delay().count() != 0»', to: 'false', test: Stub.SendManyKeepsEachOption}
  - {what: send_many without an id drops not_before, at: '«record.not_before()» ||', to: 'std::optional<Time>()', test: Stub.SendManyKeepsEachOption}
  - {what: send_many without an id drops replace, at: '|| «record.replace()»', to: 'false', test: Stub.SendManyKeepsEachOption}
  - {what: send_many with an id returns no partition, at: '«receipt.partition»', to: '0', test: Stub.SendManyKeepsEachOption}
  - {what: send_many with an id returns no offset, at: '«receipt.offset»', to: '0', test: Stub.SendManyKeepsEachOption}
  - {what: send_many drops partition, at: '«partition_of(records[i], i)»', to: '-1'}
  - {what: send_many takes a negative partition for any, at: '«partition < 0»', to: 'false'}
  - {what: send_many drops payload, at: '«record.payload»', to: 'std::string()'}
  - {what: send_many time is in seconds, at: '«record.time->since_1970().count()»', to: «» / 1000}
  - {what: send_many takes 1970 for the current time, at: '«EB_EVENT_NOW»', to: '0', test: Stub.StartSendMany}
  - {what: send_many drops key, at: '«record.key».text()', to: Key()}
  - {what: send_many drops the names of headers, at: '«header.name»', to: 'std::string()'}
  - {what: send_many drops the values of headers, at: '«header.value»', to: 'std::string()'}
  - {what: send_many timeout is too short, at: 'timeout_ms = «check_timeout(timeout)»', to: «» / 1000}

bindings/cpp/include/eventbroker/receipt.hpp:
  - {what: the receipt of an id has no partition, at: '«written.partition»', to: '0'}
  - {what: the receipt of an id has no offset, at: '«written.offset»', to: '0'}
  - {what: the receipt of an id is never a duplicate, at: '«written.duplicate == 1»', to: 'false'}
  - {what: each id of a batch gets the first receipt, at: 'written.data()[«i»]', to: '0'}

bindings/cpp/include/eventbroker/delayed_record.hpp:
  - {what: delayed due is in seconds, at: '«header.due_ms»', to: «» / 1000}
  - {what: delayed has no sequence, at: '«header.sequence»', to: '0'}

bindings/cpp/include/eventbroker/sender.hpp:
  - {what: Sender timeout is too short, at: '«detail::check_time("timeout", timeout).count()»', to: «» / 1000, test: Stub.SenderWaits}
  - {what: Sender wait_for is always true, at: '«detail::check(eb_event_sender_wait(handle(), detail::check_time("timeout", timeout).count())) == 1»', to: «» || true, test: Stub.SenderWaits}
  - {what: Sender returns no partition, at: '{«partition», offset}', to: '0', test: Stub.StartSend}
  - {what: Sender returns no offset, at: '{partition, «offset»}', to: '0', test: Stub.StartSend}

# Handles.
bindings/cpp/include/eventbroker/topic.hpp:
  - {what: publish by handle drops partition, at: '«partition.value("partition")»', to: '0', on: cpp-handles}
  - {what: publish by handle drops payload, after: eb_event_topic_publish(, at: '«payload.size()»', to: '0', on: cpp-handles}
  - {what: send by handle drops partition, at: 'handle(), «partition», payload', to: '-1', on: cpp-handles}
  - {what: send by handle drops payload, after: eb_event_topic_send_later(, at: '«payload.size()»', to: '0', on: cpp-handles}
  - {what: send_many by handle drops timeout, at: 'send_many( records, «timeout»', to: 'std::chrono::milliseconds(0)', on: cpp-handles}
  - {what: send_many by handle waits by default, after: send_many(const, at: 'milliseconds(«0»)', to: '1000', test: Stub.Timeouts}
  - {what: send_many by handle with an id drops timeout, at: 'receipts(records, «timeout»);', to: 'std::chrono::milliseconds(0)', test: Stub.SendManyKeepsEachOption}
  - {what: send by handle with an id drops timeout, at: 'send_with_receipt(record, «timeout»', to: 'std::chrono::milliseconds(0)', test: Stub.TimeoutsWithReceipts}
  - {what: send by handle with an id waits by default, after: Receipt send_with_receipt(, at: 'milliseconds(«0»)', to: '1000', test: Stub.TimeoutsWithReceipts}
  - {what: receipts by handle of a batch with an id drop timeout, after: 'detail::send_many_with_receipts(', at: '«timeout»', to: 'std::chrono::milliseconds(0)', test: Stub.TimeoutsWithReceipts}
  - {what: receipts by handle of a batch with an id wait by default, after: send_many_with_receipts(const, at: 'milliseconds(«0»)', to: '1000', test: Stub.TimeoutsWithReceipts}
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
  - {what: next_at now is in seconds, at: '«now.count()»', to: «» / 1000}
  - {what: next drops max_records, at: 'count, «limit», time', to: 'std::min<std::int64_t>(«», 1)'}
  - {what: next drops the partition of settlements, at: '«s.partition»', to: '0'}
  - {what: next delivery of settlements is off by one, at: '«s.delivery»', to: '«» == 1 ? 2 : «»'}
  - {what: next drops the outcome of settlements, at: '«s.outcome»', to: 'Outcome::ack'}
  - {what: next rest of settlements is too short, at: '«s.rest.count()»', to: «» / 1000}
  - {what: next settled is a bool, at: '«s.result»', to: «» != 0}
  - {what: next_rebalance timeout is too short, at: 'rebalance(«detail::check_time("timeout", timeout).count()»', to: «» / 1000, test: Stub.NextRebalance}
  - {what: no limit for next_rebalance becomes 0, at: 'wait_for_rebalance(«-1»)', to: '0', test: Stub.NextRebalance}
  - {what: next_rebalance takes assigned for revoked, at: 'partitions_of(«revoked»)', to: assigned, test: Stub.NextRebalance}
  - {what: next_rebalance takes revoked for assigned, at: 'partitions_of(«assigned»)', to: revoked, test: Stub.NextRebalance}

bindings/cpp/include/eventbroker/deprecated.hpp:
  - {what: publish_many by handle reverses messages, at: '«messages», payload_limit_', to: 'std::vector(«».rbegin(), «».rend())', test: Stub.BatchesByHandle}
  - {what: publish_many by handle lacks max_payload, at: 'messages, «payload_limit_»', to: EB_EVENT_DEFAULT_PAYLOAD, test: Stub.PayloadLimit}
  - {what: publish_many by handle hides errors, at: '«eb_event_topic_publish_many(handle(), rest...)»', to: «» * 0, test: Stub.BatchesByHandle}
  - {what: ack_many by handle reverses positions, at: 'ack_many(«positions»,', to: 'std::vector(«».rbegin(), «».rend())', test: Stub.BatchesByHandle}
  - {what: ack_many by handle hides errors, at: '«eb_event_consumer_ack_many(handle(), rest...)»', to: «» * 0, test: Stub.BatchesByHandle}

# Results.
bindings/cpp/include/eventbroker/record.hpp:
  - {what: poll returns no topic, at: '«topic.string()»', to: 'std::string()'}
  - {what: poll returns no partition, at: 'topic.string(), «record.partition»', to: '0'}
  - {what: poll returns no offset, after: topic.string(), at: '«record.offset»', to: '0'}
  - {what: poll payload ends at a NUL, at: '«std::string(next(record.payload_len))»', to: 'std::string(«».c_str())'}

bindings/cpp/include/eventbroker/consumer_record.hpp:
  - {what: next returns no topic, at: '«topic.string()»', to: 'std::string()'}
  - {what: next returns no partition, at: 'topic.string(), «record.partition»', to: '0'}
  - {what: next returns no offset, after: topic.string(), at: '«record.offset»', to: '0'}
  - {what: next payload ends at a NUL, at: '«std::string(next(record.payload_len))»', to: 'std::string(«».c_str())'}
  - {what: next returns the first attempt, after: topic.string(), at: '«record.attempt»', to: '1'}
  - {what: next takes offset for delivery, after: topic.string(), at: '«record.delivery»', to: record.offset}
  - {what: next returns no attributes, at: '«next(record.attributes_len)»', to: '«».substr(0, 0)'}
  - {what: join_with returns only 32 partitions, at: '«set != 0»', to: «» && p < 32}
  - {what: Settlement of a record drops partition, at: 'Settlement(«record.partition»', to: '0', test: Stub.SettlementOfARecord}
  - {what: Settlement of a record takes offset for delivery, at: '«record.delivery», how', to: record.offset, test: Stub.SettlementOfARecord}
  - {what: Settlement of a record drops outcome, at: '«how», rest_time) {}', to: 'Outcome::ack', test: Stub.SettlementOfARecord}
  - {what: Settlement of a record rest is too short, at: 'how, «rest_time») {}', to: «» / 1000, test: Stub.SettlementOfARecord}
  - {what: Settlement of a record releases by default, at: '&record, Outcome how = «Outcome::ack»', to: 'Outcome::release', test: Stub.SettlementOfARecord}

bindings/cpp/include/eventbroker/attributes.hpp:
  - {what: attributes have no key, at: '«after_time().string()»', to: 'std::string()'}
  - {what: attributes have no headers, at: 'if («empty()»)', to: 'true'}
  - {what: attributes have headers without values, at: 'Header{frame.string(), «frame.string()»}', to: '«».substr(0, 0)'}
  - {what: attributes have no id, at: '«frame.reached(frame_.data() + frame_.size())»', to: 'true'}
  - {what: attributes time is in seconds, at: '«frame_[0]»', to: «» / 1000}
  - {what: header ignores the name, at: '«header.name == name»', to: 'true'}

bindings/cpp/include/eventbroker/failure.hpp:
  - {what: failures have no reason, at: '«next(failure.reason_len)»', to: '«».substr(0, 0)'}
  - {what: failures have no member, at: '«next(failure.member_len)»', to: '«».substr(0, 0)'}
  - {what: failures time is in seconds, at: '«failure.time_ms»', to: «» / 1000}
  - {what: redeliver_all takes the offsets of dead_letters, at: 'push_back(«record.delivery»)', to: record.offset}
  - {what: redeliver_all takes the offsets of failures, at: '«failure.record.delivery»', to: failure.record.offset}

bindings/cpp/include/eventbroker/pending_record.hpp:
  - {what: pending has no member, at: '«next(static_cast<std::int32_t>(header.member_len))»', to: '«».substr(0, 0)'}
  - {what: pending takes rests_until for since, at: '«header.since_ms»', to: header.rests_until_ms}
  - {what: pending rests_until is in seconds, at: '«header.rests_until_ms»', to: «» / 1000}

bindings/cpp/include/eventbroker/watching.hpp:
  - {what: inspect takes 1970 for a missing time, at: '«since_1970 == 0»', to: 'false'}

bindings/cpp/include/eventbroker/description.hpp:
  - {what: topics has no names, at: '«WordReader(words).strings()»', to: 'std::vector<std::string>()'}
  - {what: describe drops earliest, at: 'PartitionDescription{«frame.number()»', to: «» * 0}
  - {what: describe drops next, at: '«frame.number()», number()}', to: «» * 0}
  - {what: describe drops retained, at: ', «number()»}', to: «» * 0}
  - {what: describe takes an empty owner for none, at: '«frame.nullable_string()»', to: 'std::make_optional(«».value_or(""))'}
  - {what: describe drops committed, at: 'nullable_string(), «frame.number()»', to: «» * 0}
  - {what: describe drops lag, at: 'frame.number(), «number()»,', to: «» * 0}
  - {what: describe drops attempts, at: '«number()», number(), frame.number() ==', to: «» * 0}
  - {what: describe drops dead_letters, at: '«number()», frame.number() ==', to: «» * 0}
  - {what: describe in_flight is always true, at: '«frame.number() == 1»', to: «» || true}
  - {what: describe in_flight is always false, at: '«frame.number() == 1»', to: «» && false}
  - {what: describe since is in seconds, at: 'milliseconds(«frame.number()»)', to: «» / 1000}
  - {what: describe drops name, at: '«frame.string()»', to: '«».substr(0, 0)'}
  - {what: describe drops members, at: '«frame.strings()»', to: '(«», std::vector<std::string>())'}

bindings/cpp/include/eventbroker/details.hpp:
  - {what: details drops name, at: '«frame.string()»', to: '«».substr(0, 0)'}
  - {what: details drops order, at: '<Order>(«frame.number()»)', to: «» * 0}
  - {what: details drops in_flight, at: '<Order>(frame.number()), «frame.number()»', to: «» * 0}
  - {what: details drops retrying, at: '«frame.number()», frame.number()}', to: «» * 0}
  - {what: details drops held_back, at: '«frame.number()»}', to: «» * 0}
  - {what: details drops delayed, at: 'return {«frame.number()»', to: «» * 0}
  - {what: details next_due is in seconds, at: 'milliseconds(«frame.number()»)', to: «» / 1000}

bindings/cpp/include/eventbroker/history.hpp:
  - {what: history duration is in seconds, at: 'milliseconds(«frame.number()»)', to: «» / 1000}
  - {what: history drops max_bytes, at: 'max_bytes = «frame.number()»', to: «» * 0}
  - {what: history drops records, at: 'records = «frame.number()»', to: «» * 0}
  - {what: history drops bytes, at: '.bytes = «frame.number()»', to: «» * 0}
  - {what: history drops oldest, at: 'return «frame.number()»', to: «» * 0}
  - {what: history since is in seconds, at: 'optional_time(«frame.number()»)', to: «» / 1000}

bindings/cpp/include/eventbroker/start.hpp:
  - {what: a start at a time is in seconds, at: '«time.since_1970().count()»', to: '«» > 0 && «» < EB_EVENT_START_END ? «» / 1000 : «»'}
  - {what: the oldest start skips records without a time, at: '«EB_EVENT_START_OLDEST»', to: '1'}
  - {what: the start at the end is the oldest, at: '«EB_EVENT_START_END»', to: EB_EVENT_START_OLDEST}

bindings/cpp/include/eventbroker/topic_status.hpp:
  - {what: inspect drops name, at: 'name = «frame.string()»', to: '«».substr(0, 0)'}
  - {what: inspect drops order, at: '<Order>(«frame.number()»)', to: «» * 0}
  - {what: inspect drops members, at: '«frame.strings()»', to: '(«», std::vector<std::string>())'}
  - {what: inspect drops lag, at: 'lag = «frame.number()»', to: «» * 0}
  - {what: inspect drops in_flight, at: 'in_flight = «frame.number()»', to: «» * 0}
  - {what: inspect drops retrying, at: 'retrying = «frame.number()»', to: «» * 0}
  - {what: inspect drops dead_letters, at: 'dead_letters = «frame.number()»', to: «» * 0}
  - {what: inspect oldest is in seconds, at: 'oldest = optional_time(«frame.number()»)', to: «» / 1000}
  - {what: inspect since is in seconds, at: 'since = optional_time(«frame.number()»)', to: «» / 1000}
  - {what: inspect drops acknowledged, at: 'acknowledged = «frame.number()»', to: «» * 0}
  - {what: inspect drops failed, at: 'failed = «frame.number()»', to: «» * 0}
  - {what: inspect drops reason, at: 'reason = «frame.string()»', to: '«».substr(0, 0)'}
  - {what: inspect failed_at is in seconds, at: 'failed_at = optional_time(«frame.number()»)', to: «» / 1000}
  - {what: inspect drops partitions, at: 'partitions = «frame.number()»', to: «» * 0}
  - {what: inspect drops capacity, at: 'capacity = «frame.number()»', to: «» * 0}
  - {what: inspect drops full, at: 'full = «frame.number()»', to: «» * 0}
  - {what: inspect drops retained, at: 'retained = «frame.number()»', to: «» * 0}
  - {what: inspect takes retained for sent, at: 'sent = «frame.number()»', to: '(«», topic.retained)'}
  - {what: inspect drops delayed, at: 'delayed = «frame.number()»', to: «» * 0}
  - {what: inspect next_due is in seconds, at: 'next_due = optional_time(«frame.number()»)', to: «» / 1000}

# Services and loops. member.hpp carries the options that both have.
bindings/cpp/include/eventbroker/member.hpp:
  - {what: serve drops member, at: '«given.member» ?', to: 'std::nullopt'}
  - {what: serve drops max_attempts, at: '«given.max_attempts»', to: '3'}
  - {what: serve backoff is too short, at: '«given.backoff.count()»', to: «» / 1000}
  - {what: serve takes 0 for the default, at: '«flags | EB_EVENT_NO_DEFAULTS»', to: flags, test: Stub.ZeroMeansNoLimitAndNoBackoff}
  - {what: serve drops max_backoff, at: '«given.max_backoff.count()»', to: '0'}
  - {what: serve drops jitter, at: '«given.jitter»', to: 'false'}
  - {what: serve handler_timeout is too short, at: '«given.handler_timeout.count()»', to: «» / 1000}
  - {what: serve drops order, at: '«given.order»', to: 'Order::partition'}

bindings/cpp/include/eventbroker/serve_options.hpp:
  - {what: default workers of serve is off by one, at: 'workers = «1»', to: '2'}
  - {what: default max_attempts of serve is off by one, at: 'max_attempts = «3»', to: '4'}
  - {what: default backoff of serve is too short, at: 'backoff{«100»}', to: '0'}
  - {what: serve has prefetch by default, at: 'prefetch = «0»', to: '1', test: Stub.NoPrefetchByDefault}

bindings/cpp/include/eventbroker/workers.hpp:
  - {what: serve drops prefetch, at: '«options_.prefetch»', to: '0'}
  - {what: serve starts only one of its workers, at: 'i < «options_.workers»', to: '1'}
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
  - {what: close_service does not wait, at: 'current_delivery, EB_EVENT_UNTIL_STOPPED, «-1»', to: '0'}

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
  - {what: default max_attempts of consume is off by one, at: 'max_attempts = «3»', to: '4'}
  - {what: default backoff of consume is too short, at: 'backoff{«100»}', to: '0'}
  - {what: consume timeout is too short, at: '«options.timeout»', to: 'options.timeout ? std::optional(*options.timeout / 1000) : std::nullopt'}
  - {what: consume does not watch handler_timeout, at: 'if («options.handler_timeout.count() != 0»)', to: 'false'}
  - {what: stop_loop does nothing, at: 'stop(«member_->handle»)', to: '0'}
  - {what: batches drop size, at: '«size.value("size")»', to: EB_EVENT_MAX_RECORDS}
  - {what: batches wait is too short, at: '«wait.count()»', to: «» / 1000}
  - {what: batches drop timeout, at: 'wait.count(), «timeout_»', to: '0'}

bindings/cpp/include/eventbroker/batches.hpp:
  - {what: settle_batch ack releases, at: '«EB_EVENT_ACK»', to: EB_EVENT_RELEASE}
  - {what: settle_batch retry releases, at: '«EB_EVENT_FAIL», ""', to: EB_EVENT_RELEASE}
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
  - {what: fail skips the backoff, at: 'settle(«Outcome::fail»)', to: 'Outcome::retry'}
  - {what: fail with a reason skips the backoff, at: '«Outcome::fail», {}', to: 'Outcome::retry'}
  - {what: fail drops reason, at: 'Outcome::fail, {}, «reason»', to: Text("")}
  - {what: settle retry rest is too short, at: 'Outcome::retry, «rest»)', to: «» / 1000}
  - {what: settle retry rest is too short with a reason, at: 'Outcome::retry, «rest», reason', to: «» / 1000}
  - {what: settle retry drops reason, at: 'Outcome::retry, rest, «reason»', to: Text("")}
  - {what: settle reject retries, at: 'settle(«Outcome::reject»)', to: 'Outcome::fail'}
  - {what: settle reject with a reason retries, at: '«Outcome::reject», {}', to: 'Outcome::fail'}
  - {what: settle reject drops reason, at: 'Outcome::reject, {}, «reason»', to: Text("")}
  - {what: settle release counts an attempt, at: '«Outcome::release»', to: 'Outcome::retry'}
  - {what: settle release rest is too short, at: 'Outcome::release, «rest»', to: «» / 1000}
  - {what: settle always returns true, at: '«detail::check(result) == 1»', to: 'detail::check(result) >= 0'}
  - {what: consume counts an attempt after break, at: 'failed ? EB_EVENT_FAIL : «EB_EVENT_RELEASE»', to: EB_EVENT_FAIL}
  - {what: consume counts no attempt after throw, at: 'failed ? «EB_EVENT_FAIL»', to: EB_EVENT_RELEASE}

# MessageBroker.
bindings/cpp/include/eventbroker/message.hpp:
  - {what: message max_attempts is off by one, at: 'eb_message_new, «max_attempts.value("max_attempts")»', to: '«» == 1 ? 2 : «»'}
  - {what: message connect max_attempts is off by one, at: 'name, «max_attempts.value("max_attempts")»', to: «» + 1, test: Stub.Connect}
  - {what: message drops max_bytes, after: eb_message_new, at: '«max_bytes»', to: Integer(0)}
  - {what: message connect drops max_bytes, after: 'eb_message_connect,', at: '«max_bytes»', to: Integer(0), test: Stub.Connect}
  - {what: message connect_existing drops its options, at: 'existing, url, name, «options»', to: ConnectOptions(), test: Stub.ConnectExisting}
  - {what: message create_topic is always true, at: '«detail::check(eb_message_create_topic(handle(), topic.data(), topic.size())) == 1»', to: «» || true}
  - {what: message publish drops payload, at: '«payload.size()»', to: '0'}
  - {what: message ack drops offset, after: eb_message_ack(, at: '«offset.value("offset")»', to: '0'}
  - {what: message ack drops attempt, after: eb_message_ack(, at: '«attempt.value("attempt")»', to: '1'}
  - {what: message ack is always true, at: '«detail::check(eb_message_ack(handle(), topic.data(), topic.size(), group.data(), group.size(), offset.value("offset"), attempt.value("attempt"))) == 1»', to: «» || true}
  - {what: message nack drops offset, after: eb_message_nack(, at: '«offset.value("offset")»', to: '0'}
  - {what: message nack drops attempt, after: eb_message_nack(, at: '«attempt.value("attempt")»', to: '1'}
  - {what: message nack is always true, at: '«detail::check(eb_message_nack(handle(), topic.data(), topic.size(), group.data(), group.size(), offset.value("offset"), attempt.value("attempt"))) == 1»', to: «» || true}
  - {what: message poll returns no topic, at: '«topic.string()»', to: 'std::string()'}
  - {what: message poll returns no offset, at: '«header.offset»', to: '0'}
  - {what: message poll payload ends at a NUL, at: '«std::string(next(header.payload_len))»', to: 'std::string(«».c_str())'}
  - {what: message poll returns the first attempt, at: '«header.attempts»', to: '1'}

# PubSub.
bindings/cpp/include/eventbroker/pubsub.hpp:
  - {what: pubsub drops dispatcher, at: '«options.dispatcher»', to: 'Dispatcher::synchronous'}
  - {what: pubsub drops workers, at: '«options.workers»', to: '0'}
  - {what: pubsub handler_timeout is too short, at: '«options.handler_timeout.count()»', to: «» / 1000, test: Stub.PubSubOptions}
  - {what: pubsub drops max_attempts, at: ': «options.max_attempts»', to: '3'}
  - {what: pubsub takes a max_attempts of 0 for the default, at: '«EB_PUBSUB_NO_LIMIT»', to: '0'}
  - {what: default max_attempts of pubsub is off by one, at: 'max_attempts = «3»', to: '4'}
  - {what: pubsub block_timeout is too short, at: '«options.block_timeout.count()»', to: «» / 1000}
  - {what: default block_timeout is too long, at: 'seconds(«1»)', to: '10', test: Stub.PubSubOptions}
  - {what: pubsub publish does not wait for block_timeout, at: 'payload.size(), «broker_timeout»', to: '0'}
  - {what: pubsub drops max_payload, at: '«options.max_payload»', to: '0'}
  - {what: pubsub drops path, at: 'if («options.path»)', to: 'std::nullopt', test: Stub.PubSubOptions}
  - {what: pubsub drops sync, at: '«options.sync»', to: 'false', test: Stub.PubSubOptions}
  - {what: pubsub drops binary, at: '«options.binary»', to: 'false'}
  - {what: pubsub drops kafka_limits, at: '«options.kafka_limits»', to: 'false'}
  - {what: pubsub create_topic drops retain, at: '«options.retain»', to: '0'}
  - {what: pubsub create_topic is always true, at: '«detail::check(eb_pubsub_create_topic(handle(), topic.data(), topic.size(), options.retain)) == 1»', to: «» || true}
  - {what: subscribe drops group, at: '«&*options.group»', to: nullptr}
  - {what: subscribe drops policy, at: '«options.policy»', to: 'Policy::drop'}
  - {what: subscribe allows a filter in a group, at: 'options.filter ? «1»', to: '0'}
  - {what: subscribe drops filter, at: '«std::move(options.filter)»', to: Filter()}
  - {what: pubsub publish drops payload, at: '«payload.size()»', to: '0'}
  - {what: pubsub wait_idle timeout is too short, at: '«detail::check_time("timeout", timeout).count()»', to: «» / 1000, test: Stub.Timeouts}
  - {what: default timeout of pubsub wait_idle is too short, at: 'seconds(«10»)', to: '1', test: Stub.Timeouts}
  - {what: pubsub seek drops offset, at: '«offset.value("offset")»', to: '0'}
  - {what: pubsub seek is always true, at: '«detail::check(eb_pubsub_seek(handle(), topic.data(), topic.size(), name.data(), name.size(), offset.value("offset"))) == 1»', to: «» || true}
  - {what: pubsub offset is off by one, at: 'return «call(eb_pubsub_offset, topic, name)»', to: «» + 1}
  - {what: pubsub redeliver returns a bool, at: '«call(eb_pubsub_redeliver, topic, name)»', to: «» != 0}
  - {what: letter_errors have no topic, at: '«topic.string()»', to: 'std::string()'}
  - {what: pubsub dead_letters have no offset, at: '«letter.offset»', to: '0'}
  - {what: pubsub dead_letters have no payload, at: '«next(letter.payload_len)»', to: '«».substr(0, 0)'}
  - {what: pubsub dead_letters have one of attempts, at: '«letter.attempts»', to: '1'}
  - {what: letter_errors have no error, at: '«next(letter.error_len)»', to: '«».substr(0, 0)'}
  - {what: pubsub backup cuts the path short, at: '«path.size()»', to: «» - 1, test: Stub.PubSubBackup}
  - {what: status subscribed is always true, at: '«subscribed == 1»', to: 'true'}
  - {what: status subscribed is always false, at: '«subscribed == 1»', to: 'false'}
  - {what: status drops offset, at: '«s->offset»', to: '0'}
  - {what: status drops attempts, at: '«s->attempts»', to: '0'}
  - {what: status drops lost, at: '«s->lost»', to: '0'}
  - {what: status drops the reason of disconnected, at: '«s->reason_len»', to: '0'}

bindings/cpp/include/eventbroker/host.hpp:
  - {what: unsubscribe is always true, at: '«check(eb_pubsub_unsubscribe(broker_, topic.data(), topic.size(), name.data(), name.size())) == 1»', to: «» || true}
  - {what: pubsub close drops its warning, at: 'report_unhandled(«broker_»)', to: '0'}

bindings/cpp/include/eventbroker/delivery.hpp:
  - {what: calls_of have no topic, at: '«std::string(topic, topic_size)»', to: 'std::string()'}
  - {what: calls_of have no offset, at: '«delivery.offset»', to: '0'}
  - {what: calls_of have no payload, at: '«delivery.payload_len»', to: '0'}
  - {what: calls_of have the first attempt, at: '«delivery.attempt»', to: '1'}
  - {what: drain confirms what a filter skips, at: '«EB_PUBSUB_FILTERED»', to: EB_PUBSUB_CONFIRMED}
  - {what: drain confirms if a handler returns false, at: ': «EB_PUBSUB_FAILED»', to: EB_PUBSUB_CONFIRMED}
  - {what: drain confirms if a handler throws, at: '«EB_PUBSUB_FAILED», error', to: EB_PUBSUB_CONFIRMED}
  - {what: drain counts failed attempts, at: '+= «settled.confirmed»', to: 'true'}
  - {what: letter_errors lack what a handler throws, at: '«error.what()»', to: nullptr}

# Range assignment.
bindings/cpp/include/eventbroker/assign.hpp:
  - {what: decode_subscription drops version, at: 's.version = static_cast<std::int16_t>(«frame.number()»)', to: «» * 0}
  - {what: decode_subscription drops topics, at: 's.topics = «frame.strings()»', to: '(«», std::vector<std::string>())'}
  - {what: decode_subscription drops user_data, at: 's.user_data = «frame.nullable_string()»', to: '(«», std::nullopt)'}
  - {what: decode_subscription drops owned_partitions, at: 'owned_partitions = «detail::read_partitions(frame)»', to: '(«», s.owned_partitions)'}
  - {what: decode_subscription drops generation_id, at: '<std::int32_t>(«frame.number()»)', to: '(«», -1)'}
  - {what: decode_subscription drops rack_id, at: 'rack_id = «frame.nullable_string()»', to: '(«», std::nullopt)'}
  - {what: encode_subscription drops version, at: 'number(«version»); frame.strings', to: '0'}
  - {what: encode_subscription drops topics, at: 'strings(«topics»)', to: 'std::vector<std::string>()'}
  - {what: encode_subscription drops user_data, at: '(«user_data»); detail::write', to: 'std::nullopt'}
  - {what: encode_subscription drops owned_partitions, at: 'frame, «owned_partitions»', to: 'std::vector<TopicPartitions>()'}
  - {what: encode_subscription drops generation_id, at: 'number(«generation_id»)', to: '-1'}
  - {what: encode_subscription drops rack_id, at: '(«rack_id»)', to: 'std::nullopt'}
  - {what: decode_assignment drops version, at: 'a.version = static_cast<std::int16_t>(«frame.number()»)', to: «» * 0}
  - {what: decode_assignment drops partitions, at: '«frame.int32s()»}', to: '(«», std::vector<std::int32_t>())'}
  - {what: decode_assignment drops user_data, at: 'a.user_data = «frame.nullable_string()»', to: '(«», std::nullopt)'}
  - {what: encode_assignment drops version, at: 'number(«version»); detail::write', to: '0'}
  - {what: encode_assignment drops partitions, at: '«owned.partitions»);', to: 'std::vector<std::int32_t>()'}
  - {what: encode_assignment drops user_data, at: '(«user_data»); return', to: 'std::nullopt'}
  - {what: range_assign partitions_by_topic is off by one, at: '«topic_and_count.second»', to: '«» == 1 ? 2 : «»'}
  - {what: range_assign drops instance_id, at: 'nullable_string(«member.instance_id»)', to: 'std::nullopt'}
  - {what: range_assign drops the topics of members, at: 'strings(«member.topics»)', to: 'std::vector<std::string>()'}
  - {what: range_assign returns no partitions, at: 'std::move(topic), «frame.int32s()»', to: '(«», std::vector<std::int32_t>())'}
