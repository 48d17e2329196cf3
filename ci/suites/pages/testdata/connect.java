import io.github.eventbroker.*;

public class Main {
    public static void main(String[] args) {
        // BLOCK
        System.out.println(b.create("orders", 1));
        b.close();
    }
}
