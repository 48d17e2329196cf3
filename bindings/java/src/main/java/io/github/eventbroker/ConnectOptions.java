package io.github.eventbroker;

import java.nio.file.Path;
import java.time.Duration;

/** Options of {@link EventBroker#connect} and {@link MessageBroker#connect}. */
public final class ConnectOptions {
    BrokerOptions limits = new BrokerOptions();
    private long timeout;
    private long lease;
    private String credentials;
    private String ca;
    private String certificate;
    private String key;

    /** Creates the default options. */
    public ConnectOptions() {}

    /** Sets the limits of the broker. All clients must give the same limits, except with {@code connectExisting}. */
    public ConnectOptions limits(BrokerOptions limits) {
        this.limits = Check.notNull("limits", limits).copy();
        return this;
    }

    /** Sets how long a call waits for the cluster. The default is 30 seconds. */
    public ConnectOptions timeout(Duration timeout) {
        this.timeout = Check.positiveMillis("timeout", timeout);
        return this;
    }

    /**
     * Sets how long members stay after their process has died, from 2 seconds to an hour. The default is 10 seconds.
     */
    public ConnectOptions lease(Duration lease) {
        this.lease = Check.positiveMillis("lease", lease);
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

    /** Writes eb_connect_options. */
    long write(Call c) throws Throwable {
        return c.options(
                limits.maxPayload,
                limits.binary,
                limits.kafkaLimits,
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
                limits.maxBytes,
                c.log(null));
    }
}
