// EventBroker::send_many: the ways to write a batch, waiting and cancelling. The cases test its rules.
#include "throws.hpp"

#include <eventbroker/event.hpp>

#include <future>

namespace send_many_test {

using namespace std::chrono_literals;
using eventbroker::EventBroker;
using eventbroker::ProducerRecord;
using Receipts = std::vector<eventbroker::Receipt>;

/// Returns a broker whose topic has room for one more record, until make_room.
EventBroker almost_full() {
    EventBroker broker(2);
    broker.create("t", 1);
    broker.join("t", "g", "m");
    broker.send("t", "first");
    EXPECT_EQ(broker.poll("t", "g", "m", 1).size(), 1U);
    return broker;
}

void make_room(EventBroker &broker) { EXPECT_TRUE(broker.ack("t", "g", "m", 0, 0)); }

TEST(SendMany, TakesPayloadsAndRecordsWithKeys) {
    EventBroker broker(20);
    broker.create("t", 1);
    broker.create_group("t", "g");
    EXPECT_EQ(broker.send_many("t", {}), Receipts());
    EXPECT_EQ(broker.send_many("t", {"a", "b"}), (Receipts{{0, 0, false}, {0, 1, false}}));
    EXPECT_EQ(broker.send_many("t", {ProducerRecord("c", "k")}), (Receipts{{0, 2, false}}));
    broker.topic("t").send_many({std::string_view("d"), {std::string("e"), "k", {{"n", "v"}}}});
    const std::vector<std::string> payloads{"f"};
    std::vector<ProducerRecord> records(payloads.begin(), payloads.end());
    records.push_back({std::to_string(7), std::to_string(8)}); // outlives these strings
    broker.send_many("t", records);
    std::string seen;
    eventbroker::ConsumeOptions options;
    options.timeout = 0ms;
    for (const eventbroker::HeldRecord &record : broker.consume("t", "g", options)) {
        seen += record.payload + record.attributes.key() + record.attributes.header("n") + " ";
    }
    EXPECT_EQ(seen, "a b ck d ekv f 78 ");
}

TEST(SendMany, TheLibraryRefusesWhatIsNotCopied) {
    EventBroker broker = EventBroker::at("memory:");
    broker.create("t", 1);
    const std::string longest(EB_EVENT_MAX_PAYLOAD, 'x');
    const std::vector<eventbroker::BrokerMessage> messages(300, {0, longest});
    EXPECT_EQ(thrown<std::invalid_argument>([&] { (void)broker.publish_many("t", messages); }),
              "invalid argument: messages: have more than 268435456 bytes (256 MiB), which is the limit of a batch; "
              "split the batch");
    EXPECT_EQ(thrown<std::invalid_argument>([&] { broker.create("new", std::vector<std::string>(2000, "g")); }),
              "invalid argument: groups: has 2000 elements; at most 1024 are allowed");
}

TEST(SendMany, KeepsTheHeadersOfEachRecord) {
    EventBroker broker(100);
    broker.create("t", 1);
    std::vector<ProducerRecord> records; // more records and headers than fit on the stack
    for (std::size_t i = 0; i < 20; ++i) {
        records.emplace_back("x", "k", std::vector<eventbroker::Header>(i % 4, {"n", std::to_string(i)}));
    }
    broker.send_many("t", records);
    const std::vector<eventbroker::ConsumerRecord> sent = broker.peek("t", "", 0, 0, 100);
    for (std::size_t i = 0; i < records.size(); ++i) {
        EXPECT_EQ(sent.at(i).attributes.headers(), records[i].headers);
    }
}

TEST(SendMany, AClosedTopicSendsNothing) {
    EventBroker broker = almost_full();
    eventbroker::Topic topic = broker.topic("t");
    topic.close();
    EXPECT_NE(thrown<eventbroker::closed_error>([&] { topic.send_many({"x"}); }), "");
}

TEST(SendMany, RefusesWhatOnlyCppCanPass) {
    EventBroker broker = almost_full();
    const char *null = nullptr;
    ProducerRecord huge("x");
    huge.partition = UINT64_MAX;
    EXPECT_TRUE(refuses("records", [&] { broker.send_many("t", {null}); }));
    EXPECT_TRUE(refuses("records", [&] { broker.send_many("t", {ProducerRecord("x", null)}); }));
    EXPECT_TRUE(refuses("records", [&] { broker.send_many("t", {huge}); }));
    EXPECT_TRUE(refuses("timeout", [&] { broker.send_many("t", {"x"}, -1ms); }));
    EXPECT_EQ(broker.publish("t", 0, "x"), 1);
}

TEST(SendMany, WaitsForRoomForAllRecords) {
    EventBroker broker = almost_full();
    EXPECT_NE(thrown<eventbroker::full_error>([&] { broker.send_many("t", {"a", "b"}); }), "");
    auto sent = std::async(std::launch::async, [&] { return broker.send_many("t", {"a", "b"}, std::nullopt); });
    make_room(broker);
    EXPECT_EQ(sent.get(), (Receipts{{0, 1, false}, {0, 2, false}}));
}

TEST(SendMany, CancelledSendersPublishNothing) {
    EventBroker broker = almost_full();
    (void)broker.start_send_many("t", {"destroyed", "too"});
    eventbroker::Sender stopped = broker.start_send_many("t", {"stopped", "too"});
    eventbroker::Sender sender = broker.start_send_many("t", {"a", "b"});
    EXPECT_NE(thrown<eventbroker::full_error>([&] { stopped.stop(); }), "");
    EXPECT_NE(thrown<eventbroker::closed_error>([&] { stopped.stop(); }), "");
    EXPECT_FALSE(sender.wait_for(1ms));
    make_room(broker);
    EXPECT_TRUE(sender.wait_for(0ms));
    stopped = std::move(sender);
    EXPECT_EQ(stopped.stop(), (Receipts{{0, 1, false}, {0, 2, false}}));
    EXPECT_EQ(broker.poll("t", "g", "m", 1).at(0).payload, "a");
}

} // namespace send_many_test
