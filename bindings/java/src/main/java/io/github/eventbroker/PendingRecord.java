package io.github.eventbroker;

import java.time.Instant;

/**
 * A record that is in flight, or that has a failed attempt and is not settled, from {@link EventBroker#pending}. It is
 * an immutable value, but a later version may add methods.
 */
public sealed interface PendingRecord permits Watching.PendingRecord {
    /**
     * Returns the record, with the attempt of its current or next delivery. Its delivery is 0 if it is not in flight,
     * or if {@code poll} returned it.
     */
    ConsumerRecord record();

    /** Returns the member that holds the record, or "" if it is not in flight. */
    String member();

    /** Returns when the record in flight was delivered, or null. {@code poll} sets no time. */
    Instant since();

    /** Returns when the back-off ends or has ended, or null if the record is in flight or has no back-off. */
    Instant restsUntil();
}
