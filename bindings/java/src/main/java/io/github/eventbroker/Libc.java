package io.github.eventbroker;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** The functions of the C library of Linux that the binding needs. */
final class Libc {
    /** All native memory, so that an address is an offset in this segment. */
    static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    static final int RTLD_NOW = 2;
    static final int RTLD_NOLOAD = 4;

    private static final int EFD_NONBLOCK = 0x800;
    private static final int EFD_CLOEXEC = 0x80000;
    private static final int POLLIN = 1;

    private static final MethodHandle MALLOC = function("malloc", FunctionDescriptor.of(JAVA_LONG, JAVA_LONG));
    private static final MethodHandle FREE = function("free", FunctionDescriptor.ofVoid(JAVA_LONG));
    private static final MethodHandle DLOPEN = function("dlopen", FunctionDescriptor.of(JAVA_LONG, ADDRESS, JAVA_INT));
    private static final MethodHandle DLSYM = function("dlsym", FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, ADDRESS));
    private static final MethodHandle DLERROR = function("dlerror", FunctionDescriptor.of(JAVA_LONG));
    private static final MethodHandle EVENTFD =
            function("eventfd", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle EVENTFD_READ =
            function("eventfd_read", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle POLL =
            function("poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));

    private Libc() {}

    /** Allocates memory. An Arena would also clear it, which takes too long for a buffer of megabytes. */
    static long malloc(long size) throws Throwable {
        long address = (long) MALLOC.invokeExact(size);
        if (address == 0) {
            throw new OutOfMemoryError("cannot allocate " + size + " bytes of native memory");
        }
        return address;
    }

    static void free(long address) throws Throwable {
        FREE.invokeExact(address);
    }

    static long dlopen(String file, int flags) throws Throwable {
        try (var arena = Arena.ofConfined()) {
            return (long) DLOPEN.invokeExact(arena.allocateFrom(file), flags);
        }
    }

    static long dlsym(long library, String name) throws Throwable {
        try (var arena = Arena.ofConfined()) {
            return (long) DLSYM.invokeExact(library, arena.allocateFrom(name));
        }
    }

    static String dlerror() throws Throwable {
        long text = (long) DLERROR.invokeExact();
        return text == 0 ? "unknown error" : MEMORY.getString(text);
    }

    /** Returns a new eventfd that does not block. */
    static int eventfd() throws Throwable {
        int descriptor = (int) EVENTFD.invokeExact(0, EFD_NONBLOCK | EFD_CLOEXEC);
        if (descriptor < 0) {
            throw new BrokerException("cannot wait: the process has no file descriptor left");
        }
        return descriptor;
    }

    static int close(int descriptor) throws Throwable {
        return (int) CLOSE.invokeExact(descriptor);
    }

    /** Waits until the eventfd is readable or a signal arrives, and empties the eventfd. Returns false after the timeout. */
    static boolean await(int eventfd, int millis) throws Throwable {
        try (var arena = Arena.ofConfined()) {
            int ready = (int) POLL.invokeExact(arena.allocateFrom(JAVA_INT, eventfd, POLLIN), 1L, millis);
            int _ = (int) EVENTFD_READ.invokeExact(eventfd, arena.allocate(JAVA_LONG));
            return ready != 0;
        }
    }

    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(), descriptor);
    }
}
