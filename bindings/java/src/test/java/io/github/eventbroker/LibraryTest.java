package io.github.eventbroker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryTest {
    /** The program of a child process with a small heap. It ends with an open broker and a running poller. */
    public static void main(String[] arguments) throws Exception {
        var broker = new EventBroker(1, new BrokerOptions().maxPayload(1 << 20));
        broker.create("t", 64);
        broker.consume("t", "g", new ConsumeOptions().timeout(Duration.ofMillis(10)))
                .forEach(_ -> {});
        Consumer consumer = broker.topic("t").join("g", "m");
        consumer.next(List.of(), 1, Duration.ofMillis(10));
        for (int partition = 0; partition < 64; partition++) {
            broker.publish("t", partition, "x".repeat(1 << 20));
        }
        assertThrows(OutOfMemoryError.class, () -> consumer.poll(64));
        assertThrows(OutOfMemoryError.class, () -> consumer.next(List.of(), 64, Duration.ZERO));
        assertEquals(1, consumer.poll(1).size(), "records that do not fit are given back");
        aLaneWaitsForMemory();
        aServiceEndsWithoutMemory();
        Records last = broker.consume("t", "last", new ConsumeOptions().timeout(Duration.ZERO));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            last.forEach(_ -> {});
            Log.warn("the child has ended", null);
        }));
    }

    /** Leaves 2 MB of the heap, but a payload of 1 MB that is not UTF-8 needs more than 5. */
    static void fillHeap(Queue<byte[]> ballast) {
        try {
            while (true) {
                ballast.add(new byte[1 << 16]);
            }
        } catch (OutOfMemoryError _) {
            for (int i = 0; i < 32; i++) {
                ballast.poll();
            }
        }
    }

    static void aServiceEndsWithoutMemory() throws Exception {
        var ballast = new ConcurrentLinkedQueue<byte[]>();
        try (var broker = new EventBroker(1, new BrokerOptions().binary(true).maxPayload(1 << 20))) {
            broker.create("t", 1);
            broker.publish("t", 0, "\uDCFF".repeat(1 << 20));
            fillHeap(ballast);
            Service service = broker.serve("t", "g", _ -> {});
            Threads.eventually(() -> !service.isRunning());
            ballast.clear();
            Throwable reason =
                    assertThrows(CompletionException.class, service::await).getCause();
            assertEquals(OutOfMemoryError.class, reason.getClass());
            assertEquals(List.of(), broker.describe("t").groups().getFirst().members());
        }
    }

    /** The handler of the first message fills the heap, so that the second message does not fit. */
    static void aLaneWaitsForMemory() throws Exception {
        var limits = new BrokerOptions().binary(true).maxPayload(1 << 20);
        var options = new PubSubOptions()
                .dispatcher(PubSub.Dispatcher.LANES)
                .maxAttempts(1)
                .limits(limits);
        var ballast = new ConcurrentLinkedQueue<byte[]>();
        var published = new CountDownLatch(1);
        var lane = new CompletableFuture<Thread>();
        try (var broker = new PubSub(options)) {
            broker.createTopic("t");
            broker.subscribe("t", "s", (_, message) -> {
                published.await();
                if (message.offset() == 0) {
                    fillHeap(ballast);
                    lane.complete(Thread.currentThread());
                }
                return true;
            });
            broker.publish("t", "");
            broker.publish("t", "\uDCFF".repeat(1 << 20));
            published.countDown();
            while (!lane.isDone() || lane.get().getState() != Thread.State.TIMED_WAITING) {
                Thread.yield(); // needs no heap
            }
            ballast.clear();
            broker.waitIdle(Threads.HANG_LIMIT);
            assertEquals(0, broker.deadLetters("t", "s").size());
        }
    }

    static String runChild(Class<?> program, String library, Path temporary) throws Exception {
        var builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + temporary,
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName());
        builder.environment().put("EVENTBROKER_LIBRARY", library);
        return new String(
                builder.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);
    }

    static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void aProgramUnpacksTheLibrarySurvivesAFullHeapAndCountsLostRecords(@TempDir Path folder) throws Exception {
        String output = runChild(LibraryTest.class, "", folder);
        // The warning comes after all hooks, so it lacks the records of the group "last".
        assertContains("eventbroker: the child has ended\neventbroker: records were not handled: records=64 ", output);
        assertArrayEquals(new String[0], folder.toFile().list());
    }

    @Test
    void explainsWhyItCannotLoad(@TempDir Path folder) throws Exception {
        assertContains(
                "No such file or directory (EVENTBROKER_LIBRARY names", runChild(LibraryTest.class, "missing", folder));
        assertContains("set -Djava.io.tmpdir", runChild(LibraryTest.class, "", folder.resolve("missing")));
    }

    /** A program whose first attempt hangs. A later attempt ends the service, after main has returned. */
    public static final class Hanging {
        public static void main(String[] arguments) {
            Thread main = Thread.currentThread();
            var broker = new EventBroker(1);
            broker.create("t", 1);
            broker.send("t", "a");
            var options =
                    new ServeOptions().handlerTimeout(Duration.ofMillis(200)).maxAttempts(0);
            broker.serve("t", "g", options, record -> {
                if (record.attempt() == 1) {
                    new CompletableFuture<>().join(); // ignores the interrupt
                }
                main.join();
                broker.deleteTopic("t");
            });
        }
    }

    @Test
    void aServiceKeepsTheJvmAliveButAnOverdueHandlerDoesNot(@TempDir Path folder) throws Exception {
        assertContains("service ended: topic=t group=g", runChild(Hanging.class, "", folder));
    }

    /** A program for another class loader. Its consumer waits, which starts the poller. */
    public static final class Guest implements Runnable {
        @Override
        public void run() {
            try (var broker = new EventBroker(1)) {
                broker.create("t", 1);
                broker.consume("t", "g", new ConsumeOptions().timeout(Duration.ofMillis(50)))
                        .forEach(_ -> {});
                broker.topic("t").join("g", "m").next(List.of(), 1, Duration.ofMillis(50));
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    static WeakReference<ClassLoader> runGuest() throws Exception {
        try (var loader =
                new URLClassLoader(new URL[] {locationOf(EventBroker.class), locationOf(Guest.class)}, null)) {
            ((Runnable) loader.loadClass(Guest.class.getName()).getConstructor().newInstance()).run();
            return new WeakReference<>(loader);
        }
    }

    static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Test
    void aClassLoaderIsFreedAfterItsBrokers() throws Exception {
        var loader = runGuest();
        Threads.eventually(() -> {
            System.gc();
            return loader.refersTo(null);
        });
    }

    @Test
    void classLoadersShareOneLibrary() throws Exception {
        URL[] classes = {locationOf(EventBroker.class)};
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
