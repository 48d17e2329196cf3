// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

import java.time.Instant;

/**
 * A PendingRecord is a record that is in flight, has a failed attempt and is not settled, or keeps ending its worker.
 * It is a result of {@link EventBroker#pending}. It is an immutable value, like a record, but a later version may add
 * methods.
 */
public sealed interface PendingRecord permits Results.PendingRecord {
    /**
     * Returns the record, with the attempt of its current or next delivery. Its delivery is 0 if it is not in flight,
     * or if poll has returned it.
     */
    ConsumerRecord record();

    /** Returns the member that holds the record; empty if it is not in flight. */
    String member();

    /** Returns when the member got the record; null if it is not in flight, or if poll has returned it. */
    Instant since();

    /** Returns when its back-off ends or has ended; null if it is in flight or has no back-off. */
    Instant restsUntil();

    /** Returns the reason of its last failed attempt; empty if none was given. */
    String reason();
}
