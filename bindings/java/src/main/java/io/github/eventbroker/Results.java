// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Implements and reads the results that can grow. The records are hidden, because a public record cannot get more
 * components. They have the names of their interfaces, which {@code toString} shows.
 */
final class Results {
    private Results() {}

    record TopicHistory(
            Duration duration,
            long maxBytes,
            long records,
            long bytes,
            List<Long> oldest,
            Instant since)
            implements io.github.eventbroker.TopicHistory {}

    static TopicHistory readHistory(ResultReader frame) {
        return new TopicHistory(
                Duration.ofMillis(frame.number()),
                frame.number(),
                frame.number(),
                frame.number(),
                frame.list(() -> frame.number()),
                frame.timeOrNull());
    }

    record PendingRecord(
            ConsumerRecord record,
            String member,
            Instant since,
            Instant restsUntil,
            String reason)
            implements io.github.eventbroker.PendingRecord {}

    static PendingRecord readPendingRecord(ResultReader frame) {
        return new PendingRecord(
                frame.record(),
                frame.string(),
                frame.timeOrNull(),
                frame.timeOrNull(),
                frame.string());
    }

    record GroupStatus(
            String name,
            EventBroker.Order order,
            List<String> members,
            long lag,
            long inFlight,
            long retrying,
            long deadLetters,
            Instant oldest,
            Instant since,
            long acknowledged,
            long failed,
            String reason,
            Instant failedAt,
            long damaged,
            long redeliveries,
            Instant waitingSince,
            Instant pausedSince,
            boolean replaying,
            long fullWindows,
            long heldBack)
            implements io.github.eventbroker.GroupStatus {}

    static GroupStatus readGroupStatus(ResultReader frame) {
        return new GroupStatus(
                frame.string(),
                frame.order(),
                frame.list(() -> frame.string()),
                frame.number(),
                frame.number(),
                frame.number(),
                frame.number(),
                frame.timeOrNull(),
                frame.timeOrNull(),
                frame.number(),
                frame.number(),
                frame.string(),
                frame.timeOrNull(),
                frame.number(),
                frame.number(),
                frame.timeOrNull(),
                frame.timeOrNull(),
                frame.number() == 1,
                frame.number(),
                frame.number());
    }

    record Blocked(
            long byBytes,
            long byBatch,
            long forDelays)
            implements io.github.eventbroker.Blocked {}

    static Blocked readBlocked(ResultReader frame) {
        return new Blocked(
                frame.number(),
                frame.number(),
                frame.number());
    }

    record TopicStatus(
            int partitions,
            long capacity,
            int full,
            long retained,
            long sent,
            long delayed,
            Instant nextDue,
            List<io.github.eventbroker.GroupStatus> groups,
            io.github.eventbroker.Blocked blocked,
            long ids,
            Duration idWindow,
            io.github.eventbroker.TopicHistory history,
            Instant historyCutAt,
            long usedBytes,
            long brokerMaxBytes,
            long duplicates)
            implements io.github.eventbroker.TopicStatus {}

    static TopicStatus readTopicStatus(ResultReader frame) {
        return new TopicStatus(
                (int) frame.number(),
                frame.number(),
                (int) frame.number(),
                frame.number(),
                frame.number(),
                frame.number(),
                frame.timeOrNull(),
                frame.list(() -> readGroupStatus(frame.frame())),
                readBlocked(frame.frame()),
                frame.number(),
                Duration.ofMillis(frame.number()),
                readHistory(frame.frame()),
                frame.timeOrNull(),
                frame.number(),
                frame.number(),
                frame.number());
    }

    record HeadStatus(
            long offset,
            String id,
            long attempt,
            String reason,
            String member,
            Instant since,
            Instant restsUntil)
            implements io.github.eventbroker.HeadStatus {}

    static HeadStatus readHeadStatus(ResultReader frame) {
        return new HeadStatus(
                frame.number(),
                frame.string(),
                frame.number(),
                frame.string(),
                frame.string(),
                frame.timeOrNull(),
                frame.timeOrNull());
    }

    record GroupRecordStatus(
            String name,
            String state,
            int attempt,
            String reason,
            long delivery,
            String waitsFor,
            io.github.eventbroker.HeadStatus head)
            implements io.github.eventbroker.GroupRecordStatus {}

    static GroupRecordStatus readGroupRecordStatus(ResultReader frame) {
        return new GroupRecordStatus(
                frame.string(),
                frame.string(),
                (int) frame.number(),
                frame.string(),
                frame.number(),
                frame.string(),
                frame.number() == 0 ? null : readHeadStatus(frame.frame()));
    }

    record RecordStatus(
            String state,
            int partition,
            long offset,
            Instant due,
            List<io.github.eventbroker.GroupRecordStatus> groups,
            ConsumerRecord record)
            implements io.github.eventbroker.RecordStatus {}

    static RecordStatus readRecordStatus(ResultReader frame) {
        return new RecordStatus(
                frame.string(),
                (int) frame.number(),
                frame.number(),
                frame.timeOrNull(),
                frame.list(() -> readGroupRecordStatus(frame.frame())),
                frame.number() == 0 ? null : frame.record());
    }

    record Problem(
            String kind,
            String topic,
            String group,
            String text,
            String advice,
            long records,
            String reason,
            io.github.eventbroker.PendingRecord record)
            implements io.github.eventbroker.Problem {}

    static Problem readProblem(ResultReader frame) {
        return new Problem(
                frame.string(),
                frame.string(),
                frame.string(),
                frame.string(),
                frame.string(),
                frame.number(),
                frame.string(),
                frame.number() == 0 ? null : readPendingRecord(frame.frame()));
    }
}
