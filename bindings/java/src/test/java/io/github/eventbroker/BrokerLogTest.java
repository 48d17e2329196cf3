package io.github.eventbroker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a broker logs outside any call: warnings about its file, and about closing. */
class BrokerLogTest {
    private static final String DAMAGE = "a damaged block holds up a partition: error=";

    /** Writes a file whose only record is damaged, and returns it as an open broker that has found the damage. */
    private static EventBroker meetDamage(Path path) throws Exception {
        try (var broker = EventBroker.open(path)) {
            broker.create("t", 1);
            broker.send("t", "intact");
        }
        Files.writeString(path, Files.readString(path, ISO_8859_1).replace("intact", "broken"), ISO_8859_1);
        var broker = EventBroker.open(path);
        broker.join("t", "g", "m");
        assertThrows(DamagedException.class, () -> broker.poll("t", "g", "m", 1));
        return broker;
    }

    private static Set<Thread> logThreads() {
        var threads = new HashSet<>(Thread.getAllStackTraces().keySet());
        threads.removeIf(thread -> !thread.getName().equals("eventbroker-log"));
        return threads;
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
    void closeReturnsAfterItsEntryAndTheThread(@TempDir Path folder) throws Exception {
        Set<Thread> before = logThreads();
        try (var warnings = new Warnings()) {
            var broker = meetDamage(folder.resolve("closed-at-once"));
            Set<Thread> started = logThreads();
            started.removeAll(before);
            ThreadGroup group = started.iterator().next().getThreadGroup();
            assertFalse(Thread.currentThread().getThreadGroup().parentOf(group), "Thread.activeCount would count it");
            Thread.currentThread().interrupt();
            broker.close();
            assertTrue(Thread.interrupted());
            assertEquals(1, warnings.with("closed-at-once").size());
            assertFalse(started.iterator().next().isAlive());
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
            Threads.eventually(() -> closer.getState() == Thread.State.TIMED_WAITING || !closer.isAlive());
            boolean waits = closer.isAlive();
            mayLog.release();
            closer.join();
            assertTrue(waits);
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void aFlushDuringTheEndLetsTheThreadEnd() throws Exception {
        var reader = new CompletableFuture<Thread>();
        var mayLog = new Semaphore(0);
        Logger logger = Logger.getLogger("io.github.eventbroker");
        logger.setFilter(entry -> {
            if (entry.getMessage().contains("group=ending")) {
                reader.complete(Thread.currentThread());
                mayLog.acquireUninterruptibly();
            }
            return false;
        });
        try (var broker = new EventBroker(1)) {
            broker.create("t", 1);
            broker.failures("t", "ending");
            Thread held = reader.get();
            Thread ender = Thread.ofPlatform().start(ProcessLog::end);
            Threads.eventually(() -> ender.getState() == Thread.State.TIMED_WAITING || !ender.isAlive());
            Thread flusher = Thread.ofPlatform().start(ProcessLog::flush);
            Threads.eventually(() -> flusher.getState() != Thread.State.RUNNABLE);
            mayLog.release();
            ender.join();
            flusher.join();
            assertTrue(held.join(Threads.HANG_LIMIT));
        } finally {
            logger.setFilter(null);
        }
    }

    /** A program that ends while its logger has an entry. The logger drops it, as one does that is closed. */
    public static void main(String[] arguments) throws Exception {
        var hasEntry = new Semaphore(0);
        var isEnding = new Semaphore(0);
        Logger logger = Logger.getLogger("io.github.eventbroker");
        logger.setFilter(_ -> {
            hasEntry.release();
            isEnding.acquireUninterruptibly();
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
        String output = LibraryTest.outputOf(LibraryTest.startChild(BrokerLogTest.class, "", folder, option));
        assertEquals(1, output.lines().filter(line -> line.contains(DAMAGE)).count(), output);
    }
}
