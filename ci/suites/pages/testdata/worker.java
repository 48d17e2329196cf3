import io.github.eventbroker.*;
import java.util.List;

// An interrupt stands in for SIGTERM, because no other process can see when a JVM has reached run.
public class Main {
    static final Thread MAIN = Thread.currentThread();

    static void bill(HeldRecord record) {
        System.out.println("billed " + record.payload());
        MAIN.interrupt();
    }

    public static void main(String[] args) {
        try {
            // BLOCK
        } catch (InterruptedException e) {
            System.out.println("stopped");
        }
    }
}
