package io.github.eventbroker;

import java.lang.System.Logger.Level;
import java.util.regex.Pattern;

/** Reports failures that have no caller to throw to. */
final class Log {
    // Hooks run in no order, and a user's hook may still drain. So the library counts lost records after all hooks.
    private static final Thread EXIT = Wait.daemon("eventbroker-exit").unstarted(() -> {
        Call.run(0, Call::reportUnhandledAtExit);
        LogThread.endAtExit();
    });

    static final int MAX_TEXT = 2000; // characters of the text of an exception
    private static final String SHORT_FORMAT = "%." + MAX_TEXT + "s";

    private static int handles; // the number of open handles; guarded by the class

    private Log() {}

    /**
     * Counts the open handles. The hook is registered only while there are any, because it keeps the class loader
     * alive.
     */
    static synchronized void countHandles(int change) {
        handles += change;
        try {
            if (handles == 0) {
                Runtime.getRuntime().removeShutdownHook(EXIT);
            } else if (handles == change) {
                Runtime.getRuntime().addShutdownHook(EXIT);
            }
        } catch (IllegalStateException _) { // the hooks are already running
            Call.run(0, Call::reportUnhandledAtExit);
        }
    }

    /** Logs a warning in one line. The cause may be null. */
    static void warn(String message, Throwable cause) {
        try {
            write(Level.WARNING, cause == null ? message : message + ": " + escape(describe(cause)), cause);
        } catch (VirtualMachineError _) {
            // A worker must go on.
        }
    }

    /** Logs the message of an error of the library. */
    static void error(String message) {
        write(Level.ERROR, message, null);
    }

    /** Logs the eb_log at the address. */
    static void entry(long address, Throwable cause) {
        try {
            var in = new FrameReader(address);
            long kind = in.int64();
            Level level = kind == Abi.LOG_ERROR ? Level.ERROR : kind == Abi.LOG_INFO ? Level.INFO : Level.WARNING;
            write(level, in.text(in.int64()), kind == Abi.LOG_NO_STACK ? null : cause);
        } catch (VirtualMachineError _) {
            // The call itself has succeeded.
        }
    }

    /** Returns a short and valid text for any exception. */
    static String describe(Throwable thrown) {
        try {
            return Bytes.escapeHalves(SHORT_FORMAT.formatted(thrown));
        } catch (Throwable _) {
            return thrown.getClass().getName();
        }
    }

    /** Escapes control characters, because a payload in the text could otherwise forge a line of the log. */
    static String escape(String text) {
        return Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]")
                .matcher(text)
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }

    private static void write(Level level, String message, Throwable cause) {
        try {
            try {
                if (!isShuttingDown()) { // loggers are closed by shutdown hooks of their own
                    Throwable shown = EscapedException.replaceIfUnsafe(Reason.dropOwnFrames(cause));
                    System.getLogger("io.github.eventbroker").log(level, message, shown);
                }
            } finally {
                if (isShuttingDown()) { // also if it has begun meanwhile, because the logger may have dropped the entry
                    System.err.println("eventbroker: " + message);
                }
            }
        } catch (Throwable _) {
            // A worker must go on, and there is no other place to report this.
        }
    }

    static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread()); // a running thread is no waiting hook
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }
}
