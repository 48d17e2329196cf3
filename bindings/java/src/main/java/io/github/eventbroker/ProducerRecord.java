package io.github.eventbroker;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A record for {@link EventBroker#sendMany}, for example {@code new ProducerRecord("a book").key("customer-7")}. The
 * setters mean the same as in {@link SendOptions}. {@code sendMany} validates the values, so that its error can
 * name the record.
 */
public final class ProducerRecord {
    private final String payload;
    private final SendOptions options = new SendOptions(); // without the times, which sendMany validates
    private Instant time;
    private Duration delay;
    private Instant notBefore;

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
        options.key(key);
        return this;
    }

    /** Adds a header. Several headers may have the same name. */
    public ProducerRecord header(String name, String value) {
        options.addHeader(name, value);
        return this;
    }

    /** Sets the partition, instead of choosing it by the key. */
    public ProducerRecord partition(int partition) {
        options.partition(partition);
        return this;
    }

    /** Sets the time of the record. The default, null, means the time of the call of {@code sendMany}. */
    public ProducerRecord time(Instant time) {
        this.time = time;
        return this;
    }

    /** Sets the id. Null and "" mean that the record has none. */
    public ProducerRecord id(String id) {
        options.id(id);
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
        options.latest(latest);
        return this;
    }

    @Override
    public String toString() {
        return "ProducerRecord[key=" + Bytes.shorten(options.key) + ", payload=" + Bytes.shorten(payload) + "]";
    }

    boolean hasId() {
        return options.hasId();
    }

    /** Returns an unmodifiable copy. It ends with a record that exceeds a limit, because the library refuses it. */
    static List<ProducerRecord> batchOf(List<ProducerRecord> records, int maxPayload) {
        List<ProducerRecord> batch = Check.batch("records", records, Abi.EVENT_MAX_BATCH);
        long total = 0;
        for (int i = 0; i < batch.size(); i++) {
            ProducerRecord record = batch.get(i);
            long size = Bytes.leastSize(record.payload) + record.options.leastSize();
            total += size;
            if (size > maxPayload || total > Abi.EVENT_MAX_BATCH_BYTES) {
                return batch.subList(0, i + 1);
            }
        }
        return batch;
    }

    /** Writes an array of eb_event_producer_record. */
    static long write(Call c, List<ProducerRecord> batch) throws Throwable {
        long[] words = new long[3 * batch.size()];
        for (int i = 0; i < batch.size(); i++) {
            ProducerRecord record = batch.get(i);
            try {
                words[3 * i] = c.copy("payload", record.payload);
                words[3 * i + 1] = c.copiedLength();
                words[3 * i + 2] = record.writeOptions(c);
            } catch (IllegalArgumentException e) {
                String[] parts = e.getMessage().split(": ", 3); // as Check.invalid has joined them
                throw Check.invalid("records", parts[1] + " of record " + i + ": " + parts[2]);
            }
        }
        return c.words(words);
    }

    private long writeOptions(Call c) throws Throwable {
        return options.write(
                c,
                time == null ? SendOptions.NO_TIME : Check.millis("time", time),
                delay == null ? 0 : Check.delayMillis("delay", delay),
                notBefore == null ? 0 : Check.notBeforeMillis(notBefore));
    }
}
