package adapter;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The gates that hold up the handlers of a case. */
abstract class GateTarget extends Target {
    private record Gate(AtomicInteger arrivals, CompletableFuture<Void> opened) {}

    final CompletableFuture<Void> ended = new CompletableFuture<>(); // opens all gates
    private final Map<String, Gate> gates = new ConcurrentHashMap<>();
    private volatile boolean gaveUp; // reached has failed, so it fails at once from now on

    GateTarget(AutoCloseable broker) {
        super(broker);
    }

    public void gate(String name) {
        gateOf(name).arrivals.incrementAndGet();
        CompletableFuture.anyOf(gateOf(name).opened, ended).join();
    }

    public void reached(String name, int arrivals) {
        if (gaveUp || !Waits.await(() -> gateOf(name).arrivals.get() >= arrivals)) {
            gaveUp = true;
            throw new UnsupportedOperationException("the adapter has waited in vain for the gate " + name);
        }
    }

    public void open(String name) {
        gateOf(name).opened.complete(null);
    }

    @Override
    void end() throws Exception {
        ended.complete(null);
        super.end();
    }

    private Gate gateOf(String name) {
        return gates.computeIfAbsent(name, _ -> new Gate(new AtomicInteger(), new CompletableFuture<>()));
    }
}
