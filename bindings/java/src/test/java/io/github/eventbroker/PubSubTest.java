package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static io.github.eventbroker.Threads.eventually;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PubSubTest {
    @AutoClose
    PubSub broker;

    @AutoClose
    final Warnings warnings = new Warnings();

    final BlockingQueue<Thread> called = new LinkedBlockingQueue<>();
    final Semaphore finish = new Semaphore(0);

    void open(PubSubOptions options) {
        broker = new PubSub(options);
        broker.createTopic("t", 1);
    }

    static PubSubOptions with(String dispatcher) {
        return new PubSubOptions().dispatcher(PubSub.Dispatcher.valueOf(dispatcher));
    }

    boolean block(String topic, PubSub.Message message) throws InterruptedException {
        called.add(Thread.currentThread());
        finish.acquire();
        return true;
    }

    @ParameterizedTest
    @ValueSource(strings = {"SYNCHRONOUS", "LANES", "POOL"})
    void closeWaitsForAHandlerButNotInsideIt(String dispatcher) throws Exception {
        open(with(dispatcher));
        broker.subscribe("t", "s", (topic, message) -> {
            assertThrows(TimedOutException.class, () -> broker.waitIdle(HANG_LIMIT));
            broker.close();
            return block(topic, message);
        });
        broker.publish("t", "a");
        start(true, broker::drain);
        Thread handler = called.take();
        assertEquals(dispatcher.equals("SYNCHRONOUS"), handler.isVirtual());
        var closing = start(true, Executors.callable(broker::close)).parked();
        start(false, Executors.callable(broker::close)).interrupt().result();
        assertFalse(closing.future().isDone());
        finish.release();
        closing.result();
        handler.join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPublisherWaitsForRoomOrAnInterrupt(boolean virtual) throws Exception {
        open(with("LANES").blockTimeout(HANG_LIMIT));
        broker.subscribe("t", "s", new SubscribeOptions().policy(PubSub.Policy.BLOCK), this::block);
        broker.publish("t", "a");
        var publishers =
                List.of(start(virtual, () -> broker.publish("t", "b")), start(virtual, () -> broker.publish("t", "b")));
        eventually(() -> publishers.stream().anyMatch(Threads.Task::isParked)); // in the queue, or for a helper
        Throwable failure = publishers.getFirst().interrupt().failure();
        assertInstanceOf(InterruptedException.class, failure.getCause());
        assertEquals(BrokerException.class, failure.getClass());
        finish.release(2);
        assertEquals(1, publishers.getLast().result());
    }

    @Test
    void aPublisherGivesUpAfterTheBlockTimeout() {
        open(with("LANES").blockTimeout(Duration.ofMillis(30)));
        broker.subscribe("t", "s", new SubscribeOptions().policy(PubSub.Policy.BLOCK), this::block);
        broker.publish("t", "a");
        assertThrows(TimedOutException.class, () -> broker.publish("t", "b"));
        finish.release();
    }

    @Test
    void aBorrowedBrokerPublishesButCallsNoHandlers() throws Exception {
        open(with("LANES").blockTimeout(Duration.ofMillis(30)));
        broker.subscribe("t", "s", new SubscribeOptions().policy(PubSub.Policy.BLOCK), this::block);
        try (var borrowed = PubSub.fromHandle(broker.handle())) {
            assertEquals(0, borrowed.publish("t", "a"));
            called.take();
            assertThrows(TimedOutException.class, () -> borrowed.publish("t", "b"));
            assertThrows(UnsupportedOperationException.class, () -> borrowed.subscribe("t", "other", this::block));
            assertThrows(UnsupportedOperationException.class, borrowed::drain);
        } finally {
            finish.release();
        }
        broker.waitIdle(HANG_LIMIT);
        assertEquals(1, broker.offset("t", "s"));
    }

    @Test
    void closeWaitsUntilADeadLetterIsLogged() throws Exception {
        open(with("LANES").maxAttempts(1));
        var lines = new LinkedBlockingQueue<String>();
        Logger.getLogger("io.github.eventbroker").setFilter(record -> {
            if (record.getMessage().contains("subscription=logged ")) {
                lines.add(record.getMessage());
                finish.acquireUninterruptibly();
            }
            return false;
        });
        broker.subscribe("t", "logged", (_, _) -> false);
        broker.publish("t", "a");
        String line = lines.take();
        Thread closer = Thread.ofPlatform().start(broker::close);
        eventually(() -> closer.getState() == Thread.State.TIMED_WAITING || !closer.isAlive());
        boolean waits = closer.isAlive();
        finish.release();
        closer.join();
        assertTrue(waits);
        assertTrue(line.endsWith("then=\"dead letter\" error=\"the handler did not return true\""), line);
    }

    @Test
    void aLaneLogsAnErrorInOneLine() throws Exception {
        open(with("LANES").maxAttempts(1));
        broker.subscribe("t", "s", (_, _) -> {
            throw new NoClassDefFoundError("a\n\033[2J");
        });
        broker.publish("t", "a");
        broker.waitIdle(HANG_LIMIT);
        broker.close();
        String start = "handler failed: topic=t subscription=s offset=0 attempt=1 then=\"dead letter\""
                + " error=\"java.lang.NoClassDefFoundError: a\\n\\x1b[2J";
        assertEquals(warnings.with("NoClassDefFoundError"), warnings.with(start));
        assertEquals(1, warnings.with(start).size());
        assertTrue(warnings.await("NoClassDefFoundError").getThrown().getStackTrace().length > 0);
    }

    @Test
    void theLogHasTheCauseOfAFailureAndOnceItsStack() throws Exception {
        open(new PubSubOptions().maxAttempts(2));
        broker.subscribe("t", "s", (_, _) -> {
            throw new IllegalStateException("no price", new ArithmeticException("empty"));
        });
        broker.publish("t", "a");
        broker.drain();
        broker.drain();
        String error = "java.lang.IllegalStateException: no price";
        String reason = " error=\"" + error + "; caused by java.lang.ArithmeticException: empty";
        assertInstanceOf(
                IllegalStateException.class,
                warnings.await("then=retry" + reason).getThrown());
        assertNull(warnings.await("then=\"dead letter\"" + reason).getThrown());
        assertEquals(error, broker.deadLetters("t", "s").getFirst().error());
    }

    /** The filter stands for any delay between the moment at which a delivery is taken and its handler. */
    @ParameterizedTest
    @ValueSource(strings = {"SYNCHRONOUS", "LANES", "POOL"})
    void noHandlerBeginsAfterUnsubscribe(String dispatcher) throws Exception {
        open(with(dispatcher));
        var handled = new AtomicInteger();
        var options = new SubscribeOptions().filter(_ -> {
            called.add(Thread.currentThread());
            finish.acquireUninterruptibly();
            return true;
        });
        broker.subscribe("t", "s", options, (_, _) -> handled.incrementAndGet() > 0);
        broker.publish("t", "a");
        var draining = start(false, broker::drain);
        called.take();
        broker.unsubscribe("t", "s");
        finish.release();
        assertEquals(0, draining.result());
        broker.close();
        assertEquals(0, handled.get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SYNCHRONOUS", "LANES", "POOL"})
    void theLongestNamesAndPayloadsNeedNoOption(String dispatcher) throws Exception {
        open(with(dispatcher).maxAttempts(1));
        String name = "a." + "b".repeat(247);
        String longest = "x".repeat(1 << 20);
        broker.createTopic(name);
        broker.subscribe(
                name,
                name,
                (topic, message) -> !(topic.equals(name) && message.payload().equals(longest)));
        broker.publish(name, "short");
        broker.publish(name, longest);
        broker.drain();
        broker.waitIdle(HANG_LIMIT);
        assertEquals(
                List.of(new PubSub.DeadLetter(name, 1, longest, 1, "the handler did not return true")),
                broker.deadLetters(name, name));
    }

    @Test
    void anInterruptEndsDrainBeforeTheNextMessage() {
        open(new PubSubOptions());
        broker.createTopic("all");
        broker.subscribe("all", "s", (_, _) -> {
            Thread.currentThread().interrupt();
            return true;
        });
        broker.publish("all", "a");
        broker.publish("all", "b");
        int confirmed = broker.drain();
        assertTrue(Thread.interrupted());
        assertEquals(1, confirmed);
        assertEquals(new PubSub.Status(true, 1, 0, 0, null), broker.status("all", "s"));
    }

    @Test
    void closeReturnsAfterTheWarningAboutATimeout() throws Exception {
        open(with("POOL").handlerTimeout(Duration.ofMillis(50)).maxAttempts(1));
        broker.subscribe("t", "late", this::block);
        broker.publish("t", "a");
        called.take();
        broker.close();
        finish.release();
        assertEquals(1, warnings.with("the handler took longer than 50ms").size());
    }

    @Test
    void aPoolReplacesAThreadThatIsLate() throws Exception {
        open(with("POOL").workers(1).handlerTimeout(Duration.ofMillis(10)).maxAttempts(1));
        broker.subscribe("t", "first", this::block);
        broker.subscribe("t", "second", this::block);
        broker.publish("t", "a");
        List<Thread> late = List.of(called.take(), called.take());
        finish.release(2);
        eventually(() -> !late.stream().allMatch(Thread::isAlive));
    }

    @Test
    void anErrorIsAFailedAttemptAndEndsDrain() {
        open(new PubSubOptions().maxAttempts(1));
        broker.subscribe("t", "s", (_, _) -> {
            throw new AssertionError("half \uD83D");
        });
        broker.publish("t", "a");
        Thread.currentThread().interrupt();
        assertEquals(0, broker.drain(), "an interrupted thread calls no handler");
        assertTrue(Thread.interrupted());
        assertThrows(AssertionError.class, broker::drain);
        assertEquals(
                List.of(new PubSub.DeadLetter("t", 0, "a", 1, "java.lang.AssertionError: half \\ud83d")),
                broker.deadLetters("t", "s"));
    }

    @Test
    void unsubscribeFromAGroupLosesNoMessage() throws Exception {
        open(with("POOL").maxAttempts(1));
        broker.createTopic("all");
        var handled = new AtomicInteger();
        int published = 3000;
        for (int i = 0; i < published; i++) {
            broker.unsubscribe("all", "s");
            broker.subscribe("all", "s", new SubscribeOptions().group("g"), (_, _) -> handled.incrementAndGet() > 0);
            broker.publish("all", "a");
        }
        broker.waitIdle(HANG_LIMIT);
        assertEquals(published, handled.get());
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems have only Unicode in names")
    void aPathKeepsItsBytes(@TempDir Path folder) {
        Path file = Path.of(URI.create(folder.toUri() + "%FF+%20%25"));
        open(new PubSubOptions().path(file));
        assertTrue(Files.exists(file));
    }

    @Test
    void aFileKeepsTheState(@TempDir Path folder) throws Exception {
        var options = new PubSubOptions().path(folder.resolve("file")).sync(true);
        open(options);
        broker.subscribe("t", "s", (_, _) -> false);
        broker.publish("t", "a");
        broker.backup(folder.resolve("backup"));
        assertThrows(InUseException.class, () -> new PubSub(options));
        for (String name : List.of("file", "backup")) {
            broker.close();
            open(options.path(folder.resolve(name)));
            broker.subscribe("t", "s", (_, message) -> message.equals(new PubSub.Message(0, "a", 1)));
            assertEquals(1, broker.drain());
        }
        options.path(Files.writeString(folder.resolve("text"), "no journal"));
        assertThrows(DamagedException.class, () -> new PubSub(options));
    }
}
