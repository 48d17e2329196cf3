package io.github.eventbroker;

import java.time.Duration;

/**
 * Options of {@link EventBroker#open}, for example {@code new FileOptions().create(false)}.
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
    private boolean syncSends = true;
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
     * Makes every call of this connection wait for the disk, also those that take or settle records. By default, the
     * records that were handled in the last second before a loss of power may come again.
     */
    public FileOptions sync(boolean sync) {
        this.sync = sync;
        return this;
    }

    /**
     * Makes sends and operators' changes wait for the disk, so that they survive a loss of power. The default is true.
     * If this and {@link #sync} are false, no call waits, and the disk gets the calls about a second later.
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
                sync ? 1 : syncSends ? Abi.SYNC_SENDS : Abi.OFF,
                timeout,
                c.log(null));
    }
}
