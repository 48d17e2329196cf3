package io.github.eventbroker;

import java.util.List;

/**
 * A broker in which each group reads every message of a topic, one at a time. It delivers a message again until the
 * group acknowledges it. After the last attempt, the message becomes a dead letter of the group.
 *
 * <p>A topic that does not exist is an invalid argument, except in {@link #createTopic}. The {@linkplain
 * io.github.eventbroker package} describes errors, limits and threads.
 */
public final class MessageBroker implements AutoCloseable {
    /** A message from {@link #poll}. Offsets are counted from 0, and attempts from 1. */
    public record Delivery(String topic, long offset, String payload, int attempt) implements Bytes.Payload {
        @Override
        public final String toString() {
            return "Delivery[topic=" + topic + ", offset=" + offset + ", payload=" + Bytes.shorten(payload)
                    + ", attempt=" + attempt + "]";
        }
    }

    /** A message that a group has rejected in every attempt. */
    public record DeadLetter(String topic, long offset, String payload, int attempts) implements Bytes.Payload {
        @Override
        public final String toString() {
            return "DeadLetter[topic=" + topic + ", offset=" + offset + ", payload=" + Bytes.shorten(payload)
                    + ", attempts=" + attempts + "]";
        }
    }

    private interface Factory<T> {
        T create(String topic, long offset, String payload, int attempts);
    }

    private final Handle handle;

    /**
     * Creates a broker without topics. It delivers a message to a group at most {@code maxAttempts} times, which must
     * be at least 1.
     */
    public MessageBroker(int maxAttempts) {
        this(maxAttempts, new BrokerOptions());
    }

    /** Creates a broker with other limits. */
    public MessageBroker(int maxAttempts, BrokerOptions options) {
        Check.notNull("options", options);
        handle = Handle.open(
                c -> c.messageNew(maxAttempts, options.writeForMessageBroker(c), c.output()), Call::messageClose);
    }

    private MessageBroker(Handle handle) {
        this.handle = handle;
    }

    /**
     * Connects to the broker with this name in a cluster. The first client creates the broker, and later clients must
     * give the same {@code maxAttempts}. {@link EventBroker#at(String)} describes the errors of a cluster.
     *
     * @param url a NATS server, for example {@code nats://localhost:4222}, or several with commas
     */
    public static MessageBroker connect(String url, String name, int maxAttempts) {
        return connect(url, name, maxAttempts, new ConnectOptions());
    }

    /** Connects to a broker in a cluster, with options. */
    public static MessageBroker connect(String url, String name, int maxAttempts, ConnectOptions options) {
        Check.notNull("options", options);
        Call.Body<?> connect = c -> c.messageConnect(url, name, maxAttempts, options.write(c), c.output());
        return new MessageBroker(Wait.offCarrier(() -> Handle.openWithLog(connect, Call::messageClose)));
    }

    /**
     * Does the same as {@link #connect(String, String, int)}, but takes {@code maxAttempts} and the limits from the
     * cluster.
     *
     * @throws IllegalArgumentException also if no client has created the broker yet
     */
    public static MessageBroker connectExisting(String url, String name) {
        return connectExisting(url, name, new ConnectOptions());
    }

    /** Connects to an existing broker, with options. Only limits that are neither 0 nor false must match. */
    public static MessageBroker connectExisting(String url, String name, ConnectOptions options) {
        Check.notNull("options", options);
        Call.Body<?> connect = c -> c.messageConnectExisting(url, name, options.write(c), 0, c.output());
        return new MessageBroker(Wait.offCarrier(() -> Handle.openWithLog(connect, Call::messageClose)));
    }

    /** Returns an object for a broker that exists in this process, like {@link EventBroker#fromHandle}. */
    public static MessageBroker fromHandle(long handle) {
        return new MessageBroker(Handle.borrow(handle));
    }

    /** Returns the number of the broker in this process, like {@link EventBroker#handle()}. */
    public long handle() {
        handle.checkOpen();
        return handle.number;
    }

    /** Adds an empty topic. Returns false, and changes nothing, if the topic exists. */
    public boolean createTopic(String topic) {
        return handle.call(c -> c.messageCreateTopic(topic) == 1);
    }

    /**
     * Appends the payload and returns its offset. The topic keeps every message.
     *
     * @throws FullException if the broker has reached {@link BrokerOptions#maxBytes}
     */
    public long publish(String topic, String payload) {
        return handle.call(c -> c.messagePublish(topic, payload));
    }

    /** Does the same as {@link #publish}, with bytes; see {@link Bytes}. */
    public long publishBytes(String topic, byte[] payload) {
        return publish(topic, Bytes.payload(payload));
    }

    /**
     * Returns the group's next message, or null if the group has read all messages. It returns the same delivery again
     * until {@link #ack} or {@link #nack}. The first poll creates the group, at offset 0.
     */
    public Delivery poll(String topic, String group) {
        List<Delivery> found = handle.call(c -> read(topic, c.messagePoll(topic, group), c, Delivery::new));
        return found.isEmpty() ? null : found.getFirst();
    }

    /** Acknowledges a delivery, so that the group continues. Returns false if the delivery is not in flight. */
    public boolean ack(String topic, String group, long offset, int attempt) {
        return handle.call(c -> c.messageAck(topic, group, offset, attempt) == 1);
    }

    /**
     * Rejects a delivery. The message comes again, or becomes a dead letter after the last attempt. Returns false if
     * the delivery is not in flight.
     */
    public boolean nack(String topic, String group, long offset, int attempt) {
        return handle.call(c -> c.messageNack(topic, group, offset, attempt) == 1);
    }

    /** Returns the dead letters of the group, in the order of their offsets. */
    public List<DeadLetter> deadLetters(String topic, String group) {
        return handle.call(c -> read(topic, c.messageDeadLetters(topic, group), c, DeadLetter::new));
    }

    /** Closes the broker and frees its memory. A broker in a cluster remains. Closing twice is allowed. */
    @Override
    public void close() {
        handle.close();
    }

    /** Reads eb_message_header. */
    private static <T> List<T> read(String topic, long count, Call c, Factory<T> factory) {
        FrameReader headers = c.read();
        FrameReader payloads = headers.after(16 * count);
        return FrameReader.repeat(count, () -> {
            long offset = headers.int64();
            int attempts = headers.int32();
            return factory.create(topic, offset, payloads.text(headers.int32()), attempts);
        });
    }
}
