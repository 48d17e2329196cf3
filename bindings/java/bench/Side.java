import io.github.eventbroker.Consumer.Outcome;
import io.github.eventbroker.Consumer.Settlement;
import io.github.eventbroker.EventBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * Prints the nanoseconds of a unit of work: publish 100 bytes, poll them, acknowledge them. ci/bench starts a JVM for
 * each side, with the name of the side and the seconds to measure.
 */
final class Side {
    private static final String TOPIC = "orders";
    private static final String GROUP = "billing";
    private static final String MEMBER = "m1";
    private static final String PAYLOAD = "0".repeat(100);
    private static final int BATCH = 64; // also the number of partitions

    private static long received; // characters of payloads; counts the work, and keeps the compiler from removing it

    private interface Work {
        void run() throws InterruptedException;
    }

    public static void main(String[] args) throws InterruptedException {
        Work work = switch (args[0]) {
            case "queue" -> queue();
            case "handwritten" -> handwritten(1);
            case "handwritten-batches" -> handwritten(BATCH);
            case "names" -> names();
            case "handles" -> handles();
            case "next" -> next();
            case "consume" -> consume();
            case "batches" -> batches();
            default -> throw new IllegalArgumentException("there is no side " + args[0]);
        };
        double seconds = Double.parseDouble(args[1]);
        measure(work, 20 * seconds); // the JVM compiles the work meanwhile
        System.out.println(measure(work, seconds));
    }

    /** Returns the median time of a unit in short runs, which leaves out rare pauses such as garbage collections. */
    private static double measure(Work work, double seconds) throws InterruptedException {
        var times = new ArrayList<Double>();
        long start = System.nanoTime();
        do {
            received = 0;
            long began = System.nanoTime();
            for (int i = 0; i < 50; i++) {
                work.run();
            }
            times.add((double) (System.nanoTime() - began) * PAYLOAD.length() / received);
            if (received == 0) {
                throw new IllegalStateException("no record arrived");
            }
        } while (System.nanoTime() - start < seconds * 1e9);
        times.sort(null);
        return times.get(times.size() / 2);
    }

    private static Work queue() {
        var queue = new ArrayBlockingQueue<String>(1000);
        return () -> {
            queue.add(PAYLOAD);
            received += queue.remove().length();
        };
    }

    private static Work handwritten(int partitions) {
        var broker = new HandwrittenBroker(1000);
        broker.create(TOPIC, partitions);
        broker.join(TOPIC, GROUP, MEMBER);
        return () -> {
            for (int p = 0; p < partitions; p++) {
                broker.publish(TOPIC, p, PAYLOAD);
            }
            for (var record : broker.poll(TOPIC, GROUP, MEMBER, partitions)) {
                received += record.payload().length();
                broker.ack(TOPIC, GROUP, MEMBER, record.partition(), record.offset());
            }
        };
    }

    private static EventBroker newBroker(int partitions) {
        var broker = new EventBroker(1000);
        broker.create(TOPIC, partitions);
        return broker;
    }

    private static Work names() {
        var broker = newBroker(1);
        broker.join(TOPIC, GROUP, MEMBER);
        return () -> {
            broker.publish(TOPIC, 0, PAYLOAD);
            for (var record : broker.poll(TOPIC, GROUP, MEMBER, 1)) {
                received += record.payload().length();
                broker.ack(TOPIC, GROUP, MEMBER, record.partition(), record.offset());
            }
        };
    }

    private static Work handles() {
        var topic = newBroker(1).topic(TOPIC);
        var consumer = topic.join(GROUP, MEMBER);
        return () -> {
            topic.publish(0, PAYLOAD);
            for (var record : consumer.poll(1)) {
                received += record.payload().length();
                consumer.ack(record.partition(), record.offset());
            }
        };
    }

    private static Work next() {
        var topic = newBroker(1).topic(TOPIC);
        var consumer = topic.join(GROUP, MEMBER);
        var done = new ArrayList<Settlement>();
        return () -> {
            topic.publish(0, PAYLOAD);
            var record = consumer.next(done, 1, Duration.ZERO).records().getFirst();
            received += record.payload().length();
            done.clear();
            done.add(new Settlement(record, Outcome.ACK));
        };
    }

    private static Work consume() {
        var broker = newBroker(1);
        var topic = broker.topic(TOPIC);
        var records = broker.consume(TOPIC, GROUP).iterator();
        return () -> {
            topic.publish(0, PAYLOAD);
            received += records.next().payload().length();
        };
    }

    private static Work batches() {
        var broker = newBroker(BATCH);
        broker.join(TOPIC, GROUP, MEMBER);
        return () -> {
            var messages = new ArrayList<EventBroker.Message>(BATCH);
            for (int p = 0; p < BATCH; p++) {
                messages.add(new EventBroker.Message(p, PAYLOAD));
            }
            broker.publishMany(TOPIC, messages);
            var done = new ArrayList<EventBroker.Position>(BATCH);
            for (var record : broker.poll(TOPIC, GROUP, MEMBER, BATCH)) {
                received += record.payload().length();
                done.add(new EventBroker.Position(record.partition(), record.offset()));
            }
            broker.ackMany(TOPIC, GROUP, MEMBER, done);
        };
    }
}
