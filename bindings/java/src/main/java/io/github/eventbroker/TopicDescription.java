package io.github.eventbroker;

import java.time.Instant;
import java.util.List;

/**
 * The state of a topic at one instant, from {@link EventBroker#describe}.
 *
 * @param partitions in the order of their numbers
 * @param groups sorted by name
 */
public record TopicDescription(List<Partition> partitions, List<Group> groups) {
    /**
     * The log of a partition.
     *
     * @param earliest the offset of the earliest record, or {@code next} if the partition is empty
     * @param next the offset of the next record that will be published
     * @param retained the number of queued records
     */
    public record Partition(long earliest, long next, long retained) {}

    /** A group with its sorted members, and its progress in each partition. */
    public record Group(String name, List<String> members, List<GroupPartition> partitions) {
        /** Copies the lists. */
        public Group {
            members = Check.list("members", members);
            partitions = Check.list("partitions", partitions);
        }
    }

    /**
     * The progress of a group in a partition.
     *
     * @param owner null if the group has no members
     * @param committed the offset of the first record that the group has not acknowledged
     * @param lag the number of records from there on, plus dead letters that are delivered again
     * @param attempts how often the record at {@code committed} has failed
     * @param since when the record in flight was delivered; null if there is none, or if {@code poll} returned it
     */
    public record GroupPartition(
            String owner, long committed, long lag, int attempts, int deadLetters, boolean inFlight, Instant since) {}

    /** Copies the lists. */
    public TopicDescription {
        partitions = Check.list("partitions", partitions);
        groups = Check.list("groups", groups);
    }

    static TopicDescription read(FrameReader in) {
        return new TopicDescription(
                in.list(() -> new Partition(in.int64(), in.int64(), in.int64())),
                in.list(() -> new Group(in.string(), in.strings(), in.list(() -> readProgress(in)))));
    }

    private static GroupPartition readProgress(FrameReader in) {
        return new GroupPartition(
                in.string(),
                in.int64(),
                in.int64(),
                (int) in.int64(),
                (int) in.int64(),
                in.int64() == 1,
                in.timeOrNull());
    }
}
