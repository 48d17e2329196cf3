package io.github.eventbroker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Helpers for tests that wait. */
final class Threads {
    /** Longer than the limit of a test, so that a wait that must end early cannot end by its timeout. */
    static final Duration HANG_LIMIT = Duration.ofMinutes(10);

    /** A thread that makes a call. */
    record Task<T>(Thread thread, Future<T> future) {
        /** Returns whether the thread waits in Java. A thread in a native call is RUNNABLE. */
        boolean isParked() {
            return thread.getState().name().endsWith("WAITING");
        }

        /** Waits until the thread is parked. */
        Task<T> parked() throws Exception {
            eventually(() -> future.isDone() || isParked());
            assertFalse(future.isDone(), "the call has not waited");
            return this;
        }

        /** Waits until the thread waits for a record of a loop. A platform thread does that in the library. */
        Task<T> looping() throws Exception {
            if (thread.isVirtual()) {
                return parked();
            }
            eventually(() -> future.isDone() || isIn("eventServiceNext"));
            assertFalse(future.isDone(), "the call has not waited");
            return this;
        }

        private boolean isIn(String method) {
            return Arrays.stream(thread.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().startsWith(method));
        }

        Task<T> interrupt() {
            thread.interrupt();
            return this;
        }

        T result() throws Exception {
            return future.get();
        }

        Throwable failure() {
            return assertThrows(ExecutionException.class, future::get).getCause();
        }
    }

    private Threads() {}

    static <T> Task<T> start(boolean virtual, Callable<T> call) {
        var future = new FutureTask<>(call);
        return new Task<>((virtual ? Thread.ofVirtual() : Thread.ofPlatform()).start(future), future);
    }

    /** Returns whether the name of a running platform thread begins with this text. */
    static boolean exists(String prefix) {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().startsWith(prefix));
    }

    static void eventually(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(2);
        }
    }
}
