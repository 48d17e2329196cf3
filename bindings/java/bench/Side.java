import io.github.eventbroker.ConnectOptions;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.SendOptions;
import io.github.eventbroker.ServeOptions;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends records through one queue to workers in Java. ci/suites/bench/experiment/serve.go starts this program, and
 * describes its arguments, input and output.
 */
final class Side {
    static final String TOPIC = "orders";
    static final String GROUP = "billing";
    static final String MEMBER = "m1";
    static final int PARTITIONS = 6;
    static final int CAPACITY = 1000;
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final long BEGAN = System.nanoTime();
    private static final AtomicLong handled = new AtomicLong();
    private static final Queue<Long> delays = new ConcurrentLinkedQueue<>();
    private static int turn; // chooses the next key

    /** Sends the payload count times, and waits for room. */
    interface Sender {
        void send(String payload, int count) throws InterruptedException;
    }

    /** The handler of every queue. A payload of digits is the time at which it was sent. */
    static void handle(String payload) {
        if (payload.charAt(0) != 'x') {
            delays.add(System.nanoTime() - BEGAN - Long.parseLong(payload, 80, 100, 10));
        }
        handled.incrementAndGet();
    }

    /** Answers the lines of the input, and ends the process. */
    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            System.exit(1); // the workers would keep the process alive
        });
        Sender sender = open(args[0], Integer.parseInt(args[1]), args[2]);
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        long sent = 0;
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ");
            sent += repeat(sender, Integer.parseInt(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
            while (handled.get() < sent) {
                LockSupport.parkNanos(200_000);
            }
            var reply = new StringBuilder().append(sent).append(' ');
            reply.append(handled.get()).append(" 0");
            for (Long delay = delays.poll(); delay != null; delay = delays.poll()) {
                reply.append(' ').append(delay);
            }
            System.out.println(reply);
        }
        Runtime.getRuntime().halt(0);
    }

    private static long repeat(Sender sender, int step, long pause, long duration) throws InterruptedException {
        String payload = "x".repeat(100);
        long sent = 0;
        long began = System.nanoTime();
        do {
            if (pause != 0) {
                LockSupport.parkNanos(pause);
                String time = Long.toString(System.nanoTime() - BEGAN);
                payload = "0".repeat(100 - time.length()).concat(time);
            }
            sender.send(payload, step);
            sent += step;
        } while (System.nanoTime() - began < duration);
        return sent;
    }

    /** Starts the workers of a queue. */
    private static Sender open(String queue, int workers, String place) {
        return switch (queue) {
            case "plain" -> executor(workers);
            case "calls" -> calls();
            case "handles" -> handles();
            case "memory", "memory+keys", "memory+bykey", "file+bykey", "cluster+bykey" -> serve(queue, workers, place);
            default -> throw new IllegalArgumentException("there is no queue " + queue);
        };
    }

    /** Starts a service, and returns its sender. Records have keys with +keys and +bykey. */
    private static Sender serve(String queue, int workers, String place) {
        EventBroker broker = EventBroker.at(place, new ConnectOptions().capacityPerPartition(CAPACITY));
        broker.create(TOPIC, PARTITIONS);
        var order = queue.endsWith("+bykey") ? EventBroker.Order.KEY : EventBroker.Order.PARTITION;
        var serving = new ServeOptions().workers(workers).order(order);
        broker.serve(TOPIC, GROUP, serving, record -> {
            handle(record.payload());
        });
        var options = new SendOptions[1000];
        Arrays.setAll(options, i -> queue.contains("+") ? new SendOptions().key("customer-" + i) : new SendOptions());
        return (payload, count) -> {
            for (int i = 0; i < count; i++) {
                broker.send(TOPIC, payload, options[++turn % options.length], TIMEOUT);
            }
        };
    }

    private static Sender executor(int workers) {
        var queue = new ArrayBlockingQueue<Runnable>(PARTITIONS * CAPACITY);
        new ThreadPoolExecutor(workers, workers, 0, TimeUnit.SECONDS, queue).prestartAllCoreThreads();
        return (payload, count) -> {
            for (int i = 0; i < count; i++) {
                queue.put(() -> handle(payload)); // waits for room, which execute would not
            }
        };
    }

    /** Publishes, polls and acknowledges each record on the sender's thread. */
    private static Sender calls() {
        var broker = new EventBroker(CAPACITY);
        broker.create(TOPIC, 1);
        broker.join(TOPIC, GROUP, MEMBER);
        return (payload, count) -> {
            for (int i = 0; i < count; i++) {
                broker.publish(TOPIC, 0, payload);
                var record = broker.poll(TOPIC, GROUP, MEMBER, 1).getFirst();
                handle(record.payload());
                broker.ack(TOPIC, GROUP, MEMBER, 0, record.offset());
            }
        };
    }

    /** Does the same as calls, without looking up names. */
    private static Sender handles() {
        var broker = new EventBroker(CAPACITY);
        broker.create(TOPIC, 1);
        broker.join(TOPIC, GROUP, MEMBER);
        var orders = broker.topic(TOPIC);
        var billing = orders.consumer(GROUP, MEMBER);
        return (payload, count) -> {
            for (int i = 0; i < count; i++) {
                orders.publish(0, payload);
                var record = billing.poll(1).getFirst();
                handle(record.payload());
                billing.ack(0, record.offset());
            }
        };
    }
}
