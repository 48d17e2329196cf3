package io.github.eventbroker;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Lets any number of threads wait in Java for consumers and senders. A single daemon thread wakes them. */
final class Poller {
    private static final int BATCH = 1024;
    private static final Map<Long, CountDownLatch> WAITS = new ConcurrentHashMap<>(); // handle => wakes its threads

    private static long poller; // 0 before the first wait; guarded by the class

    private Poller() {}

    /** Waits until another call with the handle is worth a try. Returns false if the deadline comes first. */
    static boolean await(long handle, Deadline deadline) throws InterruptedException {
        if (deadline.isOver()) {
            return false;
        }
        long started = start();
        CountDownLatch ready = WAITS.computeIfAbsent(handle, _ -> new CountDownLatch(1)); // first, to miss no wake-up
        try {
            Call.run(started, c -> c.eventPollerWatch(handle));
        } catch (IllegalStateException _) { // the handle is closed, which the next call reports
            wake(handle);
        }
        return ready.await(deadline.millisLeft(), TimeUnit.MILLISECONDS);
    }

    private static synchronized long start() {
        if (poller == 0) {
            int eventfd = Call.run(0, _ -> Libc.eventfd());
            long created = Call.run(0, Handle.numberFrom(c -> c.eventPoller(eventfd, c.output())));
            Wait.daemon("eventbroker-poller").start(() -> run(created, eventfd));
            poller = created;
        }
        return poller;
    }

    private static void run(long created, int eventfd) {
        Call.Body<Void> wakeReady = c -> {
            long count = c.eventPollerTake(c.output(), BATCH);
            FrameReader.repeat(count, c.read()::int64).forEach(Poller::wake);
            if (count < BATCH) {
                Libc.await(eventfd);
            }
            return null;
        };
        for (boolean missed = false; ; ) {
            try {
                if (missed) {
                    WAITS.keySet().forEach(Poller::wake);
                    missed = false;
                }
                Call.run(created, wakeReady);
            } catch (OutOfMemoryError _) { // without this thread no wait would end
                missed = true;
                Wait.forMemory();
            }
        }
    }

    private static void wake(long handle) {
        CountDownLatch ready = WAITS.remove(handle);
        if (ready != null) {
            ready.countDown();
        }
    }
}
