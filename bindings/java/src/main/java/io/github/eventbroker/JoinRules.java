package io.github.eventbroker;

import java.time.Duration;

/** The rules of a member for {@link EventBroker#joinWith}, for example {@code new JoinRules().maxAttempts(5)}. */
public final class JoinRules {
    private int maxAttempts;
    private long backoff;
    private long maxBackoff;
    private boolean jitter;
    private long handOver;
    private int order = EventBroker.Order.OMITTED;

    /** Creates rules without a limit of attempts, and without a back-off. */
    public JoinRules() {}

    /** Sets the attempt in which {@code FAIL} and {@code RETRY} make a dead letter. The default, 0, means no limit. */
    public JoinRules maxAttempts(int maxAttempts) {
        this.maxAttempts = maxAttempts;
        return this;
    }

    /**
     * Sets the back-off after {@link Consumer.Outcome#FAIL}, like {@link ServeOptions#backoff}. The default is zero.
     */
    public JoinRules backoff(Duration backoff) {
        this.backoff = Check.optionMillis("backoff", backoff);
        return this;
    }

    /** Sets the longest back-off. Zero selects the default: ten seconds, or the first back-off if that is longer. */
    public JoinRules maxBackoff(Duration maxBackoff) {
        this.maxBackoff = Check.optionMillis("max_backoff", maxBackoff);
        return this;
    }

    /** Spreads the back-offs, like {@link ServeOptions#jitter}. The default is false. */
    public JoinRules jitter(boolean jitter) {
        this.jitter = jitter;
        return this;
    }

    /**
     * Sets how long after its beginning a delivery may hold up the new owner of its partition. Zero selects the
     * default, five minutes.
     */
    public JoinRules handOver(Duration handOver) {
        this.handOver = Check.optionMillis("hand_over", handOver);
        return this;
    }

    /** Sets the order, like {@link ServeOptions#order}. A member of a group ordered by key gets no partitions. */
    public JoinRules order(EventBroker.Order order) {
        this.order = Check.notNull("order", order).number();
        return this;
    }

    /** Writes eb_event_rules. */
    long write(Call c) throws Throwable {
        return c.options(maxAttempts, backoff, maxBackoff, jitter ? 1 : 0, handOver, order);
    }
}
