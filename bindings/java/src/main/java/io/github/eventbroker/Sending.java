package io.github.eventbroker;

import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Implements the methods that send.
 *
 * <p>A call with a timeout first tries without waiting, which costs less than a sender. A record with an id for a
 * cluster skips that attempt, because the library uses the timeout to wait for a late answer.
 */
final class Sending {
    private Sending() {}

    static Receipt send(Handle broker, String topic, String payload, SendOptions options) {
        return broker.call(c -> trySend(c, topic, payload, options));
    }

    static Receipt send(Handle broker, String topic, String payload, SendOptions options, Duration timeout)
            throws InterruptedException {
        broker.checkOpen();
        long millis = Check.millis("timeout", timeout);
        Wait.checkInterrupt();
        if (millis == 0) {
            return send(broker, topic, payload, options);
        }
        Deadline deadline = broker.isConnected() ? Deadline.after(millis) : null; // memory answers at once
        if (!Check.notNull("options", options).hasId() || !Call.isCluster(broker.number)) {
            Receipt receipt = broker.call(c -> trySend(c.allowFull(), topic, payload, options));
            if (receipt != null) {
                return receipt;
            }
        }
        Call.Body<?> start = c -> c.eventStartSend(topic, payload, options.write(c), millis, c.output());
        return await(broker, start, 1, deadline == null ? Deadline.after(millis) : deadline)
                .getFirst();
    }

    static Receipt sendToTopic(Handle topic, String payload, SendOptions options) {
        return topic.call(c -> {
            c.eventTopicSend(payload, Check.notNull("options", options).write(c), 0, c.output());
            return Receipt.read(c.read());
        });
    }

    static List<Receipt> sendMany(Handle broker, String topic, List<ProducerRecord> batch) {
        return broker.call(c -> trySendMany(c, topic, batch));
    }

    static List<Receipt> sendMany(Handle broker, String topic, List<ProducerRecord> batch, Duration timeout)
            throws InterruptedException {
        long millis = Check.millis("timeout", timeout);
        Deadline deadline = Deadline.after(millis);
        Wait.checkInterrupt();
        if (millis == 0) {
            return sendMany(broker, topic, batch);
        }
        if (!Call.isCluster(broker.number) || batch.stream().noneMatch(ProducerRecord::hasId)) {
            List<Receipt> receipts = broker.call(c -> trySendMany(c.allowFull(), topic, batch));
            if (receipts != null) {
                return receipts;
            }
        }
        Call.Body<?> start =
                c -> c.eventStartSendMany(topic, ProducerRecord.write(c, batch), batch.size(), millis, c.output());
        return await(broker, start, batch.size(), deadline);
    }

    /** Sends without waiting for room. Returns null if there is none and the call allows that. */
    private static Receipt trySend(Call c, String topic, String payload, SendOptions options) throws Throwable {
        long status =
                c.eventSend(topic, payload, Check.notNull("options", options).write(c), 0, c.output());
        return status == Abi.FULL ? null : Receipt.read(c.read());
    }

    /** Does the same as trySend for a batch. */
    private static List<Receipt> trySendMany(Call c, String topic, List<ProducerRecord> batch) throws Throwable {
        long status = c.eventSendMany(topic, ProducerRecord.write(c, batch), batch.size(), 0, c.output());
        return status == Abi.FULL ? null : readReceipts(batch.size(), c);
    }

    /**
     * Starts a sender and waits for it. It stops the sender however the wait ends, because only that tells whether the
     * records were published. If they were, an interrupt stays set and throws nothing.
     */
    private static List<Receipt> await(Handle broker, Call.Body<?> start, int count, Deadline deadline)
            throws InterruptedException {
        Call.Body<List<Receipt>> stop = c -> readReceipts(c.eventSenderStop(c.output(), count), c);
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

    private static List<Receipt> readReceipts(long count, Call c) {
        FrameReader in = c.read();
        return FrameReader.repeat(count, () -> Receipt.read(in));
    }
}
