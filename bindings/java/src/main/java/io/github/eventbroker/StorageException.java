package io.github.eventbroker;

/** A broker cannot use its file, or a cluster has lost its log. */
public class StorageException extends BrokerException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public StorageException(String message) {
        super(message);
    }
}
