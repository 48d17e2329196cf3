// Services of EventBroker::serve.
#include "seen.hpp"
#include "throws.hpp"

#include <eventbroker/event.hpp>

#include <pthread.h>

#include <algorithm>
#include <atomic>
#include <optional>

namespace {

using eventbroker::EventBroker;
using eventbroker::HeldRecord;
using eventbroker::ServeOptions;
using eventbroker::Service;

/// Options for handlers that fail on purpose.
ServeOptions quiet(std::int64_t workers = 1, std::int64_t max_attempts = 3) {
    ServeOptions options{workers, max_attempts, 0ms};
    options.on_error = [](const HeldRecord &, const std::exception_ptr &) {};
    return options;
}

EventBroker with_records(int partitions) {
    EventBroker broker(1000);
    broker.create("t", partitions);
    for (int p = 0; p < partitions; ++p) {
        EXPECT_EQ(broker.publish("t", p, std::to_string(p)), 0);
    }
    return broker;
}

TEST(Service, SettlesTheRecordAsTheHandlerEnds) {
    EventBroker broker = with_records(4);
    std::mutex mutex;
    std::vector<std::string> errors;
    ServeOptions options = quiet(2, 2);
    options.on_error = [&](const HeldRecord &record, const std::exception_ptr &error) {
        const std::lock_guard guard(mutex); // pthread_exit unlocks it
        errors.push_back(record.payload + " " + std::to_string(record.attempt) + " " +
                         eventbroker::detail::describe(error));
        if (record.payload != "2") {
            pthread_exit(nullptr);
        }
    };
    const auto handler = [](const HeldRecord &record) {
        if (record.payload == "1") {
            throw std::runtime_error("always");
        }
        if (record.payload == "2" && record.attempt == 1) {
            throw 17;
        }
        if (record.payload == "3" && record.attempt == 1) {
            pthread_exit(nullptr);
        }
    };
    {
        const Service service = broker.serve("t", "g", handler, options);
        broker.wait_idle("t", "g");
    }
    std::sort(errors.begin(), errors.end());
    EXPECT_EQ(errors, (std::vector<std::string>{"1 1 always", "1 2 always", "2 1 unknown exception",
                                                "3 1 the handler ended its thread"}));
    const auto letters = broker.dead_letters("t", "g");
    ASSERT_EQ(letters.size(), 1U);
    EXPECT_EQ(letters[0].payload, "1");
    EXPECT_TRUE(broker.describe("t").groups.at(0).members.empty());
}

TEST(Service, StopReturnsTheRecordsOfLateHandlers) {
    EventBroker broker = with_records(2);
    Event began;
    Event go_on;
    std::atomic<bool> ended{false};
    const auto handler = [&](const HeldRecord &record) {
        if (record.payload == "0") {
            began.set();
            go_on.wait();
            EXPECT_TRUE(record.revoked());
            ended = true;
        }
    };
    {
        Service service = broker.serve("t", "g", handler, {2, 3, 0ms, "m"});
        began.wait();
        EXPECT_TRUE(eventually([&] { return broker.describe("t").partitions[1].retained == 0; }));
        for (int call = 0; call < 2; ++call) {
            const std::vector<HeldRecord> late = service.stop(1ms);
            ASSERT_EQ(late.size(), 1U);
            EXPECT_EQ(late[0].payload, "0");
        }
        for (const HeldRecord &record : broker.consume("t", "g", {3, 0ms, std::nullopt, "m"})) {
            EXPECT_EQ(record.attempt, 1);
            go_on.set();
            EXPECT_TRUE(service.stop().empty());
            EXPECT_TRUE(record.ack()) << "the late handler has settled it, or removed the new member";
            break;
        }
    }
    EXPECT_TRUE(ended);
}

TEST(Service, DrainHandlesAllRecordsFirst) {
    EventBroker broker = with_records(9);
    std::atomic<int> handled{0};
    const auto fails_first = [&](const HeldRecord &record) {
        record.attempt == 1 ? static_cast<void>(record.retry()) : static_cast<void>(++handled);
    };
    Service service = broker.serve("t", "g", fails_first, {2, 3, 1ms});
    EXPECT_TRUE(service.drain().empty());
    EXPECT_EQ(handled, 9);
}

TEST(Service, DestructorWaitsForLateHandlers) {
    EventBroker broker = with_records(1);
    Event began;
    std::atomic<bool> ended{false};
    {
        Service service = broker.serve("t", "g", [&](const HeldRecord &) {
            began.set();
            std::this_thread::sleep_for(50ms); // longer than the destructor takes if it does not wait
            ended = true;
        });
        began.wait();
        EXPECT_EQ(service.stop(0ms).size(), 1U);
    }
    EXPECT_TRUE(ended);
}

TEST(Service, HandlersStopTheService) {
    EventBroker broker = with_records(3);
    std::atomic<int> inside{0};
    std::atomic<Service *> running{nullptr};
    Service service = broker.serve("t", "g",
                                   [&](const HeldRecord &) {
                                       ++inside;
                                       EXPECT_TRUE(eventually([&] { return inside == 3 && running != nullptr; }));
                                       EXPECT_TRUE(running.load()->stop().empty());
                                   },
                                   {3});
    running = &service;
    EXPECT_TRUE(eventually([&] { return broker.describe("t").groups.at(0).members.empty(); }));
    for (const auto &partition : broker.describe("t").partitions) {
        EXPECT_EQ(partition.retained, 0) << "a record was not acknowledged";
    }
}

// A handler that calls exit() does this to a static Service.
TEST(Service, EndsIfAHandlerDestroysIt) {
    EventBroker broker = with_records(1);
    Event created;
    Event destroyed;
    std::optional<Service> service;
    ServeOptions options;
    options.on_revoked = [](const auto &) {};
    service = broker.serve(
        "t", "g",
        [&](const HeldRecord &record) {
            created.wait();
            service.reset();
            EXPECT_TRUE(record.revoked());
            destroyed.set();
        },
        options);
    created.set();
    destroyed.wait();
    EXPECT_TRUE(broker.describe("t").groups.at(0).members.empty());
}

TEST(Service, WaitIdleThrowsTheFirstError) {
    EventBroker broker = with_records(1);
    ServeOptions options = quiet();
    options.backoff = 24h;
    Service service = broker.serve(
        "t", "g", [](const HeldRecord &) { throw std::domain_error("no route"); }, options);
    EXPECT_EQ(thrown<std::domain_error>([&] { service.wait_idle(); }), "no route");
    EXPECT_NE(thrown<eventbroker::timed_out_error>([&] { service.wait_idle(20ms); }), "");
    broker.delete_topic("t");
    EXPECT_TRUE(refuses("topic", [&] { service.wait_idle(); }));
}

TEST(Service, ReportsRebalances) {
    using Partitions = std::vector<std::int32_t>;
    for (const bool leaves_during_a_report : {false, true}) {
        EventBroker broker = with_records(2);
        std::vector<Partitions> changes;
        Event assigned;
        Event left;
        ServeOptions options;
        options.on_assigned = [&](const Partitions &partitions) {
            changes.push_back(partitions);
            assigned.set();
            if (leaves_during_a_report) {
                left.wait();
            }
        };
        options.on_revoked = [&](const Partitions &partitions) { changes.push_back(partitions); };
        options.member = "m";
        std::optional<Service> service = broker.serve(
            "t", "g", [](const HeldRecord &) {}, options);
        assigned.wait();
        service->stop();
        const eventbroker::Consumer next = broker.topic("t").join("g", "m");
        left.set();
        service.reset(); // does not wait for the next member with this name
        EXPECT_EQ(changes, (std::vector<Partitions>{{0, 1}, {0, 1}}));
    }
}

TEST(Service, LeavesALaterMemberOfItsNameAlone) {
    EventBroker broker = with_records(1);
    const auto replace = [&](const HeldRecord &) {
        broker.leave("t", "g", "m");
        broker.join("t", "g", "m");
    };
    EXPECT_TRUE(refuses("member", [&] { broker.serve("t", "g", replace, {1, 3, 0ms, "m"}).wait_idle(hang_limit); }));
    EXPECT_EQ(broker.poll("t", "g", "m", 1).size(), 1U);
}

TEST(Service, RefusesWrongOptions) {
    EventBroker broker = with_records(1);
    const auto handler = [](const HeldRecord &) {};
    const std::pair<const char *, ServeOptions> wrong[] = {
        {"workers", {0}},          {"workers", {1025}},         {"max_attempts", {1, -1}},
        {"backoff", {1, 3, -1ms}}, {"member", {1, 3, 0ms, ""}},
    };
    for (const auto &[option, options] : wrong) {
        EXPECT_TRUE(refuses(option, [&, &given = options] { (void)broker.serve("t", "g", handler, given); }));
    }
    EXPECT_TRUE(refuses("handler", [&] { (void)broker.serve("t", "g", nullptr); }));
    EXPECT_TRUE(broker.groups("t").empty()) << "a member has joined";
    EXPECT_TRUE(refuses("timeout", [&] { broker.serve("t", "g", handler).stop(-1ms); }));
    broker.join("t", "g", "m");
    EXPECT_TRUE(refuses("member", [&] { (void)broker.serve("t", "g", handler, {1, 3, 0ms, "m"}); }));
    EXPECT_TRUE(refuses("member", [&] { (void)broker.consume("t", "g", {3, 0ms, std::nullopt, "m"}); }));
}

} // namespace
