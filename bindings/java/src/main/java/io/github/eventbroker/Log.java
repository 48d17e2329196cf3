package io.github.eventbroker;

/** Reports failures that have no caller to throw to. */
final class Log {
    private Log() {}

    /** Logs a warning. The cause may be null. */
    static void warn(String message, Throwable cause) {
        try {
            System.getLogger("io.github.eventbroker").log(System.Logger.Level.WARNING, message, cause);
        } catch (RuntimeException | Error _) {
            // A worker must go on, and there is no other place to report this.
        }
    }
}
