package io.github.eventbroker;

/**
 * Names the current thread for a wait. With it, the library knows whether the wait could end.
 *
 * @param service the handle of the service whose handler or listener runs on the thread, or 0
 * @param delivery what that handler holds, or 0
 */
record Caller(long thread, long service, long delivery) {
    /** The cursor of the service's worker that runs on this thread. */
    static final ThreadLocal<Member.Cursor> WORKER = new ThreadLocal<>();

    static Caller current() {
        long thread = numberOf(Thread.currentThread());
        Member.Cursor worker = WORKER.get();
        return worker == null
                ? new Caller(thread, 0, 0)
                : new Caller(thread, worker.member.handle.number, worker.delivery);
    }

    /**
     * Returns the library's number for a thread. A platform thread makes its calls itself, so it passes 0, and the
     * library recognises its sends. The highest bit keeps a virtual thread apart from the threads of the system.
     */
    static long numberOf(Thread thread) {
        return thread.isVirtual() ? thread.threadId() | Long.MIN_VALUE : 0;
    }
}
