package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static io.github.eventbroker.Threads.eventually;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How close finishes the work of services, and what ends its wait. */
class CloseTest {
    @AutoClose
    final EventBroker broker = EventBroker.at("memory:");

    @AutoClose
    final Warnings warnings = new Warnings();

    final BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    final Semaphore permits = new Semaphore(0);

    @BeforeEach
    void create() {
        broker.create("t", List.of("g"));
        broker.create("next", List.of("g"));
    }

    /** Sends 100 records, and gives the handlers their permits only when the close waits. */
    void sendAndClose(boolean virtual, Runnable close) throws Exception {
        for (int i = 0; i < 100; i++) {
            broker.send("t", "first");
        }
        var closing = start(virtual, Executors.callable(close)).parked();
        permits.release(100);
        closing.result();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBrokerFinishesItsPipeline(boolean virtual) throws Exception {
        broker.serveBatches("next", "g", batch -> {
            batch.forEach(record -> seen.add(record.payload()));
        });
        broker.serve("t", "g", record -> {
            permits.acquire();
            broker.send("next", record.payload());
        });
        sendAndClose(virtual, broker::close);
        assertEquals(100, seen.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServiceFinishesWhatItsHandlerSends(boolean virtual) throws Exception {
        Service service = broker.serve("t", "g", record -> {
            if (record.payload().equals("first")) {
                permits.acquire();
                broker.send("t", "second");
            } else {
                seen.add(record.payload());
            }
        });
        sendAndClose(virtual, service::close);
        assertEquals(100, seen.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptClosesTheBrokerAndCostsNoAttempt(boolean virtual, @TempDir Path folder) throws Exception {
        var file = EventBroker.at(folder.resolve("a.db"));
        file.create("t", List.of("g"));
        file.send("t", "a");
        file.serve("t", "g", _ -> {
            seen.add("began");
            assertThrows(InterruptedException.class, () -> Thread.sleep(HANG_LIMIT));
            seen.add("interrupted");
            throw new InterruptedException();
        });
        Service ofAnotherBroker = broker.serve("t", "g", _ -> {});
        seen.take();
        var closing = start(virtual, () -> {
            file.close();
            return Thread.interrupted();
        });
        assertTrue(closing.parked().interrupt().result());
        assertEquals("interrupted", seen.take());
        assertThrows(IllegalStateException.class, file::topics);
        assertTrue(ofAnotherBroker.isRunning());
        try (var again = EventBroker.at(folder.resolve("a.db"));
                var records = again.consume("t", "g")) {
            assertEquals(1, records.iterator().next().attempt());
        }
    }

    @Test
    void aHandlerThatClosesItsBrokerWaitsOnlyForOtherServices() throws Exception {
        Service other = broker.serve("next", "g", _ -> {
            permits.acquire();
            seen.add("other");
        });
        broker.send("next", "a");
        eventually(permits::hasQueuedThreads);
        broker.send("t", "a");
        broker.serve("t", "g", _ -> {
            broker.close();
            seen.add("closed");
        });
        eventually(() -> !other.isRunning());
        permits.release();
        assertEquals(List.of("other", "closed"), List.of(seen.take(), seen.take()));
    }

    @Test
    void aStoppedServiceHandlesNoMoreRecords() throws Exception {
        broker.serve("t", "g", record -> seen.add(record.payload())).stop();
        broker.send("t", "a");
        broker.close();
        assertTrue(seen.isEmpty());
    }

    /** A program whose hook closes the broker. Its handler never returns. */
    public static void main(String[] arguments) throws Exception {
        Closing.shutdownLimit = 1;
        var broker = EventBroker.at("memory:");
        var hook = new Thread(() -> {
            broker.close();
            System.out.println("the broker is closed");
        });
        Runtime.getRuntime().addShutdownHook(hook);
        broker.create("t", List.of("exits"));
        broker.send("t", "a");
        broker.serve("t", "exits", _ -> {
            System.exit(7);
        });
    }

    /** The same program with pub-sub. */
    static final class WithPubSub {
        public static void main(String[] arguments) {
            Closing.shutdownLimit = 1;
            var broker = new PubSub(new PubSubOptions().dispatcher(PubSub.Dispatcher.LANES));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                broker.close();
                System.out.println("the broker is closed");
            }));
            broker.createTopic("t");
            broker.subscribe("t", "exits", (_, _) -> {
                System.exit(7);
                return true;
            });
            broker.publish("t", "a");
        }
    }

    @Test
    void aHookDoesNotWaitForEverForAHandlerThatExits(@TempDir Path folder) throws Exception {
        assertExits(CloseTest.class, folder);
    }

    @Test
    void norForAHandlerOfPubSub(@TempDir Path folder) throws Exception {
        assertExits(WithPubSub.class, folder);
    }

    private static void assertExits(Class<?> program, Path folder) throws Exception {
        Process child = LibraryTest.startChild(program, "", folder, "-XX:TieredStopAtLevel=1");
        String output = LibraryTest.outputOf(child);
        assertTrue(output.contains("because the JVM is shutting down") && output.contains("is closed"), output);
        assertEquals(7, child.exitValue());
    }
}
