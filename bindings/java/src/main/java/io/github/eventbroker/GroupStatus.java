// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

import java.time.Instant;
import java.util.List;

/**
 * A GroupStatus sums up a group in all partitions. It is an immutable value, like a record, but a later version may add
 * methods.
 */
public sealed interface GroupStatus permits Results.GroupStatus {
    /** Returns the name of the group. */
    String name();

    /** Returns which records the group handles one after the other. */
    EventBroker.Order order();

    /** Returns the names of the members, sorted. */
    List<String> members();

    /** Returns the number of records that are not settled, including dead letters that are delivered again. */
    long lag();

    /** Returns the number of records in flight. */
    long inFlight();

    /** Returns the number of records that have a failed attempt and are not settled. */
    long retrying();

    /** Returns the number of dead letters. */
    long deadLetters();

    /**
     * Returns the earliest time of the records at the committed offsets. It is null if none has a time, as after
     * publish.
     */
    Instant oldest();

    /**
     * Returns when the oldest delivery in flight began. It is null if no record is in flight, or if poll has returned
     * all of them.
     */
    Instant since();

    /** Returns the number of deliveries that the group has ever acknowledged. */
    long acknowledged();

    /** Returns the number of attempts that have ever failed. */
    long failed();

    /** Returns the reason of the last failed attempt that had one; empty if none had. */
    String reason();

    /** Returns when the last attempt with a reason has failed; null if none had a reason. */
    Instant failedAt();

    /** Returns the number of partitions in which a damaged block holds up the group. */
    long damaged();

    /** Returns the number of dead letters that are delivered again. The lag includes them. */
    long redeliveries();

    /**
     * Returns the earliest time of the records at the committed offsets, where a record that was delayed counts from
     * when it was due. It is null if none has a time.
     */
    Instant waitingSince();

    /** Returns when the group was paused. It is null if the group is not paused. */
    Instant pausedSince();

    /** Returns whether the group has yet to settle records that have come from the history. */
    boolean replaying();

    /**
     * Returns the number of partitions in which records wait although a worker could take them, because the group is
     * ordered by key and has reached its limit of unsettled records.
     */
    long fullWindows();

    /**
     * Returns the number of records that the group has read, and that wait behind an earlier record of their key. It is
     * 0 if the group is ordered by partition.
     */
    long heldBack();
}
