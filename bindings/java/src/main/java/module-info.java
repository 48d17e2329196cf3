/** In-process message brokers. Start Java with {@code --enable-native-access=io.github.eventbroker}. */
module io.github.eventbroker {
    exports io.github.eventbroker;
}
