package io.github.eventbroker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** Finds the parts of the reason for an exception, which the library joins. */
final class Reason {
    private static final int LONGEST_CHAIN = 100; // because getCause may return a new exception each time
    private static final String OWN = Reason.class.getPackageName() + ".";
    private static final List<String> CALLERS = List.of("forEach", "callHandler");
    private static final StackTraceElement NOWHERE = new StackTraceElement("", "", "", 0);

    // The beginning of a class's name that says whose it is: "com.acme.", "uk.co.acme.", "io.github.ann." or "shop.".
    private static final Pattern OWNER =
            Pattern.compile("((com|org|net|edu|gov|dev|github|gitlab|[a-z]{2})\\.)*[^.]+\\.");

    private Reason() {}

    /** Returns the text of the exception with its root cause and its place in the user's code. */
    static String of(Throwable thrown) {
        String text = Log.describe(thrown);
        try {
            List<Throwable> chain = chain(thrown);
            String cause = chain.size() > 1 ? Log.describe(chain.getLast()) : "";
            StackTraceElement place = place(chain);
            String file = Objects.requireNonNullElse(place.getFileName(), place.getClassName());
            return Call.run(0, c -> {
                long size = c.eventReason(text, cause, file, place.getLineNumber(), place.getMethodName());
                return new String(c.read().bytes(size), UTF_8);
            });
        } catch (Throwable _) { // from a method of the user's exception, or the heap is full
            return text;
        }
    }

    /**
     * Removes the binding's frames from an exception of the user's code and from its causes, and returns it. It may be
     * null. A copy would have another class, by which loggers and error trackers group exceptions.
     */
    static Throwable dropOwnFrames(Throwable thrown) {
        try {
            for (Throwable link : chain(thrown)) {
                if (handler(link) != null) {
                    link.setStackTrace(Arrays.stream(link.getStackTrace())
                            .filter(frame -> !isOwn(frame))
                            .toArray(StackTraceElement[]::new));
                }
            }
        } catch (Throwable _) {
            // A method of the user's exception has failed, or the heap is full. The entry matters more.
        }
        return thrown;
    }

    private static boolean isOwn(StackTraceElement frame) {
        return frame.getClassName().startsWith(OWN);
    }

    /** Returns the exception and its causes, each once. */
    private static List<Throwable> chain(Throwable thrown) {
        var chain = new ArrayList<Throwable>();
        for (Throwable link = thrown; link != null && chain.size() < LONGEST_CHAIN; link = link.getCause()) {
            for (Throwable earlier : chain) {
                if (earlier == link) {
                    return chain;
                }
            }
            chain.add(link);
        }
        return chain;
    }

    /**
     * Returns the innermost frame whose class has the same owner as the handler. The jar cannot tell whose a class is,
     * because many programs are one jar with all their libraries.
     */
    private static StackTraceElement place(List<Throwable> chain) {
        StackTraceElement handler = handler(chain.getFirst());
        if (handler == null) {
            return NOWHERE;
        }
        var found = OWNER.matcher(handler.getClassName());
        String owner = found.lookingAt() ? found.group() : null; // null in the unnamed package
        for (Throwable link : chain.reversed()) {
            for (StackTraceElement frame : link.getStackTrace()) {
                String name = frame.getClassName();
                if (owner == null ? !name.contains(".") : name.startsWith(owner)) {
                    return frame;
                }
            }
        }
        return NOWHERE;
    }

    /** Returns the outermost frame inside the service, loop or drain that is neither ours nor Java's, or null. */
    private static StackTraceElement handler(Throwable thrown) {
        StackTraceElement outermost = null;
        for (StackTraceElement frame : thrown.getStackTrace()) {
            String module = Objects.requireNonNullElse(frame.getModuleName(), "");
            boolean isOwn = isOwn(frame);
            if (isOwn && CALLERS.contains(frame.getMethodName())) { // the rest is outside the loop or the drain
                break;
            }
            if (!isOwn && !module.startsWith("java.") && !module.startsWith("jdk.")) {
                outermost = frame;
            }
        }
        return outermost;
    }
}
