package io.github.eventbroker;

import java.time.Instant;
import java.util.List;

/**
 * The data that {@link EventBroker#send} adds to a record.
 *
 * @param time null if the record was added with {@code publish}
 * @param key null if the record has no key
 * @param headers in the order in which they were added
 * @param id null if the record has no id; see {@link SendOptions#id}
 */
public record Attributes(Instant time, String key, List<Header> headers, String id) {
    static final Attributes NONE = new Attributes(null, null, List.of(), null);

    /** Data beside the payload, for example the ID of a trace. */
    public record Header(String name, String value) {
        /** Refuses null. */
        public Header {
            if (name == null || value == null) {
                throw Check.invalid("headers", (name == null ? "a name" : "a value") + " is null");
            }
        }

        @Override
        public final String toString() {
            return "Header[name=" + name + ", value=" + Bytes.shorten(value) + "]";
        }
    }

    /** Copies the list. */
    public Attributes {
        headers = Check.list("headers", headers);
    }

    /** Returns the value of the first header with this name, or null. */
    public String header(String name) {
        Check.notNull("name", name);
        return headers.stream()
                .filter(header -> header.name.equals(name))
                .map(Header::value)
                .findFirst()
                .orElse(null);
    }

    @Override
    public final String toString() {
        return "Attributes[time=" + time + ", key=" + Bytes.shorten(key) + ", headers=" + headers + ", id=" + id + "]";
    }

    /** Reads the frame "attributes". Only its length tells whether it ends with an id. */
    static Attributes read(FrameReader in, int length) {
        if (length == 0) {
            return NONE;
        }
        long end = in.address() + length;
        Instant time = Instant.ofEpochMilli(in.int64());
        String key = in.string();
        List<Header> headers = in.list(() -> new Header(in.string(), in.string()));
        String id = in.address() < end ? in.string() : null;
        return new Attributes(time, key.isEmpty() ? null : key, headers, id);
    }
}
