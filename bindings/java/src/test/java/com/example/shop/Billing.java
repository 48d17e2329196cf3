package com.example.shop;

import java.net.ConnectException;
import org.junit.jupiter.api.Assertions;

/** Handlers outside the binding's package, whose frames count as the user's. */
public final class Billing {
    private Billing() {}

    public static void bill(Object order) {
        try {
            connect();
        } catch (ConnectException e) {
            throw new IllegalStateException("outer", new Exception("middle", e));
        }
    }

    public static void callLibrary(Object order) {
        Assertions.fail("no");
    }

    private static void connect() throws ConnectException {
        throw new ConnectException("refused");
    }
}
