// Closing a PubSub delivers the messages that wait (PS-22), and an ended subscription keeps nothing (PS-23).
#include "seen.hpp"
#include "system.hpp"

#include <atomic>
#include <fstream>
#include <memory>
#include <optional>
#include <thread>

namespace {

using eventbroker::Dispatcher;
using eventbroker::Message;
using eventbroker::Policy;
using eventbroker::PubSub;
using eventbroker::SubscribeOptions;

/// Runs each test with each dispatcher.
class PubSubEnding : public testing::TestWithParam<Dispatcher> {
  protected:
    static PubSub with_topic(std::int64_t retain = 0) {
        PubSub broker(with(GetParam()));
        broker.create_topic("t", {retain});
        return broker;
    }

    static bool is_synchronous() { return GetParam() == Dispatcher::synchronous; }

    /// Returns a broker in which the handler gets "0" through "99", each only after it has published that message.
    PubSub &begin_chain(PubSub &broker) {
        broker.subscribe("t", "n", seen.handler([&broker](const Message &m) {
            return m.offset == 99 || broker.publish("t", std::to_string(m.offset + 1)) > 0;
        }));
        broker.publish("t", "0");
        return broker;
    }

    /// Adds a subscription whose handler, and filter outside a group, own an object. Returns that object.
    static std::weak_ptr<int> subscribe_owning(PubSub &broker, const char *name, eventbroker::Handler handler,
                                               SubscribeOptions options = {}) {
        const auto owned = std::make_shared<int>();
        if (!options.group) {
            options.filter = [owned](const Message &) { return true; };
        }
        broker.subscribe("t", name, [owned, handler](const Message &m) { return handler(m); }, std::move(options));
        return owned;
    }

    /// Waits until the object is destroyed. The synchronous dispatcher has no thread that could do that later.
    static bool is_freed(const std::weak_ptr<int> &owned) {
        return is_synchronous() ? owned.expired() : eventually([&] { return owned.expired(); });
    }

    /// Makes the subscriptions of a topic with a retain of 1 fall behind. Their handler is hold().
    void fall_behind(PubSub &broker) {
        for (int i = 0; i < 4; ++i) {
            broker.publish("t", "x");
        }
        published.set();
        broker.drain();
    }

    eventbroker::Handler hold() {
        return [this](const Message &) { return published.wait(), true; };
    }

    Seen seen;
    Event published;
};

INSTANTIATE_TEST_SUITE_P(On, PubSubEnding,
                         testing::Values(Dispatcher::synchronous, Dispatcher::lanes, Dispatcher::pool), name_of);

TEST_P(PubSubEnding, CloseFinishesAChain) { // PS-22
    PubSub broker = with_topic();
    begin_chain(broker).close();
    EXPECT_EQ(seen.messages().size(), 100U);
    EXPECT_EQ(broker.handle(), 0U);
}

TEST_P(PubSubEnding, TheDestructorFinishesAChain) { // PS-22
    {
        PubSub broker = with_topic();
        begin_chain(broker);
    }
    EXPECT_EQ(seen.messages().size(), 100U);
}

TEST_P(PubSubEnding, AnAssignmentFinishesAChain) { // PS-22
    PubSub broker = with_topic();
    begin_chain(broker) = PubSub();
    EXPECT_EQ(seen.messages().size(), 100U);
    EXPECT_TRUE(broker.create_topic("t"));
}

TEST_P(PubSubEnding, AnExceptionDeliversNoFurtherMessage) { // PS-22
    const auto leave = [&] {
        PubSub broker = with_topic();
        broker.subscribe("t", "n", seen.handler([handle = broker.handle()](const Message &) {
            return eventually([&] { return eb_pubsub_offset(handle, "t", 1, "n", 1) == EB_CLOSED; });
        }));
        broker.publish("t", "a");
        broker.publish("t", "b");
        seen.wait_for(is_synchronous() ? 0 : 1);
        throw std::runtime_error("leaves the scope");
    };
    EXPECT_THROW(leave(), std::runtime_error);
    EXPECT_EQ(seen.payloads(), is_synchronous() ? Payloads{} : Payloads{"a"});
}

TEST_P(PubSubEnding, ABrokerOfADestructorFinishesWhileTheStackUnwinds) { // PS-22
    const auto use_broker = [this](void *) {
        PubSub broker = with_topic();
        begin_chain(broker);
    };
    const auto leave = [&] {
        const std::shared_ptr<void> at_exit(nullptr, use_broker);
        throw std::runtime_error("leaves the scope");
    };
    EXPECT_THROW(leave(), std::runtime_error);
    EXPECT_EQ(seen.messages().size(), 100U);
}

TEST_P(PubSubEnding, AnEndlessPublisherCannotHoldClose) { // PS-22
    std::atomic<std::int64_t> last{-1};
    std::atomic<std::int64_t> handled{-1};
    std::atomic<bool> is_refused{false};
    PubSub broker = with_topic(1);
    broker.subscribe("t", "n", [&](const Message &m) { // returns only when another message waits
        handled = m.offset;
        return eventually([&] { return last > m.offset || is_refused; });
    });
    last = broker.publish("t", "x");
    std::thread publisher([&] {
        try {
            while (eventually([&] { return handled == last || broker.handle() == 0; })) {
                last = broker.publish("t", "x");
            }
        } catch (const eventbroker::closed_error &) {
            is_refused = true;
        }
    });
    broker.close();
    publisher.join();
    EXPECT_TRUE(is_refused);
    EXPECT_GE(handled, 0);
}

TEST_P(PubSubEnding, NoHandlerBeginsAfterItsFilterHasClosed) { // PS-22
    PubSub broker = with_topic();
    Event closed;
    broker.subscribe("t", "n", seen.handler(), {.filter = [&](const Message &) {
                         broker.close();
                         closed.set();
                         return true;
                     }});
    broker.publish("t", "x");
    if (is_synchronous()) {
        EXPECT_EQ(broker.drain(), 0);
    }
    closed.wait();
    broker.close();
    EXPECT_EQ(seen.payloads(), Payloads{});
}

TEST_P(PubSubEnding, AHandlerFinishesAnotherBroker) { // PS-22
    PubSub inner = with_topic();
    PubSub broker = with_topic();
    broker.subscribe("t", "n", [&](const Message &) { return begin_chain(inner).close(), true; });
    broker.publish("t", "x");
    broker.close();
    EXPECT_EQ(seen.messages().size(), 100U);
}

TEST_P(PubSubEnding, UnsubscribeFreesTheHandler) { // PS-23
    PubSub broker = with_topic();
    const std::weak_ptr<int> owned = subscribe_owning(broker, "n", confirm);
    broker.unsubscribe("t", "n");
    EXPECT_TRUE(is_freed(owned));
}

TEST_P(PubSubEnding, AHandlerThatUnsubscribesIsFreed) { // PS-23
    PubSub broker = with_topic();
    const auto owned = subscribe_owning(broker, "n", [&](const Message &) { return broker.unsubscribe("t", "n"); });
    broker.publish("t", "x");
    broker.drain();
    EXPECT_TRUE(is_freed(owned));
}

TEST_P(PubSubEnding, UnsubscribeOfABorrowerFreesTheHandler) { // PS-23
    PubSub broker = with_topic();
    const std::weak_ptr<int> first = subscribe_owning(broker, "first", confirm);
    const std::weak_ptr<int> second = subscribe_owning(broker, "second", confirm);
    PubSub::from_handle(broker.handle()).unsubscribe("t", "first");
    broker.drain();
    EXPECT_TRUE(is_freed(first));
    PubSub::from_handle(broker.handle()).unsubscribe("t", "second");
    broker.subscribe("t", "third", confirm);
    EXPECT_TRUE(is_freed(second));
}

TEST_P(PubSubEnding, DisconnectFreesTheHandlers) { // PS-23
    PubSub broker = with_topic(1);
    const SubscribeOptions member{.group = "g", .policy = Policy::disconnect};
    const auto all = {subscribe_owning(broker, "single", hold(), {.policy = Policy::disconnect}),
                      subscribe_owning(broker, "first", hold(), member),
                      subscribe_owning(broker, "second", hold(), member)};
    fall_behind(broker);
    for (const std::weak_ptr<int> &owned : all) {
        EXPECT_TRUE(is_freed(owned));
    }
}

TEST_P(PubSubEnding, CloseInAHandlerFreesAllHandlers) { // PS-23
    PubSub broker = with_topic();
    const auto all = {subscribe_owning(broker, "closes", [&](const Message &) { return broker.close(), true; }),
                      subscribe_owning(broker, "other", confirm)};
    broker.publish("t", "x");
    if (is_synchronous()) {
        broker.drain();
    }
    for (const std::weak_ptr<int> &owned : all) {
        EXPECT_TRUE(is_freed(owned));
    }
}

// The destructor runs on the pool's only thread, so it must not wait for the message of the other subscription.
TEST(PubSubPool, AnEndedHandlerMayOwnTheBroker) { // PS-23
    Event destroyed;
    std::shared_ptr<PubSub> broker(new PubSub({.dispatcher = Dispatcher::pool, .workers = 1}), [&](PubSub *last) {
        last->publish("t", "x");
        delete last;
        destroyed.set();
    });
    broker->create_topic("t");
    broker->subscribe("t", "other", confirm);
    broker->subscribe("t", "owner", [broker](const Message &) { return true; });
    PubSub::from_handle(std::exchange(broker, nullptr)->handle()).unsubscribe("t", "owner");
    destroyed.wait();
}

TEST(PubSubClose, AHandlerMayDestroyTheBroker) { // PS-22
    std::optional<PubSub> broker(std::in_place);
    broker->create_topic("t");
    broker->subscribe("t", "n", [&](const Message &) {
        broker.emplace();
        return true;
    });
    broker->publish("t", "x");
    broker->close();
    EXPECT_TRUE(broker->create_topic("t")) << "close has changed the object that took the place of the old broker";
}

TEST(PubSubClose, AHandlerThatEndsTheThreadLeavesTheBrokerClosed) { // PS-22
    SKIP_IF(no_thread_exit);
    PubSub broker;
    PubSub borrower = PubSub::from_handle(broker.handle());
    broker.create_topic("t");
    broker.subscribe("t", "n", [](const Message &m) { return m.attempt > 1 || (end_thread(), false); });
    broker.publish("t", "x");
    std::thread([&] {
        broker.close();
        ADD_FAILURE() << "the thread has not ended";
    }).join();
    EXPECT_THROW(borrower.publish("t", "x"), eventbroker::closed_error);
    EXPECT_EQ(broker.handle(), 0U);
}

#ifdef __linux__
/// Counts the guard pages of this process. A thread's stack has one until the thread is joined.
int count_stacks() {
    std::ifstream maps("/proc/self/maps");
    int count = 0;
    for (std::string line; std::getline(maps, line);) {
        count += line.contains(" ---p ");
    }
    return count;
}

TEST(PubSubLanes, EndedLanesGiveBackTheirStacks) { // PS-23
    constexpr int lanes = 300;
    PubSub broker(with(Dispatcher::lanes));
    broker.create_topic("t");
    for (int i = 0; i < lanes; ++i) {
        broker.subscribe("t", std::to_string(i), confirm);
    }
    const auto stacks = count_stacks();
    ASSERT_GE(stacks, lanes);
    for (int i = 0; i < lanes; ++i) {
        broker.unsubscribe("t", std::to_string(i));
    }
    EXPECT_TRUE(eventually([&] { return count_stacks() < stacks - lanes / 2; }));
}
#endif

} // namespace
