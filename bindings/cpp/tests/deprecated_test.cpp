// The names in deprecated.hpp. They must not warn: the tests are compiled with -Werror.
#include <eventbroker/event.hpp>
#include <eventbroker/pubsub.hpp>

#include <gtest/gtest.h>

#include <cstdint>
#include <stdexcept>
#include <vector>

namespace {

using namespace eventbroker;

TEST(Deprecated, BatchesAreAtomic) {
    EventBroker broker(1);
    broker.create("t", 2);
    Topic topic = broker.topic("t");
    EXPECT_THROW((void)topic.publish_many({{0, "a"}, {2, "b"}, {1, "c"}}), std::invalid_argument);
    EXPECT_EQ(topic.publish_many({{0, "a"}, {1, "b"}, {0, "c"}}), (std::vector<std::int64_t>{0, 0, -1}));
    EXPECT_TRUE(topic.publish_many({}).empty());

    Consumer consumer = topic.join("g", "m");
    ASSERT_EQ(consumer.poll(2).size(), 2U);
    EXPECT_THROW(consumer.ack_many({{0, 0}, {0, -1}, {1, 0}}), std::invalid_argument);
    EXPECT_EQ(consumer.ack_many({{0, 0}, {0, 0}, {1, 0}}), (std::vector<bool>{true, false, true}));

    topic.close();
    EXPECT_THROW((void)topic.publish_many({}), closed_error);
    broker.close();
    EXPECT_THROW(consumer.ack_many({}), closed_error);
}

TEST(Deprecated, ADeadLetterIsALetter) {
    PubSubOptions options;
    options.max_attempts = 1;
    PubSub broker(options);
    broker.create_topic("t");
    broker.subscribe("t", "s", [](const Message &) { return false; });
    broker.publish("t", "a");
    broker.drain();
    const std::vector<Letter> letters = broker.dead_letters("t", "s");
    ASSERT_EQ(letters.size(), 1U);
    EXPECT_EQ(letters[0].payload, "a");
    EXPECT_EQ(letters[0].error, "the handler returned false");
}

} // namespace
