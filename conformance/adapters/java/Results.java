package adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.eventbroker.Attributes;
import io.github.eventbroker.Bytes;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.HeldRecord;
import io.github.eventbroker.Receipt;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Converts results of the binding to values that Gson writes in the form of the protocol. */
final class Results {
    /** What the accessors of a HeldRecord return. */
    private record Held(String topic, int partition, long offset, String payload, int attempt, Attributes attributes) {}

    private static final Attributes NO_ATTRIBUTES = new Attributes(null, null, List.of(), null);

    private Results() {}

    static Object convert(Object value) {
        return switch (value) {
            case String text when !new String(text.getBytes(UTF_8), UTF_8).equals(text) -> convert(Bytes.of(text));
            case byte[] bytes -> Map.of("hex", HexFormat.of().formatHex(bytes));
            case ByteBuffer buffer ->
                convert(ByteBuffer.allocate(buffer.remaining()).put(buffer).array());
            case EventBroker.Order order -> order.name().toLowerCase(Locale.ROOT);
            case Instant time -> time.toEpochMilli();
            case Duration duration -> duration.toMillis();
            case Collection<?> elements ->
                elements.stream().map(Results::convert).toList();
            case Attributes.Header(String name, String text) -> convert(List.of(name, text));
            case HeldRecord r ->
                fields(new Held(r.topic(), r.partition(), r.offset(), r.payload(), r.attempt(), r.attributes()));
            case Attributes attributes -> attributes(attributes);
            case Receipt r -> fields(r.duplicate() ? r : new EventBroker.Position(r.partition(), r.offset()));
            case Record record -> fields(record);
            case null, default -> value;
        };
    }

    private static Map<String, Object> attributes(Attributes attributes) {
        var fields = fields(attributes);
        fields.remove("id", null);
        return fields;
    }

    /** Returns the type through which a program reads the record. A result that can grow is behind an interface. */
    private static Class<?> visibleType(Record record) {
        Class<?> type = record.getClass();
        Class<?>[] interfaces = type.getInterfaces();
        return Modifier.isPublic(type.getModifiers()) || interfaces.length == 0 ? type : interfaces[0];
    }

    private static Map<String, Object> fields(Record record) {
        var fields = new HashMap<String, Object>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                Object value =
                        visibleType(record).getMethod(component.getName()).invoke(record);
                if (Instant.EPOCH.equals(value) && !(record instanceof Attributes)) {
                    value = "1970 instead of null"; // the protocol has 0 for both, but only a sender can choose 1970
                }
                if (NO_ATTRIBUTES.equals(value)) {
                    continue;
                }
                fields.put(
                        Reflection.snakeCase(component.getName()),
                        value == null && component.getType() == Instant.class ? 0 : convert(value));
            } catch (ReflectiveOperationException e) {
                throw new AssertionError(e);
            }
        }
        // A missing key is null in Java and empty in the protocol, so an empty key in Java is wrong.
        if (!fields.replace("key", null, "")) {
            fields.replace("key", "", null);
        }
        return fields;
    }
}
