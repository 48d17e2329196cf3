package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The topic has room for one of the two records of BATCH, until makeRoom. The cases test the rules of a batch. */
class SendManyTest {
    static final List<ProducerRecord> BATCH = List.of(new ProducerRecord("a"), new ProducerRecord("b").key("k"));

    @AutoClose
    final EventBroker broker = new EventBroker(2, new BrokerOptions().binary(true));

    @BeforeEach
    void createTopic() {
        broker.create("t", 1);
        broker.join("t", "g", "m");
        broker.publish("t", 0, "first");
        broker.poll("t", "g", "m", 1);
    }

    void makeRoom() {
        assertTrue(broker.ack("t", "g", "m", 0, 0));
    }

    @Test
    void theLibraryRefusesWhatIsNotCopied() {
        String longest = "x".repeat(Abi.EVENT_MAX_PAYLOAD);
        String tooLarge = ": have more than 268435456 bytes (256 MiB), which is the limit of a batch; split the batch";
        try (var large = EventBroker.at("memory:")) {
            large.create("t", 1);
            var records = Collections.nCopies(1024, new ProducerRecord(longest));
            assertRefuses("records" + tooLarge, () -> large.sendMany("t", records));
            var messages = Collections.nCopies(1024, new EventBroker.Message(0, longest));
            assertRefuses("messages" + tooLarge, () -> large.publishMany("t", messages));
            var groups = Collections.nCopies(Integer.MAX_VALUE, "g");
            assertRefuses("groups: has 2147483647 elements; at most 1024 are allowed", () -> large.create("t", groups));
        }
    }

    static void assertRefuses(String reason, Runnable call) {
        var error = assertThrows(IllegalArgumentException.class, call::run);
        assertEquals("invalid argument: " + reason, error.getMessage());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itWaitsForRoomForAllRecords(boolean virtual) throws Exception {
        assertThrows(FullException.class, () -> broker.sendMany("t", BATCH, Duration.ofMillis(1)));
        var task = start(virtual, () -> broker.topic("t").sendMany(BATCH, HANG_LIMIT))
                .parked();
        makeRoom();
        assertEquals(List.of(new Receipt(0, 1, false), new Receipt(0, 2, false)), task.result());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptPublishesNothing(boolean virtual) throws Exception {
        var task = start(virtual, () -> broker.sendMany("t", BATCH, HANG_LIMIT)).parked();
        assertInstanceOf(InterruptedException.class, task.interrupt().failure());
        makeRoom();
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> broker.sendMany("t", BATCH, HANG_LIMIT));
        assertEquals(1, broker.publish("t", 0, "x"));
    }

    /** The cases always give a timeout. */
    @Test
    void itNeedsNoTimeout() {
        Topic topic = broker.topic("t");
        assertThrows(FullException.class, () -> topic.sendMany(BATCH));
        makeRoom();
        assertEquals(List.of(new Receipt(0, 1, false), new Receipt(0, 2, false)), topic.sendMany(BATCH));
        assertEquals("a", broker.poll("t", "g", "m", 1).getFirst().payload());
    }

    @Test
    void closeEndsTheWait() throws Exception {
        var task = start(true, () -> broker.sendMany("t", BATCH, HANG_LIMIT)).parked();
        broker.close();
        assertInstanceOf(IllegalStateException.class, task.failure());
        assertThrows(IllegalStateException.class, () -> broker.sendMany("t", null));
    }

    @Test
    void itTakesBytes() {
        byte[] bytes = {0, -1};
        makeRoom();
        broker.sendMany("t", List.of(ProducerRecord.ofBytes(bytes)));
        assertArrayEquals(bytes, broker.poll("t", "g", "m", 1).getFirst().payloadBytes());
    }

    @Test
    void anErrorNamesTheRecord() {
        assertRefused("an element is null", null);
        assertRefused("payload of record 1: is null", ProducerRecord.ofBytes(null));
        assertRefused("key of record 1: has half of a surrogate", new ProducerRecord("x").key("\ud83d"));
        assertRefused("a header's value of record 1: is null", new ProducerRecord("x").header("n", null));
        assertRefused("partition of record 1: -1 is outside ", new ProducerRecord("x").partition(-1));
        assertRefused("time of record 1: ", new ProducerRecord("x").time(Instant.MAX));
        assertRefused("id of record 1: has half of a surrogate", new ProducerRecord("x").id("\ud83d"));
        assertRefused("delay of record 1: ", new ProducerRecord("x").delay(Duration.ofNanos(-1)));
        assertRefused("not_before of record 1: ", new ProducerRecord("x").notBefore(Instant.MAX));
        assertRefused("latest of record 1: ", new ProducerRecord("x").latest(true));
    }

    @Test
    void aBatchMayNeedSeveralBlocksOfMemory() {
        var payloads = IntStream.range(0, 500)
                .mapToObj(n -> "é".repeat(n == 250 ? 50_000 : n))
                .toList();
        try (var large = EventBroker.at("memory:")) {
            large.create("t");
            large.sendMany(
                    "t",
                    payloads.stream()
                            .map(text -> new ProducerRecord(text).header("h", text))
                            .toList());
            var records = large.peek("t", "", 0, 0, 1000);
            assertEquals(payloads, records.stream().map(ConsumerRecord::payload).toList());
            assertEquals(
                    payloads,
                    records.stream()
                            .map(record -> record.attributes().header("h"))
                            .toList());
        }
    }

    @Test
    void aLongRecordEndsTheCopy() {
        var record = new ProducerRecord("x".repeat(4 << 20)); // the copies would not fit into an array
        var e = assertThrows(
                IllegalArgumentException.class, () -> broker.sendMany("t", Collections.nCopies(1024, record)));
        assertTrue(e.getMessage().startsWith("invalid argument: records: payload of record 0: "), e.getMessage());
    }

    void assertRefused(String reason, ProducerRecord second) {
        var e = assertThrows(
                IllegalArgumentException.class, () -> broker.sendMany("t", Arrays.asList(BATCH.getFirst(), second)));
        assertTrue(e.getMessage().startsWith("invalid argument: records: " + reason), e.getMessage());
    }
}
