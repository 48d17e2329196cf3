// Consumer::next: waiting, long payloads, closing and moving. The cases in the folder cases show the rest with next_at.
#include "seen.hpp"
#include "throws.hpp"

#include <eventbroker/event.hpp>

#include <algorithm>
#include <functional>
#include <future>
#include <numeric>

namespace {

using eventbroker::Consumer;
using eventbroker::ConsumerRecord;
using eventbroker::EventBroker;
using eventbroker::Outcome;
using eventbroker::Settlement;
using eventbroker::Taken;

/// A broker whose member has the only record of a topic.
struct Worker {
    explicit Worker(eventbroker::BrokerOptions options = {}) : broker(1, options) {
        broker.create("t", 1);
        EXPECT_EQ(broker.publish("t", 0, "first"), 0);
        consumer = std::make_unique<Consumer>(broker.topic("t").join("g", "m"));
        record = consumer->next({}, 1).records.at(0);
    }

    /// Acknowledges the record on another thread, which then waits for the next one.
    std::future<Taken> wait() {
        std::future<Taken> taken = std::async(std::launch::async, [&] { return consumer->next({record}, 1); });
        EXPECT_TRUE(eventually([&] { return broker.describe("t").partitions[0].retained == 0; }));
        return taken;
    }

    EventBroker broker;
    std::unique_ptr<Consumer> consumer;
    ConsumerRecord record;
};

TEST(Next, WaitsForARecord) {
    Worker worker;
    std::future<Taken> waiting = worker.wait();
    EXPECT_EQ(worker.broker.publish("t", 0, "second"), 1);
    const Taken taken = waiting.get();
    EXPECT_EQ(taken.settled, std::vector<std::int32_t>{1});
    EXPECT_EQ(taken.records, (std::vector<ConsumerRecord>{{"t", 0, 1, "second", 1, worker.record.delivery + 1}}));
}

TEST(Next, StopsWaiting) {
    const std::function<void(Worker &)> reasons[] = {
        [](Worker &worker) { worker.consumer->leave(); },
        [](Worker &worker) { worker.broker.delete_topic("t"); },
        [](Worker &worker) { worker.consumer->close(); },
        [](Worker &worker) { worker.broker.close(); },
    };
    for (const auto &stop : reasons) {
        Worker worker;
        std::future<Taken> waiting = worker.wait();
        stop(worker);
        const Taken taken = waiting.get();
        EXPECT_EQ(taken.settled, std::vector<std::int32_t>{1});
        EXPECT_EQ(taken.records.size(), 0U);
        EXPECT_THROW(worker.consumer->next({}, 1), std::logic_error);
    }
}

TEST(Next, WaitsForALimitedTime) {
    Worker worker;
    const auto begin = std::chrono::steady_clock::now();
    EXPECT_TRUE(worker.consumer->next({}, 1, 0ms).records.empty());
    EXPECT_TRUE(worker.consumer->next({}, 1, 20ms).records.empty());
    EXPECT_GE(std::chrono::steady_clock::now() - begin, 20ms);
    for (const std::chrono::milliseconds wrong : {-1ms, -2ms, std::chrono::milliseconds::max()}) {
        EXPECT_TRUE(refuses("timeout", [&] { worker.consumer->next({}, 1, wrong); }));
    }
}

TEST(Next, ThreadsShareAMember) {
    constexpr int count = 4000;
    EventBroker broker(10);
    broker.create("t", 8);
    Consumer consumer = broker.topic("t").join("g", "m");
    std::atomic<int> acknowledged{0};
    const auto work = [&] {
        std::vector<Settlement> done;
        try {
            for (;;) {
                const Taken taken = consumer.next(done, 2);
                acknowledged += std::accumulate(taken.settled.begin(), taken.settled.end(), 0);
                done.assign(taken.records.begin(), taken.records.end());
            }
        } catch (const eventbroker::closed_error &) {
        }
    };
    std::vector<std::thread> threads;
    for (int i = 0; i < 4; ++i) {
        threads.emplace_back(work);
    }
    for (int i = 0; i < count; ++i) {
        EXPECT_TRUE(eventually([&] { return broker.publish("t", i % 8, "x") >= 0; }));
    }
    EXPECT_TRUE(eventually([&] {
        const auto partitions = broker.describe("t").partitions;
        return std::all_of(partitions.begin(), partitions.end(), [](const auto &p) { return p.retained == 0; });
    }));
    broker.close();
    for (std::thread &thread : threads) {
        thread.join();
    }
    EXPECT_EQ(acknowledged, count);
}

TEST(Next, ReturnsLongPayloads) {
    const std::string payload(EB_EVENT_MAX_PAYLOAD, 'x');
    eventbroker::BrokerOptions options;
    options.max_payload = EB_EVENT_MAX_PAYLOAD;
    EventBroker broker(2, options);
    broker.create("t", 2);
    Consumer consumer = broker.topic("t").join("g", "m");
    for (const int partition : {0, 1, 0}) {
        EXPECT_GE(broker.publish("t", partition, payload), 0);
    }
    const Taken first = consumer.next({}, 64);
    ASSERT_EQ(first.records.size(), 2U);
    EXPECT_EQ(first.records[1].payload, payload);
    Consumer moved = std::move(consumer);
    const Taken second = moved.next({first.records[0], {first.records[1], Outcome::reject}}, 64);
    EXPECT_EQ(second.settled, (std::vector<std::int32_t>{1, 1})) << "settled twice because the buffer was too small";
    ASSERT_EQ(second.records.size(), 1U);
    EXPECT_EQ(second.records[0].payload, payload);
    const std::vector<eventbroker::Failure> failures = broker.failures("t", "g");
    ASSERT_EQ(failures.size(), 1U);
    EXPECT_EQ(failures[0].record, first.records[1]);
    EXPECT_THROW(consumer.next({}, 1), eventbroker::closed_error);
}

} // namespace
