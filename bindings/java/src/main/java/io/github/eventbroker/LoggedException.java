package io.github.eventbroker;

import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Prints like another exception, but without the binding's frames. The original must not change, because onError and
 * waitIdle get it. The message includes the original's class, because some loggers do not call toString.
 */
final class LoggedException extends Throwable {
    private static final long serialVersionUID = 1;
    private static final String OWN = LoggedException.class.getPackageName() + ".";

    private LoggedException(Throwable original) {
        super(original.toString());
    }

    /** Returns the exception to log, or null for null. */
    static Throwable of(Throwable original) {
        try {
            return copy(original, new IdentityHashMap<>());
        } catch (Throwable _) { // from a method of the user's exception, or the heap is full
            return original;
        }
    }

    /** Returns whether the frame belongs to the binding. */
    static boolean isOwn(StackTraceElement frame) {
        return frame.getClassName().startsWith(OWN);
    }

    /** Copies the exception with its causes and suppressed exceptions, which may form a cycle. */
    private static Throwable copy(Throwable original, Map<Throwable, Throwable> copies) {
        if (original == null || copies.containsKey(original)) {
            return copies.get(original);
        }
        var copy = new LoggedException(original);
        copies.put(original, copy);
        copy.setStackTrace(Arrays.stream(original.getStackTrace())
                .filter(frame -> !isOwn(frame))
                .toArray(StackTraceElement[]::new));
        copy.initCause(copy(original.getCause(), copies));
        for (Throwable suppressed : original.getSuppressed()) {
            copy.addSuppressed(copy(suppressed, copies));
        }
        return copy;
    }

    @Override
    public Throwable fillInStackTrace() {
        return this;
    }

    @Override
    public String toString() {
        return getMessage();
    }
}
