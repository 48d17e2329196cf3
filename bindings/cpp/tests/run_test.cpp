// Signals for run and stop, and the forms of the arguments of run. The corpus has the rules of all languages.
#include "seen.hpp"
#include "throws.hpp"

#include <eventbroker/event.hpp>

#include <atomic>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <string>
#include <thread>
#include <vector>

namespace {

using eventbroker::EventBroker;
using eventbroker::HeldRecord;
using eventbroker::Service;

class Run : public testing::Test {
  protected:
    Run() { broker.create("t", {"a", "b"}); }

    Service serve(const char *group) {
        return broker.serve("t", group, [](const HeldRecord &) {});
    }

    EventBroker broker = EventBroker::at("memory:");
};

TEST_F(Run, SaysThatTheListIsEmpty) {
    const std::string message = thrown<std::invalid_argument>([] { eventbroker::run(std::vector<Service>()); });
    EXPECT_EQ(message.find("null"), std::string::npos) << message;
}

TEST_F(Run, StopsNoServiceIfOneWasMoved) {
    std::vector<Service> services;
    services.push_back(serve("a"));
    services.push_back(serve("b"));
    const Service taken = std::move(services[1]);
    EXPECT_THROW(eventbroker::run(services), eventbroker::closed_error);
    EXPECT_TRUE(services[0].running());
}

#ifndef _WIN32 // where a process cannot send Ctrl-C to itself alone
std::atomic<int> own_signals{0};

void count_signal(int) { ++own_signals; }

bool has_own_handler(int signal) {
    struct sigaction action{};
    sigaction(signal, nullptr, &action);
    return action.sa_handler == count_signal;
}

/// Sends the signal to run() from a handler, and ends the process.
[[noreturn]] void signal_during_a_handler(EventBroker &broker, const Service &other, int signal) {
    std::signal(signal, count_signal);
    const auto handler = [&](const HeldRecord &) {
        EXPECT_TRUE(eventually([&] { return !has_own_handler(signal); }));
        std::raise(signal);
        EXPECT_TRUE(eventually([&] { return !other.running(); }));
        std::raise(signal); // as a launcher does
    };
    broker.send("t", "x");
    const Service busy = broker.serve("t", "a", handler);
    eventbroker::run(other, busy);
    const eventbroker::GroupStatus group = broker.inspect("t").groups.at(0);
    std::cerr << "acknowledged=" << group.acknowledged << " members=" << group.members.size()
              << " own_signals=" << own_signals << " restored=" << has_own_handler(signal);
    std::_Exit(testing::Test::HasFailure() ? 1 : 0);
}

TEST_F(Run, ReturnsAfterASignalAndRestoresTheHandler) {
    GTEST_FLAG_SET(death_test_style, "threadsafe"); // with exec(), because the library does not survive a fork
    for (const int signal : {SIGINT, SIGTERM}) {
        EXPECT_EXIT(signal_during_a_handler(broker, serve("b"), signal), testing::ExitedWithCode(0),
                    "^(eventbroker: (serving|run waits)[^\n]*\n)*acknowledged=1 members=0 own_signals=0 restored=1$");
    }
}
#endif

#if defined __linux__ && !defined __SANITIZE_THREAD__ // which runs no handler while its thread is in the library
/// Calls stop() of the object in a signal handler, when the thread that has created it sleeps in the library.
template <typename Stopped>
class StopBySignal {
  public:
    explicit StopBySignal(Stopped &stopped) {
        stopped_ = &stopped;
        before_ = std::signal(SIGTERM, [](int) { static_cast<void>(stopped_->stop()); });
        sender_ = std::thread([thread = pthread_self(), id = gettid()] {
            EXPECT_TRUE(eventually([&] { return sleeps(id); }));
            pthread_kill(thread, SIGTERM);
        });
    }

    ~StopBySignal() {
        sender_.join();
        std::signal(SIGTERM, before_);
    }

  private:
    static bool sleeps(pid_t thread) {
        std::string status;
        std::getline(std::ifstream("/proc/self/task/" + std::to_string(thread) + "/stat"), status);
        return status.find(") S ") != std::string::npos;
    }

    static inline Stopped *stopped_ = nullptr;
    void (*before_)(int) = nullptr;
    std::thread sender_;
};

TEST_F(Run, ASignalHandlerStopsALoop) {
    auto records = broker.consume("t", "a");
    const StopBySignal stop(records);
    for (const auto &record : records) {
        ADD_FAILURE() << record.payload;
    }
}

TEST_F(Run, ASignalHandlerStopsAServiceThatIsAwaited) {
    Service service = serve("a");
    const StopBySignal stop(service);
    service.wait();
    EXPECT_FALSE(service.running());
}
#endif

// A program's own function run is preferred to ours.
namespace own {
[[maybe_unused]] int run(const Service &) { return 0; }
[[maybe_unused]] int run(const std::vector<Service> &) { return 0; }
static_assert(std::is_same_v<decltype(run(std::declval<Service &>())), int>);
static_assert(std::is_same_v<decltype(run(std::declval<std::vector<Service> &>())), int>);
} // namespace own

} // namespace
