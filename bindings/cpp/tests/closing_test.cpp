// Destructors finish the work, and end a wait for room. The corpus has the rules of close() and stop().
#include "options.hpp"
#include "seen.hpp"
#include "system.hpp"

#include <eventbroker/event.hpp>

#include <atomic>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <optional>

namespace {

using eventbroker::EventBroker;
using eventbroker::HeldRecord;
using eventbroker::Service;

/// Returns a broker in memory with the topics t and u, which have the group g.
EventBroker two_topics(std::int64_t capacity = 1000) {
    EventBroker broker(capacity);
    broker.create("t", {"g"});
    broker.create("u", {"g"});
    return broker;
}

void send_hundred(EventBroker &broker) {
    for (int i = 0; i < 100; ++i) {
        broker.send("t", "first");
    }
}

/// Returns a handler that is slower than the sends, so that records wait at the end of the scope.
auto counting(std::atomic<int> &count) {
    return [&count](const auto &) {
        std::this_thread::sleep_for(100us);
        ++count;
    };
}

TEST(Closing, AScopeHandlesItsRecordsAndThoseOfItsHandler) {
    std::atomic<int> handled{0};
    {
        EventBroker broker = two_topics();
        const Service service = broker.serve("t", "g", [&](const HeldRecord &record) {
            counting(handled)(record);
            if (record.payload == "first") {
                broker.send("t", "second");
            }
        });
        send_hundred(broker);
    }
    EXPECT_EQ(handled, 200);
}

TEST(Closing, DoesNotWaitForABatchToFill) {
    std::atomic<std::size_t> handled{0};
    {
        EventBroker broker = two_topics();
        const auto count = [&](const eventbroker::Batch &batch) { handled += batch.size(); };
        const Service service = broker.serve_batches("t", "g", count, {}, {1000, 24h});
        send_hundred(broker);
    }
    EXPECT_EQ(handled, 100U);
}

TEST(Closing, AnAssignmentFinishesTheWork) {
    std::atomic<int> handled{0};
    EventBroker broker = two_topics();
    Service service = broker.serve("t", "g", counting(handled));
    send_hundred(broker);
    service = broker.serve("u", "g", counting(handled));
    EXPECT_EQ(handled, 100);

    service = broker.serve("t", "g", counting(handled));
    send_hundred(broker);
    broker = two_topics();
    EXPECT_EQ(handled, 200);
    EXPECT_FALSE(service.running());
}

TEST(Closing, ABrokerFinishesAPipeline) {
    for (const bool calls_close : {true, false}) {
        std::atomic<int> handled{0};
        std::vector<Service> services;
        {
            EventBroker broker = two_topics();
            services.push_back(broker.serve("t", "g", [&](const HeldRecord &) { broker.send("u", "next"); }));
            services.push_back(broker.serve("u", "g", counting(handled)));
            send_hundred(broker);
            if (calls_close) {
                broker.close();
            }
        }
        EXPECT_EQ(handled, 100);
    }
}

TEST(Closing, MovedAndBorrowedBrokersLeaveTheServicesAlone) {
    std::optional<EventBroker> moved = two_topics();
    const Service service = moved->serve("t", "g", [](const HeldRecord &) {});
    const EventBroker owner = std::move(*moved);
    moved.reset();
    EventBroker::from_handle(owner.handle()).close();
    static_cast<void>(EventBroker::from_handle(owner.handle()));
    EXPECT_TRUE(service.running());
}

TEST(Closing, AnExceptionStopsAServiceAtOnce) {
    EventBroker broker = two_topics();
    std::atomic<int> handled{0};
    Event began;
    try {
        const Service service = broker.serve("t", "g", [&](const HeldRecord &) {
            began.set();
            EXPECT_TRUE(eventually([&] { return !service.running(); }));
            ++handled;
        });
        broker.send_many("t", {"a", "b"});
        began.wait();
        throw 17;
    } catch (int) {
    }
    EXPECT_EQ(handled, 1);
    broker.delete_topic("t");
}

TEST(Closing, AnExceptionClosesABrokerAtOnce) {
    Event began, caught;
    std::atomic<int> handled{0};
    std::optional<Service> service;
    try {
        EventBroker broker = two_topics();
        service = broker.serve("t", "g", [&](const HeldRecord &) { began.set(), caught.wait(), ++handled; });
        broker.send_many("t", {"a", "b"});
        began.wait();
        throw 17;
    } catch (int) {
        caught.set();
    }
    service.reset();
    EXPECT_EQ(handled, 1);
}

TEST(Closing, AServiceFinishesItsWorkIfItHasBegunDuringAnException) {
    struct CleanUp {
        ~CleanUp() {
            EventBroker broker = two_topics();
            const Service service = broker.serve("t", "g", counting(handled));
            send_hundred(broker);
        }
        std::atomic<int> &handled;
    };
    std::atomic<int> handled{0};
    try {
        const CleanUp clean_up{handled};
        throw 17;
    } catch (int) {
    }
    EXPECT_EQ(handled, 100);
}

TEST(Closing, AHandlerMayCloseItsBroker) {
    EventBroker broker = two_topics();
    Service service = broker.serve("t", "g", [&](const HeldRecord &record) { record.ack(), broker.close(); });
    broker.send("t", "a");
    service.wait(hang_limit);
    EXPECT_TRUE(eventually([&] { return broker.handle() == 0; }));
}

TEST(Closing, AHandlerMayBeTheLastOwnerOfItsBroker) {
    std::atomic<int> handled{0};
    auto broker = std::make_shared<EventBroker>(two_topics());
    const std::weak_ptr<EventBroker> watched = broker;
    {
        const Service service =
            broker->serve("t", "g", [broker, &handled](const HeldRecord &record) { counting(handled)(record); });
        send_hundred(*broker);
        broker.reset();
    }
    EXPECT_EQ(handled, 100);
    EXPECT_TRUE(watched.expired());
}

TEST(Closing, AForkedChildWaitsForNothing) {
    SKIP_IF(no_fork);
    Event began, go_on;
    std::optional<EventBroker> broker = two_topics();
    std::optional<Service> service = broker->serve("t", "g", [&](const HeldRecord &) { began.set(), go_on.wait(); });
    broker->send("t", "a");
    began.wait();
    EXPECT_EQ(in_child([&] { service->close(), broker->close(), broker.reset(), service.reset(); }), 0);
    go_on.set();
}

TEST(Closing, StaticObjectsFinishTheWorkAtExit) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    const auto program = [] {
        static std::atomic<int> handled{0};
        static const struct Report {
            ~Report() { std::cerr << "handled " << handled; }
        } report;
        static EventBroker broker = two_topics();
        static const Service service = broker.serve("t", "g", counting(handled));
        send_hundred(broker);
        std::exit(0);
    };
    EXPECT_EXIT(program(), testing::ExitedWithCode(0), "^handled 100$");
}

TEST(Closing, ReportsWhatIsSentToAServiceThatHasEnded) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    const auto program = [] {
        {
            EventBroker broker = two_topics();
            broker.serve("u", "g", [](const HeldRecord &) {}).close();
            const Service upstream = broker.serve("t", "g", [&](const HeldRecord &) { broker.send("u", "next"); });
            send_hundred(broker);
        }
        std::exit(0);
    };
    EXPECT_EXIT(program(), testing::ExitedWithCode(0),
                "^eventbroker: records were not handled: records=100 groups=u/g\n$");
}

/// Has a record in the topic t, and no room in the topic u.
struct Room : testing::Test {
    Room() { broker.send("t", "a"), broker.send("u", "b"); }
    ~Room() override { broker.delete_topic("t"), broker.delete_topic("u"); }

    void send() {
        sends.set();
        broker.send("u", "c", {.timeout = std::nullopt});
    }

    /// Expects that a stop ends the service, and that the record of the handler has lost no attempt.
    void expect_free_stop(Service service) {
        sends.wait();
        EXPECT_TRUE(service.stop(hang_limit).empty());
        expect_first_attempt();
    }

    void expect_first_attempt() {
        auto records = broker.consume("t", "g", until_idle());
        auto record = records.begin();
        ASSERT_TRUE(record != records.end());
        EXPECT_EQ(record->attempt, 1);
    }

    EventBroker broker = two_topics(1);
    Event sends;
};

TEST_F(Room, AStopEndsTheWaitOfAHandlerThroughATopic) {
    expect_free_stop(broker.serve("t", "g", [&](const HeldRecord &) {
        sends.set();
        broker.topic("u").send_many({"c"}, std::nullopt);
    }));
}

TEST_F(Room, AStopEndsTheWaitOfAHandlerForBatches) {
    expect_free_stop(broker.serve_batches("t", "g", [&](const eventbroker::Batch &) { send(); }));
}

TEST_F(Room, AStopEndsTheWaitOfAHandlersSenderButNoOther) {
    eventbroker::Sender unrelated = broker.start_send("u", "d");
    expect_free_stop(broker.serve("t", "g", [&](const HeldRecord &) {
        eventbroker::Sender sender = broker.start_send("u", "c");
        sends.set();
        EXPECT_TRUE(sender.wait_for(hang_limit));
        sender.stop();
    }));
    EXPECT_FALSE(unrelated.wait_for(0ms));
}

TEST_F(Room, AStopEndsTheWaitOfOnError) {
    eventbroker::ServeOptions options;
    options.on_error = [&](const auto &, const auto &) { EXPECT_THROW(send(), eventbroker::full_error); };
    expect_free_stop(broker.serve("t", "g", [](const HeldRecord &) { throw 17; }, options));
}

TEST_F(Room, AStopEndsTheWaitOfACallback) {
    eventbroker::ServeOptions options;
    options.on_revoked = [&](const auto &) { EXPECT_THROW(send(), eventbroker::full_error); };
    broker.serve("t", "g", [](const HeldRecord &) {}, options).close();
    sends.wait();
}

TEST_F(Room, AStopEndsTheWaitOfALoop) {
    {
        auto records = broker.consume("t", "g");
        std::thread stopper([&] { sends.wait(), records.stop(); });
        const auto loop = [&] {
            for ([[maybe_unused]] const HeldRecord &record : records) {
                send();
            }
        };
        EXPECT_THROW(loop(), eventbroker::full_error);
        stopper.join();
    }
    expect_first_attempt();
}

TEST_F(Room, TheDestructorOfPubSubEndsTheWaitsOfItsHandlers) {
    std::atomic<int> full{0};
    {
        eventbroker::PubSub pubsub(with(eventbroker::Dispatcher::lanes));
        pubsub.create_topic("p");
        pubsub.subscribe("p", "s", [&](const eventbroker::Message &message) {
            if (message.offset == 1) { // a delivery that may come with the confirmation of another
                EXPECT_THROW(send(), eventbroker::full_error);
                ++full;
            }
            return true;
        });
        EXPECT_EQ(pubsub.publish("p", "a"), 0);
        EXPECT_EQ(pubsub.publish("p", "b"), 1);
        sends.wait();
    }
    EXPECT_EQ(full, 1);
}

} // namespace
