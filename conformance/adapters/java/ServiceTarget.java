package adapter;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.github.eventbroker.Batch;
import io.github.eventbroker.ConsumeOptions;
import io.github.eventbroker.EventBroker;
import io.github.eventbroker.HeldRecord;
import io.github.eventbroker.Records;
import io.github.eventbroker.ServeOptions;
import io.github.eventbroker.Service;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The operations of the system event for services and loops. Rules say what their handlers and listeners do. */
abstract class ServiceTarget extends GateTarget {
    /** What a rule throws. */
    private static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        Failure(String text) {
            super(text);
        }
    }

    /** The arguments of the handler or listener that follows a rule. For a batch, argument is the batch. */
    private record Scope(HeldRecord record, Object argument) {}

    private static final ThreadLocal<Scope> SCOPE = new ThreadLocal<>();
    private static final JsonElement DEFAULT_BATCHES = JsonParser.parseString("[64, 0]");
    private static final List<String> RESULTS =
            List.of("false full other error future false_future failed_future cancelled_future futures failed_futures"
                    .split(" "));

    final EventBroker broker;
    private final Thread.Builder threads;
    private final Map<String, Service> services = new ConcurrentHashMap<>();
    private final Map<String, Records> loops = new ConcurrentHashMap<>();
    private final Map<String, List<HeldRecord>> handled = new ConcurrentHashMap<>();
    private final Map<String, List<List<?>>> notes = new ConcurrentHashMap<>();
    private final List<Thread> started = new CopyOnWriteArrayList<>();

    ServiceTarget(EventBroker broker, boolean virtual) {
        super(broker);
        this.broker = broker;
        threads = virtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    }

    public void serve(String name, String topic, String group, List<JsonObject> rules) {
        var body = new Rules(rules);
        services.put(
                name,
                hasResults(rules)
                        ? broker.serve(topic, group, record -> answer(name, body, List.of(record), null))
                        : broker.serve(topic, group, record -> {
                            answer(name, body, List.of(record), null);
                        }));
    }

    public void serve(String name, String topic, String group, List<JsonObject> rules, JsonObject fields)
            throws Exception {
        var options = new ServeOptions();
        for (String field : fields.keySet()) {
            JsonElement value = fields.get(field);
            Service.PartitionListener listener =
                    partitions -> follow(value.getAsJsonObject(), new Scope(null, partitions), field);
            switch (field) {
                case "on_assigned" -> options.onAssigned(listener);
                case "on_revoked" -> options.onRevoked(listener);
                case "on_error" ->
                    options.onError((record, e) -> follow(value.getAsJsonObject(), new Scope(record, text(e)), field));
                case "batches" -> setBatches(options, value.getAsJsonArray());
                default -> Arguments.set(options, field, value);
            }
        }
        var body = new Rules(rules);
        Service service;
        if (fields.has("batches")) {
            Service.BatchHandlerWithResult handler = batch -> answer(name, body, batch, batch);
            boolean isShort = fields.size() == 1 && fields.get("batches").equals(DEFAULT_BATCHES);
            if (hasResults(rules)) {
                service = isShort
                        ? broker.serveBatches(topic, group, handler)
                        : broker.serveBatches(topic, group, options, handler);
            } else {
                Service.BatchHandler plain = handler::call;
                service = isShort
                        ? broker.serveBatches(topic, group, plain)
                        : broker.serveBatches(topic, group, options, plain);
            }
        } else {
            Service.HandlerWithResult handler = record -> answer(name, body, List.of(record), null);
            Service.Handler plain = handler::call;
            service = hasResults(rules)
                    ? broker.serve(topic, group, options, handler)
                    : broker.serve(topic, group, options, plain);
        }
        services.put(name, service);
    }

    private static void setBatches(ServeOptions options, JsonArray batches) {
        int size = batches.get(0).getAsInt();
        Duration wait = Duration.ofMillis(batches.get(1).getAsLong());
        if (!wait.isZero()) {
            options.batches(size, wait);
        } else if (!batches.equals(DEFAULT_BATCHES)) {
            options.batches(size);
        }
    }

    private static boolean hasResults(List<JsonObject> rules) {
        return rules.stream().anyMatch(rule -> RESULTS.contains(Rules.result(rule)));
    }

    /** Follows the rules for the records of a service's handler, and returns its result. The batch may be null. */
    private Object answer(String name, Rules rules, List<HeldRecord> records, Batch batch) throws InterruptedException {
        for (HeldRecord record : records) {
            list(handled, name).add(record);
            JsonObject rule = rules.choose(record.payload());
            String result = Rules.result(rule);
            String text = record.payload() + "#" + record.attempt();
            Runnable steps = () -> follow(rule, new Scope(record, batch), text);
            if (result.contains("future")) {
                return futures(result, steps, new Failure(text));
            }
            steps.run();
            if (RESULTS.contains(result)) {
                return Map.of("false", false, "full", -1L, "other", 0, "error", new Failure(text))
                        .get(result);
            }
            if (result.equals("throw_if_cancelled") && Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        return null;
    }

    /** Returns a future, or a list with it, that ends when another thread has made the steps. */
    private Object futures(String result, Runnable steps, Failure failure) {
        var future = new CompletableFuture<Object>();
        start(() -> {
            steps.run();
            switch (result) {
                case "failed_future" -> future.completeExceptionally(failure);
                case "cancelled_future" -> future.cancel(false);
                case "false_future" -> future.complete(false);
                default -> future.complete(null);
            }
        });
        return switch (result) {
            case "futures" -> List.of(CompletableFuture.completedFuture(null), future);
            case "failed_futures" -> List.of(CompletableFuture.failedFuture(failure), future);
            default -> future;
        };
    }

    public String consume(String name, String topic, String group, List<JsonObject> rules) throws Exception {
        return consume(name, topic, group, rules, new JsonObject());
    }

    public String consume(String name, String topic, String group, List<JsonObject> rules, JsonObject fields)
            throws Exception {
        var options = new ConsumeOptions();
        for (String field : fields.keySet()) {
            if (!field.equals("batches")) {
                Arguments.set(options, field, fields.get(field));
            }
        }
        var body = new Rules(rules);
        try (var records =
                fields.keySet().isEmpty() ? broker.consume(topic, group) : broker.consume(topic, group, options)) {
            loops.put(name, records);
            if (fields.get("batches") instanceof JsonArray batches) {
                int size = batches.get(0).getAsInt();
                Duration wait = Duration.ofMillis(batches.get(1).getAsLong());
                loop(
                        wait.isZero() ? records.batches(size) : records.batches(size, wait),
                        rules,
                        batch -> batch.stream()
                                .anyMatch(record -> Rules.ends(handle(name, body, record, batch), "break")));
            } else {
                loop(records, rules, record -> Rules.ends(handle(name, body, record, null), "break"));
            }
            return null;
        } catch (Failure e) {
            return e.getMessage();
        }
    }

    /** Runs a loop whose body returns true for break. */
    private static <T> void loop(Iterable<T> turns, List<JsonObject> rules, Predicate<T> body) {
        if (rules.stream().noneMatch(rule -> Rules.ends(rule, "break"))) { // forEach has no break
            turns.forEach(body::test);
            return;
        }
        for (T turn : turns) {
            if (body.test(turn)) {
                break;
            }
        }
    }

    public void stopLoop(String name) {
        find(loops, name).stop();
    }

    public List<List<?>> stop(String name, Duration limit) throws InterruptedException {
        Service service = find(services, name);
        if (limit == null) {
            service.stop();
            return List.of();
        }
        return service.stop(limit).stream()
                .<List<?>>map(record -> List.of(record.partition(), record.offset()))
                .toList();
    }

    public List<HeldRecord> lateRecords(String name, Duration limit) throws InterruptedException {
        return find(services, name).stop(limit);
    }

    public void drain(String name, Duration limit) throws InterruptedException {
        if (limit == null) {
            find(services, name).drain();
        } else {
            find(services, name).drain(limit);
        }
    }

    public String serviceIdle(String name, Duration limit) throws InterruptedException {
        try {
            find(services, name).waitIdle(limit == null ? Duration.ofDays(1) : limit); // the longest limit
            return null;
        } catch (CompletionException e) {
            if (e.getCause() instanceof Failure failure) {
                return failure.getMessage();
            }
            throw e;
        }
    }

    public void serviceWait(String name, Duration limit) throws InterruptedException {
        if (limit == null) {
            find(services, name).await();
        } else {
            find(services, name).await(limit);
        }
    }

    public void run(List<String> names) throws InterruptedException {
        EventBroker.run(names.stream().map(name -> find(services, name)).toArray(Service[]::new));
    }

    public boolean running(String name) {
        return find(services, name).isRunning();
    }

    public void closeService(String name) {
        find(services, name).close();
    }

    public Map<String, Object> progress(String topic, String name) {
        var group = broker.describe(topic).groups().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findAny()
                .orElseThrow();
        var partitions = group.partitions().stream()
                .map(p -> List.of(p.committed(), p.attempts(), p.deadLetters()))
                .toList();
        return Map.of("members", group.members().size(), "partitions", partitions);
    }

    public List<?> causes(String topic, String group) {
        String type = Pattern.quote(Failure.class.getName());
        String thrown = "(?s)^" + type + ": (.*); at ServiceTarget\\.java:\\d+ in follow$";
        return broker.failures(topic, group).stream()
                .map(f -> List.of(
                        f.record().partition(),
                        f.record().offset(),
                        f.reason().replaceFirst(thrown, "threw $1"),
                        f.member()))
                .toList();
    }

    public int redeliverAll(String topic, String group, String from) {
        return from.equals("failures")
                ? broker.redeliver(topic, group, broker.failures(topic, group))
                : broker.redeliver(topic, group, deliveriesOfDeadLetters(topic, group));
    }

    public int discardAll(String topic, String group, String from) {
        return from.equals("failures")
                ? broker.discard(topic, group, broker.failures(topic, group))
                : broker.discard(topic, group, deliveriesOfDeadLetters(topic, group));
    }

    private long[] deliveriesOfDeadLetters(String topic, String group) {
        return broker.failures(topic, group).stream()
                .mapToLong(failure -> failure.record().delivery())
                .toArray();
    }

    public List<?> handled(String name) {
        return list(handled, name).stream()
                .sorted(Comparator.comparing(HeldRecord::partition))
                .map(record -> List.of(record.partition(), record.offset(), record.payload(), record.attempt()))
                .toList();
    }

    public void until(JsonArray step, Boolean value) {
        Waits.require(step.toString(), () -> Calls.one(this, step).equals(Collections.singletonMap("ok", value)));
    }

    public void start(JsonArray step) {
        start(() -> Calls.one(this, step));
    }

    private void start(Runnable task) {
        synchronized (threads) {
            started.add(threads.start(task));
        }
    }

    public void note(String name, JsonArray step) {
        var note = List.of(step.get(0).getAsString(), Calls.one(this, step));
        list(notes, name).add(note);
    }

    public List<List<?>> notes(String name, int count) {
        return Waits.forSize(list(notes, name), count);
    }

    public boolean settle(String outcome, Duration backoff) {
        return settle(outcome, backoff, "");
    }

    public boolean settle(String outcome, Duration backoff, String reason) {
        HeldRecord record = SCOPE.get().record;
        return switch (outcome) {
            case "ack" -> record.ack();
            case "reject" -> record.rejectBecause(reason);
            case "release" -> backoff.isZero() ? record.release() : record.release(backoff);
            case "retry" -> record.retryBecause(backoff, reason);
            default -> throw new UnsupportedOperationException("unknown outcome: " + outcome);
        };
    }

    public boolean fail() {
        return fail("");
    }

    public boolean fail(String reason) {
        return record().retryBecause(reason);
    }

    public HeldRecord record() {
        return SCOPE.get().record;
    }

    public String header(String name) {
        return Objects.requireNonNullElse(record().attributes().header(name), "");
    }

    public List<String> batch() {
        return ((Batch) argument()).stream().map(HeldRecord::payload).toList();
    }

    public void settleBatch(String outcome) {
        settleBatch(outcome, "");
    }

    public void settleBatch(String outcome, String reason) {
        Batch batch = (Batch) argument();
        if (outcome.equals("ack")) {
            batch.ack();
        } else {
            batch.retryBecause(reason);
        }
    }

    public boolean revoked() {
        return SCOPE.get().record.revoked();
    }

    public boolean cancelled() {
        return Thread.currentThread().isInterrupted();
    }

    public Object argument() {
        return SCOPE.get().argument;
    }

    @Override
    void end() throws Exception {
        ended.complete(null);
        loops.values().forEach(Records::stop);
        for (Service service : services.values()) {
            service.stop(); // close would first handle the records that wait
        }
        for (Thread thread : started) {
            thread.join();
        }
        super.end();
    }

    /** Follows the rule for a record, and returns this rule. */
    private JsonObject handle(String name, Rules rules, HeldRecord record, Batch batch) {
        list(handled, name).add(record);
        JsonObject rule = rules.choose(record.payload());
        follow(rule, new Scope(record, batch), record.payload() + "#" + record.attempt());
        return rule;
    }

    private void follow(JsonObject rule, Scope scope, String failure) {
        Scope outer = SCOPE.get();
        SCOPE.set(scope);
        if (rule.has("do")) {
            Calls.inTurn(this, rule.get("do"));
        }
        SCOPE.set(outer);
        if (Rules.ends(rule, "throw")) {
            throw new Failure(failure);
        }
    }

    private static String text(Throwable error) {
        return error instanceof Failure ? error.getMessage() : "unexpected " + error;
    }

    /** Waits for the name, because a handler may run before serve has returned. */
    private static <T> T find(Map<String, T> named, String name) {
        Waits.require(name, () -> named.containsKey(name));
        return named.get(name);
    }

    private static <T> List<T> list(Map<String, List<T>> lists, String name) {
        return lists.computeIfAbsent(name, _ -> new CopyOnWriteArrayList<>());
    }
}
