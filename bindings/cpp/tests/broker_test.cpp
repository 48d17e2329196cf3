// Broker and Logger: what no case can show.
#include "seen.hpp"
#include "throws.hpp"

#include <eventbroker/broker.hpp>

#include <atomic>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <optional>
#include <random>

namespace broker_test {

namespace fs = std::filesystem;
using eventbroker::Broker;
using eventbroker::HeldRecord;
using eventbroker::Logger;
using Level = Logger::Level;

static_assert(std::is_same_v<Broker, eventbroker::EventBroker>);

constexpr auto consumes = [](auto &&b) -> decltype(void(std::forward<decltype(b)>(b).consume("t", "g"))) {};
static_assert(std::is_invocable_v<decltype(consumes), Broker &> && !std::is_invocable_v<decltype(consumes), Broker>);

constexpr auto misplaces_a_header = [](auto &b) -> decltype(void(b.send("t", "x", {"name", "value"}))) {};
static_assert(!std::is_invocable_v<decltype(misplaces_a_header), Broker &>);

TEST(Broker, TakesAPath) {
    const fs::path folder = fs::temp_directory_path() / ("broker-" + std::to_string(std::random_device()()));
    fs::create_directory(folder);
    const fs::path file = folder / u8"b\u00FC\u20AC.db";
    Broker::Options options;
    options.max_payload = 1;
    Broker::at(file, options).create("t", {"g"});
    EXPECT_TRUE(fs::exists(file));
    Broker::at(file).backup(folder / "backup");
    EXPECT_EQ(Broker::at(folder / "backup").groups("t"), std::vector<std::string>{"g"});
    EXPECT_TRUE(refuses("payload", [&] { Broker::at(file).send("t", "xy"); }));
    EXPECT_TRUE(refuses("address", [] { return Broker::at(fs::path("memory:")); }));
    const std::string with_nul = (folder / "cut").string() + '\0' + "off";
    EXPECT_THROW((void)Broker::at(with_nul), std::invalid_argument);
    EXPECT_THROW((void)Broker::at(fs::path(with_nul)), std::invalid_argument);
    EXPECT_THROW(Broker::at(file).backup(with_nul), std::invalid_argument);
    EXPECT_FALSE(fs::exists(folder / "cut"));
    fs::remove_all(folder);
}

TEST(Broker, RefusesNullAndOverflow) {
    Broker broker = Broker::at("memory:");
    broker.create("t");
    const char *null = nullptr;
    EXPECT_TRUE(refuses("id", [&] { broker.send("t", "x", {"key", {}, null}); }));
    EXPECT_TRUE(refuses("payload", [&] { broker.send("t", null, {"key", {}, "id"}); }));
    EXPECT_THROW(broker.send("t", "x", {null}), std::invalid_argument);
    EXPECT_THROW(broker.send("t", "x", {null, {}, "id"}), std::invalid_argument);
    EXPECT_TRUE(refuses("workers", [&] { return broker.serve("t", "g", [](const HeldRecord &) {}, {UINT64_MAX}); }));
}

/// Makes the library log an entry that belongs to no call.
void ask_for_unknown_group() {
    Broker broker = Broker::at("memory:");
    broker.create("t");
    EXPECT_TRUE(broker.failures("t", "biling").empty());
}

/// Makes the library log an entry when the broker closes.
void lose_a_record() {
    Broker broker = Broker::at("memory:");
    broker.create("t");
    static_cast<void>(broker.consume("t", "g"));
    broker.send("t", "x");
}

TEST(Logger, GetsTheFailuresOfPubSub) {
    std::string lines;
    {
        const Logger logger([&](Level, std::string_view line) { lines += line; });
        eventbroker::PubSub broker;
        broker.create_topic("t");
        broker.subscribe("t", "s", [](const eventbroker::Message &m) {
            return m.attempt > 1 ? true : throw std::runtime_error("a\nb");
        });
        broker.publish("t", "x");
        broker.drain();
    }
    EXPECT_EQ(lines, "handler failed: topic=t subscription=s offset=0 attempt=1 then=retry "
                     "error=\"std::runtime_error: a\\nb\"");
}

TEST(Logger, GetsOneWarningForARetryAfterTheService) {
    std::vector<std::string> lines;
    {
        const Logger logger([&](Level, std::string_view line) { lines.emplace_back(line); });
        Broker broker = Broker::at("memory:");
        broker.create("t", {"g"});
        broker.send("t", "x");
        std::optional<HeldRecord> passed_on;
        broker.serve("t", "g", [&](const HeldRecord &record) { passed_on.emplace(record); }).drain();
        EXPECT_FALSE(passed_on->retry_because("late"));
        EXPECT_FALSE(passed_on->reject_because("late"));
    }
    ASSERT_EQ(lines.size(), 1U);
    EXPECT_EQ(lines[0].find("a record is settled too late: topic=t group=g "), 0U);
}

TEST(Logger, GetsEveryKindOfEntry) {
    std::string lines; // needs no lock
    testing::internal::CaptureStderr();
    {
        std::atomic<bool> is_serving = false;
        const Logger logger([&](Level level, std::string_view line) {
            lines += level == Level::info ? "info: " : level == Level::warning ? "warning: " : "error: ";
            lines += std::string(line) + '\n';
            is_serving = is_serving || line.find("serving") == 0;
        });
        Broker broker = Broker::at("memory:");
        broker.create("t", {"g"});
        auto service = broker.serve("t", "g", [](const HeldRecord &) { throw std::runtime_error("no credit"); });
        std::thread running([&] { EXPECT_THROW(eventbroker::run(service), std::invalid_argument); });
        EXPECT_TRUE(eventually([&] { return is_serving.load(); }));
        broker.send("t", "x");
        EXPECT_THROW(service.wait_idle(hang_limit), std::runtime_error);
        broker.delete_topic("t");
        running.join();
        lose_a_record();
        ask_for_unknown_group();
    }
    EXPECT_EQ(testing::internal::GetCapturedStderr(), "");
    for (const char *part :
         {"info: serving", "no credit", "\nerror: ", "warning: records were not handled", "biling"}) {
        EXPECT_NE(lines.find(part), std::string::npos) << part << " in " << lines;
    }
}

TEST(Logger, FollowsAnotherButNeverJoinsIt) {
    EXPECT_TRUE(refuses("logger", [] { const Logger empty(nullptr); }));
    for (int round = 0; round < 50; ++round) {
        std::atomic<int> lines = 0;
        const Logger logger([&](Level, std::string_view) { ++lines; });
        EXPECT_TRUE(refuses("logger", [] { const Logger second([](Level, std::string_view) {}); }));
        ask_for_unknown_group();
        ASSERT_TRUE(eventually([&] { return lines > 0; }));
    }
}

TEST(Logger, MayShareALockWithTheCaller) {
    std::mutex output;
    int lines = 0;
    {
        const Logger logger([&](Level, std::string_view) {
            const std::lock_guard guard(output);
            ++lines;
        });
        const std::lock_guard guard(output);
        lose_a_record();
        lose_a_record();
    }
    EXPECT_EQ(lines, 2);
}

TEST(Logger, EndsIfTheProgramExitsUnderItsLock) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    const auto program = [] {
        static std::mutex output;
        static const Logger logger([](Level, std::string_view) { const std::lock_guard guard(output); });
        const std::lock_guard guard(output);
        lose_a_record();
        ask_for_unknown_group();
        std::exit(3);
    };
    EXPECT_EXIT(program(), testing::ExitedWithCode(3), "records were not handled.*\n.*biling");
}

TEST(Logger, GoesOnIfALineCannotBePrinted) {
    struct Broken : std::streambuf {
        int_type overflow(int_type) override { throw 17; }
    } broken;
    std::streambuf *const original = std::cerr.rdbuf(&broken);
    std::cerr.exceptions(std::ios::badbit);
    int lines = 0;
    {
        const Logger logger([&](Level, std::string_view) { throw ++lines; });
        lose_a_record();
        lose_a_record();
    }
    std::cerr.rdbuf(original);
    std::cerr.exceptions(std::ios::goodbit);
    EXPECT_EQ(lines, 2);
}

TEST(Logger, LeavesToStandardErrorWhatItCannotTake) {
    GTEST_FLAG_SET(death_test_style, "threadsafe"); // with exec(), because the library does not survive a fork
    const auto program = [] {
        {
            const Logger throwing([](Level, std::string_view) { throw std::runtime_error("the log is full"); });
            lose_a_record();
        }
        ask_for_unknown_group();
        static const Logger exiting([](Level, std::string_view) { std::exit(3); });
        lose_a_record();
        std::this_thread::sleep_for(hang_limit);
    };
    EXPECT_EXIT(program(), testing::ExitedWithCode(3), "records were not handled.*\n.*biling");
}

} // namespace broker_test
