package io.github.eventbroker;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds and loads libeventbroker. */
final class Library {
    private static final String SONAME = "libeventbroker.so.1";
    private static final long LIBRARY = load();

    private Library() {}

    /** Returns a function of the library, for {@link Libc#call}. */
    static MemorySegment function(String name) {
        try {
            return function(LIBRARY, name);
        } catch (Throwable e) {
            throw BrokerException.unchecked(e);
        }
    }

    private static MemorySegment function(long library, String name) throws Throwable {
        long address = Libc.dlsym(library, name);
        if (address == 0) {
            throw failure("the file has no function " + name + ", so it is another library or an older version");
        }
        return MemorySegment.ofAddress(address);
    }

    private static long load() {
        try {
            long library;
            synchronized (SONAME) { // a string literal is the same object for all class loaders
                library = find();
            }
            long major = Libc.call(function(library, "eb_abi_version"), 0, 0, 0) / 65536;
            if (major != Abi.ABI_MAJOR) {
                throw failure("it has interface version " + major + ", but this jar needs " + Abi.ABI_MAJOR);
            }
            return library;
        } catch (Throwable e) {
            throw BrokerException.unchecked(e);
        }
    }

    /** Prefers a copy that the process has loaded, because a second copy would be a second Go runtime. */
    private static long find() throws Throwable {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw failure("the binding for Java needs Linux");
        }
        if (Libc.dlsym(0, "gnu_get_libc_version") == 0) {
            throw failure("it needs glibc; use, for example, Debian instead of Alpine");
        }
        long loaded = Libc.dlopen(SONAME, Libc.RTLD_NOW | Libc.RTLD_NOLOAD);
        if (loaded != 0) {
            return loaded;
        }
        String named = System.getenv().getOrDefault("EVENTBROKER_LIBRARY", "");
        if (!named.isEmpty()) {
            return open(Path.of(named).toAbsolutePath(), "EVENTBROKER_LIBRARY names this file");
        }
        String platform = "linux-" + System.getProperty("os.arch").replace("amd64", "x86_64");
        try (InputStream packed = Library.class.getResourceAsStream(platform + "/" + SONAME)) {
            return packed != null
                    ? unpack(packed)
                    : open(Path.of(SONAME), "the jar has no library for " + platform + "; set EVENTBROKER_LIBRARY");
        }
    }

    private static long unpack(InputStream packed) throws Throwable {
        String advice = "set -Djava.io.tmpdir to a folder that is writable and allows programs";
        try {
            Path file = Files.createTempFile("libeventbroker", ".so");
            try {
                try (OutputStream out = Files.newOutputStream(file)) {
                    packed.transferTo(out);
                }
                return open(file.toAbsolutePath(), advice);
            } finally {
                Files.delete(file); // it stays mapped
            }
        } catch (IOException e) {
            throw failure(e + " (" + advice + ")");
        }
    }

    private static long open(Path file, String advice) throws Throwable {
        Libc.dlerror(); // the first call may run code of the JVM that clears the error
        long library = Libc.dlopen(file.toString(), Libc.RTLD_NOW);
        if (library == 0) {
            throw failure(Libc.dlerror() + " (" + advice + ")");
        }
        return library;
    }

    private static UnsatisfiedLinkError failure(String reason) {
        return new UnsatisfiedLinkError("cannot load libeventbroker: " + reason);
    }
}
