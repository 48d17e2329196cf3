// Topic and Consumer: moving them, and closing them before or after their broker.
#include "throws.hpp"

#include <eventbroker/event.hpp>

#include <utility>

namespace {

using eventbroker::closed_error;
using eventbroker::Consumer;
using eventbroker::EventBroker;
using eventbroker::Topic;

template <typename Owner>
constexpr bool only_moves = !std::is_copy_constructible_v<Owner> && !std::is_copy_assignable_v<Owner> &&
                            std::is_nothrow_move_constructible_v<Owner> && std::is_nothrow_move_assignable_v<Owner> &&
                            std::is_nothrow_swappable_v<Owner> && std::is_nothrow_destructible_v<Owner> &&
                            !std::is_default_constructible_v<Owner>;
static_assert(only_moves<Topic> && only_moves<Consumer>);

EventBroker with_topics() {
    EventBroker broker(10);
    broker.create("t", 1);
    broker.create("other", 1);
    return broker;
}

TEST(Topic, ClosingDoesNotChangeTheBroker) {
    EventBroker broker = with_topics();
    Topic topic = broker.topic("t");
    Consumer consumer = topic.join("g", "m");
    topic.close();
    topic.close();
    EXPECT_EQ(topic.name(), "t");
    EXPECT_EQ(thrown<closed_error>([&] { (void)topic.publish(0, "x"); }), "topic is closed");
    EXPECT_THROW(topic.join("g", "m"), closed_error);
    EXPECT_EQ(broker.publish("t", 0, "a"), 0);
    EXPECT_EQ(consumer.poll(1).size(), 1U) << "the consumer remains open";
    consumer.close();
    EXPECT_EQ(thrown<closed_error>([&] { (void)consumer.poll(1); }), "consumer is closed");
    EXPECT_TRUE(broker.ack("t", "g", "m", 0, 0)) << "the member has left";
}

TEST(Topic, ThrowsAfterItsBrokerIsClosed) {
    EventBroker broker = with_topics();
    Topic topic = broker.topic("t");
    Consumer consumer = topic.join("g", "m");
    broker.close();
    EXPECT_EQ(thrown<closed_error>([&] { (void)topic.publish(9, nullptr); }), "broker is closed");
    EXPECT_THROW(topic.send(nullptr, {.key = "\xff", .partition = 9}), closed_error);
    EXPECT_THROW((void)topic.consumer(nullptr, ""), closed_error);
    EXPECT_THROW(consumer.join(), closed_error);
    EXPECT_THROW(consumer.leave(), closed_error);
    EXPECT_THROW((void)consumer.poll(0), closed_error);
    EXPECT_THROW(consumer.ack(0, -1), closed_error);
    EXPECT_THROW(consumer.retry(9, 0), closed_error);
    EXPECT_THROW(consumer.next({}, 65), closed_error);
    EXPECT_THROW(consumer.next_at({}, {}, 65), closed_error);
}

TEST(Topic, MovesAndSwaps) {
    EventBroker broker = with_topics();
    Topic topic = broker.topic("t");
    Topic moved(std::move(topic));
    EXPECT_EQ(moved.publish(0, "x"), 0);
    EXPECT_EQ(topic.handle(), 0U);
    EXPECT_THROW((void)topic.publish(0, "x"), closed_error);
    topic = broker.topic("other");
    using std::swap;
    swap(topic, moved);
    EXPECT_EQ(topic.name(), "t");
    EXPECT_EQ(moved.name(), "other");
    EXPECT_EQ(topic.publish(0, "x"), 1);

    Consumer consumer = topic.join("g", "m");
    Consumer taken = moved.join("g", "m");
    taken = std::move(consumer);
    EXPECT_EQ(taken.poll(1).at(0).topic, "t");
    EXPECT_THROW(consumer.leave(), closed_error);
}

} // namespace
