package adapter;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.github.eventbroker.Assign.Member;
import io.github.eventbroker.Assign.Subscription;
import io.github.eventbroker.BrokerOptions;
import io.github.eventbroker.Bytes;
import io.github.eventbroker.Consumer.Settlement;
import io.github.eventbroker.ConsumerRecord;
import java.lang.reflect.Executable;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Converts values of the protocol to the types of Java parameters. */
final class Arguments {
    private static final Map<Type, Function<JsonElement, Object>> READERS = Map.ofEntries(
            Map.entry(String.class, Arguments::string),
            Map.entry(boolean.class, JsonElement::getAsBoolean),
            Map.entry(Boolean.class, JsonElement::getAsBoolean),
            Map.entry(int.class, json -> Math.toIntExact(integer(json))),
            Map.entry(Integer.class, json -> Math.toIntExact(integer(json))),
            Map.entry(long.class, Arguments::integer),
            Map.entry(Long.class, Arguments::integer),
            Map.entry(
                    long[].class,
                    json -> json.getAsJsonArray().asList().stream()
                            .mapToLong(Arguments::integer)
                            .toArray()),
            Map.entry(byte[].class, Arguments::bytes),
            Map.entry(ByteBuffer.class, json -> ByteBuffer.wrap(bytes(json))),
            Map.entry(Path.class, json -> Path.of(json.getAsString())),
            Map.entry(Duration.class, json -> Duration.ofMillis(integer(json))),
            Map.entry(Instant.class, json -> Instant.ofEpochMilli(integer(json))));

    private Arguments() {}

    static Object[] read(Executable method, List<JsonElement> arguments) throws Exception {
        Type[] types = method.getGenericParameterTypes();
        Object[] values = new Object[types.length];
        for (int i = 0; i < types.length; i++) {
            values[i] = read(types[i], arguments.get(i));
        }
        return values;
    }

    static String string(JsonElement json) {
        if (json.isJsonNull()) {
            return null;
        }
        return json.isJsonObject() ? Bytes.asString(bytes(json)) : json.getAsString();
    }

    /** Calls the setter of an option. An empty order is a missing order (EX-22), so the binding chooses. */
    static void set(Object options, String name, JsonElement value) throws Exception {
        if (!name.equals("order") || !"".equals(string(value))) {
            Reflection.call(options, name, List.of(value));
        }
    }

    /** Sets the options of a broker. It passes limits only if the fields have any. */
    static void setWithLimits(Object options, JsonObject fields) throws Exception {
        var limits = new BrokerOptions();
        for (String name : fields.keySet()) {
            if (Reflection.has(BrokerOptions.class, name, 1)) {
                set(limits, name, fields.get(name));
                Reflection.invoke(options, "limits", List.of(limits));
            } else {
                set(options, name, fields.get(name));
            }
        }
    }

    private static Object read(Type type, JsonElement json) throws Exception {
        return switch (type) {
            case Class<?> c when c.isInstance(json) -> json;
            case Type _ when json.isJsonNull() -> null;
            case Type _ when READERS.containsKey(type) -> READERS.get(type).apply(json);
            case ParameterizedType p when p.getRawType() == List.class -> list(p.getActualTypeArguments()[0], json);
            case ParameterizedType p -> map(p.getActualTypeArguments()[1], json.getAsJsonObject());
            case Class<?> c when c.isEnum() -> constant(c, string(json));
            case Class<?> c when c.isRecord() -> shorten(Reflection.construct(c, components(c, json)));
            default -> options((Class<?>) type, json.getAsJsonObject());
        };
    }

    /** Makes the value again with a shorter constructor, if one fits. For a settlement, only an even delivery does. */
    private static Object shorten(Object value) {
        return switch (value) {
            case Member m when m.instanceId() == null -> new Member(m.id(), m.topics());
            case Subscription s
            when s.equals(new Subscription(0, s.topics(), null, List.of(), -1, null)) -> new Subscription(s.topics());
            case Settlement s
            when s.delivery() % 2 == 0 -> {
                var record = new ConsumerRecord("", s.partition(), 0, "", 0, s.delivery(), null);
                yield Duration.ZERO.equals(s.rest())
                        ? new Settlement(record, s.outcome())
                        : new Settlement(record, s.outcome(), s.rest());
            }
            default -> value;
        };
    }

    private static long integer(JsonElement json) {
        return Long.parseLong(json.getAsString()); // getAsLong would truncate
    }

    static byte[] bytes(JsonElement json) {
        return HexFormat.of().parseHex(json.getAsJsonObject().get("hex").getAsString());
    }

    private static List<Object> list(Type type, JsonElement json) throws Exception {
        var list = new ArrayList<Object>();
        for (JsonElement element : json.getAsJsonArray()) {
            list.add(read(type, element));
        }
        return list;
    }

    private static Map<String, Object> map(Type type, JsonObject json) throws Exception {
        var map = new LinkedHashMap<String, Object>();
        for (String key : json.keySet()) {
            map.put(key, read(type, json.get(key)));
        }
        return map;
    }

    /** Returns null for an unknown word. Null is the only invalid value of an enum, and the binding must refuse it. */
    private static Object constant(Class<?> type, String word) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> constant.toString().toLowerCase(Locale.ROOT).equals(word))
                .findAny()
                .orElse(null);
    }

    /** Returns the fields of a tuple or a struct in the order of the record's components. */
    private static List<JsonElement> components(Class<?> type, JsonElement json) {
        if (json instanceof JsonObject fields) {
            return Arrays.stream(type.getRecordComponents())
                    .map(component -> fields.get(Reflection.snakeCase(component.getName())))
                    .toList();
        }
        return json.getAsJsonArray().asList();
    }

    private static Object options(Class<?> type, JsonObject fields) throws Exception {
        Object options = Reflection.construct(type, List.of());
        for (String name : fields.keySet()) {
            set(options, name, fields.get(name));
        }
        return options;
    }
}
