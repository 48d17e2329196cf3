// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A TopicHistory sums up the settled records that a topic keeps; see {@link EventBroker#retain}. Without any limit, the
 * topic keeps none.
 *
 * @param duration how long the history keeps a record; zero without this limit.
 * @param maxBytes how many bytes the history keeps; 0 without this limit.
 * @param records the number of records in the history.
 * @param bytes the size of these records, as it counts for the limit.
 * @param oldest the offset in each partition at which a group begins if it starts at the oldest record.
 * @param since the earliest time of the partitions' first records in it; null if none has a time.
 */
public record TopicHistory(
        Duration duration,
        long maxBytes,
        long records,
        long bytes,
        List<Long> oldest,
        Instant since) {
    /** Copies the lists. */
    public TopicHistory {
        oldest = Check.list("oldest", oldest);
    }
}
