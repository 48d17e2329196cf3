package io.github.eventbroker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.condition.OS.MAC;
import static org.junit.jupiter.api.condition.OS.WINDOWS;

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
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryTest {
    static final int SIGTERM = 15;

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
            broker.create("empty", 1);
            Service healthy = broker.serve("empty", "g", _ -> {});
            Throwable thrown = assertThrows(CompletionException.class, () -> EventBroker.run(healthy, service));
            assertEquals(reason, thrown.getCause());
        }
    }

    /** The handler of the first message fills the heap, so that the second message does not fit. */
    static void aLaneWaitsForMemory() throws Exception {
        var limits = new BrokerOptions().binary(true);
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

    /** Starts a JVM that unpacks the library in the folder, unless the library has a name. */
    static Process startChild(Class<?> program, String library, Path folder, String... options) throws Exception {
        var builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + (WINDOWS.isCurrentOs() ? System.getProperty("java.io.tmpdir") : folder),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"));
        builder.command().addAll(List.of(options));
        builder.command().add(program.getName());
        builder.environment().put("EVENTBROKER_LIBRARY", library);
        builder.environment().put("LOCALAPPDATA", folder.toString());
        Process child = builder.redirectErrorStream(true).start();
        Runtime.getRuntime().addShutdownHook(new Thread(child::destroyForcibly)); // a hanging child ignores SIGTERM
        return child;
    }

    static String outputOf(Process child) throws Exception {
        String output = new String(child.getInputStream().readAllBytes(), UTF_8);
        child.waitFor();
        return output.replace("\r\n", "\n");
    }

    static String runChild(Class<?> program, String library, Path folder) throws Exception {
        return outputOf(startChild(program, library, folder));
    }

    static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void aProgramUnpacksTheLibrarySurvivesAFullHeapAndCountsLostRecords(@TempDir Path folder) throws Exception {
        String output = runChild(LibraryTest.class, "", folder);
        // The warning comes after all hooks, so it lacks the records of the group "last".
        assertContains("eventbroker: the child has ended\neventbroker: records were not handled: records=64 ", output);
        String[] left = WINDOWS.isCurrentOs() ? new String[] {"eventbroker"} : new String[0];
        assertArrayEquals(left, folder.toFile().list());
    }

    @Test
    @DisabledOnOs(value = WINDOWS, disabledReason = "WindowsTest has its messages")
    void explainsWhyItCannotLoad(@TempDir Path folder) throws Exception {
        String reason = MAC.isCurrentOs() ? "(no such file)" : "No such file or directory";
        assertContains(reason + " (EVENTBROKER_LIBRARY names", runChild(LibraryTest.class, "missing", folder));
        assertContains("set -Djava.io.tmpdir", runChild(LibraryTest.class, "", folder.resolve("missing")));
    }

    @ParameterizedTest
    @CsvSource({"FreeBSD, x86_64", "Windows 11, aarch64", "Linux, arm", "Linux, i386"})
    void namesAnUnsupportedSystem(String system, String processor) {
        var error = assertThrows(UnsatisfiedLinkError.class, () -> Platform.of(system, processor));
        assertContains("this JDK is for " + system + " on " + processor, error.getMessage());
    }

    @Test
    void refusesAnOlderInterface() {
        var error = assertThrows(UnsatisfiedLinkError.class, () -> Library.checkVersion(65536 + 1));
        assertContains("it has interface version 1, but this jar needs 2", error.getMessage());
        assertThrows(UnsatisfiedLinkError.class, () -> Library.checkVersion(3 * 65536 + Abi.ABI_MINOR));
        Library.checkVersion(2 * 65536 + Abi.ABI_MINOR + 1);
    }

    /** A program whose compiled calls fail for the first time at the end of the stack. */
    public static final class Overflowing {
        public static void main(String[] arguments) {
            try (var broker = new EventBroker(1)) {
                for (int i = 0; i < 3000; i++) {
                    broker.topics();
                }
                overflow(broker);
                System.out.println("created: " + broker.create("t", 1));
            }
        }

        static void overflow(EventBroker broker) {
            try {
                overflow(broker);
            } catch (StackOverflowError _) {
                broker.topics(); // if this overflows too, the caller tries it
            }
        }
    }

    @Test
    void survivesAStackOverflowInACall(@TempDir Path folder) throws Exception {
        Process child = startChild(
                Overflowing.class, "", folder, "-Xbatch", "-XX:TieredStopAtLevel=1", "-XX:+SuppressFatalErrorMessage");
        assertContains("created: true", outputOf(child));
    }

    @Test
    void runsOnALargeStack() throws Exception {
        var task = new FutureTask<>(() -> {
            try (var broker = new EventBroker(1)) {
                return broker.create("t", 1);
            }
        });
        Thread.ofPlatform().stackSize(256 << 20).start(task);
        assertTrue(task.get());
    }

    /** Sends SIGTERM, or on Windows Ctrl-C. */
    static void signalThisProcess() throws Throwable {
        if (WINDOWS.isCurrentOs()) {
            WindowsTest.pressControlC();
        } else {
            Libc.call(Libc.function("kill"), ProcessHandle.current().pid(), SIGTERM, 0);
        }
    }

    /** A program that is told to end, while a loop and the poller wait in the library. Its hook drains a service. */
    public static final class Stopped {
        public static void main(String[] arguments) throws Throwable {
            var broker = new EventBroker(1);
            broker.create("t", 1);
            broker.create("empty", 1);
            Service service = broker.serve("t", "g", record -> {
                System.out.println("handled " + record.payload());
            });
            Threads.start(false, broker.consume("empty", "loop").iterator()::hasNext)
                    .looping();
            Threads.start(true, broker.consume("empty", "virtual").iterator()::hasNext)
                    .looping();
            Runtime.getRuntime().addShutdownHook(new Thread(new FutureTask<>(() -> {
                broker.send("t", "the last record");
                service.drain(Threads.HANG_LIMIT);
                return null;
            })));
            signalThisProcess();
        }
    }

    @Test
    void aSignalRunsTheHooksAndEndsThreadsThatWaitInTheLibrary(@TempDir Path folder) throws Exception {
        Process child = startChild(Stopped.class, "", folder);
        assertContains("handled the last record", outputOf(child));
        assertEquals(WINDOWS.isCurrentOs() ? 130 : 143, child.exitValue());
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
