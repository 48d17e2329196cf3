// The binding's log raises no SIGPIPE if standard error is a pipe without a reader.
#ifdef __linux__

#include <eventbroker/broker.hpp>
#include <gtest/gtest.h>

#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <iostream>
#include <stdexcept>

namespace sigpipe_test {

void break_standard_error() {
    int ends[2];
    if (pipe(ends) != 0 || dup2(ends[1], STDERR_FILENO) < 0 || close(ends[0]) != 0) {
        std::abort();
    }
    std::signal(SIGPIPE, SIG_DFL);
}

void mask_sigpipe(int how) {
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGPIPE);
    pthread_sigmask(how, &set, nullptr);
}

bool is_blocked() {
    sigset_t set;
    pthread_sigmask(SIG_BLOCK, nullptr, &set);
    return sigismember(&set, SIGPIPE) == 1;
}

bool is_pending() {
    sigset_t set;
    sigpending(&set);
    return sigismember(&set, SIGPIPE) == 1;
}

/// Returns a broker that logs a warning when it is destroyed.
eventbroker::EventBroker with_unhandled_record() {
    auto broker = eventbroker::EventBroker::at("memory:");
    broker.create("t", 1);
    static_cast<void>(broker.consume("t", "g"));
    broker.send("t", "x");
    return broker;
}

/// Expects that the test returns true in a new process.
void expect_with_broken_pipe(bool (*test)()) {
    GTEST_FLAG_SET(death_test_style, "threadsafe"); // with exec(), because the library does not survive a fork
    const auto program = [test] {
        break_standard_error();
        std::exit(test() ? 0 : 1);
    };
    EXPECT_EXIT(program(), testing::ExitedWithCode(0), "");
}

TEST(Sigpipe, AWorkerGoesOnAfterItsWarning) {
    expect_with_broken_pipe([] {
        auto broker = with_unhandled_record();
        int calls = 0;
        const auto fail_once = [&](const eventbroker::HeldRecord &) {
            if (++calls == 1) {
                throw std::runtime_error("no credit");
            }
        };
        broker.serve("t", "g", fail_once).drain();
        return calls == 2;
    });
}

/// Prints a line like a Logger whose function has failed, and reports whether the write has failed.
bool fails_to_print() {
    eventbroker::detail::print_entry({});
    return std::cerr.bad();
}

TEST(Sigpipe, ALoggerGoesOnAfterItsFailure) {
    expect_with_broken_pipe([] {
        {
            const eventbroker::Logger logger([](auto, auto) { throw std::runtime_error("the log is full"); });
            with_unhandled_record();
        }
        return std::cerr.bad();
    });
}

TEST(Sigpipe, StaysUnblocked) {
    expect_with_broken_pipe([] {
        mask_sigpipe(SIG_UNBLOCK);
        with_unhandled_record();
        return fails_to_print() && !is_blocked();
    });
}

TEST(Sigpipe, StaysBlockedAndIsNotPending) {
    expect_with_broken_pipe([] {
        mask_sigpipe(SIG_BLOCK);
        with_unhandled_record();
        return fails_to_print() && is_blocked() && !is_pending();
    });
}

TEST(Sigpipe, StaysPending) {
    expect_with_broken_pipe([] {
        mask_sigpipe(SIG_BLOCK);
        std::raise(SIGPIPE);
        with_unhandled_record();
        return fails_to_print() && is_blocked() && is_pending();
    });
}

} // namespace sigpipe_test

#endif
