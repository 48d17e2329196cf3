// EventBroker::send and Topic::send, and options that lift limits.
#include "options.hpp"
#include "seen.hpp"
#include "throws.hpp"

#include <eventbroker/event.hpp>
#include <eventbroker/message.hpp>

#include <future>
#include <sstream>

namespace {

using eventbroker::Attributes;
using eventbroker::BrokerOptions;
using eventbroker::EventBroker;
using eventbroker::full_error;
using eventbroker::Header;
using eventbroker::HeldRecord;
using eventbroker::Receipt;
using eventbroker::SendOptions;
using std::chrono::system_clock;

EventBroker with_topic(int capacity, int partitions) {
    EventBroker broker(capacity);
    broker.create("t", partitions);
    return broker;
}

const std::vector<Header> headers{{"trace", "1"}, {"trace", "2"}, {"", "é"}};
const system_clock::time_point y2k(std::chrono::hours(24 * 10957));

void expect_attributes(const Attributes &attributes) {
    EXPECT_FALSE(attributes.empty());
    EXPECT_EQ(attributes.key(), "customer-7");
    EXPECT_EQ(attributes.headers(), headers);
    EXPECT_EQ(attributes.header("trace"), "1");
    EXPECT_EQ(attributes.header("other"), "");
    EXPECT_EQ(attributes.time(), y2k);
}

TEST(Send, AttributesComeWithTheRecord) {
    EventBroker broker = with_topic(10, 1);
    EXPECT_EQ(broker.send("t", "x", {.key = "customer-7", .headers = headers, .partition = 0, .time = y2k}),
              (Receipt{0, 0, false}));
    for (const HeldRecord &record : broker.consume("t", "loop")) {
        expect_attributes(record.attributes);
        break;
    }
    std::promise<Attributes> handled;
    const eventbroker::Service service =
        broker.serve("t", "service", [&](const HeldRecord &record) { handled.set_value(record.attributes); });
    expect_attributes(handled.get_future().get());
    eventbroker::Consumer consumer = broker.topic("t").join("g", "m");
    const eventbroker::ConsumerRecord record = consumer.next({}, 1).records.at(0);
    expect_attributes(record.attributes);
    consumer.next({{record, eventbroker::Outcome::reject}}, 0);
    EXPECT_EQ(broker.failures("t", "g").at(0).record, record);
    broker.join("t", "poll", "m");
    EXPECT_EQ(broker.poll("t", "poll", "m", 1).at(0).payload, "x");
}

TEST(Send, RecordsOfPublishHaveNoAttributes) {
    EventBroker broker = with_topic(10, 1);
    const auto before = std::chrono::floor<std::chrono::milliseconds>(system_clock::now());
    broker.send("t", "sent", {"key", headers});
    EXPECT_EQ(broker.publish("t", 0, "published"), 1);
    broker.topic("t").send("sent");
    std::vector<Attributes> all;
    for (const HeldRecord &record : broker.consume("t", "g", until_idle())) {
        all.push_back(record.attributes);
    }
    ASSERT_EQ(all.size(), 3U);
    EXPECT_EQ(all[1], Attributes());
    EXPECT_EQ(all[1].key(), "");
    EXPECT_TRUE(all[1].headers().empty());
    EXPECT_EQ(all[1].time(), system_clock::time_point());
    EXPECT_FALSE(all[2].empty());
    EXPECT_EQ(all[2].key(), "");
    EXPECT_GE(all[2].time(), before - hang_limit);
}

TEST(Send, BuffersHaveRoomForTheLongestRecord) {
    const BrokerOptions longest{EB_EVENT_MAX_PAYLOAD};
    for (const BrokerOptions &options : {BrokerOptions{EB_EVENT_DEFAULT_PAYLOAD}, longest}) {
        const auto size = static_cast<std::size_t>(options.max_payload);
        EventBroker broker(10, options);
        broker.create("t", 2);
        for (const int partition : {0, 1}) {
            broker.send("t", "", {.key = std::string(size, 'k'), .partition = partition});
            broker.send("t", std::string(size, 'p'), {.partition = partition});
        }
        eventbroker::Consumer consumer = broker.topic("t").join("g", "m");
        EXPECT_EQ(consumer.next({}, 64).records.at(1).attributes.key().size(), size);
        std::size_t bytes = 0;
        for (const HeldRecord &record : broker.consume("t", "loop", until_idle())) {
            bytes += record.payload.size() + record.attributes.key().size();
        }
        EXPECT_EQ(bytes, 4 * size);
    }
}

TEST(Send, FullPartitionThrows) {
    EventBroker broker = with_topic(1, 1);
    broker.send("t", "x");
    const std::string text = thrown<full_error>([&] { broker.send("t", "y"); });
    EXPECT_NE(text.find("no group has joined"), std::string::npos) << text;
    const auto begin = std::chrono::steady_clock::now();
    EXPECT_NE(thrown<full_error>([&] { broker.topic("t").send("y", {.timeout = 20ms}); }), "");
    EXPECT_GE(std::chrono::steady_clock::now() - begin, 20ms);
    EXPECT_EQ(broker.describe("t").partitions[0].next, 1) << "a failed call has published";
}

TEST(Send, WaitsForRoom) {
    const std::optional<std::chrono::milliseconds> limits[] = {std::nullopt, hang_limit};
    for (const auto &limit : limits) {
        EventBroker broker = with_topic(1, 1);
        eventbroker::Consumer consumer = broker.topic("t").join("g", "m");
        broker.send("t", "first");
        std::future<Receipt> sent =
            std::async(std::launch::async, [&] { return broker.send("t", "second", {.timeout = limit}); });
        EXPECT_EQ(sent.wait_for(10ms), std::future_status::timeout); // so that it usually waits
        const auto first = consumer.next({}, 1).records;
        const auto second = consumer.next({first.at(0)}, 1).records;
        EXPECT_EQ(sent.get(), (Receipt{0, 1, false}));
        EXPECT_EQ(second.at(0).payload, "second");
    }
}

TEST(Send, StopsWaitingIfTheBrokerIsClosed) {
    EventBroker broker = with_topic(1, 1);
    broker.send("t", "first");
    std::future<Receipt> sent =
        std::async(std::launch::async, [&] { return broker.send("t", "second", {.timeout = std::nullopt}); });
    EXPECT_EQ(sent.wait_for(10ms), std::future_status::timeout); // so that it usually waits
    broker.close();
    EXPECT_NE(thrown<eventbroker::closed_error>([&] { (void)sent.get(); }), "");
}

TEST(Send, CancelledSendersPublishNothing) {
    EventBroker broker = with_topic(1, 1);
    eventbroker::Consumer consumer = broker.topic("t").join("g", "m");
    broker.send("t", "first");
    (void)broker.start_send("t", "destroyed");
    eventbroker::Sender stopped = broker.start_send("t", "stopped");
    eventbroker::Sender second = broker.start_send("t", "second", {"k"});
    EXPECT_NE(thrown<full_error>([&] { stopped.stop(); }), "");
    EXPECT_NE(thrown<eventbroker::closed_error>([&] { stopped.stop(); }), "");
    EXPECT_FALSE(second.wait_for(1ms));
    const auto first = consumer.next({}, 1).records;
    EXPECT_EQ(consumer.next({first.at(0)}, 1).records.at(0).attributes.key(), "k");
    EXPECT_TRUE(second.wait_for(0ms));
    EXPECT_EQ(second.stop().at(0), (Receipt{0, 1, false}));
}

TEST(Send, SendersTakeAnId) {
    EventBroker broker = with_topic(10, 1);
    SendOptions options{.timeout = std::nullopt};
    options.id = "order-17";
    EXPECT_EQ(broker.start_send("t", "x", options).stop().at(0), (Receipt{0, 0, false}));
    EXPECT_EQ(broker.start_send("t", "x", options).stop().at(0), (Receipt{0, 0, true}));
}

TEST(Send, SendersDoNotWaitForTheDelay) {
    EventBroker broker = with_topic(1, 1);
    SendOptions options;
    options.delay = 1h;
    eventbroker::Sender sender = broker.start_send("t", "x", options);
    EXPECT_TRUE(sender.wait_for(0ms));
    EXPECT_EQ(sender.stop().at(0).offset, eventbroker::delayed_offset);
}

static_assert(!std::is_constructible_v<decltype(SendOptions::key), const char *, const char *>, "a header is no key");

TEST(Send, RefusesWrongOptions) {
    EventBroker broker = with_topic(10, 2);
    const std::string invalid = "\xff";
    const std::pair<const char *, SendOptions> wrong[] = {
        {"key", {invalid}},
        {"key", {nullptr}},
        {"key", {std::string(1025, 'k')}},
        {"headers", {"", {{"a", "b"}, {invalid, "b"}}}},
        {"headers", {"", {{"a", invalid}}}},
        {"headers", {"", {{"a", std::string(1024, 'b')}}}},
        {"partition", {.partition = -1}},
        {"partition", {.partition = 2}},
        {"partition", {.partition = std::int64_t{1} << 32}},
        {"time", {.partition = 0, .time = system_clock::time_point(-1ms)}},
        {"time", {.partition = 0, .time = std::chrono::time_point<system_clock, std::chrono::nanoseconds>(-1ns)}},
        {"time", {.partition = 0, .time = std::chrono::time_point<system_clock, std::chrono::milliseconds>::max()}},
        {"time", {.partition = 0, .time = std::chrono::time_point<system_clock, std::chrono::seconds>::min()}},
        {"timeout", {.timeout = -1ms}},
        {"timeout", {.timeout = 24h + 1ms}},
    };
    eventbroker::Topic topic = broker.topic("t");
    for (const auto &[option, options] : wrong) {
        EXPECT_TRUE(refuses(option, [&, &given = options] { broker.send("t", "x", given); }));
        EXPECT_TRUE(refuses(option, [&, &given = options] { topic.send("x", given); }));
    }
    EXPECT_TRUE(refuses("topic", [&] { broker.send("other", "x"); }));
    EXPECT_TRUE(refuses("payload", [&] { broker.send("t", nullptr); }));
    EXPECT_TRUE(refuses("payload", [&] { broker.send("t", invalid); }));
    for (const auto &partition : broker.describe("t").partitions) {
        EXPECT_EQ(partition.next, 0);
    }
}

TEST(Send, PrintsAttributes) {
    EventBroker broker = with_topic(10, 1);
    broker.send("t", "x", {.key = "k", .headers = {{"a", "b"}}, .partition = 0, .time = y2k});
    for (const HeldRecord &record : broker.consume("t", "g")) {
        std::ostringstream out;
        out << record;
        EXPECT_EQ(out.str(), R"(HeldRecord("t", 0, 0, "x", 1, Attributes("k", [Header("a", "b")], 946684800000)))");
        EXPECT_TRUE(record.reject_because("no"));
        break;
    }
    std::ostringstream out;
    out << broker.failures("t", "g").at(0).record;
    EXPECT_EQ(out.str(), R"(ConsumerRecord("t", 0, 0, "x", 1, 1, Attributes("k", [Header("a", "b")], 946684800000)))");
}

// Options of all brokers.

const std::string bytes("\xff\0\xc3", 3);
const std::string long_name = "a.b" + std::string(246, 'c');

BrokerOptions lifted() {
    BrokerOptions options;
    options.binary = true;
    options.kafka_limits = true;
    return options;
}

TEST(Options, LiftLimitsOfAnEventBroker) {
    EventBroker broker(1001, lifted());
    broker.create(long_name, 1);
    EXPECT_EQ(broker.publish(long_name, 0, bytes), 0);
    broker.send(long_name, bytes, {bytes, {{"name", bytes}}});
    EXPECT_TRUE(refuses("headers", [&] { broker.send(long_name, "", {"", {{bytes, ""}}}); }));
    broker.join(long_name, "g.g", "m.m");
    EXPECT_EQ(broker.poll(long_name, "g.g", "m.m", 1).at(0).payload, bytes);
    const auto records = broker.topic(long_name).join("h", "m").next({}, 1).records;
    EXPECT_EQ(records.at(0).payload, bytes);
    EXPECT_TRUE(refuses("capacity_per_partition", [] { EventBroker(1001); }));
}

TEST(Options, TheDefaultPayloadLimitDependsOnTheBroker) {
    const std::string payload(1025, 'x');
    EventBroker event(1);
    event.create("t", 1);
    EXPECT_TRUE(refuses("payload", [&] { (void)event.publish("t", 0, payload); }));
    eventbroker::MessageBroker limited(1, {.max_payload = 1024});
    limited.create_topic("t");
    EXPECT_TRUE(refuses("payload", [&] { limited.publish("t", payload); }));
}

TEST(Options, AMessageBrokerTakesTheLongestNamesAndPayloads) {
    const std::string longest(EB_MESSAGE_MAX_PAYLOAD, '\xff');
    eventbroker::MessageBroker broker(1, {.binary = true});
    broker.create_topic(long_name);
    broker.publish(long_name, longest);
    EXPECT_TRUE(broker.poll(long_name, long_name)->payload == longest);
    broker.nack(long_name, long_name, 0, 1);
    EXPECT_TRUE(broker.dead_letters(long_name, long_name).at(0).payload == longest);
}

TEST(Options, APubSubTakesTheLongestNamesAndPayloads) {
    using enum eventbroker::Dispatcher;
    const std::string longest(EB_PUBSUB_MAX_PAYLOAD, '\xff');
    for (const auto dispatcher : {synchronous, lanes, pool}) {
        Seen seen;
        eventbroker::PubSub broker({.dispatcher = dispatcher, .max_attempts = 1, .binary = true});
        broker.create_topic(long_name);
        broker.subscribe(long_name, long_name, seen.handler([](const auto &m) { return m.offset == 0; }));
        broker.publish(long_name, bytes);
        broker.publish(long_name, longest);
        broker.drain();
        broker.wait_idle(hang_limit);
        EXPECT_TRUE(seen.payloads() == (Payloads{bytes, longest}));
        EXPECT_EQ(seen.messages().at(1).topic, long_name);
        EXPECT_TRUE(broker.dead_letters(long_name, long_name).at(0).payload == longest);
    }
}

} // namespace
