package io.github.eventbroker;

import io.github.eventbroker.EventBroker.BrokerRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;

/**
 * A member of a group, from {@link Topic#join}. Several threads may use the same consumer; they share the
 * partitions of the member.
 */
public final class Consumer implements AutoCloseable {
    /** How a delivery ends. */
    public enum Outcome { // in the order of eb_event_outcome
        /** The record is done: the group continues with the next record. */
        ACK,
        /** The attempt has failed: the record is delivered again. */
        RETRY,
        /** The attempt has failed: the record becomes a dead letter, and the group continues. */
        REJECT,
        /** There was no attempt: the record is delivered again, with the same attempt. */
        RELEASE,
        /** Nothing changes: the result says whether the delivery is still in flight. */
        KEEP,
        /**
         * The attempt has failed, and the rules of {@link EventBroker#joinWith} decide what follows. Its {@code rest}
         * must be zero.
         */
        FAIL
    }

    /**
     * Ends a delivery.
     *
     * @param rest how long the partition then delivers nothing to the group; zero with {@link Outcome#KEEP}
     */
    public record Settlement(int partition, long delivery, Outcome outcome, Duration rest) {
        /** Settles the delivery of a record, without a back-off. */
        public Settlement(ConsumerRecord record, Outcome outcome) {
            this(record, outcome, Duration.ZERO);
        }

        /** Settles the delivery of a record. */
        public Settlement(ConsumerRecord record, Outcome outcome, Duration rest) {
            this(Check.notNull("record", record).partition(), record.delivery(), outcome, rest);
        }
    }

    /**
     * The result of {@link #next}.
     *
     * @param settled for each settlement 1; or 0 if its delivery had ended before; or 2 if the member's rules have made
     *     a dead letter; or -1 if there was no room for another dead letter, so that the record will be delivered again
     *     after at least a second
     */
    public record Taken(List<Integer> settled, List<ConsumerRecord> records) {
        /** Copies the lists. */
        public Taken {
            settled = Check.list("settled", settled);
            records = Check.list("records", records);
        }
    }

    /** The partitions that a member has lost and got. A partition that was lost and came back is in both lists. */
    public record Rebalance(List<Integer> revoked, List<Integer> assigned) {
        /** Copies the lists. */
        public Rebalance {
            revoked = Check.list("revoked", revoked);
            assigned = Check.list("assigned", assigned);
        }
    }

    static final long NOW = -1; // the time for which the library reads its clock

    private final Handle handle;
    private final String topic;
    private volatile long owned; // the partitions that rebalances have reported, as bits
    private volatile long longest; // bytes of the longest record allowed; 0 until the library has said it

    Consumer(String topic, Handle parent, Call.Body<?> open) {
        this.topic = topic;
        handle = parent.derive(open, Call::eventConsumerClose);
    }

    /** Adds the member to its group, like {@link EventBroker#join}. */
    public int[] join() {
        return handle.call(c -> {
            long count = c.eventConsumerJoin(c.output(), Abi.EVENT_MAX_PARTITIONS);
            return c.read().int32s(count);
        });
    }

    /** Removes the member from its group, like {@link EventBroker#leave}. */
    public boolean leave() {
        return handle.call(c -> c.eventConsumerLeave() == 1);
    }

    /** Returns the next records without waiting, like {@link EventBroker#poll}. */
    public List<BrokerRecord> poll(int maxRecords) {
        return handle.call(c -> BrokerRecord.read(topic, c.eventConsumerPoll(maxRecords), c, this::retry));
    }

    /** Acknowledges a record, like {@link EventBroker#ack}. */
    public boolean ack(int partition, long offset) {
        return handle.call(c -> c.eventConsumerAck(partition, offset) == 1);
    }

    /** Retries a record, like {@link EventBroker#retry}. */
    public boolean retry(int partition, long offset) {
        return handle.call(c -> c.eventConsumerRetry(partition, offset) == 1);
    }

    /**
     * Settles up to 1,024 deliveries, and then takes at most one record from each partition of the member, and at most
     * {@code maxRecords}, from 0 through 64. If there are none, it waits. It returns no records after the timeout, or
     * if meanwhile the member leaves, the topic is deleted, or the consumer or the broker is closed.
     *
     * @throws IllegalArgumentException also if the member is not in the group
     * @throws InterruptedException if the thread is interrupted; the deliveries are settled, and no record is taken
     */
    public Taken next(List<Settlement> settlements, int maxRecords, Duration timeout) throws InterruptedException {
        handle.checkOpen();
        Check.range("max_records", maxRecords, 0, Abi.EVENT_MAX_RECORDS);
        Deadline deadline = Deadline.after(Check.millis("timeout", timeout));
        Taken first = take(settlements, Thread.currentThread().isInterrupted() ? 0 : maxRecords, NOW);
        if (!first.records.isEmpty()) {
            return first;
        }
        Wait.checkInterrupt();
        try {
            return maxRecords == 0 ? first : new Taken(first.settled, await(maxRecords, deadline));
        } catch (IllegalArgumentException | IllegalStateException | StorageException _) {
            return first; // the caller needs the results of its settlements, and gets the error from its next call
        } catch (BrokerException e) {
            if (first.settled.isEmpty()) {
                throw e;
            }
            return first;
        }
    }

    private List<ConsumerRecord> await(int maxRecords, Deadline deadline) throws InterruptedException {
        List<ConsumerRecord> records = List.of();
        while (records.isEmpty() && Poller.await(handle.number, deadline)) {
            try {
                records = take(List.of(), maxRecords, NOW).records;
            } catch (UnreachableException | TimedOutException | UnknownOutcomeException _) {
                // An outage does not end the wait.
            }
        }
        return records;
    }

    /** Does the same as {@link #next}, but does not wait and reads no clock. Use it in tests, or to replay calls. */
    public Taken nextAt(List<Settlement> settlements, int maxRecords, Instant now) {
        handle.checkOpen();
        return take(settlements, maxRecords, Check.millis("now", now));
    }

    /**
     * Waits until the partitions of the member change, and returns all changes since the last call, or null after the
     * timeout or {@link #close}. The first call returns the partitions that the member owns. If meanwhile the member
     * leaves, the topic is deleted or the broker is closed, the remaining partitions are revoked. Only one thread
     * should call this method for a member.
     */
    public Rebalance nextRebalance(Duration timeout) throws InterruptedException {
        handle.checkOpen();
        Deadline deadline = Deadline.after(Check.millis("timeout", timeout));
        Rebalance first = takeRebalance(0);
        try {
            return first != null ? first : Wait.inSlices(handle, deadline, this::takeRebalance);
        } catch (IllegalArgumentException | IllegalStateException _) { // the end has come between two slices
            List<Integer> remaining = partitions(owned);
            owned = 0;
            return remaining.isEmpty() || handle.wasClosed() ? null : new Rebalance(remaining, List.of());
        }
    }

    /** Closes this object, and ends the calls that wait. The member stays in its group; see {@link #leave}. */
    @Override
    public void close() {
        handle.close();
    }

    private Taken take(List<Settlement> settlements, int maxRecords, long time) {
        List<Settlement> batch = Check.batch("settlements", settlements, Abi.EVENT_MAX_BATCH);
        long[] words = toWords(batch);
        return handle.call(c -> {
            long address = c.words(words);
            int room = Math.clamp(maxRecords, 0, Abi.EVENT_MAX_RECORDS);
            c.reserve(room, longest);
            long count = time == NOW
                    ? c.eventConsumerNext(address, batch.size(), maxRecords, 0)
                    : c.eventConsumerNextAt(address, batch.size(), maxRecords, time);
            if (longest == 0 && room > 0) {
                longest = c.outputSize() / room;
            }
            var results = new FrameReader(address);
            return new Taken(
                    FrameReader.repeat(
                            batch.size(), () -> (int) results.skip(32).int64()),
                    readOrRelease(count, c));
        });
    }

    /** Reads the records, and gives them back if they do not fit into the heap. */
    private List<ConsumerRecord> readOrRelease(long count, Call c) {
        try {
            return ConsumerRecord.read(topic, count, c);
        } catch (OutOfMemoryError e) {
            for (long i = 0; i < count; i++) {
                FrameReader header = c.read().skip(ConsumerRecord.HEADER_SIZE * i + 8);
                long delivery = header.int64();
                take(List.of(new Settlement(header.int32(), delivery, Outcome.RELEASE, Duration.ZERO)), 0, NOW);
            }
            throw e;
        }
    }

    /** Returns an array of eb_event_settlement. */
    static long[] toWords(List<Settlement> settlements) {
        long[] words = new long[5 * settlements.size()];
        for (int i = 0; i < settlements.size(); i++) {
            Settlement settlement = settlements.get(i);
            words[5 * i] = settlement.partition;
            words[5 * i + 1] = settlement.delivery;
            words[5 * i + 2] =
                    Check.notNull("settlements: outcome", settlement.outcome).ordinal();
            words[5 * i + 3] = Check.millis("settlements: rest", settlement.rest);
        }
        return words;
    }

    /** Does the same as nextRebalance, but waits in the library. */
    private Rebalance takeRebalance(long timeout) {
        return handle.call(c -> {
            if (c.eventConsumerNextRebalance(timeout, c.output(), c.output() + 8) == 0) {
                return null;
            }
            FrameReader in = c.read();
            long revoked = in.int64();
            long assigned = in.int64();
            owned = owned & ~revoked | assigned;
            return new Rebalance(partitions(revoked), partitions(assigned));
        });
    }

    static List<Integer> partitions(long bits) {
        return BitSet.valueOf(new long[] {bits}).stream().boxed().toList();
    }
}
