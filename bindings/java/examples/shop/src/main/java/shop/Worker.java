package shop;

import com.google.gson.JsonObject;
import com.google.gson.JsonSyntaxException;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.HeldRecord;
import io.github.eventbroker.ServeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.NoSuchElementException;

/** Handles orders and reminders. The folder has the price list. */
record Worker(EventBroker broker, Path folder) {
    /** Works until Ctrl-C or SIGTERM, and then waits for the running handlers. */
    void run() throws InterruptedException {
        var options = new ServeOptions().workers(10).handlerTimeout(Duration.ofSeconds(20));
        EventBroker.run(
                broker.serve("orders", "billing", options, this::bill),
                broker.serve("reminders", "mail", options, this::remind));
    }

    /** Bills an order. If it throws, the order is retried for an hour. */
    void bill(HeldRecord record) throws IOException {
        Shop.Cart cart;
        try {
            cart = Shop.JSON.fromJson(record.payload(), Shop.Cart.class);
        } catch (JsonSyntaxException e) {
            record.rejectBecause(e.getMessage()); // a dead letter at once, because no retry can help
            return;
        }
        String id = record.attributes().id();
        charge(record.attributes().key(), priceOf(cart.item()), id);
        broker.cancelKeepingId("reminders", id); // a repeated checkout then sends no new reminder
    }

    void remind(HeldRecord reminder) {
        var attributes = reminder.attributes();
        System.out.println("mailed " + attributes.key() + ": " + reminder.payload() + " " + attributes.id());
    }

    private int priceOf(String item) throws IOException {
        var prices = Shop.JSON.fromJson(Files.readString(folder.resolve("prices.json")), JsonObject.class);
        if (!prices.has(item)) {
            throw new NoSuchElementException("no price for " + item);
        }
        return prices.get(item).getAsInt();
    }

    /** Stands for your payment provider, which charges each reference only once. */
    private void charge(String customer, int price, String reference) throws IOException {
        if (Files.exists(folder.resolve("bank-is-down"))) {
            throw new IOException("the bank does not answer");
        }
        System.out.println("billed " + customer + " " + price + " EUR for " + reference);
    }
}
