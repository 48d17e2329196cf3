package io.github.eventbroker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A call that waits in vain lasts for its timeout. The topic "full" has no room, and "empty" has no record. */
class TimeoutTest {
    static final Duration TIMEOUT = Duration.ofMillis(40);

    @AutoClose
    final EventBroker broker = new EventBroker(1);

    @AutoClose
    final Warnings warnings = new Warnings();

    final CompletableFuture<Boolean> ended = new CompletableFuture<>(); // handlers wait for it, even if interrupted

    @BeforeEach
    void createTopics() {
        broker.create("empty", 1);
        fill(broker);
    }

    @AfterEach
    void endHandlers() {
        ended.complete(true);
    }

    static void fill(EventBroker broker) {
        broker.create("full", 1);
        broker.createGroup("full", "g");
        broker.publish("full", 0, "a");
    }

    /** Makes the call three times, because a busy machine can stretch a wait that is too short. */
    static void assertWaits(Executable call) throws Throwable {
        for (int i = 0; i < 3; i++) {
            long start = System.nanoTime();
            call.execute();
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            assertTrue(waited.compareTo(TIMEOUT.minusMillis(2)) >= 0, waited.toString()); // clocks may be rounded
        }
    }

    static void assertWaits(Class<? extends BrokerException> error, Executable call) throws Throwable {
        assertWaits(() -> assertThrows(error, call));
    }

    /** Returns a service whose handler has begun, and does not return during the test. */
    Service hangingService() {
        var begun = new CompletableFuture<Void>();
        Service service = broker.serve("full", "g", _ -> {
            begun.complete(null);
            ended.join();
        });
        begun.join();
        return service;
    }

    @Test
    void sending(@TempDir Path folder) throws Throwable {
        var options = new SendOptions();
        Topic topic = broker.topic("full");
        assertWaits(FullException.class, () -> topic.send("b", options, TIMEOUT));
        assertWaits(FullException.class, () -> broker.sendBytes("full", new byte[1], options, TIMEOUT));
        assertWaits(FullException.class, () -> topic.sendBytes(new byte[1], options, TIMEOUT));
        var records = List.of(new ProducerRecord("b"));
        assertWaits(FullException.class, () -> topic.sendMany(records, TIMEOUT));
        try (var file = EventBroker.at(folder.resolve("broker"), new ConnectOptions().capacityPerPartition(1))) {
            fill(file);
            assertWaits(FullException.class, () -> file.send("full", "b", options, TIMEOUT));
        }
    }

    @Test
    void taking() throws Throwable {
        Consumer consumer = broker.topic("empty").join("g", "m");
        consumer.nextRebalance(Duration.ZERO);
        assertWaits(() ->
                assertEquals(List.of(), consumer.next(List.of(), 1, TIMEOUT).records()));
        assertWaits(() -> assertNull(consumer.nextRebalance(TIMEOUT)));

        var options = new ConsumeOptions().timeout(TIMEOUT);
        assertWaits(() ->
                assertFalse(broker.consume("empty", "h", options).iterator().hasNext()));
        assertWaits(() -> {
            try (var records = broker.consume("empty", "h", options)) {
                assertFalse(records.batches(2).iterator().hasNext());
            }
        });
        assertWaits(() -> {
            try (var records = broker.consume("full", "g")) {
                assertEquals(1, records.batches(2, TIMEOUT).iterator().next().size());
            }
        });
    }

    @Test
    void waitingForIdle() throws Throwable {
        Service service = hangingService();
        assertWaits(TimedOutException.class, () -> broker.waitIdle("full", "g", TIMEOUT));
        assertWaits(TimedOutException.class, () -> service.waitIdle(TIMEOUT));
    }

    @Test
    void stopping() throws Throwable {
        Service service = hangingService();
        assertWaits(TimedOutException.class, () -> service.await(TIMEOUT));
        assertWaits(TimedOutException.class, () -> service.drain(TIMEOUT));
        assertWaits(() -> assertEquals(1, service.stop(TIMEOUT).size()));
    }

    @Test
    void publishing() throws Throwable {
        try (var pubsub = new PubSub(PubSubTest.with("LANES").blockTimeout(TIMEOUT))) {
            pubsub.createTopic("t", 1);
            pubsub.subscribe("t", "s", new SubscribeOptions().policy(PubSub.Policy.BLOCK), (_, _) -> ended.join());
            pubsub.publish("t", "a");
            try (var borrowed = PubSub.fromHandle(pubsub.handle())) {
                assertWaits(TimedOutException.class, () -> pubsub.publish("t", "b"));
                assertWaits(TimedOutException.class, () -> borrowed.publish("t", "b"));
                assertWaits(TimedOutException.class, () -> pubsub.waitIdle(TIMEOUT));
            } finally {
                endHandlers(); // close waits for them
            }
        }
    }
}
