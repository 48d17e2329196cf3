package io.github.eventbroker;

import java.util.List;

/**
 * A record from {@link Consumer#next}, or a dead letter.
 *
 * @param attempt 1 plus the number of failed attempts
 * @param delivery the number of this delivery; the broker never uses it again
 * @param attributes the key, the headers, the time and the id
 */
public record ConsumerRecord(
        String topic, int partition, long offset, String payload, int attempt, long delivery, Attributes attributes)
        implements Bytes.Payload {
    static final int HEADER_SIZE = 32;

    @Override
    public final String toString() {
        return "ConsumerRecord[topic=" + topic + ", partition=" + partition + ", offset=" + offset + ", payload="
                + Bytes.shorten(payload) + ", attempt=" + attempt + ", delivery=" + delivery + ", attributes="
                + attributes + "]";
    }

    /** Reads eb_event_consumer_record. */
    static List<ConsumerRecord> read(String topic, long count, Call c) {
        FrameReader headers = c.read();
        FrameReader texts = headers.after(HEADER_SIZE * count);
        return FrameReader.repeat(count, () -> read(topic, headers, texts));
    }

    static ConsumerRecord read(String topic, FrameReader headers, FrameReader texts) {
        long offset = headers.int64();
        long delivery = headers.int64();
        int partition = headers.int32();
        int attempt = headers.int32();
        String payload = texts.text(headers.int32());
        Attributes attributes = Attributes.read(texts, headers.int32());
        return new ConsumerRecord(topic, partition, offset, payload, attempt, delivery, attributes);
    }
}
