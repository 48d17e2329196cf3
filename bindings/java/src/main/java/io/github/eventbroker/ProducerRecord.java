package io.github.eventbroker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A record for {@link EventBroker#sendMany}, for example {@code new ProducerRecord("a book").key("customer-7")}. The
 * setters mean the same as in {@link SendOptions}. {@code sendMany} validates the values, so that its error can
 * name the record.
 */
public final class ProducerRecord {
    /**
     * The arguments {@code records} and {@code count} of eb_event_send_many, or of eb_event_send_records if the frame
     * is extended. An extended frame has four more fields in each record, so it costs more.
     */
    record Frame(byte[] bytes, int count, boolean isExtended) {
        /** At most this many bytes of a record in the frame do not count for the option maxPayload. */
        private static final int UNCOUNTED = 16 + 7 + Abi.EVENT_MIN_ATTRIBUTES + 32;

        static Frame of(List<ProducerRecord> records, int maxPayload) {
            List<ProducerRecord> batch = Check.batch("records", records, Abi.EVENT_MAX_BATCH);
            boolean isExtended = false;
            for (ProducerRecord record : batch) {
                isExtended |= record.needsExtension();
            }
            var frame = new FrameWriter();
            int count = 0;
            for (ProducerRecord record : batch) {
                long limit = (long) frame.size() + maxPayload + UNCOUNTED;
                try {
                    record.write(frame);
                    if (isExtended) {
                        record.writeExtension(frame);
                    }
                } catch (IllegalArgumentException e) {
                    String[] parts = e.getMessage().split(": ", 3); // as Check.invalid has joined them
                    throw Check.invalid("records", parts[1] + " of record " + count + ": " + parts[2]);
                }
                count++;
                if (frame.size() > limit) {
                    break; // the library refuses the batch, so it needs no copy of the rest
                }
            }
            return new Frame(frame.toBytes(), count, isExtended);
        }
    }

    private final String payload;
    private String key = "";
    private List<String> headers = List.of(); // names and values in turns
    private Integer partition;
    private Instant time;
    private String id = "";
    private Duration delay;
    private Instant notBefore;
    private boolean latest;

    /** Creates a record without a key and headers. */
    public ProducerRecord(String payload) {
        this.payload = payload;
    }

    /** Creates a record whose payload is bytes; see {@link Bytes}. */
    public static ProducerRecord ofBytes(byte[] payload) {
        return new ProducerRecord(Bytes.payload(payload));
    }

    /** Sets the key. Null and "" mean that the record has none. */
    public ProducerRecord key(String key) {
        this.key = key == null ? "" : key;
        return this;
    }

    /** Adds a header. Several headers may have the same name. */
    public ProducerRecord header(String name, String value) {
        if (headers.isEmpty()) {
            headers = new ArrayList<>();
        }
        headers.add(name);
        headers.add(value);
        return this;
    }

    /** Sets the partition, instead of choosing it by the key. */
    public ProducerRecord partition(int partition) {
        this.partition = partition;
        return this;
    }

    /** Sets the time of the record. The default, null, means the time of the call of {@code sendMany}. */
    public ProducerRecord time(Instant time) {
        this.time = time;
        return this;
    }

    /** Sets the id. Null and "" mean that the record has none. */
    public ProducerRecord id(String id) {
        this.id = id == null ? "" : id;
        return this;
    }

    /** Delays the record. Zero and the default, null, mean no delay. */
    public ProducerRecord delay(Duration delay) {
        this.delay = delay;
        return this;
    }

    /** Delays the record until this time. The default, null, means no delay. */
    public ProducerRecord notBefore(Instant notBefore) {
        this.notBefore = notBefore;
        return this;
    }

    /**
     * Makes the record replace the delayed record with its id, and never be a duplicate. A batch with such a record
     * never waits for room. The default is false.
     */
    public ProducerRecord latest(boolean latest) {
        this.latest = latest;
        return this;
    }

    @Override
    public String toString() {
        return "ProducerRecord[key=" + Bytes.shorten(key) + ", payload=" + Bytes.shorten(payload) + "]";
    }

    private void write(FrameWriter frame) {
        if (partition != null && partition < 0) { // the library would take -1 for any partition
            throw Check.invalid("partition", partition + " is negative");
        }
        frame.number(partition == null ? -1 : partition)
                .string("payload", payload)
                .number(time == null ? Long.MIN_VALUE : Check.millis("time", time))
                .string("key", key);
        int count = 0; // ends after the header with which every broker refuses the record
        for (long size = 0; count < headers.size() && size <= Abi.EVENT_MAX_PAYLOAD; count += 2) {
            size += 16L + length(headers.get(count)) + length(headers.get(count + 1));
        }
        frame.number(count / 2);
        for (int i = 0; i < count; i++) {
            frame.string("headers", headers.get(i));
        }
    }

    private boolean needsExtension() {
        return !id.isEmpty() || delay != null || notBefore != null || latest;
    }

    private void writeExtension(FrameWriter frame) {
        frame.string("id", id)
                .number(delay == null ? 0 : Check.delayMillis("delay", delay))
                .number(notBefore == null ? 0 : Check.notBeforeMillis(notBefore))
                .number(latest ? Abi.EVENT_LATEST : 0);
    }

    private static int length(String text) {
        return text == null ? 0 : text.length();
    }
}
