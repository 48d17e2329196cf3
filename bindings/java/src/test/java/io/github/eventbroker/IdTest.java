package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The forms of ids that only Java has. The cases test the rules. */
class IdTest {
    @AutoClose
    final EventBroker broker = new EventBroker(10);

    @BeforeEach
    void createTopic() {
        broker.create("t", 1);
    }

    @Test
    void everyMethodReturnsTheFirstResultForADuplicate() throws Exception {
        Topic topic = broker.topic("t");
        var options = new SendOptions().id("i");
        var batch = List.of(new ProducerRecord("b").id("i"));
        assertEquals(new Receipt(0, 0, false), broker.send("t", "a"));
        assertEquals(new Receipt(0, 1, false), broker.send("t", "b", options));
        var duplicate = new Receipt(0, 1, true);
        assertEquals(duplicate, topic.send("b", options));
        assertEquals(duplicate, topic.send("b", options, HANG_LIMIT));
        assertEquals(duplicate, broker.sendBytes("t", new byte[] {'b'}, options));
        assertEquals(List.of(duplicate), topic.sendMany(batch));
        assertEquals(List.of(duplicate), broker.sendMany("t", batch));
        assertEquals(List.of(new Receipt(0, 2, false)), topic.sendMany(List.of(new ProducerRecord("c"))));
        assertEquals(new Receipt(0, 3, false), topic.send("b")); // it has no id
    }

    @Test
    void anIdWaitsForRoom() throws Exception {
        try (var small = EventBroker.at("memory:", new ConnectOptions().capacityPerPartition(1))) {
            small.create("t", List.of("g"));
            small.send("t", "a");
            var one = Threads.start(false, () -> small.send("t", "b", new SendOptions().id("b"), HANG_LIMIT));
            one.parked();
            var batch = List.of(new ProducerRecord("c").id("c"));
            var many = Threads.start(false, () -> small.sendMany("t", batch, HANG_LIMIT));
            many.parked();
            small.serve("t", "g", _ -> {});
            assertEquals(new Receipt(0, 1, false), one.result());
            assertEquals(List.of(new Receipt(0, 2, false)), many.result());
        }
    }

    @Test
    void nullIsNoId() {
        broker.send("t", "a", new SendOptions().id("i").id(null));
        broker.sendMany("t", List.of(new ProducerRecord("b").id("i").id(null)));
        assertNull(attributesAt(0).id());
        assertNull(attributesAt(1).id());
    }

    @Test
    void theIdIsAComponentOfAttributes() {
        broker.send("t", "a", new SendOptions().id("i").time(Instant.EPOCH).header("n", "v"));
        Attributes got = attributesAt(0);
        assertEquals(new Attributes(Instant.EPOCH, null, List.of(new Attributes.Header("n", "v")), "i"), got);
        assertThrows(UnsupportedOperationException.class, got.headers()::clear);
    }

    @Test
    void timesAreRoundedUp() {
        Instant time = Instant.parse("9000-01-01T00:00:00Z");
        var late = new ProducerRecord("a").notBefore(time.plusNanos(1));
        var soon = new ProducerRecord("b").delay(Duration.ofNanos(1));
        broker.sendMany("t", List.of(late, soon));
        assertEquals(time.plusMillis(1), broker.delayed("t", 2).get(1).due());
        broker.setIdWindow("t", Duration.ofNanos(1));
        assertEquals(Duration.ofMillis(1), broker.setIdWindow("t", Duration.ZERO));
    }

    Attributes attributesAt(long offset) {
        return broker.peek("t", "", 0, offset, 1).getFirst().attributes();
    }
}
