package shop;

import io.github.eventbroker.EventBroker;
import java.util.List;

public class Main {
    public static void main(String[] args) throws InterruptedException {
        try (var broker = EventBroker.at(args.length > 0 ? args[0] : "memory:")) {
            broker.create("orders", List.of("billing"));
            broker.send("orders", "book");
            var billing = broker.serve("orders", "billing", record -> {
                System.out.println("billed " + record.payload());
            });
            billing.drain(); // a worker that waits for more orders calls EventBroker.run(billing) instead
        }
    }
}
