package io.github.eventbroker;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Passes the entries of the library's queue to the logger. These are the entries that no call returns. The thread runs
 * only while it has users, such as open brokers, because it keeps the class loader alive.
 */
final class LogThread {
    private static final long LONGEST_WAIT = 5000; // milliseconds; the logger may need a lock of the thread that waits

    // Milliseconds between two checks for users. The thread can miss the end of the queue, if another class loader
    // begins the queue again at once.
    private static final long IDLE = 60_000;

    private static final Set<Object> USERS = ConcurrentHashMap.newKeySet(); // changed under the lock of the class
    private static volatile Thread thread; // null if none runs; changed under the lock of the class

    private LogThread() {}

    /** Logs entries until {@link #removeUser} gets this user. Without a thread, they go to standard error. */
    static synchronized void addUser(Object user) {
        USERS.add(user);
        try {
            if (thread == null || !thread.isAlive()) {
                if (beginQueue()) {
                    thread = Wait.daemon("eventbroker-log")
                            .group(findRootGroup())
                            .start(LogThread::run);
                }
            } else if (USERS.size() == 1) { // the thread of the last users has not noticed the end yet
                beginQueue();
            }
        } catch (OutOfMemoryError _) { // the system has no thread left, but the broker works
            endQueue();
        }
    }

    /** Returns when the user's entries are logged. Removing a user twice is allowed. */
    static void removeUser(Object user) {
        if (USERS.contains(user)) { // a second close must not wait again for a logger that hangs
            flush();
        }
        synchronized (LogThread.class) {
            if (USERS.remove(user) && USERS.isEmpty()) {
                endQueue();
            }
        }
    }

    /** Returns when the entries so far are logged. */
    static void flush() {
        if (Call.run(0, c -> c.writeLog(0, 0)) == 0) { // first without a wait, which would need a helper
            Wait.offCarrier(() -> Call.run(0, c -> c.writeLog(0, LONGEST_WAIT)));
        }
    }

    /** Leaves all further entries to standard error, because the JVM may halt while the thread has an entry. */
    static void endAtExit() {
        Thread last;
        synchronized (LogThread.class) {
            endQueue();
            last = thread;
        }
        try {
            if (last != null) {
                last.join(LONGEST_WAIT);
            }
        } catch (InterruptedException _) {
            // The JVM ends.
        }
    }

    private static void run() {
        while (goesOn()) {
            // Another class loader or language may have ended the queue. It is begun outside the lock, because the
            // call may log, and a thread that holds the logger's lock may be opening a broker.
            if (beginQueue() && !USERS.isEmpty()) {
                forward(IDLE);
            }
        }
    }

    /** Ends the queue and returns false if no user needs the thread. */
    private static synchronized boolean goesOn() {
        if (USERS.isEmpty() || Log.isShuttingDown()) {
            endQueue();
            thread = null;
        }
        return thread != null;
    }

    /** Makes the library keep its entries if a user needs them, and returns whether it does. */
    private static boolean beginQueue() {
        return !USERS.isEmpty() && !Log.isShuttingDown() && forward(0) == 0;
    }

    private static void endQueue() {
        Call.runHere(0, c -> c.nextLog(0, 0));
    }

    /** Logs entries. Returns 0 if none has come for timeout milliseconds, or -1 if the queue has ended. */
    private static long forward(long timeout) {
        return Call.runHere(0, c -> {
            long entry = c.log(null); // the last call clears it, so the end of the body logs nothing
            long result;
            while ((result = c.nextLog(timeout, entry)) == 1) {
                Log.entry(entry, null);
            }
            return result;
        });
    }

    /** Returns the group of the JVM's own threads, because programs wait until their own group has no other thread. */
    private static ThreadGroup findRootGroup() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        return group;
    }
}
