package io.github.eventbroker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Options of {@link EventBroker#send}, for example {@code new SendOptions().key("customer-7")}. */
public final class SendOptions {
    private static final long NOW = Long.MIN_VALUE; // EB_EVENT_NOW
    private static final byte[] NO_ATTRIBUTES = {};

    int partition = -1;
    long delay;
    long notBefore;
    private long time = NOW;
    private String key = "";
    private final List<Attributes.Header> headers = new ArrayList<>();

    /** Creates the default options. */
    public SendOptions() {}

    /**
     * Sets the key. Records with the same key are in the same partition, which Kafka's producer would choose as well.
     * Without a key, or with null or "", the partitions take turns.
     */
    public SendOptions key(String key) {
        this.key = key == null ? "" : key;
        return this;
    }

    /** Adds a header. Several headers may have the same name. */
    public SendOptions header(String name, String value) {
        headers.add(new Attributes.Header(name, value));
        return this;
    }

    /** Sets the partition, instead of choosing it by the key. */
    public SendOptions partition(int partition) {
        this.partition = Check.range("partition", partition, 0, Abi.EVENT_MAX_PARTITIONS - 1);
        return this;
    }

    /**
     * Sets the time of the record, from 1970 through 9999, truncated to milliseconds. The default is the current time.
     */
    public SendOptions time(Instant time) {
        this.time = Check.millis("time", time);
        return this;
    }

    /**
     * Delays the record by at most 3,650 days. Until it is due, it holds back no other record, not even of its key.
     * {@code send} returns the offset {@link EventBroker#DELAYED}, or throws {@link FullException} if the partition has
     * {@code capacityPerPartition} delayed records. The default, zero, means no delay.
     */
    public SendOptions delay(Duration delay) {
        this.delay = Check.delayMillis(delay);
        return this;
    }

    /**
     * Delays the record until this time, rounded up to milliseconds. It is an alternative to {@link #delay}, and both
     * together are an invalid argument. The default, {@link Instant#EPOCH}, means no delay.
     */
    public SendOptions notBefore(Instant notBefore) {
        this.notBefore = Check.millis("not_before", notBefore) + (notBefore.getNano() % 1_000_000 == 0 ? 0 : 1);
        return this;
    }

    boolean isDelayed() {
        return delay != 0 || notBefore != 0;
    }

    /** Returns the frame "attributes". It ends after the header with which every broker refuses it. */
    byte[] attributes() {
        if (time == NOW && key.isEmpty() && headers.isEmpty()) {
            return NO_ATTRIBUTES;
        }
        int count = 0;
        for (long size = 0; count < headers.size() && size <= Abi.EVENT_MAX_PAYLOAD; count++) {
            size += 16L
                    + headers.get(count).name().length()
                    + headers.get(count).value().length();
        }
        return new FrameWriter()
                .number(time)
                .string("key", key)
                .list(
                        headers.subList(0, count),
                        (frame, header) ->
                                frame.string("headers", header.name()).string("headers", header.value()))
                .toBytes();
    }
}
