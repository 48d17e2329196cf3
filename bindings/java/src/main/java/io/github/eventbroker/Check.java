package io.github.eventbroker;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Checks the arguments that the library never sees as they are. Errors have the library's form and names. */
final class Check {
    private static final Duration MILLISECOND = Duration.ofMillis(1);
    private static final Duration LONGEST = Duration.ofHours(24);
    private static final Duration LONGEST_DELAY = Duration.ofDays(3650);
    private static final Instant YEAR_10000 = Instant.ofEpochSecond(253_402_300_800L);

    private Check() {}

    static IllegalArgumentException invalid(String argument, String reason) {
        return new IllegalArgumentException("invalid argument: " + argument + ": " + reason);
    }

    static <T> T notNull(String argument, T value) {
        if (value == null) {
            throw invalid(argument, "is null");
        }
        return value;
    }

    static int range(String argument, int value, int min, int max) {
        if (value < min || value > max) {
            throw invalid(argument, value + " is outside " + min + " through " + max);
        }
        return value;
    }

    /** Refuses 0, which the library would take for "not set". */
    static int notZero(String argument, int value) {
        if (value == 0) {
            throw invalid(argument, "is 0");
        }
        return value;
    }

    /** Returns an unmodifiable copy. */
    static <T> List<T> list(String argument, List<T> list) {
        notNull(argument, list);
        try {
            return List.copyOf(list);
        } catch (NullPointerException _) {
            throw invalid(argument, "an element is null");
        }
    }

    /** Returns an unmodifiable copy of a batch. It checks the size before it copies. */
    static <T> List<T> batch(String argument, List<T> list, int most) {
        if (notNull(argument, list).size() > most) {
            throw invalid(argument, "has " + list.size() + " elements; at most " + most + " are allowed");
        }
        return list(argument, list);
    }

    /** Returns the duration in milliseconds, rounded up. */
    static long millis(String argument, Duration duration) {
        return millis(argument, duration, LONGEST, "0 through 24 hours");
    }

    /** Does the same as millis for an option of a service or of rules. */
    static long optionMillis(String argument, Duration duration) {
        return millis(argument, notBelowMillisecond(argument, duration));
    }

    /** Refuses a duration between 0 and 1 ms, because its unit is probably wrong. */
    private static Duration notBelowMillisecond(String argument, Duration duration) {
        if (notNull(argument, duration).isPositive() && duration.compareTo(MILLISECOND) < 0) {
            throw invalid(argument, duration + " is less than 1 ms");
        }
        return duration;
    }

    /** Returns a duration that may last years, such as a delay, in milliseconds, rounded up. */
    static long delayMillis(String argument, Duration delay) {
        return millis(argument, delay, LONGEST_DELAY, "0 through 3,650 days");
    }

    /** Returns the time for retries in milliseconds, and refuses 0, which the library would take for "not set". */
    static long retryMillis(Duration retryFor) {
        if (notBelowMillisecond("retry_for", retryFor).isZero()) {
            throw invalid("retry_for", "is 0; for no retries, use maxAttempts(1)");
        }
        return millis("retry_for", retryFor, LONGEST_DELAY, "1 ms through 3,650 days");
    }

    private static long millis(String argument, Duration duration, Duration longest, String range) {
        if (notNull(argument, duration).isNegative() || duration.compareTo(longest) > 0) {
            throw invalid(argument, duration + " is outside " + range);
        }
        return Math.ceilDiv(duration.toNanos(), 1_000_000);
    }

    /**
     * Returns the duration in milliseconds, and refuses 0, which the library would take for its default. The range is
     * only for the message; the library checks the exact limits.
     */
    static long positiveMillis(String argument, Duration duration, String range) {
        if (notNull(argument, duration).isZero()) {
            throw invalid(argument, "is 0");
        }
        return millis(argument, duration, LONGEST, range);
    }

    /** Returns a reason that can be encoded. It refuses no text, because the record must still be settled. */
    static String reason(String reason) {
        notNull("reason", reason);
        try {
            Bytes.of(reason);
            return reason;
        } catch (IllegalArgumentException _) {
            return Bytes.escapeHalves(reason);
        }
    }

    /** Returns the milliseconds since 1970. */
    static long millis(String argument, Instant time) {
        if (notNull(argument, time).isBefore(Instant.EPOCH) || !time.isBefore(YEAR_10000)) {
            throw invalid(argument, time + " is outside the years 1970 through 9999");
        }
        return time.toEpochMilli();
    }

    /** Returns the milliseconds since 1970, rounded up, so that no record is due early. */
    static long notBeforeMillis(Instant notBefore) {
        return millis("not_before", notBefore) + (notBefore.getNano() % 1_000_000 == 0 ? 0 : 1);
    }

    /** Returns the start of a group in milliseconds, rounded down, so that it includes the records of its time. */
    static long startMillis(Instant start) {
        return EventBroker.END.equals(start) ? Abi.EVENT_START_END : millis("start", start);
    }

    /** Returns the exact bytes of the absolute path, as a string of {@link Bytes}. */
    static String path(String argument, Path path) {
        if (notNull(argument, path).getFileSystem() != FileSystems.getDefault()) {
            throw invalid(argument, "is not in the default file system");
        }
        if (path.toString().isEmpty()) {
            throw invalid(argument, "is empty");
        }
        return Bytes.asString(Platform.current().encode(path));
    }
}
