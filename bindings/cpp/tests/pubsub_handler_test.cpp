// Handlers may throw, end their thread, and close or destroy the broker.
#include "seen.hpp"
#include "system.hpp"

#include <memory>
#include <new>
#include <thread>

namespace {

using eventbroker::Dispatcher;
using eventbroker::Message;
using eventbroker::PubSub;
using eventbroker::PubSubOptions;

/// Runs each test with each dispatcher.
class Handlers : public testing::TestWithParam<Dispatcher> {
  protected:
    static PubSub with_topic(std::int64_t max_attempts = 3) {
        PubSubOptions options = with(GetParam());
        options.max_attempts = max_attempts;
        PubSub broker(options);
        broker.create_topic("t");
        return broker;
    }

    /// Calls the handlers, unless the threads of the broker do that.
    static std::int64_t drain(PubSub &broker) { return GetParam() == Dispatcher::synchronous ? broker.drain() : 0; }
};

INSTANTIATE_TEST_SUITE_P(On, Handlers, testing::Values(Dispatcher::synchronous, Dispatcher::lanes, Dispatcher::pool),
                         name_of);

/// Returns whether the broker is closed.
bool is_closed(std::uint64_t handle) {
    try {
        PubSub::from_handle(handle).publish("t", "x");
        return false;
    } catch (const eventbroker::closed_error &) {
        return true;
    }
}

/// An exception with any text, even null.
struct Failure : std::exception {
    explicit Failure(const char *what) : text(what) {}
    const char *what() const noexcept override { return text; }
    const char *text;
};

/// Returns the error of the dead letter after a handler has called throws().
template <typename Throw>
std::string error_of(PubSub broker, bool synchronous, Throw throws) {
    Seen after;
    broker.subscribe("t", "n", [&](const Message &m) -> bool {
        if (m.offset == 0) {
            throws();
        }
        return after.add(m) > 0;
    });
    broker.publish("t", "bad");
    broker.publish("t", "good");
    if (synchronous) {
        EXPECT_EQ(broker.drain(), 1);
    }
    after.wait_for(1);
    const std::vector<eventbroker::DeadLetter> letters = broker.dead_letters("t", "n");
    EXPECT_EQ(letters.size(), 1U);
    broker.close(); // before the variables of the handler are destroyed
    return letters.empty() ? "" : letters[0].error;
}

TEST_P(Handlers, ErrorIsInTheDeadLetter) { // PS-03, PS-07
    const bool synchronous = GetParam() == Dispatcher::synchronous;
    const auto error = [&](auto throws) { return error_of(with_topic(1), synchronous, throws); };
    EXPECT_EQ(error([] { throw std::runtime_error("no such order"); }), "no such order");
    EXPECT_EQ(error([] { throw std::bad_alloc(); }), "std::bad_alloc");
    EXPECT_EQ(error([] { throw 42; }), "unknown exception");
    EXPECT_EQ(error([] { throw "text"; }), "unknown exception");
    EXPECT_EQ(error([] { throw Failure(nullptr); }), "");
    EXPECT_EQ(error([] { throw Failure("caf\xc3\xa9 \xff!"); }), "caf\xc3\xa9 \xef\xbf\xbd!");
    EXPECT_EQ(error([] { throw std::runtime_error(std::string(5000, 'x')); }), std::string(1024, 'x'));
}

TEST_P(Handlers, MayCallTheBroker) { // PS-03
    Event done;
    PubSub broker = with_topic();
    broker.subscribe("t", "n", [&](const Message &m) {
        EXPECT_TRUE(m.offset == 1 || broker.publish("t", "again") == 1);
        EXPECT_EQ(broker.create_topic("u"), m.offset == 0);
        EXPECT_EQ(broker.drain(), 0);
        EXPECT_EQ(broker.offset("t", "n"), m.offset);
        EXPECT_EQ(broker.status("t", "n").offset, m.offset);
        EXPECT_TRUE(broker.dead_letters("t", "n").empty());
        EXPECT_EQ(broker.redeliver("t", "n"), 0);
        EXPECT_EQ(broker.discard("t", "n"), 0);
        broker.subscribe("u", "n", confirm);
        EXPECT_TRUE(broker.unsubscribe("u", "n"));
        if (m.offset == 1) {
            done.set();
        }
        return true;
    });
    broker.publish("t", "x");
    drain(broker);
    done.wait();
}

TEST_P(Handlers, MayUnsubscribeItself) { // PS-08
    Event done;
    PubSub broker = with_topic();
    const auto alive = std::make_shared<int>(7);
    broker.subscribe("t", "n", [&broker, &done, kept = alive](const Message &) {
        EXPECT_TRUE(broker.unsubscribe("t", "n"));
        broker.subscribe("t", "n", confirm);
        EXPECT_EQ(*kept, 7) << "the running handler has been destroyed";
        done.set();
        return true;
    });
    broker.publish("t", "x");
    EXPECT_EQ(drain(broker), GetParam() == Dispatcher::synchronous ? 1 : 0);
    done.wait();
    broker.close();
    EXPECT_EQ(alive.use_count(), 1) << "the handler still exists";
}

TEST_P(Handlers, IsDestroyedAfterUnsubscribe) {
    PubSub broker = with_topic();
    const auto alive = std::make_shared<int>();
    const auto subscribe = [&] { broker.subscribe("t", "n", [kept = alive](const Message &) { return true; }); };
    subscribe();
    EXPECT_THROW(subscribe(), std::invalid_argument);
    EXPECT_TRUE(eventually([&] { return alive.use_count() == 2; })) << "the refused handler still exists";
    EXPECT_TRUE(broker.unsubscribe("t", "n"));
    EXPECT_TRUE(eventually([&] { return alive.use_count() == 1; })) << "the old handler still exists";
    subscribe();
    broker.close();
    EXPECT_EQ(alive.use_count(), 1) << "the handler of a closed broker still exists";
}

TEST_P(Handlers, MayCloseTheBroker) { // PS-08
    Seen seen;
    Event published;
    Event closed;
    PubSub broker = with_topic();
    broker.subscribe("t", "n", seen.handler([&](const Message &) {
        published.wait();
        broker.close();
        EXPECT_THROW(broker.publish("t", "x"), eventbroker::closed_error);
        broker.close();
        closed.set();
        return true;
    }));
    broker.publish("t", "a");
    broker.publish("t", "b");
    published.set();
    EXPECT_EQ(drain(broker), GetParam() == Dispatcher::synchronous ? 1 : 0);
    closed.wait();
    broker.close();
    EXPECT_EQ(seen.payloads(), Payloads{"a"});
}

TEST_P(Handlers, MayDestroyTheBroker) {
    Seen seen;
    Event published;
    Event gone;
    auto broker = std::make_unique<PubSub>(with_topic());
    broker->subscribe("t", "n", seen.handler([&](const Message &) {
        published.wait();
        broker.reset();
        gone.set();
        return true;
    }));
    broker->publish("t", "a");
    published.set();
    if (GetParam() == Dispatcher::synchronous) {
        EXPECT_EQ(broker->drain(), 1);
    }
    gone.wait();
    EXPECT_EQ(seen.payloads(), Payloads{"a"});
}

TEST_P(Handlers, MayOwnTheBroker) {
    auto broker = std::make_shared<PubSub>(with_topic());
    const std::uint64_t handle = broker->handle();
    Event called;
    broker->subscribe("t", "n", [broker, &called](const Message &) {
        broker->unsubscribe("t", "n"); // destroys the handler with its pointer to the broker
        called.set();
        return true;
    });
    broker->publish("t", "a");
    drain(*broker);
    called.wait();
    broker.reset();
    EXPECT_TRUE(eventually([&] { return is_closed(handle); }));
}

TEST_P(Handlers, MovesWithTheBroker) {
    Seen seen;
    PubSub first = with_topic();
    first.subscribe("t", "n", seen.handler());
    PubSub second(std::move(first));
    second.publish("t", "a");
    drain(second);
    seen.wait_for(1);
    first = with_topic();
    first = std::move(second);
    first.publish("t", "b");
    drain(first);
    seen.wait_for(2);
    EXPECT_EQ(seen.payloads(), (Payloads{"a", "b"}));
}

TEST_P(Handlers, MayEndItsThread) { // PS-03
    SKIP_IF(no_thread_exit);
    Seen after;
    PubSub broker = with_topic(1);
    broker.subscribe("t", "n", [&](const Message &m) {
        if (m.payload == "exit") {
            end_thread();
        }
        return after.add(m) > 0;
    });
    broker.publish("t", "exit");
    broker.publish("t", "good");
    std::thread([&] {
        drain(broker);
        EXPECT_NE(GetParam(), Dispatcher::synchronous) << "the thread has not ended";
    }).join();
    EXPECT_EQ(drain(broker), GetParam() == Dispatcher::synchronous ? 1 : 0) << "the drain has not ended";
    after.wait_for(1); // on another thread, with lanes and pool
    EXPECT_EQ(broker.dead_letters("t", "n"),
              (std::vector<eventbroker::DeadLetter>{{"t", 0, "exit", 1, "the handler ended its thread"}}));
}

TEST_P(Handlers, MayBeCancelled) { // PS-03
    SKIP_IF(no_thread_exit);
    Seen after;
    PubSub broker = with_topic(1);
    broker.subscribe("t", "n", [&](const Message &m) {
        if (m.payload == "cancel") {
            cancel_thread();
        }
        return after.add(m) > 0;
    });
    broker.publish("t", "cancel");
    broker.publish("t", "good");
    std::thread([&] { drain(broker); }).join();
    drain(broker);
    after.wait_for(1);
    EXPECT_EQ(broker.dead_letters("t", "n").size(), 1U);
}

} // namespace
