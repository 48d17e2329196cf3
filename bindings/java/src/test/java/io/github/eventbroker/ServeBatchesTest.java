package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the corpus cannot say about services of batches. The topic has 100 records without keys. */
class ServeBatchesTest {
    @AutoClose
    final EventBroker broker = EventBroker.at("memory:");

    @AutoClose
    final Warnings warnings = new Warnings();

    final BlockingQueue<Batch> seen = new LinkedBlockingQueue<>();

    @BeforeEach
    void send() {
        broker.create("t");
        broker.sendMany("t", Collections.nCopies(100, new ProducerRecord("x".repeat(2000)))); // exceeds the buffer
    }

    @Test
    void aBatchHas64RecordsByDefault() throws Exception {
        Service service = broker.serveBatches("t", "g", batch -> {
            seen.add(batch);
        });
        service.drain();
        assertEquals(List.of(64, 36), seen.stream().map(Batch::size).toList());
    }

    @Test
    void aLambdaWithoutOptionsHasAResult() {
        var failure = new Exception();
        Service service = broker.serveBatches("t", "g", _ -> CompletableFuture.failedFuture(failure));
        var thrown = assertThrows(CompletionException.class, () -> service.waitIdle(HANG_LIMIT));
        assertSame(failure, thrown.getCause());
    }

    @Test
    void aRefusedOptionAddsNoGroup() {
        var batches = new ServeOptions().batches(2);
        var refusal = assertThrows(IllegalArgumentException.class, () -> broker.serve("t", "g", batches, _ -> {}));
        assertTrue(refusal.getMessage().contains("serveBatches"), refusal.getMessage());
        var prefetch = new ServeOptions().prefetch(2);
        assertThrows(IllegalArgumentException.class, () -> broker.serveBatches("t", "g", prefetch, _ -> {}));
        assertEquals(List.of(), broker.groups("t"));
    }

    @Test
    void aStopReturnsTheObjectsOfALateBatch() throws Exception {
        Service service = broker.serveBatches("t", "g", new ServeOptions().batches(3), batch -> {
            seen.add(batch);
            Thread.sleep(HANG_LIMIT);
        });
        assertEquals(seen.take(), service.stop(Duration.ZERO));
    }
}
