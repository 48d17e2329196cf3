import io.github.eventbroker.*;

public class Main {
    public static void main(String[] args) {
        var broker = EventBroker.at("memory:");
        broker.create("orders", java.util.List.of("billing"));
        broker.send("orders", "many");
        broker.send("orders", "3");
        int failures = 0;
        while (broker.inspect("orders").groups().getFirst().lag() > 0) {
            try {
                // BLOCK
            } catch (NumberFormatException e) {
                if (++failures == 3) {
                    broker.reject("orders", "billing", 0, 0);
                }
            }
        }
        var letter = broker.failures("orders", "billing").getFirst().record();
        System.out.println("gave up " + letter.payload() + " after " + letter.attempt() + " attempts");
    }
}
