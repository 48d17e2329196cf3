package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.eventbroker.Consumer.Outcome;
import io.github.eventbroker.Consumer.Rebalance;
import io.github.eventbroker.Consumer.Settlement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The topic "empty" has no record, and the topic "full" has no room. */
class WaitTest {
    @AutoClose
    final EventBroker broker = new EventBroker(1);

    Consumer consumer;

    @BeforeEach
    void createTopics() {
        broker.create("empty", 1);
        broker.create("full", 1);
        broker.publish("full", 0, "a");
        broker.join("full", "g", "m");
        consumer = broker.topic("empty").join("g", "m");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptEndsEveryWait(boolean virtual) throws Exception {
        assertEquals(new Rebalance(List.of(), List.of(0)), consumer.nextRebalance(Duration.ZERO));
        assertNull(consumer.nextRebalance(Duration.ofMillis(1)));
        List<Callable<?>> parking = List.of(
                () -> consumer.next(List.of(), 1, HANG_LIMIT),
                () -> broker.send("full", "b", new SendOptions(), HANG_LIMIT));
        for (Callable<?> wait : parking) {
            assertInstanceOf(
                    InterruptedException.class,
                    start(virtual, wait).parked().interrupt().failure());
        }
        List<Callable<?>> sliced = List.of(() -> consumer.nextRebalance(HANG_LIMIT), () -> {
            broker.waitIdle("full", "g", HANG_LIMIT);
            return null;
        });
        for (Callable<?> wait : sliced) {
            var task = start(virtual, wait);
            assertInstanceOf(
                    InterruptedException.class,
                    (virtual ? task.parked() : task).interrupt().failure());
        }
        broker.seek("full", "g", 0, 1);
        assertEquals(1, broker.publish("full", 0, "c"), "the interrupted record must have left the queue");
    }

    /** Room and an interrupt come at almost the same time, in either order. */
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void anInterruptedSendThrowsOnlyIfNothingIsPublished(boolean virtual, boolean batch) throws Exception {
        Callable<Receipt> send = batch
                ? () -> broker.sendMany("full", List.of(new ProducerRecord("b")), HANG_LIMIT)
                        .getFirst()
                : () -> broker.send("full", "b", new SendOptions(), HANG_LIMIT);
        for (int offset = 1; offset <= 30; offset++) {
            var bothDone = new CompletableFuture<Void>();
            var task = start(virtual, () -> {
                Receipt receipt;
                try {
                    receipt = send.call();
                } catch (InterruptedException _) {
                    receipt = null;
                }
                bothDone.join();
                assertEquals(receipt != null, Thread.interrupted(), "only the exception may clear the interrupt");
                return receipt;
            });
            task.parked();
            if (offset % 2 == 0) {
                task.interrupt();
                broker.seek("full", "g", 0, offset);
            } else {
                broker.seek("full", "g", 0, offset);
                task.interrupt();
            }
            bothDone.complete(null);
            if (task.result() == null) {
                assertEquals(offset, broker.publish("full", 0, "c"), "the call has thrown, so its room must be free");
            } else {
                assertEquals(new Receipt(0, offset, false), task.result());
            }
            assertEquals(offset + 1, broker.inspect("full").sent());
        }
    }

    @Test
    void aVirtualThreadWaitsInTheLibraryInSlices() throws Exception {
        record Attempt(boolean virtual, long millis) {}
        Callable<Attempt> wait = () -> Wait.inSlices(
                broker.handle,
                Deadline.after(Deadline.NO_LIMIT),
                millis -> new Attempt(Thread.currentThread().isVirtual(), millis));
        for (int i = 0; i < 300; i++) { // more than there are helpers
            Attempt attempt = start(true, wait).result();
            assertFalse(attempt.virtual);
            assertTrue(attempt.millis > 0, "sleeping would miss a brief state");
            assertTrue(attempt.millis < 100, "an interrupt must end the wait within 100 ms");
        }
    }

    @Test
    void anInterruptedNextSettlesAndTakesNothing() throws Exception {
        Consumer full = broker.topic("full").consumer("g", "m");
        var retry = new Settlement(full.next(List.of(), 1, HANG_LIMIT).records().getFirst(), Outcome.RETRY);
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> full.next(List.of(retry), 1, HANG_LIMIT));
        assertEquals(
                2, full.next(List.of(), 1, Duration.ZERO).records().getFirst().attempt());
    }

    @Test
    void closeEndsEveryWait() throws Exception {
        var next = start(true, () -> consumer.next(List.of(), 1, HANG_LIMIT)).parked();
        var send = start(true, () -> broker.send("full", "b", new SendOptions(), HANG_LIMIT))
                .parked();
        Records records = broker.consume("empty", "h");
        var loop = start(true, records.iterator()::hasNext).parked();
        consumer.nextRebalance(Duration.ZERO);
        var rebalance = start(true, () -> consumer.nextRebalance(HANG_LIMIT)).parked();
        broker.close();
        assertEquals(List.of(0), rebalance.result().revoked());
        assertEquals(List.of(), next.result().records());
        assertInstanceOf(IllegalStateException.class, send.failure());
        assertFalse(loop.result());
    }

    @Test
    void thousandsOfVirtualThreadsWaitWithoutTheirCarriers() throws Exception {
        var loops = IntStream.range(0, 2000)
                .mapToObj(n -> broker.consume("empty", "g" + n))
                .toList();
        var tasks = loops.stream()
                .map(loop -> start(true, () -> loop.iterator().next().payload()))
                .toList();
        for (var task : tasks) {
            task.parked();
        }
        broker.send("empty", "a");
        for (var task : tasks) {
            assertEquals("a", task.result());
        }
        loops.forEach(Records::close);
    }

    @Test
    void noWakeUpIsLost() throws Exception {
        int each = 300;
        List<Threads.Task<?>> tasks = new ArrayList<>();
        for (boolean virtual : List.of(false, true, true)) {
            tasks.add(start(virtual, () -> {
                for (int i = 0; i < each; i++) {
                    ConsumerRecord record =
                            consumer.next(List.of(), 1, HANG_LIMIT).records().getFirst();
                    consumer.next(List.of(new Settlement(record, Outcome.ACK)), 0, Duration.ZERO);
                }
                return null;
            }));
        }
        for (int i = 0; i < each * tasks.size(); i++) {
            assertEquals(new Receipt(0, i, false), broker.send("empty", "a", new SendOptions(), HANG_LIMIT));
        }
        for (var task : tasks) {
            task.result();
        }
    }
}
