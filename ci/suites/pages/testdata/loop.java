import io.github.eventbroker.*;

public class Main {
    public static void main(String[] args) {
        var broker = new EventBroker(1000);
        broker.create("orders", 1);
        broker.send("orders", "many");
        broker.send("orders", "3");
        // BLOCK
        var letter = broker.deadLetters("orders", "billing").getFirst();
        System.out.println("gave up " + letter.payload() + " after " + letter.attempt() + " attempts");
    }
}
