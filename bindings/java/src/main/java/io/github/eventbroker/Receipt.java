package io.github.eventbroker;

/**
 * The result of {@link EventBroker#send}.
 *
 * @param offset {@link EventBroker#DELAYED} if the record was delayed
 * @param duplicate whether the topic remembered the id; the call has then published nothing, and the partition and the
 *     offset come from the first send. To send the record again, call {@link EventBroker#forget} first, or use
 *     {@link SendOptions#latest}.
 */
public record Receipt(int partition, long offset, boolean duplicate) {
    /** Reads eb_event_receipt. */
    static Receipt read(FrameReader in) {
        return new Receipt((int) in.int64(), in.int64(), in.int64() == 1);
    }
}
