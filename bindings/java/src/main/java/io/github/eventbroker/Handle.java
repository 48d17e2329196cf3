package io.github.eventbroker;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;

/** A handle of the library. The garbage collector closes it if its owner has forgotten to. */
final class Handle {
    private static final Cleaner CLEANER = Cleaner.create();

    final long number;
    private final Handle broker; // null for a broker or service; keeps the broker open while this handle is in use
    private final Call.Body<?> close;
    private final Cleaner.Cleanable cleanable;
    private volatile boolean closed;

    Handle(long number, Handle broker, Call.Body<?> close) {
        this.number = number;
        this.broker = broker;
        this.close = close;
        Log.countHandles(1); // also loads Log and Wait, while the heap has room
        cleanable = CLEANER.register(this, () -> {
            try {
                Call.run(number, close);
            } catch (StorageException e) { // the garbage collector has no caller to throw it to
                Log.error(e.getMessage());
            }
            Log.countHandles(-1);
        });
    }

    /** Opens a broker with a call that writes its handle to the output. */
    static Handle open(Call.Body<?> open, Call.Body<?> close) {
        return new Handle(Call.run(0, numberFrom(open)), null, close);
    }

    /** Does the same as open for a broker that logs. Opening and closing return when their entries are logged. */
    static Handle openWithLog(Call.Body<?> open, Call.Body<?> close) {
        var user = new Object();
        LogThread.addUser(user);
        try {
            Handle handle = open(open, c -> {
                try {
                    return close.apply(c);
                } finally {
                    LogThread.removeUser(user);
                }
            });
            LogThread.flush();
            return handle;
        } catch (RuntimeException | Error e) {
            LogThread.removeUser(user);
            throw e;
        }
    }

    /** Returns a handle for a broker that other code closes. */
    static Handle borrow(long number) {
        var owner = new Handle(number, null, _ -> null); // stays open, so topics and consumers do, too
        return new Handle(number, owner, _ -> null);
    }

    /** Opens a topic or a consumer with a call on this handle. */
    Handle derive(Call.Body<?> open, Call.Body<?> close) {
        return new Handle(call(numberFrom(open)), root(), close);
    }

    /** Returns the handle of the broker. For a borrowed broker, it stays open when this handle is closed. */
    Handle root() {
        return broker == null ? this : broker;
    }

    /** Returns a body that makes the call, and returns the handle that the call has written to the output. */
    static Call.Body<Long> numberFrom(Call.Body<?> open) {
        return c -> {
            open.apply(c);
            return c.read().int64();
        };
    }

    <T> T call(Call.Body<T> body) {
        checkOpen();
        try {
            return Call.run(number, body);
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    /** Throws after close. Call it before you check arguments, because that error comes first. */
    void checkOpen() {
        if (isClosed()) {
            throw new IllegalStateException(
                    broker == null || broker.closed ? "the broker is closed" : "this object is closed");
        }
    }

    /** Returns whether this handle itself was closed. */
    boolean wasClosed() {
        return closed;
    }

    /** Returns whether this handle or its broker is closed. */
    boolean isClosed() {
        return closed || broker != null && broker.closed;
    }

    boolean isConnected() {
        return Call.isConnected(number);
    }

    void close() {
        closed = true;
        try {
            Call.run(number, close); // the cleaner tries only once, even if the stack overflows
        } catch (StorageException e) { // the handle is closed nevertheless
            cleanable.clean();
            throw e;
        }
        cleanable.clean();
    }
}
