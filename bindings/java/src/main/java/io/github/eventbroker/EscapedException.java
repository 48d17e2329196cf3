package io.github.eventbroker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Stands in for an exception whose text is not safe to print. A logger prints that text raw, so a payload in it could
 * forge a line of the log. The message has the exception's class and text, escaped and cut.
 */
final class EscapedException extends Exception {
    private static final long serialVersionUID = 1;
    private static final int MAX_PARTS = 100; // because getCause may return a new exception each time

    private EscapedException(Throwable original) {
        super(Log.escape(Log.describe(original)));
        setStackTrace(original.getStackTrace());
    }

    /**
     * Returns the exception itself if it is safe with its causes and suppressed exceptions, because error trackers
     * group by its class. Otherwise returns a copy of them all. The exception may be null.
     */
    static Throwable replaceIfUnsafe(Throwable thrown) {
        try {
            return thrown == null || isSafe(thrown, newSet()) ? thrown : copy(thrown, newSet());
        } catch (Throwable _) { // from a method of the user's exception, or the heap is full; the entry matters more
            return null;
        }
    }

    @Override
    public String toString() {
        return getMessage();
    }

    private static Set<Throwable> newSet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    private static boolean isSafe(Throwable thrown, Set<Throwable> seen) {
        if (thrown == null || !seen.add(thrown)) {
            return true;
        }
        // Some loggers print toString, and others getMessage.
        if (seen.size() > MAX_PARTS || !isSafe(thrown.toString()) || !isSafe(thrown.getMessage())) {
            return false;
        }
        List<Throwable> parts = new ArrayList<>(List.of(thrown.getSuppressed()));
        parts.add(thrown.getCause());
        return parts.stream().allMatch(part -> isSafe(part, seen));
    }

    private static boolean isSafe(String text) {
        return text == null
                || (text.length() <= Log.MAX_TEXT && Log.escape(text).equals(text));
    }

    /** Returns null for null, for an exception that it has copied before, and beyond the limit. */
    private static Throwable copy(Throwable thrown, Set<Throwable> seen) {
        if (thrown == null || seen.size() == MAX_PARTS || !seen.add(thrown)) {
            return null;
        }
        var copy = new EscapedException(thrown);
        copy.initCause(copy(thrown.getCause(), seen));
        for (Throwable suppressed : thrown.getSuppressed()) {
            if (copy(suppressed, seen) instanceof Throwable part) {
                copy.addSuppressed(part);
            }
        }
        return copy;
    }
}
