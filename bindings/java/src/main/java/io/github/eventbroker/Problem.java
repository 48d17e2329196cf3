// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

/**
 * A Problem is something that an operator should look at. It is a result of {@link EventBroker#problems}. A pause is no
 * problem, and neither is the wait that it causes. It is an immutable value, like a record, but a later version may add
 * methods.
 */
public sealed interface Problem permits Results.Problem {
    /**
     * Returns the kind of the problem. A later version may add to these values:
     *
     * <ul>
     * <li>{@code "damaged"}: a damaged block holds up a group
     * <li>{@code "disk_full"}: the disk of a file or cluster may refuse a record
     * <li>{@code "suspects"}: records wait because some may have crashed a process
     * <li>{@code "stuck"}: a record is 10 seconds in flight
     * <li>{@code "window_full"}: failing or stuck records hold up other keys
     * <li>{@code "failing"}: a record has failed twice, or waits 5 more seconds
     * <li>{@code "no_members"}: records wait or are overdue, and the group has no members
     * <li>{@code "full"}: a partition refuses records
     * <li>{@code "disk_nearly_full"}: a file can grow only a little
     * <li>{@code "nearly_full"}: the broker has used 80% of its limit of bytes
     * <li>{@code "dead_letters"}: a group has dead letters
     * <li>{@code "behind"}: a record has waited for 5 minutes, for another cause
     * <li>{@code "no_groups"}: a topic has records but no group
     * </ul>
     */
    String kind();

    /** Returns the topic; empty if the problem belongs to the whole broker. */
    String topic();

    /** Returns the group; empty unless the problem belongs to a group. */
    String group();

    /** Returns what is wrong, in sentences for people. They contain names, but no other text from users. */
    String text();

    /** Returns what to do, in sentences for people. */
    String advice();

    /** Returns the number of records that the problem is about; 0 if it is about none. */
    long records();

    /** Returns why the record or the first dead letter has failed; may be empty. */
    String reason();

    /** Returns the record that is stuck or has failed most often; null for other kinds. */
    PendingRecord record();
}
