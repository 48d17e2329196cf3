import io.github.eventbroker.ConnectOptions;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.FileOptions;
import io.github.eventbroker.SendOptions;
import io.github.eventbroker.ServeOptions;
import java.nio.file.Path;
import java.util.Arrays;

/** Adds the queues that need calls which a release lacks. */
final class Newer extends Side {
    private int sent;

    public static void main(String[] args) throws Exception {
        new Newer().answer(args);
    }

    @Override
    EventBroker openHome(String home, String place) {
        if (home.equals("file")) {
            return EventBroker.open(Path.of(place), new FileOptions().capacityPerPartition(CAPACITY));
        }
        return super.openHome(home, place);
    }

    @Override
    Sender open(String queue, int workers, String place) {
        int plus = queue.indexOf('+');
        if (plus < 0) {
            return super.open(queue, workers, place);
        }
        if (queue.endsWith("+at")) {
            EventBroker broker = EventBroker.at(place, new ConnectOptions().capacityPerPartition(CAPACITY));
            serve(broker, new ServeOptions().workers(workers));
            return withKeys(broker);
        }
        EventBroker broker = openHome(queue.substring(0, plus), place);
        var order = queue.endsWith("+bykey") ? EventBroker.Order.KEY : EventBroker.Order.PARTITION;
        serve(broker, new ServeOptions().workers(workers).order(order));
        return withKeys(broker);
    }

    private Sender withKeys(EventBroker broker) {
        var keyed = new SendOptions[1000];
        Arrays.setAll(keyed, i -> new SendOptions().key("customer-" + i));
        return (payload, count) -> {
            for (int i = 0; i < count; i++) {
                broker.send(TOPIC, payload, keyed[++sent % keyed.length], TIMEOUT);
            }
        };
    }
}
