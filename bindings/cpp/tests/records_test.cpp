// Loops over EventBroker::consume: iterators, copies and conventions. The corpus has the rules of all languages.
#include "options.hpp"
#include "seen.hpp"
#include "throws.hpp"

#include <eventbroker/event.hpp>

#include <future>
#include <optional>

namespace {

using eventbroker::ConsumeOptions;
using eventbroker::EventBroker;
using eventbroker::HeldRecord;
using eventbroker::Records;

// 0 is no duration.
constexpr auto retries_with_zero = [](auto &record) -> decltype(void(record.retry_because(0, "why"))) {};
static_assert(!std::is_invocable_v<decltype(retries_with_zero), HeldRecord &>);

// A time below a millisecond does not compile.
static_assert(!std::is_assignable_v<decltype(ConsumeOptions::backoff) &, std::chrono::microseconds>);
static_assert(!std::is_assignable_v<decltype(ConsumeOptions::backoff) &, std::chrono::duration<double>>);

/// A broker whose topic has the records "first" and "second" in one partition.
EventBroker with_two_records() {
    EventBroker broker(10);
    broker.create("t", 1);
    EXPECT_EQ(broker.publish("t", 0, "first"), 0);
    EXPECT_EQ(broker.publish("t", 0, "second"), 1);
    return broker;
}

TEST(Records, IteratorGivesItsRecordBack) {
    EventBroker broker = with_two_records();
    Records records = broker.consume("t", "g", until_idle());
    for (int loop = 0; loop < 2; ++loop) {
        const Records::Iterator record = records.begin();
        EXPECT_EQ(record->payload, "first");
        EXPECT_EQ(record->attempt, 1);
    }
}

TEST(Records, HeldRecordSettlesItself) {
    EventBroker broker = with_two_records();
    std::optional<HeldRecord> kept;
    for (const HeldRecord &record : broker.consume("t", "g", until_idle())) {
        if (record.payload == "second") {
            EXPECT_TRUE(record.reject_because("no"));
        } else if (record.attempt == 1) {
            EXPECT_TRUE(refuses("rest", [&] { record.retry_because(-1ms, "later"); }));
            EXPECT_TRUE(refuses("rest", [&] { record.release(25h); }));
            EXPECT_FALSE(record.revoked());
            EXPECT_TRUE(record.retry_because({}, "later"));
            EXPECT_FALSE(record.revoked());
            kept = record;
            EXPECT_FALSE(kept->retry_because("again"));
        }
    }
    EXPECT_EQ(kept->payload, "first");
    EXPECT_FALSE(kept->ack()) << "the member has left";
    EXPECT_EQ(broker.failures("t", "g").size(), 1U);
    broker.close();
    EXPECT_FALSE(kept->ack());
}

TEST(Records, GiveReasons) {
    EventBroker broker = with_two_records();
    const auto loop = [&] {
        for (const HeldRecord &record : broker.consume("t", "g", until_idle(1))) {
            if (record.payload == "second") {
                throw std::runtime_error("unseen");
            }
            record.retry_because("no credit");
        }
    };
    EXPECT_THROW(loop(), std::runtime_error);
    const std::vector<eventbroker::Failure> failures = broker.failures("t", "g");
    ASSERT_EQ(failures.size(), 2U);
    EXPECT_EQ(failures[0].reason, "no credit");
    EXPECT_EQ(failures[1].reason, "an exception left the loop");

    // Lists in braces are delivery numbers.
    EXPECT_EQ(broker.redeliver("t", "g", {}) + broker.discard("t", "g", {}), 0);
    EXPECT_EQ(broker.redeliver("t", "g", {1, 3}), 1);
    EXPECT_EQ(broker.discard("t", "g", {2, 3}), 1);
}

TEST(Records, BatchesOutliveTheirRecords) {
    eventbroker::BrokerOptions limits;
    limits.max_payload = 20000; // more than the first buffer holds
    EventBroker broker(10, limits);
    broker.create("t", 2);
    const std::string large(20000, 'x');
    EXPECT_EQ(broker.publish("t", 0, large) + broker.publish("t", 1, "small"), 0);
    std::vector<std::size_t> sizes;
    for (const eventbroker::Batch &batch : broker.consume("t", "g", until_idle()).batches(64)) {
        sizes.push_back(batch.size());
        EXPECT_EQ(batch[0].payload, large);
    }
    EXPECT_EQ(sizes, std::vector<std::size_t>{2});
    EXPECT_TRUE(broker.describe("t").groups.at(0).members.empty());
}

TEST(Records, EndIfTheBrokerIsClosed) {
    EventBroker broker = with_two_records();
    Records records = broker.consume("t", "g");
    std::future<int> handled = std::async(std::launch::async, [&] {
        int count = 0;
        for (const HeldRecord &record : records) {
            count += record.attempt;
        }
        return count;
    });
    broker.wait_idle("t", "g", hang_limit);
    broker.close();
    EXPECT_EQ(handled.get(), 2);
}

TEST(Records, RefuseValuesThatHaveAMeaningInC) {
    EventBroker broker = with_two_records();
    EXPECT_TRUE(refuses("timeout", [&] { (void)broker.consume("t", "g", until_idle(3, -1ms)); }));
    EXPECT_TRUE(refuses("max_attempts", [&] { (void)broker.consume("t", "g", until_idle(EB_OFF)); }));
    using Option = std::optional<eventbroker::Duration> ConsumeOptions::*;
    const std::pair<const char *, Option> times[] = {{"backoff", &ConsumeOptions::backoff},
                                                     {"max_backoff", &ConsumeOptions::max_backoff},
                                                     {"handler_timeout", &ConsumeOptions::handler_timeout},
                                                     {"retry_for", &ConsumeOptions::retry_for}};
    for (const auto &[name, option] : times) {
        ConsumeOptions options;
        options.*option = std::chrono::milliseconds(EB_OFF);
        EXPECT_TRUE(refuses(name, [&] { (void)broker.consume("t", "g", options); }));
    }
    ConsumeOptions nameless;
    nameless.member = "";
    EXPECT_TRUE(refuses("member", [&] { (void)broker.consume("t", "g", nameless); }));
    EXPECT_TRUE(broker.groups("t").empty()) << "a member has joined";
}

} // namespace
