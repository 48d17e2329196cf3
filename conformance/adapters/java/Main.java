package adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.github.eventbroker.ConnectOptions;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.FullException;
import io.github.eventbroker.MessageBroker;
import io.github.eventbroker.TimedOutException;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.time.Duration;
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
            Object answer = request.has("hello") ? Map.of("hello", main.hello()) : main.run(request);
            output.print(gson.toJson(answer) + "\n"); // println would add a carriage return on Windows
        }
    }

    private Map<String, Object> hello() {
        var errors = Map.of(
                "invalid_argument", IllegalArgumentException.class.getName(),
                "closed", IllegalStateException.class.getName(),
                "timed_out", TimedOutException.class.getName(),
                "full", FullException.class.getName());
        return Map.ofEntries(
                Map.entry("protocol", 1),
                Map.entry("surface", "java" + (handles ? "-handles" : "") + (virtual ? "-virtual" : "")),
                Map.entry("implementation", "eventbroker"),
                Map.entry("runtime", "Java " + Runtime.version()),
                Map.entry("systems", handles ? List.of("event") : List.of("event", "message", "pubsub", "assign")),
                Map.entry("features", Features.ALL),
                Map.entry("errors", errors));
    }

    /** Runs a case on a new broker, and returns the answer. */
    private Map<String, Object> run(JsonObject request) throws Throwable {
        var results = new ArrayList<Object>();
        var answer = new HashMap<String, Object>(Map.of("id", request.get("id"), "results", results));
        Log.reset();
        Target target;
        try {
            target = open(
                    request.get("system").getAsString(),
                    request.getAsJsonArray("new").asList());
        } catch (Exception e) {
            answer.put("new", Calls.describe(e));
            return answer;
        }
        try {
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
        } finally {
            target.end();
        }
        return answer;
    }

    private Target open(String system, List<JsonElement> arguments) throws Exception {
        return switch (system) {
            case "event" -> new EventTarget(openEventBroker(arguments), handles, virtual);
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

    /** Calls at if the options have an address, and otherwise the constructor. */
    private static EventBroker openEventBroker(List<JsonElement> arguments) throws Exception {
        if (arguments.getLast() instanceof JsonObject fields && fields.has("at")) {
            return openAt(arguments.getFirst().getAsInt(), fields);
        }
        return Reflection.construct(EventBroker.class, arguments);
    }

    /** Calls at with only the options that the case has. */
    private static EventBroker openAt(int capacity, JsonObject fields) throws Exception {
        String address = Arguments.string(fields.remove("at"));
        if ("".equals(address) && capacity == 0 && fields.keySet().isEmpty()) {
            return EventBroker.at("memory:"); // only a cluster needs the lease
        }
        var options = new ConnectOptions().lease(Duration.ofHours(1));
        if (capacity != 0) {
            options.capacityPerPartition(capacity);
        }
        Arguments.setWithLimits(options, fields);
        return EventBroker.at("".equals(address) ? "memory:" : address, options);
    }
}
