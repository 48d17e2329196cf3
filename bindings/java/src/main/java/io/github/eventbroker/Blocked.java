// Code generated from package base by cabi/generate. DO NOT EDIT.
package io.github.eventbroker;

/**
 * Blocked counts the partitions of a topic that refuse records, although they are below their capacity. It is an
 * immutable value, like a record, but a later version may add methods.
 */
public sealed interface Blocked permits Results.Blocked {
    /** Returns the number of partitions that are blocked because the broker has reached its limit of bytes. */
    long byBytes();

    /** Returns the number of partitions whose room is reserved for a batch that waits. */
    long byBatch();

    /** Returns the number of partitions that refuse only delayed records, because those fill the capacity. */
    long forDelays();
}
