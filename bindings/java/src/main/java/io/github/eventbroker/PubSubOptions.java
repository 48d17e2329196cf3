package io.github.eventbroker;

import java.nio.file.Path;
import java.time.Duration;

/** Options of a {@link PubSub}, for example {@code new PubSubOptions().dispatcher(PubSub.Dispatcher.LANES)}. */
public final class PubSubOptions {
    private static final long DEFAULT_BLOCK_TIMEOUT = 1000;

    PubSub.Dispatcher dispatcher = PubSub.Dispatcher.SYNCHRONOUS;
    long blockTimeout = DEFAULT_BLOCK_TIMEOUT;
    private BrokerOptions limits = new BrokerOptions();
    private int workers;
    long handlerTimeout;
    private int maxAttempts;
    private String path;
    private boolean sync;
    private boolean syncSends = true;

    /** Creates the default options. */
    public PubSubOptions() {}

    /** Decides which threads call the handlers. By default, the thread that calls {@link PubSub#drain} does. */
    public PubSubOptions dispatcher(PubSub.Dispatcher dispatcher) {
        this.dispatcher = Check.notNull("dispatcher", dispatcher);
        return this;
    }

    /** Sets the number of threads of a pool, up to 1,024. The default, 0, means 4. */
    public PubSubOptions workers(int workers) {
        this.workers = workers;
        return this;
    }

    /**
     * Sets how long a handler of a pool may take before the attempt has failed. The handler is not interrupted, but
     * another thread takes its place in the pool. The default, zero, means no limit.
     */
    public PubSubOptions handlerTimeout(Duration handlerTimeout) {
        this.handlerTimeout = Check.millis("handler_timeout", handlerTimeout);
        return this;
    }

    /** Sets how often a message is offered before it becomes a dead letter. The default is 3, and 0 means no limit. */
    public PubSubOptions maxAttempts(int maxAttempts) {
        this.maxAttempts = maxAttempts == 0 ? Abi.PUBSUB_NO_LIMIT : maxAttempts;
        return this;
    }

    /** Sets how long a publisher waits for {@link PubSub.Policy#BLOCK}. The default, zero, means a second. */
    public PubSubOptions blockTimeout(Duration blockTimeout) {
        long millis = Check.millis("block_timeout", blockTimeout);
        this.blockTimeout = millis == 0 ? DEFAULT_BLOCK_TIMEOUT : millis;
        return this;
    }

    /** Sets the limits for payloads. By default, a payload is text of up to 1 MiB. */
    public PubSubOptions limits(BrokerOptions limits) {
        if (Check.notNull("limits", limits).maxBytes != 0) {
            throw Check.invalid("max_bytes", "is only for the event broker and the message broker");
        }
        this.limits = limits.copy();
        return this;
    }

    /** Keeps topics, messages and offsets in a file, so that they survive a restart. A missing file is created. */
    public PubSubOptions path(Path path) {
        this.path = Check.path("path", path);
        return this;
    }

    /** Makes every change wait for the disk, also the confirmation of a handled message. It needs a {@link #path}. */
    public PubSubOptions sync(boolean sync) {
        this.sync = sync;
        return this;
    }

    /**
     * Makes {@link PubSub#publish} and the changes of topics and subscriptions wait for the disk, so that they survive
     * a loss of power. The default is true. If this and {@link #sync} are false, no call waits. It has no effect
     * without a {@link #path}.
     */
    public PubSubOptions syncSends(boolean syncSends) {
        this.syncSends = syncSends;
        return this;
    }

    /** Writes eb_pubsub_options. */
    long write(Call c) throws Throwable {
        return c.options(
                dispatcher.ordinal(),
                workers,
                handlerTimeout,
                maxAttempts,
                blockTimeout,
                limits.maxPayload,
                c.copy("path", path),
                c.copiedLength(),
                sync ? 1 : syncSends ? Abi.SYNC_SENDS : Abi.OFF,
                limits.binary);
    }
}
