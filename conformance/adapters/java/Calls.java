package adapter;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Phaser;

/** Makes the calls of a case, in turn or at the same time, and returns their results. */
final class Calls {
    /** The value or the exception of a call, with the times before and after it. */
    private record Outcome(Object value, long begin, long end) {
        Map<String, Object> toResult(boolean timed) {
            var result = new HashMap<String, Object>();
            if (value instanceof Exception e) {
                result.putAll(describe(e));
            } else {
                result.put("ok", Results.convert(value));
            }
            if (timed) {
                result.put("at", List.of(begin, end));
            }
            return result;
        }
    }

    private static final MethodHandle COUNTER =
            Linker.nativeLinker().downcallHandle(FunctionDescriptor.of(ValueLayout.JAVA_LONG));

    /** The operations of the cores whose results belong to the caller (EB-16, MB-10). */
    private static final List<String> OWNED_LISTS = List.of("join", "poll", "dead_letters");

    private Calls() {}

    static List<?> inTurn(Target target, JsonElement calls) {
        return calls.getAsJsonArray().asList().stream()
                .map(call -> one(target, call))
                .toList();
    }

    static Map<String, Object> one(Target target, JsonElement call) {
        Outcome outcome = attempt(target, call);
        Map<String, Object> result = outcome.toResult(false);
        if (outcome.value instanceof List<?> list
                && OWNED_LISTS.contains(call.getAsJsonArray().get(0).getAsString())) {
            try {
                list.clear();
            } catch (UnsupportedOperationException _) {
                // The caller cannot change this list.
            }
        }
        return result;
    }

    /** Makes the calls of each list on a thread of its own. */
    static List<?> atOnce(Target target, JsonArray lists, ExecutorService threads) throws Exception {
        var start = new Phaser(lists.size());
        var tasks = lists.asList().stream()
                .map(calls -> threads.submit(() -> race(target, calls, start)))
                .toList();
        var results = new ArrayList<Object>();
        for (var task : tasks) {
            results.add(
                    task.get().stream().map(outcome -> outcome.toResult(true)).toList());
        }
        return results;
    }

    private static List<Outcome> race(Target target, JsonElement calls, Phaser start) {
        var outcomes = new ArrayList<Outcome>();
        start.arriveAndAwaitAdvance();
        for (JsonElement call : calls.getAsJsonArray()) {
            outcomes.add(attempt(target, call));
            Thread.yield(); // otherwise the first threads finish before the last ones start
        }
        return outcomes;
    }

    private static Outcome attempt(Target target, JsonElement call) {
        List<JsonElement> words = call.getAsJsonArray().asList();
        long begin = System.nanoTime();
        Object value;
        try {
            value = target.call(words.getFirst().getAsString(), words.subList(1, words.size()));
        } catch (Exception e) {
            value = e;
        }
        return new Outcome(value, begin, System.nanoTime());
    }

    /** Returns an exception in the form of the protocol. */
    static Map<String, String> describe(Exception e) {
        // The JDK throws IllegalArgumentException, too. That must not pass for a refusal by the binding.
        StackTraceElement[] stack = e.getStackTrace();
        boolean fromBinding = stack.length > 0 && stack[0].getClassName().startsWith("io.github.eventbroker.");
        String type = (fromBinding ? "" : "unexpected ") + e.getClass().getName();
        return Map.of("error", type, "message", String.valueOf(e.getMessage()));
    }

    /** Returns how many calls have overlapped, or -1 unless the library was built with the tag ebtest. */
    static long countOverlaps() throws Throwable {
        String path = System.getenv().getOrDefault("EVENTBROKER_LIBRARY", "");
        if (path.isEmpty()) {
            return -1;
        }
        try (var arena = Arena.ofConfined()) {
            var library = SymbolLookup.libraryLookup(Path.of(path), arena);
            MemorySegment function = library.find("eb_test_overlap").orElse(null);
            return function == null ? -1 : (long) COUNTER.invokeExact(function);
        }
    }
}
