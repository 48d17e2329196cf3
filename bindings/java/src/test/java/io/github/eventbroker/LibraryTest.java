package io.github.eventbroker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryTest {
    /** The program of a child process with a small heap. It ends with an open broker and a running poller. */
    public static void main(String[] arguments) {
        var broker = new EventBroker(1, new BrokerOptions().maxPayload(1 << 20));
        broker.create("t", 64);
        broker.consume("t", "g", new ConsumeOptions().timeout(Duration.ofMillis(10)))
                .forEach(_ -> {});
        for (int partition = 0; partition < 64; partition++) {
            broker.publish("t", partition, "x".repeat(1 << 20));
        }
        Consumer consumer = broker.topic("t").join("g", "m");
        assertThrows(OutOfMemoryError.class, () -> consumer.poll(64));
        assertThrows(OutOfMemoryError.class, () -> consumer.next(List.of(), 64, Duration.ZERO));
        assertEquals(1, consumer.poll(1).size(), "records that do not fit are given back");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Log.warn("the child has ended", null)));
    }

    static String runChild(String library, Path temporary) throws Exception {
        var builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + temporary,
                "-Xmx32m",
                "-cp",
                System.getProperty("java.class.path"),
                LibraryTest.class.getName());
        builder.environment().put("EVENTBROKER_LIBRARY", library);
        return new String(
                builder.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);
    }

    static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void aProgramUnpacksTheLibraryAndSurvivesAFullHeap(@TempDir Path folder) throws Exception {
        assertContains("eventbroker: the child has ended", runChild("", folder));
        assertArrayEquals(new String[0], folder.toFile().list());
    }

    @Test
    void explainsWhyItCannotLoad(@TempDir Path folder) throws Exception {
        assertContains("No such file or directory (EVENTBROKER_LIBRARY names", runChild("missing", folder));
        assertContains("set -Djava.io.tmpdir", runChild("", folder.resolve("missing")));
    }

    @Test
    void classLoadersShareOneLibrary() throws Exception {
        URL[] classes = {EventBroker.class.getProtectionDomain().getCodeSource().getLocation()};
        try (var broker = new EventBroker(1);
                var loader = new URLClassLoader(classes, null)) {
            broker.create("t", 1);
            Class<?> other = loader.loadClass(EventBroker.class.getName());
            assertNotEquals(EventBroker.class, other);
            Object borrowed = other.getMethod("fromHandle", long.class).invoke(null, broker.handle());
            assertEquals(List.of("t"), other.getMethod("topics").invoke(borrowed));
        }
    }
}
