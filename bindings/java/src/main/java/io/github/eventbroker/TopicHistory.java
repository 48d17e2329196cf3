package io.github.eventbroker;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The limits and the size of a topic's history at one instant, from {@link EventBroker#history}.
 *
 * @param duration see {@link EventBroker#retain}
 * @param maxBytes see {@link EventBroker#retain}
 * @param records the number of records in the history
 * @param bytes their size, as it counts for {@code maxBytes}
 * @param oldest for each partition, the offset that {@link EventBroker#OLDEST} stands for
 * @param since the earliest time of the partitions' first records in the history, or null if none has a time
 */
public record TopicHistory(
        Duration duration, long maxBytes, long records, long bytes, List<Long> oldest, Instant since) {
    /** Copies the list. */
    public TopicHistory {
        oldest = Check.list("oldest", oldest);
    }

    static TopicHistory read(FrameReader in) {
        return new TopicHistory(
                Duration.ofMillis(in.int64()), in.int64(), in.int64(), in.int64(), in.list(in::int64), in.timeOrNull());
    }
}
