package io.github.eventbroker;

import java.time.Instant;
import java.util.List;

/**
 * The delayed records of a topic and the work of its groups at one instant, from {@link EventBroker#details}.
 *
 * @param delayed the number of delayed records, which are not in a partition's log yet
 * @param nextDue when the earliest delayed record is due; null if no record is delayed
 * @param groups sorted by name
 */
public record TopicDetails(long delayed, Instant nextDue, List<Group> groups) {
    /**
     * A group with its numbers of records.
     *
     * @param retrying the records that have a failed attempt and are not settled
     * @param heldBack the records that wait for an earlier record with their key, in a group ordered by key
     */
    public record Group(String name, EventBroker.Order order, long inFlight, long retrying, long heldBack) {}

    /** Copies the list. */
    public TopicDetails {
        groups = Check.list("groups", groups);
    }

    static TopicDetails read(FrameReader in) {
        return new TopicDetails(in.int64(), in.timeOrNull(), in.list(() -> readGroup(in)));
    }

    private static Group readGroup(FrameReader in) {
        return new Group(in.string(), in.order(), in.int64(), in.int64(), in.int64());
    }
}
