package io.github.eventbroker;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A call of libeventbroker, with native memory for its arguments and its output. {@code eb_event_topics(broker, buf,
 * cap)} becomes:
 *
 * <pre>Call.run(broker, c -> { c.eventTopics(); return c.read().strings(); })</pre>
 *
 * The generated methods pass the handle, copy strings, repeat the call if the output needs more room, and throw for a
 * status. Other pointers are addresses, which are valid until the body returns.
 */
final class Call extends Abi {
    interface Body<T> {
        T apply(Call c) throws Throwable;
    }

    private static final MemorySegment LAST_CAUSE = Library.function("eb_last_cause");
    private static final MemorySegment LAST_ERROR = Library.function("eb_last_error");
    private static final MemorySegment NEEDED = Library.function("eb_needed");

    private static final long CONNECTED = 1L << 62; // EB_CONNECTED: the broker is in a cluster or a file
    private static final long FILE = 1L << 61; // EB_FILE
    private static final int OUTPUT_SIZE = 72 * 1024; // enough for errors, batches, and polls with the default limits
    private static final int BLOCK_SIZE = OUTPUT_SIZE + 16 * 1024;
    private static final int EXTRA_SIZE = 64 * 1024; // the least, so that a batch needs no malloc for each string

    // Unused calls. They do not belong to threads, because there may be a million virtual threads.
    private static final int SLOTS = 64;
    private static final int SPACING = 16; // gives each slot a cache line
    private static final AtomicReferenceArray<Call> POOL = new AtomicReferenceArray<>(SLOTS * SPACING);

    private final long block; // the output, and then the arguments
    private final List<Long> extraBlocks = new ArrayList<>(); // for larger data; freed after the call
    private long free; // the address of the unused rest of a block
    private long end; // of that block
    private long handle;
    private long output;
    private long outputSize;
    private int items; // the number of items that the output has room for
    private long copiedLength;
    private boolean allowsFull;
    private long log; // address of an eb_log, or 0
    private Throwable cause; // the exception that is logged with the entry, or null

    private Call() throws Throwable {
        block = Libc.malloc(BLOCK_SIZE);
    }

    static boolean isConnected(long handle) {
        return (handle & CONNECTED) != 0;
    }

    private static boolean isFile(long handle) {
        return (handle & FILE) != 0;
    }

    static boolean isCluster(long handle) {
        return isConnected(handle) && !isFile(handle);
    }

    /** Runs the body. The handle is 0 for functions that take none. */
    static <T> T run(long handle, Body<T> body) {
        return isConnected(handle) ? Wait.offCarrier(() -> runHere(handle, body)) : runHere(handle, body);
    }

    /** Runs the body on this thread, even if the thread is virtual. */
    static <T> T runHere(long handle, Body<T> body) {
        int slot = (int) (Thread.currentThread().threadId() % SLOTS) * SPACING;
        try {
            Call call = POOL.getAndSet(slot, null);
            if (call == null) {
                call = new Call();
            }
            try {
                call.handle = handle;
                call.allowsFull = false;
                call.free = call.block + OUTPUT_SIZE;
                call.end = call.block + BLOCK_SIZE;
                call.reserve(1, OUTPUT_SIZE);
                return body.apply(call);
            } finally {
                call.release(slot);
            }
        } catch (RuntimeException | Error e) {
            throw e; // calls nothing: a JVM for Windows can crash if it links a class at the end of the stack
        } catch (Throwable e) {
            throw BrokerException.unchecked(e);
        }
    }

    private void release(int slot) throws Throwable {
        if (log != 0 && Libc.MEMORY.get(JAVA_LONG_UNALIGNED, log) != LOG_NONE) {
            Log.entry(log, cause);
        }
        log = 0;
        cause = null;
        while (!extraBlocks.isEmpty()) {
            Libc.free(extraBlocks.removeLast());
        }
        if (!POOL.compareAndSet(slot, null, this)) {
            Libc.free(block);
        }
    }

    /** Returns the address of memory that is aligned to 8. */
    private long allocate(long size) throws Throwable {
        long padded = (size + 7) & -8;
        if (padded > end - free) {
            extraBlocks.add(Libc.malloc(Math.max(padded, EXTRA_SIZE)));
            if (padded >= EXTRA_SIZE) {
                return extraBlocks.getLast();
            }
            free = extraBlocks.getLast();
            end = free + EXTRA_SIZE;
        }
        free += padded;
        return free - padded;
    }

    /**
     * Returns the address of an eb_log. Its entry is logged when the body has ended, with the cause unless that is
     * null.
     */
    long log(Throwable cause) throws Throwable {
        this.cause = cause;
        log = allocate(16 + LOG_SIZE);
        Libc.MEMORY.set(JAVA_LONG_UNALIGNED, log, (long) LOG_NONE); // if the call fails before it reaches the library
        return log;
    }

    /** Copies an array or a struct of 64-bit fields, and returns its address. */
    long words(long... words) throws Throwable {
        long address = allocate(8L * words.length);
        MemorySegment.copy(words, 0, Libc.MEMORY, JAVA_LONG_UNALIGNED, address, words.length);
        return address;
    }

    /** Copies the texts, and returns the address of an array of eb_string, or NULL if there are none. */
    long strings(String argument, List<String> texts) throws Throwable {
        if (texts.isEmpty()) {
            return 0;
        }
        long[] array = new long[2 * texts.size()];
        for (int i = 0; i < array.length; i += 2) {
            array[i] = copy(argument, texts.get(i / 2));
            array[i + 1] = copiedLength;
        }
        return words(array);
    }

    /** Copies a struct of options, with its size in front of the fields, and returns its address. */
    long options(long... fields) throws Throwable {
        long[] struct = new long[1 + fields.length];
        struct[0] = 8L * struct.length;
        System.arraycopy(fields, 0, struct, 1, fields.length);
        return words(struct);
    }

    /** Returns the address of a copy, or NULL for null, which the library refuses unless the text is optional. */
    @Override
    long copy(String argument, String text) throws Throwable {
        return copy(text == null ? null : Bytes.encode(argument, text));
    }

    @Override
    long copy(byte[] bytes) throws Throwable {
        copiedLength = bytes == null ? 0 : bytes.length;
        if (bytes == null) {
            return 0;
        }
        long address = allocate(bytes.length);
        MemorySegment.copy(bytes, 0, Libc.MEMORY, JAVA_BYTE, address, bytes.length);
        return address;
    }

    /** Returns the length of the last copy. */
    @Override
    long copiedLength() {
        return copiedLength;
    }

    @Override
    long handle() {
        return handle;
    }

    /** Returns the address for any result that the library writes. */
    @Override
    long output() {
        return output;
    }

    @Override
    long outputSize() {
        return outputSize;
    }

    /**
     * Makes the output exactly large enough for this many items. If the library asks for more room, it means the room
     * for one item. By default, the whole output is one item.
     */
    void reserve(int items, long itemSize) throws Throwable {
        this.items = items;
        outputSize = items * itemSize;
        output = outputSize <= OUTPUT_SIZE ? block : allocate(outputSize);
    }

    /** Makes the status FULL a result, because an exception takes longer than the call. */
    Call allowFull() {
        allowsFull = true;
        return this;
    }

    /** Returns a reader at the beginning of the output. */
    FrameReader read() {
        return new FrameReader(output);
    }

    /** Enlarges the output if the library asks for that. The size belongs to the system's thread, as in check. */
    @Override
    boolean needsLargerOutput(long result) throws Throwable {
        if (result != BUFFER_TOO_SMALL) {
            return false;
        }
        long needed = Libc.call(NEEDED, 0, 0, 0);
        reserve(items, items == 1 ? needed + needed / 4 : needed); // a list may grow before the next call
        return true;
    }

    /**
     * Returns a result, and throws for a status. The cause and the message belong to the system's thread. Nothing may
     * block before they are read, because a virtual thread could continue on another carrier.
     */
    @Override
    long check(long result) throws Throwable {
        if (result >= -1 || result == FULL && allowsFull) {
            return result;
        }
        long length = Libc.call(LAST_ERROR, block, OUTPUT_SIZE, 0);
        long why = Libc.call(LAST_CAUSE, 0, 0, 0);
        throw BrokerException.of((int) result, why, new String(new FrameReader(block).bytes(length), UTF_8));
    }
}
