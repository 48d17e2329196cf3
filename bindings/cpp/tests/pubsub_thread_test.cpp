// Lanes and pool: the threads of the broker call the handlers (PS-10, PS-11, PS-13).
#include "seen.hpp"
#include "system.hpp"

#include <algorithm>
#include <atomic>
#include <memory>
#include <thread>

namespace {

using eventbroker::Dispatcher;
using eventbroker::Message;
using eventbroker::Policy;
using eventbroker::PubSub;
using eventbroker::PubSubOptions;
using eventbroker::SubscribeOptions;

/// The number of threads that have called a handler and have not ended.
std::atomic<int> alive{0};

void note_thread() {
    struct Sentinel {
        Sentinel() { ++alive; }
        ~Sentinel() { --alive; }
    };
    static thread_local const Sentinel sentinel;
    (void)sentinel;
}

class Workers : public testing::TestWithParam<Dispatcher> {
  protected:
    void SetUp() override { EXPECT_EQ(alive, 0) << "another test has left a thread"; }
    void TearDown() override { EXPECT_EQ(alive, 0) << "a thread is left"; }

    static PubSub with_topic(std::int64_t retain = EB_PUBSUB_MAX_RETAIN) {
        PubSubOptions options = with(GetParam());
        options.max_attempts = 0;
        PubSub broker(options);
        broker.create_topic("t", {retain});
        return broker;
    }
};

INSTANTIATE_TEST_SUITE_P(On, Workers, testing::Values(Dispatcher::lanes, Dispatcher::pool), name_of);

TEST_P(Workers, SlowHandlerDoesNotDelayOthers) {
    Seen fast;
    Event slow_began;
    Event fast_is_done;
    PubSub broker = with_topic();
    broker.subscribe("t", "slow", [&](const Message &) {
        slow_began.set();
        fast_is_done.wait();
        return true;
    });
    broker.subscribe("t", "fast", fast.handler());
    broker.publish("t", "0");
    slow_began.wait();
    for (int i = 1; i < 100; ++i) {
        EXPECT_EQ(broker.publish("t", std::to_string(i)), i);
    }
    fast.wait_for(100);
    fast_is_done.set();
    broker.wait_idle(hang_limit);
    EXPECT_EQ(broker.offset("t", "slow"), 100);
}

TEST_P(Workers, DrainEndsABackOff) {
    constexpr std::int64_t attempts = 20; // would take two minutes without drain()
    Seen seen;
    PubSub broker = with_topic();
    broker.subscribe("t", "n", seen.handler([](const Message &m) { return m.attempt == attempts; }));
    broker.publish("t", "x");
    EXPECT_TRUE(eventually([&] { return broker.drain() == 0 && broker.offset("t", "n") == 1; }));
    EXPECT_EQ(seen.messages().size(), static_cast<std::size_t>(attempts));
}

TEST_P(Workers, NoCallAfterUnsubscribe) { // PS-08
    for (int round = 0; round < 200; ++round) {
        Seen seen;
        PubSub broker = with_topic();
        broker.subscribe("t", "n", seen.handler([&](const Message &m) {
            return m.payload != "last" || broker.unsubscribe("t", "n");
        }));
        broker.publish("t", "first");
        broker.publish("t", "last");
        broker.publish("t", "never");
        seen.wait_for(2);
        broker.close();
        EXPECT_EQ(seen.payloads(), (Payloads{"first", "last"}));
    }
}

// The filter stands for any delay between the moment at which a delivery is taken and its handler.
TEST_P(Workers, NoHandlerBeginsAfterUnsubscribe) { // PS-08
    Seen seen;
    Event taken;
    Event unsubscribed;
    SubscribeOptions options;
    options.filter = [&](const Message &) {
        taken.set();
        unsubscribed.wait();
        return true;
    };
    PubSub broker = with_topic();
    broker.subscribe("t", "n", seen.handler(), options);
    broker.publish("t", "x");
    taken.wait();
    broker.unsubscribe("t", "n");
    unsubscribed.set();
    broker.close();
    EXPECT_EQ(seen.payloads(), Payloads{});
}

TEST_P(Workers, CloseWaitsForHandlers) { // PS-08
    Event began;
    std::atomic<bool> ended{false};
    PubSub broker = with_topic();
    broker.subscribe("t", "n", [&](const Message &) {
        note_thread();
        began.set();
        std::this_thread::sleep_for(50ms); // longer than close() takes if it does not wait
        ended = true;
        return true;
    });
    broker.publish("t", "x");
    began.wait();
    broker.close();
    EXPECT_TRUE(ended);
    EXPECT_EQ(alive, 0) << "a thread is left";
}

TEST_P(Workers, SecondCloseWaitsForTheHandlerThatClosed) {
    Event closed;
    Event go_on;
    std::atomic<bool> ended{false};
    PubSub broker = with_topic();
    broker.subscribe("t", "n", [&](const Message &) {
        note_thread();
        broker.close();
        closed.set();
        go_on.wait();
        return ended = true;
    });
    broker.publish("t", "x");
    closed.wait();
    std::thread outsider([&] { go_on.set(); });
    broker.close();
    outsider.join();
    EXPECT_TRUE(ended);
    EXPECT_EQ(alive, 0) << "a thread is left";
}

/// Prevents the calling thread from ending before the event.
void linger_until(Event &event) {
    static Event *awaited; // not in Late, because MinGW frees a thread's variables before it calls their destructors
    struct Late {
        ~Late() { awaited->wait(); }
    };
    awaited = &event;
    static thread_local const Late late;
    (void)late;
}

TEST_P(Workers, CloseInAHandlerDoesNotWait) { // PS-08
    Event closed;
    Seen idle;
    PubSub broker = with_topic();
    broker.subscribe("t", "idle", idle.handler([&](const Message &) {
        linger_until(closed);
        return true;
    }));
    broker.publish("t", "x");
    idle.wait_for(1);
    broker.subscribe("t", "closes", [&](const Message &) {
        broker.close();
        closed.set();
        return true;
    });
    broker.publish("t", "y");
    closed.wait();
    broker.close();
}

TEST_P(Workers, PublishTimesOut) { // PS-13
    SubscribeOptions blocks;
    blocks.policy = Policy::block;
    Event given_up;
    PubSubOptions options = with(GetParam());
    options.block_timeout = 1ms;
    PubSub broker(options);
    broker.create_topic("t", {1});
    broker.subscribe(
        "t", "n",
        [&](const Message &m) {
            given_up.wait();
            return m.payload == "b" || broker.publish("t", "b") == 1;
        },
        blocks);
    broker.publish("t", "a");
    EXPECT_THROW(broker.publish("t", "b"), eventbroker::timed_out_error);
    given_up.set();
    EXPECT_TRUE(eventually([&] { return broker.drain() == 0 && !broker.dead_letters("t", "n").empty(); }));
    EXPECT_NE(broker.dead_letters("t", "n").at(0).error.find("full"), std::string::npos)
        << "publish() has waited in a handler";
    EXPECT_EQ(broker.publish("t", "b"), 1) << "the failed call has used an offset";
}

TEST_P(Workers, CloseWakesPublishers) {
    SubscribeOptions blocks;
    blocks.policy = Policy::block;
    Event publishing;
    PubSubOptions options = with(GetParam());
    options.block_timeout = std::chrono::hours(24);
    options.max_attempts = 0; // a dead letter would make room
    PubSub broker(options);
    broker.create_topic("t", {1});
    broker.subscribe("t", "n", refuse, blocks);
    broker.publish("t", "a");
    std::thread publisher([&] {
        publishing.set();
        EXPECT_THROW(broker.publish("t", "b"), eventbroker::closed_error);
    });
    publishing.wait();
    broker.close();
    publisher.join();
}

/// A handler that must get all messages in order, one at a time.
struct Watched {
    std::atomic<int> inside{0};
    std::atomic<std::int64_t> last{-1};
    std::atomic<int> calls{0};

    bool call(const Message &message) {
        note_thread();
        EXPECT_EQ(inside++, 0) << "two calls at once";
        EXPECT_GT(message.offset, last);
        last = message.offset;
        ++calls;
        return --inside == 0;
    }
};

TEST_P(Workers, DeliverEveryMessageOnceInOrder) { // PS-10
    constexpr int subscribers = 8;
    constexpr int senders = 4;
    constexpr int per_sender = 500;
    Watched watched[subscribers];
    PubSub broker = with_topic();
    for (int i = 0; i < subscribers; ++i) {
        broker.subscribe("t", "n" + std::to_string(i), [&watched, i](const Message &m) { return watched[i].call(m); });
    }
    std::vector<std::thread> threads;
    for (int i = 0; i < senders; ++i) {
        threads.emplace_back([&] {
            for (int n = 0; n < per_sender; ++n) {
                broker.publish("t", "x");
                broker.drain();
            }
        });
    }
    for (std::thread &thread : threads) {
        thread.join();
    }
    broker.wait_idle(hang_limit);
    broker.close();
    for (const Watched &one : watched) {
        EXPECT_EQ(one.calls, senders * per_sender);
    }
}

TEST_P(Workers, SubscribeAndUnsubscribeDuringPublish) { // PS-08
    constexpr int rounds = 300;
    std::atomic<bool> done{false};
    std::atomic<int> running{0};
    PubSub broker = with_topic(100);
    std::thread publisher([&] {
        while (!done) {
            broker.publish("t", "x");
        }
    });
    std::vector<std::thread> threads;
    for (int i = 0; i < 3; ++i) {
        threads.emplace_back([&, name = "n" + std::to_string(i)] {
            for (int round = 0; round < rounds; ++round) {
                broker.subscribe("t", name, [&running](const Message &m) {
                    ++running;
                    return --running >= 0 && m.offset % 3 != 0;
                });
                std::this_thread::yield();
                EXPECT_TRUE(broker.unsubscribe("t", name));
            }
        });
    }
    for (std::thread &thread : threads) {
        thread.join();
    }
    done = true;
    publisher.join();
    broker.close();
    EXPECT_EQ(running, 0);
}

TEST_P(Workers, UnsubscribeFromAGroupLosesNoMessage) { // PS-08, PS-14
    SubscribeOptions grouped;
    grouped.group = "g";
    constexpr int count = 400;
    std::atomic<int> confirmed{0};
    std::atomic<std::int64_t> attempts{0};
    PubSub broker = with_topic();
    const auto handler = [&](const Message &m) {
        attempts += m.attempt;
        ++confirmed;
        return true;
    };
    broker.subscribe("t", "stays", handler, grouped);
    std::thread comes_and_goes([&] {
        for (int i = 0; i < count; ++i) {
            broker.subscribe("t", "goes", handler, grouped);
            broker.publish("t", "x");
            broker.unsubscribe("t", "goes");
        }
    });
    comes_and_goes.join();
    broker.wait_idle(hang_limit);
    EXPECT_EQ(confirmed, count);
    EXPECT_EQ(attempts, count) << "an attempt was counted without a call of a handler";
}

TEST_P(Workers, ReplaceThreadsThatAHandlerEnds) { // PS-03
    SKIP_IF(no_thread_exit);
    Seen seen;
    PubSub broker = with_topic();
    broker.subscribe("t", "n", seen.handler([](const Message &m) {
        note_thread();
        if (m.attempt < 8) {
            end_thread();
        }
        return true;
    }));
    broker.publish("t", "a");
    EXPECT_TRUE(eventually([&] { return broker.drain() == 0 && broker.offset("t", "n") == 1; }));
    EXPECT_EQ(seen.messages().size(), 8U);
    broker.close();
}

/// Creates a pool with a short handler_timeout.
PubSub impatient(std::int64_t workers) {
    PubSubOptions options = with(Dispatcher::pool);
    options.workers = workers;
    options.handler_timeout = 10ms;
    options.max_attempts = 1;
    PubSub broker(options);
    broker.create_topic("t");
    return broker;
}

TEST(Pool, LateHandlerHasFailed) { // PS-11
    Event late;
    Seen others;
    Seen after;
    PubSub broker = impatient(1);
    broker.subscribe("t", "slow", [&](const Message &m) {
        if (m.offset == 0) {
            late.wait();
        }
        return after.add(m) > 0;
    });
    broker.subscribe("t", "other", others.handler());
    broker.publish("t", "a");
    broker.wait_idle(hang_limit);
    others.wait_for(1); // on another thread; on a busy machine that call is late, too, and wait_idle leaves it out
    EXPECT_EQ(others.messages().size(), 1U);
    EXPECT_EQ(broker.dead_letters("t", "slow").at(0).attempts, 1);
    broker.publish("t", "b");
    others.wait_for(2);
    EXPECT_EQ(after.messages().size(), 0U) << "two calls at once";
    late.set();
    after.wait_for(2);
    broker.wait_idle(hang_limit);
    EXPECT_EQ(after.messages().size(), 2U);
}

TEST(Pool, CloseDoesNotWaitForLateHandlers) { // PS-11
    Event began;
    const auto late = std::make_shared<Event>();
    const auto ended = std::make_shared<Event>();
    {
        PubSub broker = impatient(2);
        broker.subscribe("t", "n", [&began, late, ended](const Message &) {
            began.set();
            late->wait();
            ended->set();
            return true;
        });
        broker.publish("t", "a");
        began.wait(); // possibly after the timeout
        broker.wait_idle(hang_limit);
        broker.close();
        EXPECT_GT(late.use_count(), 1) << "the running handler has been destroyed";
    }
    late->set();
    ended->wait();
    EXPECT_TRUE(eventually([&] { return late.use_count() == 1; })) << "the handler still exists";
}

TEST(Pool, ReplacesLateThreads) { // PS-11
    constexpr int lost = 6;
    Event late;
    std::atomic<int> returned{0};
    Seen seen;
    PubSub broker = impatient(2);
    for (int i = 0; i < lost; ++i) {
        broker.subscribe("t", "lost" + std::to_string(i), [&](const Message &m) {
            if (m.offset == 0) {
                late.wait();
                ++returned;
            }
            return true;
        });
    }
    broker.subscribe("t", "n", seen.handler());
    broker.publish("t", "a");
    seen.wait_for(1);
    late.set();
    EXPECT_TRUE(eventually([&] { return returned == lost; }));
    for (int i = 0; i < 100; ++i) {
        broker.publish("t", "b");
    }
    broker.wait_idle(hang_limit);
    EXPECT_EQ(seen.messages().size(), 101U);
}

TEST(Drain, OnSeveralThreads) { // PS-10
    constexpr int count = 2000;
    Watched watched[4];
    std::atomic<std::int64_t> confirmed{0};
    PubSub broker;
    broker.create_topic("t");
    for (int i = 0; i < 4; ++i) {
        broker.subscribe("t", "n" + std::to_string(i), [&watched, i](const Message &m) { return watched[i].call(m); });
    }
    std::vector<std::thread> threads;
    for (int i = 0; i < 4; ++i) {
        threads.emplace_back([&] {
            for (int n = 0; n < count / 4; ++n) {
                broker.publish("t", "x");
                confirmed += broker.drain();
            }
        });
    }
    for (std::thread &thread : threads) {
        thread.join();
    }
    std::thread([&] {
        confirmed += broker.drain();
    }).join(); // on a new thread, because note_thread() expects its thread to end
    EXPECT_EQ(confirmed, 4 * count);
}

} // namespace
