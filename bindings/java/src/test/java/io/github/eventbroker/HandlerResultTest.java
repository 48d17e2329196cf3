package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static io.github.eventbroker.Threads.eventually;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the result of a handler, or of a loop's action, does to its record. The topic has one record. */
class HandlerResultTest {
    /** A future that reports when a thread begins to wait for it. */
    static final class Pending extends CompletableFuture<Object> {
        final CompletableFuture<Void> awaited = new CompletableFuture<>();

        @Override
        public Object get() throws InterruptedException, ExecutionException {
            awaited.complete(null);
            return super.get();
        }
    }

    @AutoClose
    final EventBroker broker = new EventBroker(1);

    @AutoClose
    final Warnings warnings = new Warnings();

    final ServeOptions once = new ServeOptions().maxAttempts(1);

    @BeforeEach
    void send() {
        broker.create("t", 2, List.of("g"));
        broker.publish("t", 0, "a");
    }

    Records consume() {
        return broker.consume("t", "g", new ConsumeOptions().maxAttempts(1).timeout(Duration.ZERO));
    }

    void assertFailed(String reason) {
        String found = broker.failures("t", "g").getFirst().reason();
        assertTrue(found.contains(reason), found);
    }

    void assertAcknowledged() throws InterruptedException {
        broker.waitIdle("t", "g", Duration.ZERO);
        assertEquals(List.of(), broker.failures("t", "g"));
    }

    void assertReleased() {
        try (var records = consume()) {
            assertEquals(1, records.iterator().next().attempt());
        }
    }

    static Future<Object> run(Callable<Object> work) {
        var task = new FutureTask<>(work);
        task.run();
        return task;
    }

    static Stream<Arguments> failures() {
        var down = new IOException("down");
        var cancelled = new FutureTask<>(() -> 1);
        cancelled.cancel(false);
        Flow.Publisher<Object> publisher = _ -> {};
        return Stream.of(
                arguments(false, "the handler returned false; if that is no failure, return nothing"),
                arguments(-1L, "the handler returned -1, as publish does for a full partition; use send"),
                arguments(-1, "returned -1"),
                arguments(new long[] {0, -1}, "returned -1"),
                arguments(down, "IOException: down"),
                arguments(new AssertionError("wrong"), "AssertionError: wrong"),
                arguments(new Throwable("odd"), "Throwable: odd"),
                arguments(IOException.class, "returned class java.io.IOException; throw"),
                arguments(failedFuture(down), "IOException: down"),
                arguments(CompletableFuture.failedStage(down), "IOException: down"),
                arguments(failedFuture(new InterruptedException("other")), "InterruptedException: other"),
                arguments(run(() -> Integer.parseInt("x")), "NumberFormatException"),
                arguments(cancelled, "returned a future that was cancelled"),
                arguments(completedFuture(false), "returned false"),
                arguments(run(() -> List.of(failedFuture(down))), "IOException: down"),
                arguments(List.of(completedFuture(1), failedFuture(down), false), "returned false"),
                arguments(Set.of(completedFuture(-1L)), "returned -1"),
                arguments(new Future<?>[] {null, failedFuture(down)}, "IOException: down"),
                arguments(Map.of("a", failedFuture(down)), "IOException: down"),
                arguments(Optional.of(failedFuture(down)), "IOException: down"),
                arguments(Stream.of(1).map(n -> n), "whose work may not have run; finish the work in the handler"),
                arguments(completedFuture(IntStream.of(1)), "whose work may not have run"),
                arguments(new Thread(), "whose work may not have run"),
                arguments((Callable<Integer>) () -> 1, "whose work may not have run"),
                arguments(publisher, "whose work may not have run"));
    }

    static Stream<Arguments> successes() {
        var cycle = new CompletableFuture<Object>();
        cycle.complete(Arrays.asList(cycle, null));
        return Stream.of(
                        null,
                        true,
                        0L,
                        EventBroker.DELAYED,
                        -1.0,
                        "",
                        String.class,
                        new byte[] {-1},
                        new long[] {0},
                        new Receipt(0, 0, false),
                        Optional.empty(),
                        List.of(),
                        Map.of("paid", false),
                        completedFuture(null),
                        CompletableFuture.completedStage(true),
                        List.of(run(() -> 1), completedFuture(2)),
                        cycle)
                .map(result -> arguments(new Object[] {result}));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("failures")
    void aFailureFailsTheAttemptOfAService(Object result, String reason) throws Exception {
        broker.serve("t", "g", once, _ -> result).drain();
        assertFailed(reason);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("failures")
    void aFailureFailsTheAttemptAndEndsALoop(Object result, String reason) {
        var thrown = assertThrows(Throwable.class, () -> consume().forEach(_ -> result));
        assertTrue(thrown.toString().contains(reason), thrown.toString());
        assertFailed(reason);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("successes")
    void anyOtherResultAcknowledges(Object result) throws Exception {
        broker.serve("t", "g", once, _ -> result).drain();
        assertAcknowledged();
        broker.publish("t", 0, "b");
        consume().forEach(_ -> result);
        assertAcknowledged();
    }

    @Test
    void aRecordIsRetriedUntilPublishFindsRoom() throws Exception {
        broker.create("next", 1, List.of("g"));
        broker.publish("next", 0, "old");
        try (var service = broker.serve("t", "g", record -> broker.publish("next", 0, record.payload()))) {
            assertThrows(CompletionException.class, () -> service.waitIdle(HANG_LIMIT));
            var forwarded = new ArrayList<String>();
            try (var records = broker.consume("next", "g")) {
                records.forEach(record -> {
                    forwarded.add(record.payload());
                    if (forwarded.size() == 2) {
                        records.stop();
                    }
                });
            }
            assertEquals(List.of("old", "a"), forwarded);
        }
    }

    @Test
    void theResultOfAGenericMethodReferenceCounts() throws Exception {
        java.util.function.Function<HeldRecord, Boolean> bill = _ -> false;
        broker.serve("t", "g", once, bill::apply).drain();
        assertFailed("returned false");
    }

    @Test
    void aFailureDoesNotEndTheWait() {
        var pending = new Pending();
        pending.complete(null);
        assertThrows(RuntimeException.class, () -> consume().forEach(_ -> List.of(completedFuture(false), pending)));
        assertTrue(pending.awaited.isDone());
    }

    @Test
    void aRecordIsHeldUntilAllFuturesAreDone() throws Exception {
        var down = new IOException("down");
        var pending = new Pending();
        try (var service = broker.serve("t", "g", once, _ -> List.of(failedFuture(down), pending))) {
            pending.awaited.get();
            assertEquals(1, broker.inspect("t").groups().getFirst().inFlight());
            pending.complete(null);
            var thrown = assertThrows(CompletionException.class, () -> service.waitIdle(HANG_LIMIT));
            assertSame(down, thrown.getCause());
        }
    }

    @Test
    void aTimeLimitCancelsTheFutures() throws Exception {
        var first = new Pending();
        var second = new FutureTask<>(() -> 1);
        broker.serve("t", "g", once.handlerTimeout(Duration.ofMillis(1)), _ -> List.of(first, List.of(second)));
        eventually(() -> first.isCancelled() && second.isCancelled());
        broker.waitIdle("t", "g", HANG_LIMIT);
        assertEquals(1, broker.failures("t", "g").size());
    }

    @Test
    void aStopThatGivesUpCancelsTheFutureAndCostsNoAttempt() throws Exception {
        var pending = new Pending();
        Service service = broker.serve("t", "g", once, _ -> pending);
        pending.awaited.get();
        assertEquals(1, service.stop(Duration.ZERO).size());
        eventually(pending::isCancelled);
        assertReleased();
    }

    @Test
    void anInterruptCancelsTheFutureOfALoopAndCostsNoAttempt() throws Exception {
        var pending = new Pending();
        var loop = Threads.start(false, () -> {
            consume().forEach(_ -> pending);
            return Thread.interrupted();
        });
        pending.awaited.get();
        assertTrue(loop.interrupt().result());
        assertTrue(pending.isCancelled());
        assertReleased();
    }

    @Test
    void aSettledRecordHasNoFailureByItsResult() throws Exception {
        try (var service = broker.serve("t", "g", once, record -> !record.ack())) {
            service.waitIdle(HANG_LIMIT);
        }
        broker.publish("t", 0, "b");
        consume().forEach(record -> !record.ack());
        broker.publish("t", 0, "c");
        consume().batches(2).forEach(batch -> !batch.getFirst().ack());
        broker.publish("t", 0, "d");
        consume().batches(2).forEach(batch -> {
            batch.ack();
            return false;
        });
        assertAcknowledged();
    }

    @Test
    void aFailureOfABatchFailsItsUnsettledRecords() {
        broker.publish("t", 1, "b");
        var thrown = assertThrows(
                CompletionException.class,
                () -> consume().batches(2).forEach(batch -> {
                    batch.getFirst().ack();
                    return failedFuture(new IOException("down"));
                }));
        assertInstanceOf(IOException.class, thrown.getCause());
        assertEquals(1, broker.pending("t", "g", 2).size());
    }
}
