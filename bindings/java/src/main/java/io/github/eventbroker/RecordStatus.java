// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

import java.time.Instant;
import java.util.List;

/**
 * A RecordStatus says what has become of the record with an id. It is the result of {@link EventBroker#find}. It is an
 * immutable value, like a record, but a later version may add methods.
 */
public sealed interface RecordStatus permits Results.RecordStatus {
    /**
     * Returns the first of delayed, dead_letter, retrying, running, waiting, dropped, unknown and handled that the
     * record has in any group. A group that was added too late for the record does not count. A later version may add
     * to these values:
     *
     * <ul>
     * <li>{@code "delayed"}: it has not entered its partition
     * <li>{@code "waiting"}: it waits for a worker, or behind an earlier record
     * <li>{@code "running"}: it is in flight
     * <li>{@code "retrying"}: it has failed, and waits for its next attempt
     * <li>{@code "dead_letter"}: it is among the group's dead letters
     * <li>{@code "dropped"}: it was cancelled, discarded or skipped
     * <li>{@code "handled"}: the group has acknowledged it
     * <li>{@code "unknown"}: it was never sent, or the topic no longer knows
     * </ul>
     */
    String state();

    /** Returns the record's partition; -1 if the record is unknown. */
    int partition();

    /** Returns the record's offset; -1 if it is unknown, and -2 if it is delayed or was cancelled. */
    long offset();

    /** Returns when the record is due; null if it is not delayed. */
    Instant due();

    /** Returns what has become of the record in each group, sorted by name. */
    List<GroupRecordStatus> groups();

    /**
     * Returns the record, with 0 as its attempt and delivery. It is missing if the topic has deleted the record, or if
     * its block is damaged.
     */
    ConsumerRecord record();
}
