package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.eventbroker.EventBroker;
import io.github.eventbroker.ServeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShopTest {
    static final Duration LIMIT = Duration.ofMinutes(1);

    @AutoClose
    final EventBroker broker = Shop.connect("memory:");

    final Worker worker;

    ShopTest(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("prices.json"), "{\"book\": 12}");
        worker = new Worker(broker, folder);
    }

    @Test
    void onlyAnUnpaidOrderGetsAReminder() throws Exception {
        Shop.checkout(broker, "1", "ann", "book");
        try (var billing = broker.serve("orders", "billing", worker::bill)) {
            billing.waitIdle(LIMIT);
        }
        Shop.checkout(broker, "2", "bob", "pen"); // billing has stopped
        broker.endDelays("reminders"); // skips the three days
        try (var mail = broker.serve("reminders", "mail", worker::remind)) {
            mail.waitIdle(LIMIT);
        }
        assertEquals("dropped", broker.find("reminders", "order-1").state());
        assertEquals("handled", broker.find("reminders", "order-2").state());
    }

    @Test
    void anOrderOutlastsAnOutage() throws Exception {
        var options = new ServeOptions().backoff(Duration.ofMinutes(10));
        try (var billing = broker.serve("orders", "billing", options, worker::bill)) {
            Path outage = Files.createFile(worker.folder().resolve("bank-is-down"));
            Shop.checkout(broker, "1", "ann", "book");
            var failure = assertThrows(CompletionException.class, () -> billing.waitIdle(LIMIT));
            assertEquals("the bank does not answer", failure.getCause().getMessage());

            Files.delete(outage);
            assertEquals(1, broker.retryNow("orders", "billing")); // skips the back-off
            billing.waitIdle(LIMIT);
        }
    }
}
