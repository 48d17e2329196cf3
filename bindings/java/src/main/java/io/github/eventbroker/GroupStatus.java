package io.github.eventbroker;

import java.time.Instant;
import java.util.List;

/**
 * The totals of a group in all partitions, from {@link TopicStatus#groups}. It is an immutable value, like a record,
 * but a later version may add methods.
 */
public sealed interface GroupStatus permits Watching.GroupStatus {
    /** Returns the name of the group. */
    String name();

    /** Returns which records the group handles one after the other. */
    EventBroker.Order order();

    /** Returns the names of the members, sorted. */
    List<String> members();

    /** Returns the number of records that are not settled. */
    long lag();

    /** Returns the number of records in flight. */
    long inFlight();

    /** Returns the number of unsettled records that have a failed attempt. */
    long retrying();

    /** Returns the number of dead letters. */
    long deadLetters();

    /** Returns the earliest time of the records at the committed offsets, or null. {@code publish} sets no time. */
    Instant oldest();

    /** Returns the earliest time at which a record in flight was delivered, or null. {@code poll} sets no time. */
    Instant since();

    /** Returns the number of deliveries that were acknowledged. */
    long acknowledged();

    /** Returns the number of attempts that have failed. */
    long failed();

    /** Returns the reason of the last failed attempt that had a reason, or "". */
    String reason();

    /** Returns when the attempt with {@link #reason} failed, or null. */
    Instant failedAt();
}
