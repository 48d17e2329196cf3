/**
 * Message brokers in memory, in a file or on a cluster.
 * Start Java with {@code --enable-native-access=io.github.eventbroker}.
 */
module io.github.eventbroker {
    exports io.github.eventbroker;
}
