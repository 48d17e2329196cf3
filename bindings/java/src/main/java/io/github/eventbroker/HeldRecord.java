package io.github.eventbroker;

import java.time.Duration;

/**
 * A record that your code is handling, in a loop over {@link Records} or in the handler of a {@link Service}.
 *
 * <p>The loop or the service settles the record when your code has finished. To decide yourself, call {@link #ack},
 * {@link #retryBecause}, {@link #rejectBecause} or {@link #release}. They return false if the record was already
 * settled, or if it was taken away. They also return false if a cluster does not answer in time, or a file stays
 * locked; the record is then settled if that ends before the broker is closed.
 */
public final class HeldRecord implements Bytes.Payload {
    private final Member member; // keeps the garbage collector from ending a loop while its body runs
    final ConsumerRecord record;
    private volatile boolean answered; // whether the user's code has tried to settle the record or its batch
    private volatile boolean settled; // whether such a call on this record has counted

    HeldRecord(Member member, ConsumerRecord record) {
        this.member = member;
        this.record = record;
    }

    /** Returns the name of the topic. */
    public String topic() {
        return record.topic();
    }

    /** Returns the partition, from 0. */
    public int partition() {
        return record.partition();
    }

    /** Returns the offset in the partition, from 0. */
    public long offset() {
        return record.offset();
    }

    /** Returns the payload. For binary data, see {@link #payloadBytes}. */
    @Override
    public String payload() {
        return record.payload();
    }

    /** Returns 1 plus the number of failed attempts. */
    public int attempt() {
        return record.attempt();
    }

    /** Returns the key, the headers, the time and the id. */
    public Attributes attributes() {
        return record.attributes();
    }

    /**
     * Returns whether the record was taken away before you settled it, for example because your code has exceeded its
     * time limit.
     */
    public boolean revoked() {
        return !settled && !member.settle(record.delivery(), Abi.EVENT_KEEP, 0, null);
    }

    /** Acknowledges the record: it is done. */
    public boolean ack() {
        return settle(Abi.EVENT_ACK, 0, null);
    }

    /**
     * Counts a failed attempt. The record comes again after the back-off, or becomes a dead letter if it has no attempt
     * left. The log and the dead letter have the reason.
     */
    public boolean retryBecause(String reason) {
        return settle(Abi.EVENT_FAIL, 0, Check.reason(reason));
    }

    /** Does the same as {@link #retryBecause(String)}, with {@code rest} instead of the usual back-off. */
    public boolean retryBecause(Duration rest, String reason) {
        return settle(Abi.EVENT_RETRY, Check.millis("rest", rest), Check.reason(reason));
    }

    /** Makes the record a dead letter now, if there is room. {@link EventBroker#failures} shows the reason. */
    public boolean rejectBecause(String reason) {
        return settle(Abi.EVENT_REJECT, 0, Check.reason(reason));
    }

    /**
     * Returns the record to its group. A record's first three returns count no attempt. Each further one is a failed
     * attempt, with the longest back-off.
     */
    public boolean release() {
        return release(Duration.ZERO);
    }

    /** Releases the record without counting an attempt. It comes again after {@code rest}; zero is a return. */
    public boolean release(Duration rest) {
        return settle(Abi.EVENT_RELEASE, Check.millis("rest", rest), null);
    }

    /** Describes the record without its payload, which may be long or secret. */
    @Override
    public String toString() {
        return "HeldRecord[topic=" + topic() + ", partition=" + partition() + ", offset=" + offset() + ", attempt="
                + attempt() + "]";
    }

    void markAnswered() {
        answered = true;
    }

    /** Returns whether the result of the user's code still decides what becomes of the record. */
    boolean awaitsResult() {
        return !answered && !revoked();
    }

    private boolean settle(long outcome, long rest, String reason) {
        boolean counts = member.settle(record.delivery(), outcome, rest, reason);
        if (counts) {
            settled = true;
        }
        markAnswered();
        return counts;
    }
}
