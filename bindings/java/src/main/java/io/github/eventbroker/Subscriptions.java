package io.github.eventbroker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.ref.Reference;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/** The handlers of a PubSub, and the threads that take deliveries from the library and call the handlers. */
final class Subscriptions {
    private record Key(String topic, String name) {}

    private record Subscription(long cookie, Predicate<PubSub.Message> filter, PubSub.Subscriber handler) {}

    private record Delivery(
            long token, Subscription subscription, boolean startWorker, String topic, PubSub.Message message) {}

    /** The outcome of a delivery, and the exception of the handler or null. */
    private record Result(int outcome, Throwable thrown) {}

    /**
     * A link in the chain of ended subscriptions. A subscription can end between the moment at which a thread takes its
     * delivery and the search for its handler. So the thread holds the end of the chain while it takes, and searches
     * from there. The garbage collector frees the links that no thread holds.
     */
    private static final class Ended {
        Subscription subscription; // set before next
        volatile Ended next;
    }

    private static final long WAIT = 10_000; // milliseconds after which an idle thread lets go of ended subscriptions

    // The library knows this only for platform threads.
    private static final ThreadLocal<Boolean> INSIDE_HANDLER = ThreadLocal.withInitial(() -> false);

    private final Handle broker;
    private final boolean lanes;
    private final AtomicInteger missingThreads = new AtomicInteger(); // of the pool, because they could not be started

    private final Lock lock = new ReentrantLock(); // guards all changes of the fields below
    private final Map<Key, Subscription> byName = new HashMap<>();
    private final Map<Long, Subscription> byCookie = new ConcurrentHashMap<>();
    private volatile Ended lastEnded = new Ended();
    private long lastCookie;

    Subscriptions(Handle broker, boolean lanes) {
        this.broker = broker;
        this.lanes = lanes;
    }

    static boolean isInsideHandler() {
        return INSIDE_HANDLER.get();
    }

    /** Starts the threads of the pool, if the broker has a pool. */
    void startPool() {
        broker.call(c -> {
            for (long threads = c.pubsubPool(c.output()); threads > 0; threads--) {
                startPoolThread(c.read().int64());
            }
            return null;
        });
    }

    void add(String topic, String name, SubscribeOptions options, PubSub.Subscriber handler) {
        var lane = new CompletableFuture<Long>();
        if (lanes) { // first, so that every subscription has its thread
            startThread(topic + "-" + name, () -> work(lane.join()));
        }
        lock.lock();
        long cookie = ++lastCookie;
        try {
            var added = new Subscription(cookie, options.filter, handler);
            byCookie.put(cookie, added); // first, because a delivery may come at once
            lane.complete(broker.call(
                    Handle.numberFrom(c -> c.pubsubSubscribe(topic, name, cookie, options.write(c), c.output()))));
            forget(byName.put(new Key(topic, name), added)); // an earlier subscription that was disconnected
        } catch (RuntimeException e) {
            byCookie.remove(cookie);
            throw e;
        } finally {
            lane.complete(0L); // after a failure, the thread gets a closed handle and ends
            lock.unlock();
        }
    }

    boolean remove(String topic, String name) {
        lock.lock();
        try {
            boolean removed = broker.call(c -> c.pubsubUnsubscribe(topic, name) == 1);
            forget(byName.remove(new Key(topic, name)));
            return removed;
        } finally {
            lock.unlock();
        }
    }

    /** Calls the handlers on this thread. If the file fails, it goes on with the other subscriptions and throws later. */
    int drain() {
        long walk = broker.call(Handle.numberFrom(c -> c.pubsubDrain(c.output())));
        int confirmed = 0;
        StorageException failure = null;
        try {
            for (Throwable thrown = null; walk != 0 && !(thrown instanceof InterruptedException); ) {
                try {
                    Delivery delivery = take(walk, Call::pubsubNext);
                    if (delivery == null) {
                        break;
                    }
                    Result result = callHandler(delivery);
                    thrown = result.thrown;
                    settle(delivery, result);
                    confirmed += result.outcome == Abi.PUBSUB_CONFIRMED ? 1 : 0;
                } catch (StorageException e) {
                    failure = failure == null ? e : failure;
                }
                if (thrown instanceof Error error) {
                    throw error;
                }
            }
        } catch (IllegalStateException _) {
            // The broker was closed meanwhile.
        } finally {
            Call.run(walk, Call::pubsubEnd);
            Reference.reachabilityFence(broker);
        }
        if (failure != null) {
            throw failure;
        }
        return confirmed;
    }

    /** Calls handlers until the broker is closed, the lane has ended, or the pool has a thread too many. */
    private void work(long worker) {
        try {
            while (true) {
                Delivery delivery = take(worker, c -> c.pubsubWait(WAIT));
                if (delivery != null
                        && !serve(worker, delivery)
                        && missingThreads.getAndUpdate(n -> Math.max(0, n - 1)) == 0) {
                    return;
                }
            }
        } catch (IllegalStateException _) {
            Call.run(worker, Call::pubsubEnd);
        }
    }

    /** Handles a delivery on a thread of the broker, and returns whether the library still needs the thread. */
    private boolean serve(long worker, Delivery delivery) {
        if (delivery.startWorker) {
            try {
                startPoolThread(worker);
            } catch (OutOfMemoryError _) {
                missingThreads.incrementAndGet();
            }
        }
        Thread.interrupted(); // an interrupt that a handler has left would make the next attempt fail
        try {
            return settle(delivery, callHandler(delivery));
        } catch (StorageException e) {
            Log.warn("the result of a handler of " + delivery.topic + " was not saved", e);
            return true;
        }
    }

    /** Returns the eb_pubsub_delivery that the call writes, or null. */
    private Delivery take(long source, Call.Body<Long> call) {
        Ended since = lastEnded;
        return Call.run(source, c -> {
            if (call.apply(c) == 0) {
                return null;
            }
            FrameReader in = c.read();
            long token = in.int64();
            Subscription subscription = find(in.int64(), since);
            long offset = in.int64();
            int attempt = (int) in.int64();
            boolean startWorker = in.int64() == 1;
            FrameReader texts = in.after(16);
            String topic = texts.text(in.int64());
            return new Delivery(
                    token,
                    subscription,
                    startWorker,
                    topic,
                    new PubSub.Message(offset, texts.text(in.int64()), attempt));
        });
    }

    private static Result callHandler(Delivery delivery) {
        Subscription subscription = delivery.subscription;
        boolean nested = isInsideHandler();
        INSIDE_HANDLER.set(true);
        try {
            if (subscription.filter != null && !subscription.filter.test(delivery.message)) {
                return new Result(Abi.PUBSUB_FILTERED, null);
            }
            boolean confirmed = subscription.handler.onMessage(delivery.topic, delivery.message);
            return new Result(confirmed ? Abi.PUBSUB_CONFIRMED : Abi.PUBSUB_FAILED, null);
        } catch (Throwable thrown) {
            if (thrown instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            return new Result(Abi.PUBSUB_FAILED, thrown);
        } finally {
            INSIDE_HANDLER.set(nested);
        }
    }

    /** Reports the result, and returns whether the library still needs this thread. */
    private static boolean settle(Delivery delivery, Result result) {
        String text = result.outcome == Abi.PUBSUB_FAILED ? describe(result.thrown) : null;
        return Call.run(delivery.token, c -> c.pubsubSettle(result.outcome, text) == 1);
    }

    /** Returns a valid text for any exception, because a delivery must always be settled. */
    private static String describe(Throwable thrown) {
        if (thrown == null) {
            return "the handler returned false";
        }
        try {
            return new String(thrown.toString().getBytes(UTF_8), UTF_8);
        } catch (Throwable _) {
            return thrown.getClass().getName();
        }
    }

    private Subscription find(long cookie, Ended since) {
        Subscription found = byCookie.get(cookie);
        for (Ended link = since; found == null || found.cookie != cookie; link = link.next) {
            found = link.subscription;
        }
        return found;
    }

    private void forget(Subscription ended) {
        if (ended != null) {
            lastEnded.subscription = ended;
            lastEnded = lastEnded.next = new Ended();
            byCookie.remove(ended.cookie);
        }
    }

    private void startPoolThread(long worker) {
        startThread("pool", () -> work(worker));
    }

    private static void startThread(String name, Runnable task) {
        Thread.ofPlatform().name("eventbroker-" + name).daemon(false).start(task);
    }
}
