package io.github.eventbroker;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Ways to wait for the library. A thread in a native call notices no interrupt, and a virtual thread also blocks its
 * carrier. So the user's threads mostly wait in Java: here, or for records and room in {@link Poller}.
 */
final class Wait {
    static final long SLICE = 20; // milliseconds in the library, and so the longest delay of an interrupt
    private static final long LONGEST_SLEEP = 250; // long, because on a cluster each attempt adds to the log

    private static final ExecutorService HELPERS =
            Executors.newCachedThreadPool(daemon("eventbroker-call").factory());

    // Limits the helpers of inSlices. Further virtual threads sleep between their attempts.
    private static final Semaphore WAITING_HELPERS = new Semaphore(256);

    static {
        LockSupport.parkNanos(0); // loads the classes of forMemory, which is impossible when the heap is full
    }

    private Wait() {}

    static Thread.Builder.OfPlatform daemon(String name) {
        return Thread.ofPlatform().name(name).daemon().inheritInheritableThreadLocals(false);
    }

    /** Pauses a thread of the binding after an OutOfMemoryError, from which the program may recover. */
    static void forMemory() {
        LockSupport.parkNanos(100_000_000);
    }

    static void checkInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /**
     * Repeats an attempt while it returns null or throws TimedOutException. At the deadline, that is the result. The
     * attempt gets the milliseconds that it may wait in the library. That is better than sleeping between the attempts,
     * which misses brief states, for example an idle group.
     */
    static <T> T inSlices(Handle handle, Deadline deadline, LongFunction<T> attempt) throws InterruptedException {
        boolean virtual = Thread.currentThread().isVirtual();
        if (!virtual || handle.isConnected() || !WAITING_HELPERS.tryAcquire()) {
            return repeat(attempt, deadline, virtual || handle.isConnected());
        }
        try {
            return repeat(slice -> offCarrier(() -> attempt.apply(slice)), deadline, false);
        } finally {
            WAITING_HELPERS.release();
        }
    }

    private static <T> T repeat(LongFunction<T> attempt, Deadline deadline, boolean sleeps)
            throws InterruptedException {
        for (long pause = 1; ; pause = Math.min(2 * pause, LONGEST_SLEEP)) {
            try {
                T result = attempt.apply(sleeps ? 0 : Math.min(SLICE, deadline.millisLeft()));
                if (result != null || deadline.isOver()) {
                    return result;
                }
            } catch (TimedOutException e) {
                if (deadline.isOver()) {
                    throw e;
                }
            }
            checkInterrupt();
            if (sleeps) {
                Thread.sleep(Math.min(pause, deadline.millisLeft()));
            }
        }
    }

    /**
     * Waits until a sender is done, at most until the deadline. A platform thread spends the first slice in the
     * library, because room mostly comes soon, and the poller wakes a thread by way of two other threads.
     */
    static void forRoom(long sender, Deadline deadline) throws InterruptedException {
        if (Thread.currentThread().isVirtual()
                || Call.run(sender, c -> c.eventSenderWait(Math.min(SLICE, deadline.millisLeft())) == 0)) {
            Poller.await(sender, deadline);
        }
    }

    /** Makes the call on a platform thread: the current thread, or a helper if the current thread is virtual. */
    static <T> T offCarrier(Supplier<T> call) {
        return Thread.currentThread().isVirtual() ? onHelper(call, () -> {}) : call.get();
    }

    /** Makes the call on a helper thread, and waits for its end. An interrupt runs cancel, and remains set. */
    static <T> T onHelper(Supplier<T> call, Runnable cancel) {
        return on(HELPERS, call, cancel);
    }

    /** Returns a helper that makes all its calls on the same platform thread. Shut it down after the last call. */
    static ExecutorService newHelper() {
        return Executors.newSingleThreadExecutor(daemon("eventbroker-call").factory());
    }

    /** Makes the call on this helper, or on the current thread if the helper is null. An interrupt remains set. */
    static <T> T on(ExecutorService helper, Supplier<T> call) {
        return helper == null ? call.get() : on(helper, call, () -> {});
    }

    private static <T> T on(ExecutorService helper, Supplier<T> call, Runnable cancel) {
        Future<T> future = helper.submit(call::get);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return future.get();
                } catch (InterruptedException _) {
                    interrupted = true;
                    cancel.run();
                }
            }
        } catch (ExecutionException e) {
            throw BrokerException.unchecked(e.getCause().fillInStackTrace()); // shows the caller, not the helper
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
