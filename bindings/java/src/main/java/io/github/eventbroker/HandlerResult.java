package io.github.eventbroker;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Waits for the futures in a handler's result, and finds its first failure; see {@link Service.HandlerWithResult}. */
final class HandlerResult {
    // Types for work that has not run, or that only its own library can wait for. Names need no dependency.
    private static final Set<String> UNFINISHED_TYPES = Set.of(
            "java.lang.Runnable",
            "java.util.concurrent.Callable",
            "java.util.stream.BaseStream",
            "java.util.concurrent.Flow$Publisher",
            "org.reactivestreams.Publisher",
            "io.reactivex.rxjava3.core.CompletableSource",
            "io.reactivex.rxjava3.core.MaybeSource",
            "io.reactivex.rxjava3.core.ObservableSource",
            "io.reactivex.rxjava3.core.SingleSource",
            "io.smallrye.mutiny.Uni",
            "io.vertx.core.Future",
            "kotlin.sequences.Sequence",
            "kotlinx.coroutines.Job",
            "scala.concurrent.Future");

    private static final ClassValue<Boolean> IS_UNFINISHED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return UNFINISHED_TYPES.contains(type.getName())
                    || (type.getSuperclass() != null && get(type.getSuperclass()))
                    || Arrays.stream(type.getInterfaces()).anyMatch(this::get);
        }
    };

    private final Queue<Future<?>> futures = new ArrayDeque<>(1); // those that are not awaited yet
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>(1)); // a result may contain itself
    private Throwable failure;

    private HandlerResult() {}

    /** Waits for the result of a service's handler, and throws its failure. */
    static void awaitInService(Object result, List<HeldRecord> records) throws Exception {
        Throwable failure = await(result, records);
        if (failure != null) {
            throw failure instanceof Exception exception ? exception : unchecked(failure);
        }
    }

    /** Waits for the result of a loop's action, and throws its failure. An interrupt releases the records. */
    static void awaitInLoop(Object result, List<HeldRecord> records) {
        try {
            Throwable failure = await(result, records);
            if (failure != null) {
                throw unchecked(failure);
            }
        } catch (InterruptedException _) {
            records.forEach(HeldRecord::release);
            Thread.currentThread().interrupt(); // ends the loop
        }
    }

    /** Returns the failure, or null if there is none or the handler no longer holds any of the records. */
    private static Throwable await(Object result, List<HeldRecord> records) throws InterruptedException {
        if (result == null) {
            return null;
        }
        var parts = new HandlerResult();
        parts.add(result);
        parts.awaitFutures();
        return parts.failure != null && records.stream().anyMatch(HeldRecord::awaitsResult) ? parts.failure : null;
    }

    private static RuntimeException unchecked(Throwable failure) {
        return switch (failure) {
            case RuntimeException e -> e;
            case Error e -> throw e;
            default -> new CompletionException(failure);
        };
    }

    /** Queues the futures in a part of the result, and notes its failure. */
    private void add(Object part) {
        try {
            switch (part) {
                case null -> {}
                case Boolean b when !b -> failBy("false", "if that is no failure, return nothing");
                case Long n when n == -1 -> failByMinusOne();
                case Integer n when n == -1 -> failByMinusOne();
                case Boolean _, Number _, String _ -> {}
                case Throwable thrown -> fail(thrown);
                case Class<?> type
                when Throwable.class.isAssignableFrom(type) -> failBy(type.toString(), "throw an exception instead");
                case Object _ when !seen.add(part) -> {}
                // Before Future, because a minimal stage is a Future whose get throws.
                case CompletionStage<?> stage -> futures.add(stage.toCompletableFuture());
                case Future<?> future -> futures.add(future);
                case Optional<?> optional -> add(optional.orElse(null));
                case Collection<?> items -> add(items.toArray()); // a synchronized list locks only for the copy
                case Map<?, ?> map -> addFutures(map.values().toArray());
                case Object[] items -> Arrays.asList(items).forEach(this::add);
                case long[] offsets -> Arrays.stream(offsets).forEach(this::add); // from publishMany
                case Object _
                when IS_UNFINISHED.get(part.getClass()) ->
                    failBy(
                            "a " + part.getClass().getName() + ", whose work may not have run",
                            "finish the work in the handler, or return a CompletionStage");
                default -> {}
            }
        } catch (RuntimeException e) { // from the user's collection or stage; the other futures still count
            fail(e);
        }
    }

    /** Skips the other values, because a map is usually data, such as a row of a table. */
    private void addFutures(Object[] values) {
        for (Object value : values) {
            if (value instanceof Future || value instanceof CompletionStage) {
                add(value);
            }
        }
    }

    /** Waits for all futures, also after a failure. Otherwise their work would run beside the next attempt. */
    private void awaitFutures() throws InterruptedException {
        for (Future<?> future; (future = futures.poll()) != null; ) {
            try {
                add(future.get());
            } catch (ExecutionException e) {
                fail(e.getCause() == null ? e : e.getCause());
            } catch (CancellationException e) {
                fail(new CancellationException("the handler returned a future that was cancelled").initCause(e));
            } catch (RuntimeException e) {
                fail(e);
            } catch (InterruptedException e) {
                cancel(future);
                futures.forEach(HandlerResult::cancel);
                throw e;
            }
        }
    }

    private static void cancel(Future<?> future) {
        try {
            future.cancel(true);
        } catch (RuntimeException _) {
            // Some futures cannot be cancelled. The caller must still get the interrupt.
        }
    }

    private void failByMinusOne() {
        failBy("-1, as publish does for a full partition", "use send, or return nothing if that is no failure");
    }

    private void failBy(String result, String hint) {
        if (failure == null) {
            failure = new RuntimeException("the handler returned " + result + "; " + hint);
        }
    }

    private void fail(Throwable thrown) {
        if (failure == null) {
            failure = thrown;
        }
    }
}
