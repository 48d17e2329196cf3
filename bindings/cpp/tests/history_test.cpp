// The history and its starts: their spelling in C++. The cases test the rules.
#include "throws.hpp"

#include <eventbroker/event.hpp>

#include <chrono>
#include <sstream>
#include <type_traits>

namespace history_test {

using namespace std::chrono_literals;
using eventbroker::Start;
using Clock = std::chrono::system_clock;
using Hour = std::chrono::time_point<Clock, std::chrono::hours>;

// An offset, an order or a duration must not pass as a start.
static_assert(!std::is_constructible_v<Start, std::int64_t>);
static_assert(!std::is_constructible_v<Start, eventbroker::Order>);
static_assert(!std::is_constructible_v<Start, std::chrono::hours>);

/// A broker whose history has two records, with the times 1 h and 2 h.
class Histories : public testing::Test {
  protected:
    Histories() {
        broker.create("t", 1);
        broker.retain("t", 24h, 10'000);
        for (const auto time : {1h, 2h}) {
            broker.send("t", "x", {.partition = 0, .time = Hour(time)});
        }
        broker.create_group("t", "g", {}, Start::end());
    }

    eventbroker::EventBroker broker{10};
};

TEST_F(Histories, AnyTimePointIsAStart) {
    EXPECT_EQ(broker.seek_to("t", "g", Hour(2h)), 1);
    EXPECT_EQ(broker.seek_to("t", "g", Clock::time_point(1h + 999us)), 2); // cut off like the time of a record
    EXPECT_EQ(broker.seek_to("t", "g", eventbroker::Time(Clock::now() - 2h)), 0);
}

TEST_F(Histories, RefusesWhatOnlyCppCanPass) {
    EXPECT_TRUE(refuses("start", [&] { broker.seek_to("t", "g", Hour::max()); }));
    EXPECT_TRUE(refuses("start", [&] { broker.seek_to("t", "g", Clock::time_point(-1us)); }));
    EXPECT_TRUE(refuses("start", [&] { broker.create_group("t", "new", {}, Hour::min()); }));
    const Hour year_10000(std::chrono::hours(EB_EVENT_START_END / 3'600'000));
    EXPECT_TRUE(refuses("start", [&] { broker.seek_to("t", "g", year_10000); }));
    EXPECT_TRUE(refuses("duration", [&] { broker.retain("t", std::chrono::milliseconds::max(), 1); }));
    EXPECT_TRUE(refuses("max_bytes", [&] { broker.retain("t", 0s, UINT64_MAX); }));
    EXPECT_TRUE(refuses("offset", [&] { broker.retry_record_now("t", "g", 0, UINT64_MAX); }));
}

TEST_F(Histories, PrintsAndCompares) {
    const eventbroker::TopicHistory history = broker.history("t");
    std::ostringstream out;
    out << history;
    EXPECT_EQ(out.str(), "TopicHistory(duration=86400000, max_bytes=10000, records=2, bytes=" +
                             std::to_string(history.bytes) + ", oldest=[0], since=3600000)");
    EXPECT_EQ(broker.history("t"), history);
    broker.retain("t", 1h, 10'000);
    EXPECT_NE(broker.history("t"), history);
}

} // namespace history_test
