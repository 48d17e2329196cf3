// Generated from eventbroker.h by cabi/generate; do not edit.
package io.github.eventbroker;

import java.lang.invoke.MethodHandle;

/** The constants and functions of eventbroker.h. {@link Call} explains how to use them. */
abstract class Abi {
    abstract long handle();
    abstract long copy(String argument, String text) throws Throwable;
    abstract long copy(byte[] bytes) throws Throwable;
    abstract long copiedLength();
    abstract long output();
    abstract long outputSize();
    abstract boolean needsLargerOutput(long result) throws Throwable;

    static final int ABI_MAJOR = 1;
    static final int ABI_MINOR = 1;
    static final int OK = 0;
    static final int INVALID_ARGUMENT = -2;
    static final int CLOSED = -3;
    static final int FORKED = -4;
    static final int INTERNAL = -5;
    static final int BUFFER_TOO_SMALL = -6;
    static final int TIMED_OUT = -7;
    static final int IN_USE = -8;
    static final int DAMAGED = -9;
    static final int DISK_FULL = -10;
    static final int UNREACHABLE = -11;
    static final int UNKNOWN_OUTCOME = -12;
    static final int STORAGE = -13;
    static final int FULL = -14;
    static final int CAUSE_UNKNOWN = 0;
    static final int CAUSE_NO_SERVER = 1;
    static final int CAUSE_DENIED = 2;
    static final int CAUSE_NO_REPLICA = 3;
    static final int CAUSE_OLD_REPLICA = 4;
    static final int CAUSE_NO_STORAGE = 5;
    static final int MAX_KAFKA_NAME = 249;
    static final int EVENT_MAX_CAPACITY = 1000;
    static final int EVENT_MAX_PARTITIONS = 64;
    static final int EVENT_MAX_RECORDS = 64;
    static final int EVENT_MAX_PAGE = 1000;
    static final int EVENT_MAX_BATCH = 1024;
    static final int EVENT_MAX_IDENTIFIER = 64;
    static final int EVENT_DEFAULT_PAYLOAD = 1024;
    static final int EVENT_MAX_PAYLOAD = 1048576;
    static final int OFF = -1;
    static final int ON = 1;
    static final int EVENT_BY_PARTITION = 0;
    static final int EVENT_BY_KEY = 1;
    static final int EVENT_MIN_ATTRIBUTES = 24;
    static final int EVENT_DELAYED = -2;
    static final int EVENT_ACK = 0;
    static final int EVENT_RETRY = 1;
    static final int EVENT_REJECT = 2;
    static final int EVENT_RELEASE = 3;
    static final int EVENT_KEEP = 4;
    static final int EVENT_FAIL = 5;
    static final int EVENT_MAX_REASON = 512;
    static final int LOG_SIZE = 2048;
    static final int LOG_NONE = 0;
    static final int LOG_WARNING = 1;
    static final int LOG_ERROR = 2;
    static final int EVENT_NO_LIMIT = 2147483647;
    static final int EVENT_LOOP = 1;
    static final int EVENT_CALLBACKS = 2;
    static final int EVENT_ON_ERROR = 4;
    static final int EVENT_NO_DEFAULTS = 8;
    static final int EVENT_WAIT_FOR_OTHERS = 16;
    static final int EVENT_FORGET_LATE = 32;
    static final int EVENT_SUPERVISED = 64;
    static final int EVENT_END = 0;
    static final int EVENT_RECORD = 1;
    static final int EVENT_AGAIN = 2;
    static final int EVENT_ASSIGNED = 3;
    static final int EVENT_REVOKED = 4;
    static final int EVENT_OVERDUE = 5;
    static final int EVENT_IN_HANDLER = 0;
    static final int EVENT_IN_ON_ERROR = 1;
    static final int EVENT_IN_CALLBACK = 2;
    static final int EVENT_IN_WORKER = 3;
    static final int EVENT_IGNORED = 0;
    static final int EVENT_COUNTED = 1;
    static final int EVENT_COUNTED_FIRST = 2;
    static final int EVENT_UNTIL_STOPPED = 0;
    static final int EVENT_UNTIL_DRAINED = 1;
    static final int EVENT_UNTIL_IDLE = 2;
    static final int EVENT_UNTIL_ENDED = 3;
    static final int EVENT_UNTIL_NOTICE = 4;
    static final int EVENT_UNTIL_CALLBACK = 5;
    static final int EVENT_GAVE_UP = 1;
    static final int EVENT_NOT_IDLE = 4;
    static final int EVENT_FAILED = 8;
    static final int EVENT_CRASHED = 16;
    static final int MESSAGE_MAX_ATTEMPTS = 2147483647;
    static final int MESSAGE_MAX_IDENTIFIER = 64;
    static final int MESSAGE_DEFAULT_PAYLOAD = 1024;
    static final int MESSAGE_MAX_PAYLOAD = 1048576;
    static final int PUBSUB_MAX_IDENTIFIER = 64;
    static final int PUBSUB_DEFAULT_PAYLOAD = 1024;
    static final int PUBSUB_MAX_PAYLOAD = 1048576;
    static final int PUBSUB_MAX_WORKERS = 1024;
    static final int PUBSUB_MAX_TIMEOUT = 86400000;
    static final int PUBSUB_NO_LIMIT = 2147483647;
    static final int PUBSUB_MAX_RETAIN = 2147483647;
    static final int PUBSUB_SYNCHRONOUS = 0;
    static final int PUBSUB_LANES = 1;
    static final int PUBSUB_POOL = 2;
    static final int PUBSUB_DROP = 0;
    static final int PUBSUB_DISCONNECT = 1;
    static final int PUBSUB_BLOCK = 2;
    static final int PUBSUB_CONFIRMED = 0;
    static final int PUBSUB_FAILED = 1;
    static final int PUBSUB_FILTERED = 2;

    private static final MethodHandle eb_event_new = Library.function("eb_event_new", 3);
    final long eventNew(long capacityPerPartition, long options, long broker) throws Throwable {
        long result;
        do result = (long) eb_event_new.invokeExact(capacityPerPartition, options, broker);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_connect = Library.function("eb_event_connect", 7);
    final long eventConnect(String url, String name, long capacityPerPartition, long options, long broker) throws Throwable {
        long result;
        do result = (long) eb_event_connect.invokeExact(copy("url", url), copiedLength(), copy("name", name), copiedLength(), capacityPerPartition, options, broker);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_connect_existing = Library.function("eb_event_connect_existing", 7);
    final long eventConnectExisting(String url, String name, long options, long adopted, long broker) throws Throwable {
        long result;
        do result = (long) eb_event_connect_existing.invokeExact(copy("url", url), copiedLength(), copy("name", name), copiedLength(), options, adopted, broker);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_open = Library.function("eb_event_open", 5);
    final long eventOpen(String path, long options, long adopted, long broker) throws Throwable {
        long result;
        do result = (long) eb_event_open.invokeExact(copy("path", path), copiedLength(), options, adopted, broker);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_backup = Library.function("eb_event_backup", 3);
    final long eventBackup(String path) throws Throwable {
        long result;
        do result = (long) eb_event_backup.invokeExact(handle(), copy("path", path), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_close = Library.function("eb_event_close", 1);
    final long eventClose() throws Throwable {
        long result;
        do result = (long) eb_event_close.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_create = Library.function("eb_event_create", 4);
    final long eventCreate(String topic, long partitionCount) throws Throwable {
        long result;
        do result = (long) eb_event_create.invokeExact(handle(), copy("topic", topic), copiedLength(), partitionCount);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_join = Library.function("eb_event_join", 9);
    final long eventJoin(String topic, String group, String member, long partitions, long cap) throws Throwable {
        long result;
        do result = (long) eb_event_join.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), copy("member", member), copiedLength(), partitions, cap);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_create_group = Library.function("eb_event_create_group", 6);
    final long eventCreateGroup(String topic, String group, long order) throws Throwable {
        long result;
        do result = (long) eb_event_create_group.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), order);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_join_with = Library.function("eb_event_join_with", 9);
    final long eventJoinWith(String topic, String group, String member, long rules, long partitions) throws Throwable {
        long result;
        do result = (long) eb_event_join_with.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), copy("member", member), copiedLength(), rules, partitions);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_leave = Library.function("eb_event_leave", 7);
    final long eventLeave(String topic, String group, String member) throws Throwable {
        long result;
        do result = (long) eb_event_leave.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), copy("member", member), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_delete_group = Library.function("eb_event_delete_group", 5);
    final long eventDeleteGroup(String topic, String group) throws Throwable {
        long result;
        do result = (long) eb_event_delete_group.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_delete_topic = Library.function("eb_event_delete_topic", 3);
    final long eventDeleteTopic(String topic) throws Throwable {
        long result;
        do result = (long) eb_event_delete_topic.invokeExact(handle(), copy("topic", topic), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_seek = Library.function("eb_event_seek", 7);
    final long eventSeek(String topic, String group, long partition, long offset) throws Throwable {
        long result;
        do result = (long) eb_event_seek.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), partition, offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_topics = Library.function("eb_event_topics", 3);
    final long eventTopics() throws Throwable {
        long result;
        do result = (long) eb_event_topics.invokeExact(handle(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_groups = Library.function("eb_event_groups", 5);
    final long eventGroups(String topic) throws Throwable {
        long result;
        do result = (long) eb_event_groups.invokeExact(handle(), copy("topic", topic), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_describe = Library.function("eb_event_describe", 5);
    final long eventDescribe(String topic) throws Throwable {
        long result;
        do result = (long) eb_event_describe.invokeExact(handle(), copy("topic", topic), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_details = Library.function("eb_event_details", 5);
    final long eventDetails(String topic) throws Throwable {
        long result;
        do result = (long) eb_event_details.invokeExact(handle(), copy("topic", topic), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_publish = Library.function("eb_event_publish", 6);
    final long eventPublish(String topic, long partition, String payload) throws Throwable {
        long result;
        do result = (long) eb_event_publish.invokeExact(handle(), copy("topic", topic), copiedLength(), partition, copy("payload", payload), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_send = Library.function("eb_event_send", 10);
    final long eventSend(String topic, long partition, String payload, byte[] attributes, long timeoutMs, long offset) throws Throwable {
        long result;
        do result = (long) eb_event_send.invokeExact(handle(), copy("topic", topic), copiedLength(), partition, copy("payload", payload), copiedLength(), copy(attributes), copiedLength(), timeoutMs, offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_send_later = Library.function("eb_event_send_later", 12);
    final long eventSendLater(String topic, long partition, String payload, byte[] attributes, long delayMs, long notBeforeMs, long timeoutMs, long offset) throws Throwable {
        long result;
        do result = (long) eb_event_send_later.invokeExact(handle(), copy("topic", topic), copiedLength(), partition, copy("payload", payload), copiedLength(), copy(attributes), copiedLength(), delayMs, notBeforeMs, timeoutMs, offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_sender = Library.function("eb_event_sender", 9);
    final long eventSender(String topic, long partition, String payload, byte[] attributes, long sender) throws Throwable {
        long result;
        do result = (long) eb_event_sender.invokeExact(handle(), copy("topic", topic), copiedLength(), partition, copy("payload", payload), copiedLength(), copy(attributes), copiedLength(), sender);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_sender_wait = Library.function("eb_event_sender_wait", 2);
    final long eventSenderWait(long timeoutMs) throws Throwable {
        long result;
        do result = (long) eb_event_sender_wait.invokeExact(handle(), timeoutMs);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_sender_stop = Library.function("eb_event_sender_stop", 2);
    final long eventSenderStop(long offset) throws Throwable {
        long result;
        do result = (long) eb_event_sender_stop.invokeExact(handle(), offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_poll = Library.function("eb_event_poll", 10);
    final long eventPoll(String topic, String group, String member, long maxRecords) throws Throwable {
        long result;
        do result = (long) eb_event_poll.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), copy("member", member), copiedLength(), maxRecords, output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_ack = Library.function("eb_event_ack", 9);
    final long eventAck(String topic, String group, String member, long partition, long offset) throws Throwable {
        long result;
        do result = (long) eb_event_ack.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), copy("member", member), copiedLength(), partition, offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_retry = Library.function("eb_event_retry", 9);
    final long eventRetry(String topic, String group, String member, long partition, long offset) throws Throwable {
        long result;
        do result = (long) eb_event_retry.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), copy("member", member), copiedLength(), partition, offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_publish_many = Library.function("eb_event_publish_many", 7);
    final long eventPublishMany(String topic, byte[] messages, long count, long offsets) throws Throwable {
        long result;
        do result = (long) eb_event_publish_many.invokeExact(handle(), copy("topic", topic), copiedLength(), copy(messages), copiedLength(), count, offsets);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_ack_many = Library.function("eb_event_ack_many", 10);
    final long eventAckMany(String topic, String group, String member, long positions, long count, long acked) throws Throwable {
        long result;
        do result = (long) eb_event_ack_many.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), copy("member", member), copiedLength(), positions, count, acked);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_topic = Library.function("eb_event_topic", 4);
    final long eventTopic(String topic, long handle) throws Throwable {
        long result;
        do result = (long) eb_event_topic.invokeExact(handle(), copy("topic", topic), copiedLength(), handle);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_topic_close = Library.function("eb_event_topic_close", 1);
    final long eventTopicClose() throws Throwable {
        long result;
        do result = (long) eb_event_topic_close.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_topic_publish = Library.function("eb_event_topic_publish", 4);
    final long eventTopicPublish(long partition, String payload) throws Throwable {
        long result;
        do result = (long) eb_event_topic_publish.invokeExact(handle(), partition, copy("payload", payload), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_topic_send = Library.function("eb_event_topic_send", 8);
    final long eventTopicSend(long partition, String payload, byte[] attributes, long timeoutMs, long offset) throws Throwable {
        long result;
        do result = (long) eb_event_topic_send.invokeExact(handle(), partition, copy("payload", payload), copiedLength(), copy(attributes), copiedLength(), timeoutMs, offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_topic_send_later = Library.function("eb_event_topic_send_later", 10);
    final long eventTopicSendLater(long partition, String payload, byte[] attributes, long delayMs, long notBeforeMs, long timeoutMs, long offset) throws Throwable {
        long result;
        do result = (long) eb_event_topic_send_later.invokeExact(handle(), partition, copy("payload", payload), copiedLength(), copy(attributes), copiedLength(), delayMs, notBeforeMs, timeoutMs, offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer = Library.function("eb_event_consumer", 6);
    final long eventConsumer(String group, String member, long handle) throws Throwable {
        long result;
        do result = (long) eb_event_consumer.invokeExact(handle(), copy("group", group), copiedLength(), copy("member", member), copiedLength(), handle);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_topic_join_new = Library.function("eb_event_topic_join_new", 6);
    final long eventTopicJoinNew(String group, String member, long handle) throws Throwable {
        long result;
        do result = (long) eb_event_topic_join_new.invokeExact(handle(), copy("group", group), copiedLength(), copy("member", member), copiedLength(), handle);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_clone = Library.function("eb_event_consumer_clone", 2);
    final long eventConsumerClone(long handle) throws Throwable {
        long result;
        do result = (long) eb_event_consumer_clone.invokeExact(handle(), handle);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_hurry = Library.function("eb_event_consumer_hurry", 1);
    final long eventConsumerHurry() throws Throwable {
        long result;
        do result = (long) eb_event_consumer_hurry.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_close = Library.function("eb_event_consumer_close", 1);
    final long eventConsumerClose() throws Throwable {
        long result;
        do result = (long) eb_event_consumer_close.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_join = Library.function("eb_event_consumer_join", 3);
    final long eventConsumerJoin(long partitions, long cap) throws Throwable {
        long result;
        do result = (long) eb_event_consumer_join.invokeExact(handle(), partitions, cap);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_leave = Library.function("eb_event_consumer_leave", 1);
    final long eventConsumerLeave() throws Throwable {
        long result;
        do result = (long) eb_event_consumer_leave.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_poll = Library.function("eb_event_consumer_poll", 4);
    final long eventConsumerPoll(long maxRecords) throws Throwable {
        long result;
        do result = (long) eb_event_consumer_poll.invokeExact(handle(), maxRecords, output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_ack = Library.function("eb_event_consumer_ack", 3);
    final long eventConsumerAck(long partition, long offset) throws Throwable {
        long result;
        do result = (long) eb_event_consumer_ack.invokeExact(handle(), partition, offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_retry = Library.function("eb_event_consumer_retry", 3);
    final long eventConsumerRetry(long partition, long offset) throws Throwable {
        long result;
        do result = (long) eb_event_consumer_retry.invokeExact(handle(), partition, offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_next = Library.function("eb_event_consumer_next", 7);
    final long eventConsumerNext(long settlements, long count, long maxRecords, long timeoutMs) throws Throwable {
        long result;
        do result = (long) eb_event_consumer_next.invokeExact(handle(), settlements, count, maxRecords, timeoutMs, output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_next_at = Library.function("eb_event_consumer_next_at", 7);
    final long eventConsumerNextAt(long settlements, long count, long maxRecords, long nowMs) throws Throwable {
        long result;
        do result = (long) eb_event_consumer_next_at.invokeExact(handle(), settlements, count, maxRecords, nowMs, output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_settle_with = Library.function("eb_event_settle_with", 11);
    final long eventSettleWith(String topic, String group, String member, long settlement, String reason, long nowMs) throws Throwable {
        long result;
        do result = (long) eb_event_settle_with.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), copy("member", member), copiedLength(), settlement, copy("reason", reason), copiedLength(), nowMs);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_consumer_next_rebalance = Library.function("eb_event_consumer_next_rebalance", 4);
    final long eventConsumerNextRebalance(long timeoutMs, long revoked, long assigned) throws Throwable {
        long result;
        do result = (long) eb_event_consumer_next_rebalance.invokeExact(handle(), timeoutMs, revoked, assigned);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_poller = Library.function("eb_event_poller", 2);
    final long eventPoller(long fd, long poller) throws Throwable {
        long result;
        do result = (long) eb_event_poller.invokeExact(fd, poller);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_poller_close = Library.function("eb_event_poller_close", 1);
    final long eventPollerClose() throws Throwable {
        long result;
        do result = (long) eb_event_poller_close.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_poller_watch = Library.function("eb_event_poller_watch", 2);
    final long eventPollerWatch(long handle) throws Throwable {
        long result;
        do result = (long) eb_event_poller_watch.invokeExact(handle(), handle);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_poller_take = Library.function("eb_event_poller_take", 3);
    final long eventPollerTake(long handles, long cap) throws Throwable {
        long result;
        do result = (long) eb_event_poller_take.invokeExact(handle(), handles, cap);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_dead_letters = Library.function("eb_event_dead_letters", 7);
    final long eventDeadLetters(String topic, String group) throws Throwable {
        long result;
        do result = (long) eb_event_dead_letters.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_failures = Library.function("eb_event_failures", 7);
    final long eventFailures(String topic, String group) throws Throwable {
        long result;
        do result = (long) eb_event_failures.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_inspect = Library.function("eb_event_inspect", 5);
    final long eventInspect(String topic) throws Throwable {
        long result;
        do result = (long) eb_event_inspect.invokeExact(handle(), copy("topic", topic), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_pending = Library.function("eb_event_pending", 8);
    final long eventPending(String topic, String group, long maxRecords) throws Throwable {
        long result;
        do result = (long) eb_event_pending.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), maxRecords, output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_peek = Library.function("eb_event_peek", 10);
    final long eventPeek(String topic, String group, long partition, long offset, long maxRecords) throws Throwable {
        long result;
        do result = (long) eb_event_peek.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), partition, offset, maxRecords, output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_failures_after = Library.function("eb_event_failures_after", 9);
    final long eventFailuresAfter(String topic, String group, long after, long maxRecords) throws Throwable {
        long result;
        do result = (long) eb_event_failures_after.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), after, maxRecords, output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_deliveries = Library.function("eb_event_deliveries", 4);
    final long eventDeliveries(long headers, long size, long count, long deliveries) throws Throwable {
        long result;
        do result = (long) eb_event_deliveries.invokeExact(headers, size, count, deliveries);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_redeliver = Library.function("eb_event_redeliver", 7);
    final long eventRedeliver(String topic, String group, long deliveries, long count) throws Throwable {
        long result;
        do result = (long) eb_event_redeliver.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), deliveries, count);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_discard = Library.function("eb_event_discard", 7);
    final long eventDiscard(String topic, String group, long deliveries, long count) throws Throwable {
        long result;
        do result = (long) eb_event_discard.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), deliveries, count);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_wait_idle = Library.function("eb_event_wait_idle", 6);
    final long eventWaitIdle(String topic, String group, long timeoutMs) throws Throwable {
        long result;
        do result = (long) eb_event_wait_idle.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), timeoutMs);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service = Library.function("eb_event_service", 7);
    final long eventService(String topic, String group, long options, long service) throws Throwable {
        long result;
        do result = (long) eb_event_service.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), options, service);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_join = Library.function("eb_event_service_join", 2);
    final long eventServiceJoin(long log) throws Throwable {
        long result;
        do result = (long) eb_event_service_join.invokeExact(handle(), log);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_next = Library.function("eb_event_service_next", 8);
    final long eventServiceNext(long thread, long last, long timeoutMs, long sliceMs, long log) throws Throwable {
        long result;
        do result = (long) eb_event_service_next.invokeExact(handle(), thread, last, timeoutMs, sliceMs, output(), outputSize(), log);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_next_batch = Library.function("eb_event_service_next_batch", 9);
    final long eventServiceNextBatch(long thread, long last, long size, long waitMs, long timeoutMs, long sliceMs, long batch, long log) throws Throwable {
        long result;
        do result = (long) eb_event_service_next_batch.invokeExact(handle(), thread, last, size, waitMs, timeoutMs, sliceMs, batch, log);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_batch = Library.function("eb_event_service_batch", 4);
    final long eventServiceBatch(long batch) throws Throwable {
        long result;
        do result = (long) eb_event_service_batch.invokeExact(handle(), batch, output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_finish = Library.function("eb_event_service_finish", 6);
    final long eventServiceFinish(long delivery, long outcome, String reason, long log) throws Throwable {
        long result;
        do result = (long) eb_event_service_finish.invokeExact(handle(), delivery, outcome, copy("reason", reason), copiedLength(), log);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_settle = Library.function("eb_event_service_settle", 7);
    final long eventServiceSettle(long delivery, long outcome, long restMs, String reason, long log) throws Throwable {
        long result;
        do result = (long) eb_event_service_settle.invokeExact(handle(), delivery, outcome, restMs, copy("reason", reason), copiedLength(), log);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_fail = Library.function("eb_event_service_fail", 6);
    final long eventServiceFail(long source, long delivery, String error, long log) throws Throwable {
        long result;
        do result = (long) eb_event_service_fail.invokeExact(handle(), source, delivery, copy("error", error), copiedLength(), log);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_next_callback = Library.function("eb_event_service_next_callback", 3);
    final long eventServiceNextCallback(long sliceMs, long partitions) throws Throwable {
        long result;
        do result = (long) eb_event_service_next_callback.invokeExact(handle(), sliceMs, partitions);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_supervise = Library.function("eb_event_service_supervise", 4);
    final long eventServiceSupervise(long sliceMs, long delivery, long log) throws Throwable {
        long result;
        do result = (long) eb_event_service_supervise.invokeExact(handle(), sliceMs, delivery, log);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_stop = Library.function("eb_event_service_stop", 1);
    final long eventServiceStop() throws Throwable {
        long result;
        do result = (long) eb_event_service_stop.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_running = Library.function("eb_event_service_running", 1);
    final long eventServiceRunning() throws Throwable {
        long result;
        do result = (long) eb_event_service_running.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_wait = Library.function("eb_event_service_wait", 7);
    final long eventServiceWait(long thread, long until, long timeoutMs, long caller, long callerDelivery, long log) throws Throwable {
        long result;
        do result = (long) eb_event_service_wait.invokeExact(handle(), thread, until, timeoutMs, caller, callerDelivery, log);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_waiter = Library.function("eb_event_service_waiter", 7);
    final long eventServiceWaiter(long thread, long until, long timeoutMs, long caller, long callerDelivery, long waiter) throws Throwable {
        long result;
        do result = (long) eb_event_service_waiter.invokeExact(handle(), thread, until, timeoutMs, caller, callerDelivery, waiter);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_waiter_wait = Library.function("eb_event_waiter_wait", 3);
    final long eventWaiterWait(long sliceMs, long log) throws Throwable {
        long result;
        do result = (long) eb_event_waiter_wait.invokeExact(handle(), sliceMs, log);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_waiter_late = Library.function("eb_event_waiter_late", 3);
    final long eventWaiterLate() throws Throwable {
        long result;
        do result = (long) eb_event_waiter_late.invokeExact(handle(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_waiter_close = Library.function("eb_event_waiter_close", 1);
    final long eventWaiterClose() throws Throwable {
        long result;
        do result = (long) eb_event_waiter_close.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_event_service_close = Library.function("eb_event_service_close", 1);
    final long eventServiceClose() throws Throwable {
        long result;
        do result = (long) eb_event_service_close.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_report_unhandled = Library.function("eb_report_unhandled", 2);
    final long reportUnhandled(long log) throws Throwable {
        long result;
        do result = (long) eb_report_unhandled.invokeExact(handle(), log);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_report_unhandled_at_exit = Library.function("eb_report_unhandled_at_exit", 0);
    final long reportUnhandledAtExit() throws Throwable {
        long result;
        do result = (long) eb_report_unhandled_at_exit.invokeExact();
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_message_new = Library.function("eb_message_new", 3);
    final long messageNew(long maxAttempts, long options, long broker) throws Throwable {
        long result;
        do result = (long) eb_message_new.invokeExact(maxAttempts, options, broker);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_message_connect = Library.function("eb_message_connect", 7);
    final long messageConnect(String url, String name, long maxAttempts, long options, long broker) throws Throwable {
        long result;
        do result = (long) eb_message_connect.invokeExact(copy("url", url), copiedLength(), copy("name", name), copiedLength(), maxAttempts, options, broker);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_message_connect_existing = Library.function("eb_message_connect_existing", 7);
    final long messageConnectExisting(String url, String name, long options, long adopted, long broker) throws Throwable {
        long result;
        do result = (long) eb_message_connect_existing.invokeExact(copy("url", url), copiedLength(), copy("name", name), copiedLength(), options, adopted, broker);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_message_close = Library.function("eb_message_close", 1);
    final long messageClose() throws Throwable {
        long result;
        do result = (long) eb_message_close.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_message_create_topic = Library.function("eb_message_create_topic", 3);
    final long messageCreateTopic(String topic) throws Throwable {
        long result;
        do result = (long) eb_message_create_topic.invokeExact(handle(), copy("topic", topic), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_message_publish = Library.function("eb_message_publish", 5);
    final long messagePublish(String topic, String payload) throws Throwable {
        long result;
        do result = (long) eb_message_publish.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("payload", payload), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_message_poll = Library.function("eb_message_poll", 7);
    final long messagePoll(String topic, String group) throws Throwable {
        long result;
        do result = (long) eb_message_poll.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_message_ack = Library.function("eb_message_ack", 7);
    final long messageAck(String topic, String group, long offset, long attempt) throws Throwable {
        long result;
        do result = (long) eb_message_ack.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), offset, attempt);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_message_nack = Library.function("eb_message_nack", 7);
    final long messageNack(String topic, String group, long offset, long attempt) throws Throwable {
        long result;
        do result = (long) eb_message_nack.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), offset, attempt);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_message_dead_letters = Library.function("eb_message_dead_letters", 7);
    final long messageDeadLetters(String topic, String group) throws Throwable {
        long result;
        do result = (long) eb_message_dead_letters.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("group", group), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_new = Library.function("eb_pubsub_new", 2);
    final long pubsubNew(long options, long broker) throws Throwable {
        long result;
        do result = (long) eb_pubsub_new.invokeExact(options, broker);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_close = Library.function("eb_pubsub_close", 2);
    final long pubsubClose(long timeoutMs) throws Throwable {
        long result;
        do result = (long) eb_pubsub_close.invokeExact(handle(), timeoutMs);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_create_topic = Library.function("eb_pubsub_create_topic", 4);
    final long pubsubCreateTopic(String topic, long retain) throws Throwable {
        long result;
        do result = (long) eb_pubsub_create_topic.invokeExact(handle(), copy("topic", topic), copiedLength(), retain);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_subscribe = Library.function("eb_pubsub_subscribe", 8);
    final long pubsubSubscribe(String topic, String name, long cookie, long options, long worker) throws Throwable {
        long result;
        do result = (long) eb_pubsub_subscribe.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("name", name), copiedLength(), cookie, options, worker);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_unsubscribe = Library.function("eb_pubsub_unsubscribe", 5);
    final long pubsubUnsubscribe(String topic, String name) throws Throwable {
        long result;
        do result = (long) eb_pubsub_unsubscribe.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("name", name), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_publish = Library.function("eb_pubsub_publish", 5);
    final long pubsubPublish(String topic, String payload) throws Throwable {
        long result;
        do result = (long) eb_pubsub_publish.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("payload", payload), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_publish_wait = Library.function("eb_pubsub_publish_wait", 6);
    final long pubsubPublishWait(String topic, String payload, long timeoutMs) throws Throwable {
        long result;
        do result = (long) eb_pubsub_publish_wait.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("payload", payload), copiedLength(), timeoutMs);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_drain = Library.function("eb_pubsub_drain", 2);
    final long pubsubDrain(long walk) throws Throwable {
        long result;
        do result = (long) eb_pubsub_drain.invokeExact(handle(), walk);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_wait_idle = Library.function("eb_pubsub_wait_idle", 2);
    final long pubsubWaitIdle(long timeoutMs) throws Throwable {
        long result;
        do result = (long) eb_pubsub_wait_idle.invokeExact(handle(), timeoutMs);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_next = Library.function("eb_pubsub_next", 3);
    final long pubsubNext() throws Throwable {
        long result;
        do result = (long) eb_pubsub_next.invokeExact(handle(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_pool = Library.function("eb_pubsub_pool", 2);
    final long pubsubPool(long worker) throws Throwable {
        long result;
        do result = (long) eb_pubsub_pool.invokeExact(handle(), worker);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_wait = Library.function("eb_pubsub_wait", 4);
    final long pubsubWait(long timeoutMs) throws Throwable {
        long result;
        do result = (long) eb_pubsub_wait.invokeExact(handle(), timeoutMs, output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_settle = Library.function("eb_pubsub_settle", 4);
    final long pubsubSettle(long outcome, String text) throws Throwable {
        long result;
        do result = (long) eb_pubsub_settle.invokeExact(handle(), outcome, copy("text", text), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_end = Library.function("eb_pubsub_end", 1);
    final long pubsubEnd() throws Throwable {
        long result;
        do result = (long) eb_pubsub_end.invokeExact(handle());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_seek = Library.function("eb_pubsub_seek", 6);
    final long pubsubSeek(String topic, String name, long offset) throws Throwable {
        long result;
        do result = (long) eb_pubsub_seek.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("name", name), copiedLength(), offset);
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_offset = Library.function("eb_pubsub_offset", 5);
    final long pubsubOffset(String topic, String name) throws Throwable {
        long result;
        do result = (long) eb_pubsub_offset.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("name", name), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_dead_letters = Library.function("eb_pubsub_dead_letters", 7);
    final long pubsubDeadLetters(String topic, String name) throws Throwable {
        long result;
        do result = (long) eb_pubsub_dead_letters.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("name", name), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_redeliver = Library.function("eb_pubsub_redeliver", 5);
    final long pubsubRedeliver(String topic, String name) throws Throwable {
        long result;
        do result = (long) eb_pubsub_redeliver.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("name", name), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_backup = Library.function("eb_pubsub_backup", 3);
    final long pubsubBackup(String path) throws Throwable {
        long result;
        do result = (long) eb_pubsub_backup.invokeExact(handle(), copy("path", path), copiedLength());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_pubsub_status = Library.function("eb_pubsub_status", 7);
    final long pubsubStatus(String topic, String name) throws Throwable {
        long result;
        do result = (long) eb_pubsub_status.invokeExact(handle(), copy("topic", topic), copiedLength(), copy("name", name), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_assign_decode_subscription = Library.function("eb_assign_decode_subscription", 4);
    final long assignDecodeSubscription(byte[] bytes) throws Throwable {
        long result;
        do result = (long) eb_assign_decode_subscription.invokeExact(copy(bytes), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_assign_encode_subscription = Library.function("eb_assign_encode_subscription", 4);
    final long assignEncodeSubscription(byte[] frame) throws Throwable {
        long result;
        do result = (long) eb_assign_encode_subscription.invokeExact(copy(frame), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_assign_decode_assignment = Library.function("eb_assign_decode_assignment", 4);
    final long assignDecodeAssignment(byte[] bytes) throws Throwable {
        long result;
        do result = (long) eb_assign_decode_assignment.invokeExact(copy(bytes), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_assign_encode_assignment = Library.function("eb_assign_encode_assignment", 4);
    final long assignEncodeAssignment(byte[] frame) throws Throwable {
        long result;
        do result = (long) eb_assign_encode_assignment.invokeExact(copy(frame), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }

    private static final MethodHandle eb_assign_range = Library.function("eb_assign_range", 4);
    final long assignRange(byte[] frame) throws Throwable {
        long result;
        do result = (long) eb_assign_range.invokeExact(copy(frame), copiedLength(), output(), outputSize());
        while (needsLargerOutput(result));
        return result;
    }
}
