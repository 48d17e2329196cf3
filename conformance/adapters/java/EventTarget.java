package adapter;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.github.eventbroker.Consumer;
import io.github.eventbroker.ConsumerRecord;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.ProducerRecord;
import io.github.eventbroker.SendOptions;
import io.github.eventbroker.Topic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The system event. It looks up each topic and consumer only once. */
final class EventTarget extends ServiceTarget {
    private final boolean handles; // prefer the methods of Topic and Consumer to those of the broker
    private final Map<JsonElement, Topic> topics = new ConcurrentHashMap<>(); // by name
    private final Map<List<JsonElement>, Consumer> consumers = new ConcurrentHashMap<>(); // by topic, group and member

    EventTarget(EventBroker broker, boolean handles, boolean virtual) {
        super(broker, virtual);
        this.handles = handles;
    }

    @Override
    Object call(String operation, List<JsonElement> arguments) throws Exception {
        int count = arguments.size();
        if (operation.startsWith("create_group")
                && count > 2
                && arguments.getLast().equals(new JsonPrimitive(""))) {
            return super.call(operation, arguments.subList(0, count - 1)); // an empty order is a missing order (EX-22)
        }
        boolean byHandle = handles || !Reflection.has(EventBroker.class, operation, count);
        if (byHandle && Reflection.has(Consumer.class, operation, count - 3)) {
            return Reflection.call(consumer(arguments.subList(0, 3)), operation, arguments.subList(3, count));
        }
        if (byHandle && operation.equals("publish")) {
            Topic topic = topic(arguments.getFirst());
            return Reflection.call(topic, form(operation, arguments), arguments.subList(1, count));
        }
        return super.call(operation, arguments);
    }

    public boolean create(String topic, int partitionCount) {
        return broker.create(topic, partitionCount);
    }

    public boolean createWith(String topic) {
        return broker.create(topic);
    }

    public boolean createWith(String topic, JsonObject options) {
        List<String> groups = options.get("groups") instanceof JsonArray names
                ? names.asList().stream().map(Arguments::string).toList()
                : List.of();
        return options.has("partition_count")
                ? broker.create(topic, options.get("partition_count").getAsInt(), groups)
                : broker.create(topic, groups);
    }

    public boolean createGroup(String topic, String group, EventBroker.Order order) {
        return broker.createGroup(topic, group, order);
    }

    public boolean createGroupAt(String topic, String group, Instant start) {
        return broker.createGroup(topic, group, start);
    }

    public boolean createGroupAt(String topic, String group, Instant start, EventBroker.Order order) {
        return broker.createGroup(topic, group, order, start);
    }

    public List<ConsumerRecord> deadLetters(String topic, String group) {
        return broker.failures(topic, group).stream()
                .map(EventBroker.Failure::record)
                .toList();
    }

    /** Calls the method that the page teaches, which is sendBytes for bytes. */
    public Object send(JsonElement topic, JsonElement payload, JsonObject fields) throws Exception {
        SendOptions options = set(new SendOptions(), fields, "timeout");
        String method = payload.isJsonObject() ? "sendBytes" : "send";
        Object value = payload.isJsonObject() ? Arguments.bytes(payload) : Arguments.string(payload);
        return fields.keySet().isEmpty()
                ? sendBy(method, topic, fields, value)
                : sendBy(method, topic, fields, value, options);
    }

    public Object sendMany(JsonElement topic, List<JsonObject> items, JsonObject options) throws Exception {
        var records = new ArrayList<ProducerRecord>();
        for (JsonObject fields : items) {
            JsonElement payload = fields.get("payload");
            ProducerRecord record = payload.isJsonObject()
                    ? ProducerRecord.ofBytes(Arguments.bytes(payload))
                    : new ProducerRecord(Arguments.string(payload));
            records.add(set(record, fields, "payload"));
        }
        return sendBy("sendMany", topic, options, records);
    }

    /** Calls the method of the topic or the broker, with the timeout if the options have one. */
    private Object sendBy(String method, JsonElement topic, JsonObject options, Object... values) throws Exception {
        var arguments = new ArrayList<>(Arrays.asList(values));
        if (options.has("timeout")) {
            arguments.add(Duration.ofMillis(options.get("timeout").getAsLong()));
        }
        if (handles) {
            return Reflection.invoke(topic(topic), method, arguments);
        }
        arguments.addFirst(Arguments.string(topic));
        return Reflection.invoke(broker, method, arguments);
    }

    /** Calls the setters of the target for all fields except one, and returns the target. */
    private static <T> T set(T target, JsonObject fields, String except) throws Exception {
        for (String name : fields.keySet()) {
            if (name.equals("headers")) {
                for (JsonElement header : fields.getAsJsonArray(name)) {
                    Reflection.call(target, "header", header.getAsJsonArray().asList());
                }
            } else if (!name.equals(except)) {
                Reflection.call(target, name, List.of(fields.get(name)));
            }
        }
        return target;
    }

    public int settleWith(
            String topic, String group, String member, Consumer.Settlement settlement, String reason, Instant now) {
        return now == null
                ? broker.settleWith(topic, group, member, settlement, reason)
                : broker.settleWith(topic, group, member, settlement, reason, now);
    }

    public Object delayed(String topic, Instant afterDue, long afterSequence, int maxRecords) {
        return afterDue.equals(Instant.EPOCH) && afterSequence == 0
                ? broker.delayed(topic, maxRecords)
                : broker.delayed(topic, afterDue, afterSequence, maxRecords);
    }

    public int redeliver(String topic, String group, long[] deliveries) {
        return broker.redeliver(topic, group, deliveries);
    }

    public int discard(String topic, String group, long[] deliveries) {
        return broker.discard(topic, group, deliveries);
    }

    public void waitIdle(String topic, String group) throws InterruptedException {
        broker.waitIdle(topic, group, Duration.ZERO);
    }

    private Topic topic(JsonElement name) {
        return topics.computeIfAbsent(name, _ -> broker.topic(Arguments.string(name)));
    }

    private Consumer consumer(List<JsonElement> names) {
        String group = Arguments.string(names.get(1));
        String member = Arguments.string(names.get(2));
        return consumers.computeIfAbsent(names, _ -> topic(names.getFirst()).consumer(group, member));
    }
}
