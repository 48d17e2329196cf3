package io.github.eventbroker;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/** Windows on x86-64. */
final class Windows implements Platform {
    private static final int MAX_PATH = 260;
    private static final int SEM_FAILCRITICALERRORS = 1;
    private static final int SYSTEM_MESSAGE = 0x1000 | 0x200; // FORMAT_MESSAGE_FROM_SYSTEM and _IGNORE_INSERTS
    private static final int MAX_MESSAGE = 1024; // characters
    private static final int CHUNK = 64 * 1024; // bytes

    private static final SymbolLookup KERNEL = SymbolLookup.libraryLookup("kernel32.dll", Arena.global());
    private static final MemorySegment GET_PROC_ADDRESS = function("GetProcAddress");

    @Override
    public String name() {
        return "windows";
    }

    @Override
    public String fileName() {
        return "eventbroker-2.dll";
    }

    @Override
    public long findLoaded() throws Throwable {
        return Libc.withText(fileName(), UTF_16LE, name -> Libc.call(function("GetModuleHandleW"), name, 0, 0));
    }

    @Override
    public long load(Path file, String advice) throws Throwable {
        // The JVM may overwrite the thread's last error, so this call needs a handle that saves it.
        StructLayout layout = Linker.Option.captureStateLayout();
        MethodHandle loadLibrary = Linker.nativeLinker()
                .downcallHandle(
                        function("LoadLibraryW"),
                        FunctionDescriptor.of(JAVA_LONG, JAVA_LONG),
                        Linker.Option.captureCallState("GetLastError"));
        MemorySegment setErrorMode = function("SetThreadErrorMode");
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(layout);
            MemorySegment name = arena.allocateFrom(withoutLimit(file), UTF_16LE);
            MemorySegment mode = arena.allocate(JAVA_INT);
            Libc.call(setErrorMode, SEM_FAILCRITICALERRORS, mode.address(), 0); // a damaged file opens no dialog
            long library = (long) loadLibrary.invokeExact(state, name.address());
            Libc.call(setErrorMode, mode.get(JAVA_INT, 0), 0, 0);
            if (library == 0) {
                int error = state.get(JAVA_INT, layout.byteOffset(PathElement.groupElement("GetLastError")));
                throw Platform.failure(file + ": error " + error + ": " + describe(error, arena), advice);
            }
            return library;
        }
    }

    /**
     * Keeps one copy for each version, because Windows cannot delete a loaded DLL. The copy is in the user's own
     * folder, because the temporary folder may be open to other users.
     */
    @Override
    public long unpack(Supplier<InputStream> packed) throws Throwable {
        String advice = "set LOCALAPPDATA to a folder of this user that is writable and allows programs";
        String home = System.getenv("LOCALAPPDATA");
        if (home == null || home.isEmpty()) {
            throw Platform.failure("there is no folder for a copy", advice);
        }
        Path folder = Path.of(home, "eventbroker", checksum(packed));
        Path file = folder.resolve(fileName()).toAbsolutePath();
        try (var lock = FileChannel.open(Files.createDirectories(folder).resolve("lock"), CREATE, WRITE)) {
            while (lock.tryLock() == null) { // lock() would fail if the thread is interrupted
                LockSupport.parkNanos(10_000_000);
            }
            if (!Files.exists(file) || !isCopy(packed, file)) {
                Platform.copy(packed, file);
            }
        } catch (IOException e) {
            throw Platform.failure(e.toString(), advice);
        }
        return load(file, advice);
    }

    @Override
    public long find(long library, String function) throws Throwable {
        return Libc.withText(function, UTF_8, name -> Libc.call(GET_PROC_ADDRESS, library, name, 0));
    }

    /** A name may have a surrogate without its partner. Go expects that as three bytes (WTF-8). */
    @Override
    public byte[] encode(Path path) {
        var encoded = new ByteArrayOutputStream();
        for (int letter : path.toAbsolutePath().toString().codePoints().toArray()) {
            if (Character.getType(letter) == Character.SURROGATE) {
                encoded.write(0xED);
                encoded.write(0x80 | letter >> 6 & 0x3F);
                encoded.write(0x80 | letter & 0x3F);
            } else {
                encoded.writeBytes(Character.toString(letter).getBytes(UTF_8));
            }
        }
        return encoded.toByteArray();
    }

    private static String checksum(Supplier<InputStream> packed) throws IOException {
        try (var in = new CheckedInputStream(packed.get(), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().toHexDigits((int) in.getChecksum().getValue());
        }
    }

    private static boolean isCopy(Supplier<InputStream> packed, Path file) throws IOException {
        try (InputStream original = packed.get();
                InputStream copy = Files.newInputStream(file)) {
            byte[] chunk;
            do {
                chunk = original.readNBytes(CHUNK);
                if (!Arrays.equals(chunk, copy.readNBytes(CHUNK))) {
                    return false;
                }
            } while (chunk.length > 0);
            return true;
        }
    }

    /** Returns a name that LoadLibraryW accepts at any length. */
    private static String withoutLimit(Path file) {
        String name = file.normalize().toString();
        if (name.length() < MAX_PATH) {
            return name;
        }
        return name.startsWith("\\\\") ? "\\\\?\\UNC" + name.substring(1) : "\\\\?\\" + name;
    }

    private static String describe(int error, Arena arena) throws Throwable {
        MemorySegment text = arena.allocate(2 * MAX_MESSAGE, 2); // stays empty if the error has no message
        Libc.call(
                function("FormatMessageW"), SYSTEM_MESSAGE, 0, error, 0, text.address(), MAX_MESSAGE, 0, 0, 0, 0, 0, 0);
        return text.getString(0, UTF_16LE).replace("%1", "It").strip();
    }

    private static MemorySegment function(String name) {
        return KERNEL.find(name).orElseThrow();
    }
}
