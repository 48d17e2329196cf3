// Without memory, calls throw std::bad_alloc and have no effect. This program replaces operator new.
#include "options.hpp"
#include "seen.hpp"
#include "system.hpp"
#include "throws.hpp"

#include <eventbroker/event.hpp>
#include <eventbroker/message.hpp>
#include <eventbroker/pubsub.hpp>
#include <gtest/gtest.h>

#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <new>

namespace {

/// The number of allocations that will succeed on this thread. If it is negative, all will.
thread_local int allowance = -1;

/// Larger allocations fail on this thread.
thread_local std::size_t largest = SIZE_MAX;

/// The number of allocations that are not freed, in all threads.
std::atomic<int> allocations{0};

/// The same for the arrays of a MiB or more.
std::atomic<int> large_arrays{0};
thread_local void *last_large_array = nullptr;

} // namespace

void *operator new(std::size_t size) {
    if (allowance == 0 || size > largest) {
        throw std::bad_alloc();
    }
    allowance -= allowance > 0;
    if (void *memory = std::malloc(size == 0 ? 1 : size)) {
        ++allocations;
        return memory;
    }
    throw std::bad_alloc();
}

void operator delete(void *memory) noexcept {
    allocations -= memory != nullptr;
    std::free(memory);
}

void operator delete(void *memory, std::size_t) noexcept { operator delete(memory); }

// A sanitizer's versions of these do not call the ones above.
void *operator new[](std::size_t size) {
    void *memory = operator new(size);
    if (size >= 1 << 20) {
        ++large_arrays;
        last_large_array = memory;
    }
    return memory;
}

void operator delete[](void *memory) noexcept {
    if (memory != nullptr && memory == last_large_array) {
        --large_arrays;
        last_large_array = nullptr;
    }
    operator delete(memory);
}

void operator delete[](void *memory, std::size_t) noexcept { operator delete[](memory); }

namespace {

using eventbroker::EventBroker;

/// Repeats the call, with one more allocation allowed each time, until it succeeds. Returns how often it has failed.
template <typename Call>
int failures_until_success(Call call) {
    for (int limit = 0;; ++limit) {
        allowance = limit;
        try {
            call();
            allowance = -1;
            return limit;
        } catch (const std::bad_alloc &) {
            allowance = -1;
        }
    }
}

TEST(Memory, FailedPollGivesRecordsBack) {
    EventBroker broker(1);
    broker.create("t", 3);
    broker.join("t", "g", "m");
    const std::string payload(1000, 'x'); // too long for the buffer inside a std::string
    for (int p = 0; p < 3; ++p) {
        EXPECT_EQ(broker.publish("t", p, payload), 0);
    }
    std::vector<eventbroker::BrokerRecord> records;
    EXPECT_EQ(failures_until_success([&] { records = broker.poll("t", "g", "m", 64); }), 4);
    EXPECT_EQ(records.size(), 3U);
}

TEST(Memory, FailedPollOfAConsumerGivesRecordsBack) {
    EventBroker broker(1);
    broker.create("t", 3);
    eventbroker::Topic topic = broker.topic("t");
    eventbroker::Consumer consumer = topic.join("g", "m");
    for (int p = 0; p < 3; ++p) {
        EXPECT_EQ(topic.publish(p, std::string(1000, 'x')), 0);
    }
    std::vector<eventbroker::BrokerRecord> records;
    EXPECT_EQ(failures_until_success([&] { records = consumer.poll(64); }), 4);
    EXPECT_EQ(records.size(), 3U);
}

TEST(Memory, FailedNextGivesRecordsBack) {
    EventBroker broker(1);
    broker.create("t", 3);
    eventbroker::Consumer consumer = broker.topic("t").join("g", "m");
    for (int p = 0; p < 3; ++p) {
        EXPECT_EQ(broker.publish("t", p, std::string(1000, 'x')), 0);
    }
    eventbroker::Taken taken;
    EXPECT_EQ(failures_until_success([&] { taken = consumer.next({}, 3); }), 4);
    ASSERT_EQ(taken.records.size(), 3U);
    EXPECT_EQ(taken.records[0].attempt, 1);
}

TEST(Memory, FailedSendHasNoEffect) {
    EventBroker broker(1);
    broker.create("t", 1);
    const eventbroker::SendOptions options{std::string(100, 'k'), {17, {"a", "b"}}};
    EXPECT_GE(failures_until_success([&] { broker.send("t", "x", options); }), 1);
    eventbroker::Consumer consumer = broker.topic("t").join("g", "m");
    eventbroker::Taken taken;
    EXPECT_EQ(failures_until_success([&] { taken = consumer.next({}, 1); }), 2);
    EXPECT_EQ(taken.records.at(0).attributes.key(), options.key->text());
}

TEST(Memory, FailedCallsHideNoReceipt) {
    EventBroker broker(100);
    broker.create("t", 1);
    std::vector<eventbroker::ProducerRecord> records(20, "x");
    records[0].set_id("first");
    EXPECT_GE(failures_until_success([&] { broker.send_many("t", records); }), 3);
    records[0].set_id("second");
    EXPECT_GE(failures_until_success([&] { broker.send_many("t", records); }), 3);
    eventbroker::Sender sender = broker.start_send_many("t", records);
    std::vector<eventbroker::Receipt> receipts;
    EXPECT_EQ(failures_until_success([&] { receipts = sender.stop(); }), 2);
    EXPECT_EQ(receipts.at(0), (eventbroker::Receipt{0, 20, true}));
    EXPECT_EQ(receipts.at(1), (eventbroker::Receipt{0, 40, false}));
}

TEST(Memory, NextReturnsWhatItHasSettled) {
    EventBroker broker(2);
    broker.create("t", 1);
    eventbroker::Consumer consumer = broker.topic("t").join("g", "m");
    EXPECT_EQ(broker.publish("t", 0, "x"), 0);
    EXPECT_EQ(broker.publish("t", 0, "y"), 1);
    const eventbroker::Taken first = consumer.next({}, 1);
    const std::vector<eventbroker::Settlement> done(first.records.begin(), first.records.end());
    eventbroker::Taken second;
    EXPECT_EQ(failures_until_success([&] { second = consumer.next(done, 1); }), 1);
    EXPECT_EQ(second.settled, std::vector<std::int32_t>{1});
    EXPECT_EQ(second.records.size(), 0U);
    EXPECT_EQ(consumer.next({}, 1).records.at(0).payload, "y");
}

TEST(Memory, LoopNeedsNoMemoryForARecord) {
    EventBroker broker(10);
    broker.create("t", 1);
    eventbroker::Records records = broker.consume("t", "g");
    for (const std::size_t size : {1U, 1000U, 1024U}) {
        EXPECT_GE(broker.publish("t", 0, std::string(size, 'x')), 0);
    }
    broker.send("t", "", {std::string(1024, 'k')});
    auto record = records.begin();
    allowance = 0;
    ++record;
    ++record;
    ++record;
    allowance = -1;
    EXPECT_EQ(record->attributes.key().size(), 1024U);
}

TEST(Memory, FailedServeHasNoEffect) {
    EventBroker broker(1);
    broker.create("t", 1);
    EXPECT_EQ(broker.publish("t", 0, "x"), 0);
    std::optional<eventbroker::Service> service;
    EXPECT_GE(failures_until_success([&] { service = broker.serve("t", "g", [](const auto &) {}, {2}); }), 10);
    EXPECT_EQ(broker.describe("t").groups.at(0).members.size(), 1U);
    service->wait_idle();
}

TEST(Memory, HandlerThatEndsItsThreadLosesNoRecord) {
    SKIP_IF(no_thread_exit);
    EventBroker broker(1);
    broker.create("t", 1);
    EXPECT_EQ(broker.publish("t", 0, "x"), 0);
    const eventbroker::Service service = broker.serve("t", "g", [](const auto &) {
        allowance = 0;
        end_thread();
    });
    EXPECT_TRUE(eventually([&] { return broker.describe("t").groups.at(0).members.empty(); }));
    for (const eventbroker::HeldRecord &record : broker.consume("t", "g")) {
        EXPECT_EQ(record.attempt, 2);
        break;
    }
}

TEST(Memory, OverdueWorkersAreFreedWhileTheServiceRuns) {
    constexpr int records = 60;
    EventBroker broker(records); // also the room for dead letters
    broker.create("t", 1);
    eventbroker::ServeOptions options = without_backoff(1, 1);
    options.handler_timeout = 1ms;
    const auto handler = [](const auto &record) { eventually([&] { return record.revoked(); }); };
    const eventbroker::Service service = broker.serve("t", "g", handler, options);
    const int before = allocations;
    for (int i = 0; i < records; ++i) {
        broker.send("t", "x");
        broker.wait_idle("t", "g", hang_limit);
    }
    // The threads that have ended last are joined when the next handler is overdue.
    EXPECT_TRUE(eventually([&] { return allocations - before < records / 2; })) << allocations - before;
}

TEST(Memory, FailedBatchHasNoEffect) {
    EventBroker broker(1);
    broker.create("t", 2);
    broker.join("t", "g", "m");
    const std::vector<eventbroker::BrokerMessage> messages{{0, "x"}, {1, "y"}};
    std::vector<std::int64_t> offsets;
    EXPECT_EQ(failures_until_success([&] { offsets = broker.publish_many("t", messages); }), 1);
    EXPECT_EQ(offsets, (std::vector<std::int64_t>{0, 0}));
    ASSERT_EQ(broker.poll("t", "g", "m", 64).size(), 2U);
    const std::vector<eventbroker::BrokerPosition> positions{{0, 0}, {1, 0}};
    std::vector<bool> acked;
    EXPECT_GE(failures_until_success([&] { acked = broker.ack_many("t", "g", "m", positions); }), 2);
    EXPECT_EQ(acked, (std::vector<bool>{true, true}));
}

TEST(Memory, TooLargeArgumentsAreRefusedWithoutACopy) {
    EventBroker broker(1);
    broker.create("t", 1);
    eventbroker::Consumer consumer = broker.topic("t").join("g", "m");
    const std::string fits(1024, 'x');
    const std::string too_long(1 << 20, 'x');
    const std::vector<eventbroker::BrokerMessage> long_payloads(1024, {0, too_long});
    const std::vector<eventbroker::BrokerMessage> many(10000, {0, fits});
    const std::vector<eventbroker::BrokerPosition> positions(300000, {0, 0});
    const std::vector<eventbroker::Settlement> settlements(300000, {0, 1});
    const eventbroker::SendOptions long_key{std::string(5 << 20, 'k')}, many_headers{"", {5000, {"n", fits}}};
    largest = 4 << 20;
    EXPECT_TRUE(refuses("messages", [&] { (void)broker.publish_many("t", long_payloads); }));
    EXPECT_TRUE(refuses("messages", [&] { (void)broker.publish_many("t", many); }));
    EXPECT_TRUE(refuses("positions", [&] { broker.ack_many("t", "g", "m", positions); }));
    EXPECT_TRUE(refuses("settlements", [&] { consumer.next(settlements, 0); }));
    EXPECT_TRUE(refuses("key", [&] { broker.send("t", "", long_key); }));
    EXPECT_TRUE(refuses("headers", [&] { broker.send("t", "", many_headers); }));
    largest = SIZE_MAX;
}

TEST(Memory, BatchesAreWholeIfThePayloadsFit) {
    for (const std::int64_t max_payload : {0, 2000}) {
        EventBroker broker(10, {max_payload});
        broker.create("t", 1);
        const std::string fits(max_payload == 0 ? 1024 : 2000, 'x');
        const std::vector<eventbroker::BrokerMessage> messages(2, {0, fits});
        EXPECT_EQ(broker.publish_many("t", messages).size(), 2U);
        EXPECT_EQ(EventBroker::from_handle(broker.handle()).publish_many("t", messages).size(), 2U);
    }
}

TEST(Memory, FailedTopicDoesNotLeak) {
    const std::string name(64, 't'); // too long for the buffer inside a std::string
    EventBroker broker(1);
    broker.create(name, 1);
    EXPECT_GE(failures_until_success([&] { (void)broker.topic(name); }), 1);
    eventbroker::Topic topic = broker.topic(name);
    EXPECT_GE(failures_until_success([&] { topic.join("g", "m"); }), 1);
}

TEST(Memory, FailedJoinHasNoEffect) {
    EventBroker broker(1);
    broker.create("t", 1);
    EXPECT_EQ(broker.publish("t", 0, "x"), 0);
    broker.join("t", "g", "a");
    ASSERT_EQ(broker.poll("t", "g", "a", 1).size(), 1U);
    allowance = 0;
    EXPECT_THROW(broker.join("t", "g", "A"), std::bad_alloc);
    EXPECT_THROW(broker.join_with("t", "g", "A"), std::bad_alloc);
    allowance = -1;
    EXPECT_TRUE(broker.ack("t", "g", "a", 0, 0)) << "the member has joined";
}

TEST(Memory, FailedPollRepeatsTheDelivery) {
    eventbroker::MessageBroker broker(1);
    broker.create_topic("t");
    broker.publish("t", std::string(1000, 'x'));
    std::optional<eventbroker::Delivery> delivery;
    EXPECT_EQ(failures_until_success([&] { delivery = broker.poll("t", "g"); }), 2);
    ASSERT_TRUE(delivery);
    EXPECT_EQ(delivery->attempt, 1) << "the failed poll counts as an attempt";
    EXPECT_TRUE(broker.ack("t", "g", 0, 1));
}

TEST(Memory, FailedSubscribeHasNoEffect) {
    using eventbroker::Dispatcher;
    for (const Dispatcher dispatcher : {Dispatcher::synchronous, Dispatcher::lanes, Dispatcher::pool}) {
        eventbroker::PubSubOptions options;
        options.dispatcher = dispatcher;
        eventbroker::PubSub broker(options);
        broker.create_topic("t");
        const std::string name(40, 'n'); // too long for the buffer inside a std::string
        EXPECT_GE(failures_until_success([&] { broker.subscribe("t", name, [](const auto &) { return true; }); }), 3);
        EXPECT_TRUE(broker.unsubscribe("t", name));
    }
}

TEST(Memory, FailedMessageIsAFailedAttempt) {
    eventbroker::PubSub broker;
    broker.create_topic("t");
    broker.subscribe("t", "n", [](const eventbroker::Message &) { return true; });
    broker.publish("t", std::string(1000, 'x'));
    EXPECT_GE(failures_until_success([&] { broker.drain(); }), 1);
    EXPECT_EQ(broker.status("t", "n").attempts, 1);
    EXPECT_EQ(broker.drain(), 1);
}

TEST(Memory, IdleThreadsFreeTheFramesOfLargeMessages) {
    using eventbroker::Dispatcher;
    for (const Dispatcher dispatcher : {Dispatcher::lanes, Dispatcher::pool}) {
        const std::string large(1 << 20, 'x');
        const int before = large_arrays;
        std::atomic<int> whole{0};
        eventbroker::PubSub broker({.dispatcher = dispatcher, .max_payload = 1 << 20});
        broker.create_topic("t");
        for (const char *name : {"a", "b", "c"}) {
            broker.subscribe("t", name, [&](const eventbroker::Message &message) {
                whole += message.payload == large || message.payload == "small";
                return true;
            });
        }
        for (const std::string &payload : {large, std::string("small"), large}) {
            broker.publish("t", payload);
        }
        const auto end = std::chrono::steady_clock::now() + hang_limit;
        while ((whole < 9 || large_arrays > before) && std::chrono::steady_clock::now() < end) {
            std::this_thread::sleep_for(1ms);
        }
        EXPECT_EQ(whole, 9);
        EXPECT_EQ(large_arrays, before);
    }
}

TEST(Memory, FailedBrokerDoesNotLeak) {
    eventbroker::PubSubOptions options;
    options.dispatcher = eventbroker::Dispatcher::pool;
    EXPECT_GE(failures_until_success([&] { eventbroker::PubSub broker(options); }), 10);
}

} // namespace
