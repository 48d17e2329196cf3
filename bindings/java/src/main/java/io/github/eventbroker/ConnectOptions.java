package io.github.eventbroker;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Options of {@link EventBroker#at} and {@link MessageBroker#connect}, for example {@code new
 * ConnectOptions().timeout(Duration.ofSeconds(5))}. Options for a file or for a cluster have no effect elsewhere, so
 * the same options suit every address.
 */
public final class ConnectOptions {
    private BrokerOptions limits = new BrokerOptions();
    private int capacityPerPartition;
    private boolean create = true;
    private boolean sync;
    private boolean syncSends = true;
    private long timeout;
    private long lease;
    private String credentials;
    private String ca;
    private String certificate;
    private String key;

    /** Creates the default options. */
    public ConnectOptions() {}

    /**
     * Sets how many records a partition can hold. The default is the capacity of the broker, or 1,000,000 for a new
     * broker. Only {@link EventBroker#at} takes this option.
     */
    public ConnectOptions capacityPerPartition(int capacityPerPartition) {
        this.capacityPerPartition = Check.notZero("capacity_per_partition", capacityPerPartition);
        return this;
    }

    /**
     * Sets the limits that the broker keeps.
     *
     * <p>With {@link EventBroker#at}, the limits that you set must match a broker that exists. A new broker has these
     * defaults: payloads of text with up to 1 MiB, and 256 MiB in all, but no such limit in a file. {@link
     * BrokerOptions#kafkaLimits} has no effect, because a new broker always has them.
     *
     * <p>With {@link MessageBroker#connect}, all clients must give the same limits, but a {@link
     * BrokerOptions#maxPayload} of 0 accepts the limit of a broker that exists.
     */
    public ConnectOptions limits(BrokerOptions limits) {
        this.limits = Check.notNull("limits", limits).copy();
        return this;
    }

    /**
     * With false, the broker must exist: a missing broker is an invalid argument, and so is an address of memory. The
     * default is true. Only {@link EventBroker#at} takes this option.
     */
    public ConnectOptions create(boolean create) {
        this.create = create;
        return this;
    }

    /**
     * Makes every call wait for the disk of a file, also those that take or settle records. By default, the records
     * that were handled in the last second before a loss of power may come again.
     */
    public ConnectOptions sync(boolean sync) {
        this.sync = sync;
        return this;
    }

    /**
     * Makes sends and operators' changes wait for the disk of a file, so that they survive a loss of power. The default
     * is true. If this and {@link #sync} are false, no call waits, and the disk gets the calls about a second later.
     */
    public ConnectOptions syncSends(boolean syncSends) {
        this.syncSends = syncSends;
        return this;
    }

    /** Sets how long a call waits for a cluster, or for the lock of a file. The default is 30 seconds. */
    public ConnectOptions timeout(Duration timeout) {
        this.timeout = Check.positiveMillis("timeout", timeout, "1 ms through 24 hours");
        return this;
    }

    /**
     * Sets how long a cluster keeps the members of a process that has died, from 2 seconds to an hour. The default is
     * 10 seconds.
     */
    public ConnectOptions lease(Duration lease) {
        this.lease = Check.positiveMillis("lease", lease, "2 seconds through 1 hour");
        return this;
    }

    /** Sets the NATS credentials file. */
    public ConnectOptions credentials(Path credentials) {
        this.credentials = Check.path("credentials", credentials);
        return this;
    }

    /** Sets the file with the certificates that TLS trusts. */
    public ConnectOptions ca(Path ca) {
        this.ca = Check.path("ca", ca);
        return this;
    }

    /** Sets the files with this client's TLS certificate and its private key. */
    public ConnectOptions certificate(Path certificate, Path key) {
        String checked = Check.path("certificate", certificate);
        this.key = Check.path("key", key);
        this.certificate = checked;
        return this;
    }

    /** Writes eb_at_options. */
    long writeForAt(Call c) throws Throwable {
        return c.options(
                capacityPerPartition,
                limits.maxPayload,
                limits.binaryIfSet,
                limits.maxBytes,
                sync ? 1 : syncSends ? Abi.SYNC_SENDS : Abi.OFF,
                timeout,
                lease,
                c.copy("credentials", credentials),
                c.copiedLength(),
                c.copy("ca", ca),
                c.copiedLength(),
                c.copy("certificate", certificate),
                c.copiedLength(),
                c.copy("key", key),
                c.copiedLength(),
                create ? 0 : 1);
    }

    /** Writes eb_connect_options. */
    long write(Call c) throws Throwable {
        if (capacityPerPartition != 0) {
            throw Check.invalid("options", "only EventBroker.at takes the option capacityPerPartition");
        }
        if (!create) {
            throw Check.invalid("options", "only EventBroker.at takes the option create; use connectExisting");
        }
        return c.options(
                limits.maxPayload,
                limits.binary,
                timeout,
                lease,
                c.copy("credentials", credentials),
                c.copiedLength(),
                c.copy("ca", ca),
                c.copiedLength(),
                c.copy("certificate", certificate),
                c.copiedLength(),
                c.copy("key", key),
                c.copiedLength(),
                limits.maxBytes);
    }
}
