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
    private String id = "";
    private boolean latest;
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
     * Delays the record by at most 3,650 days. Until it is due and a worker asks for records, later records overtake
     * it, even with the same key.
     *
     * <p>{@code send} returns the offset {@link EventBroker#DELAYED}, or throws {@link FullException} if the partition
     * has {@code capacityPerPartition} delayed records. The default, zero, means no delay.
     */
    public SendOptions delay(Duration delay) {
        this.delay = Check.delayMillis("delay", delay);
        return this;
    }

    /**
     * Delays the record until this time, rounded up to milliseconds. It is an alternative to {@link #delay}, and both
     * together are an invalid argument. The default, {@link Instant#EPOCH}, means no delay.
     */
    public SendOptions notBefore(Instant notBefore) {
        this.notBefore = Check.notBeforeMillis(notBefore);
        return this;
    }

    /**
     * Sets the id, of at most 256 bytes in UTF-8. While the topic remembers it, another send with this id publishes
     * nothing; so you can repeat a send whose outcome is unknown. A topic remembers an id while it keeps the record,
     * and for its {@linkplain EventBroker#setIdWindow id window}. Null and "" mean that the record has none.
     */
    public SendOptions id(String id) {
        this.id = id == null ? "" : id;
        return this;
    }

    /**
     * Makes the record replace the delayed record with its {@link #id}. The record is never a duplicate: if the old
     * record is published already, both are handled. So a repeated call sends the record again. A call with this option
     * never waits for room. The default is false.
     */
    public SendOptions latest(boolean latest) {
        this.latest = latest;
        return this;
    }

    boolean hasId() {
        return !id.isEmpty();
    }

    /** Returns whether only the frame "record" can carry these options. The frame "attributes" costs less. */
    boolean needsRecord() {
        return hasId() || latest;
    }

    /** Returns the frame "record". */
    byte[] record(String payload) {
        return writeAttributes(new FrameWriter().number(partition).string("payload", payload))
                .string("id", id)
                .number(delay)
                .number(notBefore)
                .number(latest ? Abi.EVENT_LATEST : 0)
                .toBytes();
    }

    /** Returns the frame "attributes". */
    byte[] attributes() {
        if (time == NOW && key.isEmpty() && headers.isEmpty()) {
            return NO_ATTRIBUTES;
        }
        return writeAttributes(new FrameWriter()).toBytes();
    }

    /** Leaves out the headers after the one with which every broker refuses the record. */
    private FrameWriter writeAttributes(FrameWriter out) {
        int count = 0;
        for (long size = 0; count < headers.size() && size <= Abi.EVENT_MAX_PAYLOAD; count++) {
            size += 16L
                    + headers.get(count).name().length()
                    + headers.get(count).value().length();
        }
        return out.number(time)
                .string("key", key)
                .list(
                        headers.subList(0, count),
                        (frame, header) ->
                                frame.string("headers", header.name()).string("headers", header.value()));
    }
}
