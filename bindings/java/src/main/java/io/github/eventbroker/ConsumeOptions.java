package io.github.eventbroker;

import java.time.Duration;

/** Options of {@link EventBroker#consume}, for example {@code new ConsumeOptions().timeout(Duration.ofSeconds(1))}. */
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

    /** Sets the number of attempts, like {@link ServeOptions#maxAttempts(int)}. */
    public ConsumeOptions maxAttempts(int maxAttempts) {
        service.maxAttempts(maxAttempts);
        return this;
    }

    /** Sets the rest after a failed attempt, like {@link ServeOptions#backoff(Duration)}. */
    public ConsumeOptions backoff(Duration backoff) {
        service.backoff(backoff);
        return this;
    }

    /** Sets the name of the member, which must be new in the group. By default it is random. */
    public ConsumeOptions member(String member) {
        service.member(member);
        return this;
    }
}
