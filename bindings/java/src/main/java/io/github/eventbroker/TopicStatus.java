// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A TopicStatus sums up a topic at one instant. It is the result of {@link EventBroker#inspect}. It is an immutable
 * value, like a record, but a later version may add methods.
 */
public sealed interface TopicStatus permits Results.TopicStatus {
    /** Returns the number of partitions. */
    int partitions();

    /** Returns the number of records that a partition can hold. */
    long capacity();

    /** Returns the number of partitions that have reached the capacity. */
    int full();

    /** Returns the number of records in all partitions, without the history. */
    long retained();

    /** Returns the number of records that were ever published. */
    long sent();

    /** Returns the number of delayed records, which are not published yet. */
    long delayed();

    /** Returns when the earliest delayed record is due; null if no record is delayed. */
    Instant nextDue();

    /** Returns the groups, sorted by name. */
    List<GroupStatus> groups();

    /** Returns the partitions that refuse records below their capacity. */
    Blocked blocked();

    /** Returns the number of ids whose window is not over. */
    long ids();

    /** Returns how long the topic remembers an id at least. */
    Duration idWindow();

    /** Returns the limits and the size of the history. */
    TopicHistory history();

    /**
     * Returns when a full disk or a full broker has last made the history drop records early. It is null if the history
     * has all the records that its limits allow.
     */
    Instant historyCutAt();

    /**
     * Returns what the topic counts for the broker's limit of bytes, without the history. It is 0 if the broker has no
     * such limit.
     */
    long usedBytes();

    /** Returns the current limit of bytes for all topics together, or 0. */
    long brokerMaxBytes();

    /** Returns the number of records that were ever dropped because the topic remembered their id. */
    long duplicates();
}
