package io.github.eventbroker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The structs that reach the library, for the options whose effect no case can see. */
class OptionsTest {
    /** Checks the fields of a struct in the order of eventbroker.h. */
    private record Struct(FrameReader in) {
        Struct(long address) {
            this(new FrameReader(address).skip(8)); // the size
        }

        Struct skip(int fields) {
            in.skip(8 * fields);
            return this;
        }

        Struct has(String field, long value) {
            assertEquals(value, in.int64(), field);
            return this;
        }

        Struct has(String field, Path path) {
            return has(field, path.toAbsolutePath().toString());
        }

        Struct has(String field, String text) {
            long address = in.int64();
            assertEquals(text, new FrameReader(address).text(in.int64()), field);
            return this;
        }
    }

    @Test
    void at() {
        var options = new ConnectOptions()
                .syncSends(false)
                .timeout(Duration.ofSeconds(3))
                .lease(Duration.ofSeconds(4))
                .credentials(Path.of("/user.creds"))
                .ca(Path.of("/ca.pem"))
                .certificate(Path.of("/client.pem"), Path.of("/client.key"));
        for (boolean sync : new boolean[] {false, true}) {
            Call.run(
                    0,
                    c -> new Struct(options.sync(sync).writeForAt(c))
                            .skip(4)
                            .has("sync", sync ? 1 : Abi.OFF)
                            .has("timeout", 3000)
                            .has("lease", 4000)
                            .has("credentials", Path.of("/user.creds"))
                            .has("ca", Path.of("/ca.pem"))
                            .has("certificate", Path.of("/client.pem"))
                            .has("key", Path.of("/client.key")));
        }
    }

    /** The library takes 0 for its default. */
    @Test
    void atDefaults() {
        Call.run(
                0,
                c -> new Struct(new ConnectOptions().writeForAt(c))
                        .skip(4)
                        .has("sync", Abi.SYNC_SENDS)
                        .has("timeout", 0)
                        .has("lease", 0));
    }

    @Test
    void syncOff() {
        var pubSub = new PubSubOptions().syncSends(false);
        Call.run(0, c -> new Struct(pubSub.write(c)).skip(8).has("sync", Abi.OFF));
    }

    @Test
    void noPrefetchByDefault() {
        Call.run(0, c -> new Struct(new ServeOptions().write(c, 0)).skip(10).has("prefetch", 0));
    }

    @Test
    void connect() {
        var limits = new BrokerOptions().maxPayload(5000).maxBytes(1L << 40);
        var options = new ConnectOptions()
                .timeout(Duration.ofSeconds(3))
                .lease(Duration.ofSeconds(4))
                .credentials(Path.of("/user.creds"))
                .ca(Path.of("/ca.pem"))
                .certificate(Path.of("/client.pem"), Path.of("/client.key"));
        for (boolean binary : new boolean[] {false, true}) {
            options.limits(limits.binary(binary).kafkaLimits(true));
            Call.run(
                    0,
                    c -> new Struct(options.write(c))
                            .has("max_payload", 5000)
                            .has("binary", binary ? 1 : 0)
                            .has("timeout", 3000)
                            .has("lease", 4000)
                            .has("credentials", Path.of("/user.creds"))
                            .has("ca", Path.of("/ca.pem"))
                            .has("certificate", Path.of("/client.pem"))
                            .has("key", Path.of("/client.key"))
                            .has("max_bytes", 1L << 40));
        }
    }

    @Test
    void connectDefaults() {
        Call.run(
                0,
                c -> new Struct(new ConnectOptions().write(c))
                        .has("max_payload", 0)
                        .has("binary", 0)
                        .has("timeout", 0)
                        .has("lease", 0)
                        .has("credentials", "")
                        .has("ca", "")
                        .has("certificate", "")
                        .has("key", "")
                        .has("max_bytes", 0));
    }

    @Test
    void pubSub() {
        var options = new PubSubOptions()
                .dispatcher(PubSub.Dispatcher.POOL)
                .workers(7)
                .handlerTimeout(Duration.ofSeconds(3))
                .maxAttempts(5)
                .limits(new BrokerOptions().maxPayload(5000))
                .path(Path.of("/journal"));
        for (boolean sync : new boolean[] {false, true}) {
            Call.run(
                    0,
                    c -> new Struct(options.sync(sync).write(c))
                            .has("dispatcher", Abi.PUBSUB_POOL)
                            .has("workers", 7)
                            .has("handler_timeout", 3000)
                            .has("max_attempts", 5)
                            .has("block_timeout", 1000) // the default
                            .has("max_payload", 5000)
                            .has("path", Path.of("/journal"))
                            .has("sync", sync ? 1 : Abi.SYNC_SENDS));
        }
    }

    @Test
    void pubSubDefaults() {
        Call.run(
                0,
                c -> new Struct(new PubSubOptions().write(c))
                        .has("dispatcher", Abi.PUBSUB_SYNCHRONOUS)
                        .has("workers", 0)
                        .has("handler_timeout", 0)
                        .has("max_attempts", 0)
                        .has("block_timeout", 1000)
                        .has("max_payload", 0)
                        .has("path", "")
                        .has("sync", Abi.SYNC_SENDS)
                        .has("binary", 0));
    }
}
