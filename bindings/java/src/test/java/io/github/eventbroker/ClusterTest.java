package io.github.eventbroker;

import static io.github.eventbroker.Threads.HANG_LIMIT;
import static io.github.eventbroker.Threads.eventually;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.eventbroker.Consumer.Outcome;
import io.github.eventbroker.Consumer.Settlement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real server and a replica. The topic has the record a in its only partition. */
@EnabledIfEnvironmentVariable(named = "NATS_SERVER", matches = ".+")
class ClusterTest {
    final List<Process> processes = new ArrayList<>();
    final ConnectOptions options = new ConnectOptions().timeout(HANG_LIMIT).lease(HANG_LIMIT);
    String url;
    EventBroker broker;

    @BeforeEach
    void startCluster(@TempDir Path folder) throws Exception {
        startEmpty(folder, "-1");
        broker = connect(1, options);
        broker.create("t", 1);
        broker.send("t", "a");
    }

    EventBroker connect(int capacity, ConnectOptions others) {
        return EventBroker.at(url + "/n", others.capacityPerPartition(capacity));
    }

    void startEmpty(Path folder, String port) throws Exception {
        Path log = folder.resolve("log");
        String replica = System.getenv("EVENTBROKER_REPLICA");
        String printed = outputOf(replica, "--print-config");
        Path config = folder.resolve("nats.conf");
        Files.writeString(config, printed.replace("store_dir: data", "store_dir: '" + folder + "'"));
        run(log, System.getenv("NATS_SERVER"), "-c", config.toString(), "-p", port);
        var address = Pattern.compile("(127\\.0\\.0\\.1:\\d+)\n").matcher("");
        eventually(() -> address.reset(Files.readString(log)).find());
        url = "nats://" + address.group(1);
        outputOf(replica, "--server", url, "--name", "n", "--create");
        run(folder.resolve("replica"), replica, "--server", url, "--name", "n");
    }

    static String outputOf(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = process.inputReader().lines().collect(Collectors.joining("\n"));
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    @AfterEach
    void stopCluster() throws Exception {
        try {
            if (broker != null) {
                broker.close();
            }
        } finally {
            killAll();
        }
    }

    void killAll() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    void run(Path log, String... command) throws IOException {
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start());
    }

    void whileSilent(Executable action) throws Throwable {
        long server = processes.getFirst().pid();
        new ProcessBuilder(
                        "sh",
                        "-c",
                        "kill -STOP " + server + "; while grep -q '^State:.[^T]' /proc/" + server
                                + "/task/*/status; do :; done")
                .start()
                .waitFor();
        try {
            action.execute();
        } finally {
            new ProcessBuilder("sh", "-c", "kill -CONT " + server).start().waitFor();
        }
    }

    /** Repeats a call with a short timeout, because a busy machine looks like an outage. */
    static <T> T retrying(Supplier<T> call) throws InterruptedException {
        while (true) {
            try {
                return call.get();
            } catch (BrokerException _) {
                Wait.checkInterrupt();
            }
        }
    }

    @Test
    void aWarningIsLogged() {
        try (var warnings = new Warnings()) {
            EventBroker.at(url + "," + url + "/n", options).close();
            assertEquals(1, warnings.with("runs alone").size());
        }
    }

    @Test
    void connectionsShareTheBrokers() throws Exception {
        var sending = start(true, () -> broker.send("t", "b", new SendOptions(), HANG_LIMIT));
        try (var other = connect(1, options)) {
            Consumer consumer = other.topic("t").join("g", "m");
            assertEquals(List.of(0), consumer.nextRebalance(HANG_LIMIT).assigned());
            var done = new Settlement(
                    consumer.next(List.of(), 1, HANG_LIMIT).records().getFirst(), Outcome.ACK);
            assertEquals(
                    "b",
                    consumer.next(List.of(done), 1, HANG_LIMIT)
                            .records()
                            .getFirst()
                            .payload());
        }
        assertEquals(new Receipt(0, 1, false), sending.result());
        var binary = new ConnectOptions().timeout(HANG_LIMIT).limits(new BrokerOptions().binary(true));
        try (var first = MessageBroker.connect(url, "n", 3, binary);
                var second = MessageBroker.connectExisting(url, "n")) {
            first.createTopic("t");
            first.publish("t", Bytes.asString(new byte[] {-1}));
            assertArrayEquals(new byte[] {-1}, Bytes.of(second.poll("t", "g").payload()));
        }
        options.ca(Path.of("missing"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> connect(1, options))
                .getMessage()
                .contains(" ca: "));
    }

    @Test
    void aReplacedLogEndsServicesAndLoopsAndANewConnectionAdoptsItsOptions(@TempDir Path folder) throws Exception {
        Service service = broker.serve("t", "g", _ -> {});
        Records records = broker.consume("t", "h");
        var loop = start(true, () -> {
            records.forEach(_ -> {});
            return null;
        });
        broker.waitIdle("t", "h", HANG_LIMIT);
        Consumer consumer = broker.topic("t").join("i", "m");
        consumer.poll(1);
        var next = start(false, () -> consumer.next(List.of(), 1, HANG_LIMIT)).parked();
        killAll();
        startEmpty(folder, url.substring(url.lastIndexOf(':') + 1));
        assertThrows(DamagedException.class, service::await);
        assertInstanceOf(DamagedException.class, loop.failure());
        assertEquals(List.of(), next.result().records());
        assertThrows(DamagedException.class, () -> consumer.next(List.of(), 1, HANG_LIMIT));

        connect(1, options.limits(new BrokerOptions().maxPayload(5000))).close();
        try (var adopting = EventBroker.at(url + "/n", new ConnectOptions().create(false))) {
            String payload = "x".repeat(5000);
            adopting.create("t", 2);
            adopting.publishMany(
                    "t", List.of(new EventBroker.Message(0, payload), new EventBroker.Message(1, payload)));
            assertEquals(
                    List.of(payload, payload),
                    adopting.topic("t").join("g", "m").poll(2).stream()
                            .map(EventBroker.BrokerRecord::payload)
                            .toList());
        }
    }

    @Test
    void batchesHaveTheLimitOfTheConnection(@TempDir Path folder) throws Exception {
        stopCluster(); // its broker has the default limit
        startEmpty(folder, "-1");
        broker = connect(2, options.limits(new BrokerOptions().maxPayload(2000)));
        broker.create("t", 1);
        var message = new EventBroker.Message(0, "a".repeat(2000));
        assertArrayEquals(new long[] {0, 1}, broker.publishMany("t", List.of(message, message)));
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "whileSilent needs SIGSTOP and /proc")
    void aServiceOutlastsAnOutage() throws Throwable {
        try (var hasty = retrying(() -> connect(1, options.timeout(Duration.ofMillis(300))))) {
            var held = new LinkedBlockingQueue<HeldRecord>();
            var silent = new CountDownLatch(1);
            retrying(() -> hasty.serve("t", "g", record -> {
                held.add(record);
                silent.await();
            }));
            HeldRecord first = held.take();
            whileSilent(() -> {
                assertFalse(first.revoked());
                silent.countDown();
                for (int i = 0; i < 2; i++) { // meanwhile, the call of the worker times out, too
                    assertThrows(UnknownOutcomeException.class, () -> hasty.leave("t", "g", "nobody"));
                }
            });
            broker.send("t", "b", new SendOptions(), HANG_LIMIT);
            broker.waitIdle("t", "g", HANG_LIMIT);
            assertEquals(List.of("b"), held.stream().map(HeldRecord::payload).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "whileSilent needs SIGSTOP and /proc")
    void aSendWithAnIdWaitsForALateAnswer(boolean batch) throws Throwable {
        broker.create("u", 1);
        try (var hasty = retrying(() -> connect(1, options.timeout(Duration.ofMillis(500))))) {
            var records = List.of(new ProducerRecord("a").id("i"));
            var send = new FutureTask<>(() -> batch
                    ? hasty.sendMany("u", records, HANG_LIMIT).getFirst()
                    : hasty.send("u", "a", new SendOptions().id("i"), HANG_LIMIT));
            whileSilent(() -> {
                Thread.startVirtualThread(send);
                assertThrows(TimeoutException.class, () -> send.get(1500, TimeUnit.MILLISECONDS));
            });
            assertEquals(new Receipt(0, 0, false), send.get());
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "whileSilent needs SIGSTOP and /proc")
    void anIdleServiceAndLoopLogAnOutage() throws Throwable {
        try (var warnings = new Warnings();
                var _ = broker.serve("t", "service", _ -> {});
                var _ = broker.consume("t", "loop")) {
            whileSilent(() -> {
                warnings.await("waiting for the cluster: topic=t group=service");
                warnings.await("waiting for the cluster: topic=t group=loop");
            });
            warnings.await("the cluster is back: topic=t group=service");
            warnings.await("the cluster is back: topic=t group=loop");
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "whileSilent needs SIGSTOP and /proc")
    void anOutageHoldsUpNeitherCarriersNorStopping() throws Throwable {
        Service service = broker.serve("t", "g", _ -> {});
        service.waitIdle(HANG_LIMIT);
        Records records = broker.consume("t", "g");
        Records others = broker.consume("t", "g");
        whileSilent(() -> {
            start(true, broker::topics).parked();
            var loop = start(true, records.iterator()::hasNext).parked().interrupt();
            var other = start(false, others.iterator()::hasNext).looping().interrupt();
            service.close();
            assertFalse(loop.result());
            assertFalse(other.result());
        });
        eventually(() -> broker.describe("t").groups().getFirst().members().isEmpty());
    }
}
