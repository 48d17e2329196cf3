package io.github.eventbroker;

/** The time is over, and nothing has changed. The message says what the call was waiting for. */
public final class TimedOutException extends BrokerException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public TimedOutException(String message) {
        super(message);
    }
}
