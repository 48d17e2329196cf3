// The errors, and forked child processes.
#include "system.hpp"
#include "systems.hpp"

#include <eventbroker/assign.hpp>

namespace {

using eventbroker::EventBroker;
using eventbroker::MessageBroker;
namespace assign = eventbroker::assign;

static_assert(std::is_base_of_v<std::logic_error, eventbroker::closed_error>);
static_assert(std::is_base_of_v<std::runtime_error, eventbroker::forked_error>);
static_assert(std::is_base_of_v<std::runtime_error, eventbroker::internal_error>);
static_assert(std::is_base_of_v<std::runtime_error, eventbroker::timed_out_error>);
static_assert(std::is_base_of_v<std::runtime_error, eventbroker::full_error>);
static_assert(std::is_base_of_v<std::runtime_error, eventbroker::in_use_error>);
static_assert(std::is_base_of_v<std::runtime_error, eventbroker::damaged_error>);
static_assert(std::is_base_of_v<std::runtime_error, eventbroker::disk_full_error>);

template <typename System>
class ErrorOfAny : public testing::Test {};

TYPED_TEST_SUITE(ErrorOfAny, Systems, );

TYPED_TEST(ErrorOfAny, ClosedBrokerThrows) {
    typename TypeParam::Broker broker = TypeParam::with_topic("t");
    broker.close();
    TypeParam::template expect_every_call_to_throw<eventbroker::closed_error>(broker);
    broker.close();
}

TYPED_TEST(ErrorOfAny, ForkedChildThrows) {
    SKIP_IF(no_fork);
    using Broker = typename TypeParam::Broker;
    Broker broker = TypeParam::with_topic("t");
    EXPECT_EQ(in_child([&] {
                  Broker inherited(std::move(broker)); // its destructor runs in the child
                  TypeParam::template expect_every_call_to_throw<eventbroker::forked_error>(inherited);
                  EXPECT_NE(thrown<eventbroker::forked_error>([] { TypeParam::make(); }), "");
              }),
              0);
    EXPECT_EQ(TypeParam::publish(broker, "t"), 0) << "the parent has been affected";
}

TEST(Error, ForkedChildThrowsForTopics) {
    SKIP_IF(no_fork);
    EventBroker broker = EventSystem::with_topic("t");
    eventbroker::Topic topic = broker.topic("t");
    eventbroker::Consumer consumer = topic.join("g", "m");
    EXPECT_EQ(in_child([&] {
                  eventbroker::Topic inherited(std::move(topic)); // its destructor runs in the child
                  EXPECT_NE(thrown<eventbroker::forked_error>([&] { (void)inherited.publish(0, "x"); }), "");
                  EXPECT_NE(thrown<eventbroker::forked_error>([&] { inherited.send("x"); }), "");
                  EXPECT_NE(thrown<eventbroker::forked_error>([&] { (void)consumer.poll(1); }), "");
                  EXPECT_NE(thrown<eventbroker::forked_error>([&] { consumer.next({}, 1); }), "");
                  consumer.close();
              }),
              0);
    EXPECT_EQ(topic.publish(0, "x"), 0) << "the parent has been affected";
    EXPECT_EQ(consumer.poll(1).size(), 1U);
}

TEST(Error, ForkedChildThrowsForLoopsAndServices) {
    SKIP_IF(no_fork);
    EventBroker broker = EventSystem::with_topic("t");
    EXPECT_EQ(EventSystem::publish(broker, "t"), 0);
    for (const eventbroker::HeldRecord &record : broker.consume("t", "g")) {
        eventbroker::Service service = broker.serve("t", "other", [](const auto &) {});
        EXPECT_EQ(in_child([&] {
                      eventbroker::Service inherited(std::move(service)); // its destructor runs in the child
                      EXPECT_NE(thrown<eventbroker::forked_error>([&] { inherited.stop(); }), "");
                      EXPECT_NE(thrown<eventbroker::forked_error>([&] { inherited.wait(); }), "");
                      EXPECT_NE(thrown<eventbroker::forked_error>([&] { inherited.wait_idle(); }), "");
                      EXPECT_NE(thrown<eventbroker::forked_error>([&] { record.ack(); }), "");
                      EXPECT_NE(thrown<eventbroker::forked_error>([&] {
                                    for (const auto &another : broker.consume("t", "g")) {
                                        (void)another;
                                    }
                                }),
                                "");
                  }),
                  0);
        EXPECT_TRUE(record.ack()) << "the parent has been affected";
        EXPECT_TRUE(service.stop().empty());
        break;
    }
}

TEST(Error, ForkedChildThrowsForAssign) {
    SKIP_IF(no_fork);
    EXPECT_EQ(in_child([] {
                  EXPECT_NE(thrown<eventbroker::forked_error>([] { (void)assign::Subscription::decode(""); }), "");
                  EXPECT_NE(thrown<eventbroker::forked_error>([] { (void)assign::Subscription().encode(); }), "");
                  EXPECT_NE(thrown<eventbroker::forked_error>([] { (void)assign::Assignment::decode(""); }), "");
                  EXPECT_NE(thrown<eventbroker::forked_error>([] { (void)assign::Assignment().encode(); }), "");
                  EXPECT_NE(thrown<eventbroker::forked_error>([] { (void)assign::range_assign({}, {}); }), "");
              }),
              0);
}

TEST(Error, RefusesOtherMajorVersion) {
    eventbroker::detail::require_abi(eb_abi_version());
    eventbroker::detail::require_abi(EB_ABI_MAJOR * 65536 + 7);
    EXPECT_EQ(thrown<eventbroker::internal_error>([] { eventbroker::detail::require_abi(3 * 65536); }),
              "libeventbroker speaks interface version 3, this header version 2");
    EXPECT_NE(thrown<eventbroker::internal_error>([] { eventbroker::detail::require_abi(65535); }), "");
}

} // namespace
