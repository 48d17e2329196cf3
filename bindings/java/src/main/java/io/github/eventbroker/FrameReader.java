package io.github.eventbroker;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.MemorySegment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** Reads the output of the library in order. eventbroker.h describes the structs and frames. */
final class FrameReader {
    private static final byte[] EMPTY = {};

    private long address;
    private byte[] scratch = EMPTY; // of text; an array for each text would double the memory of a list

    FrameReader(long address) {
        this.address = address;
    }

    /** Returns another reader that begins this many bytes later, for example at the payloads behind the headers. */
    FrameReader after(long bytes) {
        return new FrameReader(address + bytes);
    }

    long address() {
        return address;
    }

    FrameReader skip(long bytes) {
        address += bytes;
        return this;
    }

    long int64() {
        return Libc.MEMORY.get(JAVA_LONG_UNALIGNED, advance(8));
    }

    int int32() {
        return Libc.MEMORY.get(JAVA_INT_UNALIGNED, advance(4));
    }

    /** Reads milliseconds since 1970, and returns null for 0. */
    Instant timeOrNull() {
        long millis = int64();
        return millis == 0 ? null : Instant.ofEpochMilli(millis);
    }

    int[] int32s(long count) {
        return Libc.MEMORY.asSlice(advance(4 * count), 4 * count).toArray(JAVA_INT_UNALIGNED);
    }

    byte[] bytes(long length) {
        byte[] bytes = new byte[Math.toIntExact(length)];
        MemorySegment.copy(Libc.MEMORY, JAVA_BYTE, advance(length), bytes, 0, bytes.length);
        return bytes;
    }

    String text(long length) {
        if (length > scratch.length) {
            scratch = new byte[Math.toIntExact(length)];
        }
        MemorySegment.copy(Libc.MEMORY, JAVA_BYTE, advance(length), scratch, 0, (int) length);
        String text = new String(scratch, 0, (int) length, UTF_8);
        return text.indexOf('\uFFFD') < 0 ? text : Bytes.asString(Arrays.copyOf(scratch, (int) length));
    }

    /** Reads a string of a frame as bytes, or null. */
    byte[] data() {
        long length = int64();
        return length < 0 ? null : new FrameReader(advance((length + 7) & -8)).bytes(length);
    }

    /** Reads a string of a frame, or null. */
    String string() {
        long length = int64();
        return length <= 0 ? (length == 0 ? "" : null) : new FrameReader(advance((length + 7) & -8)).text(length);
    }

    /** Reads an eb_event_order. */
    EventBroker.Order order() {
        return EventBroker.Order.of(int64());
    }

    List<String> strings() {
        return list(this::string);
    }

    /** Reads the "int32s" of a frame. */
    List<Integer> integers() {
        List<Integer> list = list(this::int32);
        skip(list.size() % 2 * 4);
        return list;
    }

    /** Reads a list of a frame. */
    <T> List<T> list(Supplier<T> element) {
        return repeat(int64(), element);
    }

    /** Returns an unmodifiable list with this number of elements. */
    static <T> List<T> repeat(long count, Supplier<T> element) {
        if (count <= 1) {
            return count == 0 ? List.of() : List.of(element.get());
        }
        List<T> list = new ArrayList<>((int) count);
        while (list.size() < count) {
            list.add(element.get());
        }
        return List.copyOf(list);
    }

    private long advance(long bytes) {
        address += bytes;
        return address - bytes;
    }
}
