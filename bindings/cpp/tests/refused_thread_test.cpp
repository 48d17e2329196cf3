// If the system has no thread left, calls throw std::system_error and have no effect. This program replaces
// pthread_create for std::thread.
#include "seen.hpp"
#include "system.hpp"

#include <eventbroker/event.hpp>

#include <pthread.h>

#include <cerrno>
#include <cstring>
#include <system_error>

namespace {

using eventbroker::Dispatcher;
using eventbroker::Message;
using eventbroker::PubSub;

/// The number of threads that can still be created. If it is negative, there is no limit.
std::atomic<int> allowance{-1};

/// Takes one from the allowance, or returns false if it is 0.
bool may_create() {
    if (allowance >= 0 && allowance-- == 0) {
        allowance = 0;
        return false;
    }
    return true;
}

} // namespace

using Create = int(pthread_t *, const pthread_attr_t *, void *(*)(void *), void *);

#ifdef __MINGW32__ // the standard library is part of the program, and the linker gets --wrap
extern "C" Create __real_pthread_create;

extern "C" int __wrap_pthread_create(pthread_t *thread, const pthread_attr_t *attributes, void *(*start)(void *),
                                     void *argument) {
    return may_create() ? __real_pthread_create(thread, attributes, start, argument) : EAGAIN;
}
#else
static bool is_of_standard_library(void *caller) {
    Dl_info where{};
    return dladdr(caller, &where) != 0 && std::strstr(where.dli_fname, "libstdc++") != nullptr;
}

extern "C" [[gnu::visibility("default")]] int pthread_create(pthread_t *thread, const pthread_attr_t *attributes,
                                                             void *(*start)(void *), void *argument) {
    static const auto next = reinterpret_cast<Create *>(dlsym(RTLD_NEXT, "pthread_create"));
    if (allowance >= 0 && is_of_standard_library(__builtin_return_address(0)) && !may_create()) {
        return EAGAIN;
    }
    return next(thread, attributes, start, argument);
}
#endif

namespace {

TEST(RefusedThread, SubscribeFailsWithoutAThread) {
    Seen seen;
    PubSub broker(with(Dispatcher::lanes));
    broker.create_topic("t");
    allowance = 0;
    EXPECT_THROW(broker.subscribe("t", "n", seen.handler()), std::system_error);
    allowance = -1;
    EXPECT_FALSE(broker.status("t", "n").subscribed);
    broker.publish("t", "before");
    broker.subscribe("t", "n", seen.handler());
    broker.publish("t", "x");
    seen.wait_for(1);
    broker.close();
    EXPECT_EQ(seen.payloads(), Payloads{"x"});
}

TEST(RefusedThread, ConstructorFailsWithoutAThread) {
    for (int threads = 0; threads < 4; ++threads) {
        allowance = threads;
        EXPECT_THROW(PubSub refused(with(Dispatcher::pool)), std::system_error) << threads;
        allowance = -1;
    }
    PubSub broker(with(Dispatcher::pool));
}

TEST(RefusedThread, PoolKeepsThreadsThatItCannotReplace) {
    eventbroker::PubSubOptions options = with(Dispatcher::pool);
    options.workers = 1;
    options.handler_timeout = 10ms;
    options.max_attempts = 1;
    Event returns;
    Event returns_again;
    std::atomic<int> returned{0};
    Seen slow;
    Seen seen;
    PubSub broker(options);
    broker.create_topic("t");
    broker.subscribe("t", "slow", slow.handler([&](const Message &m) {
        if (m.payload == "late") {
            (m.offset == 0 ? returns : returns_again).wait();
            ++returned;
        }
        return true;
    }));
    allowance = 0;
    broker.publish("t", "late");
    EXPECT_TRUE(eventually([&] { return broker.dead_letters("t", "slow").size() == 1; }));
    broker.subscribe("t", "n", seen.handler());
    broker.publish("t", "1"); // its thread cannot start another one
    seen.wait_for(1);
    returns.set();
    slow.wait_for(2);
    broker.publish("t", "late");
    slow.wait_for(3);
    broker.publish("t", "2");
    seen.wait_for(3); // on the late thread, which has returned
    returns_again.set();
    EXPECT_TRUE(eventually([&] { return returned == 2; })); // close() does not wait for late handlers
    broker.close();
    allowance = -1;
}

TEST(RefusedThread, ServeAndConsumeFailWithoutAThread) {
    eventbroker::EventBroker broker(10);
    broker.create("t", 1);
    const auto handler = [](const eventbroker::HeldRecord &) {};
    for (int threads = 0; threads < 4; ++threads) { // three workers and the supervisor
        allowance = threads;
        EXPECT_THROW((void)broker.serve("t", "g", handler, {3}), std::system_error) << threads;
        allowance = -1;
    }
    eventbroker::ConsumeOptions supervised;
    supervised.handler_timeout = 1s;
    allowance = 0;
    EXPECT_THROW((void)broker.consume("t", "g", supervised), std::system_error);
    allowance = -1;
    EXPECT_TRUE(broker.groups("t").empty()) << "a member has joined";
}

TEST(RefusedThread, ServiceFailsIfAnOverdueWorkerCannotBeReplaced) {
    eventbroker::EventBroker broker(10);
    broker.create("t", 1);
    eventbroker::ServeOptions options;
    options.handler_timeout = 1ms;
    const auto handler = [](const eventbroker::HeldRecord &record) { eventually([&] { return record.revoked(); }); };
    eventbroker::Service service = broker.serve("t", "g", handler, options);
    allowance = 0;
    EXPECT_EQ(broker.publish("t", 0, "x"), 0);
    EXPECT_THROW(service.wait(hang_limit), std::system_error);
    allowance = -1;
    EXPECT_THROW(eventbroker::run(broker.serve("t", "healthy", [](const auto &) {}), service), std::system_error);
}

TEST(RefusedThread, WorkerThatCannotBeReplacedLosesNoRecord) {
    SKIP_IF(no_thread_exit);
    eventbroker::EventBroker broker(10);
    broker.create("t", 1);
    EXPECT_EQ(broker.publish("t", 0, "x"), 0);
    eventbroker::Service service = broker.serve("t", "g", [](const eventbroker::HeldRecord &) {
        allowance = 0;
        end_thread();
    });
    EXPECT_TRUE(eventually([&] { return broker.describe("t").groups.at(0).members.empty(); }));
    allowance = -1;
    EXPECT_THROW(service.wait(), std::system_error);
    EXPECT_THROW(service.wait_idle(), std::runtime_error);
    for (const eventbroker::HeldRecord &record : broker.consume("t", "g")) {
        EXPECT_EQ(record.attempt, 2);
        break;
    }
}

} // namespace
