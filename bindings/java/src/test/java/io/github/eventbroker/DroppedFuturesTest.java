package io.github.eventbroker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;

/** The warning for a handler whose result is a future. Each test has its own class, because a class warns once. */
class DroppedFuturesTest {
    static CompletionStage<Long> billAsync(HeldRecord order) {
        return CompletableFuture.completedFuture(order.offset());
    }

    @Test
    void lambdasAndMethodReferencesWarnOnce() throws Exception {
        class Handlers {
            final ExecutorService pool = ForkJoinPool.commonPool();
            final List<Service.Handler> all = List.of(
                    _ -> CompletableFuture.failedFuture(new Exception("no credit")),
                    DroppedFuturesTest::billAsync,
                    new CompletableFuture<HeldRecord>()::complete,
                    order -> pool.submit(order::payload),
                    order -> billAsync(order).toCompletableFuture().thenApply(n -> n * 1.19 + 5_000_000_000L));
        }
        assertEquals(List.of("billAsync", "failedFuture", "submit", "thenApply"), warnedOf(new Handlers().all));
    }

    @Test
    void otherHandlersAreSilent() throws Exception {
        class Handlers {
            final Runnable noHandler = () -> billAsync(null);
            final List<Service.Handler> all = List.of(
                    _ -> {},
                    HeldRecord::ack,
                    this::dropOnPurpose,
                    order -> billAsync(order).toCompletableFuture().get(),
                    order -> {
                        var billed = billAsync(order).toCompletableFuture();
                        billed.thenRun(() -> {});
                        billed.join();
                    });

            void dropOnPurpose(HeldRecord order) {
                billAsync(order);
            }
        }
        assertEquals(List.of(), warnedOf(new Handlers().all));
    }

    @Test
    void aHandlerNeedsNoClassFile() throws Exception {
        var nothing = MethodHandles.empty(MethodType.methodType(void.class, HeldRecord.class));
        var generated = MethodHandleProxies.asInterfaceInstance(Service.Handler.class, nothing);
        assertEquals(List.of(), warnedOf(List.of(generated)));
    }

    /** Lets each handler acknowledge a record, and returns the sorted methods that the warnings name. */
    private static List<String> warnedOf(List<Service.Handler> handlers) throws Exception {
        try (var warnings = new Warnings();
                var broker = EventBroker.at("memory:")) {
            broker.create("t");
            for (var handler : handlers) {
                try (var service = broker.serve("t", "g", handler)) {
                    broker.send("t", "x");
                    service.waitIdle(Threads.HANG_LIMIT);
                }
            }
            return warnings.with("drops the future").stream()
                    .map(text -> text.replaceFirst("a handler in \\S+Handlers drops the future of (\\w+), .*", "$1"))
                    .sorted()
                    .toList();
        }
    }
}
