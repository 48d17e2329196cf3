package io.github.eventbroker;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.ref.Reference;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/** The handlers of a PubSub, and the threads that take deliveries from the library and call the handlers. */
final class Subscriptions {
    private record Subscription(Predicate<PubSub.Message> filter, PubSub.Subscriber handler, AtomicBoolean ended) {}

    /** The subscription is null if it has ended. */
    private record Delivery(Subscription subscription, boolean startWorker, String topic, PubSub.Message message) {}

    /**
     * The delivery that a thread has taken. It must be settled even if the thread runs out of heap or stack, otherwise
     * its subscription stands still and close waits forever. Such a thread only marks its slot as dropped.
     */
    private static final class Slot {
        long token; // 0 after the delivery is settled
        long walk; // the walk of drain, which holds a subscription until it is ended; 0 on a thread of the broker
        boolean called; // whether the handler or its filter got the message
        int outcome;
        Throwable thrown; // what the handler has thrown, or null
        Delivery next; // what the last confirmation has taken, until its handler is called
        volatile boolean dropped;
        Slot outer; // on a virtual thread, the drain whose handler has called this drain; may be null
        ExecutorService holder; // takes the deliveries in place of a virtual thread that closes; may be null

        <T> T call(long handle, Call.Body<T> body) {
            return holder == null ? Call.run(handle, body) : Wait.on(holder, () -> Call.run(handle, body));
        }

        /** Begins a delivery, which has failed unless its handler says otherwise. */
        void begin() {
            outcome = Abi.PUBSUB_FAILED;
            thrown = null;
            called = false;
        }
    }

    private static final long HAS_NEXT = 2; // a result of eb_pubsub_confirm
    private static final long WAIT = 3_600_000; // milliseconds; the library wakes a thread that has something to do
    private static final long LOGGER_WAIT = 10_000; // milliseconds; the logger may need a lock of the caller of close

    // Whether the thread is in a handler. The library cannot tell that for a virtual thread.
    private static final ThreadLocal<Boolean> INSIDE_HANDLER = ThreadLocal.withInitial(() -> false);
    private static final ThreadLocal<Subscriptions> OWNER = new ThreadLocal<>(); // of a thread of a broker

    // The library takes the carrier of a virtual thread for the holder of its delivery.
    private static final ThreadLocal<Slot> VIRTUAL_DRAIN = new ThreadLocal<>();
    private static final AtomicInteger VIRTUAL_DRAINS = new AtomicInteger();

    private final Handle broker;
    private final boolean lanes;
    private final boolean hasThreads;
    private final Set<Slot> slots = ConcurrentHashMap.newKeySet();
    private final AtomicInteger missingThreads = new AtomicInteger(); // threads of the pool that could not be started
    private final AtomicInteger settling = new AtomicInteger(); // threads of the broker that settle a failed attempt
    private volatile Handle logUser; // outlives the broker's handle, because close waits for handlers; may be null

    // Unstarted threads for the pool. A thread inherits thread-locals from its creator, so each thread of the pool
    // creates a standby before its first handler can change them.
    private final Queue<Thread> standbys = new ConcurrentLinkedQueue<>();

    private final Map<Long, Subscription> byCookie = new ConcurrentHashMap<>();
    private final AtomicLong lastCookie = new AtomicLong();
    private final Lock releasing = new ReentrantLock(); // held from taking an ended cookie until its end is marked

    Subscriptions(Handle broker, PubSub.Dispatcher dispatcher) {
        this.broker = broker;
        lanes = dispatcher == PubSub.Dispatcher.LANES;
        hasThreads = dispatcher != PubSub.Dispatcher.SYNCHRONOUS;
    }

    static boolean isInsideHandler() {
        return INSIDE_HANDLER.get();
    }

    /** Returns whether the library may take a carrier for the thread of a handler. */
    static boolean mayHoldCarriers() {
        return VIRTUAL_DRAINS.get() > 0;
    }

    /** Returns the helper that holds this thread's delivery and must make its publishes, or null; see finish. */
    static ExecutorService holder() {
        if (mayHoldCarriers() && Thread.currentThread().isVirtual()) {
            for (Slot slot = VIRTUAL_DRAIN.get(); slot != null; slot = slot.outer) {
                if (slot.holder != null) {
                    return slot.holder;
                }
            }
        }
        return null;
    }

    /** Makes close end the wait of the sender, if this virtual thread is in a handler. */
    static void follow(long sender) {
        for (Slot slot = VIRTUAL_DRAIN.get(); slot != null; slot = slot.outer) {
            long token = slot.token;
            if (token != 0) {
                Call.run(sender, c -> c.eventSenderFollow(token));
            }
        }
    }

    /** Starts the threads of the pool, if the broker has a pool. */
    void startPool() {
        broker.call(c -> {
            for (long threads = c.pubsubPool(c.output()); threads > 0; threads--) {
                newPoolThread(c.read().int64()).start();
            }
            return null;
        });
    }

    void add(String topic, String name, SubscribeOptions options, PubSub.Subscriber handler) {
        var lane = new CompletableFuture<Long>();
        if (lanes) { // first, so that every subscription has its thread
            newThread(topic + "-" + name, () -> work(lane.join())).start();
        }
        long cookie = lastCookie.incrementAndGet();
        try {
            // First, because a delivery may come at once.
            byCookie.put(cookie, new Subscription(options.filter, handler, new AtomicBoolean()));
            lane.complete(broker.call(
                    Handle.numberFrom(c -> c.pubsubSubscribe(topic, name, cookie, options.write(c), c.output()))));
        } catch (RuntimeException e) {
            byCookie.remove(cookie);
            throw e;
        } finally {
            lane.complete(0L); // after a failure, the thread gets a closed handle and ends
        }
        releaseEnded();
    }

    /**
     * Ends and releases the subscriptions that the library has ended (PS-23). When it returns, all of them are marked
     * as ended, also those whose cookies another thread has taken.
     */
    void releaseEnded() {
        releasing.lock();
        try {
            for (long cookie; (cookie = Call.run(broker.number, Call::pubsubEnded)) > 0; ) {
                end(cookie);
            }
        } catch (IllegalStateException _) {
            // The broker is closed, and endAll releases the rest.
        } finally {
            releasing.unlock();
        }
    }

    /** Ends and releases all subscriptions, because the broker is closed. */
    void endAll() {
        releasing.lock(); // another thread may have removed a subscription, and not marked it yet
        try {
            byCookie.keySet().forEach(this::end);
        } finally {
            releasing.unlock();
        }
    }

    /**
     * Calls the handlers on this thread. If the file fails, it goes on with the other subscriptions and throws later.
     */
    int drain() {
        return walk(new Slot(), Handle.numberFrom(c -> c.pubsubDrain(c.output())));
    }

    /**
     * Lets the handlers get the messages that wait (PS-22). An interrupt ends that, and remains set.
     *
     * <p>The library waits for what the handlers publish, and recognises them by the thread that has taken the
     * delivery. A virtual thread shares and changes its carrier, so a helper takes its deliveries and publishes for it.
     */
    void finish(Closing.ShutdownLimit limit) {
        boolean mayWait = !isInsideHandler() || (hasThreads && OWNER.get() != this); // a logger has no delivery
        Call.Body<Long> begin = c -> c.pubsubFinish(mayWait ? Wait.SLICE : 0, c.output()) == 1
                ? c.read().int64()
                : 0;
        ExecutorService holder = Thread.currentThread().isVirtual() ? Wait.newHelper() : null;
        try {
            // The library cannot tell that a virtual thread is in a handler, and would give walks beside running calls.
            while (!Thread.currentThread().isInterrupted() && (mayWait || slots.isEmpty())) {
                var slot = new Slot();
                slot.holder = holder;
                try {
                    walk(slot, begin);
                    if (slot.walk == 0) {
                        return;
                    }
                } catch (TimedOutException _) {
                    if (!mayWait || limit.isOver()) {
                        return;
                    }
                }
            }
        } finally {
            if (holder != null) {
                holder.shutdown();
            }
        }
    }

    /** Delivers the walk whose handle begin returns, unless that is 0. Returns how many messages were confirmed. */
    private int walk(Slot slot, Call.Body<Long> begin) {
        try {
            slots.add(slot);
            settleDropped();
            slot.walk = slot.call(broker.number, begin);
            if (slot.walk == 0) {
                return 0;
            }
            return Thread.currentThread().isVirtual() ? drainOnVirtualThread(slot) : drain(slot);
        } finally {
            slot.dropped = true;
            settleDropped();
            Reference.reachabilityFence(broker);
        }
    }

    private int drainOnVirtualThread(Slot slot) {
        slot.outer = VIRTUAL_DRAIN.get();
        VIRTUAL_DRAINS.incrementAndGet();
        try {
            VIRTUAL_DRAIN.set(slot);
            return drain(slot);
        } finally {
            VIRTUAL_DRAINS.decrementAndGet();
            VIRTUAL_DRAIN.set(slot.outer);
        }
    }

    private int drain(Slot slot) {
        int confirmed = 0;
        StorageException failure = null;
        // An interrupt ends the loop, because handlers that wait would use up their attempts.
        while (slot.next != null || !Thread.currentThread().isInterrupted()) {
            try {
                Delivery delivery = take(slot.walk, Call::pubsubNext, slot);
                if (delivery == null) {
                    break;
                }
                callHandler(delivery, slot);
                boolean isConfirmed = slot.outcome == Abi.PUBSUB_CONFIRMED;
                settle(slot);
                confirmed += isConfirmed ? 1 : 0;
            } catch (StorageException e) {
                failure = failure == null ? e : failure;
            } catch (IllegalStateException _) { // the broker was closed meanwhile
                break;
            }
            if (slot.thrown instanceof Error error) {
                throw error;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return confirmed;
    }

    /** Settles the deliveries and ends the walks that calls of drain have left behind. */
    void settleDropped() {
        for (Slot slot : slots) {
            if (slot.dropped) {
                if (slot.token != 0) {
                    settleOrLog(slot);
                }
                Call.run(slot.walk, Call::pubsubEnd);
                slots.remove(slot);
            }
        }
    }

    /** Keeps the thread of the log until finishLog, for the warnings about handlers that close waits for. */
    void startLog() {
        logUser = new Handle(broker.number, null, c -> {
            LogThread.removeUser(c.handle());
            return null;
        });
        LogThread.addUser(broker.number);
    }

    /** Waits until the failed attempts of the closed broker are logged. An interrupt ends the wait, and remains set. */
    void finishLog() {
        Deadline deadline = Deadline.after(LOGGER_WAIT);
        while (settling.get() > 0
                && !deadline.isOver()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(1_000_000);
        }
        if (logUser != null) {
            logUser.close();
        }
    }

    /** Calls handlers until the broker is closed, the lane has ended, or the pool has a thread too many. */
    private void work(long worker) {
        OWNER.set(this);
        var slot = new Slot();
        while (true) {
            try {
                if (slot.token == 0 || slot.next != null) {
                    serve(worker, slot);
                } else if (!settleOnWorker(slot) && missingThreads.getAndUpdate(n -> Math.max(0, n - 1)) == 0) {
                    return;
                }
            } catch (OutOfMemoryError _) {
                Wait.forMemory();
            } catch (IllegalStateException _) {
                Call.run(worker, Call::pubsubEnd);
                releaseEnded();
                return;
            }
        }
    }

    /** Waits for a delivery and calls its handler, on a thread of the broker. */
    private void serve(long worker, Slot slot) {
        Delivery delivery = take(worker, c -> c.pubsubWait(WAIT), slot);
        if (delivery == null) {
            return;
        }
        if (delivery.startWorker) {
            try {
                Thread standby = standbys.poll(); // null only after an OutOfMemoryError
                (standby != null ? standby : newPoolThread(worker)).start();
            } catch (OutOfMemoryError _) {
                missingThreads.incrementAndGet();
            }
        }
        Thread.interrupted(); // an interrupt that came too late for the last handler would make this attempt fail
        callHandler(delivery, slot);
        Thread.interrupted(); // otherwise the logger and the pauses for memory would be interrupted
    }

    /** Returns the delivery that the last confirmation has taken, or otherwise the one that the call writes, or null. */
    private Delivery take(long source, Call.Body<Long> call, Slot slot) {
        if (slot.next != null) {
            Delivery next = slot.next;
            slot.next = null;
            return next;
        }
        slot.begin();
        return slot.call(source, c -> {
            long status = call.apply(c);
            if (status == Abi.PUBSUB_ENDED) {
                releaseEnded();
            }
            if (status != 1) {
                return null;
            }
            slot.token = Libc.MEMORY.get(JAVA_LONG, c.output()); // before anything needs the heap
            return readOrWaitForMemory(c, slot);
        });
    }

    /**
     * Reads the delivery. If the heap is full, a thread of the broker waits, because giving up counts as an attempt.
     */
    private Delivery readOrWaitForMemory(Call c, Slot slot) {
        for (int pauses = 1; ; pauses = Math.min(2 * pauses, 32)) { // each try collects the garbage
            try {
                return read(c.read().skip(8));
            } catch (OutOfMemoryError e) {
                if (slot.walk != 0 || broker.isClosed()) {
                    throw e;
                }
            }
            if (pauses == 1) {
                Log.warn("a message does not fit into the heap, so its subscription waits", null);
            }
            for (int i = 0; i < pauses && !broker.isClosed(); i++) {
                Wait.forMemory();
            }
        }
    }

    private Delivery read(FrameReader in) {
        Subscription subscription = byCookie.get(in.int64());
        long offset = in.int64();
        int attempt = (int) in.int64();
        boolean startWorker = in.int64() == 1;
        FrameReader texts = in.after(16);
        String topic = texts.text(in.int64());
        var message = new PubSub.Message(offset, texts.text(in.int64()), attempt);
        return new Delivery(subscription, startWorker, topic, message);
    }

    private static void callHandler(Delivery delivery, Slot slot) {
        Subscription subscription = delivery.subscription;
        if (subscription == null || subscription.ended.get()) {
            slot.outcome = Abi.PUBSUB_NOT_CALLED;
            return;
        }
        boolean nested = isInsideHandler();
        INSIDE_HANDLER.set(true);
        slot.called = true;
        try {
            if (subscription.filter != null && !subscription.filter.test(delivery.message)) {
                slot.outcome = Abi.PUBSUB_FILTERED;
            } else if (subscription.ended.get()) { // again, because unsubscribe or close may have returned (PS-08)
                slot.outcome = Abi.PUBSUB_NOT_CALLED;
            } else if (subscription.handler.onMessage(delivery.topic, delivery.message)) {
                slot.outcome = Abi.PUBSUB_CONFIRMED;
            }
        } catch (Throwable thrown) {
            slot.thrown = thrown;
            if (thrown instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
        } finally {
            INSIDE_HANDLER.set(nested);
        }
    }

    /** Reports the outcome, and returns whether the library still needs this thread. */
    private boolean settle(Slot slot) {
        boolean goesOn = !slot.dropped && !Thread.currentThread().isInterrupted();
        try {
            return slot.outcome == Abi.PUBSUB_CONFIRMED && goesOn ? confirm(slot) : settleOnly(slot);
        } catch (RuntimeException e) { // the library has answered, so the token is used up
            slot.token = 0;
            throw e;
        }
    }

    /** Confirms the delivery, and takes the next one if the library has it ready. */
    private boolean confirm(Slot slot) {
        return slot.call(slot.token, c -> {
            long status = c.pubsubConfirm();
            if (status == HAS_NEXT) {
                slot.begin(); // before anything needs the heap, because the token now stands for the next message
                slot.next = readOrWaitForMemory(c, slot);
            } else {
                slot.token = 0;
            }
            return status != 0;
        });
    }

    private static boolean settleOnly(Slot slot) {
        long status;
        if (slot.outcome == Abi.PUBSUB_FAILED) {
            String text = describeFailure(slot);
            String reason = slot.thrown == null ? text : Reason.of(slot.thrown);
            Throwable shown = slot.thrown instanceof Error && slot.walk != 0 ? null : slot.thrown; // drain throws it
            status = Call.run(slot.token, c -> c.pubsubFail(text, reason, c.log(shown)));
        } else {
            status = Call.run(slot.token, c -> c.pubsubSettle(slot.outcome, null));
        }
        slot.token = 0;
        return status == 1;
    }

    private boolean settleOnWorker(Slot slot) {
        if (slot.outcome != Abi.PUBSUB_FAILED) {
            return settleOrLog(slot);
        }
        INSIDE_HANDLER.set(true); // otherwise a logger that calls close would wait for itself
        settling.incrementAndGet(); // the library lets close return before this thread has logged
        try {
            return settleOrLog(slot);
        } finally {
            settling.decrementAndGet();
            INSIDE_HANDLER.set(false);
        }
    }

    private boolean settleOrLog(Slot slot) {
        try {
            return settle(slot);
        } catch (StorageException e) {
            Log.warn("the result of a handler was not saved, so its message comes again", e);
        } catch (IllegalStateException _) {
            // An earlier try has settled the delivery.
        }
        return true;
    }

    /** Returns a valid text for any exception, because a delivery must always be settled. */
    private static String describeFailure(Slot slot) {
        if (slot.thrown != null) {
            return Log.describe(slot.thrown);
        }
        return slot.called ? "the handler did not return true" : "no heap or stack was left to call the handler";
    }

    private void end(long cookie) {
        Subscription subscription = byCookie.remove(cookie);
        if (subscription != null) {
            subscription.ended.set(true);
        }
    }

    private Thread newPoolThread(long worker) {
        return newThread("pool", () -> {
            try {
                standbys.add(newPoolThread(worker));
            } catch (OutOfMemoryError _) {
                // The pool needs this thread more than the standby.
            }
            work(worker);
        });
    }

    private static Thread newThread(String name, Runnable task) {
        return Thread.ofPlatform().name("eventbroker-" + name).daemon(false).unstarted(task);
    }
}
