package adapter;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.github.eventbroker.PubSub;
import io.github.eventbroker.PubSubOptions;
import io.github.eventbroker.SubscribeOptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The system pubsub. A case has rules for what the handlers do. */
final class PubSubTarget extends GateTarget {
    record Letter(long offset, String payload, int attempts) {}

    record Status(boolean subscribed, long offset, int attempts, long lost, boolean disconnected) {}

    private final PubSub broker;
    private final Duration idleTimeout; // of waitIdle; 0 if no other thread delivers
    private final Map<List<String>, Collection<List<Object>>> calls = new ConcurrentHashMap<>(); // by topic and name
    private final Map<List<String>, Collection<List<Object>>> filterCalls = new ConcurrentHashMap<>();

    private PubSubTarget(PubSub broker, Duration idleTimeout) {
        super(broker);
        this.broker = broker;
        this.idleTimeout = idleTimeout;
    }

    static PubSubTarget open(JsonObject fields) throws Exception {
        var options = new PubSubOptions();
        Arguments.setWithLimits(options, fields);
        boolean threads =
                fields.has("dispatcher") && !fields.get("dispatcher").equals(new JsonPrimitive("synchronous"));
        PubSub broker = fields.keySet().isEmpty() ? new PubSub() : new PubSub(options);
        return new PubSubTarget(broker, Duration.ofMinutes(threads ? 1 : 0));
    }

    public boolean createTopic(String topic, Map<String, Integer> options) {
        return broker.createTopic(topic, options.get("retain"));
    }

    public void subscribe(String topic, String name, List<JsonObject> rules) {
        broker.subscribe(topic, name, handler(name, rules));
    }

    public void subscribe(String topic, String name, List<JsonObject> rules, JsonObject fields) throws Exception {
        var options = new SubscribeOptions();
        for (String field : fields.keySet()) {
            if (field.equals("filter")) {
                options.filter(message -> {
                    filterCalls(topic, name).add(received(message));
                    return ended.isDone() || accepts(fields.getAsJsonObject(field), message.payload());
                });
            } else {
                Reflection.call(options, field, List.of(fields.get(field)));
            }
        }
        broker.subscribe(topic, name, options, handler(name, rules));
    }

    public void waitIdle() throws InterruptedException {
        broker.waitIdle(idleTimeout);
    }

    public List<Letter> deadLetters(String topic, String name) {
        return broker.deadLetters(topic, name).stream()
                .map(letter -> new Letter(letter.offset(), letter.payload(), letter.attempts()))
                .toList();
    }

    public List<List<String>> letterErrors(String topic, String name) {
        return broker.deadLetters(topic, name).stream()
                .map(letter -> List.of(letter.topic(), letter.error()))
                .toList();
    }

    public Status status(String topic, String name) {
        PubSub.Status s = broker.status(topic, name);
        return new Status(s.subscribed(), s.offset(), s.attempts(), s.lost(), s.reason() != null);
    }

    public Collection<List<Object>> callsOf(String topic, String name) {
        return calls.computeIfAbsent(Arrays.asList(topic, name), _ -> new ConcurrentLinkedQueue<>());
    }

    public Collection<List<Object>> filterCalls(String topic, String name) {
        return filterCalls.computeIfAbsent(Arrays.asList(topic, name), _ -> new ConcurrentLinkedQueue<>());
    }

    /** Makes filters and handlers accept every message first, because close delivers the messages that wait. */
    @Override
    void end() throws Exception {
        ended.complete(null);
        try {
            broker.drain(); // ends the back-offs, for which close would wait
        } catch (IllegalStateException _) {
            // The case has closed the broker.
        }
        super.end();
    }

    private static List<Object> received(PubSub.Message message) {
        return List.of(message.offset(), message.payload(), message.attempt());
    }

    private PubSub.Subscriber handler(String name, List<JsonObject> list) {
        var rules = new Rules(list);
        return (topic, message) -> {
            callsOf(topic, name).add(received(message));
            return ended.isDone() || follow(rules.choose(message.payload()));
        };
    }

    private boolean follow(JsonObject rule) {
        if (rule.has("do")) {
            Calls.inTurn(this, rule.get("do"));
        }
        if (ended.isDone()) { // the end of the case has opened a gate
            return true;
        }
        if (Rules.ends(rule, "throw")) {
            throw new RuntimeException("the handler throws");
        }
        return !rule.has("ret") || rule.get("ret").getAsBoolean();
    }

    private static boolean accepts(JsonObject filter, String payload) {
        if (contains(filter.get("throw"), payload)) {
            throw new RuntimeException("the filter throws");
        }
        return contains(filter.get("pass"), payload);
    }

    private static boolean contains(JsonElement list, String payload) {
        return list != null
                && list.getAsJsonArray().asList().stream()
                        .map(Arguments::string)
                        .anyMatch(payload::equals);
    }
}
