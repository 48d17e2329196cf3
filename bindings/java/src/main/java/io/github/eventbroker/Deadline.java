package io.github.eventbroker;

/** The end of a wait, on the clock of System.nanoTime. */
record Deadline(long nanoTime) {
    /** The timeout that means no limit, also in the library. */
    static final long NO_LIMIT = -1;

    static final Deadline NEVER = after(NO_LIMIT);

    static Deadline after(long millis) {
        return new Deadline(System.nanoTime() + (millis == NO_LIMIT ? Long.MAX_VALUE / 2 : millis * 1_000_000));
    }

    long millisLeft() {
        return Math.max(0, Math.ceilDiv(nanoTime - System.nanoTime(), 1_000_000));
    }

    boolean isOver() {
        return millisLeft() == 0;
    }
}
