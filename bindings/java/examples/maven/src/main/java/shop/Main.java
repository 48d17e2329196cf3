package shop;

import io.github.eventbroker.EventBroker;
import java.time.Duration;

public class Main {
    public static void main(String[] args) throws InterruptedException {
        try (var broker = new EventBroker(100)) {
            broker.create("orders", 1);
            var billing = broker.serve("orders", "billing", order -> System.out.println("billed " + order.payload()));
            broker.send("orders", "book");
            billing.drain(Duration.ofMinutes(1));
        }
    }
}
