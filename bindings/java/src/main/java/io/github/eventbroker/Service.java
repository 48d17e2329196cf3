package io.github.eventbroker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;

/**
 * Platform threads that call a handler with the records of a topic, from {@link EventBroker#serve}. They share one
 * member of the group, and keep the JVM alive until you stop the service or close the broker. A service also ends, and
 * logs why, if its member is removed, its topic is deleted, or the heap is exhausted outside the handler.
 *
 * <p>Handlers and listeners may stop their own service. Then {@link #stop}, {@link #drain} and {@link #close} do not
 * wait, and the service leaves the group when its handlers have finished. Likewise, handlers of two services that stop
 * each other's service do not wait for each other.
 */
public final class Service implements AutoCloseable {
    /** Your code for a record. */
    @FunctionalInterface
    public interface Handler {
        /** Handles a record. If it returns, the record is acknowledged. If it throws, the attempt has failed. */
        void handle(HeldRecord record) throws Exception;
    }

    /** Your code for a rebalance. The listeners of a service share a thread of their own. */
    @FunctionalInterface
    public interface PartitionListener {
        /** Gets the partitions that have moved, in ascending order. An exception is logged. */
        void accept(List<Integer> partitions) throws Exception;
    }

    /** The results of stop and of drain. */
    private record Waited(List<HeldRecord> late, boolean drained) {}

    // The worker of any service that runs on this thread. With it, the library knows whether a wait could end.
    private static final ThreadLocal<Worker> CALLER = new ThreadLocal<>();

    private final Member member;
    private final Handler handler;
    private final BiConsumer<HeldRecord, Throwable> onError; // null for a warning
    private final PartitionListener onAssigned; // may be null
    private final PartitionListener onRevoked; // may be null
    private final List<Worker> workers = new ArrayList<>(); // the last one calls the listeners, if there are any
    private volatile Throwable crash; // for EB_EVENT_CRASHED
    private volatile Throwable failure; // for EB_EVENT_FAILED

    Service(Handle broker, String topic, String group, ServeOptions options, Handler handler) {
        this.handler = handler;
        onError = options.onError;
        onAssigned = options.onAssigned;
        onRevoked = options.onRevoked;
        boolean listens = onAssigned != null || onRevoked != null;
        long flags = (listens ? Abi.EVENT_CALLBACKS : 0) | (onError != null ? Abi.EVENT_ON_ERROR : 0);
        member = new Member(broker, topic, group, options, flags);
        try {
            while (workers.size() < options.workers + (listens ? 1 : 0)) {
                workers.add(new Worker(workers.size() == options.workers));
            }
            workers.forEach(worker -> worker.thread.start());
        } catch (OutOfMemoryError e) { // also if the system has no thread left
            member.close();
            throw e;
        }
    }

    /** Returns whether the service takes records: until it is stopped or fails, or its broker is closed. */
    public boolean isRunning() {
        return member.call(Call::eventServiceRunning) == 1;
    }

    /** Does the same as {@link #stop(Duration)}, but waits for handlers and listeners without limit. */
    public void stop() throws InterruptedException {
        waitUntil(Abi.EVENT_UNTIL_STOPPED, Deadline.NO_LIMIT);
    }

    /**
     * Takes no more records, waits until the running handlers have finished, and leaves the group. Records that wait
     * remain in the group; see {@link #drain}. After the timeout, the service leaves nevertheless and interrupts the
     * handlers. Other members then get their records, and no attempt counts. It also interrupts a running listener, and
     * does not wait for the last {@code onRevoked}.
     *
     * @return the records of the handlers that were too late, sorted by partition
     */
    public List<HeldRecord> stop(Duration timeout) throws InterruptedException {
        return waitUntil(Abi.EVENT_UNTIL_STOPPED, Check.millis("timeout", timeout)).late;
    }

    /** Does the same as {@link #drain(Duration)}, but without limit. */
    public boolean drain() throws InterruptedException {
        return waitUntil(Abi.EVENT_UNTIL_DRAINED, Deadline.NO_LIMIT).drained;
    }

    /**
     * Waits until the group has settled every record, and then stops. Use it at the end of a program, after the last
     * publish, because waiting records would be lost with the process. On a cluster they remain, so use {@link #stop}.
     * It also ends if the service has stopped, or if full dead letters block all remaining records.
     *
     * @return whether all records were settled and all handlers finished in time; a warning counts unsettled records
     */
    public boolean drain(Duration timeout) throws InterruptedException {
        return waitUntil(Abi.EVENT_UNTIL_DRAINED, Check.millis("timeout", timeout)).drained;
    }

    /**
     * Waits until the group has settled every record. Use it in tests, before you check the work of your handler.
     * If you expect the handler to fail, use {@link EventBroker#waitIdle} instead.
     *
     * @throws CompletionException as soon as a handler or listener has thrown, with the first exception since the last call
     * @throws TimedOutException after the timeout; the message says how many records are left
     * @throws IllegalArgumentException if the member was removed, or its group or topic deleted
     */
    public void waitIdle(Duration timeout) throws InterruptedException {
        waitUntil(Abi.EVENT_UNTIL_IDLE, Check.millis("timeout", timeout));
    }

    /** Does the same as {@link #await(Duration)}, but without limit. */
    public void await() throws InterruptedException {
        waitUntil(Abi.EVENT_UNTIL_ENDED, Deadline.NO_LIMIT);
    }

    /**
     * Waits until the service has ended, and its handlers and listeners have finished. It does not stop the service.
     *
     * @throws IllegalArgumentException if the member was removed, or its group or topic deleted
     * @throws CompletionException if a worker could not go on, for example without heap
     * @throws TimedOutException after the timeout
     */
    public void await(Duration timeout) throws InterruptedException {
        waitUntil(Abi.EVENT_UNTIL_ENDED, Check.millis("timeout", timeout));
    }

    /**
     * Stops the service, and waits for its running handlers without limit. Unlike an executor, it leaves the records that
     * wait; see {@link #drain}. An interrupt has the same effect as the timeout of {@link #stop(Duration)}, and remains
     * set. Closing twice is allowed.
     */
    @Override
    public void close() {
        for (long timeout = Deadline.NO_LIMIT; ; timeout = 0) {
            try {
                waitUntil(Abi.EVENT_UNTIL_STOPPED, timeout);
                return;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for an eb_event_until. With the timeout 0, it ignores interrupts. */
    private Waited waitUntil(long until, long timeout) throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        Worker caller = CALLER.get();
        long service = caller == null ? 0 : caller.member.handle.number;
        long delivery = caller == null ? 0 : caller.delivery;
        Handle waiter = member.handle.derive(
                c -> c.eventServiceWaiter(until, timeout, service, delivery, c.output()), Call::eventWaiterClose);
        try {
            long slice = timeout == 0 ? Deadline.NO_LIMIT : 0;
            long flags;
            while ((flags = waiter.call(c -> c.eventWaiterWait(slice, c.log(null)))) == Abi.EVENT_AGAIN) {
                Poller.await(waiter.number, Deadline.after(Deadline.NO_LIMIT));
            }
            if ((flags & (Abi.EVENT_FAILED | Abi.EVENT_CRASHED)) != 0) {
                String message = "a worker of group " + member.group + " of " + member.topic + " has failed";
                throw new CompletionException(message, (flags & Abi.EVENT_FAILED) != 0 ? failure : crash);
            }
            if ((flags & Abi.EVENT_GAVE_UP) != 0) {
                workers.forEach(worker -> worker.interrupt(deadline));
            }
            List<ConsumerRecord> late = waiter.call(c -> ConsumerRecord.read(member.topic, c.eventWaiterLate(), c));
            return new Waited(
                    late.stream().map(this::held).toList(), late.isEmpty() && (flags & Abi.EVENT_NOT_IDLE) == 0);
        } finally {
            waiter.close();
        }
    }

    /** Returns the object that the handler of a late record has got. */
    private HeldRecord held(ConsumerRecord late) {
        return workers.stream()
                .map(worker -> worker.record)
                .filter(held -> held != null && held.record.delivery() == late.delivery())
                .findAny()
                .orElse(new HeldRecord(member, late));
    }

    /** A thread that calls the handler, or the listeners. */
    private final class Worker extends Member.Cursor {
        final Thread thread;
        private final boolean listens;
        private boolean late; // whether stop has given up; guarded by this
        private long began; // System.nanoTime at the start of the last listener; guarded by this

        Worker(boolean listens) {
            super(Service.this.member);
            this.listens = listens;
            String name = "eventbroker-" + member.topic + "-" + member.group + "-" + workers.size();
            thread = Thread.ofPlatform().name(name).daemon(false).unstarted(this::work);
        }

        private void work() {
            try {
                CALLER.set(this);
                while ((listens ? callListener() : callHandler()) != Abi.EVENT_END) {}
            } catch (RuntimeException | Error error) {
                crash = crash == null ? error : crash;
                delivery = listens ? -1 : delivery;
                while (true) {
                    try {
                        fail(Abi.EVENT_IN_WORKER, error);
                        return;
                    } catch (OutOfMemoryError _) { // the member must not keep its partitions
                        Wait.forMemory();
                    }
                }
            }
        }

        /** Waits for a record, calls the handler, and returns an eb_event_step. */
        private long callHandler() {
            long step = advance(Deadline.NO_LIMIT, Deadline.NO_LIMIT);
            try {
                if (step == Abi.EVENT_RECORD) {
                    begin();
                    handler.handle(record);
                }
            } catch (Throwable error) {
                if (fail(Abi.EVENT_IN_HANDLER, error) != Abi.EVENT_IGNORED && onError != null) {
                    try {
                        onError.accept(record, error);
                    } catch (Throwable another) {
                        fail(Abi.EVENT_IN_ON_ERROR, another);
                    }
                }
            }
            return step;
        }

        /** Waits for a rebalance, calls its listener, and returns an eb_event_step. */
        private long callListener() {
            return member.call(c -> {
                long step = c.eventServiceNextCallback(Deadline.NO_LIMIT, c.output());
                var listener = step == Abi.EVENT_ASSIGNED ? onAssigned : step == Abi.EVENT_REVOKED ? onRevoked : null;
                try {
                    if (listener != null) {
                        begin();
                        listener.accept(Consumer.partitions(c.read().int64()));
                    }
                } catch (Throwable error) {
                    fail(Abi.EVENT_IN_CALLBACK, error);
                }
                return step;
            });
        }

        /** Reports a failure to the library, and returns an eb_event_failure. */
        private long fail(long source, Throwable error) {
            String text = Log.describe(error);
            long result = member.call(c -> c.eventServiceFail(source, delivery, text, c.log(error)));
            if (result == Abi.EVENT_COUNTED_FIRST) {
                failure = error;
            }
            return result;
        }

        /** Clears an interrupt that was meant for earlier code, because it would make this attempt fail. */
        private synchronized void begin() {
            began = listens ? System.nanoTime() : 0; // a record needs no clock
            if (listens || !late) {
                Thread.interrupted();
            }
        }

        /** Interrupts a late handler or listener. It spares the last onRevoked if that began after the deadline. */
        synchronized void interrupt(Deadline deadline) {
            late = true;
            if (!listens || began - deadline.nanoTime() < 0) {
                thread.interrupt();
            }
        }
    }
}
