package io.github.eventbroker;

import static io.github.eventbroker.Threads.eventually;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.eventbroker.PubSub.Dispatcher;
import io.github.eventbroker.PubSub.Policy;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Closing a PubSub delivers the messages that wait (PS-22), and an ended subscription keeps nothing (PS-23). */
class PubSubEndingTest {
    @AutoClose
    PubSub broker;

    @AutoClose
    final Warnings warnings = new Warnings();

    final AtomicInteger handled = new AtomicInteger();
    final List<WeakReference<Object>> owned = new ArrayList<>();

    static Stream<Arguments> closers() {
        return Stream.of(Dispatcher.values())
                .flatMap(dispatcher -> Stream.of(Arguments.of(dispatcher, false), Arguments.of(dispatcher, true)));
    }

    void open(Dispatcher dispatcher) {
        broker = new PubSub(new PubSubOptions().dispatcher(dispatcher));
        broker.createTopic("t", 1);
    }

    void close(boolean virtual) throws Exception {
        start(virtual, Executors.callable(broker::close)).result();
    }

    boolean count(String topic, PubSub.Message message) {
        return handled.incrementAndGet() > 0;
    }

    static boolean isClosed(long handle) {
        try (var borrowed = PubSub.fromHandle(handle)) {
            borrowed.offset("t", "s");
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }

    /** Publishes the first of 100 messages. The handler publishes the others. */
    void beginChain(PubSub chain) {
        chain.subscribe("t", "s", (topic, m) -> count(topic, m) && (m.offset() == 99 || chain.publish("t", "x") > 0));
        chain.publish("t", "x");
    }

    /** Adds a subscription whose handler, and filter outside a group, own an object. */
    void subscribeOwning(String name, String group, Policy policy, PubSub.Subscriber handler) {
        var object = new Object();
        var options = new SubscribeOptions().policy(policy);
        broker.subscribe(
                "t",
                name,
                group == null ? options.filter(_ -> object != null) : options.group(group),
                (topic, message) -> handler.onMessage(topic, message) && object != null);
        owned.add(new WeakReference<>(object));
    }

    void awaitFreed() throws Exception {
        eventually(() -> {
            System.gc();
            return owned.stream().allMatch(object -> object.refersTo(null));
        });
    }

    @ParameterizedTest
    @MethodSource("closers")
    void closeFinishesAChain(Dispatcher dispatcher, boolean virtual) throws Exception {
        open(dispatcher);
        beginChain(broker);
        close(virtual);
        assertEquals(100, handled.get());
    }

    @ParameterizedTest
    @MethodSource("closers")
    void aHandlerFinishesAnotherBroker(Dispatcher dispatcher, boolean virtual) throws Exception {
        open(dispatcher);
        broker.subscribe("t", "s", (_, _) -> {
            try (var inner = new PubSub(new PubSubOptions().dispatcher(dispatcher))) {
                inner.createTopic("t");
                inner.subscribe("t", "slow", (_, _) -> {
                    Thread.sleep(2 * Wait.SLICE);
                    return handled.incrementAndGet() > 0;
                });
                inner.publish("t", "x");
                inner.publish("t", "y");
            }
            return true;
        });
        broker.publish("t", "x");
        close(virtual);
        assertEquals(2, handled.get());
    }

    /** The chain outlasts the second that other publishers get, and each sleep may change the handler's carrier. */
    @Test
    void aVirtualThreadFinishesAChainThatBlocks() throws Exception {
        open(Dispatcher.SYNCHRONOUS);
        Deadline end = Deadline.after(1500);
        var isComplete = new AtomicBoolean();
        broker.subscribe("t", "s", (_, _) -> {
            Thread.sleep(1);
            isComplete.set(end.isOver() && Thread.currentThread().isVirtual());
            return end.isOver() || broker.publish("t", "x") > 0;
        });
        broker.publish("t", "x");
        close(true);
        assertTrue(isComplete.get());
    }

    @ParameterizedTest
    @EnumSource
    void anEndlessPublisherCannotHoldClose(Dispatcher dispatcher) throws Exception {
        open(dispatcher);
        var last = new AtomicLong(-1);
        var begun = new AtomicLong(-1);
        long handle = broker.handle();
        broker.subscribe("t", "s", (_, message) -> { // returns only when another message waits
            begun.set(message.offset());
            eventually(() -> last.get() > message.offset() || isClosed(handle));
            return true;
        });
        last.set(broker.publish("t", "x"));
        var publisher = start(true, () -> {
            while (true) {
                eventually(() -> begun.get() == last.get() || isClosed(handle));
                last.set(broker.publish("t", "x"));
            }
        });
        close(true);
        assertInstanceOf(IllegalStateException.class, publisher.failure());
        assertTrue(begun.get() >= 0);
    }

    @ParameterizedTest
    @MethodSource("closers")
    void anInterruptClosesAtOnce(Dispatcher dispatcher, boolean virtual) throws Exception {
        open(dispatcher);
        long handle = broker.handle();
        broker.subscribe("t", "s", (topic, message) -> {
            count(topic, message);
            eventually(() -> isClosed(handle));
            return true;
        });
        broker.publish("t", "a");
        broker.publish("t", "b");
        var closing = start(virtual, () -> {
            broker.close();
            return Thread.interrupted();
        });
        eventually(() -> handled.get() == 1);
        assertTrue(closing.interrupt().result());
        assertTrue(isClosed(handle));
        broker.close();
        assertEquals(1, handled.get());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErrorOfAHandlerLeavesTheBrokerClosed(boolean virtual) {
        open(Dispatcher.SYNCHRONOUS);
        long handle = broker.handle();
        broker.subscribe("t", "s", (_, _) -> {
            throw new NoClassDefFoundError();
        });
        broker.publish("t", "x");
        assertInstanceOf(
                NoClassDefFoundError.class,
                start(virtual, Executors.callable(broker::close)).failure());
        assertTrue(isClosed(handle));
        assertThrows(IllegalStateException.class, broker::handle);
    }

    @ParameterizedTest
    @MethodSource("closers")
    void noHandlerBeginsAfterItsFilterHasClosed(Dispatcher dispatcher, boolean virtual) throws Exception {
        open(dispatcher);
        var options = new SubscribeOptions().filter(_ -> {
            broker.close();
            return true;
        });
        broker.subscribe("t", "s", options, this::count);
        broker.publish("t", "x");
        close(virtual);
        assertEquals(0, handled.get());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closeInAHandlerDeliversOnlyForABrokerWithoutARunningHandler(boolean virtual) throws Exception {
        open(Dispatcher.SYNCHRONOUS);
        var inner = new PubSub();
        inner.createTopic("t");
        beginChain(inner);
        broker.subscribe("t", "closes", (_, _) -> {
            inner.close();
            broker.close();
            return true;
        });
        broker.subscribe("t", "later", this::count);
        broker.publish("t", "x");
        assertEquals(1, start(virtual, broker::drain).result());
        assertEquals(100, handled.get());
    }

    @Test
    void theGarbageCollectorCallsNoHandler() throws Exception {
        open(Dispatcher.SYNCHRONOUS);
        broker.subscribe("t", "s", this::count);
        broker.publish("t", "x");
        long handle = broker.handle();
        open(Dispatcher.SYNCHRONOUS); // forgets the first broker
        eventually(() -> {
            System.gc();
            return isClosed(handle);
        });
        assertEquals(0, handled.get());
    }

    @ParameterizedTest
    @EnumSource
    void unsubscribeFreesTheHandler(Dispatcher dispatcher) throws Exception {
        open(dispatcher);
        subscribeOwning("s", null, Policy.KEEP, this::count);
        broker.unsubscribe("t", "s");
        awaitFreed();
        subscribeOwning("s", null, Policy.KEEP, (_, _) -> broker.unsubscribe("t", "s"));
        broker.publish("t", "x");
        broker.drain();
        awaitFreed();
    }

    @ParameterizedTest
    @EnumSource
    void unsubscribeOfABorrowerFreesTheHandler(Dispatcher dispatcher) throws Exception {
        open(dispatcher);
        try (var borrowed = PubSub.fromHandle(broker.handle())) {
            subscribeOwning("s", null, Policy.KEEP, this::count);
            borrowed.unsubscribe("t", "s");
            broker.drain();
            awaitFreed();
            subscribeOwning("s", null, Policy.KEEP, this::count);
            borrowed.unsubscribe("t", "s");
            broker.subscribe("t", "other", this::count);
            awaitFreed();
        }
    }

    @ParameterizedTest
    @EnumSource
    void disconnectFreesTheHandlersAndTheirLanes(Dispatcher dispatcher) throws Exception {
        open(dispatcher);
        var published = new CompletableFuture<Boolean>();
        subscribeOwning("leaves", null, Policy.DISCONNECT, (_, _) -> published.join());
        subscribeOwning("leaves-first", "g", Policy.DISCONNECT, (_, _) -> published.join());
        subscribeOwning("leaves-second", "g", Policy.DISCONNECT, (_, _) -> published.join());
        for (int i = 0; i < 4; i++) {
            broker.publish("t", "x");
        }
        published.complete(true);
        broker.drain();
        awaitFreed();
        eventually(() -> !Threads.exists("eventbroker-t-leaves"));
    }

    @ParameterizedTest
    @EnumSource
    void closeFreesTheHandlers(Dispatcher dispatcher) throws Exception {
        open(dispatcher);
        subscribeOwning("s", null, Policy.KEEP, this::count);
        broker.publish("t", "x");
        broker.close();
        awaitFreed();
    }
}
