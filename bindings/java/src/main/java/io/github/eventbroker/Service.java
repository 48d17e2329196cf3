package io.github.eventbroker;

import io.github.eventbroker.Consumer.Outcome;
import io.github.eventbroker.Consumer.Rebalance;
import io.github.eventbroker.Consumer.Settlement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/**
 * Platform threads that call a handler with the records of a topic, from {@link EventBroker#serve}. They share one
 * member of the group, and keep the JVM alive until you stop the service or close the broker. A service also ends, with
 * a warning, if its member is removed, its topic is deleted, or the heap is exhausted outside the handler.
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

    // A thread in stop, drain or close => the service for which it waits.
    private static final Map<Thread, Service> AWAITED = new ConcurrentHashMap<>();

    private final Member member;
    private final Handler handler;
    private final BiConsumer<HeldRecord, Throwable> onError; // null for a warning
    private final List<Worker> workers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>(); // of the workers and of the listeners
    private final Thread listening; // null without listeners
    private final AtomicInteger working; // workers that have not ended
    private final AtomicReference<Throwable> failure = new AtomicReference<>(); // the first since the last waitIdle

    Service(Member member, ServeOptions options, Handler handler) {
        this.member = member;
        this.handler = handler;
        onError = options.onError;
        while (workers.size() < options.workers) {
            workers.add(new Worker());
        }
        working = new AtomicInteger(workers.size());
        PartitionListener onAssigned = options.onAssigned;
        PartitionListener onRevoked = options.onRevoked;
        listening = onAssigned == null && onRevoked == null
                ? null
                : addThread(() -> reportRebalances(onAssigned, onRevoked));
    }

    Service start() {
        threads.forEach(Thread::start);
        return this;
    }

    /**
     * Takes no more records, waits until the running handlers have finished, and leaves the group. Records that wait
     * remain in the group; see {@link #drain}. After the timeout, the service leaves nevertheless and interrupts the
     * handlers. Other members then get their records, and no attempt counts. It also interrupts a running listener, and
     * does not wait for the last {@code onRevoked}.
     *
     * @return the records of the handlers that were too late
     */
    public List<HeldRecord> stop(Duration timeout) throws InterruptedException {
        return stop(Deadline.after(Check.millis("timeout", timeout)));
    }

    /**
     * Waits until the group has settled every record, and then stops. Use it at the end of a program, after the last
     * publish, because waiting records would be lost with the process. On a cluster they remain, so use {@link #stop}.
     *
     * @return whether all records were settled and all handlers finished in time; a warning counts unsettled records
     */
    public boolean drain(Duration timeout) throws InterruptedException {
        Deadline deadline = Deadline.after(Check.millis("timeout", timeout));
        boolean idle = true;
        try {
            Wait.inSlices(member.broker, mayWait() ? deadline : Deadline.after(0), this::waitInLibrary);
        } catch (BrokerException | IllegalArgumentException | IllegalStateException e) {
            Log.warn("a service stops before " + member + " is idle: " + e.getMessage(), null);
            idle = false;
        } finally {
            AWAITED.remove(Thread.currentThread());
        }
        return stop(deadline).isEmpty() && idle;
    }

    /**
     * Waits until the group has settled every record. Use it in tests, before you check the work of your handler.
     * If you expect the handler to fail, use {@link EventBroker#waitIdle} instead.
     *
     * @throws CompletionException as soon as a handler has thrown, with the first exception since the last call
     * @throws TimedOutException after the timeout; the message says how many records are left
     */
    public void waitIdle(Duration timeout) throws InterruptedException {
        Wait.inSlices(member.broker, Deadline.after(Check.millis("timeout", timeout)), slice -> {
            throwFailure();
            return waitInLibrary(slice);
        });
        throwFailure();
    }

    /**
     * Stops the service, and waits for its running handlers without limit. Unlike an executor, it leaves the records that
     * wait; see {@link #drain}. An interrupt has the same effect as the timeout of {@link #stop}, and remains set. Closing
     * twice is allowed.
     */
    @Override
    public void close() {
        try {
            awaitEnd(Deadline.after(Deadline.NO_LIMIT));
        } catch (InterruptedException _) {
            giveUp();
            Thread.currentThread().interrupt();
        } finally {
            AWAITED.remove(Thread.currentThread());
        }
    }

    private List<HeldRecord> stop(Deadline deadline) throws InterruptedException {
        try {
            if (!awaitEnd(deadline)) {
                return giveUp();
            }
            if (mayWait()) {
                member.flush(deadline);
            }
            return List.of();
        } finally {
            AWAITED.remove(Thread.currentThread());
        }
    }

    /** Stops taking records, and waits for the threads. Returns false if the deadline comes first. */
    private boolean awaitEnd(Deadline deadline) throws InterruptedException {
        member.stop();
        if (mayWait()) {
            for (Thread thread : threads) {
                if (!thread.join(Duration.ofMillis(deadline.millisLeft()))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Leaves the group while handlers are running, and returns their records. */
    private List<HeldRecord> giveUp() {
        if (listening != null) {
            listening.interrupt(); // before leave, which starts the last onRevoked
        }
        List<HeldRecord> late =
                workers.stream().map(Worker::takeAway).filter(Objects::nonNull).toList();
        member.leave(); // first, so that an interrupted handler counts no attempt
        workers.forEach(worker -> worker.thread.interrupt());
        return late;
    }

    /** Notes the caller in AWAITED, and returns false if it would wait for itself, also through other services. */
    private boolean mayWait() {
        AWAITED.put(Thread.currentThread(), this); // first, so that the last thread of a cycle sees the cycle
        return !needsCaller(new HashSet<>());
    }

    private boolean needsCaller(Set<Service> visited) {
        return visited.add(this)
                && threads.stream()
                        .anyMatch(thread -> thread == Thread.currentThread()
                                || AWAITED.get(thread) instanceof Service other && other.needsCaller(visited));
    }

    private long waitInLibrary(long timeout) {
        return member.broker.call(c -> c.eventWaitIdle(member.topic, member.group, timeout));
    }

    private void throwFailure() {
        Throwable first = failure.getAndSet(null);
        if (first != null) {
            throw new CompletionException("a worker of " + member + " has failed", first);
        }
    }

    private Thread addThread(Runnable task) {
        String name = "eventbroker-" + member.topic + "-" + member.group + "-" + threads.size();
        threads.add(Thread.ofPlatform().name(name).daemon(false).unstarted(task));
        return threads.getLast();
    }

    /** Counts a failed attempt, and logs what becomes of the record. */
    private void fail(HeldRecord record, Throwable error) {
        Settlement failed = record.failure();
        String fate = failed.outcome() == Outcome.REJECT
                ? " is a dead letter now"
                : " comes again after " + failed.rest().toMillis() + " ms";
        if (member.broker.isConnected()) { // an outage must not delay the warning
            logFailure(record.toString(), error);
            member.settle(failed);
        } else {
            logFailure(record + (member.settle(failed) == 1 ? fate : ""), error);
        }
    }

    private void logFailure(String record, Throwable error) {
        if (onError == null) {
            Log.warn("a handler of group " + member.group + " has failed: " + record, error);
        }
    }

    /** Calls the listeners until the service stops, and once more when it has left the group. */
    private void reportRebalances(PartitionListener onAssigned, PartitionListener onRevoked) {
        try {
            for (Rebalance change; (change = member.waiting.takeRebalance(Deadline.NO_LIMIT)) != null; ) {
                report(onRevoked, change.revoked());
                report(onAssigned, change.assigned());
            }
        } catch (IllegalArgumentException | IllegalStateException _) {
            // The service has stopped, or its member was removed.
        }
        member.awaitLeave();
        Thread.interrupted(); // an interrupt from giveUp was meant for an earlier listener
        report(onRevoked, member.waiting.revokeRest());
    }

    private void report(PartitionListener listener, List<Integer> partitions) {
        try {
            if (listener != null && !partitions.isEmpty()) {
                listener.accept(partitions);
            }
        } catch (Throwable e) {
            Log.warn("onAssigned or onRevoked of " + member + " has failed", e);
        }
    }

    private final class Worker {
        final Thread thread = addThread(this::work);
        private final AtomicReference<HeldRecord> handling = new AtomicReference<>(); // while the user's code runs
        private volatile boolean late; // whether giveUp has taken its record

        private void work() {
            Throwable error = null;
            try {
                handleRecords();
            } catch (RuntimeException | Error e) {
                error = e;
            }
            boolean last = working.decrementAndGet() == 0;
            while (true) {
                try {
                    end(error, last);
                    return;
                } catch (OutOfMemoryError _) { // the member must not keep its partitions
                    Wait.forMemory();
                }
            }
        }

        private void handleRecords() {
            Settlement done = null;
            for (HeldRecord record; (record = member.next(done, Deadline.NO_LIMIT)) != null; ) {
                Thread.interrupted(); // an interrupt that a handler has left would make the next attempt fail
                handling.set(record);
                Throwable error = handle(record);
                if (handling.getAndSet(null) == null) { // stop has reported the record as late, so it is not settled
                    return;
                }
                if (error == null) {
                    done = record.success();
                } else {
                    done = null;
                    fail(record, error);
                }
            }
        }

        private void end(Throwable error, boolean last) {
            member.stop(); // after an error, a record may be in flight, which only leaving gives back
            if (last) {
                member.leave();
            }
            if (error != null) {
                failure.compareAndSet(null, error);
                Log.warn("a service of " + member + " has ended", error);
            }
        }

        /** Calls the user's code, and returns the exception of the handler, or null. */
        private Throwable handle(HeldRecord record) {
            try {
                handler.handle(record);
                return null;
            } catch (Throwable error) {
                if (handling.get() != null) { // a handler that stop has interrupted has not failed
                    failure.compareAndSet(null, error);
                    callOnError(record, error);
                }
                return error;
            }
        }

        private void callOnError(HeldRecord record, Throwable error) {
            try {
                if (onError != null) {
                    onError.accept(record, error);
                }
            } catch (Throwable another) {
                Log.warn("onError of " + member + " has failed", another);
            }
        }

        /** After stop, takes the record from a running handler, or returns null when the worker has ended. */
        HeldRecord takeAway() {
            while (!late && thread.isAlive()) {
                HeldRecord record = handling.getAndSet(null);
                if (record != null) {
                    late = true;
                    return record;
                }
                LockSupport.parkNanos(1_000_000); // the worker settles its last record
            }
            return null;
        }
    }
}
