package io.github.eventbroker;

import io.github.eventbroker.EventBroker.Position;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Implements the methods that send, once for positions and receipts.
 *
 * <p>A call with a timeout first tries without waiting, which costs less than a sender. A record with an id for a
 * cluster skips that attempt, because the library uses the timeout to wait for a late answer.
 */
record Sending<T>(Factory<T> factory) {
    interface Factory<T> {
        T create(int partition, long offset, boolean duplicate);
    }

    static final Sending<Position> POSITION = new Sending<>((partition, offset, _) -> new Position(partition, offset));
    static final Sending<Receipt> RECEIPT = new Sending<>(Receipt::new);

    T send(Handle broker, String topic, String payload, SendOptions options) {
        return broker.call(c -> trySend(c, topic, payload, options));
    }

    T send(Handle broker, String topic, String payload, SendOptions options, Duration timeout)
            throws InterruptedException {
        broker.checkOpen();
        long millis = Check.millis("timeout", timeout);
        Wait.checkInterrupt();
        if (millis == 0) {
            return send(broker, topic, payload, options);
        }
        Deadline deadline = broker.isConnected() ? Deadline.after(millis) : null; // memory answers at once
        if (!Check.notNull("options", options).hasId() || !Call.isCluster(broker.number)) {
            T result = broker.call(c -> trySend(c.allowFull(), topic, payload, options));
            if (result != null) {
                return result;
            }
        }
        Call.Body<?> start = c -> c.eventSenderRecord(topic, options.record(payload), millis, c.output());
        return await(broker, start, 1, deadline == null ? Deadline.after(millis) : deadline)
                .getFirst();
    }

    T sendToTopic(Handle topic, String payload, SendOptions options) {
        return topic.call(c -> {
            if (Check.notNull("options", options).needsRecord()) {
                c.eventTopicSendRecord(options.record(payload), 0, c.output());
                return readReceipt(c.read());
            }
            long partition = c.eventTopicSendLater(
                    options.partition, payload, options.attributes(), options.delay, options.notBefore, 0, c.output());
            return readPosition(partition, c.read());
        });
    }

    List<T> sendMany(Handle broker, String topic, ProducerRecord.Frame frame) {
        return broker.call(c -> trySendMany(c, topic, frame));
    }

    List<T> sendMany(Handle broker, String topic, ProducerRecord.Frame frame, Duration timeout)
            throws InterruptedException {
        long millis = Check.millis("timeout", timeout);
        Deadline deadline = Deadline.after(millis);
        Wait.checkInterrupt();
        if (millis == 0) {
            return sendMany(broker, topic, frame);
        }
        if (!frame.isExtended() || !Call.isCluster(broker.number)) {
            List<T> results = broker.call(c -> trySendMany(c.allowFull(), topic, frame));
            if (results != null) {
                return results;
            }
        }
        Call.Body<?> start = frame.isExtended()
                ? c -> c.eventSenderRecords(topic, frame.bytes(), frame.count(), millis, c.output())
                : c -> c.eventSenderManyWithin(topic, frame.bytes(), frame.count(), millis, c.output());
        return await(broker, start, frame.count(), deadline);
    }

    /** Sends without waiting for room. Returns null if there is none and the call allows that. */
    private T trySend(Call c, String topic, String payload, SendOptions options) throws Throwable {
        if (Check.notNull("options", options).needsRecord()) {
            long status = c.eventSendRecord(topic, options.record(payload), 0, c.output());
            return status == Abi.FULL ? null : readReceipt(c.read());
        }
        byte[] attributes = options.attributes();
        long partition = c.eventSendLater(
                topic, options.partition, payload, attributes, options.delay, options.notBefore, 0, c.output());
        return partition == Abi.FULL ? null : readPosition(partition, c.read());
    }

    /** Does the same as trySend for a batch. */
    private List<T> trySendMany(Call c, String topic, ProducerRecord.Frame frame) throws Throwable {
        FrameReader in = c.read();
        if (frame.isExtended()) {
            long status = c.eventSendRecords(topic, frame.bytes(), frame.count(), 0, c.output());
            return status == Abi.FULL ? null : FrameReader.repeat(frame.count(), () -> readReceipt(in));
        }
        long status = c.eventSendMany(topic, frame.bytes(), frame.count(), 0, c.output());
        return status == Abi.FULL ? null : FrameReader.repeat(frame.count(), () -> readPosition(in.int64(), in));
    }

    /**
     * Starts a sender and waits for it. It stops the sender however the wait ends, because only that tells whether the
     * records were published. If they were, an interrupt stays set and throws nothing.
     */
    private List<T> await(Handle broker, Call.Body<?> start, int count, Deadline deadline) throws InterruptedException {
        Call.Body<List<T>> stop = c -> {
            FrameReader in = c.read();
            return FrameReader.repeat(c.eventSenderStopReceipts(c.output(), count), () -> readReceipt(in));
        };
        Supplier<Long> begin = () -> broker.call(Handle.numberFrom(start));
        long sender = Subscriptions.mayHoldCarriers() ? Wait.offCarrier(begin) : begin.get();
        Throwable failure = null;
        try {
            long thread = Caller.numberOf(Thread.currentThread());
            if (thread != 0) { // the sender follows only the platform thread that has started it
                Call.run(sender, c -> c.eventSenderFollow(thread));
                Subscriptions.follow(sender);
            }
            Wait.forRoom(sender, deadline);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            failure = e;
        }
        try {
            return Call.run(sender, stop);
        } catch (FullException e) {
            Wait.checkInterrupt();
            throw failure == null ? e : BrokerException.unchecked(failure);
        } finally {
            Reference.reachabilityFence(broker);
        }
    }

    private T readPosition(long partition, FrameReader offset) {
        return factory.create((int) partition, offset.int64(), false);
    }

    /** Reads eb_event_receipt. */
    private T readReceipt(FrameReader in) {
        return factory.create((int) in.int64(), in.int64(), in.int64() == 1);
    }
}
