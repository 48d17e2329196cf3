package adapter;

import com.google.gson.JsonElement;
import java.util.List;

/**
 * Receives the calls of one case. An operation is the broker's method of the same name. If the signatures differ,
 * a subclass has a public method with the signature of the protocol.
 */
class Target {
    private final AutoCloseable broker;

    Target(AutoCloseable broker) {
        this.broker = broker;
    }

    Object call(String operation, List<JsonElement> arguments) throws Exception {
        Object receiver = Reflection.has(getClass(), operation, arguments.size()) ? this : broker;
        return Reflection.call(receiver, form(operation, arguments), arguments);
    }

    /** Returns the name of the method that a program would call for these arguments. */
    static String form(String operation, List<JsonElement> arguments) {
        return operation.equals("publish") && arguments.getLast().isJsonObject() ? "publish_bytes" : operation;
    }

    public List<String> log(int count) {
        return Log.await(count);
    }

    /** Ends the case. */
    void end() throws Exception {
        broker.close();
    }
}
