package io.github.eventbroker;

import static io.github.eventbroker.ApiTest.assertRefuses;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.eventbroker.EventBroker.Message;
import java.lang.ref.Reference;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** An EventBroker in a file. The cases test its options and backup. */
class FileTest {
    final Path path;
    final Path copy;

    FileTest(@TempDir Path folder) {
        path = folder.resolve("broker");
        copy = folder.resolve("copy");
    }

    static void refuses(String argument, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.startsWith("invalid argument: " + argument + ": "), message);
    }

    @Test
    void atTakesAPath() {
        try (var broker = EventBroker.at(path, new ConnectOptions().capacityPerPartition(1));
                var same = EventBroker.at(path.toString())) {
            broker.create("t", List.of("g"));
            same.send("t", "a");
            assertThrows(FullException.class, () -> broker.send("t", "b"));
            assertEquals(
                    EventBroker.Order.KEY, same.inspect("t").groups().getFirst().order());
        }
        refuses("address", () -> EventBroker.at((Path) null));
        refuses("address", () -> EventBroker.at(Path.of("")));
        refuses("options", () -> EventBroker.at(path, null));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a name cannot have a colon")
    void aPathIsNeitherMemoryNorATypo() {
        refuses("address", () -> EventBroker.at(Path.of("memory:")));
        refuses("address", () -> EventBroker.at(Path.of("$BROKER")));
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "a name must be text")
    void aRelativePathKeepsBytesThatAreNoText() {
        Path file = Path.of(URI.create(path.toUri() + "%FF"));
        EventBroker.at(Path.of("").toAbsolutePath().relativize(file)).close();
        assertTrue(Files.exists(file));
    }

    @Test
    void limitsThatAreNotSetNeedNotMatch() {
        var limits = new BrokerOptions().maxPayload(10);
        var withoutBinary = new ConnectOptions().limits(limits);
        EventBroker.at(path, new ConnectOptions().limits(limits.binary(true))).close();
        try (var broker = EventBroker.at(path, withoutBinary)) {
            broker.create("t");
            assertEquals(0, broker.sendBytes("t", new byte[] {-1}).offset());
        }
    }

    @Test
    void batchesHaveTheLimitOfTheFile() {
        try (var broker = EventBroker.at(path)) {
            broker.create("t", 1);
            var messages = List.of(new Message(0, "a".repeat(2000)), new Message(0, "b"));
            assertArrayEquals(new long[] {0, 1}, broker.publishMany("t", messages));
        }
    }

    @Test
    void messagesStateTheRangeOfTheOption() {
        Duration negative = Duration.ofSeconds(-1);
        assertRefuses("timeout: .* 1 ms through 24 hours", () -> new ConnectOptions().timeout(negative));
        assertRefuses("lease: .* 2 seconds through 1 hour", () -> new ConnectOptions().lease(negative));
        assertRefuses("retry_for: .* 1 ms through 3,650 days", () -> new ServeOptions().retryFor(negative));
        assertRefuses("delay: .* 0 through 3,650 days", () -> new SendOptions().delay(negative));
    }

    @Test
    void zeroAndNullAreNotTheDefault() {
        refuses("capacity_per_partition", () -> new ConnectOptions().capacityPerPartition(0));
        refuses("retry_for", () -> new ServeOptions().retryFor(Duration.ZERO));
        refuses("timeout", () -> new ConnectOptions().timeout(Duration.ZERO));
        try (var broker = EventBroker.at(path)) {
            refuses("partition_count", () -> broker.create("t", 0, List.of("g")));
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be deleted")
    void aWaitEndsWithTheFileAndTheNextCallThrows() throws Exception {
        try (var broker = EventBroker.at(path)) {
            broker.create("t", 1);
            Consumer consumer = broker.topic("t").consumer("g", "m");
            consumer.join();
            var waiting = Threads.start(false, () -> consumer.next(List.of(), 1, Threads.HANG_LIMIT));
            waiting.parked();
            Files.delete(path);
            assertEquals(List.of(), waiting.result().records());
            assertThrows(StorageException.class, broker::topics);
            assertThrows(StorageException.class, broker::close);
        }
    }

    private EventBroker openAndSend() {
        var broker = EventBroker.at(path);
        broker.create("t", List.of("g"));
        broker.send("t", "a");
        return broker;
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be deleted")
    void aSendFailsAtOnceIfTheFileIsDeleted() throws Exception {
        var broker = openAndSend();
        Files.delete(path);
        assertThrows(StorageException.class, () -> broker.send("t", "b"));
        assertThrows(StorageException.class, broker::close);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be replaced")
    void aSendFailsAtOnceIfTheFileIsReplaced() throws Exception {
        var broker = openAndSend();
        Files.move(Files.copy(path, copy), path, StandardCopyOption.ATOMIC_MOVE);
        assertThrows(StorageException.class, () -> broker.send("t", "b"));
        assertThrows(StorageException.class, broker::close);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be deleted")
    void onlyTheFirstCloseThrowsIfTheFileIsGone() throws Exception {
        var broker = openAndSend();
        Files.delete(path);
        String message = assertThrows(StorageException.class, broker::close).getMessage();
        assertTrue(message.endsWith("the file may lack the last calls"), message);
        assertThrows(IllegalStateException.class, broker::topics);
        broker.close();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be deleted")
    void theGarbageCollectorLogsThatTheFileIsGone() throws Exception {
        try (var warnings = new Warnings()) {
            var broker = openAndSend();
            Files.delete(path);
            Reference.reachabilityFence(broker);
            broker = null;
            Threads.eventually(() -> {
                System.gc();
                return !warnings.with("may lack the last calls").isEmpty();
            });
            assertEquals(Level.SEVERE, warnings.await("may lack the last calls").getLevel());
        }
    }

    @Test
    void anInterruptedLoopTakesNoLaterRecord() throws Exception {
        try (var broker = EventBroker.at(path)) {
            broker.create("t", 1);
            var records = broker.consume("t", "g").iterator();
            var loop = Threads.start(false, records::hasNext).looping();
            Threads.start(true, loop::interrupt).result();
            broker.send("t", "a");
            assertFalse(loop.result());
            try (var later = broker.consume("t", "g")) {
                assertEquals(1, later.iterator().next().attempt());
            }
        }
    }

    @Test
    void atWarnsOfUndoneCalls() throws Exception {
        try (var broker = EventBroker.at(path);
                var warnings = new Warnings()) {
            broker.create("t", 1);
            broker.send("t", "the last call");
            String torn = Files.readString(path, ISO_8859_1).replace("the last call", "The last call");
            try (var _ = EventBroker.at(Files.writeString(copy, torn, ISO_8859_1))) {
                assertEquals(1, warnings.with("incomplete").size());
            }
        }
    }
}
