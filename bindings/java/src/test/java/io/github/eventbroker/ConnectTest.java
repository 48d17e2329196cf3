package io.github.eventbroker;

import static io.github.eventbroker.ApiTest.assertRefuses;
import static io.github.eventbroker.Threads.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What at and connect do without a server. */
class ConnectTest {
    @AutoClose
    final Socket held = new Socket(); // refuses connections, because it does not listen

    final String url;

    ConnectTest() throws IOException {
        held.bind(new InetSocketAddress("127.0.0.1", 0));
        url = "nats://127.0.0.1:" + held.getLocalPort();
    }

    /** The library validates the arguments before it connects. */
    @Test
    void theLibraryGetsTheArguments() {
        assertRefuses("name: .*", () -> MessageBroker.connect(url, "a b", 1));
        assertRefuses("name: .*", () -> MessageBroker.connectExisting(url, "a b"));

        assertRefuses(
                "capacity: -7 .*", () -> EventBroker.at(url + "/n", new ConnectOptions().capacityPerPartition(-7)));
        assertRefuses("max_attempts: -7 .*", () -> MessageBroker.connect(url, "n", -7));

        var options = new ConnectOptions().lease(Duration.ofMillis(7));
        assertRefuses("lease: .*", () -> EventBroker.at(url + "/n", options));
        assertRefuses("lease: .*", () -> MessageBroker.connect(url, "n", 1, options));
        assertRefuses("lease: .*", () -> MessageBroker.connectExisting(url, "n", options));
    }

    @Test
    void onlyAtTakesTheCapacityAsAnOption() {
        var options = new ConnectOptions().capacityPerPartition(5);
        assertRefuses("options: only EventBroker.at .*", () -> MessageBroker.connect(url, "n", 1, options));
    }

    @Test
    void onlyAtTakesTheOptionCreate() {
        var options = new ConnectOptions().create(false);
        assertRefuses("options: only EventBroker.at .*", () -> MessageBroker.connect(url, "n", 1, options));
        assertRefuses("create: .*", () -> EventBroker.at("memory:", options));
    }

    @Test
    void anErrorHasItsCause() {
        Throwable failure = start(true, () -> EventBroker.at(url + "/n")).failure();
        assertEquals(
                UnreachableException.Cause.NO_SERVER,
                assertInstanceOf(UnreachableException.class, failure).cause());
    }

    @Test
    void aQueryIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> MessageBroker.connectExisting(url + "?color=red", "n"));
    }
}
