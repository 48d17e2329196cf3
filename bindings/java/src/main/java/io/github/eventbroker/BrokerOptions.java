package io.github.eventbroker;

/**
 * The limits of a broker, for example {@code new BrokerOptions().maxPayload(100_000).binary(true)}. {@link
 * EventBroker#at} takes them through {@link ConnectOptions#limits}.
 */
public final class BrokerOptions {
    int maxPayload;
    long binary;
    int binaryIfSet; // Abi.ON, Abi.OFF, or 0 if it is not set
    long kafkaLimits;
    long maxBytes;

    /** Creates the default options. */
    public BrokerOptions() {}

    /**
     * Sets the most bytes of a payload with its key and headers, up to 1,048,576. The default, 0, means 1,048,576, but
     * 1,024 with a constructor of {@link EventBroker}.
     */
    public BrokerOptions maxPayload(int maxPayload) {
        this.maxPayload = maxPayload;
        return this;
    }

    /** Allows payloads of any bytes, and not only text; see {@link Bytes}. */
    public BrokerOptions binary(boolean binary) {
        this.binary = binary ? 1 : 0;
        binaryIfSet = binary ? Abi.ON : Abi.OFF;
        return this;
    }

    /**
     * Lets an {@link EventBroker} have partitions with more than 1,000 records, and the names that Kafka allows: up to
     * 249 characters, also with dots, except for "." and "..". A broker that {@link EventBroker#at} creates always
     * allows both. The option has no effect on a {@link MessageBroker} or a {@link PubSub}, which always allow these
     * names.
     */
    public BrokerOptions kafkaLimits(boolean kafkaLimits) {
        this.kafkaLimits = kafkaLimits ? 1 : 0;
        return this;
    }

    /**
     * Sets the number of stored bytes at which the broker is full. A record counts its payload, its key and headers,
     * and a few bytes more. The default, 0, means 256 MiB with {@link EventBroker#at}, but no limit in a file, or with
     * a constructor or {@link MessageBroker#connect}. A {@link PubSub} does not take this limit.
     */
    public BrokerOptions maxBytes(long maxBytes) {
        this.maxBytes = maxBytes;
        return this;
    }

    int payloadLimit() {
        return maxPayload == 0 ? Abi.EVENT_DEFAULT_PAYLOAD : maxPayload;
    }

    /** Leaves out kafkaLimits, because only the constructor of EventBroker reads it. */
    BrokerOptions copy() {
        var copy = new BrokerOptions().maxPayload(maxPayload).maxBytes(maxBytes);
        return binaryIfSet == 0 ? copy : copy.binary(binary == 1);
    }

    /** Writes eb_event_options. */
    long write(Call c) throws Throwable {
        return c.options(maxPayload, binary, kafkaLimits, maxBytes);
    }

    /** Writes eb_message_options. */
    long writeForMessageBroker(Call c) throws Throwable {
        return c.options(maxPayload, binary, maxBytes);
    }
}
