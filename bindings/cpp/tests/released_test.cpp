// Forms that released programs may use. They stop compiling if a function gains an overload or a default parameter.
#include <eventbroker/event.hpp>
#include <eventbroker/message.hpp>

#include <gtest/gtest.h>

#include <any>
#include <cstdint>
#include <functional>
#include <type_traits>
#include <utility>
#include <vector>

// Programs may forward-declare the classes. An inline namespace around them would make these names ambiguous.
namespace eventbroker {
class EventBroker;
class Service;
struct Header;
} // namespace eventbroker

namespace {

using namespace eventbroker;

static_assert(
    std::is_same_v<decltype(&EventBroker::connect), EventBroker (*)(Text, Text, Integer, const ConnectOptions &)>);
static_assert(
    std::is_same_v<decltype(&MessageBroker::connect), MessageBroker (*)(Text, Text, Integer, const ConnectOptions &)>);

static_assert(std::is_same_v<decltype(&EventBroker::create), bool (EventBroker::*)(Text, Integer)>);

// A program's own function run is preferred to ours.
namespace own {
[[maybe_unused]] int run(const Service &) { return 0; }
[[maybe_unused]] int run(const std::vector<Service> &) { return 0; }
static_assert(std::is_same_v<decltype(run(std::declval<Service &>())), int>);
static_assert(std::is_same_v<decltype(run(std::declval<std::vector<Service> &>())), int>);
} // namespace own

// The released headers leave these names to the program.
namespace own_names {
struct Broker {};
struct Logger {};
} // namespace own_names
namespace both {
using namespace own_names;
static_assert(std::is_empty_v<Broker> && std::is_empty_v<Logger>);
} // namespace both

// 0 is no duration, and must not pass as a null reason.
template <typename Record, typename = void>
struct RetriesWithZero : std::false_type {};
template <typename Record>
struct RetriesWithZero<Record, std::void_t<decltype(std::declval<Record>().retry(0))>> : std::true_type {};
static_assert(!RetriesWithZero<HeldRecord>::value);

TEST(Released, AProducerRecordUnpacksIntoFiveMembers) {
    ProducerRecord record("a", "k", {{"n", "v"}});
    auto &[payload, key, headers, partition, time] = record;
    static_assert(std::is_same_v<decltype(payload), std::string>);
    EXPECT_TRUE(&payload == &record.payload && &key == &record.key && &headers == &record.headers);
    EXPECT_TRUE(&partition == &record.partition && &time == &record.time);
    const auto [copy, its_key, its_headers, its_partition, its_time] = record;
    static_assert(std::is_same_v<decltype(copy), const std::string>);
    EXPECT_EQ(copy, "a");
}

TEST(Released, HeadersAreAVector) {
    using List = std::vector<Header>;
    struct Convertible {
        operator List() const { return {{"a", "b"}}; }
    };
    static constexpr char text[] = "ab";
    const std::string b = "b";
    const Header header{"a", "b"};
    List list{header};
    const SendOptions forms[] = {
        {"k", {{"a", "b"}}},
        {"k", {{"a", b}}},
        {"k", {{"a", b.c_str()}}},
        {"k", {{{text, text + 1}, {text + 1, text + 2}}}},
        {"k", {header}},
        {"k", {1, header}},
        {"k", {list.begin(), list.end()}},
        {"k", list},
        {"k", Convertible()},
    };
    for (const SendOptions &options : forms) {
        EXPECT_EQ(options.headers, list);
    }

    ProducerRecord record({text, text + 1}, "k", list);
    EXPECT_EQ(record.payload, "a");
    record.headers = {{"a", "1"}, {"b", "2"}};
    std::swap(list, record.headers);
    const List &chosen = list.empty() ? list : record.headers;
    EXPECT_EQ(chosen, List{header});
    record.headers = list;
    EXPECT_EQ(record.headers.size(), 2U);
}

template <typename Element>
std::size_t count_elements(const std::vector<Element> &list) {
    return list.size();
}

template <template <typename...> class List, typename... Arguments>
std::size_t count_in_any_list(const List<Arguments...> &list) {
    return list.size();
}

template <typename Holder>
void use_exact_type_of_headers(Holder holder) {
    using List = std::vector<Header>;
    List Holder::*const member = &Holder::headers;
    List other{{"a", "b"}};
    const auto choose = [&](bool own) {
        if (own) {
            return holder.headers;
        }
        return other;
    };
    EXPECT_EQ(std::exchange(holder.*member, other), List());
    EXPECT_EQ(choose(true), choose(false));
    EXPECT_EQ(count_elements(holder.headers), 1U);
    EXPECT_EQ(count_in_any_list(holder.headers), 1U);
    EXPECT_EQ(std::vector({holder.headers, other}).size(), 2U);
    EXPECT_EQ(std::any_cast<List>(std::any(holder.headers)), other);
    const detail::Headers &named = holder.headers;
    EXPECT_EQ(&named, &holder.headers);
}

TEST(Released, HeadersHaveExactlyTheTypeOfAVector) {
    use_exact_type_of_headers(SendOptions());
    use_exact_type_of_headers(ProducerRecord("a"));
}

TEST(Released, MethodsHaveAnAddress) {
    EventBroker broker(2);
    broker.create("t", 1);
    ASSERT_EQ(broker.publish("t", 0, "a"), 0);
    {
        const Service service = broker.serve("t", "g", &HeldRecord::reject);
        broker.wait_idle("t", "g");
    }
    const auto letters = [&] { return std::vector<std::int64_t>{broker.dead_letters("t", "g").at(0).delivery}; };
    EXPECT_EQ(std::mem_fn(&EventBroker::redeliver)(broker, "t", "g", letters()), 1);
    for (const HeldRecord &record : broker.consume("t", "g")) {
        EXPECT_TRUE(std::mem_fn(&HeldRecord::reject)(record));
        break;
    }
    EXPECT_EQ(std::mem_fn(&EventBroker::discard)(broker, "t", "g", letters()), 1);
}

} // namespace
