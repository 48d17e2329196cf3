package io.github.eventbroker;

import java.util.function.Predicate;

/** Options of {@link PubSub#subscribe}, for example {@code new SubscribeOptions().group("billing")}. */
public final class SubscribeOptions {
    Predicate<PubSub.Message> filter;
    private String group;
    private PubSub.Policy policy = PubSub.Policy.KEEP;

    /** Creates the default options. */
    public SubscribeOptions() {}

    /**
     * Adds the subscription to a group. Each message goes to one member, in turn. A group keeps its offset without
     * members.
     */
    public SubscribeOptions group(String group) {
        this.group = Check.notNull("group", group);
        return this;
    }

    /** Skips the messages for which the filter returns false. A member of a group cannot have a filter. */
    public SubscribeOptions filter(Predicate<PubSub.Message> filter) {
        this.filter = Check.notNull("filter", filter);
        return this;
    }

    /** Sets the policy, by default {@link PubSub.Policy#KEEP}. All members of a group must have the same policy. */
    public SubscribeOptions policy(PubSub.Policy policy) {
        this.policy = Check.notNull("policy", policy);
        return this;
    }

    /** Writes eb_pubsub_subscription. */
    long write(Call c) throws Throwable {
        return c.options(c.copy("group", group), c.copiedLength(), policy.ordinal(), filter == null ? 0 : 1);
    }
}
