import io.github.eventbroker.*;

public class Main {
    public static void main(String[] args) {
        var broker = new EventBroker(1000);
        broker.create("orders", java.util.List.of("billing"));
        broker.send("orders", "many");
        broker.send("orders", "3");
        while (broker.inspect("orders").groups().getFirst().lag() > 0) {
            try {
                // BLOCK
            } catch (NumberFormatException e) {
                // The program starts again.
            }
        }
        var letter = broker.deadLetters("orders", "billing").getFirst();
        System.out.println("gave up " + letter.payload() + " after " + letter.attempt() + " attempts");
    }
}
