package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.shop.Billing;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The cause and the place in the reason for an exception, and the stack in the log. */
class ReasonTest {
    static final String REASON = "java.lang.IllegalStateException: outer; "
            + "caused by java.net.ConnectException: refused; at Billing.java:23 in connect";

    @AutoClose
    final EventBroker broker = new EventBroker(10);

    @AutoClose
    final Warnings warnings = new Warnings();

    @BeforeEach
    void publish() {
        broker.create("reasons", 1);
        broker.send("reasons", "a");
    }

    /** Returns the handler's exception as waitIdle has it. */
    Throwable serve(java.util.function.Consumer<HeldRecord> handler) {
        try (Service service = broker.serve("reasons", "g", new ServeOptions().maxAttempts(1), handler::accept)) {
            return assertThrows(CompletionException.class, () -> service.waitIdle(HANG_LIMIT))
                    .getCause();
        }
    }

    String reason() {
        return broker.failures("reasons", "g").getFirst().reason();
    }

    Throwable logged() throws Exception {
        return warnings.await("handler failed: topic=reasons").getThrown();
    }

    static String print(Throwable thrown) {
        var text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    @Test
    void aReasonHasItsRootAndPlace() {
        serve(Billing::bill);
        assertEquals(REASON, reason());
    }

    @Test
    void aLoopHasTheSameReason() {
        Records records = broker.consume("reasons", "g", new ConsumeOptions().maxAttempts(1));
        assertThrows(IllegalStateException.class, () -> records.forEach(Billing::bill));
        assertEquals(REASON, reason());
    }

    @Test
    void pubSubLogsTheSameReason() throws Exception {
        try (var pubSub = new PubSub()) {
            pubSub.createTopic("t");
            pubSub.subscribe("t", "s", (_, message) -> {
                Billing.bill(message);
                return true;
            });
            pubSub.publish("t", "a");
            pubSub.drain();
        }
        warnings.await("then=retry error=\"" + REASON + "\"");
    }

    @Test
    void thePlaceIsOutsideLibraries() {
        serve(Billing::callLibrary);
        assertEquals("org.opentest4j.AssertionFailedError: no; at Billing.java:19 in callLibrary", reason());
    }

    @Test
    void theLogLacksOurFrames() throws Exception {
        assertSame(serve(Billing::bill), logged());
        String text = print(logged());
        assertTrue(text.startsWith("java.lang.IllegalStateException: outer"), text);
        assertTrue(text.contains("Caused by: java.net.ConnectException: refused"), text);
        assertTrue(text.contains("Billing.java:23"), text);
        assertFalse(text.contains("io.github.eventbroker."), text);
    }

    @Test
    void aCycle() throws Exception {
        serve(_ -> {
            var first = new Error("a");
            first.initCause(new Error("b", first));
            first.addSuppressed(new Error("c"));
            throw first;
        });
        assertEquals("java.lang.Error: a; caused by java.lang.Error: b", reason());
        assertSame(logged(), logged().getCause().getCause());
        assertEquals("java.lang.Error: c", logged().getSuppressed()[0].toString());
    }
}
