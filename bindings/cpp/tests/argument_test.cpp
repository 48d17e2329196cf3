// Methods accept all types of strings, integers and durations, and no other types.
#include "throws.hpp"

#include <eventbroker/event.hpp>
#include <eventbroker/message.hpp>

#include <forward_list>
#include <set>

namespace {

using eventbroker::EventBroker;
using eventbroker::Integer;
using eventbroker::MessageBroker;
using eventbroker::Text;
using namespace std::string_literals;
using namespace std::string_view_literals;

static_assert(std::is_convertible_v<int, Integer> && std::is_convertible_v<std::size_t, Integer> &&
              std::is_convertible_v<std::uint8_t, Integer>);
static_assert(!std::is_convertible_v<bool, Integer> && !std::is_convertible_v<double, Integer> &&
              !std::is_convertible_v<float, Integer> && !std::is_convertible_v<char, Integer> &&
              !std::is_convertible_v<const char *, Integer>);
static_assert(!std::is_constructible_v<EventBroker, bool> && !std::is_constructible_v<EventBroker, double>);
static_assert(!std::is_convertible_v<int, EventBroker> && !std::is_convertible_v<int, MessageBroker>,
              "the constructors are explicit");
static_assert(!std::is_convertible_v<int, Text> && !std::is_convertible_v<std::vector<char>, Text>);

TEST(Argument, Strings) {
    EventBroker broker(10);
    char buffer[] = "buffer";
    EXPECT_TRUE(broker.create("literal", 1));
    EXPECT_TRUE(broker.create("string"s, 1));
    EXPECT_TRUE(broker.create("view"sv, 1));
    EXPECT_TRUE(broker.create(static_cast<const char *>(buffer), 1));
    EXPECT_FALSE(broker.create(buffer, 1));
    EXPECT_FALSE(broker.create("viewpoint"sv.substr(0, 4), 1));
    EXPECT_EQ(broker.publish("view", 0, std::string_view()), 0) << "a default view is the empty string";
    EXPECT_TRUE(refuses("topic", [&] { broker.create("a\0b"s, 1); }));
    EXPECT_TRUE(refuses("topic", [&] { broker.create(nullptr, 1); }));
}

template <typename Groups, typename = void>
constexpr bool can_be_groups = false;
template <typename Groups>
constexpr bool
    can_be_groups<Groups, std::void_t<decltype(std::declval<EventBroker>().create("t", std::declval<Groups>()))>> =
        true;

static_assert(can_be_groups<std::vector<std::string>> && !can_be_groups<std::string> && !can_be_groups<double>);
static_assert(!can_be_groups<std::vector<Text>> && !can_be_groups<std::vector<std::string_view>> &&
                  !can_be_groups<std::vector<const char *>>,
              "views could dangle");

TEST(Argument, Groups) {
    using Strings = std::vector<std::string>;
    EventBroker broker(10);
    EXPECT_TRUE(broker.create("t", {}));
    broker.create("t", {"a"});
    broker.create("t", {"b", "c"}); // not a range of characters
    broker.create("t", {"d"s, "e"sv, "f"});
    broker.create("t", Strings{"g", "h"});
    broker.create("t", std::set{"i"s});
    broker.create("t", std::forward_list{"j"s});
    EXPECT_EQ(broker.groups("t"), (Strings{"a", "b", "c", "d", "e", "f", "g", "h", "i", "j"}));
    EXPECT_TRUE(refuses("groups", [&] { broker.create("t", {"a", nullptr}); }));
}

TEST(Argument, RangeOfRetryFor) {
    EventBroker broker(10);
    broker.create("t", 1);
    const auto consume = [&](std::int64_t milliseconds) {
        eventbroker::ConsumeOptions options;
        options.retry_for = std::chrono::milliseconds(milliseconds);
        (void)broker.consume("t", "g", options);
    };
    EXPECT_NO_THROW(consume(1));
    EXPECT_NO_THROW(consume(315'360'000'000));
    EXPECT_EQ(thrown<std::invalid_argument>([&] { consume(-1); }),
              "invalid argument: retry_for: -1 ms is outside 1 ms through 3,650 days");
    EXPECT_EQ(thrown<std::invalid_argument>([&] { consume(315'360'000'001); }),
              "invalid argument: retry_for: 315360000001 ms is outside 1 ms through 3,650 days");
}

static_assert(!std::is_convertible_v<std::chrono::microseconds, eventbroker::Duration> &&
              !std::is_convertible_v<std::chrono::duration<double>, eventbroker::Duration> &&
              !std::is_convertible_v<int, eventbroker::Duration>);
static_assert(!std::is_convertible_v<std::chrono::steady_clock::time_point, eventbroker::Time>);
static_assert(!std::is_assignable_v<decltype(eventbroker::AtOptions::max_bytes) &, double>);

TEST(Argument, DurationsDoNotOverflow) {
    EventBroker broker(10);
    broker.create("t", {"g"});
    const std::chrono::seconds wraps_to_zero(std::int64_t{1} << 61);
    for (const auto time : {wraps_to_zero, std::chrono::seconds::min(), std::chrono::seconds::max()}) {
        eventbroker::SendOptions later;
        later.delay = time;
        EXPECT_TRUE(refuses("delay", [&] { broker.send("t", "x", later); }));
        eventbroker::ConsumeOptions limited;
        limited.handler_timeout = time;
        EXPECT_TRUE(refuses("handler_timeout", [&] { (void)broker.consume("t", "g", limited); }));
        EXPECT_TRUE(refuses("duration", [&] { broker.retain("t", time, 0); }));
        EXPECT_TRUE(refuses("window", [&] { broker.set_id_window("t", time); }));
        EXPECT_TRUE(refuses("timeout", [&] { broker.wait_idle("t", "g", time); }));
    }
    broker.set_id_window("t", std::chrono::duration<unsigned, std::ratio<86400>>(3650));
    EXPECT_EQ(broker.set_id_window("t", {}).count(), 315'360'000'000);
}

TEST(Argument, NullIsNoString) {
    const char *null = nullptr;
    EXPECT_TRUE(refuses("string", [&] { return eventbroker::Header("name", null); }));
    EXPECT_TRUE(refuses("string", [&] { eventbroker::AtOptions().credentials = null; }));
    EXPECT_TRUE(refuses("string", [&] { eventbroker::ServeOptions().member = null; }));
    EXPECT_TRUE(refuses("name", [&] { return eventbroker::Attributes().header(null); }));
}

TEST(Argument, Integers) {
    EventBroker broker(std::uint8_t{5});
    EXPECT_TRUE(broker.create("t", std::size_t{2}));
    EXPECT_EQ(broker.publish("t", 1ULL, "x"), 0);
    EXPECT_EQ(broker.publish("t", std::int16_t{1}, "x"), 1);
    EXPECT_EQ(thrown<std::invalid_argument>([&] { (void)broker.publish("t", ~std::uint64_t{0}, "x"); }),
              "invalid argument: partition: 18446744073709551615 is outside -9223372036854775808 through "
              "9223372036854775807");
}

} // namespace
