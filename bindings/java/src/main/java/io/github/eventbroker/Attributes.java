package io.github.eventbroker;

import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * The data that {@link EventBroker#send} adds to a record. The {@link #id} is no component, so {@code equals} ignores
 * it.
 *
 * @param time null if the record was added with {@code publish}
 * @param key null if the record has no key
 * @param headers in the order in which they were added
 */
public record Attributes(Instant time, String key, List<Header> headers) {
    static final Attributes NONE = new Attributes(null, null, List.of());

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

    /** An unmodifiable list that also carries the id, because a new component would break record patterns. */
    private static final class HeadersWithId extends AbstractList<Header> implements RandomAccess {
        private final List<Header> headers;
        private final String id;

        HeadersWithId(List<Header> headers, String id) {
            this.headers = headers;
            this.id = id;
        }

        @Override
        public Header get(int index) {
            return headers.get(index);
        }

        @Override
        public int size() {
            return headers.size();
        }
    }

    /** Copies the list. With the {@link #headers} of other attributes, the new attributes also have their id. */
    public Attributes {
        headers = headers instanceof HeadersWithId ? headers : Check.list("headers", headers);
    }

    /** Returns the id that the record was sent with, or null; see {@link SendOptions#id}. */
    public String id() {
        return headers instanceof HeadersWithId list ? list.id : null;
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
        return "Attributes[time=" + time + ", key=" + Bytes.shorten(key) + ", headers=" + headers
                + (id() == null ? "" : ", id=" + id()) + "]";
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
        if (in.address() < end) {
            headers = new HeadersWithId(headers, in.string());
        }
        return new Attributes(time, key.isEmpty() ? null : key, headers);
    }
}
