package io.github.eventbroker;

import java.time.Instant;

/**
 * A record that is not published yet, from {@link EventBroker#delayed}. It is an immutable value, but a later version
 * may add methods.
 */
public sealed interface DelayedRecord permits Watching.DelayedRecord {
    /** Returns the record. Its offset is {@link EventBroker#DELAYED}, and its attempt and delivery are 0. */
    ConsumerRecord record();

    /** Returns when the record is due. */
    Instant due();

    /** Returns the number that orders the records that are due at the same time. */
    long sequence();
}
