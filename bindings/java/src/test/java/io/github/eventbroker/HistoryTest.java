package io.github.eventbroker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The forms of a history and of a start that only Java has. The cases test the rules. */
class HistoryTest {
    @AutoClose
    final EventBroker broker = new EventBroker(10);

    @BeforeEach
    void createTopic() {
        broker.create("t", 1);
    }

    @Test
    void aDurationIsRoundedUp() {
        broker.retain("t", Duration.ofNanos(1), 100);
        assertEquals(Duration.ofMillis(1), broker.history("t").duration());
    }

    @Test
    void aStartIncludesTheRecordOfItsTime() {
        Instant time = Instant.parse("2020-01-01T00:00:00.0019Z");
        broker.send("t", "a", new SendOptions().time(time.minusMillis(1)));
        broker.send("t", "b", new SendOptions().time(time));
        assertTrue(broker.createGroup("t", "g", time));
        assertEquals(1, broker.inspect("t").groups().getFirst().lag());
        assertEquals(
                EventBroker.Order.PARTITION,
                broker.inspect("t").groups().getFirst().order());
    }

    @Test
    void theOldestStartIncludesTheEarliestTime() {
        broker.send("t", "a", new SendOptions().time(Instant.EPOCH));
        broker.createGroup("t", "g");
        assertEquals(1, broker.seekTo("t", "g", EventBroker.OLDEST));
    }

    @Test
    void aStartThatOverflowsMillisecondsIsInvalid() {
        var thrown = assertThrows(IllegalArgumentException.class, () -> broker.createGroup("t", "g", Instant.MAX));
        assertTrue(thrown.getMessage().startsWith("invalid argument: start: "), thrown.getMessage());
    }
}
