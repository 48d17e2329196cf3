package shop;

import com.google.gson.Gson;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.Receipt;
import io.github.eventbroker.SendOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The application of the tutorial. "shop NUMBER CUSTOMER ITEM" takes an order, and "shop work" runs the worker. */
public final class Shop {
    /** The payload of an order. */
    record Cart(String item) {}

    static final Gson JSON = new Gson();

    private Shop() {}

    /** Opens the broker, and creates the topics and groups that are missing. */
    static EventBroker connect(String address) {
        var broker = EventBroker.at(address);
        try {
            broker.create("orders", List.of("billing"));
            broker.create("reminders", List.of("mail"));
            return broker;
        } catch (RuntimeException e) {
            broker.close();
            throw e;
        }
    }

    /** Sends an order and its reminder. Because of the id, the caller can repeat it after an exception. */
    static Receipt checkout(EventBroker broker, String number, String customer, String item) {
        String id = "order-" + number;
        var now = new SendOptions().key(customer).id(id);
        var later = new SendOptions().key(customer).id(id).delay(Duration.ofDays(3));
        broker.send("reminders", "please pay", later); // comes first, so that it exists when bill cancels it
        return broker.send("orders", JSON.toJson(new Cart(item)), now);
    }

    public static void main(String[] args) throws InterruptedException {
        boolean isWorker = args.length == 1 && args[0].equals("work");
        if (!isWorker && args.length != 3) {
            System.err.println("usage: shop NUMBER CUSTOMER ITEM, or shop work");
            System.exit(1);
        }
        try (var broker = connect(System.getenv().getOrDefault("BROKER", "shop.db"))) {
            if (isWorker) {
                new Worker(broker, Path.of(".")).run();
            } else {
                Receipt sent = checkout(broker, args[0], args[1], args[2]);
                System.out.println(sent.duplicate() ? "duplicate" : "accepted");
            }
        }
    }
}
