package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static io.github.eventbroker.Threads.eventually;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Loops and services. The topic has the records a and b in its only partition. */
class WorkerTest {
    @AutoClose
    final EventBroker broker = new EventBroker(10);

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
    void aForgottenLoopLeaves() throws Exception {
        broker.consume("t", "g").iterator().next();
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

    @Test
    void stopInterruptsALateHandlerAndCountsNoAttempt() throws Exception {
        Service service = broker.serve("t", "g", new ServeOptions().workers(2), record -> {
            see(record);
            Thread.sleep(HANG_LIMIT);
        });
        seen.take();
        assertEquals(
                List.of("a"),
                service.stop(Duration.ZERO).stream().map(HeldRecord::payload).toList());
        service.close();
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
