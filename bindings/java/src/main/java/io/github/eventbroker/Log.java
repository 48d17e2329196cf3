package io.github.eventbroker;

/** Reports failures that have no caller to throw to. */
final class Log {
    private Log() {}

    /** Logs a warning. The cause may be null. */
    static void warn(String message, Throwable cause) {
        try {
            if (isShuttingDown()) { // loggers are closed by shutdown hooks of their own
                System.err.println("eventbroker: " + message + (cause == null ? "" : ": " + cause));
            } else {
                System.getLogger("io.github.eventbroker").log(System.Logger.Level.WARNING, message, cause);
            }
        } catch (RuntimeException | Error _) {
            // A worker must go on, and there is no other place to report this.
        }
    }

    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread()); // a running thread is no waiting hook
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }
}
