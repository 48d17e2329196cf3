package io.github.eventbroker;

import static io.github.eventbroker.LibraryTest.assertContains;
import static io.github.eventbroker.LibraryTest.outputOf;
import static io.github.eventbroker.LibraryTest.runChild;
import static io.github.eventbroker.LibraryTest.startChild;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.WINDOWS)
class WindowsTest {
    /** A folder with letters that no code page has together, and with more than 260 characters. */
    final Path folder;

    WindowsTest(@TempDir Path temporary) throws Exception {
        folder = Files.createDirectories(temporary.resolve("é ж 中 😀 +%20", "a".repeat(150), "b".repeat(150)));
    }

    /** A program that loads the library on an interrupted thread. */
    public static void main(String[] arguments) {
        Thread.currentThread().interrupt();
        new EventBroker(1).close();
        System.out.println("loaded, interrupted: " + Thread.interrupted());
    }

    /** Sends Ctrl-C to this process. A child of Java has its own console, unless it inherits a stream. */
    static void pressControlC() throws Throwable {
        var kernel = SymbolLookup.libraryLookup("kernel32.dll", Arena.global());
        long list = Arena.global().allocate(4, 4).address();
        int processes = (int) Libc.call(kernel.find("GetConsoleProcessList").orElseThrow(), list, 1, 0);
        if (processes != 1) {
            System.out.println("the console has " + processes + " processes");
            Runtime.getRuntime().halt(1);
        }
        Libc.call(kernel.find("SetConsoleCtrlHandler").orElseThrow(), 0, 0, 0); // a parent may have turned it off
        Libc.call(kernel.find("GenerateConsoleCtrlEvent").orElseThrow(), 0, 0, 0);
    }

    /** Adds or removes a handler that hides Ctrl-C from the JVM, but not from handlers that are added later. */
    static void swallowControlC(boolean swallows) throws Throwable {
        var kernel = SymbolLookup.libraryLookup("kernel32.dll", Arena.global());
        long handler = kernel.find("GetCurrentProcessId").orElseThrow().address(); // only returns a true value
        Libc.call(kernel.find("SetConsoleCtrlHandler").orElseThrow(), handler, swallows ? 1 : 0, 0);
    }

    Path onlyCopy() throws Exception {
        try (var files = Files.walk(folder)) {
            List<Path> copies =
                    files.filter(file -> file.toString().endsWith(".dll")).toList();
            assertEquals(1, copies.size());
            return copies.getFirst();
        }
    }

    @Test
    void programsThatStartTogetherShareOneCopy() throws Exception {
        var children = new ArrayList<Process>();
        for (int i = 0; i < 4; i++) {
            children.add(startChild(WindowsTest.class, "", folder, "-Xmx8m")); // smaller than the DLL
        }
        for (Process child : children) {
            assertContains("loaded, interrupted: true", outputOf(child));
        }
        assertEquals("eventbroker-2.dll", onlyCopy().getFileName().toString());
    }

    @Test
    void aChangedCopyIsReplaced() throws Exception {
        runChild(WindowsTest.class, "", folder);
        byte[] content = Files.readAllBytes(onlyCopy());
        byte[] changed = content.clone();
        changed[80]++; // in the text for DOS, so the file could still be loaded
        Files.write(onlyCopy(), changed);
        assertContains("loaded", runChild(WindowsTest.class, "", folder));
        assertArrayEquals(content, Files.readAllBytes(onlyCopy()));
    }

    @Test
    void explainsWhyItCannotLoad() throws Exception {
        String output = runChild(WindowsTest.class, "missing.dll", folder);
        assertContains("missing.dll: error 126: ", output);
        assertContains(" (EVENTBROKER_LIBRARY names", output);
        Path text = Files.writeString(folder.resolve("text.dll"), "no library\n".repeat(100));
        assertContains("text.dll: error 193: ", runChild(WindowsTest.class, text.toString(), folder));
        assertContains("(set LOCALAPPDATA", runChild(WindowsTest.class, "", text));
    }

    @Test
    void aPathKeepsItsLetters() {
        try (var broker = EventBroker.at(folder.resolve("file"))) {
            broker.backup(folder.resolve("backup"));
        }
        assertTrue(Files.exists(folder.resolve("file")));
        assertTrue(Files.exists(folder.resolve("backup")));
    }

    @Test
    void aPathKeepsHalfOfASurrogatePair() {
        byte[] expected = {'C', ':', '\\', (byte) 0xED, (byte) 0xB2, (byte) 0x80};
        assertArrayEquals(expected, Bytes.of(Check.path("path", Path.of("C:\\\uDC80"))));
    }
}
