package shop;

import io.github.eventbroker.EventBroker;

public class Main {
    public static void main(String[] args) {
        try (var broker = new EventBroker(100)) {
            broker.create("orders", 1);
            broker.join("orders", "billing", "worker");
            broker.publish("orders", 0, "book");
            for (var record : broker.poll("orders", "billing", "worker", 10)) {
                System.out.println("billed " + record.payload());
                broker.ack("orders", "billing", "worker", record.partition(), record.offset());
            }
        }
    }
}
