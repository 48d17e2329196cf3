package io.github.eventbroker;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;

/** Collects the warnings of the binding, instead of printing them. */
final class Warnings implements AutoCloseable {
    private final List<String> texts = new CopyOnWriteArrayList<>();
    private final Logger logger = Logger.getLogger("io.github.eventbroker");

    Warnings() {
        logger.setFilter(record -> !texts.add(record.getMessage()));
    }

    /** Returns the warnings with this part. Others may come late from an earlier test. */
    List<String> with(String part) {
        return texts.stream().filter(text -> text.contains(part)).toList();
    }

    @Override
    public void close() {
        logger.setFilter(null);
    }
}
