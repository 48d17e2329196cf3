package io.github.eventbroker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a broker logs outside any call: warnings about its file, and about closing. */
class LogThreadTest {
    private static final String DAMAGE = "a damaged block holds up a partition: error=";

    /** Writes a file whose only record is damaged, and returns it as an open broker that has found the damage. */
    private static EventBroker meetDamage(Path path) throws Exception {
        try (var broker = EventBroker.at(path)) {
            broker.create("t", 1);
            broker.send("t", "intact");
        }
        Files.writeString(path, Files.readString(path, ISO_8859_1).replace("intact", "broken"), ISO_8859_1);
        var broker = EventBroker.at(path);
        broker.join("t", "g", "m");
        assertThrows(DamagedException.class, () -> broker.poll("t", "g", "m", 1));
        return broker;
    }

    /** A thread that waits in the library is RUNNABLE, so only its stack shows the wait. */
    private static boolean waitsForTheLog(Thread thread) {
        var methods = Stream.of(thread.getStackTrace()).map(StackTraceElement::getMethodName);
        return methods.toList().containsAll(List.of("flush", "offCarrier", "writeLog"));
    }

    @Test
    void anEntryNeedsNoFurtherCall(@TempDir Path folder) throws Exception {
        try (var warnings = new Warnings()) {
            try (var _ = meetDamage(Files.createFile(folder.resolve("{0}%s")))) {
                var entry = warnings.await(DAMAGE);
                assertEquals(Level.SEVERE, entry.getLevel());
                assertTrue(entry.getMessage().contains("{0}%s"), entry.getMessage());
            }
            assertEquals(1, warnings.with(DAMAGE).size());
        }
    }

    @Test
    void closeReturnsAfterItsEntryDespiteAnInterrupt(@TempDir Path folder) throws Exception {
        try (var warnings = new Warnings()) {
            var broker = meetDamage(folder.resolve("closed-at-once"));
            Thread.currentThread().interrupt();
            broker.close();
            assertTrue(Thread.interrupted());
            assertEquals(1, warnings.with(DAMAGE).size());
        }
    }

    @Test
    void aBrokerInMemoryLogsWithoutAFurtherCall() throws Exception {
        try (var warnings = new Warnings();
                var broker = EventBroker.at("memory:")) {
            broker.create("t", 1);
            EventBroker.at("memory:").close(); // must not end the thread
            broker.failures("t", "misspelled");
            warnings.await("the group does not exist: topic=t group=misspelled");
        }
    }

    @Test
    void closeInMemoryWaitsForTheLastEntry() throws Exception {
        var hasEntry = new Semaphore(0);
        var mayLog = new Semaphore(0);
        Logger logger = Logger.getLogger("io.github.eventbroker");
        logger.setFilter(entry -> {
            if (entry.getMessage().contains("group=held")) {
                hasEntry.release();
                mayLog.acquireUninterruptibly();
            }
            return false;
        });
        try (var _ = new EventBroker(1)) { // so the thread goes on
            var broker = new EventBroker(1);
            broker.create("t", 1);
            broker.failures("t", "held");
            hasEntry.acquire();
            Thread closer = Thread.ofPlatform().start(broker::close);
            Threads.eventually(() -> waitsForTheLog(closer) || !closer.isAlive());
            boolean waits = closer.isAlive();
            mayLog.release();
            closer.join();
            assertTrue(waits);
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void theThreadGoesOnIfAnotherClassLoaderEndsTheQueue() throws Exception {
        try (var warnings = new Warnings();
                var broker = new EventBroker(1)) {
            broker.create("t", 1);
            Call.run(0, c -> c.nextLog(0, 0));
            var groups = new AtomicInteger();
            Threads.eventually(
                    () -> { // the first entries may go to standard error
                        broker.failures("t", "later" + groups.incrementAndGet());
                        LogThread.flush();
                        return !warnings.with("group=later").isEmpty();
                    });
        }
    }

    /** A program that prints what it sees of the thread. The JVM of the tests has other brokers. */
    public static final class Watcher {
        public static void main(String[] arguments) throws Exception {
            var logged = new CompletableFuture<Thread>();
            Logger logger = Logger.getLogger("io.github.eventbroker");
            logger.setFilter(_ -> !logged.complete(Thread.currentThread()));
            assertThrows(IllegalArgumentException.class, () -> EventBroker.at("$BROKER")); // must leave no user
            try (var broker = new EventBroker(1)) {
                broker.create("t", 1);
                broker.failures("t", "misspelled");
                ThreadGroup group = logged.get().getThreadGroup();
                assertFalse(Thread.currentThread().getThreadGroup().parentOf(group), "activeCount would count it");
            }
            System.out.println("ended: " + logged.get().join(Duration.ofMinutes(1)));
            Reference.reachabilityFence(logger);
        }
    }

    @Test
    void theThreadEndsWithTheLastBroker(@TempDir Path folder) throws Exception {
        LibraryTest.assertContains("ended: true", LibraryTest.runChild(Watcher.class, "", folder));
    }

    /** A program that ends while its logger has an entry. The logger drops it, as one does that is closed. */
    public static void main(String[] arguments) throws Exception {
        var hasEntry = new Semaphore(0);
        var isEnding = new Semaphore(0);
        Logger logger = Logger.getLogger("io.github.eventbroker");
        logger.setFilter(entry -> {
            if (entry.getMessage().contains(DAMAGE)) {
                hasEntry.release();
                isEnding.acquireUninterruptibly();
            }
            return false;
        });
        Runtime.getRuntime().addShutdownHook(new Thread(isEnding::release));
        var broker = meetDamage(Path.of(System.getProperty("broker")));
        hasEntry.tryAcquire(Threads.HANG_LIMIT.toSeconds(), TimeUnit.SECONDS);
        Reference.reachabilityFence(broker);
        Reference.reachabilityFence(logger);
    }

    @Test
    void theExitLosesNoEntry(@TempDir Path folder) throws Exception {
        String option = "-Dbroker=" + folder.resolve("broker");
        String output = LibraryTest.outputOf(LibraryTest.startChild(LogThreadTest.class, "", folder, option));
        assertEquals(1, output.lines().filter(line -> line.contains(DAMAGE)).count(), output);
    }
}
