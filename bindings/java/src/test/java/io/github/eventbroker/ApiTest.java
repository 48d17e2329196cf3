package io.github.eventbroker;

import static io.github.eventbroker.Threads.eventually;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.eventbroker.Consumer.Outcome;
import io.github.eventbroker.Consumer.Rebalance;
import io.github.eventbroker.Consumer.Settlement;
import io.github.eventbroker.EventBroker.BrokerRecord;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules for arguments, results and lifetimes that the corpus cannot express. */
class ApiTest {
    @AutoClose
    final EventBroker broker = new EventBroker(100);

    @BeforeEach
    void createTopic() {
        broker.create("t", 2);
    }

    @Test
    void hasTheSignaturesOfTheContract() {
        boolean created = broker.create("orders", 1);
        long offset = broker.publish("orders", 0, "a");
        int[] owned = broker.join("orders", "g", "m");
        List<BrokerRecord> records = broker.poll("orders", "g", "m", 2);
        assertTrue(created);
        assertArrayEquals(new int[] {0}, owned);
        assertEquals(List.of(new BrokerRecord("orders", 0, offset, "a")), records);
        assertThrows(UnsupportedOperationException.class, records::clear);
        assertThrows(UnsupportedOperationException.class, broker.topics()::clear);
        assertThrows(
                IllegalArgumentException.class, () -> broker.publish("orders", 0, null)); // no overload is in the way
    }

    @Test
    void everyMethodRefusesNullAndThenClose() throws Exception {
        var messages = new MessageBroker(1);
        var pubsub = new PubSub();
        messages.createTopic("t");
        pubsub.createTopic("t");
        Topic topic = broker.topic("t");
        List<AutoCloseable> closeables = List.of(topic.join("g", "m"), topic, messages, pubsub, broker);
        List<Object> options = List.of(
                new ConnectOptions(),
                new ConsumeOptions(),
                new JoinRules(),
                new PubSubOptions(),
                new SendOptions(),
                new ServeOptions(),
                new SubscribeOptions());
        TopicDescription before = broker.describe("t");
        for (Object target :
                Stream.concat(closeables.stream(), options.stream()).toList()) {
            for (Method method : methodsOf(target)) {
                for (int i = 0; i < method.getParameterCount(); i++) {
                    if (!method.getParameterTypes()[i].isPrimitive()
                            && !method.getName().matches("key|id")) {
                        Throwable thrown = thrownBy(target, method, i);
                        assertInstanceOf(IllegalArgumentException.class, thrown, method.toString());
                        assertTrue(
                                thrown.getMessage().matches("invalid argument: \\w+: .*is null"),
                                method + ": " + thrown);
                    }
                }
            }
        }
        assertEquals(before, broker.describe("t"));
        for (AutoCloseable target : closeables) {
            target.close();
            target.close();
            for (Method method : methodsOf(target)) {
                if (!Modifier.isStatic(method.getModifiers())
                        && !method.getName().matches("close|name")) {
                    assertInstanceOf(
                            IllegalStateException.class,
                            thrownBy(target, method, method.getParameterCount() - 1),
                            method.toString());
                }
            }
        }
    }

    private static List<Method> methodsOf(Object target) {
        return Stream.of(target.getClass().getMethods())
                .filter(m -> m.getDeclaringClass() != Object.class)
                .toList();
    }

    /** Calls the method with valid arguments, except for a null at this index. */
    private static Throwable thrownBy(Object target, Method method, int index) throws Exception {
        Object[] arguments = new Object[method.getParameterCount()];
        for (int i = 0; i < arguments.length; i++) {
            Class<?> type = method.getParameterTypes()[i];
            arguments[i] = type.isPrimitive() ? 1 : i == index ? null : valid(type);
        }
        return assertThrows(InvocationTargetException.class, () -> method.invoke(target, arguments), method.toString())
                .getCause();
    }

    private static Object valid(Class<?> type) throws Exception {
        for (Object value : List.of(
                "t",
                List.of(),
                Duration.ZERO,
                Instant.EPOCH,
                Path.of("t"),
                EventBroker.Order.KEY,
                new Settlement(0, 1, Outcome.ACK, Duration.ZERO),
                new long[0],
                new byte[0],
                (Service.HandlerWithResult) _ -> null,
                (Service.BatchHandlerWithResult) _ -> null,
                (PubSub.Subscriber) (_, _) -> true)) {
            if (type.isInstance(value)) {
                return value;
            }
        }
        return type.getConstructor().newInstance();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\uD83D", "a\uDE00", "\uDCFF", "\uDCC3\uDCA9", "é\uDCFF", "\uDC41"})
    void refusesHalfOfASurrogatePair(String payload) {
        assertRefuses("payload: .*", () -> broker.publish("t", 0, payload));
    }

    @Test
    void takesLongBinaryRecordsInOneCall() throws Exception {
        byte[] data = new byte[1 << 20];
        new Random(1).nextBytes(data);
        try (var binary = new EventBroker(1, new BrokerOptions().binary(true).maxPayload(data.length))) {
            binary.create("t", 3);
            List<String> payloads = List.of(Bytes.asString(data), Bytes.asString(data), "\uFFFD\uD83D\uDE00");
            payloads.forEach(payload -> binary.send("t", payload));
            var records = binary.topic("t")
                    .join("g", "m")
                    .next(List.of(), 3, Duration.ZERO)
                    .records();
            assertTrue(payloads.equals(
                    records.stream().map(ConsumerRecord::payload).toList()));
            assertArrayEquals(data, Bytes.of(records.getFirst().payload()));
            binary.leave("t", "g", "m");
            try (var loop = binary.consume("t", "g")) {
                Batch batch = loop.batches(3).iterator().next();
                assertTrue(
                        payloads.equals(batch.stream().map(HeldRecord::payload).toList()));
            }
        }
    }

    /** Each argument would need more than an array can hold. */
    @Test
    void refusesWhatIsTooLargeWithoutCopyingIt() {
        String text = "x".repeat(4 << 20);
        var messages = Collections.nCopies(1024, new EventBroker.Message(0, text));
        var options = new SendOptions();
        messages.forEach(_ -> options.header("h", text));
        var letters = Collections.nCopies(Integer.MAX_VALUE, new EventBroker.Failure(null, "", "", null));
        assertRefuses("messages: .* max_payload is 1024", () -> broker.publishMany("t", messages));
        assertRefuses("headers: .* max_payload .*", () -> broker.send("t", "", options));
        assertRefuses("deliveries: .* at most 2147483639 .*", () -> broker.discard("t", "g", letters));
    }

    @Test
    void pubSubRefusesALimitOfBytes() {
        assertRefuses("max_bytes: .*", () -> new PubSubOptions().limits(new BrokerOptions().maxBytes(1)));
    }

    static void assertRefuses(String pattern, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.matches("invalid argument: " + pattern), message);
    }

    @Test
    void everyBrokerCarriesBytes() throws Exception {
        byte[] data = {0, -1, 'a', -61};
        var binary = new BrokerOptions().binary(true);
        var received = new ArrayList<Bytes.Payload>();
        try (var events = new EventBroker(9, binary);
                var messages = new MessageBroker(1, binary);
                var pubsub = new PubSub(new PubSubOptions().limits(binary))) {
            events.create("t", 8);
            events.sendBytes("t", data);
            assertEquals(0, events.publishBytes("t", 1, data));
            assertEquals(
                    2,
                    events.sendBytes("t", data, new SendOptions().partition(2)).partition());
            assertEquals(
                    3,
                    events.sendBytes("t", data, new SendOptions().partition(3), Duration.ZERO)
                            .partition());
            Topic topic = events.topic("t");
            topic.sendBytes(data);
            assertEquals(0, topic.publishBytes(5, data));
            assertEquals(
                    6, topic.sendBytes(data, new SendOptions().partition(6)).partition());
            assertEquals(
                    7,
                    topic.sendBytes(data, new SendOptions().partition(7), Duration.ZERO)
                            .partition());
            events.consume("t", "g", new ConsumeOptions().timeout(Duration.ZERO))
                    .forEach(received::add);
            messages.createTopic("t");
            messages.publishBytes("t", data);
            received.add(messages.poll("t", "g"));
            pubsub.createTopic("t");
            pubsub.subscribe("t", "s", (_, message) -> received.add(message));
            pubsub.publishBytes("t", data);
            pubsub.drain();
        }
        assertEquals(10, received.size());
        received.forEach(record -> assertArrayEquals(data, record.payloadBytes()));
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 101})
    void recordsPrintAtMostAHundredCharacters(int length) throws Exception {
        String text = "\uD83D\uDE00".repeat(length);
        String shown = length == 100 ? text : text.substring(0, 200) + "... (101 characters)";
        List<Record> records = List.of(
                new BrokerRecord("t", 1, 2, text),
                new ConsumerRecord("t", 1, 2, text, 3, 4, new Attributes(Instant.EPOCH, text, List.of(), null)),
                new Attributes(null, null, List.of(new Attributes.Header("h", text)), "i"),
                new EventBroker.Message(1, text),
                new MessageBroker.Delivery("t", 1, text, 2),
                new MessageBroker.DeadLetter("t", 1, text, 2),
                new PubSub.Message(1, text, 2),
                new PubSub.DeadLetter("t", 1, text, 2, "e"));
        for (Record record : records) {
            var usual = new StringJoiner(", ", record.getClass().getSimpleName() + "[", "]");
            for (var component : record.getClass().getRecordComponents()) {
                Object value = component.getAccessor().invoke(record);
                usual.add(component.getName() + "=" + (value == text ? shown : value));
            }
            assertEquals(usual.toString(), record.toString());
            assertTrue(record.toString().contains(shown), record.toString());
        }
    }

    @Test
    void absenceIsNull() {
        broker.send("t", "a", new SendOptions().key(null).header("h", "1").header("h", "2"));
        try (var records = broker.consume("t", "g")) {
            Attributes attributes = records.iterator().next().attributes();
            assertEquals("1", attributes.header("h"));
            assertNull(attributes.header("other"));
            assertNull(attributes.key());
        }
    }

    /** The cases always set the time, too. */
    @Test
    void aSingleAttributeIsSent() {
        broker.create("one", 1);
        broker.send("one", "a", new SendOptions().key("k"));
        broker.send("one", "b", new SendOptions().header("h", "1"));
        try (var records = broker.consume("one", "g")) {
            var loop = records.iterator();
            assertEquals("k", loop.next().attributes().key());
            assertEquals("1", loop.next().attributes().header("h"));
        }
    }

    @Test
    void aSettlementNamesItsRecord() {
        var record = new ConsumerRecord("t", 1, 2, "a", 3, 4, null);
        var rest = Duration.ofSeconds(5);
        assertEquals(new Settlement(1, 4, Outcome.RETRY, rest), new Settlement(record, Outcome.RETRY, rest));
        assertEquals(new Settlement(1, 4, Outcome.REJECT, Duration.ZERO), new Settlement(record, Outcome.REJECT));
    }

    @Test
    void aConsumerKnowsItsPartitions() throws Exception {
        Consumer consumer = broker.topic("t").join("g", "m");
        assertEquals(List.of("m"), broker.describe("t").groups().getFirst().members());
        assertEquals(new Rebalance(List.of(), List.of(0, 1)), consumer.nextRebalance(Duration.ZERO));
        broker.join("t", "g", "n");
        assertEquals(new Rebalance(List.of(1), List.of()), consumer.nextRebalance(Duration.ZERO));
    }

    @Test
    void aBorrowedBrokerHasTheLimitOfItsOwner() {
        try (var owner = new EventBroker(2, new BrokerOptions().maxPayload(2000))) {
            owner.create("t", 1);
            var messages = Collections.nCopies(2, new EventBroker.Message(0, "a".repeat(2000)));
            assertArrayEquals(
                    new long[] {0, 1}, EventBroker.fromHandle(owner.handle()).publishMany("t", messages));
        }
    }

    @Test
    void shortConstructorsHaveTheDefaultsOfKafka() {
        List<String> topics = List.of("t");
        assertEquals(new Assign.Subscription(0, topics, null, List.of(), -1, null), new Assign.Subscription(topics));
        assertEquals(new Assign.Member("m", topics, null), new Assign.Member("m", topics));
    }

    @Test
    void aDelayIsRoundedUp() {
        assertNull(broker.inspect("t").nextDue());
        Instant time = Instant.parse("9000-01-01T00:00:00Z");
        broker.send("t", "a", new SendOptions().notBefore(time.plusNanos(1)));
        assertEquals(time.plusMillis(1), broker.inspect("t").nextDue());
        var shortest = new SendOptions().delay(Duration.ofNanos(1));
        assertEquals(EventBroker.DELAYED, broker.send("t", "b", shortest).offset());
    }

    @Test
    void anOptionBelowAMillisecondIsRefused() {
        Duration tiny = Duration.ofMillis(1).minusNanos(1);
        var options = new ServeOptions();
        var rules = new JoinRules();
        assertRefuses("backoff: .* less than 1 ms", () -> options.backoff(tiny));
        assertRefuses("max_backoff: .* less than 1 ms", () -> options.maxBackoff(tiny));
        assertRefuses("handler_timeout: .* less than 1 ms", () -> options.handlerTimeout(tiny));
        assertRefuses("retry_for: .* less than 1 ms", () -> options.retryFor(tiny));
        assertRefuses("wait: .* less than 1 ms", () -> options.batches(2, tiny));
        assertRefuses("backoff: .* less than 1 ms", () -> rules.backoff(tiny));
        assertRefuses("max_backoff: .* less than 1 ms", () -> rules.maxBackoff(tiny));
        assertRefuses("hand_over: .* less than 1 ms", () -> rules.handOver(tiny));
    }

    @Test
    void recordsCopyMutableValues() {
        var topics = new ArrayList<>(List.of("t"));
        byte[] data = {1, 2};
        var subscription = new Assign.Subscription(0, topics, ByteBuffer.wrap(data), List.of(), -1, null);
        byte[] encoded = subscription.encode();
        topics.clear();
        data[0] = 9;
        subscription.userData().get();
        assertTrue(subscription.userData().isReadOnly());
        assertEquals(Assign.Subscription.decode(encoded), subscription);
    }

    @Test
    void optionsCopyTheirLimits() {
        var limits = new BrokerOptions().maxPayload(2000).binary(true);
        var options = new PubSubOptions().limits(limits);
        limits.maxPayload(1).binary(false);
        try (var pubsub = new PubSub(options)) {
            pubsub.createTopic("a.b");
            assertEquals(
                    0, pubsub.publish("a.b", Bytes.asString(new byte[] {-1}).repeat(2000)));
        }
    }

    @Test
    void aMessageBrokerTakesTheLongestNamesAndPayloads() {
        String name = "a." + "b".repeat(247);
        String longest = "x".repeat(1 << 20);
        try (var messages = new MessageBroker(1, new BrokerOptions().kafkaLimits(true));
                var limited = new MessageBroker(1, new BrokerOptions().maxPayload(1024))) {
            messages.createTopic(name);
            messages.publish(name, longest);
            messages.publish(name, "kafkaLimits is not taken for maxBytes");
            assertEquals(new MessageBroker.Delivery(name, 0, longest, 1), messages.poll(name, name));
            messages.nack(name, name, 0, 1);
            assertEquals(List.of(new MessageBroker.DeadLetter(name, 0, longest, 1)), messages.deadLetters(name, name));
            limited.createTopic("t");
            assertRefuses("payload: .*", () -> limited.publish("t", "x".repeat(1025)));
        }
    }

    @Test
    void binaryFalseAllowsOnlyText() {
        try (var text = new EventBroker(1, new BrokerOptions().binary(false))) {
            text.create("t", 1);
            assertThrows(IllegalArgumentException.class, () -> text.publishBytes("t", 0, new byte[] {-1}));
            assertEquals(0, text.publish("t", 0, "a"));
        }
    }

    @Test
    void aForgottenBrokerIsClosedAfterItsConsumers() throws Exception {
        var forgotten = new AtomicReference<>(new EventBroker(1));
        forgotten.get().create("t", 1);
        long handle = forgotten.get().handle();
        var consumer = new AtomicReference<>(forgotten.get().topic("t").consumer("g", "m"));
        var weak = new WeakReference<>(forgotten.getAndSet(null).handle);
        EventBroker.fromHandle(handle).close();
        System.gc();
        assertFalse(weak.refersTo(null));
        assertArrayEquals(new int[] {0}, consumer.getAndSet(null).join());
        assertThrows(
                IllegalStateException.class,
                () -> eventually(() -> {
                    System.gc();
                    return EventBroker.fromHandle(handle).topics().isEmpty();
                }));
    }

    @Test
    void eachVirtualThreadGetsItsOwnError() throws Exception {
        var tasks = IntStream.range(100, 5000)
                .mapToObj(n -> start(true, () -> broker.publish("t", n, "")))
                .toList();
        for (int i = 0; i < tasks.size(); i++) {
            String message = tasks.get(i).failure().getMessage();
            assertTrue(message.contains("partition: " + (100 + i) + " "), message);
        }
    }
}
