// Values compare all of their fields and can be printed.
#include "options.hpp"

#include <eventbroker/assign.hpp>
#include <eventbroker/event.hpp>
#include <eventbroker/message.hpp>
#include <eventbroker/pubsub.hpp>
#include <gtest/gtest.h>

#include <cstring>
#include <sstream>
#include <type_traits>

namespace {

using namespace eventbroker;
using namespace eventbroker::assign;
using namespace std::chrono_literals;

/// Checks that each value equals only itself. Each of the other values differs from the first one in one field.
template <typename Value>
void expect_distinct(const std::vector<Value> &values) {
    for (std::size_t i = 0; i < values.size(); ++i) {
        for (std::size_t j = 0; j < values.size(); ++j) {
            EXPECT_EQ(values[i] == values[j], i == j) << values[i] << " and " << values[j];
            EXPECT_EQ(values[i] != values[j], i != j) << values[i] << " and " << values[j];
        }
    }
}

TEST(Value, ComparesAllFields) {
    expect_distinct<BrokerRecord>(
        {{"t", 1, 2, "a"}, {"u", 1, 2, "a"}, {"t", 0, 2, "a"}, {"t", 1, 0, "a"}, {"t", 1, 2, "b"}});
    expect_distinct<ConsumerRecord>({{"t", 1, 2, "a", 3, 4},
                                     {"u", 1, 2, "a", 3, 4},
                                     {"t", 0, 2, "a", 3, 4},
                                     {"t", 1, 0, "a", 3, 4},
                                     {"t", 1, 2, "b", 3, 4},
                                     {"t", 1, 2, "a", 0, 4},
                                     {"t", 1, 2, "a", 3, 0}});
    const ConsumerRecord record{"t", 1, 2, "a", 3, 4};
    const decltype(Failure::time) time(5ms);
    expect_distinct<Failure>({{record, "r", "m", time},
                              {{}, "r", "m", time},
                              {record, "", "m", time},
                              {record, "r", "", time},
                              {record, "r", "m", {}}});
    expect_distinct<BrokerPosition>({{1, 2}, {0, 2}, {1, 0}});
    expect_distinct<Header>({{"a", "b"}, {"", "b"}, {"a", ""}});
    expect_distinct<PartitionDescription>({{1, 2, 3}, {0, 2, 3}, {1, 0, 3}, {1, 2, 0}});
    const GroupPartition progress{"m", 1, 2, 3, 4, true, 5ms};
    expect_distinct<GroupPartition>({progress,
                                     {std::nullopt, 1, 2, 3, 4, true, 5ms},
                                     {"m", 0, 2, 3, 4, true, 5ms},
                                     {"m", 1, 0, 3, 4, true, 5ms},
                                     {"m", 1, 2, 0, 4, true, 5ms},
                                     {"m", 1, 2, 3, 0, true, 5ms},
                                     {"m", 1, 2, 3, 4, false, 5ms},
                                     {"m", 1, 2, 3, 4, true, 0ms}});
    expect_distinct<GroupDescription>(
        {{"g", {"m"}, {progress}}, {"h", {"m"}, {progress}}, {"g", {}, {progress}}, {"g", {"m"}, {}}});
    expect_distinct<TopicDescription>({{{{1, 2, 3}}, {{"g", {}, {}}}}, {{}, {{"g", {}, {}}}}, {{{1, 2, 3}}, {}}});
    expect_distinct<Delivery>(
        {{"t", 1, "a", 2}, {"u", 1, "a", 2}, {"t", 0, "a", 2}, {"t", 1, "b", 2}, {"t", 1, "a", 1}});
    expect_distinct<DeadLetter>({{"t", 1, "a", 2, "e"},
                                 {"u", 1, "a", 2, "e"},
                                 {"t", 0, "a", 2, "e"},
                                 {"t", 1, "b", 2, "e"},
                                 {"t", 1, "a", 1, "e"},
                                 {"t", 1, "a", 2}});
    expect_distinct<Message>(
        {{"t", 1, "a", 2}, {"u", 1, "a", 2}, {"t", 0, "a", 2}, {"t", 1, "b", 2}, {"t", 1, "a", 1}});
    expect_distinct<Status>({{true, 1, 2, 3, "r"},
                             {false, 1, 2, 3, "r"},
                             {true, 0, 2, 3, "r"},
                             {true, 1, 0, 3, "r"},
                             {true, 1, 2, 0, "r"},
                             {true, 1, 2, 3, ""}});
    expect_distinct<TopicPartitions>({{"t", {1}}, {"u", {1}}, {"t", {2}}});
    expect_distinct<Member>({{"m", {"t"}, "i"}, {"n", {"t"}, "i"}, {"m", {}, "i"}, {"m", {"t"}, std::nullopt}});
    expect_distinct<Assignment>(
        {{1, {{"t", {1}}}, "u"}, {0, {{"t", {1}}}, "u"}, {1, {}, "u"}, {1, {{"t", {1}}}, std::nullopt}});
    expect_distinct<Subscription>({{3, {"t"}, "u", {{"t", {1}}}, 7, "r"},
                                   {2, {"t"}, "u", {{"t", {1}}}, 7, "r"},
                                   {3, {}, "u", {{"t", {1}}}, 7, "r"},
                                   {3, {"t"}, std::nullopt, {{"t", {1}}}, 7, "r"},
                                   {3, {"t"}, "u", {}, 7, "r"},
                                   {3, {"t"}, "u", {{"t", {1}}}, 8, "r"},
                                   {3, {"t"}, "u", {{"t", {1}}}, 7, std::nullopt}});
}

template <typename Value>
std::string printed(const Value &value) {
    std::ostringstream out;
    out << value;
    return out.str();
}

TEST(Value, Prints) {
    EXPECT_EQ(printed(BrokerRecord{"orders", 0, 17, "say \"hi\""}), R"(BrokerRecord("orders", 0, 17, "say \"hi\""))");
    EXPECT_EQ(printed(ConsumerRecord{"orders", 0, 17, "a", 1, 42}), R"(ConsumerRecord("orders", 0, 17, "a", 1, 42))");
    EXPECT_EQ(printed(Failure{{"t", 0, 17, "a", 1, 42}, "no", "m", decltype(Failure::time)(5ms)}),
              R"(Failure(ConsumerRecord("t", 0, 17, "a", 1, 42), "no", "m", 5))");
    EXPECT_EQ(printed(BrokerPosition{0, 17}), "BrokerPosition(0, 17)");
    EXPECT_EQ(printed(TopicDescription{{{1, 2, 1}}, {{"g", {"m"}, {{"m", 1, 1, 0, 0, true, 5ms}}}}}),
              R"(TopicDescription([PartitionDescription(1, 2, 1)], [GroupDescription("g", ["m"], )"
              R"([GroupPartition("m", 1, 1, 0, 0, true, 5)])]))");
    EXPECT_EQ(printed(Delivery{"orders", 17, "a", 1}), R"(Delivery("orders", 17, "a", 1))");
    EXPECT_EQ(printed(DeadLetter{"orders", 17, "a", 3, "no"}), R"(DeadLetter("orders", 17, "a", 3, "no"))");
    EXPECT_EQ(printed(Message{"orders", 17, "a", 1}), R"(Message("orders", 17, "a", 1))");
    EXPECT_EQ(printed(Status{false, -1, 0, 2, "slow"}), R"(Status(false, -1, 0, 2, "slow"))");
    EXPECT_EQ(printed(Subscription{3, {"a", "b"}, std::nullopt, {{"a", {0}}}, 7, "rack"}),
              R"(Subscription(3, ["a", "b"], null, [TopicPartitions("a", [0])], 7, "rack"))");
    EXPECT_EQ(printed(Assignment{0, {}, "data"}), R"(Assignment(0, [], "data"))");
    EXPECT_EQ(printed(Member{"m1", {"orders"}, std::nullopt}), R"(Member("m1", ["orders"], null))");
}

/// Checks a value whose fields all differ from their defaults: each field counts in a comparison.
template <typename Value, typename... Fields>
void expect_extensible(const Value &value, Fields Value::*...fields) {
    static_assert(!std::is_aggregate_v<Value>);
    const auto without = [&](auto field) {
        Value other = value;
        other.*field = Value().*field;
        return other;
    };
    expect_distinct<Value>({value, without(fields)...});
}

TEST(Value, ComparesAndPrintsResultsOfWatching) {
    const auto time = [](int count) { return decltype(Failure::time)(count * 1ms); };
    using G = GroupStatus;
    G g;
    std::tie(g.name, g.order, g.lag, g.in_flight, g.retrying, g.dead_letters) = std::tuple("g", Order::key, 1, 2, 3, 4);
    std::tie(g.oldest, g.since, g.acknowledged, g.failed, g.reason, g.failed_at) =
        std::tuple(time(5), time(6), 7, 8, "no", time(9));
    g.members = {"m"};
    g.paused_since = time(10);
    g.replaying = true;
    expect_extensible(g, &G::name, &G::order, &G::members, &G::lag, &G::in_flight, &G::retrying, &G::dead_letters,
                      &G::oldest, &G::since, &G::acknowledged, &G::failed, &G::reason, &G::failed_at, &G::paused_since,
                      &G::replaying);
    EXPECT_EQ(printed(g),
              R"(GroupStatus("g", order=key, members=["m"], lag=1, in_flight=2, retrying=3, dead_letters=4, )"
              R"(oldest=5, since=6, acknowledged=7, failed=8, reason="no", failed_at=9, damaged=0, )"
              R"(redeliveries=0, waiting_since=null, paused_since=10, replaying=true, full_windows=0, )"
              R"(held_back=0))");

    using T = TopicStatus;
    T t;
    std::tie(t.partitions, t.capacity, t.full, t.retained, t.sent, t.delayed, t.next_due) =
        std::tuple(1, 2, 3, 4, 5, 6, time(7));
    t.groups = {g};
    t.blocked.by_batch = 8;
    t.id_window = 9ms;
    expect_extensible(t, &T::partitions, &T::capacity, &T::full, &T::retained, &T::sent, &T::delayed, &T::next_due,
                      &T::groups, &T::blocked, &T::id_window);
    EXPECT_EQ(printed(t),
              "TopicStatus(partitions=1, capacity=2, full=3, retained=4, sent=5, delayed=6, next_due=7, groups=[" +
                  printed(g) +
                  "], blocked=Blocked(by_bytes=0, by_batch=8, for_delays=0), ids=0, id_window=9, history=" +
                  printed(t.history) + ", history_cut_at=null, used_bytes=0, broker_max_bytes=0, duplicates=0)");

    using P = PendingRecord;
    P p;
    std::tie(p.record, p.member, p.since, p.rests_until) =
        std::tuple(ConsumerRecord{"t", 0, 17, "a", 1, 42}, "m", time(5), time(6));
    expect_extensible(p, &P::record, &P::member, &P::since, &P::rests_until);
    p.rests_until.reset();
    EXPECT_EQ(
        printed(p),
        R"(PendingRecord(ConsumerRecord("t", 0, 17, "a", 1, 42), member="m", since=5, rests_until=null, reason=""))");
}

TEST(Value, ReaderSkipsUnknownFieldsAndLeavesMissingOnesEmpty) {
    const auto frame = [](const auto &...values) {
        detail::WordWriter words;
        const auto write = [&](const auto &value) {
            if constexpr (std::is_integral_v<std::decay_t<decltype(value)>>) {
                words.number(value);
            } else {
                words.string(value);
            }
        };
        (write(values), ...);
        return std::string(static_cast<const char *>(words.data()), static_cast<std::size_t>(words.size()));
    };
    const std::string longer = frame("a", "retrying", 2, "boom", 0, "turn", 0, "unknown field", 9);
    const std::string shorter = frame("b", "handled");
    const std::string bytes = frame("retrying", 1, 5, 0, 2, longer, shorter, 0, 9);
    std::vector<std::int64_t> words(bytes.size() / 8);
    std::memcpy(words.data(), bytes.data(), bytes.size());
    EXPECT_EQ(printed(detail::read_record_status({words.data(), static_cast<std::int64_t>(bytes.size())})),
              R"(RecordStatus(state="retrying", partition=1, offset=5, due=null, groups=[)"
              R"(GroupRecordStatus("a", state="retrying", attempt=2, reason="boom", delivery=0, )"
              R"(waits_for="turn", head=null), )"
              R"(GroupRecordStatus("b", state="handled", attempt=0, reason="", delivery=0, )"
              R"(waits_for="", head=null)], record=null))");
}

TEST(Value, PrintsOnlyTheBeginningOfLongTexts) {
    const std::string fits(100, 'x');
    const std::string longer(5000, 'x');
    const std::string cut = '"' + fits + "\"... (5000 bytes)";
    EXPECT_EQ(printed(BrokerRecord{"t", 0, 1, fits}), "BrokerRecord(\"t\", 0, 1, \"" + fits + "\")");
    EXPECT_EQ(printed(Header{"n", fits.substr(1) + "ä"}), "Header(\"n\", \"" + fits.substr(1) + "\"... (101 bytes))");
    std::vector<std::string> lines{
        printed(BrokerRecord{"t", 0, 1, longer}), printed(ConsumerRecord{"t", 0, 1, longer, 1, 1}),
        printed(Delivery{"t", 1, longer, 1}),     printed(DeadLetter{"t", 1, longer, 1}),
        printed(Message{"t", 1, longer, 1}),      printed(Failure{{}, longer, "m", {}})};
    EventBroker broker(1, {20000});
    broker.create("t", 1);
    broker.send("t", longer, {longer, {{"n", longer}}});
    for (const HeldRecord &record : broker.consume("t", "g", until_idle())) {
        lines.push_back(printed(record));
    }
    ASSERT_EQ(lines.size(), 7U);
    for (const std::string &line : lines) {
        EXPECT_NE(line.find(cut), std::string::npos) << line;
        EXPECT_EQ(line.find(fits + "x"), std::string::npos) << line;
    }
}

} // namespace
