package adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.FullException;
import io.github.eventbroker.MessageBroker;
import io.github.eventbroker.TimedOutException;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The adapter of the conformance kit for Java. conformance/PROTOCOL.md describes the protocol.
 *
 * @param handles call the event broker through Topic and Consumer objects (EB-18)
 * @param virtual make concurrent calls on virtual threads
 */
record Main(boolean handles, boolean virtual) {
    private static final ExecutorService VIRTUAL = Executors.newVirtualThreadPerTaskExecutor();
    private static final ExecutorService PLATFORM =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());

    public static void main(String[] flags) throws Throwable {
        var main = new Main(List.of(flags).contains("--handles"), List.of(flags).contains("--virtual"));
        var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        var output = new PrintStream(System.out, true, UTF_8);
        System.setOut(System.err); // so that printing does not disturb the protocol
        Gson gson = new GsonBuilder().serializeNulls().create();
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            JsonObject request = gson.fromJson(line, JsonObject.class);
            output.println(gson.toJson(request.has("hello") ? Map.of("hello", main.hello()) : main.run(request)));
        }
    }

    private Map<String, Object> hello() {
        var errors = Map.of(
                "invalid_argument", IllegalArgumentException.class.getName(),
                "timed_out", TimedOutException.class.getName(),
                "full", FullException.class.getName());
        return Map.ofEntries(
                Map.entry("protocol", 1),
                Map.entry("surface", "java" + (handles ? "-handles" : "") + (virtual ? "-virtual" : "")),
                Map.entry("implementation", "eventbroker"),
                Map.entry("runtime", "Java " + Runtime.version()),
                Map.entry("systems", handles ? List.of("event") : List.of("event", "message", "pubsub", "assign")),
                Map.entry("features", List.of("null_strings", "raw_bytes")),
                Map.entry("errors", errors));
    }

    /** Runs a case on a new broker, and returns the answer. */
    private Map<String, Object> run(JsonObject request) throws Throwable {
        var results = new ArrayList<Object>();
        var answer = new HashMap<String, Object>(Map.of("id", request.get("id"), "results", results));
        Target target;
        try {
            target = open(
                    request.get("system").getAsString(),
                    request.getAsJsonArray("new").asList());
        } catch (Exception e) {
            answer.put("new", Calls.describe(e));
            return answer;
        }
        try (target) {
            if (request.has("before")) {
                results.add(Calls.inTurn(target, request.get("before")));
            }
            JsonArray threads = request.getAsJsonArray("threads");
            if (request.has("record")) {
                long before = Calls.countOverlaps();
                results.addAll(Calls.atOnce(target, threads, virtual ? VIRTUAL : PLATFORM));
                if (before >= 0) {
                    answer.put("overlap", Calls.countOverlaps() - before);
                }
            } else {
                threads.forEach(calls -> results.add(Calls.inTurn(target, calls)));
            }
        }
        return answer;
    }

    private Target open(String system, List<JsonElement> arguments) throws Exception {
        return switch (system) {
            case "event" -> new EventTarget(Reflection.construct(EventBroker.class, arguments), handles);
            case "message" -> new Target(Reflection.construct(MessageBroker.class, arguments));
            case "pubsub" ->
                PubSubTarget.open(
                        arguments.isEmpty()
                                ? new JsonObject()
                                : arguments.getFirst().getAsJsonObject());
            case "assign" -> new AssignTarget();
            default -> throw new UnsupportedOperationException("unknown system: " + system);
        };
    }
}
