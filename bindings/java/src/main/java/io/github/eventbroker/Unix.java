package io.github.eventbroker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** What Linux and macOS have in common. */
abstract class Unix implements Platform {
    private static final int RTLD_NOW = 2;

    private static final MemorySegment DLOPEN = Libc.function("dlopen");
    private static final MemorySegment DLSYM = Libc.function("dlsym");
    private static final MemorySegment DLERROR = Libc.function("dlerror");

    private final int local;

    /** Takes the system's value of RTLD_LOCAL. */
    Unix(int local) {
        this.local = local;
    }

    @Override
    public String fileName() {
        return "libeventbroker.so.2";
    }

    @Override
    public long load(Path file, String advice) throws Throwable {
        Libc.call(DLERROR, 0, 0, 0); // the first call may run code of the JVM that clears the error
        long library = dlopen(file.toString(), 0);
        if (library == 0) {
            long reason = Libc.call(DLERROR, 0, 0, 0);
            throw Platform.failure(reason == 0 ? "unknown error" : Libc.MEMORY.getString(reason), advice);
        }
        return library;
    }

    @Override
    public long unpack(Supplier<InputStream> packed) throws Throwable {
        String advice = "set -Djava.io.tmpdir to a folder that is writable and allows programs";
        try {
            Path file = Files.createTempFile("libeventbroker.", ".so"); // Darwin.findLoaded looks for this prefix
            try {
                Platform.copy(packed, file);
                return load(file.toAbsolutePath(), advice);
            } finally {
                Files.delete(file); // it stays mapped
            }
        } catch (IOException e) {
            throw Platform.failure(e.toString(), advice);
        }
    }

    @Override
    public long find(long library, String function) throws Throwable {
        return Libc.withText(function, UTF_8, name -> Libc.call(DLSYM, library, name, 0));
    }

    /** The URI has the exact bytes of the path, but toString depends on the locale. */
    @Override
    public byte[] encode(Path path) {
        String escaped = path.toUri().getRawPath().replace("+", "%2B");
        return URLDecoder.decode(escaped, ISO_8859_1).getBytes(ISO_8859_1);
    }

    final long dlopen(String file, int flags) throws Throwable {
        return Libc.withText(file, UTF_8, name -> Libc.call(DLOPEN, name, RTLD_NOW | local | flags, 0));
    }
}
