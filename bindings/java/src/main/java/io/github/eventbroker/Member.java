package io.github.eventbroker;

import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;

import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;

/** The new member of a group behind a loop or a service: a handle from eb_event_service, which has all the rules. */
final class Member {
    final Handle broker; // keeps the garbage collector from closing the broker
    final Handle handle; // outlives the broker
    final String topic;
    final String group;
    private long recordSize; // bytes of the longest record

    /** Joins the group. batching is null, except for a service of batches. */
    Member(Handle broker, String topic, String group, ServeOptions options, long flags, Batching batching) {
        this.broker = broker.root();
        this.topic = topic;
        this.group = group;
        Call.Body<?> open = c -> {
            recordSize = c.eventService(topic, group, options.write(c, flags), c.output());
            return recordSize;
        };
        handle = new Handle(broker.call(Handle.numberFrom(open)), null, c -> {
            try {
                if (c.eventServiceRunning() == 1) { // only for the garbage collector, because close stops first
                    String loop = "a loop of group " + group + " of " + topic;
                    Log.warn(loop + " was not closed and has kept its partitions; use try", null);
                }
            } catch (IllegalStateException _) {
                // Closing twice is allowed.
            }
            return c.eventServiceClose();
        });
        // If a call fails, the garbage collector closes the handle.
        if (batching != null) { // before the join, this only validates, so a refusal adds no group
            new BatchCursor(this, batching).advance(Thread.currentThread(), Deadline.NO_LIMIT, 0);
        }
        handle.call(c -> c.eventServiceJoin(c.log(null)));
    }

    /** Makes a call. After the handle was closed it returns 0, which means "ended" or "too late" for every function. */
    long call(Call.Body<Long> body) {
        try {
            return handle.call(body);
        } catch (IllegalStateException _) {
            return 0;
        }
    }

    /** Settles a record, and returns whether that counts. */
    boolean settle(long delivery, long outcome, long rest, String reason) {
        return callEvenIfClosed(c -> c.eventServiceSettle(delivery, outcome, rest, reason, c.log(null))) == 1;
    }

    /** Does the same as call, but also passes a closed handle, so that the library warns of a late settlement. */
    private long callEvenIfClosed(Call.Body<Long> body) {
        try {
            return Call.run(handle.number, body);
        } catch (IllegalStateException _) {
            return 0;
        } finally {
            Reference.reachabilityFence(handle);
        }
    }

    /** Ends an iteration of a loop, and settles its unsettled records. The reason may be null. */
    void finish(long delivery, long outcome, String reason) {
        callEvenIfClosed(c -> c.eventServiceFinish(delivery, outcome, reason, c.log(null)));
    }

    /** Leaves the group at once. */
    void close() {
        call(Call::eventServiceStop);
        handle.close();
    }

    /**
     * Logs slow handlers until one is overdue, and returns its delivery. Returns 0 when the service has ended or its
     * handle is closed. It takes the number of the handle, so that the garbage collector can find a forgotten loop.
     */
    static long supervise(long handle) {
        while (true) {
            try {
                long delivery = Call.run(handle, c -> {
                    long step = c.eventServiceSupervise(Deadline.NO_LIMIT, c.output(), c.log(null));
                    if (step == Abi.EVENT_OVERDUE) {
                        return c.read().int64();
                    }
                    return step == Abi.EVENT_END ? 0L : -1L;
                });
                if (delivery >= 0) {
                    return delivery;
                }
            } catch (IllegalStateException _) {
                return 0;
            }
        }
    }

    /** The position of a worker or a loop in the records of its member. */
    static class Cursor {
        final Member member;
        volatile long delivery; // the number of the last delivery, even if its record did not fit into the heap
        HeldRecord record; // of a batch, the first record
        Batch batch; // null unless this is a BatchCursor

        Cursor(Member member) {
            this.member = member;
        }

        /** Returns the records that the cursor has taken last. */
        List<HeldRecord> records() {
            return batch != null ? batch : record != null ? List.of(record) : List.of();
        }

        /** Finishes the last record, takes the next record for the thread, and returns an eb_event_step. */
        long advance(Thread holder, long timeout, long slice) {
            return member.call(c -> {
                c.reserve(1, member.recordSize);
                long step = c.eventServiceNext(Caller.numberOf(holder), delivery, timeout, slice, c.log(null));
                if (step == Abi.EVENT_RECORD) {
                    delivery = Libc.MEMORY.get(JAVA_LONG_UNALIGNED, c.output() + 8);
                    FrameReader in = c.read();
                    FrameReader texts = in.after(ConsumerRecord.HEADER_SIZE);
                    record = new HeldRecord(member, ConsumerRecord.read(member.topic, in, texts));
                }
                return step;
            });
        }
    }

    /** The most records of a batch, and the milliseconds that its first record waits for the others. */
    record Batching(int size, long millis) {
        static final Batching DEFAULT = new Batching(64, 0);

        static Batching of(int size, Duration wait) {
            return new Batching(Check.range("size", size, 1, Abi.EVENT_MAX_BATCH), Check.optionMillis("wait", wait));
        }
    }

    /** The position of a worker or a loop that takes batches. The delivery of its first record stands for a batch. */
    static final class BatchCursor extends Cursor {
        private final int size;
        private final long wait;

        BatchCursor(Member member, Batching batching) {
            super(member);
            size = batching.size;
            wait = batching.millis;
        }

        @Override
        long advance(Thread holder, long timeout, long slice) {
            return member.call(c -> {
                long step = c.eventServiceNextBatch(
                        Caller.numberOf(holder), delivery, size, wait, timeout, slice, c.output(), c.log(null));
                if (step != Abi.EVENT_RECORD) {
                    return step;
                }
                delivery = c.read().int64();
                long count = c.eventServiceBatch(delivery);
                if (count == 0) { // the loop was closed between the two calls, or the batch is overdue
                    return (long) Abi.EVENT_AGAIN;
                }
                batch = new Batch(member, ConsumerRecord.read(member.topic, count, c));
                record = batch.getFirst();
                return step;
            });
        }
    }
}
