package io.github.eventbroker;

/**
 * The cluster has not answered in time, or the file has stayed locked or failed to sync. The call takes effect before
 * all later calls of this connection, or never.
 */
public final class UnknownOutcomeException extends BrokerException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public UnknownOutcomeException(String message) {
        super(message);
    }
}
