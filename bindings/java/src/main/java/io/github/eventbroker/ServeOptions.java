package io.github.eventbroker;

import java.time.Duration;
import java.util.function.BiConsumer;

/**
 * Options of {@link EventBroker#serve} and {@link EventBroker#serveBatches}, for example {@code new
 * ServeOptions().workers(3)}. By default, a failing record is retried for an hour, with back-offs from 100 ms to a
 * minute. A duration between 0 and 1 ms is an invalid argument, because its unit is probably wrong.
 */
public final class ServeOptions {
    // As in eb_event_service_options, 0 is the library's default, and Abi.OFF stands for a written 0 or false.
    int workers = 1;
    private long maxAttempts;
    private long retryFor;
    private long backoff;
    private long maxBackoff;
    private long jitter;
    long handlerTimeout;
    private int order = EventBroker.Order.OMITTED;
    private int prefetch;
    private String member;
    Member.Batching batching; // null if it is not set
    BiConsumer<HeldRecord, Throwable> onError;
    Service.PartitionListener onAssigned;
    Service.PartitionListener onRevoked;

    /** Creates the default options. */
    public ServeOptions() {}

    /**
     * Sets the number of threads, from 1, the default, through 1,024. If the {@link #order} is by partition, each
     * partition keeps at most one thread busy.
     */
    public ServeOptions workers(int workers) {
        this.workers = Check.range("workers", workers, 1, 1024);
        return this;
    }

    /**
     * Sets the order, which an existing group must have too. The default is the group's order. A new group has the
     * order {@code KEY} with {@link EventBroker#at}, and otherwise {@code PARTITION}.
     *
     * <p>With {@code KEY}, partitions have no owners, so {@link #onAssigned} and {@link #onRevoked} are invalid
     * arguments. With these listeners, the default for a new group is {@code PARTITION}.
     */
    public ServeOptions order(EventBroker.Order order) {
        this.order = Check.notNull("order", order).number();
        return this;
    }

    /**
     * Sets how long a failing record is retried before it becomes a dead letter, up to 3,650 days. The record's
     * back-offs count, and its failed attempts after the first. The time that it waits for a worker does not count.
     * With {@link #maxAttempts}, the first limit that is reached holds. If you set neither, a record is retried for an
     * hour.
     */
    public ServeOptions retryFor(Duration retryFor) {
        this.retryFor = Check.retryMillis(retryFor);
        return this;
    }

    /**
     * Sets how often a record may fail before it becomes a dead letter; 0 means no limit. By default, only the time is
     * limited; see {@link #retryFor}. If you set only this option, the time has no limit.
     */
    public ServeOptions maxAttempts(int maxAttempts) {
        this.maxAttempts = offIfZero(Check.range("max_attempts", maxAttempts, 0, Integer.MAX_VALUE));
        return this;
    }

    /**
     * Sets the back-off after a record's first failed attempt. The default is 100 ms. The back-off doubles with each
     * further attempt, up to {@link #maxBackoff}.
     */
    public ServeOptions backoff(Duration backoff) {
        this.backoff = offIfZero(Check.optionMillis("backoff", backoff));
        return this;
    }

    /**
     * Sets the longest back-off, which must be at least {@link #backoff}. Zero selects the default, or the first
     * back-off if that is longer. The default is a minute.
     */
    public ServeOptions maxBackoff(Duration maxBackoff) {
        this.maxBackoff = Check.optionMillis("max_backoff", maxBackoff);
        return this;
    }

    /**
     * Shortens each back-off by up to a half, so that records that fail together are not retried together. The default
     * is true.
     */
    public ServeOptions jitter(boolean jitter) {
        this.jitter = jitter ? Abi.ON : Abi.OFF;
        return this;
    }

    /**
     * Sets how long a handler may run. At the limit the attempt has failed, the handler's thread is interrupted, and
     * another thread takes its place. The default, zero, means no limit.
     *
     * <p>With a limit, handlers run on daemon threads, so that a handler that hangs cannot keep the JVM alive. Threads
     * that a handler creates inherit this.
     */
    public ServeOptions handlerTimeout(Duration handlerTimeout) {
        this.handlerTimeout = Check.optionMillis("handler_timeout", handlerTimeout);
        return this;
    }

    /**
     * Sets how many records the service may take before a worker is free, up to 1,024. Their acknowledgements go out
     * together, so more records come again after a crash. The default, 0, prefetches none. It has no effect in memory.
     * {@link EventBroker#serveBatches} refuses it.
     */
    public ServeOptions prefetch(int prefetch) {
        this.prefetch = Check.range("prefetch", prefetch, 0, Abi.EVENT_MAX_BATCH);
        return this;
    }

    /**
     * Sets the most records in a batch of {@link EventBroker#serveBatches}, from 1 through 1,024. The default is 64.
     * {@link EventBroker#serve} refuses this option.
     */
    public ServeOptions batches(int size) {
        return batches(size, Duration.ZERO);
    }

    /**
     * Does the same as {@link #batches(int)}, but the first record of a batch waits this long for the batch to fill.
     * The wait does not slow a backlog.
     */
    public ServeOptions batches(int size, Duration wait) {
        batching = Member.Batching.of(size, wait);
        return this;
    }

    /** Sets the name of the member, which must be new in the group. By default it is HOST-PID-RANDOM. */
    public ServeOptions member(String member) {
        this.member = Check.notNull("member", member);
        return this;
    }

    /**
     * Sets a function that the worker calls if the handler fails, before it settles the record. By default, the
     * service logs a warning. A batch of several records only has that warning, because its records come again alone.
     */
    public ServeOptions onError(BiConsumer<HeldRecord, Throwable> onError) {
        this.onError = Check.notNull("on_error", onError);
        return this;
    }

    /**
     * Sets a listener for the partitions that the service gets, also when it starts. It needs a group that is ordered
     * by partition, so a new group gets that order if it is omitted. A group that is ordered by key is refused, such as
     * one from {@code create} with groups in a broker from {@link EventBroker#at}.
     */
    public ServeOptions onAssigned(Service.PartitionListener onAssigned) {
        this.onAssigned = Check.notNull("on_assigned", onAssigned);
        return this;
    }

    /** Sets a listener for the partitions that the service loses, also when it stops; see {@link #onAssigned}. */
    public ServeOptions onRevoked(Service.PartitionListener onRevoked) {
        this.onRevoked = Check.notNull("on_revoked", onRevoked);
        return this;
    }

    /** Writes eb_event_service_options. */
    long write(Call c, long flags) throws Throwable {
        long name = c.copy("member", member);
        return c.options(
                workers,
                maxAttempts,
                backoff,
                flags,
                name,
                c.copiedLength(),
                maxBackoff,
                jitter,
                handlerTimeout,
                order,
                prefetch,
                retryFor);
    }

    private static long offIfZero(long value) {
        return value == 0 ? Abi.OFF : value;
    }
}
