package io.github.eventbroker;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * What differs between Linux, macOS and Windows. A library is the system's handle, and is never unloaded.
 *
 * <p>SymbolLookup.libraryLookup cannot load the library: it finds no loaded copy, drops the reason for a failure, and
 * on Windows fails for letters outside the system's code page.
 */
interface Platform {
    /** Returns the platform of this JVM, or throws if the binding cannot run on it. */
    static Platform current() {
        return of(System.getProperty("os.name"), processor());
    }

    static Platform of(String system, String processor) {
        if (system.equals("Linux") && (processor.contains("64") || processor.equals("s390x"))) {
            return new Linux();
        }
        if (system.equals("Mac OS X")) {
            return new Darwin();
        }
        if (system.startsWith("Windows") && processor.equals("x86_64")) {
            return new Windows();
        }
        throw failure("it needs a JDK for 64-bit Linux, macOS, or Windows on x86-64, but this JDK is for " + system
                + " on " + processor);
    }

    static String processor() {
        return System.getProperty("os.arch").replace("amd64", "x86_64");
    }

    static UnsatisfiedLinkError failure(String reason) {
        return new UnsatisfiedLinkError("cannot load libeventbroker: " + reason);
    }

    static UnsatisfiedLinkError failure(String reason, String advice) {
        return failure(reason + " (" + advice + ")");
    }

    /** Writes into the file, which keeps its permissions. Files.copy would make a new one. */
    static void copy(Supplier<InputStream> packed, Path file) throws IOException {
        try (InputStream in = packed.get();
                OutputStream out = Files.newOutputStream(file)) {
            in.transferTo(out);
        }
    }

    /** Returns the system's name in the folders of the jar. */
    String name();

    /** Returns the name of the library's file. */
    String fileName();

    /** Returns the copy of the library that the process has loaded, or 0. */
    long findLoaded() throws Throwable;

    /** Loads a file, or searches for a name without a folder. A failure has the system's reason and the advice. */
    long load(Path file, String advice) throws Throwable;

    /** Streams the library into a file that other users cannot change, and loads it. The heap may be smaller. */
    long unpack(Supplier<InputStream> packed) throws Throwable;

    /** Returns the address of a function, or 0. */
    long find(long library, String function) throws Throwable;

    /** Returns the absolute path as the library expects it. */
    byte[] encode(Path path);
}
