// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A TopicHistory sums up the settled records that a topic keeps; see {@link EventBroker#retain}. Without any limit, the
 * topic keeps none. It is an immutable value, like a record, but a later version may add methods.
 */
public sealed interface TopicHistory permits Results.TopicHistory {
    /** Returns how long the history keeps a record; zero without this limit. */
    Duration duration();

    /** Returns how many bytes the history keeps; 0 without this limit. */
    long maxBytes();

    /** Returns the number of records in the history. */
    long records();

    /** Returns the size of these records, as it counts for the limit. */
    long bytes();

    /** Returns the offset in each partition at which a group begins if it starts at the oldest record. */
    List<Long> oldest();

    /** Returns the earliest time of the partitions' first records in it; null if none has a time. */
    Instant since();
}
