// No list in braces makes a range of characters from two strings. It has its right value, or it does not compile.
#include <eventbroker/assign.hpp>
#include <eventbroker/event.hpp>
#include <eventbroker/pubsub.hpp>

#include <gtest/gtest.h>

namespace braces_test {

using namespace eventbroker;
using Strings = std::vector<std::string>;

// Reports whether the expression compiles with an object x of the type.
#define COMPILES(Type, ...) compiles<Type>([](auto &x) -> decltype(void(__VA_ARGS__)) {})
template <typename Type, typename Call>
constexpr bool compiles(Call) {
    return std::is_invocable_v<Call, Type &>;
}

TEST(Braces, HeadersMayHaveAnExtraPair) {
    const std::vector<Header> two{Header("trace", "abc"), Header("user", "ann")};
    const char *abc = "abc";
    const SendOptions forms[] = {
        {"k", {{"trace", "abc"}, {"user", "ann"}}},
        {"k", {{{"trace", "abc"}, {"user", "ann"}}}},
        {"k", {{{"trace", abc}, {"user", std::string_view("ann")}}}},
        {"k", two},
    };
    for (const SendOptions &options : forms) {
        EXPECT_EQ(options.headers, two);
    }
    EXPECT_EQ(ProducerRecord("x", "k", {{{"trace", "abc"}, {"user", "ann"}}}).headers, two);
    EXPECT_EQ(ProducerRecord("x", "k", {{{"trace", "abc"}}}).headers, std::vector{two[0]});
    EXPECT_TRUE(COMPILES(SendOptions, x.headers.push_back({"a", "b"})));
    EXPECT_FALSE(COMPILES(SendOptions, x.headers.push_back({{"a", "b"}, {"c", "d"}})));
    EXPECT_FALSE(COMPILES(SendOptions, x.headers.push_back({"a", {"b", "c"}})));
}

TEST(Braces, TopicsMayHaveAnExtraPair) {
    EXPECT_EQ((assign::Member{"m", {"a", "b"}}.topics), (Strings{"a", "b"}));
    EXPECT_EQ((assign::Member{"m", {{"a", "b"}}}.topics), (Strings{"a", "b"}));
    EXPECT_EQ((assign::Subscription{0, {{"a", "b"}}}.topics), (Strings{"a", "b"}));
    EXPECT_EQ(assign::range_assign({{"a", 1}, {"b", 2}}, {{"m", {{"a", "b"}}}}).at("m").size(), 2U);
}

TEST(Braces, TwoStringsAreNoArgument) {
    EXPECT_TRUE(COMPILES(EventBroker, x.send_many("t", {{"a book", "ann", {{"trace", "abc"}}}})));
    EXPECT_FALSE(COMPILES(EventBroker, x.send("t", {"a", "b"})));
    EXPECT_FALSE(COMPILES(EventBroker, x.send("t", "x", {{"a", "b"}, {}})));
    EXPECT_FALSE(COMPILES(EventBroker, x.send_many("t", {ProducerRecord({"a", "b"}, "k")})));
    EXPECT_TRUE(COMPILES(EventBroker, x.create("t", {"a", "b"})));
    EXPECT_FALSE(COMPILES(EventBroker, x.create("t", {{"a", "b"}})));
    EXPECT_FALSE(COMPILES(EventBroker, x.create("t", {{"a", "b"}, {"c", "d"}})));
    EXPECT_FALSE(COMPILES(Attributes, x.header({"a", "b"})));
    using Members = std::vector<assign::Member>;
    EXPECT_TRUE(COMPILES(Members, assign::range_assign({{"a", 1}}, x)));
    EXPECT_FALSE(COMPILES(Members, assign::range_assign({{{"a", "b"}, 1}}, x)));
}

TEST(Braces, TwoStringsAreNoBatch) {
    EXPECT_FALSE(COMPILES(EventBroker, x.send_many("t", {{"a", "b"}})));
    EXPECT_FALSE(COMPILES(EventBroker, x.send_many("t", {{std::string("a"), "b"}}, std::nullopt)));
    EXPECT_FALSE(COMPILES(EventBroker, x.start_send_many("t", {{"a", "b"}})));
    EXPECT_FALSE(COMPILES(Topic, x.send_many({{"a", "b"}})));
    EventBroker broker(10);
    broker.create("t");
    EXPECT_EQ(broker.send_many("t", {{"a"}}).size(), 1U);
    EXPECT_EQ(broker.send_many("t", {{"a", "b", "c"}}).size(), 3U);
    EXPECT_EQ(broker.send_many("t", {{"a", "k"}, {"b", "k"}}).size(), 2U);
}

TEST(Braces, RecordsMayHaveAnExtraPair) {
    EventBroker broker(10);
    broker.create("t");
    const char *ann = "ann";
    broker.send_many("t", {{{"a book", ann}}});
    const ConsumerRecord record = broker.peek("t", "", 0, 0, 1).at(0);
    EXPECT_EQ(record.payload + " " + record.key(), "a book ann");
}

/// Reports whether a field takes one string, but not two.
template <typename Struct, typename Field>
constexpr bool takes_one_string(Field Struct::*) {
    return COMPILES(Field, x = "a") && !COMPILES(Field, x = {"a", "b"}) && !COMPILES(Field, x = {{"a", "b"}});
}

template <auto... Fields>
constexpr bool take_one_string = (takes_one_string(Fields) && ...);

static_assert(take_one_string<&AtOptions::credentials, &AtOptions::ca, &AtOptions::certificate, &AtOptions::key>);
static_assert(take_one_string<&ConnectOptions::credentials, &ConnectOptions::ca, &ConnectOptions::certificate,
                              &ConnectOptions::key>);
static_assert(take_one_string<&SendOptions::key, &SendOptions::id, &ServeOptions::member, &ConsumeOptions::member>);
static_assert(take_one_string<&PubSubOptions::path, &SubscribeOptions::group>);
static_assert(
    take_one_string<&assign::Member::id, &assign::Member::instance_id, &assign::TopicPartitions::topic,
                    &assign::Subscription::user_data, &assign::Subscription::rack_id, &assign::Assignment::user_data>);

} // namespace braces_test
