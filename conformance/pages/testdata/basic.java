import io.github.eventbroker.*;

public class Main {
    public static void main(String[] args) {
        var broker = new EventBroker(1000);
        broker.create("orders", 1);
        // BLOCK
    }
}
