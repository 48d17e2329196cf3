package io.github.eventbroker;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Collections;

/** Calls functions of C, and has the functions of the C library of Linux that the binding needs. */
final class Libc {
    /** All native memory, so that an address is an offset in this segment. */
    static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    static final int RTLD_NOW = 2;
    static final int RTLD_NOLOAD = 4;

    private static final int EFD_NONBLOCK = 0x800;
    private static final int EFD_CLOEXEC = 0x80000;
    private static final int POLLIN = 1;

    // Never add Linker.Option.critical: a call that waits would then stop the whole JVM at the next garbage collection.
    private static final MethodHandle CALL = Linker.nativeLinker()
            .downcallHandle(FunctionDescriptor.of(
                    JAVA_LONG, Collections.nCopies(12, JAVA_LONG).toArray(new MemoryLayout[0])));

    private static final MemorySegment MALLOC = function("malloc");
    private static final MemorySegment FREE = function("free");
    private static final MemorySegment DLOPEN = function("dlopen");
    private static final MemorySegment DLSYM = function("dlsym");
    private static final MemorySegment DLERROR = function("dlerror");
    private static final MemorySegment EVENTFD = function("eventfd");
    private static final MemorySegment EVENTFD_READ = function("eventfd_read");
    private static final MemorySegment CLOSE = function("close");
    private static final MemorySegment POLL = function("poll");

    private Libc() {}

    /**
     * Calls a function whose parameters and result are integers or pointers. Fill up the arguments with 0, and cast a
     * result of type int. All functions share this signature, because the JVM needs about 15 ms to link each signature.
     * On 64-bit Linux that is safe: each argument has a register or a word on the stack, which the caller removes.
     */
    static long call(
            MemorySegment function,
            long a,
            long b,
            long c,
            long d,
            long e,
            long f,
            long g,
            long h,
            long i,
            long j,
            long k,
            long l)
            throws Throwable {
        return (long) CALL.invokeExact(function, a, b, c, d, e, f, g, h, i, j, k, l);
    }

    /** Calls a function with at most three parameters. */
    static long call(MemorySegment function, long a, long b, long c) throws Throwable {
        return call(function, a, b, c, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    }

    /** Allocates memory. An Arena would also clear it, which takes too long for a buffer of megabytes. */
    static long malloc(long size) throws Throwable {
        long address = call(MALLOC, size, 0, 0);
        if (address == 0) {
            throw new OutOfMemoryError("cannot allocate " + size + " bytes of native memory");
        }
        return address;
    }

    static void free(long address) throws Throwable {
        call(FREE, address, 0, 0);
    }

    static long dlopen(String file, int flags) throws Throwable {
        long text = copy(file);
        try {
            return call(DLOPEN, text, flags, 0);
        } finally {
            free(text);
        }
    }

    static long dlsym(long library, String name) throws Throwable {
        long text = copy(name);
        try {
            return call(DLSYM, library, text, 0);
        } finally {
            free(text);
        }
    }

    static String dlerror() throws Throwable {
        long text = call(DLERROR, 0, 0, 0);
        return text == 0 ? "unknown error" : MEMORY.getString(text);
    }

    /** Returns a new eventfd that does not block. */
    static int eventfd() throws Throwable {
        int descriptor = (int) call(EVENTFD, 0, EFD_NONBLOCK | EFD_CLOEXEC, 0);
        if (descriptor < 0) {
            throw new BrokerException("cannot wait: the process has no file descriptor left");
        }
        return descriptor;
    }

    static int close(int descriptor) throws Throwable {
        return (int) call(CLOSE, descriptor, 0, 0);
    }

    /**
     * Waits until the eventfd is readable or a signal arrives, and empties the eventfd. Returns false after the
     * timeout. It overwrites 8 bytes at the address scratch.
     */
    static boolean await(int eventfd, int millis, long scratch) throws Throwable {
        MEMORY.set(JAVA_INT_UNALIGNED, scratch, eventfd); // a struct pollfd
        MEMORY.set(JAVA_INT_UNALIGNED, scratch + 4, POLLIN);
        int ready = (int) call(POLL, scratch, 1, millis);
        call(EVENTFD_READ, eventfd, scratch, 0);
        return ready != 0;
    }

    /** Returns a C string, which the caller frees. */
    private static long copy(String text) throws Throwable {
        byte[] bytes = text.concat("\0").getBytes(UTF_8);
        long address = malloc(bytes.length);
        MemorySegment.copy(bytes, 0, MEMORY, JAVA_BYTE, address, bytes.length);
        return address;
    }

    private static MemorySegment function(String name) {
        return Linker.nativeLinker().defaultLookup().find(name).orElseThrow();
    }
}
