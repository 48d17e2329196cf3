package io.github.eventbroker;

import io.github.eventbroker.Consumer.Outcome;
import io.github.eventbroker.Consumer.Settlement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The new member of a group behind a loop or a service, with its rules for failed attempts. */
final class Member {
    static final int DEFAULT_ATTEMPTS = 3;
    static final long DEFAULT_BACKOFF = 100; // milliseconds
    private static final long LONGEST_BACKOFF = 10_000;

    final Handle broker;
    final String topic;
    final String group;
    final Consumer waiting; // waits for records and rebalances; stop closes it, which ends the waits
    private final Consumer ending; // settles the last records, and waits only briefly for a cluster
    private final Consumer settling; // does everything else
    private final int maxAttempts;
    private final long backoff;
    private final CompletableFuture<Void> left = new CompletableFuture<>();

    /** Joins the group. If the name is null, the member gets a random name. */
    Member(EventBroker broker, String topic, String group, String name, int maxAttempts, long backoff) {
        this.broker = broker.handle.root();
        this.topic = topic;
        this.group = group;
        this.maxAttempts = maxAttempts;
        this.backoff = backoff;
        try (Topic found = broker.topic(topic)) {
            settling = found.joinNew(group, name == null ? UUID.randomUUID().toString() : name);
        }
        waiting = settling.copy();
        ending = settling.copy();
        ending.handle.call(Call::eventConsumerHurry);
    }

    /**
     * Settles a delivery, unless done is null, and waits in the library for a record. Returns null after the timeout,
     * after stop, or if the broker is closed. Throws if the member was removed or its topic deleted. Without a timeout,
     * it waits for the end of an outage.
     */
    HeldRecord next(Settlement done, long timeout) {
        List<Settlement> settlements = done == null ? List.of() : List.of(done);
        while (true) {
            try {
                List<ConsumerRecord> records =
                        waiting.take(settlements, 1, timeout).records();
                if (!records.isEmpty()) {
                    return new HeldRecord(this, records.getFirst());
                }
                settlements = List.of();
                waiting.take(settlements, 0, 0); // asks whether the member still exists
                return null;
            } catch (IllegalStateException _) {
                stop();
                settlements.forEach(this::settleLast);
                return null;
            } catch (UnreachableException | TimedOutException | UnknownOutcomeException outage) {
                if (isStopped()) {
                    return null;
                }
                if (timeout != Deadline.NO_LIMIT) {
                    throw outage;
                }
                Log.warn(this + " waits for the cluster: " + outage.getMessage(), null);
                settlements = List.of(); // the library keeps them until the cluster is back
            }
        }
    }

    /** Settles a delivery, and returns the result as in {@link Consumer.Taken}. Returns 0 if the result is unknown. */
    int settle(Settlement done) {
        try {
            int result = settling.take(List.of(done), 0, 0).settled().getFirst();
            if (result < 0) {
                Log.warn(
                        this + " has no room for another dead letter of partition " + done.partition()
                                + ", so the record comes again; call discard or redeliver",
                        null);
            }
            return result;
        } catch (IllegalArgumentException | IllegalStateException _) { // the member has left, or its topic is deleted
            return 0;
        } catch (UnreachableException | TimedOutException | UnknownOutcomeException _) {
            return done.outcome() == Outcome.KEEP ? 1 : 0; // an outage does not revoke a record
        }
    }

    /** Settles the last delivery of a loop or a worker. */
    void settleLast(Settlement done) {
        isAnswered(() -> ending.take(List.of(done), 0, 0));
    }

    boolean isLast(int attempt) {
        return maxAttempts != 0 && attempt >= maxAttempts;
    }

    Duration restAfter(int attempt) {
        int doublings = Math.clamp(attempt - 1, 0, 14); // enough to get from 1 ms to the longest back-off
        return Duration.ofMillis(Math.min(backoff << doublings, Math.max(backoff, LONGEST_BACKOFF)));
    }

    /** Ends the waits for records and rebalances, and shortens the waits for a cluster. */
    void stop() {
        waiting.close();
        isAnswered(() -> settling.handle.call(Call::eventConsumerHurry));
    }

    boolean isStopped() {
        return waiting.handle.isClosed();
    }

    /** Leaves the group, which gives back all records in flight without counting an attempt. */
    void leave() {
        if (left.isDone()) { // until then, any thread may repeat the steps
            return;
        }
        stop();
        if (isAnswered(settling::leave)) { // otherwise flush needs the handle
            ending.close();
        }
        settling.close();
        left.complete(null);
    }

    void awaitLeave() {
        left.join();
    }

    /** Waits until a cluster has carried out all earlier calls, or until the deadline. */
    void flush(Deadline deadline) throws InterruptedException {
        while (!deadline.isOver() && !isAnswered(() -> ending.take(List.of(), 0, 0))) {
            Wait.checkInterrupt();
        }
    }

    /** Makes a call that is needless if the member or the broker is gone. Returns false in an outage. */
    private static boolean isAnswered(Runnable call) {
        try {
            call.run();
            return true;
        } catch (IllegalArgumentException | IllegalStateException _) {
            return true;
        } catch (UnreachableException | TimedOutException | UnknownOutcomeException _) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "group " + group + " of " + topic;
    }
}
