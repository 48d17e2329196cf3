package io.github.eventbroker;

import java.time.Instant;
import java.util.List;

/**
 * Implements the result of {@link EventBroker#delayed}. The record is hidden, because a public record cannot get more
 * components. It has the name of its interface, which {@code toString} shows.
 */
final class Watching {
    record DelayedRecord(ConsumerRecord record, Instant due, long sequence)
            implements io.github.eventbroker.DelayedRecord {}

    private Watching() {}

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
