package io.github.eventbroker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The warning for a handler whose result may be a failure. Each test has its own class, because a class warns once. */
class DroppedResultsTest {
    static CompletionStage<Long> billAsync(HeldRecord order) {
        return CompletableFuture.completedFuture(order.offset());
    }

    /** Stands for the user's code, and for the types of other libraries. */
    static final class Shop {
        interface ListenableFuture {}

        interface Mono {}

        interface Job extends Future<Void> {}

        interface ChannelFuture {
            default ChannelFuture sync() {
                return this;
            }
        }

        static final class Multimap<K, V> {
            boolean put(K key, V value) {
                return false;
            }
        }

        static final class NoCredit extends Exception {
            private static final long serialVersionUID = 1;
        }

        static boolean bill(HeldRecord order) {
            return false;
        }

        static boolean add(String payload, int cents) {
            return false;
        }

        static Boolean ship(HeldRecord order) {
            return false;
        }

        static boolean store(List<HeldRecord> orders) {
            return false;
        }

        static NoCredit check(HeldRecord order) {
            return new NoCredit();
        }

        static ListenableFuture syncCustomer(HeldRecord order) {
            return null;
        }

        static Mono post(HeldRecord order) {
            return null;
        }

        static Job start(HeldRecord order) {
            return null;
        }
    }

    @Test
    void booleansAndExceptionsWarnOnce() throws Exception {
        class Handlers {
            final Predicate<HeldRecord> predicate = _ -> false;
            final Queue<HeldRecord> queue = new ArrayBlockingQueue<>(1);
            final List<Service.Handler> all = List.of(
                    queue::offer,
                    Shop::bill,
                    order -> Shop.bill(order),
                    order -> Shop.add(order.payload(), 12),
                    Shop::ship,
                    predicate::test,
                    Shop::check,
                    order -> new IllegalStateException("no credit for " + order.payload()));
        }
        assertEquals(
                List.of("add", "bill", "check", "new java.lang.IllegalStateException", "offer", "ship", "test"),
                warnedOf(new Handlers().all));
    }

    @Test
    void theFuturesOfOtherLibrariesWarnOnce() throws Exception {
        class Handlers {
            final List<Service.Handler> all = List.of(Shop::syncCustomer, order -> Shop.post(order), Shop::start);
        }
        assertEquals(List.of("post", "start", "syncCustomer"), warnedOf(new Handlers().all));
    }

    @Test
    void loopsWarnOnce() throws Exception {
        class SingleHandlers {
            final Consumer<Records> loop = records -> records.forEach(Shop::bill);
        }
        class BatchHandlers {
            final Consumer<Records> loop = records -> records.batches(5).forEach(batch -> Shop.store(batch));
        }
        try (var warnings = new Warnings();
                var broker = EventBroker.at("memory:")) {
            broker.create("t");
            for (var loop : List.of(new SingleHandlers().loop, new SingleHandlers().loop, new BatchHandlers().loop)) {
                broker.send("t", "x");
                loop.accept(broker.consume("t", "g", new ConsumeOptions().timeout(Duration.ofMillis(1))));
                broker.waitIdle("t", "g", Threads.HANG_LIMIT);
            }
            assertEquals(List.of("bill", "store"), methodsIn(warnings));
        }
    }

    @Test
    void lambdasAndMethodReferencesWarnOnce() throws Exception {
        class Handlers {
            final ExecutorService pool = ForkJoinPool.commonPool();
            final List<Service.Handler> all = List.of(
                    _ -> CompletableFuture.failedFuture(new Exception("no credit")),
                    DroppedResultsTest::billAsync,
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
            final Consumer<List<HeldRecord>> noAction = Shop::store;
            final List<HeldRecord> list = new ArrayList<>();
            final Shop.Multimap<String, HeldRecord> multimap = new Shop.Multimap<>();
            final Shop.ChannelFuture written = new Shop.ChannelFuture() {};
            final List<Service.Handler> all = List.of(
                    _ -> {},
                    list::add,
                    order -> list.add(order),
                    order -> multimap.put(order.payload(), order),
                    _ -> new AtomicBoolean().getAndSet(true),
                    _ -> written.sync(),
                    order -> order.rejectBecause("no " + order.payload() + order.offset()),
                    order -> {
                        if (!Shop.bill(order)) {
                            order.reject();
                        }
                    },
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
            return methodsIn(warnings);
        }
    }

    private static List<String> methodsIn(Warnings warnings) {
        return warnings.with("drops the result").stream()
                .map(text -> text.replaceFirst("a handler in \\S+Handlers drops the result of ([^,]+), .*", "$1"))
                .sorted()
                .toList();
    }
}
