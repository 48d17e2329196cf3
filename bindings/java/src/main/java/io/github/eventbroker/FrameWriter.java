package io.github.eventbroker;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/** Writes a frame for the library, in the format that eventbroker.h describes. */
final class FrameWriter {
    private ByteBuffer buffer = allocate(128);

    FrameWriter number(long number) {
        room(8).putLong(number);
        return this;
    }

    /** Writes bytes without a length and without padding. */
    FrameWriter raw(byte[] bytes) {
        room(bytes.length).put(bytes);
        return this;
    }

    /** Writes bytes, or null, as a string. */
    FrameWriter data(byte[] bytes) {
        return bytes == null ? number(-1) : number(bytes.length).raw(bytes).pad();
    }

    /** Writes a string, or null. The argument is its name in errors. */
    FrameWriter string(String argument, String text) {
        return data(text == null ? null : Bytes.encode(argument, text));
    }

    FrameWriter strings(String argument, List<String> texts) {
        return list(texts, (frame, text) -> frame.string(argument, text));
    }

    FrameWriter integers(List<Integer> numbers) {
        return list(numbers, (frame, number) -> frame.room(4).putInt(number)).pad();
    }

    <T> FrameWriter list(List<T> list, BiConsumer<FrameWriter, T> write) {
        number(list.size());
        list.forEach(element -> write.accept(this, element));
        return this;
    }

    byte[] toBytes() {
        return Arrays.copyOf(buffer.array(), buffer.position());
    }

    private FrameWriter pad() {
        return raw(new byte[-buffer.position() & 7]);
    }

    private ByteBuffer room(int bytes) {
        if (buffer.remaining() < bytes) {
            buffer = allocate(Math.clamp(2L * buffer.position() + bytes, 0, Integer.MAX_VALUE))
                    .put(buffer.flip());
        }
        return buffer;
    }

    private static ByteBuffer allocate(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }
}
