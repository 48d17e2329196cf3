package io.github.eventbroker;

import java.time.Instant;
import java.util.List;

/**
 * Implements the results of {@link EventBroker#inspect}, {@link EventBroker#pending} and {@link EventBroker#delayed}.
 * The records are hidden, because a public record cannot get more components. They have the names of their interfaces,
 * which {@code toString} shows.
 */
final class Watching {
    record TopicStatus(
            int partitions,
            long capacity,
            int full,
            long retained,
            long sent,
            long delayed,
            Instant nextDue,
            List<io.github.eventbroker.GroupStatus> groups)
            implements io.github.eventbroker.TopicStatus {}

    record GroupStatus(
            String name,
            EventBroker.Order order,
            List<String> members,
            long lag,
            long inFlight,
            long retrying,
            long deadLetters,
            Instant oldest,
            Instant since,
            long acknowledged,
            long failed,
            String reason,
            Instant failedAt)
            implements io.github.eventbroker.GroupStatus {}

    record PendingRecord(ConsumerRecord record, String member, Instant since, Instant restsUntil)
            implements io.github.eventbroker.PendingRecord {}

    record DelayedRecord(ConsumerRecord record, Instant due, long sequence)
            implements io.github.eventbroker.DelayedRecord {}

    private Watching() {}

    /** Reads the frame of eb_event_inspect. */
    static TopicStatus readTopic(FrameReader in) {
        return new TopicStatus(
                (int) in.int64(),
                in.int64(),
                (int) in.int64(),
                in.int64(),
                in.int64(),
                in.int64(),
                in.timeOrNull(),
                in.list(() -> readGroup(in.frame())));
    }

    private static GroupStatus readGroup(FrameReader in) {
        return new GroupStatus(
                in.string(),
                in.order(),
                in.strings(),
                in.int64(),
                in.int64(),
                in.int64(),
                in.int64(),
                in.timeOrNull(),
                in.timeOrNull(),
                in.int64(),
                in.int64(),
                in.string(),
                in.timeOrNull());
    }

    /** Reads eb_event_pending_record. */
    static List<io.github.eventbroker.PendingRecord> readPending(String topic, long count, Call c) {
        FrameReader headers = c.read();
        FrameReader texts = headers.after((ConsumerRecord.HEADER_SIZE + 24) * count);
        return FrameReader.repeat(count, () -> {
            ConsumerRecord record = ConsumerRecord.read(topic, headers, texts);
            Instant since = headers.timeOrNull();
            Instant restsUntil = headers.timeOrNull();
            return new PendingRecord(record, texts.text(headers.int64()), since, restsUntil);
        });
    }

    /** Reads eb_event_delayed_record. */
    static List<io.github.eventbroker.DelayedRecord> readDelayed(String topic, long count, Call c) {
        FrameReader headers = c.read();
        FrameReader texts = headers.after((ConsumerRecord.HEADER_SIZE + 16) * count);
        return FrameReader.repeat(count, () -> {
            ConsumerRecord delayed = ConsumerRecord.read(topic, headers, texts);
            return new DelayedRecord(delayed, Instant.ofEpochMilli(headers.int64()), headers.int64());
        });
    }
}
