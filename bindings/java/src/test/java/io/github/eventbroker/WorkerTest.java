package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static io.github.eventbroker.Threads.eventually;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the corpus cannot say about loops and services. The topic has the records a and b in its only partition. */
class WorkerTest {
    interface Step {
        void run() throws InterruptedException;
    }

    @AutoClose
    final EventBroker broker = new EventBroker(10);

    @AutoClose
    final Warnings warnings = new Warnings();

    final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    @BeforeEach
    void publish() {
        broker.create("t", 1);
        broker.send("t", "a");
        broker.send("t", "b");
    }

    void see(HeldRecord record) {
        seen.add(record.payload() + record.attempt());
    }

    List<String> members() {
        return broker.describe("t").groups().getFirst().members();
    }

    /** Checks that the member has left, and which records and attempts the next member gets. */
    void assertRemaining(String... expected) {
        assertEquals(List.of(), members());
        seen.clear();
        for (var record : broker.consume("t", "g", new ConsumeOptions().timeout(Duration.ZERO))) {
            see(record);
        }
        assertEquals(List.of(expected), List.copyOf(seen));
    }

    @Test
    void aForLoopCountsNoException() {
        Records records = broker.consume("t", "g");
        assertThrows(NumberFormatException.class, () -> {
            try (records) {
                for (var record : records) {
                    Integer.parseInt(record.payload());
                }
            }
        });
        assertThrows(IllegalStateException.class, records::iterator);
        assertRemaining("a1", "b1");
    }

    @Test
    void zeroMeansNoLimitAndNoBackoff() {
        try (var records = broker.consume(
                "t",
                "g",
                new ConsumeOptions().maxAttempts(0).backoff(Duration.ZERO).timeout(Duration.ZERO))) {
            var loop = records.iterator();
            for (int i = 0; i < 4; i++) {
                assertTrue(loop.next().retryBecause("down"));
            }
        }
        assertRemaining("a5", "b1");
    }

    @Test
    void aParallelStreamDoesNotAcknowledgeAhead() {
        try (var records = broker.consume("t", "g", new ConsumeOptions().timeout(Duration.ZERO))) {
            var payloads = StreamSupport.stream(records.spliterator(), true).map(HeldRecord::payload);
            assertThrows(NumberFormatException.class, () -> payloads.forEach(Integer::parseInt));
        }
        assertRemaining("a1", "b1");
    }

    @Test
    void aRecordIsSettledOnlyOnce() {
        Predicate<HeldRecord> retry = record -> record.retryBecause("down");
        List<Predicate<HeldRecord>> steps =
                List.of(HeldRecord::release, retry, retry, record -> record.rejectBecause("bad"));
        try (var records = broker.consume("t", "g", new ConsumeOptions().maxAttempts(2))) {
            var loop = records.iterator();
            for (var step : steps) {
                HeldRecord record = loop.next();
                see(record);
                assertEquals(
                        List.of(false, true, false, false),
                        List.of(record.revoked(), step.test(record), record.revoked(), record.ack()));
            }
        }
        assertEquals(List.of("a1", "a1", "a2", "b1"), List.copyOf(seen));
        assertEquals(2, broker.failures("t", "g").size());
    }

    @Test
    void aSettledRecordIsNotRevokedAfterItsLoop() {
        HeldRecord record;
        try (var records = broker.consume("t", "g")) {
            record = records.iterator().next();
            assertTrue(record.ack());
        }
        assertFalse(record.revoked());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptEndsABusyLoopAndAWaitingLoop(boolean virtual) throws Exception {
        broker.consume("t", "g").forEach(_ -> {
            Thread.currentThread().interrupt();
        });
        assertTrue(Thread.interrupted());
        assertRemaining("b1");
        var loop = broker.consume("t", "g").iterator();
        assertTrue(start(virtual, () -> !loop.hasNext() && Thread.interrupted())
                .looping()
                .interrupt()
                .result());
        assertRemaining();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptGivesBackABatchThatWaitsToFill(boolean virtual) throws Exception {
        Records records = broker.consume("t", "g");
        broker.seek("t", "g", 0, 1); // a batch does not wait while its partition has a backlog
        var loop = records.batches(2, Duration.ofHours(1)).iterator();
        assertThrows(IllegalStateException.class, records::iterator);
        var task = start(virtual, () -> !loop.hasNext() && Thread.interrupted());
        eventually(() -> broker.inspect("t").groups().getFirst().inFlight() == 1);
        assertTrue(task.looping().interrupt().result());
        assertRemaining("b1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closeEndsAWaitingLoop(boolean virtual) throws Exception {
        broker.create("empty", 1);
        Records records = broker.consume("empty", "g");
        var loop = start(virtual, records.iterator()::hasNext).looping();
        records.close();
        assertFalse(loop.result());
        assertEquals(List.of(), warnings.with("of empty was not closed"));
    }

    @Test
    void aForgottenLoopLeavesAfterItsRecord() throws Exception {
        var options = new ConsumeOptions().handlerTimeout(HANG_LIMIT);
        var held = new AtomicReference<>(
                broker.consume("t", "g", options).iterator().next());
        System.gc();
        assertFalse(held.getAndSet(null).revoked());
        eventually(() -> {
            System.gc();
            return members().isEmpty();
        });
        assertFalse(warnings.with("a loop of group g of t was not closed").isEmpty());
        assertRemaining("a1", "b1");
        eventually(() -> !Threads.exists("eventbroker-t-g-supervisor"));
    }

    /** Gives the partition to a new loop, and returns whether that gets a record at once. */
    boolean takeOver() {
        try (var records =
                broker.consume("t", "g", new ConsumeOptions().member("first").timeout(Duration.ZERO))) {
            return records.iterator().hasNext();
        }
    }

    @Test
    void aRecordBelongsToItsVirtualThreadAndNotToTheCarrier() throws Exception {
        var task = start(true, () -> {
            try (var records = broker.consume("t", "g", new ConsumeOptions().member("second"))) {
                HeldRecord held = records.iterator().next();
                for (int i = 0; i < 100; i++) { // some of these threads get the same carrier
                    assertFalse(start(true, this::takeOver).result());
                }
                return takeOver() && held.revoked();
            }
        });
        assertTrue(task.result());
    }

    @Test
    void anInterruptThatAHandlerLeavesFailsNoOtherAttempt() throws Exception {
        var options =
                new ServeOptions().maxAttempts(3).backoff(Duration.ofMillis(1)).onError((record, _) -> see(record));
        Service service = broker.serve("t", "g", options, record -> {
            Wait.checkInterrupt();
            Thread.currentThread().interrupt();
            assertEquals("b", record.payload());
        });
        assertInstanceOf(
                AssertionError.class,
                assertThrows(CompletionException.class, () -> service.waitIdle(HANG_LIMIT))
                        .getCause());
        service.drain(HANG_LIMIT);
        assertEquals(List.of("a1", "a2", "a3"), List.copyOf(seen));
        assertEquals("a", broker.failures("t", "g").getFirst().record().payload());
        assertRemaining();
    }

    @Test
    void workersRunAtTheSameTimeAndEndWithTheBroker() throws Exception {
        broker.create("wide", 3);
        var all = new CyclicBarrier(3);
        Service service = broker.serve("wide", "g", new ServeOptions().workers(3), _ -> {
            assertFalse(Thread.currentThread().isDaemon(), "threads that a handler creates would be daemons");
            all.await();
        });
        List.of("a", "b", "c").forEach(payload -> broker.send("wide", payload));
        service.waitIdle(HANG_LIMIT);
        broker.close();
        eventually(() -> !Threads.exists("eventbroker-wide-g-"));
    }

    /** The limit is so short that it also comes before a handler has begun. */
    @Test
    void overdueHandlersAreInterruptedAndTheirThreadsFreed() throws Exception {
        var interrupted = new LinkedBlockingQueue<WeakReference<Thread>>();
        var options = new ServeOptions()
                .handlerTimeout(Duration.ofMillis(1))
                .maxAttempts(50)
                .backoff(Duration.ZERO);
        try (Service service = broker.serve("t", "g", options, _ -> {
            assertThrows(InterruptedException.class, () -> Thread.sleep(HANG_LIMIT));
            interrupted.add(new WeakReference<>(Thread.currentThread()));
        })) {
            eventually(() -> interrupted.size() == 100);
            eventually(() -> {
                System.gc();
                return interrupted.stream().allMatch(thread -> thread.refersTo(null));
            });
            assertTrue(service.isRunning());
        }
    }

    @Test
    void aReasonMayHaveHalfOfASurrogatePair() {
        Records records = broker.consume("t", "g", new ConsumeOptions().maxAttempts(1));
        assertThrows(
                ArithmeticException.class,
                () -> records.forEach(record -> {
                    assertThrows(IllegalArgumentException.class, () -> record.rejectBecause(null));
                    if (record.payload().equals("b")) {
                        throw new ArithmeticException("\uDE00");
                    }
                    record.retryBecause("\uD83D\uDE00 \uD83D");
                }));
        assertEquals(
                List.of("\uD83D\uDE00 \\ud83d", "java.lang.ArithmeticException: \\ude00"),
                broker.failures("t", "g").stream()
                        .map(EventBroker.Failure::reason)
                        .toList());
    }

    @Test
    void jitterShortensTheBackoff() throws Exception {
        var options = new ConsumeOptions()
                .handlerTimeout(Duration.ofMillis(1))
                .backoff(Duration.ofHours(1))
                .jitter(true);
        try (var records = broker.consume("t", "slow", options)) {
            records.iterator().next();
            String entry =
                    warnings.await("handler timed out: topic=t group=slow").getMessage();
            assertTrue(entry.matches(".* backoff=[345]\\dm.*"), entry);
        }
    }

    @Test
    void entriesHaveTheirExceptionAndLevel() throws Exception {
        var thrown = new Exception("half a pair: \uD83D");
        Service service = broker.serve("t", "logs", new ServeOptions().maxAttempts(1), _ -> {
            throw thrown;
        });
        assertSame(
                thrown,
                assertThrows(CompletionException.class, () -> service.waitIdle(HANG_LIMIT))
                        .getCause());
        assertSame(thrown, warnings.await("handler failed: topic=t group=logs").getThrown());
        broker.deleteTopic("t");
        assertEquals(
                Level.SEVERE,
                warnings.await("service ended: topic=t group=logs").getLevel());
    }

    @Test
    void aFailureCountsEvenIfItCannotBeDescribedOrLogged() throws Exception {
        Logger.getLogger("io.github.eventbroker").setFilter(_ -> {
            throw new AssertionError();
        });
        Service service = broker.serve("t", "g", new ServeOptions().maxAttempts(1), _ -> {
            throw new Exception() {
                @Override
                public String getMessage() {
                    throw new StackOverflowError();
                }
            };
        });
        service.drain();
        assertEquals(2, broker.failures("t", "g").size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptEndsEveryWaitForAService(boolean virtual) throws Exception {
        var finish = new Semaphore(0);
        Service service = broker.serve("t", "g", record -> {
            see(record);
            finish.acquire();
        });
        seen.take();
        List<Step> waits = List.of(service::await, service::drain, () -> service.waitIdle(HANG_LIMIT), service::stop);
        for (Step wait : waits) {
            assertTrue(service.isRunning());
            var task = start(virtual, () -> {
                wait.run();
                return null;
            });
            assertInstanceOf(
                    InterruptedException.class, task.parked().interrupt().failure());
        }
        assertFalse(service.isRunning());
        var closing = start(virtual, Executors.callable(service::close)).parked();
        finish.release();
        closing.result();
        assertRemaining("b1");
    }

    @Test
    void aLateListenerIsInterrupted() throws Exception {
        broker.create("empty", 1);
        var options = new ServeOptions()
                .onAssigned(_ -> {
                    seen.add("assigned");
                    Thread.sleep(HANG_LIMIT);
                })
                .onRevoked(_ -> seen.add("revoked, interrupted: " + Thread.interrupted()));
        Service service = broker.serve("empty", "g", options, this::see);
        seen.take();
        assertEquals(List.of(), service.stop(Duration.ZERO));
        service.close();
        assertEquals(List.of("revoked, interrupted: false"), List.copyOf(seen));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLateHandlerIsInterruptedAndHasNotFailed(boolean byInterrupt) throws Exception {
        var options = new ServeOptions()
                .workers(2)
                .onError((_, _) -> seen.add("failed"))
                .onAssigned(_ -> seen.add("assigned"))
                .onRevoked(_ -> {
                    Wait.checkInterrupt();
                    seen.add("revoked");
                });
        var held = new CompletableFuture<HeldRecord>();
        Service service = broker.serve("t", "g", options, record -> {
            held.complete(record);
            see(record);
            Thread.sleep(HANG_LIMIT);
        });
        assertEquals(Set.of("assigned", "a1"), Set.of(seen.take(), seen.take()));
        if (byInterrupt) {
            Thread.currentThread().interrupt();
            service.close();
            assertTrue(Thread.interrupted());
        } else {
            assertEquals(List.of(held.get()), service.stop(Duration.ZERO));
        }
        service.close();
        assertEquals(List.of("revoked"), List.copyOf(seen));
        assertThrows(TimedOutException.class, () -> service.drain(Duration.ZERO));
        assertRemaining("a1", "b1");
    }

    @Test
    void aDrainThatLeavesRecordsThrowsAndInterruptsItsHandlers() throws Exception {
        Service service = broker.serve("t", "g", record -> {
            see(record);
            assertThrows(InterruptedException.class, () -> Thread.sleep(HANG_LIMIT));
            seen.add("interrupted");
        });
        assertEquals("a1", seen.take());
        var thrown = assertThrows(TimedOutException.class, () -> service.drain(Duration.ofMillis(1)));
        assertTrue(thrown.getMessage().contains("drain has left 2 records"), thrown.getMessage());
        assertEquals("interrupted", seen.take());
        assertFalse(service.isRunning());
        assertRemaining("a1", "b1");
    }

    @Test
    void aClosedServiceIsFreed() throws Exception {
        var service = new AtomicReference<>(broker.serve("t", "g", _ -> {}));
        var weak = new WeakReference<>(service.get());
        service.getAndSet(null).close();
        eventually(() -> {
            System.gc();
            return weak.refersTo(null);
        });
    }

    @Test
    void closingABorrowedBrokerLeavesItsServicesAndTopicsOpen() throws Exception {
        var borrowed = EventBroker.fromHandle(broker.handle());
        Topic topic = borrowed.topic("t");
        Service service = borrowed.serve("t", "g", this::see);
        borrowed.close();
        topic.send("c", new SendOptions(), HANG_LIMIT);
        service.drain(HANG_LIMIT);
        assertEquals(List.of("a1", "b1", "c1"), List.copyOf(seen));
    }
}
