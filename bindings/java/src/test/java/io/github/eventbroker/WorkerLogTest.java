package io.github.eventbroker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.concurrent.FutureTask;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;

/** The levels and stacks of a service's entries. */
class WorkerLogTest {
    @Test
    void theStartIsInformationAndAStackComesOnce() throws Exception {
        try (var warnings = new Warnings();
                var broker = EventBroker.at("memory:")) {
            broker.create("t", 1);
            broker.send("t", "x");
            Service service = broker.serve("t", "logged", record -> Integer.parseInt(record.payload()));
            var run = new FutureTask<Void>(() -> {
                EventBroker.run(service);
                return null;
            });
            Thread.ofPlatform().start(run);
            var start = warnings.await("serving: topic=t group=logged");
            var first = warnings.await("group=logged partition=0 offset=0 attempt=1 ");
            var second = warnings.await("group=logged partition=0 offset=0 attempt=2 ");
            service.stop();
            run.get();
            assertEquals(Level.INFO, start.getLevel());
            assertEquals(Level.WARNING, second.getLevel());
            assertNotNull(first.getThrown());
            assertNull(second.getThrown());
        }
    }
}
