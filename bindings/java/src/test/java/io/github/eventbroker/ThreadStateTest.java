package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A handler's interrupt and inheritable thread-locals do not reach other calls. */
class ThreadStateTest {
    @AutoClose
    final Warnings warnings = new Warnings();

    final InheritableThreadLocal<String> tenant = new InheritableThreadLocal<>();
    final BlockingQueue<String> inherited = new LinkedBlockingQueue<>();
    final ThreadLocal<Boolean> used = new ThreadLocal<>();
    final Semaphore finish = new Semaphore(0);

    @AfterEach
    void endHandlers() {
        finish.release(100);
    }

    /** Records the tenant that a new thread has inherited, and then changes it. */
    void changeTenant() {
        if (used.get() == null) {
            inherited.add(String.valueOf(tenant.get()));
        }
        used.set(true);
        tenant.set("handler");
    }

    @ParameterizedTest
    @EnumSource(names = {"LANES", "POOL"})
    void aLateInterruptDoesNotReachTheNextMessage(PubSub.Dispatcher dispatcher) throws Exception {
        boolean pool = dispatcher == PubSub.Dispatcher.POOL;
        var options = new PubSubOptions().dispatcher(dispatcher);
        var interrupted = new LinkedBlockingQueue<Boolean>();
        var threads = new LinkedBlockingQueue<Thread>();
        try (var broker = new PubSub(pool ? options.workers(1) : options)) {
            broker.createTopic("t");
            broker.subscribe("t", "s", (_, _) -> {
                interrupted.add(Thread.currentThread().isInterrupted());
                return threads.add(Thread.currentThread());
            });
            for (String payload : List.of("a", "b")) {
                broker.publish("t", payload);
                broker.waitIdle(HANG_LIMIT);
                threads.take().interrupt(); // like a timer of the handler that is too late
            }
            assertEquals(List.of(false, false), List.copyOf(interrupted));
        }
    }

    @Test
    void newWorkersOfAServiceInheritFromItsStarter() throws Exception {
        try (var broker = new EventBroker(1)) {
            broker.create("t", 1);
            broker.send("t", "a");
            tenant.set("starter");
            var options = new ServeOptions().maxAttempts(2).handlerTimeout(Duration.ofMillis(10));
            broker.serve("t", "g", options, _ -> {
                changeTenant();
                finish.acquire();
            });
            assertEquals(List.of("starter", "starter"), List.of(inherited.take(), inherited.take()));
        }
    }

    @Test
    void newThreadsOfAPoolInheritFromItsCreator() throws Exception {
        tenant.set("creator");
        var options = PubSubTest.with("POOL").workers(2).maxAttempts(1).handlerTimeout(Duration.ofMillis(30));
        try (var broker = new PubSub(options)) {
            var both = new CyclicBarrier(2); // so that a used thread remains when the other thread hangs
            broker.createTopic("t");
            for (String name : List.of("first", "second")) {
                broker.subscribe("t", name, (_, _) -> {
                    changeTenant();
                    return both.await() >= 0;
                });
            }
            broker.publish("t", "a");
            for (int i = 0; i < 5; i++) {
                broker.waitIdle(HANG_LIMIT);
                broker.createTopic("hangs" + i);
                broker.subscribe("hangs" + i, "s", (_, _) -> {
                    changeTenant();
                    finish.acquire();
                    return true;
                });
                broker.publish("hangs" + i, "a");
            }
            for (int i = 0; i < 5; i++) {
                assertEquals("creator", inherited.take());
            }
        }
    }
}
