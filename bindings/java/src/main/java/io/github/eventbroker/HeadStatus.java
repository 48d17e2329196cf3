// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

import java.time.Instant;

/**
 * A HeadStatus describes the record that a group settles next, of one key or partition. It is an immutable value, like
 * a record, but a later version may add methods.
 */
public sealed interface HeadStatus permits Results.HeadStatus {
    /** Returns the record's offset. */
    long offset();

    /** Returns the record's id; empty if it has none. */
    String id();

    /** Returns the number of its current or next attempt. */
    long attempt();

    /** Returns the reason of its last failed attempt; empty if none was given. */
    String reason();

    /** Returns the member that holds it; empty if it is not in flight. */
    String member();

    /** Returns when the member got it; null if it is not in flight, or if poll has returned it. */
    Instant since();

    /** Returns when its back-off ends or has ended; null if it is in flight or has no back-off. */
    Instant restsUntil();
}
