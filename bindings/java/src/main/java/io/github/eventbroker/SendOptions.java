package io.github.eventbroker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Options of {@link EventBroker#send}, for example {@code new SendOptions().key("customer-7")}. */
public final class SendOptions {
    static final long NO_TIME = -1;
    private static final long STRUCT_SIZE = 14 * 8;
    private static final int HEADER_COST = 16; // the bytes of a header that count for maxPayload, beside its texts

    String key = "";
    private String id = "";
    private List<String> headers = List.of(); // names and values in turns
    private Integer partition; // null if it is not set
    private long time = NO_TIME;
    private long delay;
    private long notBefore;
    private boolean latest;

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
        var header = new Attributes.Header(name, value);
        addHeader(header.name(), header.value());
        return this;
    }

    /** Sets the partition, instead of choosing it by the key. */
    public SendOptions partition(int partition) {
        this.partition = partition;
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
     * Delays the record by at most 3,650 days. Until it is due, later records overtake it, even with the same key.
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

    void addHeader(String name, String value) {
        if (headers.isEmpty()) {
            headers = new ArrayList<>();
        }
        headers.add(name);
        headers.add(value);
    }

    /** Returns a lower bound of the bytes that the options count for {@link BrokerOptions#maxPayload}. */
    long leastSize() {
        long size = (long) key.length() + id.length();
        for (int i = 0; i < headers.size(); i += 2) {
            size += leastSizeOfHeader(i);
        }
        return size;
    }

    /** Writes eb_event_send_options, or returns NULL for the defaults. */
    long write(Call c) throws Throwable {
        return write(c, time, delay, notBefore);
    }

    /** Does the same as write, with other times. */
    long write(Call c, long time, long delay, long notBefore) throws Throwable {
        boolean hasAttributes = !key.isEmpty() || !headers.isEmpty() || time != NO_TIME || hasId();
        boolean isDelayed = delay != 0 || notBefore != 0;
        if (!hasAttributes && !isDelayed && partition == null && !latest) {
            return 0;
        }
        List<String> sent = headersToSend();
        return c.words(
                STRUCT_SIZE,
                key.isEmpty() ? 0 : c.copy("key", key),
                key.isEmpty() ? 0 : c.copiedLength(),
                id.isEmpty() ? 0 : c.copy("id", id),
                id.isEmpty() ? 0 : c.copiedLength(),
                c.strings("headers", sent), // an eb_event_header has the layout of two eb_string
                sent.size() / 2,
                partition == null ? 0 : 1,
                partition == null ? 0 : partition,
                time == NO_TIME ? 0 : 1,
                time == NO_TIME ? 0 : time,
                delay,
                notBefore,
                latest ? 1 : 0);
    }

    /** Leaves out the headers after the one with which every broker refuses the record. */
    private List<String> headersToSend() {
        int end = 0;
        for (long size = 0; end < headers.size() && size <= Abi.EVENT_MAX_PAYLOAD; end += 2) {
            size += leastSizeOfHeader(end);
        }
        return end == headers.size() ? headers : headers.subList(0, end);
    }

    private long leastSizeOfHeader(int index) {
        return HEADER_COST + Bytes.leastSize(headers.get(index)) + Bytes.leastSize(headers.get(index + 1));
    }
}
