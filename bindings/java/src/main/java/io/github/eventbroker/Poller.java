package io.github.eventbroker;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets any number of threads wait in Java for consumers and senders. A single daemon thread wakes them. It ends when it
 * has nothing to watch, because it would keep the class loader alive.
 */
final class Poller {
    private static final int BATCH = 1024;
    private static final int IDLE = 1000; // milliseconds without a wake-up, after which the thread may end
    private static final int LONG_IDLE = 60_000; // milliseconds between two checks while a handle is watched
    private static final Map<Long, CountDownLatch> WAITS = new ConcurrentHashMap<>(); // handle => wakes its threads

    private static long poller; // 0 while there is no thread; guarded by the class

    private Poller() {}

    /** Waits until another call with the handle is worth a try. Returns false if the deadline comes first. */
    static boolean await(long handle, Deadline deadline) throws InterruptedException {
        if (deadline.isOver()) {
            return false;
        }
        CountDownLatch ready = WAITS.computeIfAbsent(handle, _ -> new CountDownLatch(1)); // first, to miss no wake-up
        try {
            Call.run(start(), c -> c.eventPollerWatch(handle));
        } catch (IllegalStateException _) { // the handle is closed, which the next call reports
            wake(handle);
        } catch (RuntimeException | Error e) { // the entry would keep the thread from ending
            wake(handle);
            throw e;
        }
        return ready.await(deadline.millisLeft(), TimeUnit.MILLISECONDS);
    }

    private static synchronized long start() {
        if (poller == 0) {
            long created = Call.run(0, Handle.numberFrom(c -> c.eventPoller(Abi.EVENT_NO_DESCRIPTOR, c.output())));
            try {
                Wait.daemon("eventbroker-poller").start(() -> run(created));
            } catch (OutOfMemoryError e) { // the system has no thread left
                Call.run(created, Call::eventPollerClose);
                throw e;
            }
            poller = created;
        }
        return poller;
    }

    /** Returns whether the thread may end. The next wait then starts another thread. */
    private static synchronized boolean retire() {
        if (WAITS.isEmpty()) {
            poller = 0;
        }
        return poller == 0;
    }

    private static void run(long created) {
        Call.Body<Boolean> waitLong = c -> c.eventPollerWait(LONG_IDLE) == 1;
        Call.Body<Boolean> wakeReady = c -> { // returns whether anything has happened
            long count = c.eventPollerTake(c.output(), BATCH);
            FrameReader.repeat(count, c.read()::int64).forEach(Poller::wake);
            return count == BATCH || c.eventPollerWait(IDLE) == 1;
        };
        for (boolean missed = false; ; ) {
            try {
                if (missed) {
                    WAITS.keySet().forEach(Poller::wake);
                    missed = false;
                }
                if (!Call.run(created, wakeReady)) {
                    if (retire()) {
                        break;
                    }
                    Call.run(created, waitLong); // the end of each watch wakes it
                }
            } catch (OutOfMemoryError _) { // without this thread no wait would end
                missed = true;
                Wait.forMemory();
            }
        }
        Call.run(created, Call::eventPollerClose);
    }

    private static void wake(long handle) {
        CountDownLatch ready = WAITS.remove(handle);
        if (ready != null) {
            ready.countDown();
        }
    }
}
