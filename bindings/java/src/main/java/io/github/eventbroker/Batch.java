package io.github.eventbroker;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * The records of one call of a {@link Service.BatchHandler} or one iteration of {@link Records#batches}, as an
 * unmodifiable list that is never empty. You can settle each record yourself. The service or loop settles the others
 * when your code has finished.
 */
public final class Batch extends AbstractList<HeldRecord> implements RandomAccess {
    private final Member member;
    private final List<HeldRecord> records;

    Batch(Member member, List<ConsumerRecord> records) {
        this.member = member;
        this.records =
                records.stream().map(record -> new HeldRecord(member, record)).toList();
    }

    @Override
    public HeldRecord get(int index) {
        return records.get(index);
    }

    @Override
    public int size() {
        return records.size();
    }

    /** Acknowledges the records that are not settled. Call it before {@code break}, if you have finished the work. */
    public void ack() {
        finish(Abi.EVENT_ACK, null);
    }

    /**
     * Counts a failed attempt for the records that are not settled. After the back-off, each record comes again in a
     * batch of its own, and only there can it become a dead letter, which keeps the reason.
     */
    public void retryBecause(String reason) {
        finish(Abi.EVENT_FAIL, Check.reason(reason));
    }

    private void finish(long outcome, String reason) {
        member.finish(getFirst().record.delivery(), outcome, reason);
        records.forEach(HeldRecord::markAnswered);
    }
}
