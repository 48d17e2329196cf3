package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stop ends the waits for room of the threads that it waits for. Each test has many, because they last a second. */
class RoomTest {
    @AutoClose
    final Warnings warnings = new Warnings();

    final Semaphore sending = new Semaphore(0);
    final AtomicInteger refused = new AtomicInteger();
    EventBroker broker;

    /** The topic t has one record, and the topic full has no room. */
    void open(EventBroker opened) {
        broker = opened;
        broker.create("t");
        broker.create("full");
        broker.send("t", "a");
        broker.send("full", "a");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    Object send() {
        return waitForRoom(() -> broker.send("full", "b", new SendOptions(), HANG_LIMIT));
    }

    Object waitForRoom(Callable<?> send) {
        sending.release();
        var full = assertThrows(FullException.class, send::call);
        refused.incrementAndGet();
        throw full;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopEndsTheWaitsOfItsThreadsAndCostsNoAttempt(boolean inFile, @TempDir Path folder) throws Exception {
        var options = new ConnectOptions().capacityPerPartition(1);
        open(EventBroker.at(inFile ? folder.resolve("a.db").toString() : "memory:", options));
        List<String> groups = List.of("handler", "batch", "topic", "error", "platform", "virtual", "batches");
        broker.create("t", groups);
        var unrelated = List.of(
                start(false, () -> broker.send("full", "c", new SendOptions(), HANG_LIMIT)),
                start(true, () -> broker.send("full", "c", new SendOptions(), HANG_LIMIT)));
        List<Service> services = List.of(
                broker.serve("t", "handler", _ -> send()),
                broker.serveBatches(
                        "t",
                        "batch",
                        _ -> waitForRoom(() -> broker.sendMany("full", List.of(new ProducerRecord("b")), HANG_LIMIT))),
                broker.serve(
                        "t",
                        "topic",
                        _ -> waitForRoom(() -> broker.topic("full").send("b", new SendOptions(), HANG_LIMIT))),
                broker.serve("t", "error", new ServeOptions().onError((_, _) -> send()), _ -> false),
                broker.serve("full", "listener", new ServeOptions().onAssigned(_ -> send()), _ -> false));
        List<Records> loops = groups.subList(4, 7).stream()
                .map(group -> broker.consume("t", group))
                .toList();
        var bodies = List.of(
                start(false, Executors.callable(() -> loops.get(0).forEach(_ -> send()))),
                start(true, Executors.callable(() -> loops.get(1).forEach(_ -> send()))),
                start(true, Executors.callable(() -> loops.get(2).batches(2).forEach(_ -> send()))));
        sending.acquire(8);

        loops.forEach(Records::stop);
        var stops = new ArrayList<Threads.Task<?>>();
        services.forEach(service -> stops.add(start(true, () -> service.stop(HANG_LIMIT))));
        for (var stop : stops) {
            assertEquals(List.of(), stop.result());
        }
        bodies.forEach(body -> assertInstanceOf(FullException.class, body.failure()));
        assertEquals(8, refused.get());
        for (var sender : unrelated) {
            assertFalse(sender.future().isDone());
            assertInstanceOf(InterruptedException.class, sender.interrupt().failure());
        }
        for (String group : groups) {
            if (!group.equals("error")) { // its handler has failed before the stop
                try (var records = broker.consume("t", group)) {
                    assertEquals(1, records.iterator().next().attempt(), group);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closingAPubSubEndsTheWaitsOfItsHandlers(boolean virtual) throws Exception {
        open(new EventBroker(1));
        var unrelated = new ArrayList<Threads.Task<?>>();
        var closings = new ArrayList<Threads.Task<?>>();
        for (var dispatcher : PubSub.Dispatcher.values()) {
            var pubsub = new PubSub(new PubSubOptions().dispatcher(dispatcher));
            pubsub.createTopic("t");
            pubsub.subscribe("t", "s", (_, _) -> send() != null);
            pubsub.publish("t", "a");
            if (dispatcher == PubSub.Dispatcher.SYNCHRONOUS) {
                closings.add(start(virtual, pubsub::drain));
            }
            sending.acquire();
            for (int i = 0; i < 20; i++) { // some of these threads get the carrier of the drain
                unrelated.add(start(true, () -> broker.send("full", "c", new SendOptions(), HANG_LIMIT))
                        .parked());
            }
            closings.add(start(true, Executors.callable(pubsub::close)));
        }
        for (var closing : closings) {
            closing.result();
        }
        assertEquals(3, refused.get());
        unrelated.forEach(sender ->
                assertInstanceOf(InterruptedException.class, sender.interrupt().failure()));
    }
}
