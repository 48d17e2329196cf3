import io.github.eventbroker.*;
import java.time.Duration;

public class Main {
    public static void main(String[] args) {
        var broker = new EventBroker(1000);
        broker.create("orders", 1);
        Service billing = broker.serve("orders", "billing", order -> System.out.println("billed " + order.payload()));
        // BLOCK
        broker.send("orders", "a book");
        System.exit(0); // runs the hook, as SIGTERM does
    }
}
