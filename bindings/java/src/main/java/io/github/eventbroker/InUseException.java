package io.github.eventbroker;

/** Another broker uses the file, in this process or another, and cannot share it. */
public final class InUseException extends StorageException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public InUseException(String message) {
        super(message);
    }
}
