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

/** What a handler does to its thread does not reach later calls. */
class ThreadStateTest {
    record State(String name, int priority, ClassLoader loader, boolean interrupted) {}

    @AutoClose
    final Warnings warnings = new Warnings();

    final BlockingQueue<State> states = new LinkedBlockingQueue<>();
    final InheritableThreadLocal<String> tenant = new InheritableThreadLocal<>();
    final BlockingQueue<String> inherited = new LinkedBlockingQueue<>();
    final ThreadLocal<Boolean> used = new ThreadLocal<>();
    final Semaphore finish = new Semaphore(0);

    @AfterEach
    void endHandlers() {
        finish.release(100);
    }

    /** Notes the state of the thread, and then changes all of it. */
    void changeThread() {
        Thread thread = Thread.currentThread();
        states.add(new State(
                thread.getName(), thread.getPriority(), thread.getContextClassLoader(), thread.isInterrupted()));
        thread.setName("changed");
        thread.setPriority(Thread.MIN_PRIORITY);
        thread.setContextClassLoader(null);
        thread.interrupt();
    }

    /** Notes the tenant that a new thread has inherited, and then changes it. */
    void changeTenant() {
        if (used.get() == null) {
            inherited.add(String.valueOf(tenant.get()));
        }
        used.set(true);
        tenant.set("handler");
    }

    void assertTwoCallsBeganOn(String name) throws InterruptedException {
        Thread starter = Thread.currentThread();
        var fresh = new State(name, starter.getPriority(), starter.getContextClassLoader(), false);
        assertEquals(List.of(fresh, fresh), List.of(states.take(), states.take()));
    }

    @Test
    void aServiceRestoresItsThreads() throws Exception {
        try (var broker = new EventBroker(2)) {
            broker.create("t", 1);
            broker.send("t", "fails");
            broker.send("t", "b");
            var failing = new ServeOptions()
                    .maxAttempts(1)
                    .onError((_, _) -> Thread.currentThread().setName("failed"));
            broker.serve("t", "g", failing, _ -> {
                        changeThread();
                        throw new Exception();
                    })
                    .drain();
            assertTwoCallsBeganOn("eventbroker-t-g-0");
            var listening = new ServeOptions().onAssigned(_ -> changeThread()).onRevoked(_ -> changeThread());
            broker.serve("t", "g", listening, _ -> {}).stop();
            assertTwoCallsBeganOn("eventbroker-t-g-1");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LANES", "POOL"})
    void pubSubRestoresItsThreads(PubSub.Dispatcher dispatcher) throws Exception {
        boolean pool = dispatcher == PubSub.Dispatcher.POOL;
        var options = new PubSubOptions().dispatcher(dispatcher);
        var threads = new LinkedBlockingQueue<Thread>();
        try (var broker = new PubSub(pool ? options.workers(1) : options)) {
            broker.createTopic("t");
            broker.subscribe("t", "s", (_, _) -> {
                changeThread();
                return threads.add(Thread.currentThread());
            });
            for (String payload : List.of("a", "b")) {
                broker.publish("t", payload);
                broker.waitIdle(HANG_LIMIT);
                threads.take().interrupt(); // like a timer of the handler that is too late
            }
            assertTwoCallsBeganOn(pool ? "eventbroker-pool" : "eventbroker-t-s");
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
