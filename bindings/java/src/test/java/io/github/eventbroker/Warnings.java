package io.github.eventbroker;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the warnings of the binding, instead of printing them. */
final class Warnings implements AutoCloseable {
    private final List<LogRecord> entries = new CopyOnWriteArrayList<>();
    private final Logger logger = Logger.getLogger("io.github.eventbroker");

    Warnings() {
        logger.setFilter(record -> !entries.add(record));
    }

    /** Returns the warnings with this part. Others may come late from an earlier test. */
    List<String> with(String part) {
        return entries.stream()
                .map(LogRecord::getMessage)
                .filter(text -> text.contains(part))
                .toList();
    }

    /** Waits for an entry with this part, and returns the first. */
    LogRecord await(String part) throws Exception {
        Threads.eventually(() -> !with(part).isEmpty());
        return entries.stream()
                .filter(entry -> entry.getMessage().contains(part))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        logger.setFilter(null);
    }
}
