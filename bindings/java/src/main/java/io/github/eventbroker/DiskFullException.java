package io.github.eventbroker;

/** The disk is full. The call has changed nothing, and may succeed later. */
public final class DiskFullException extends StorageException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public DiskFullException(String message) {
        super(message);
    }
}
