// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

/**
 * A GroupRecordStatus says what has become of a record in one group. It is an immutable value, like a record, but a
 * later version may add methods.
 */
public sealed interface GroupRecordStatus permits Results.GroupRecordStatus {
    /** Returns the name of the group. */
    String name();

    /**
     * Returns the state of the record in this group. A later version may add to these values:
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

    /**
     * Returns the current or next attempt of a record that is running or retrying, or the last attempt of a dead
     * letter. In other states it is 0.
     */
    int attempt();

    /**
     * Returns the reason of the last failed attempt, if the record is running, retrying or a dead letter. In other
     * states it is empty.
     */
    String reason();

    /**
     * Returns the number with which a dead letter is redelivered or discarded. In other states it is 0, with one
     * exception: if a later record has taken a dead letter's id and is forgotten, the state is unknown, and the
     * delivery, attempt and reason describe the outdated dead letter.
     */
    long delivery();

    /**
     * Returns what keeps the record from being settled. It is empty unless the record is delayed, waiting, running or
     * retrying. A later version may add to these values:
     *
     * <ul>
     * <li>{@code "handler"}: a member has it, and has not settled it
     * <li>{@code "delay"}: it is not due
     * <li>{@code "salvage"}: a damaged block holds it up
     * <li>{@code "pause"}: the group is paused
     * <li>{@code "worker"}: the group has no members
     * <li>{@code "key"}: the head is another record of its key
     * <li>{@code "partition"}: the head is another record of its partition
     * <li>{@code "backoff"}: its back-off has not ended
     * <li>{@code "room"}: it is due, but its partition is full
     * <li>{@code "window"}: records of other keys fill the group's window
     * <li>{@code "isolation"}: it or another record may have crashed a process, and must run apart
     * <li>{@code "turn"}: it can run as soon as a member asks, and earlier records are taken
     * </ul>
     */
    String waitsFor();

    /**
     * Returns the record that must be settled first: the next record of the same key, or with order by partition of the
     * same partition. That may be the record itself. It is missing if the record is delayed or settled, or if the group
     * has yet to read a record of this key.
     */
    HeadStatus head();
}
