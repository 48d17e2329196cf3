package io.github.eventbroker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;

/** The levels and stacks of a service's entries. */
class WorkerLogTest {
    @Test
    void theStartIsInformationAndAStackComesOnce() throws Exception {
        try (var warnings = new Warnings();
                var broker = EventBroker.at("memory:")) {
            broker.create("t", 1);
            broker.send("t", "x");
            Service service = broker.serve("t", "logged", record -> Integer.parseInt(record.payload()));
            var run = new FutureTask<Void>(() -> {
                EventBroker.run(service);
                return null;
            });
            Thread.ofPlatform().start(run);
            var start = warnings.await("serving: topic=t group=logged");
            var first = warnings.await("group=logged partition=0 offset=0 attempt=1 ");
            var second = warnings.await("group=logged partition=0 offset=0 attempt=2 ");
            service.stop();
            run.get();
            assertEquals(Level.INFO, start.getLevel());
            assertEquals(Level.WARNING, second.getLevel());
            assertNotNull(first.getThrown());
            assertNull(second.getThrown());
        }
    }

    /** Returns what the logger gets for a handler that throws this. */
    private static Throwable loggedFor(RuntimeException thrown) throws Exception {
        try (var warnings = new Warnings();
                var broker = EventBroker.at("memory:")) {
            broker.create("t", 1);
            broker.send("t", "x");
            Service.Handler handler = _ -> {
                throw thrown;
            };
            broker.serve("t", "thrown", new ServeOptions().maxAttempts(1), handler)
                    .drain();
            return warnings.await("handler failed: topic=t group=thrown").getThrown();
        }
    }

    @Test
    void aStackTraceHasNoRawTextOfTheUser() throws Exception {
        String forged = "pen\nnew dead letter: id=order-7\033[2J";
        var suppressing = new IllegalStateException("no stock");
        suppressing.addSuppressed(new IllegalArgumentException(forged));
        var cyclic = new IllegalStateException("no stock");
        cyclic.initCause(new IllegalArgumentException(forged, cyclic));
        var cut = new IllegalArgumentException(forged + "x".repeat(100_000));
        for (RuntimeException thrown : List.of(cut, suppressing, cyclic)) {
            var trace = new StringWriter();
            loggedFor(thrown).printStackTrace(new PrintWriter(trace));
            String text = trace.toString();
            assertTrue(
                    text.contains("IllegalArgumentException: pen\\u000anew dead letter: id=order-7\\u001b[2J"), text);
            assertTrue(text.contains("\tat org.junit."), text);
            assertTrue(text.lines().allMatch(line -> line.length() < 2100));
        }
    }

    @Test
    void theLoggerGetsASafeExceptionItself() throws Exception {
        var thrown = new IllegalStateException("größe", new ArithmeticException());
        assertSame(thrown, loggedFor(thrown));
    }

    @Test
    void aRetryOfABatchAfterTheLoopWarns() throws Exception {
        try (var warnings = new Warnings();
                var broker = EventBroker.at("memory:")) {
            broker.create("t", 1);
            broker.send("t", "x");
            var passedOn = new ArrayList<Batch>();
            try (var records = broker.consume("t", "batch", new ConsumeOptions().timeout(Duration.ZERO))) {
                records.batches(1).forEach(passedOn::add);
            }
            passedOn.getFirst().retryBecause("late");
            var late = warnings.with("settled too late: topic=t group=batch");
            assertEquals(1, late.size());
        }
    }

    @Test
    void aRetryAfterTheLoopWarnsOnce() throws Exception {
        try (var warnings = new Warnings();
                var broker = EventBroker.at("memory:")) {
            broker.create("t", 1);
            broker.send("t", "x");
            var passedOn = new ArrayList<HeldRecord>();
            try (var records = broker.consume("t", "late", new ConsumeOptions().timeout(Duration.ZERO))) {
                records.forEach(passedOn::add);
            }
            assertFalse(passedOn.getFirst().retryBecause("late"));
            assertFalse(passedOn.getFirst().rejectBecause("late"));
            assertEquals(
                    1, warnings.with("settled too late: topic=t group=late").size());
        }
    }
}
