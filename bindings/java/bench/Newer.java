import io.github.eventbroker.ConnectOptions;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.SendOptions;
import io.github.eventbroker.ServeOptions;
import java.util.Arrays;

/** Adds the queues that need calls which a release lacks. */
final class Newer extends Side {
    private int sent;

    public static void main(String[] args) throws Exception {
        new Newer().answer(args);
    }

    @Override
    Sender open(String queue, int workers, String place) {
        if (!queue.contains("+")) {
            return super.open(queue, workers, place);
        }
        EventBroker broker = EventBroker.at(place, new ConnectOptions().capacityPerPartition(CAPACITY));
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
