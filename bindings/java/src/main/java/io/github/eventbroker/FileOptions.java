package io.github.eventbroker;

import java.time.Duration;

/**
 * Options of {@link EventBroker#open}, for example {@code new FileOptions().sync(true)}.
 *
 * <p>The file keeps the capacity and the limits, from {@link #maxPayload} through {@link #maxBytes}. Those that you do
 * not set are taken from the file, or get their default if the file is new. Those that you set must match.
 */
public final class FileOptions {
    private int capacityPerPartition;
    private int maxPayload;
    private int binary;
    private int kafkaLimits;
    private long maxBytes;
    private boolean create = true;
    private boolean sync;
    private boolean syncSends;
    private long timeout;

    /** Creates the default options. */
    public FileOptions() {}

    /** Sets how many records a partition can hold. The default is 1,000,000, or 1,000 without {@link #kafkaLimits}. */
    public FileOptions capacityPerPartition(int capacityPerPartition) {
        this.capacityPerPartition = Check.notZero("capacity_per_partition", capacityPerPartition);
        return this;
    }

    /** Sets {@link BrokerOptions#maxPayload}; 0 means not set. The default is 1,048,576. */
    public FileOptions maxPayload(int maxPayload) {
        this.maxPayload = maxPayload;
        return this;
    }

    /** Sets {@link BrokerOptions#binary}. The default is false. */
    public FileOptions binary(boolean binary) {
        this.binary = binary ? Abi.ON : Abi.OFF;
        return this;
    }

    /** Sets {@link BrokerOptions#kafkaLimits}. The default is true. */
    public FileOptions kafkaLimits(boolean kafkaLimits) {
        this.kafkaLimits = kafkaLimits ? Abi.ON : Abi.OFF;
        return this;
    }

    /** Sets {@link BrokerOptions#maxBytes}; 0 means not set. The default is no limit. */
    public FileOptions maxBytes(long maxBytes) {
        this.maxBytes = maxBytes;
        return this;
    }

    /** With false, a missing or empty file is an invalid argument. By default, the broker is created. */
    public FileOptions create(boolean create) {
        this.create = create;
        return this;
    }

    /**
     * Makes the calls of this connection wait for the disk, so that they survive a loss of power. By default, the disk
     * gets them about a second later.
     */
    public FileOptions sync(boolean sync) {
        this.sync = sync;
        return this;
    }

    /**
     * Works like {@link #sync}, but calls that only take or settle records do not wait. A loss of power then loses no
     * record whose send has returned, but handled records may come again. {@code sync(true)} includes this.
     */
    public FileOptions syncSends(boolean syncSends) {
        this.syncSends = syncSends;
        return this;
    }

    /** Sets how long a call waits for the lock of the file. The default is 30 seconds. */
    public FileOptions timeout(Duration timeout) {
        this.timeout = Check.positiveMillis("timeout", timeout, "1 ms through 24 hours");
        return this;
    }

    /** Writes eb_file_options. */
    long write(Call c) throws Throwable {
        return c.options(
                capacityPerPartition,
                maxPayload,
                binary,
                kafkaLimits,
                maxBytes,
                create ? 0 : 1,
                sync ? 1 : syncSends ? Abi.SYNC_SENDS : 0,
                timeout,
                c.log(null));
    }
}
