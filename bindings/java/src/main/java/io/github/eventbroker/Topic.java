package io.github.eventbroker;

import java.time.Duration;
import java.util.List;

/** A topic from {@link EventBroker#topic}. Its methods do the same as the broker's, in less time. */
public final class Topic implements AutoCloseable {
    private final EventBroker broker;
    private final String name;
    private final Handle handle;

    Topic(EventBroker broker, String name, Handle handle) {
        this.broker = broker;
        this.name = name;
        this.handle = handle;
    }

    /** Returns the name of the topic. */
    public String name() {
        return name;
    }

    /** Appends the payload to the partition and returns its offset, or -1 if the partition is full. */
    public long publish(int partition, String payload) {
        return handle.call(c -> c.eventTopicPublish(partition, payload));
    }

    /** Publishes a record, like {@link EventBroker#send(String, String)}. */
    public Receipt send(String payload) {
        return send(payload, new SendOptions());
    }

    /** Publishes a record, like {@link EventBroker#send(String, String, SendOptions)}. */
    public Receipt send(String payload, SendOptions options) {
        return Sending.sendToTopic(handle, payload, options);
    }

    /** Publishes a record and waits for room, like {@link EventBroker#send(String, String, SendOptions, Duration)}. */
    public Receipt send(String payload, SendOptions options, Duration timeout) throws InterruptedException {
        handle.checkOpen();
        return broker.send(name, payload, options, timeout);
    }

    /** Publishes all records or none, like {@link EventBroker#sendMany(String, List)}. */
    public List<Receipt> sendMany(List<ProducerRecord> records) {
        handle.checkOpen();
        return broker.sendMany(name, records);
    }

    /** Publishes all records or none, and waits for room, like {@link EventBroker#sendMany(String, List, Duration)}. */
    public List<Receipt> sendMany(List<ProducerRecord> records, Duration timeout) throws InterruptedException {
        handle.checkOpen();
        return broker.sendMany(name, records, timeout);
    }

    /** Does the same as {@link #publish}, with bytes; see {@link Bytes}. */
    public long publishBytes(int partition, byte[] payload) {
        return publish(partition, Bytes.payload(payload));
    }

    /** Does the same as {@link #send(String)}, with bytes. */
    public Receipt sendBytes(byte[] payload) {
        return send(Bytes.payload(payload));
    }

    /** Does the same as {@link #send(String, SendOptions)}, with bytes. */
    public Receipt sendBytes(byte[] payload, SendOptions options) {
        return send(Bytes.payload(payload), options);
    }

    /** Does the same as {@link #send(String, SendOptions, Duration)}, with bytes. */
    public Receipt sendBytes(byte[] payload, SendOptions options, Duration timeout) throws InterruptedException {
        return send(Bytes.payload(payload), options, timeout);
    }

    /** Returns the consumer for a member of a group. The member does not join. */
    public Consumer consumer(String group, String member) {
        return new Consumer(name, handle, c -> c.eventConsumer(group, member, c.output()));
    }

    /** Adds the member to the group, and returns its consumer. */
    public Consumer join(String group, String member) {
        Consumer consumer = consumer(group, member);
        consumer.join();
        return consumer;
    }

    /** Closes this object before the garbage collector does. The topic and its consumers remain. */
    @Override
    public void close() {
        handle.close();
    }
}
