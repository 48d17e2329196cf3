module shop {
    requires com.google.gson;
    requires io.github.eventbroker;

    opens shop to
            com.google.gson;
}
