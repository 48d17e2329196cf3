package io.github.eventbroker;

/** The wait in the method close of a service or a broker, during which the services finish their work (SV-41). */
final class Closing {
    // The seconds that a closing may delay the end of the JVM. Without a limit, a hook that closes would wait for ever
    // for a handler that hangs or has called System.exit, and no further signal would end the JVM. Tests lower it.
    static volatile int shutdownLimit = 10;

    private Closing() {}

    /** Ends the waits of one closing when they have delayed the end of the JVM for too long. */
    static final class ShutdownLimit {
        private Deadline end; // null until a wait has noticed the shutdown
        private boolean isOver;

        boolean isOver() {
            if (end == null && Log.isShuttingDown()) {
                end = Deadline.after(1000L * shutdownLimit);
            }
            if (!isOver && end != null && end.isOver()) {
                isOver = true;
                Log.warn("close has stopped waiting for handlers, because the JVM is shutting down", null);
            }
            return isOver;
        }
    }

    /** Waits for one service. Returns false if an interrupt, which remains set, or a shutdown has ended the wait. */
    static boolean awaitService(Handle service) {
        Caller caller = Caller.current();
        return await(service, c -> {
            c.eventServiceWaiter(
                    caller.thread(),
                    Abi.EVENT_UNTIL_CLOSED,
                    Deadline.NO_LIMIT,
                    caller.service(),
                    caller.delivery(),
                    c.output());
            return c.read().int64();
        });
    }

    /** Does the same as awaitService for all services of a broker. */
    static boolean awaitBroker(Handle broker) {
        Caller caller = Caller.current();
        return await(broker, c -> {
            long begun = c.eventCloseWaiter(caller.thread(), caller.service(), caller.delivery(), c.output());
            return begun == 0 ? 0 : c.read().int64();
        });
    }

    /** begin returns the handle of a waiter, or 0 if there is no service. */
    private static boolean await(Handle owner, Call.Body<Long> begin) {
        long waiter;
        try {
            // The library also waits for what the beginning thread sends, and a carrier runs other virtual threads.
            waiter = Wait.offCarrier(() -> owner.call(begin));
        } catch (IllegalStateException _) {
            return true; // closing twice is allowed
        }
        try {
            return waiter == 0 || awaitResult(waiter);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            Call.run(waiter, Call::eventWaiterClose);
        }
    }

    private static boolean awaitResult(long waiter) throws InterruptedException {
        var limit = new ShutdownLimit();
        while (Call.run(waiter, c -> c.eventWaiterWait(0, c.log(null))) == Abi.EVENT_AGAIN) {
            if (limit.isOver()) {
                return false;
            }
            Poller.await(waiter, Deadline.after(1000));
        }
        return true;
    }
}
