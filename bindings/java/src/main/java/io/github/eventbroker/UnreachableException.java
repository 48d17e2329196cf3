package io.github.eventbroker;

/** No server or no replica of the cluster can be reached. Nothing has changed. */
public final class UnreachableException extends BrokerException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public UnreachableException(String message) {
        super(message);
    }
}
