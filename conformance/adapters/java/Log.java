package adapter;

import io.github.eventbroker.EventBroker;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;

/** The entries that the binding has logged in this case. */
final class Log {
    private static final Logger LOGGER = Logger.getLogger("io.github.eventbroker"); // kept, so that the filter stays
    private static final List<String> ENTRIES = new CopyOnWriteArrayList<>();

    private Log() {}

    /** Forgets earlier entries, and collects the next ones instead of printing them. */
    static void reset() {
        ENTRIES.clear();
        LOGGER.setFilter(entry -> !ENTRIES.add(entry.getMessage()));
    }

    static List<String> await(int count) {
        Waits.await(() -> ENTRIES.size() >= count);
        new EventBroker(1).close(); // returns when the entries in the library's queue are logged
        return List.copyOf(ENTRIES);
    }
}
