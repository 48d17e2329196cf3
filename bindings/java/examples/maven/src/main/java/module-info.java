module shop {
    requires io.github.eventbroker;
}
