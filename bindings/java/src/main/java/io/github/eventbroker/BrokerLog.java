package io.github.eventbroker;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Logs what a broker reports outside any call: warnings about its file, and about closing. */
final class BrokerLog {
    static final long JOIN_TIMEOUT = 5000; // milliseconds; the thread may need a lock that its joiner holds
    private static final Map<Long, Thread> THREADS = new ConcurrentHashMap<>(); // by the handle of their broker

    private BrokerLog() {}

    /**
     * Starts the thread that logs for a broker in a file. It sleeps in the library until an entry comes or the broker
     * is closed. Without it, the library writes to standard error. Other brokers share a {@link ProcessLog}.
     */
    static void start(long broker) {
        if (!Call.isFile(broker)) {
            ProcessLog.addUser(broker);
            return;
        }
        if (Log.isShuttingDown()) {
            return;
        }
        try {
            THREADS.put(broker, startThread(() -> Call.run(broker, c -> forward(c, -1))));
            Call.runHere(broker, c -> forward(c, 0)); // the thread's first call may come after the first entry
        } catch (OutOfMemoryError _) {
            // The system has no thread left, but the broker works.
        }
    }

    static Thread startThread(Runnable task) {
        return Wait.daemon("eventbroker-log").group(findRootGroup()).start(task);
    }

    /** Returns the group of the JVM's own threads, because programs wait until their own group has no other thread. */
    private static ThreadGroup findRootGroup() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        return group;
    }

    /** Runs the body, which closes the broker, and logs the last entries. */
    static Void close(Call c, Call.Body<?> close) throws Throwable {
        Thread thread = THREADS.remove(c.handle());
        if (thread == null) {
            ProcessLog.flush(); // first, because these entries are older
            forward(c, 0); // from this call on, the library keeps the entries
        }
        try {
            close.apply(c);
        } finally {
            await(thread);
            forward(c, 0);
        }
        return null;
    }

    /** Leaves all further entries to standard error, because the JVM may halt while a thread has an entry. */
    static void endAll() {
        THREADS.keySet().forEach(broker -> Call.run(broker, c -> c.nextLog(0, 0)));
        THREADS.values().forEach(BrokerLog::await);
        ProcessLog.end();
    }

    static Void forward(Call c, long timeout) throws Throwable {
        return forward(c, timeout, c.log(null)); // the last call clears it, so the end of the body logs nothing
    }

    /** Logs entries until none has come for timeout milliseconds, or none will come. They pass through the eb_log. */
    static Void forward(Call c, long timeout, long entry) throws Throwable {
        while (c.nextLog(timeout, entry) == 1) {
            Log.entry(entry, null);
        }
        return null;
    }

    /** Waits for the end of the thread, which may be null. An interrupt remains set. */
    static void await(Thread thread) {
        if (thread == null || thread == Thread.currentThread()) {
            return;
        }
        boolean interrupted = Thread.interrupted();
        try {
            thread.join(JOIN_TIMEOUT);
        } catch (InterruptedException _) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
