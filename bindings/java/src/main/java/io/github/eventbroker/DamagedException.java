package io.github.eventbroker;

/**
 * The file is damaged or does not belong to a broker. It has not changed. On a cluster: the log was replaced or has
 * lost its end. The connection has ended for good.
 */
public final class DamagedException extends StorageException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public DamagedException(String message) {
        super(message);
    }
}
