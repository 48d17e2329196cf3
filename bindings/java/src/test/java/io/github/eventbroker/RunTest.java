package io.github.eventbroker;

import static io.github.eventbroker.LibraryTest.signalThisProcess;
import static io.github.eventbroker.Threads.eventually;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.condition.OS.WINDOWS;

import java.lang.foreign.Arena;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How signals and interrupts end EventBroker.run. The cases test its other ends. */
class RunTest {
    /** A broker with a service whose handler has a record, and waits for a permit. */
    private static final class Busy implements AutoCloseable {
        final EventBroker broker = EventBroker.at("memory:");
        final Semaphore permits = new Semaphore(0);
        final Service service;

        Busy() throws Exception {
            broker.create("t", List.of("g"));
            broker.send("t", "a");
            service = broker.serve("t", "g", _ -> {
                permits.acquire();
            });
            eventually(permits::hasQueuedThreads);
        }

        void assertSettledAndLeft() throws InterruptedException {
            broker.waitIdle("t", "g", Duration.ZERO);
            assertEquals(List.of(), broker.describe("t").groups().getFirst().members());
        }

        @Override
        public void close() {
            permits.release();
            broker.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptStopsAllServicesAndWaitsForTheirHandlers(boolean virtual) throws Exception {
        try (var first = new Busy();
                var second = new Busy()) {
            var running = Threads.start(virtual, () -> {
                assertThrows(InterruptedException.class, () -> EventBroker.run(first.service, second.service));
                first.assertSettledAndLeft();
                second.assertSettledAndLeft();
                return Thread.interrupted();
            });
            running.parked().interrupt();
            eventually(() -> running.future().isDone() || !first.service.isRunning() && !second.service.isRunning());
            running.parked();
            first.permits.release();
            second.permits.release();
            assertFalse(running.result());
        }
    }

    @Test
    void aFailureComesBeforeAnInterruptWhichRemainsSet() throws Exception {
        try (var failed = new Busy();
                var other = new Busy()) {
            var running = Threads.start(false, () -> {
                assertThrows(IllegalArgumentException.class, () -> EventBroker.run(other.service, failed.service));
                return Thread.interrupted();
            });
            failed.broker.deleteTopic("t");
            failed.permits.release();
            eventually(() -> !other.service.isRunning());
            running.parked().interrupt();
            other.permits.release();
            assertTrue(running.result());
        }
    }

    /** A program that calls run twice. The first call gets one stop, and the second call gets later signals, too. */
    public static void main(String[] arguments) throws Throwable {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("the hooks run")));
        if (WINDOWS.isCurrentOs()) {
            WindowsTest.swallowControlC(true);
        }
        try (var busy = new Busy()) {
            runAndSignal(busy, busy.permits::release);
            busy.assertSettledAndLeft();
        }
        System.out.println("the broker is closed");
        try (var busy = new Busy()) {
            runAndSignal(busy, () -> {
                if (WINDOWS.isCurrentOs()) {
                    WindowsTest.swallowControlC(false);
                }
                while (true) { // until the signal is no repeat
                    signalThisProcess();
                    Thread.sleep(100);
                }
            });
        }
    }

    /** Calls run. Another thread sends a signal, and takes the next step when the service has stopped. */
    private static void runAndSignal(Busy busy, Executable next) throws Throwable {
        long ofTheJvm = handlerOfSigterm();
        Thread.ofPlatform()
                .daemon()
                .start(() -> assertDoesNotThrow(() -> {
                    if (WINDOWS.isCurrentOs()) { // nothing shows when run has its handler
                        for (; busy.service.isRunning(); Thread.sleep(10)) {
                            signalThisProcess();
                        }
                    } else {
                        while (handlerOfSigterm() == ofTheJvm) {
                            Thread.sleep(2);
                        }
                        signalThisProcess();
                        eventually(() -> !busy.service.isRunning());
                        signalThisProcess(); // as a launcher does
                    }
                    next.execute();
                }));
        EventBroker.run(busy.service);
    }

    /** Returns the address of the handler, which is the first field of struct sigaction. On Windows it returns 0. */
    private static long handlerOfSigterm() throws Throwable {
        var action = Arena.ofAuto().allocate(256, 8);
        if (!WINDOWS.isCurrentOs()) {
            Libc.call(Libc.function("sigaction"), LibraryTest.SIGTERM, 0, action.address());
        }
        return action.get(JAVA_LONG, 0);
    }

    @Test
    void aSignalEndsRunAndALaterSignalEndsTheJvm(@TempDir Path folder) throws Exception {
        Process child = LibraryTest.startChild(RunTest.class, "", folder, "-XX:TieredStopAtLevel=1");
        String output = LibraryTest.outputOf(child).replaceAll(".*\\R.*: (serving|run waits for a handler): .*\\R", "");
        LibraryTest.assertContains("the broker is closed\nthe hooks run\n", output);
        assertEquals(WINDOWS.isCurrentOs() ? 130 : 143, child.exitValue());
    }
}
