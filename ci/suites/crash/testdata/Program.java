import io.github.eventbroker.ConnectOptions;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.HeldRecord;
import io.github.eventbroker.SendOptions;
import io.github.eventbroker.ServeOptions;
import io.github.eventbroker.Service;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A publisher or a worker, as program_test.go describes. */
final class Program {
    private static final FileOutputStream OUT = new FileOutputStream(FileDescriptor.out);
    private static String name;
    private static int prefetch;

    private static void report(String text) throws IOException {
        OUT.write((name + " " + text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static String payload(String key, int n) {
        return (n + " " + key + " ").repeat(n % 64 == 0 ? 3000 : 1 + n % 20);
    }

    private static void handle(HeldRecord record) throws IOException {
        String key = record.attributes().key();
        int n = Integer.parseInt(record.payload().split(" ", 2)[0]);
        if (!record.payload().equals(payload(key, n))) {
            throw new IllegalStateException(name + " got a wrong payload");
        }
        report("took " + key + " " + n);
        boolean rejects = n % 16 == 2 && n < 100;
        if (!rejects && prefetch > 0) {
            return;
        }
        if (!(rejects ? record.rejectBecause("rejected") : record.ack())) {
            throw new IllegalStateException(name + " could not settle");
        }
        report("settled " + key + " " + n);
    }

    private static void publish(EventBroker broker) throws IOException, InterruptedException {
        report("ready");
        for (int n = 1; ; n++) {
            for (String key : List.of(name + "x", name + "y", name + "z")) {
                broker.send("t", payload(key, n), new SendOptions().key(key), Duration.ofDays(1));
                report("sent " + key + " " + n);
            }
        }
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        name = args[1];
        prefetch = Integer.parseInt(args[5]);
        var file = new ConnectOptions().sync(args[3].equals("true")).syncSends(!args[3].equals("false"));
        try (var broker = EventBroker.at(Path.of(args[0]), file)) {
            if (args[2].equals("publisher")) {
                publish(broker);
            }
            var options = new ServeOptions().workers(3).member(name).maxAttempts(Integer.parseInt(args[4]));
            Service service = broker.serve("t", args[2], options.prefetch(prefetch), Program::handle);
            report("ready");
            service.await();
        }
    }
}
