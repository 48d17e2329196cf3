package io.github.eventbroker;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A broker that calls your handlers. A subscription gets every message that is published after it subscribed, in order
 * and at least once. If its handler fails, the message is offered again, and becomes a dead letter after the last
 * attempt.
 *
 * {@snippet :
 * try (var broker = new PubSub()) {
 *     broker.createTopic("orders");
 *     broker.subscribe("orders", "billing", (topic, message) -> bill(message.payload()));
 *     broker.publish("orders", "a book");
 *     broker.drain();
 * }
 * }
 *
 * A subscription never has two calls at the same time. Handlers may call all methods, even {@link #close}, and none
 * waits for its own broker's handlers. A broker with a file throws {@link StorageException} if it cannot save a change. The
 * {@linkplain io.github.eventbroker package} describes other errors, limits and threads.
 */
public final class PubSub implements AutoCloseable {
    /** The handler of a subscription. */
    @FunctionalInterface
    public interface Subscriber {
        /** Returns true to confirm the message. If it returns false or throws, the attempt has failed. */
        boolean onMessage(String topic, Message message) throws Exception;
    }

    /** A message for a handler. Offsets are counted from 0, and attempts from 1. */
    public record Message(long offset, String payload, int attempt) implements Bytes.Payload {
        @Override
        public final String toString() {
            return "Message[offset=" + offset + ", payload=" + Bytes.shorten(payload) + ", attempt=" + attempt + "]";
        }
    }

    /** A message that has failed in every attempt, with the error of the last attempt. */
    public record DeadLetter(String topic, long offset, String payload, int attempts, String error)
            implements Bytes.Payload {
        @Override
        public final String toString() {
            return "DeadLetter[topic=" + topic + ", offset=" + offset + ", payload=" + Bytes.shorten(payload)
                    + ", attempts=" + attempts + ", error=" + error + "]";
        }
    }

    /**
     * The status of a subscription.
     *
     * @param subscribed whether the subscription has a handler
     * @param offset of the next message, or -1 if the subscription does not exist
     * @param attempts how often that message has failed
     * @param lost how many messages the topic removed before the subscription got them
     * @param reason why {@link Policy#DISCONNECT} has ended the subscription, or null
     */
    public record Status(boolean subscribed, long offset, int attempts, long lost, String reason) {}

    /**
     * Decides which threads call the handlers. The broker's own threads offer a failed message again after 100 ms, and
     * then after twice as long each time, up to ten seconds. They keep the JVM alive until you close the broker.
     */
    public enum Dispatcher { // in the order of eb_pubsub_dispatcher
        /** The thread that calls {@link #drain} or {@link #close}. */
        SYNCHRONOUS,
        /** A platform thread for each subscription. */
        LANES,
        /** A fixed number of platform threads for all subscriptions. */
        POOL
    }

    /** Decides what happens if a subscription falls more than the topic's {@code retain} messages behind. */
    public enum Policy { // in the order of eb_pubsub_policy
        /** The topic keeps the messages until the subscription has processed them. */
        KEEP,
        /** The subscription skips the oldest messages. */
        DROP,
        /** The subscription ends. */
        DISCONNECT,
        /** Publishers wait. This needs lanes or a pool. */
        BLOCK
    }

    private final Handle handle;
    private final Subscriptions subscriptions;
    private final long blockTimeout;
    private final boolean borrowed;
    private final Map<String, Lock> turns = new ConcurrentHashMap<>(); // topic => held by the first waiting publisher

    /** Creates a broker in memory, whose handlers run in {@link #drain} and {@link #close}. */
    public PubSub() {
        this(new PubSubOptions());
    }

    /**
     * Creates a broker. If its file exists, the broker has the topics and the offsets of the file.
     *
     * @throws InUseException if another broker uses the file
     * @throws DamagedException if the file is damaged or does not belong to a broker
     */
    public PubSub(PubSubOptions options) {
        blockTimeout = Check.notNull("options", options).blockTimeout;
        borrowed = false;
        Call.Body<?> open = c -> c.pubsubNew(options.write(c), c.output());
        handle = Wait.offCarrier(() -> Handle.openWithLog(open, PubSub::beginClose));
        subscriptions = new Subscriptions(handle, options.dispatcher);
        try {
            subscriptions.startLog();
            subscriptions.releaseEnded(); // makes the library collect cookies
            subscriptions.startPool();
        } catch (OutOfMemoryError e) { // the system has no thread left
            closeNow(new Closing.ShutdownLimit());
            throw e;
        }
    }

    private PubSub(long number) {
        blockTimeout = -1; // the owner's
        borrowed = true;
        handle = Handle.borrow(number);
        subscriptions = new Subscriptions(handle, Dispatcher.SYNCHRONOUS);
    }

    /**
     * Returns an object for a broker that exists in this process, like {@link EventBroker#fromHandle}. Only the owner
     * can call handlers, so {@link #subscribe} and {@link #drain} throw {@link UnsupportedOperationException}. An
     * interrupt does not end the wait of {@link #publish}.
     */
    public static PubSub fromHandle(long handle) {
        return new PubSub(handle);
    }

    /** Returns the number of the broker in this process, like {@link EventBroker#handle()}. */
    public long handle() {
        handle.checkOpen();
        return handle.number;
    }

    /** Adds a topic that keeps all its messages. Returns false, and changes nothing, if the topic exists. */
    public boolean createTopic(String topic) {
        return createTopic(topic, 0);
    }

    /**
     * Adds a topic that keeps its last {@code retain} messages, or all for 0. It keeps earlier messages until the
     * subscriptions with {@link Policy#KEEP} have processed them.
     */
    public boolean createTopic(String topic, int retain) {
        return handle.call(c -> c.pubsubCreateTopic(topic, retain) == 1);
    }

    /**
     * Adds a subscription, which gets every message from now on. If the broker's file contains the subscription, it
     * continues where it was. The topic must exist, and the name must be new on the topic.
     */
    public void subscribe(String topic, String name, Subscriber handler) {
        subscribe(topic, name, new SubscribeOptions(), handler);
    }

    /** Adds a subscription with a group, a filter or a policy. */
    public void subscribe(String topic, String name, SubscribeOptions options, Subscriber handler) {
        owned().add(topic, name, Check.notNull("options", options), Check.notNull("handler", handler));
    }

    /**
     * Removes a subscription with its offset and its dead letters, or returns false if it does not exist. A group keeps
     * its offset and dead letters. A running handler continues to its end, and no delivery starts after that.
     */
    public boolean unsubscribe(String topic, String name) {
        boolean removed = handle.call(c -> c.pubsubUnsubscribe(topic, name) == 1);
        if (!borrowed) { // the owner needs the cookies
            subscriptions.releaseEnded();
        }
        return removed;
    }

    /**
     * Appends the payload and returns its offset, or -1 if the topic does not exist. With a path, it waits for the
     * disk. It also waits if the topic is full, and a subscription with {@link Policy#BLOCK} still needs the earliest
     * message.
     *
     * @throws TimedOutException if the topic is still full after {@link PubSubOptions#blockTimeout(Duration)}
     * @throws BrokerException if the thread is interrupted while it waits; the interrupt remains set
     */
    public long publish(String topic, String payload) {
        try {
            ExecutorService holder = Subscriptions.holder();
            return Wait.on(holder, () -> tryPublish(topic, payload));
        } catch (TimedOutException _) {
            try {
                return publishInTurn(topic, payload);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                var interrupted = new BrokerException("interrupted: topic \"" + topic + "\" is still full");
                interrupted.initCause(e);
                throw interrupted;
            }
        }
    }

    /** Does the same as {@link #publish}, with bytes; see {@link Bytes}. */
    public long publishBytes(String topic, byte[] payload) {
        return publish(topic, Bytes.payload(payload));
    }

    /**
     * Calls the handlers with all waiting messages, on this thread, and returns how many messages were confirmed.
     * Topics and subscriptions come in the order of their creation. If a handler fails, the next {@code drain} offers
     * its message again. An {@link Error} of a handler is also thrown on to you. An interrupt, or an {@link
     * InterruptedException} of a handler, ends the call before the next message; the interrupt remains set.
     *
     * <p>With lanes and pool, it returns 0 at once, and ends the back-offs after failures; see {@link #waitIdle}.
     */
    public int drain() {
        return owned().drain();
    }

    /**
     * Waits until no subscription has a message left.
     *
     * @throws TimedOutException after the timeout; the message says which subscriptions have messages
     */
    public void waitIdle(Duration timeout) throws InterruptedException {
        handle.checkOpen();
        Wait.inSlices(
                handle, deadline(Check.millis("timeout", timeout)), slice -> handle.call(c -> c.pubsubWaitIdle(slice)));
    }

    /**
     * Makes a subscription, or its group, continue at a message that is kept for it, or at the end of the topic.
     * Returns false if the subscription does not exist.
     */
    public boolean seek(String topic, String name, long offset) {
        return handle.call(c -> c.pubsubSeek(topic, name, offset) == 1);
    }

    /** Returns the offset of the next message for a subscription, or -1 if the subscription does not exist. */
    public long offset(String topic, String name) {
        return handle.call(c -> c.pubsubOffset(topic, name));
    }

    /** Returns the dead letters of a subscription, or of its group, oldest first. */
    public List<DeadLetter> deadLetters(String topic, String name) {
        return handle.call(c -> {
            long count = c.pubsubDeadLetters(topic, name);
            FrameReader headers = c.read();
            FrameReader texts = headers.after(24 * count);
            return FrameReader.repeat(count, () -> {
                long offset = headers.int64();
                int attempts = (int) headers.int64();
                return new DeadLetter(
                        topic, offset, texts.text(headers.int32()), attempts, texts.text(headers.int32()));
            });
        });
    }

    /** Offers all dead letters again, before other messages and from attempt 1, and returns their number. */
    public int redeliver(String topic, String name) {
        return handle.call(c -> (int) c.pubsubRedeliver(topic, name));
    }

    /** Deletes all dead letters of a subscription, or of its group, and returns their number. */
    public int discard(String topic, String name) {
        return handle.call(c -> (int) c.pubsubDiscard(topic, name));
    }

    /** Returns the status of a subscription. */
    public Status status(String topic, String name) {
        return handle.call(c -> {
            boolean subscribed = c.pubsubStatus(topic, name) == 1;
            FrameReader in = c.read();
            long offset = in.int64();
            int attempts = (int) in.int64();
            long lost = in.int64();
            String reason = in.text(in.int64());
            return new Status(subscribed, offset, attempts, lost, reason.isEmpty() ? null : reason);
        });
    }

    /**
     * Writes the state of one instant to a file that {@link PubSubOptions#path} can open. The broker itself needs no
     * file. An earlier backup is replaced when the new backup is complete.
     */
    public void backup(Path path) {
        Wait.offCarrier(() -> handle.call(c -> c.pubsubBackup(Check.path("path", path))));
    }

    /**
     * Delivers the messages that wait, and closes the broker. With a file, the messages stay there instead.
     *
     * <p>All methods work until the handlers have got the messages that were published before, and those that they
     * publish, each up to three times. Further retries and the messages of other threads get as much time again, but at
     * least a second. With {@link Dispatcher#SYNCHRONOUS}, the handlers run on this thread; an {@link Error} of a
     * handler ends that, and is thrown when the broker is closed. A warning counts the messages that are left.
     *
     * <p>Then no other handler begins. The call waits for the running handlers, unless they have exceeded their
     * timeout, and up to 10 seconds until their failures are logged. An interrupt closes the broker at once, and
     * remains set. Inside a handler, the call skips these waits, and in the broker's own handler it delivers nothing.
     * Closing twice is allowed. If the garbage collector closes a
     * forgotten broker, it delivers nothing. During the shutdown of the JVM, it waits for other threads at most 10
     * seconds.
     *
     * @throws StorageException from the first call, if the broker's file may lack changes
     */
    @Override
    public void close() {
        var limit = new Closing.ShutdownLimit();
        try {
            if (!borrowed && !handle.isClosed()) {
                subscriptions.finish(limit);
            }
        } finally {
            closeNow(limit);
        }
    }

    private void closeNow(Closing.ShutdownLimit limit) {
        boolean first = !handle.isClosed();
        try {
            handle.close();
        } finally {
            subscriptions.endAll();
        }
        if (borrowed || Subscriptions.isInsideHandler()) {
            return;
        }
        try {
            Wait.inSlices(handle, Deadline.after(Deadline.NO_LIMIT), slice -> {
                subscriptions.settleDropped();
                // The library would not wait on a carrier on which another virtual thread has taken a delivery.
                return limit.isOver() ? 0 : Wait.offCarrier(() -> Call.run(handle.number, c -> c.pubsubClose(slice)));
            });
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (StorageException e) {
            if (first) {
                throw e;
            }
        } finally {
            subscriptions.finishLog();
        }
    }

    private Subscriptions owned() {
        handle.checkOpen();
        if (borrowed) {
            throw new UnsupportedOperationException("the broker is borrowed, and only its owner can call handlers");
        }
        return subscriptions;
    }

    private static Void beginClose(Call c) throws Throwable {
        try {
            c.pubsubClose(0);
        } catch (TimedOutException | StorageException _) {
            // close asks again.
        }
        return null;
    }

    private long tryPublish(String topic, String payload) {
        return handle.call(c -> c.pubsubPublish(topic, payload));
    }

    /** Waits for room in a queue, because platform threads would otherwise always be faster than virtual threads. */
    private long publishInTurn(String topic, String payload) throws InterruptedException {
        if (borrowed && !Subscriptions.isInsideHandler()) { // only the library knows the timeout
            return Wait.offCarrier(() -> handle.call(c -> c.pubsubPublishWait(topic, payload, blockTimeout)));
        }
        Deadline deadline = deadline(blockTimeout);
        Lock turn = turns.computeIfAbsent(topic, _ -> new ReentrantLock(true));
        if (!turn.tryLock(deadline.millisLeft(), TimeUnit.MILLISECONDS)) {
            return tryPublish(topic, payload);
        }
        try {
            return Wait.inSlices(
                    handle, deadline, slice -> handle.call(c -> c.pubsubPublishWait(topic, payload, slice)));
        } finally {
            turn.unlock();
        }
    }

    private static Deadline deadline(long timeout) {
        return Deadline.after(Subscriptions.isInsideHandler() ? 0 : timeout);
    }
}
