package adapter;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The waits of the adapter itself. They ignore interrupts, which the binding sends to late handlers. */
final class Waits {
    private static final Duration LIMIT = Duration.ofSeconds(8);

    private Waits() {}

    /** Waits until the condition holds, and throws after the limit. */
    static void require(String what, BooleanSupplier condition) {
        if (!await(condition)) {
            throw new UnsupportedOperationException("the adapter has waited in vain for " + what);
        }
    }

    /** Returns a copy of the list when it has this size, or after the limit. */
    static <T> List<T> forSize(List<T> list, int size) {
        await(() -> list.size() >= size);
        return List.copyOf(list);
    }

    /** Waits until the condition holds, and returns false after the limit. */
    static boolean await(BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > LIMIT.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(500_000);
        }
        return true;
    }
}
