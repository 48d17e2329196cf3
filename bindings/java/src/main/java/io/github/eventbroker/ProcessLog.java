package io.github.eventbroker;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Reference;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Logs the entries that no call returns, except those of files; see {@link BrokerLog}. One thread does that for all
 * brokers. It runs only while it has users, because it keeps the class loader alive.
 */
final class ProcessLog {
    private static final long SOURCE = 1L << 59; // EB_PROCESS_LOG

    private static final Set<Object> USERS = new HashSet<>(); // guarded by the class
    private static volatile Reader reader; // null without users; changed under the lock of the class

    /** The thread, and its eb_log, which has a level while the thread has an entry to log. */
    private record Reader(Thread thread, MemorySegment entry) {
        boolean isBusy() {
            return entry.get(JAVA_LONG, 0) != Abi.LOG_NONE && thread.isAlive();
        }
    }

    private ProcessLog() {}

    /** Logs entries until {@link #removeUser} gets an equal user. Without a thread, they go to standard error. */
    static synchronized void addUser(Object user) {
        USERS.add(user);
        if ((reader != null && reader.thread.isAlive()) || Log.isShuttingDown()) {
            return;
        }
        try {
            MemorySegment entry = Arena.ofAuto().allocate(16 + Abi.LOG_SIZE, 8);
            forward(0, entry); // from this call on, the library keeps the entries
            reader = new Reader(BrokerLog.startThread(() -> forward(-1, entry)), entry);
        } catch (OutOfMemoryError _) { // the system has no thread left, but the broker works
            endQueue();
        }
    }

    /** Returns when the user's entries are logged. Removing a user twice is allowed. */
    static void removeUser(Object user) {
        flush();
        synchronized (ProcessLog.class) {
            if (USERS.remove(user) && USERS.isEmpty()) {
                end();
            }
        }
    }

    /** Returns when the entries that wait are logged. */
    static void flush() {
        Reader current = reader;
        if (current == null || !current.thread.isAlive() || current.thread == Thread.currentThread()) {
            return;
        }
        Call.runHere(SOURCE, c -> {
            long entry = c.log(null);
            while (takeEntry(c, entry)) {
                Log.entry(entry, null); // without the lock, because a logger may open or close a broker
            }
            return null;
        });
        Deadline deadline = Deadline.after(BrokerLog.JOIN_TIMEOUT);
        while (current.isBusy() && !deadline.isOver()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Takes an entry if one waits. Otherwise it clears the eb_log, so the end of the body logs nothing. */
    private static synchronized boolean takeEntry(Call c, long entry) throws Throwable {
        // After end, the timeout 0 would begin a new queue, which nothing ends. Any other timeout returns at once.
        return c.nextLog(reader == null ? 1 : 0, entry) == 1;
    }

    /** Ends the thread, and leaves all further entries to standard error. */
    static synchronized void end() {
        if (reader != null) {
            endQueue();
            BrokerLog.await(reader.thread);
            reader = null;
        }
    }

    private static void endQueue() {
        Call.runHere(SOURCE, c -> c.nextLog(0, 0));
    }

    private static void forward(long timeout, MemorySegment entry) {
        Call.runHere(SOURCE, c -> BrokerLog.forward(c, timeout, entry.address()));
        Reference.reachabilityFence(entry);
    }
}
