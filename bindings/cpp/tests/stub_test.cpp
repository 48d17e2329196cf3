// Values that no case of the corpus can see: what reaches the library, and which exception a status becomes. This
// program replaces some functions of the library with stubs. conformance/strength/planted/cpp.yaml names its tests.
#include "options.hpp"
#include "system.hpp"
#include "throws.hpp"

#include <eventbroker/broker.hpp>
#include <eventbroker/message.hpp>
#include <eventbroker/pubsub.hpp>

#include <algorithm>
#include <sstream>
#include <utility>

namespace {

using namespace eventbroker;
using namespace std::chrono_literals;
using std::int64_t;
using std::uint64_t;
using std::chrono::system_clock;

std::string noted;            // what the last stub has got
int64_t answer = EB_OK;       // what the stubs return
int64_t close_answer = EB_OK; // what the next eb_event_close returns
eb_event_service_options last_service{};
bool is_log_behind = false;
thread_local int64_t log_wait = 0; // the sum of the timeouts of eb_write_log

template <typename... Parts>
int64_t note(const Parts &...parts) {
    std::ostringstream out;
    (out << ... << parts);
    noted = out.str();
    return answer;
}

std::string_view view(const char *data, int64_t size) { return {data, static_cast<std::size_t>(size)}; }

int64_t note_connection(std::string_view url, std::string_view name, int64_t number, const eb_connect_options &o) {
    return note(url, " ", name, " ", number, " max_payload=", o.max_payload, " binary=", o.binary,
                " max_bytes=", o.max_bytes, " timeout=", o.timeout, " lease=", o.lease,
                " credentials=", view(o.credentials, o.credentials_len), " ca=", view(o.ca, o.ca_len),
                " certificate=", view(o.certificate, o.certificate_len), " key=", view(o.key, o.key_len));
}

} // namespace

extern "C" {

int64_t eb_last_cause() { return EB_CAUSE_DENIED; }

/// Closes the real broker, and then fails like a file if a test has asked for that.
int64_t eb_event_close(uint64_t broker) {
    reinterpret_cast<decltype(&eb_event_close)>(library_function("eb_event_close"))(broker);
    return std::exchange(close_answer, EB_OK);
}

int64_t eb_event_at(const char *address, int64_t address_len, const eb_at_options *o, eb_event_options *adopted,
                    uint64_t *) {
    adopted->max_payload = 2000;
    return note(view(address, address_len), " sync=", o->sync, " timeout=", o->timeout, " lease=", o->lease,
                " credentials=", view(o->credentials, o->credentials_len), " ca=", view(o->ca, o->ca_len),
                " certificate=", view(o->certificate, o->certificate_len), " key=", view(o->key, o->key_len),
                " no_create=", o->no_create);
}

int64_t eb_message_connect(const char *url, int64_t url_len, const char *name, int64_t name_len, int64_t max_attempts,
                           const eb_connect_options *options, uint64_t *) {
    return note_connection(view(url, url_len), view(name, name_len), max_attempts, *options);
}

int64_t eb_message_connect_existing(const char *url, int64_t url_len, const char *name, int64_t name_len,
                                    const eb_connect_options *options, eb_message_options *, uint64_t *) {
    return note_connection(view(url, url_len), view(name, name_len), 0, *options);
}

int64_t eb_event_publish_many(uint64_t, const char *, int64_t, const void *, int64_t, int64_t count, int64_t *) {
    return note("count=", count);
}

int64_t eb_event_send(uint64_t, const char *, int64_t, const char *, int64_t, const eb_event_send_options *,
                      int64_t timeout, eb_event_receipt *) {
    return note("send ", timeout);
}

int64_t eb_event_send_many(uint64_t, const char *, int64_t, const eb_event_producer_record *, int64_t count,
                           int64_t timeout, eb_event_receipt *receipts) {
    std::fill_n(receipts, count, eb_event_receipt{});
    return note("send_many ", timeout);
}

/// Also starts a real sender.
int64_t eb_event_start_send(uint64_t broker, const char *topic, int64_t topic_len, const char *payload,
                            int64_t payload_len, const eb_event_send_options *options, int64_t timeout,
                            uint64_t *sender) {
    note("start_send ", timeout);
    const auto real = reinterpret_cast<decltype(&eb_event_start_send)>(library_function("eb_event_start_send"));
    return real(broker, topic, topic_len, payload, payload_len, options, timeout, sender);
}

/// Also starts a real sender.
int64_t eb_event_start_send_many(uint64_t broker, const char *topic, int64_t topic_len,
                                 const eb_event_producer_record *records, int64_t count, int64_t timeout,
                                 uint64_t *sender) {
    note("start_send_many ", timeout);
    const auto real =
        reinterpret_cast<decltype(&eb_event_start_send_many)>(library_function("eb_event_start_send_many"));
    return real(broker, topic, topic_len, records, count, timeout, sender);
}

int64_t eb_event_sender_wait(uint64_t, int64_t timeout) { return note("sender ", timeout); }

int64_t eb_event_consumer_next(uint64_t, eb_event_settlement *, int64_t, int64_t, int64_t timeout, void *, int64_t) {
    return note("next ", timeout);
}

int64_t eb_event_consumer_next_rebalance(uint64_t, int64_t timeout, uint64_t *revoked, uint64_t *assigned) {
    *revoked = 0b001;
    *assigned = 0b110;
    return note("next_rebalance ", timeout);
}

int64_t eb_event_wait_idle(uint64_t, const char *, int64_t, const char *, int64_t, int64_t timeout) {
    return note("wait_idle ", timeout);
}

/// Also creates a real service.
int64_t eb_event_service(uint64_t broker, const char *topic, int64_t topic_len, const char *group, int64_t group_len,
                         const eb_event_service_options *options, uint64_t *service) {
    last_service = *options;
    const auto real = reinterpret_cast<decltype(&eb_event_service)>(library_function("eb_event_service"));
    return real(broker, topic, topic_len, group, group_len, options, service);
}

int64_t eb_event_service_waiter(uint64_t, uint64_t, int64_t, int64_t timeout, uint64_t, int64_t, uint64_t *) {
    return note("service ", timeout);
}

int64_t eb_event_waiter_wait(uint64_t, int64_t, eb_log *) { return EB_OK; }

/// Also writes to the real log.
int64_t eb_write_log(const eb_log *entry, int64_t timeout) {
    log_wait += timeout;
    reinterpret_cast<decltype(&eb_write_log)>(library_function("eb_write_log"))(entry, timeout);
    return is_log_behind ? 0 : 1;
}

/// Creates a real broker, but with the default options.
int64_t eb_pubsub_new(const eb_pubsub_options *o, uint64_t *broker) {
    note("handler_timeout=", o->handler_timeout, " block_timeout=", o->block_timeout,
         " path=", view(o->path, o->path_len), " sync=", o->sync);
    return reinterpret_cast<decltype(&eb_pubsub_new)>(library_function("eb_pubsub_new"))(nullptr, broker);
}

int64_t eb_pubsub_wait_idle(uint64_t, int64_t timeout) { return note("pubsub wait_idle ", timeout); }

int64_t eb_pubsub_backup(uint64_t, const char *path, int64_t path_len) { return note(view(path, path_len)); }

} // extern "C"

/// Makes the call, and compares what a stub has noted.
#define EXPECT_NOTED(call, expected) EXPECT_EQ((noted.clear(), static_cast<void>(call), noted), expected)

namespace {

/// A real broker whose topic has three partitions.
class Stub : public testing::Test {
  protected:
    Stub() {
        answer = EB_OK;
        broker.create("t", 3);
    }

    std::vector<ConsumerRecord> records_of(int partition) { return broker.peek("t", "", partition, 0, 10); }

    EventBroker broker{10, {2000}};
};

template <typename Error>
void expect_error(int64_t status) {
    SCOPED_TRACE(status);
    answer = status;
    EXPECT_NE(thrown<Error>([] { (void)EventBroker::at("path"); }), "");
}

TEST_F(Stub, Errors) {
    expect_error<std::invalid_argument>(EB_INVALID_ARGUMENT);
    expect_error<closed_error>(EB_CLOSED);
    expect_error<forked_error>(EB_FORKED);
    expect_error<timed_out_error>(EB_TIMED_OUT);
    expect_error<full_error>(EB_FULL);
    expect_error<in_use_error>(EB_IN_USE);
    expect_error<damaged_error>(EB_DAMAGED);
    expect_error<storage_error>(EB_STORAGE);
    expect_error<disk_full_error>(EB_DISK_FULL);
    expect_error<unreachable_error>(EB_UNREACHABLE);
    expect_error<unknown_outcome_error>(EB_UNKNOWN_OUTCOME);
    expect_error<internal_error>(EB_INTERNAL);
    expect_error<internal_error>(-99);
}

TEST_F(Stub, CloseThrows) {
    close_answer = EB_DAMAGED;
    EXPECT_THROW(broker.close(), damaged_error);
}

TEST_F(Stub, ADestructorPrintsTheErrorOfClose) {
    testing::internal::CaptureStderr();
    close_answer = EB_STORAGE;
    (void)EventBroker(1);
    EXPECT_EQ(testing::internal::GetCapturedStderr(), "eventbroker: " + detail::message(EB_STORAGE) + "\n");
}

TEST_F(Stub, ClosingWaitsForTheLoggerUnlessItIsBehind) {
    const auto wait_of = [](auto closed) {
        log_wait = 0;
        closed.close();
        return log_wait;
    };
    EXPECT_EQ(wait_of(PubSub()), 10);
    is_log_behind = true;
    EXPECT_EQ(wait_of(EventBroker(1)), 10);
    EXPECT_EQ(wait_of(EventBroker(1)), 0);
    is_log_behind = false;
    EXPECT_EQ(wait_of(EventBroker(1)), 10);
}

TEST_F(Stub, UnreachableHasACause) {
    answer = EB_UNREACHABLE;
    try {
        (void)EventBroker::at("path");
        ADD_FAILURE() << "threw nothing";
    } catch (const unreachable_error &error) {
        EXPECT_EQ(error.cause(), unreachable_error::Cause::denied);
    }
}

TEST_F(Stub, ErrorNamesTheArgument) {
    EXPECT_EQ(thrown<std::invalid_argument>([&] { (void)broker.poll("t", "g", "m", 65); }),
              "invalid argument: max_records: 65 is outside 1 through 64");
}

TEST_F(Stub, At) {
    const AtOptions all{{}, {}, {}, {}, true, false, 7s, 8s, "a.creds", "ca.pem", "cert.pem", "my-key.pem", false};
    EXPECT_NOTED(EventBroker::at("path", all), "path sync=1 timeout=7000 lease=8000 credentials=a.creds ca=ca.pem "
                                               "certificate=cert.pem key=my-key.pem no_create=1");
    EXPECT_NOTED(EventBroker::at("path"),
                 "path sync=2 timeout=0 lease=0 credentials= ca= certificate= key= no_create=0");
}

TEST_F(Stub, SyncOff) {
    const std::string rest = " timeout=0 lease=0 credentials= ca= certificate= key= no_create=0";
    AtOptions options;
    options.sync_sends = false;
    EXPECT_NOTED(EventBroker::at("path", options), "path sync=-1" + rest);
    options.sync = true;
    EXPECT_NOTED(EventBroker::at("path", options), "path sync=1" + rest);
}

TEST_F(Stub, NoPrefetchByDefault) {
    const Service service = broker.serve("t", "g", [](const HeldRecord &) {});
    EXPECT_EQ(last_service.prefetch, 0);
}

/// Returns which of max_attempts, jitter and order the last service has left to the library.
std::string omitted() {
    const eb_event_service_options &o = last_service;
    return std::string(o.max_attempts == 0 ? "max_attempts " : "") + (o.jitter == 0 ? "jitter " : "") +
           (o.order == 0 ? "order " : "");
}

TEST_F(Stub, OmittedAndGiven) {
    ConsumeOptions options;
    EXPECT_EQ(((void)broker.consume("t", "g", options), omitted()), "max_attempts jitter order ");
    options.max_attempts = 3;
    options.jitter = false;
    options.order = Order::partition;
    EXPECT_EQ(((void)broker.consume("t", "g", options), omitted()), "");
    EXPECT_EQ(last_service.max_attempts, 3);
    options.max_attempts = 0;
    (void)broker.consume("t", "g", options);
    EXPECT_EQ(last_service.max_attempts, EB_OFF);
}

TEST_F(Stub, Connect) {
    const ConnectOptions options{{500, true, false, 600}, 7s, 8s, "a.creds", "ca.pem", "cert.pem", "key.pem"};
    const char *given = "url name 4 max_payload=500 binary=1 max_bytes=600 timeout=7000 lease=8000 "
                        "credentials=a.creds ca=ca.pem certificate=cert.pem key=key.pem";
    EXPECT_NOTED(MessageBroker::connect("url", "name", 4, options), given);

    const char *defaults = "url name 4 max_payload=0 binary=0 max_bytes=0 timeout=30000 lease=10000 "
                           "credentials= ca= certificate= key=";
    EXPECT_NOTED(MessageBroker::connect("url", "name", 4), defaults);
}

TEST_F(Stub, ConnectExisting) {
    ConnectOptions options;
    options.max_payload = 1024;
    options.lease = 8s;
    const char *given = "url name 0 max_payload=1024 binary=0 max_bytes=0 timeout=30000 lease=8000 "
                        "credentials= ca= certificate= key=";
    EXPECT_NOTED(MessageBroker::connect_existing("url", "name", options), given);
}

TEST_F(Stub, ZeroIsNotTheDefault) {
    EXPECT_TRUE(refuses("capacity", [] { (void)EventBroker::at("path", {0}); }));
    EXPECT_TRUE(refuses("timeout", [] { (void)EventBroker::at("path", {{}, {}, {}, {}, false, false, 0s}); }));
    EXPECT_TRUE(refuses("lease", [] { (void)EventBroker::at("path", {{}, {}, {}, {}, false, false, 7s, 0s}); }));
    EXPECT_TRUE(refuses("partition_count", [&] { broker.create("u", {"g"}, 0); }));
    ConsumeOptions no_time;
    no_time.retry_for = 0s;
    EXPECT_TRUE(refuses("retry_for", [&] { (void)broker.consume("t", "g", no_time); }));
    EXPECT_TRUE(refuses("timeout", [] { (void)MessageBroker::connect("url", "name", 1, {{}, 0s, 8s}); }));
    EXPECT_TRUE(refuses("lease", [] { (void)MessageBroker::connect("url", "name", 1, {{}, 7s, 0s}); }));
}

TEST_F(Stub, ZeroMeansNoLimitAndNoBackoff) {
    EXPECT_EQ(broker.publish("t", 0, "a"), 0);
    int attempt = 0;
    for (const HeldRecord &record : broker.consume("t", "g", until_idle(0))) {
        attempt = record.attempt;
        EXPECT_TRUE(attempt < 5 ? record.retry_because("again") : record.ack());
    }
    EXPECT_EQ(attempt, 5);
}

TEST_F(Stub, NullInABatch) {
    const auto publish = reinterpret_cast<decltype(&eb_event_publish_many)>(library_function("eb_event_publish_many"));
    const auto with_library = [&](auto... batch) { return publish(broker.handle(), "t", 1, batch...); };
    EXPECT_TRUE(refuses("messages", [&] { detail::publish_many({{0, "a"}, {0, nullptr}}, 10, with_library); }));
}

// The binding ends a batch at the first payload that is too long, so it must know the limit of the broker.
TEST_F(Stub, PayloadLimit) {
    const std::string payload(2000, 'x');
    const std::vector<BrokerMessage> messages{{0, payload}, {0, payload}};
    EXPECT_NOTED(EventBroker::at("path").publish_many("t", messages), "count=2");
}

TEST_F(Stub, Timeouts) {
    SendOptions patient;
    patient.timeout = std::nullopt;
    EXPECT_NOTED(broker.send("t", "x"), "send 0");
    EXPECT_NOTED(broker.send("t", "x", patient), "send -1");
    EXPECT_NOTED(broker.send_many("t", {"x"}), "send_many 0");
    EXPECT_NOTED(broker.send_many("t", {"x"}, 7s), "send_many 7000");
    EXPECT_NOTED(broker.send_many("t", {"x"}, std::nullopt), "send_many -1");
    EXPECT_NOTED(broker.topic("t").send_many({"x"}), "send_many 0");
    EXPECT_NOTED(broker.start_send("t", "x"), "start_send -1");
    EXPECT_NOTED(broker.start_send_many("t", {"x"}), "start_send_many -1");
    EXPECT_NOTED(broker.topic("t").consumer("g", "m").next({}, 1), "next -1");
    EXPECT_NOTED(broker.wait_idle("t", "g"), "wait_idle 10000");
    EXPECT_NOTED(broker.wait_idle("t", "g", 7s), "wait_idle 7000");
    EXPECT_NOTED(broker.serve("t", "g", [](const HeldRecord &) {}).wait_idle(), "service 10000");
    EXPECT_NOTED(PubSub().wait_idle(), "pubsub wait_idle 10000");
    EXPECT_NOTED(PubSub().wait_idle(7s), "pubsub wait_idle 7000");
}

TEST_F(Stub, StopWithReceipts) {
    ProducerRecord record("a");
    record.set_id("i").partition = 2;
    EXPECT_EQ(broker.start_send_many("t", {record, record}).stop(),
              (std::vector<Receipt>{{2, 0, false}, {2, 0, true}}));
}

TEST_F(Stub, SenderWaits) {
    Sender sender = broker.start_send("t", "x");
    EXPECT_FALSE(sender.wait_for(7s));
    EXPECT_EQ(noted, "sender 7000");
    answer = 1;
    EXPECT_TRUE(sender.wait_for(7s));
}

// The kit always sets the time of a record; these records have none.
TEST_F(Stub, StartSend) {
    const auto before = system_clock::now() - 1h;
    EXPECT_TRUE(refuses("timeout", [&] { return broker.start_send("t", "x", {.timeout = 1ms}); }));
    EXPECT_TRUE(refuses("id", [&] { return broker.start_send("t", "x", {"k", {}, nullptr}); }));
    EXPECT_EQ(broker.start_send("t", "a", {.partition = 2}).stop().at(0), (Receipt{2, 0, false}));
    EXPECT_EQ(broker.start_send("t", "b", {.key = "k", .partition = 2}).stop().at(0), (Receipt{2, 1, false}));
    EXPECT_EQ(broker.start_send("t", "c", {.headers = {{"n", "v"}}, .partition = 2}).stop().at(0),
              (Receipt{2, 2, false}));
    const std::vector<ConsumerRecord> records = records_of(2);
    EXPECT_EQ(records.at(0).payload, "a");
    EXPECT_EQ(records.at(1).attributes.key(), "k");
    EXPECT_GT(records.at(1).attributes.time(), before);
    EXPECT_EQ(records.at(2).attributes.header("n"), "v");
}

TEST_F(Stub, SendWithoutATime) {
    const auto before = system_clock::now() - 1h;
    const auto real = [&](const SendOptions &options) { return broker.topic("t").send("x", options); };
    EXPECT_EQ(real({.partition = 2}), (Receipt{2, 0, false}));
    real({.key = "k", .partition = 2});
    real({.headers = {{"n", "v"}}, .partition = 2});
    const std::vector<ConsumerRecord> records = records_of(2);
    EXPECT_EQ(records.at(1).attributes.key(), "k");
    EXPECT_GT(records.at(1).attributes.time(), before);
    EXPECT_EQ(records.at(2).attributes.header("n"), "v");
}

TEST_F(Stub, StartSendDelays) {
    const auto before = system_clock::now();
    SendOptions after;
    after.delay = 2h;
    EXPECT_EQ(broker.start_send("t", "x", after).stop().at(0).offset, delayed_offset);
    EXPECT_GT(broker.inspect("t").next_due.value(), before + 1h);
    SendOptions until;
    until.not_before = system_clock::time_point(5s - 999us);
    (void)broker.start_send("t", "x", until); // its destructor cancels nothing
    EXPECT_EQ(broker.inspect("t").next_due, system_clock::time_point(5s));
}

TEST_F(Stub, StartSendMany) {
    const auto before = system_clock::now() - 1h;
    ProducerRecord record("a", "k", {{"n", "v"}});
    record.partition = 2;
    ProducerRecord other = record;
    other.headers = {{"n", "w"}};
    EXPECT_EQ(broker.start_send_many("t", {record, other}).stop(),
              (std::vector<Receipt>{{2, 0, false}, {2, 1, false}}));
    const Attributes attributes = records_of(2).at(0).attributes;
    EXPECT_EQ(attributes.key(), "k");
    EXPECT_EQ(attributes.header("n"), "v");
    EXPECT_GT(attributes.time(), before);
}

TEST_F(Stub, TopicJoins) {
    broker.topic("t").join("g", "m");
    EXPECT_TRUE(broker.leave("t", "g", "m"));
}

TEST_F(Stub, NextRebalance) {
    Consumer consumer = broker.topic("t").consumer("g", "m");
    EXPECT_NOTED(consumer.next_rebalance(), "next_rebalance -1");
    EXPECT_NOTED(consumer.next_rebalance(7s), "next_rebalance 7000");
    EXPECT_EQ(consumer.next_rebalance().revoked, (std::vector<std::int32_t>{0}));
    EXPECT_EQ(consumer.next_rebalance().assigned, (std::vector<std::int32_t>{1, 2}));
}

TEST_F(Stub, SettlementOfARecord) {
    const ConsumerRecord record{"t", 2, 3, "x", 4, 5};
    const Settlement settlement(record, Outcome::retry, 7s);
    EXPECT_EQ(settlement.partition, 2);
    EXPECT_EQ(settlement.delivery, 5);
    EXPECT_EQ(settlement.outcome, Outcome::retry);
    EXPECT_EQ(settlement.rest, 7s);
    EXPECT_EQ(Settlement(record).outcome, Outcome::ack);
}

TEST_F(Stub, Batch) {
    EXPECT_EQ(broker.publish("t", 0, "a"), 0);
    EXPECT_EQ(broker.publish("t", 1, "b"), 0);
    Batches batches = broker.consume("t", "g").batches(2);
    const Batches::Iterator batch = batches.begin();
    ASSERT_EQ(batch->size(), 2U);
    EXPECT_EQ((*batch)[1].payload, "b");
}

TEST_F(Stub, PubSubOptions) {
    PubSubOptions options;
    options.handler_timeout = 7s;
    options.path = "path";
    options.sync = true;
    EXPECT_NOTED(PubSub(options), "handler_timeout=7000 block_timeout=1000 path=path sync=1");
    EXPECT_NOTED(PubSub(), "handler_timeout=0 block_timeout=1000 path= sync=2");
    options.sync = false;
    EXPECT_NOTED(PubSub(options), "handler_timeout=7000 block_timeout=1000 path=path sync=2");
    options.sync_sends = false;
    EXPECT_NOTED(PubSub(options), "handler_timeout=7000 block_timeout=1000 path=path sync=-1");
}

TEST_F(Stub, PubSubBackup) { EXPECT_NOTED(PubSub().backup("path"), "path"); }

} // namespace
