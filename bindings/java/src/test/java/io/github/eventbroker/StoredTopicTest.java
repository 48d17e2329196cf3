package io.github.eventbroker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A topic in a file that differs from what the program asks for. */
class StoredTopicTest {
    @Test
    void createLogsOtherPartitions(@TempDir Path folder) {
        try (var warnings = new Warnings();
                var broker = EventBroker.at(folder.resolve("broker"))) {
            broker.create("t", 2);
            assertFalse(broker.create("t", 12));
            assertFalse(broker.create("t", 12));
            LogThread.flush();
            assertEquals(1, warnings.with("topic=t partitions=2 wanted=12 ").size());
            broker.create("u");
            assertFalse(broker.create("u", 12, List.of("g")));
            LogThread.flush();
            assertEquals(1, warnings.with("topic=u partitions=1 wanted=12 ").size());
        }
    }

    @Test
    void createTopicLogsAnotherRetain(@TempDir Path folder) {
        try (var warnings = new Warnings();
                var broker = new PubSub(new PubSubOptions().path(folder.resolve("pubsub")))) {
            broker.createTopic("t", 5);
            assertFalse(broker.createTopic("t", 9));
            LogThread.flush();
            assertEquals(1, warnings.with("topic=t retain=5 wanted=9 ").size());
        }
    }
}
