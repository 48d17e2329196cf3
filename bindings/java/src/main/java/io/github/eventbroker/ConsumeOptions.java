package io.github.eventbroker;

import java.time.Duration;

/**
 * Options of {@link EventBroker#consume}, for example {@code new ConsumeOptions().timeout(Duration.ofSeconds(1))}.
 * {@link ServeOptions} describes the defaults of the order and the retries.
 */
public final class ConsumeOptions {
    final ServeOptions service = new ServeOptions(); // for the library, a loop is a service
    long timeout = Deadline.NO_LIMIT;

    /** Creates the default options. */
    public ConsumeOptions() {}

    /** Ends the loop if no record comes for this long. By default, the loop waits without limit. */
    public ConsumeOptions timeout(Duration timeout) {
        this.timeout = Check.millis("timeout", timeout);
        return this;
    }

    /** Sets the order, like {@link ServeOptions#order}. */
    public ConsumeOptions order(EventBroker.Order order) {
        service.order(order);
        return this;
    }

    /** Sets how long a failing record is retried, like {@link ServeOptions#retryFor}. */
    public ConsumeOptions retryFor(Duration retryFor) {
        service.retryFor(retryFor);
        return this;
    }

    /** Sets the number of attempts, like {@link ServeOptions#maxAttempts(int)}. */
    public ConsumeOptions maxAttempts(int maxAttempts) {
        service.maxAttempts(maxAttempts);
        return this;
    }

    /** Sets the back-off after a failed attempt, like {@link ServeOptions#backoff(Duration)}. */
    public ConsumeOptions backoff(Duration backoff) {
        service.backoff(backoff);
        return this;
    }

    /** Sets the longest back-off, like {@link ServeOptions#maxBackoff(Duration)}. */
    public ConsumeOptions maxBackoff(Duration maxBackoff) {
        service.maxBackoff(maxBackoff);
        return this;
    }

    /** Spreads the back-offs, like {@link ServeOptions#jitter(boolean)}. */
    public ConsumeOptions jitter(boolean jitter) {
        service.jitter(jitter);
        return this;
    }

    /**
     * Sets how long the body of the loop may run. At the limit the attempt has failed, and the record is {@link
     * HeldRecord#revoked}. Your thread is not interrupted, and the loop goes on when the body has ended. The default,
     * zero, means no limit. A loop with a limit needs one more platform thread.
     */
    public ConsumeOptions handlerTimeout(Duration handlerTimeout) {
        service.handlerTimeout(handlerTimeout);
        return this;
    }

    /** Sets the name of the member, which must be new in the group. By default it is HOST-PID-RANDOM. */
    public ConsumeOptions member(String member) {
        service.member(member);
        return this;
    }
}
