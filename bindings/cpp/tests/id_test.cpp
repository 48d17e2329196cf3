// Ids and delayed records: their spelling in C++, and each way in which a Sender ends. The cases test the rules.
#include "throws.hpp"

#include <eventbroker/event.hpp>

#include <future>
#include <sstream>

namespace id_test {

using namespace std::chrono_literals;
using eventbroker::EventBroker;
using eventbroker::HeldRecord;
using eventbroker::ProducerRecord;
using eventbroker::Receipt;
using eventbroker::Sender;
using Receipts = std::vector<Receipt>;

/// A broker whose topic is full, until make_room.
class Ids : public testing::Test {
  protected:
    Ids() {
        broker.create("t", 1);
        broker.join("t", "g", "m");
        broker.send("t", "first");
        EXPECT_EQ(broker.poll("t", "g", "m", 1).size(), 1U);
        order.set_id("order-17");
    }

    void make_room() { EXPECT_TRUE(broker.ack("t", "g", "m", 0, 0)); }

    EventBroker broker{1};
    ProducerRecord order{"a book", "ann", {{"n", "v"}}};
};

TEST_F(Ids, HandlersAndLoopsSeeTheId) {
    make_room();
    EXPECT_EQ(broker.send_many("t", {order}).at(0), (Receipt{0, 1, false}));
    for (const HeldRecord &record : broker.consume("t", "loop")) {
        EXPECT_EQ(record.attributes.id(), "order-17");
        EXPECT_EQ(record.attributes.headers(), order.headers);
        break;
    }
    std::promise<std::string> id;
    const eventbroker::Service service =
        broker.serve("t", "service", [&](const HeldRecord &record) { id.set_value(record.attributes.id()); });
    EXPECT_EQ(id.get_future().get(), "order-17");
    EXPECT_EQ(eventbroker::Attributes().id(), "");
}

TEST_F(Ids, RefusesWhatOnlyCppCanPass) {
    const char *null = nullptr;
    EXPECT_TRUE(refuses("id", [&] { order.set_id(null); }));
    EXPECT_TRUE(refuses("id", [&] { broker.cancel("t", null); }));
    EXPECT_TRUE(refuses("key", [&] { broker.send("t", "x", {null}); }));
    EXPECT_TRUE(refuses("timeout", [&] { broker.send("t", "x", {.id = "i", .timeout = -1ms}); }));
    EXPECT_TRUE(refuses("timeout", [&] { broker.send_many("t", {order}, -1ms); }));
    EXPECT_TRUE(refuses("window", [&] { broker.set_id_window("t", std::chrono::milliseconds::max()); }));
    EXPECT_TRUE(refuses("after_sequence", [&] { (void)broker.delayed("t", std::nullopt, UINT64_MAX, 1); }));
}

TEST_F(Ids, PrintsAndPagesDelayedRecords) {
    order.time = std::chrono::system_clock::time_point(5s);
    order.set_not_before(std::chrono::system_clock::time_point(7s));
    const Receipt receipt = broker.send_many("t", {order}).at(0);
    const eventbroker::DelayedRecord last = broker.delayed("t", std::nullopt, 0, 10).at(0);
    EXPECT_TRUE(broker.delayed("t", last.due, last.sequence, 10).empty());
    std::ostringstream out;
    out << receipt << " " << broker.send_many("t", {order}).at(0) << " " << last;
    EXPECT_EQ(out.str(), R"(Receipt(0, -2) Receipt(0, -2, duplicate) DelayedRecord(ConsumerRecord("t", 0, -2, )"
                         R"("a book", 0, 0, Attributes("ann", [Header("n", "v")], 5000, id="order-17")), due=7000, )"
                         R"(sequence=1))");
}

TEST(NotBefore, IsRoundedUp) {
    EventBroker broker(10);
    broker.create("t", 1);
    const std::chrono::system_clock::time_point epoch;
    eventbroker::SendOptions options;
    options.not_before = epoch + 7s + 1us;
    broker.send("t", "x", options);
    EXPECT_EQ(broker.inspect("t").next_due, epoch + 7001ms);
    broker.send_many("t", {ProducerRecord("x").set_not_before(epoch + 5s + 999us)});
    EXPECT_EQ(broker.inspect("t").next_due, epoch + 5001ms);
    options.not_before = epoch - 1us;
    EXPECT_TRUE(refuses("not_before", [&] { broker.send("t", "x", options); }));
}

TEST_F(Ids, AStoppedSenderLeavesItsIdFree) {
    Sender sender = broker.start_send_many("t", {order});
    EXPECT_NE(thrown<eventbroker::full_error>([&] { sender.stop(); }), "");
    make_room();
    EXPECT_EQ(broker.send_many("t", {order}).at(0), (Receipt{0, 1, false}));
}

TEST_F(Ids, StopReportsARecordThatWasPublishedAfterTheCallerGaveUp) {
    Sender sender = broker.start_send("t", "x");
    Sender first = broker.start_send_many("t", {order});
    EXPECT_FALSE(sender.wait_for(0ms));
    make_room();
    broker.close();
    EXPECT_EQ(sender.stop(), (Receipts{{0, 1, false}}));
    EXPECT_NE(thrown<eventbroker::closed_error>([&] { first.stop(); }), "");
}

TEST_F(Ids, StopReportsADeletedTopic) {
    Sender sender = broker.start_send_many("t", {order});
    broker.delete_topic("t");
    EXPECT_TRUE(refuses("topic", [&] { sender.stop(); }));
}

TEST_F(Ids, TheSecondOfTwoSendersEndsAsADuplicate) {
    Sender first = broker.start_send_many("t", {order});
    auto second = std::async(std::launch::async,
                             [&] { return broker.send("t", "x", {.id = "order-17", .timeout = std::nullopt}); });
    make_room();
    EXPECT_EQ(second.get(), (Receipt{0, 1, true}));
    EXPECT_EQ(first.stop(), (Receipts{{0, 1, false}}));
}

TEST_F(Ids, SendingAgainTellsWhatADestroyedSenderDid) {
    (void)broker.start_send_many("t", {ProducerRecord("x").set_id("cancelled")});
    {
        const Sender published = broker.start_send_many("t", {order});
        make_room();
    }
    EXPECT_EQ(broker.send_many("t", {order}).at(0), (Receipt{0, 1, true}));
    const auto again = [&] { broker.send("t", "x", {.id = "cancelled"}); };
    EXPECT_NE(thrown<eventbroker::full_error>(again), "");
}

} // namespace id_test
