package io.github.eventbroker;

import java.time.Instant;
import java.util.List;

/**
 * The totals of a topic at one instant, from {@link EventBroker#inspect}. It is an immutable value, like a record, but
 * a later version may add methods.
 */
public sealed interface TopicStatus permits Watching.TopicStatus {
    /** Returns the number of partitions. */
    int partitions();

    /** Returns the number of records that a partition can hold. */
    long capacity();

    /** Returns the number of partitions that hold {@link #capacity} records. */
    int full();

    /** Returns the number of records in all partitions. */
    long retained();

    /** Returns the number of records that were ever published. */
    long sent();

    /** Returns the number of delayed records, which are not in a partition's log yet. */
    long delayed();

    /** Returns when the earliest delayed record is due, or null if no record is delayed. */
    Instant nextDue();

    /** Returns the groups, sorted by name. */
    List<GroupStatus> groups();
}
