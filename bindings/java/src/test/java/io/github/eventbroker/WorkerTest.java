package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static io.github.eventbroker.Threads.eventually;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loops and services. The topic has the records a and b in its only partition. */
class WorkerTest {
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
    void breakGivesBackAndStopAcknowledges() {
        try (var records = broker.consume("t", "g")) {
            for (var _ : records) {
                break;
            }
            assertThrows(IllegalStateException.class, records::iterator);
        }
        Records records = broker.consume("t", "g");
        for (var record : records) {
            see(record);
            records.stop();
        }
        assertEquals(List.of("a1"), List.copyOf(seen));
        assertRemaining("b1");
        assertRemaining();
    }

    @Test
    void forEachCountsAnException() {
        Records records = broker.consume("t", "g", new ConsumeOptions().backoff(Duration.ZERO));
        assertThrows(NumberFormatException.class, () -> records.forEach(record -> Integer.parseInt(record.payload())));
        assertRemaining("a2", "b1");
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
        List<Predicate<HeldRecord>> steps =
                List.of(HeldRecord::release, HeldRecord::retry, HeldRecord::retry, HeldRecord::reject);
        try (var records = broker.consume("t", "g", new ConsumeOptions().maxAttempts(2))) {
            var loop = records.iterator();
            for (var step : steps) {
                HeldRecord record = loop.next();
                see(record);
                assertEquals(
                        List.of(false, true, true, false),
                        List.of(record.revoked(), step.test(record), record.revoked(), record.ack()));
            }
        }
        assertEquals(List.of("a1", "a1", "a2", "b1"), List.copyOf(seen));
        assertEquals(2, broker.deadLetters("t", "g").size());
    }

    @Test
    void theBackoffDoublesUpToTenSeconds() {
        var member = new Member(broker, "t", "g", null, 0, 100);
        assertEquals(
                List.of(100L, 200L, 6400L, 10_000L),
                Stream.of(1, 2, 7, 65).map(n -> member.restAfter(n).toMillis()).toList());
        assertFalse(member.isLast(Integer.MAX_VALUE));
    }

    @Test
    void aServiceLogsWhatBecomesOfARecord() throws Exception {
        try (var small = new EventBroker(1)) {
            small.create("small", 1);
            var options = new ServeOptions().backoff(Duration.ofMillis(2));
            small.serve("small", "logs", options, record -> Integer.parseInt(record.payload()));
            small.send("small", "a");
            small.send("small", "b", new SendOptions(), HANG_LIMIT);
            eventually(() -> !warnings.with("logs of small has no room for another dead letter")
                    .isEmpty());
        }
        assertEquals(
                List.of(
                        "attempt=1] comes again after 2 ms",
                        "attempt=2] comes again after 4 ms",
                        "attempt=3] is a dead letter now"),
                warnings.with("small, partition=0, offset=0").stream()
                        .map(text -> text.replaceAll(".*, ", ""))
                        .toList());
    }

    @Test
    void anInterruptEndsABusyLoopAndAWaitingLoop() throws Exception {
        broker.consume("t", "g").forEach(_ -> Thread.currentThread().interrupt());
        assertTrue(Thread.interrupted());
        assertRemaining("b1");
        var loop = broker.consume("t", "g").iterator();
        assertTrue(start(true, () -> !loop.hasNext() && Thread.interrupted())
                .parked()
                .interrupt()
                .result());
        assertRemaining();
    }

    @Test
    void aForgottenLoopLeavesAfterItsRecord() throws Exception {
        var held = new AtomicReference<>(broker.consume("t", "g").iterator().next());
        var loop = new WeakReference<>(held.get().loop);
        System.gc();
        assertFalse(loop.refersTo(null));
        assertFalse(held.getAndSet(null).revoked());
        eventually(() -> {
            System.gc();
            return members().isEmpty();
        });
        assertRemaining("a1", "b1");
    }

    @Test
    void aRemovedMemberLeavesItsSuccessorAlone() {
        var named = new ConsumeOptions().member("m");
        Records records = broker.consume("t", "g", named);
        assertThrows(IllegalArgumentException.class, () -> broker.consume("t", "g", named));
        broker.leave("t", "g", "m");
        broker.join("t", "g", "m");
        assertThrows(IllegalArgumentException.class, () -> records.forEach(this::see));
        assertEquals(List.of("m"), members());
    }

    @Test
    void aServiceRetriesAndGivesUp() throws Exception {
        var options = new ServeOptions().backoff(Duration.ofMillis(1)).onError((record, _) -> see(record));
        Service service = broker.serve("t", "g", options, record -> {
            Wait.checkInterrupt();
            Thread.currentThread().interrupt();
            assertEquals("b", record.payload());
        });
        assertInstanceOf(
                AssertionError.class,
                assertThrows(CompletionException.class, () -> service.waitIdle(HANG_LIMIT))
                        .getCause());
        assertTrue(service.drain(HANG_LIMIT));
        assertEquals(List.of("a1", "a2", "a3"), List.copyOf(seen));
        assertEquals("a", broker.deadLetters("t", "g").getFirst().payload());
        assertRemaining();
    }

    @Test
    void workersRunAtTheSameTimeAndEndWithTheBroker() throws Exception {
        broker.create("wide", 3);
        var all = new CyclicBarrier(3);
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        Service service = broker.serve("wide", "g", new ServeOptions().workers(3), _ -> {
            threads.add(Thread.currentThread());
            all.await();
        });
        List.of("a", "b", "c").forEach(payload -> broker.send("wide", payload));
        service.waitIdle(HANG_LIMIT);
        broker.close();
        eventually(() -> threads.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void closeWaitsForTheHandler() throws Exception {
        var finish = new Semaphore(0);
        Service service = broker.serve("t", "g", record -> {
            see(record);
            finish.acquire();
        });
        seen.take();
        var closing = start(true, Executors.callable(service::close)).parked();
        finish.release();
        closing.result();
        assertRemaining("b1");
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
        Service service = broker.serve("t", "g", options, record -> {
            see(record);
            Thread.sleep(HANG_LIMIT);
        });
        assertEquals(Set.of("assigned", "a1"), Set.of(seen.take(), seen.take()));
        if (byInterrupt) {
            Thread.currentThread().interrupt();
            service.close();
            assertTrue(Thread.interrupted());
        } else {
            assertEquals(
                    List.of("a"),
                    service.stop(Duration.ZERO).stream()
                            .map(HeldRecord::payload)
                            .toList());
        }
        service.close();
        assertEquals(List.of("revoked"), List.copyOf(seen));
        assertFalse(service.drain(Duration.ZERO));
        assertRemaining("a1", "b1");
    }

    @Test
    void aHandlerStopsItsService() throws Exception {
        var service = new CompletableFuture<Service>();
        service.complete(broker.serve("t", "g", _ -> service.get().drain(HANG_LIMIT)));
        eventually(() -> members().isEmpty());
        assertRemaining("b1");
    }

    @Test
    void handlersStopTheServicesOfEachOther() throws Exception {
        var both = new CyclicBarrier(2);
        var services = new CompletableFuture<List<Service>>();
        Service.Handler stopAll = _ -> {
            both.await();
            services.get().forEach(Service::close);
        };
        services.complete(List.of(broker.serve("t", "g", stopAll), broker.serve("t", "h", stopAll)));
        eventually(() -> broker.describe("t").groups().stream()
                .allMatch(group -> group.members().isEmpty()));
        assertRemaining("b1");
    }

    @Test
    void aHandlerWaitsForAServiceThatWaitsForAThird() throws Exception {
        var busy = new CompletableFuture<Thread>();
        Service third = broker.serve("t", "h", record -> {
            see(record);
            Thread.sleep(HANG_LIMIT);
        });
        seen.take();
        Service second = broker.serve("t", "g", _ -> {
            busy.complete(Thread.currentThread());
            third.close();
        });
        eventually(() -> busy.get().getState() == Thread.State.TIMED_WAITING);
        var late = new CompletableFuture<List<HeldRecord>>();
        broker.serve("t", "f", _ -> late.complete(second.stop(Duration.ofMillis(1))));
        assertEquals(1, late.get().size());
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
    void aServiceOutlastsItsListenersButNotItsTopic() throws Exception {
        var options = new ServeOptions()
                .maxAttempts(1)
                .onAssigned(List::clear)
                .onError((_, _) -> List.of().clear());
        Service service = broker.serve("t", "g", options, record -> Integer.parseInt(record.payload()));
        broker.waitIdle("t", "g", HANG_LIMIT);
        eventually(() -> !warnings.with("onAssigned").isEmpty());
        assertEquals(2, warnings.with("onError").size());
        broker.deleteTopic("t");
        eventually(() -> !warnings.with("a service of group g of t has ended").isEmpty());
        service.close();
    }

    @Test
    void closingABorrowedBrokerLeavesItsServicesAndTopicsOpen() throws Exception {
        var borrowed = EventBroker.fromHandle(broker.handle());
        Topic topic = borrowed.topic("t");
        Service service = borrowed.serve("t", "g", this::see);
        borrowed.close();
        topic.send("c", new SendOptions(), HANG_LIMIT);
        assertTrue(service.drain(HANG_LIMIT));
        assertEquals(List.of("a1", "b1", "c1"), List.copyOf(seen));
    }

    @Test
    void listenersGetEveryRebalance() throws Exception {
        var options = new ServeOptions()
                .member("z")
                .onAssigned(p -> seen.add("+" + p))
                .onRevoked(p -> seen.add("-" + p));
        try (var _ = broker.serve("t", "g", options, _ -> {})) {
            assertEquals("+[0]", seen.take());
            broker.join("t", "g", "a");
            assertEquals("-[0]", seen.take());
            broker.leave("t", "g", "a");
            assertEquals("+[0]", seen.take());
        }
        assertEquals(List.of("-[0]"), List.copyOf(seen));
    }
}
