package io.github.eventbroker;

import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.util.function.Supplier;

/**
 * Lets an interrupt end a wait in the library. It is a channel, because Thread.interrupt closes the channel in which a
 * thread is blocked, and runs no other code of a program.
 */
final class Interruption extends AbstractInterruptibleChannel {
    private final Runnable cancel;

    /** The first interrupt runs cancel, mostly on the interrupting thread. It must not block. */
    Interruption(Runnable cancel) {
        this.cancel = cancel;
    }

    /** Makes the call on this thread. An interrupt remains set. */
    <T> T during(Supplier<T> call) {
        try {
            begin();
            return call.get();
        } finally {
            try {
                end(true);
            } catch (AsynchronousCloseException _) {
                // The result of the call says what the interrupt has done.
            }
        }
    }

    @Override
    protected void implCloseChannel() {
        cancel.run();
    }
}
