// A broker with a file keeps its state (PS-15).
#include "seen.hpp"
#include "system.hpp"
#include "throws.hpp"

#include <filesystem>
#include <fstream>
#include <iterator>

namespace {

using eventbroker::DeadLetter;
using eventbroker::Dispatcher;
using eventbroker::Message;
using eventbroker::PubSub;
using eventbroker::PubSubOptions;
using eventbroker::Status;

/// Creates a folder for each test.
class Restart : public testing::Test {
  protected:
    ~Restart() override { std::filesystem::remove_all(folder_); }

    [[nodiscard]] std::string path() const { return (folder_ / "broker").string(); }

    [[nodiscard]] PubSubOptions options(Dispatcher dispatcher = Dispatcher::synchronous) const {
        PubSubOptions options = with(dispatcher);
        options.path = path();
        return options;
    }

    [[nodiscard]] std::string bytes() const {
        std::ifstream file(path(), std::ios::binary);
        return {std::istreambuf_iterator<char>(file), {}};
    }

    std::filesystem::path folder_ = new_folder();
};

TEST_F(Restart, RestoresTheState) {
    {
        PubSubOptions durable = options();
        durable.sync = true;
        durable.max_attempts = 2;
        PubSub broker(durable);
        broker.create_topic("t");
        broker.subscribe("t", "n", [](const Message &m) { return m.payload == "good"; });
        broker.publish("t", "bad");
        broker.publish("t", "good");
        broker.publish("t", "tried once");
        broker.drain();
        EXPECT_EQ(broker.drain(), 1);
    }
    PubSub broker(options());
    Seen seen;
    EXPECT_FALSE(broker.create_topic("t"));
    EXPECT_EQ(broker.status("t", "n"), (Status{false, 2, 1, 0, ""}));
    EXPECT_EQ(broker.dead_letters("t", "n"),
              (std::vector<DeadLetter>{{"t", 0, "bad", 2, "the handler returned false"}}));
    EXPECT_EQ(broker.publish("t", "new"), 3);
    broker.subscribe("t", "n", seen.handler());
    EXPECT_EQ(broker.drain(), 2);
    EXPECT_EQ(seen.messages(), (std::vector<Message>{{"t", 2, "tried once", 2}, {"t", 3, "new", 1}}));
}

TEST_F(Restart, RestoresABackup) {
    {
        PubSub broker(with(Dispatcher::synchronous)); // one without a file
        broker.create_topic("t");
        broker.publish("t", "a");
        broker.backup(path());
        broker.publish("t", "b");
        broker.backup(path());
        broker.close();
        EXPECT_THROW(broker.backup(path()), eventbroker::closed_error);
    }
    PubSub broker(options());
    EXPECT_EQ(broker.publish("t", "c"), 2);
    EXPECT_THROW(broker.backup(path()), eventbroker::in_use_error);
    EXPECT_THROW(broker.backup(folder_.string()), std::invalid_argument);
}

TEST_F(Restart, FailsIfItsFileIsRemoved) {
    SKIP_IF(no_removal_of_open_files);
    PubSub broker(options());
    broker.create_topic("t");
    std::filesystem::remove(path());
    EXPECT_THROW(broker.publish("t", "d"), eventbroker::storage_error);
    EXPECT_THROW(broker.close(), eventbroker::storage_error);
    broker.close(); // throws only once
}

TEST_F(Restart, DeliversWaitingMessages) {
    for (const Dispatcher dispatcher : {Dispatcher::lanes, Dispatcher::pool}) {
        const std::string topic = dispatcher == Dispatcher::lanes ? "lanes" : "pool";
        {
            PubSub broker(options());
            broker.create_topic(topic);
            broker.subscribe(topic, "n", confirm);
            broker.publish(topic, "a");
        }
        Seen seen;
        PubSub broker(options(dispatcher));
        broker.subscribe(topic, "n", seen.handler());
        seen.wait_for(1);
        broker.close();
        EXPECT_EQ(seen.payloads(), Payloads{"a"});
    }
}

TEST_F(Restart, DeliversLongerPayloads) {
    const std::string payload(5000, 'x');
    {
        PubSub broker(options());
        broker.create_topic("t");
        broker.subscribe("t", "n", confirm);
        broker.publish("t", payload);
    }
    PubSubOptions limited = options();
    limited.max_payload = 1024;
    PubSub broker(limited);
    Seen seen;
    broker.subscribe("t", "n", seen.handler());
    EXPECT_EQ(broker.drain(), 1);
    EXPECT_EQ(seen.payloads(), Payloads{payload});
}

TEST_F(Restart, RefusesAFileInUse) {
    {
        PubSub broker(options());
        EXPECT_NE(thrown<eventbroker::in_use_error>([&] { PubSub refused(options()); }), "");
        broker.create_topic("t");
    }
    PubSub broker(options());
    EXPECT_FALSE(broker.create_topic("t"));
}

TEST_F(Restart, ReopensAfterAHandlerHasClosed) {
    PubSub broker(options());
    broker.create_topic("t");
    broker.subscribe("t", "n", [&](const Message &) {
        broker.close();
        return true;
    });
    broker.publish("t", "x");
    EXPECT_EQ(broker.drain(), 1);
    broker.close();
    PubSub again(options());
    EXPECT_EQ(again.offset("t", "n"), 1) << "the confirmation was not saved";
}

TEST_F(Restart, RefusesADamagedFile) {
    const std::string text(20000, 'x');
    std::ofstream(path(), std::ios::binary) << text;
    EXPECT_NE(thrown<eventbroker::damaged_error>([&] { PubSub refused(options()); }), "");
    EXPECT_EQ(bytes(), text);
}

TEST_F(Restart, FullDiskLosesNothing) {
    SKIP_IF(no_full_disk);
    PubSub broker(options());
    Seen seen;
    broker.create_topic("t");
    broker.subscribe("t", "n", seen.handler());
    EXPECT_EQ(broker.publish("t", "a"), 0);
    {
        const FullDisk full;
        EXPECT_NE(thrown<eventbroker::disk_full_error>([&] { broker.publish("t", "b"); }), "");
        EXPECT_NE(thrown<eventbroker::disk_full_error>([&] { broker.drain(); }), "") << "the confirmation was saved";
    }
    EXPECT_EQ(broker.publish("t", "b"), 1);
    EXPECT_EQ(broker.drain(), 2);
    EXPECT_EQ(seen.payloads(), (Payloads{"a", "a", "b"}));
}

TEST_F(Restart, DrainContinuesAfterAFullDisk) {
    SKIP_IF(no_full_disk);
    PubSub broker(options());
    Seen behind;
    Seen other;
    for (const char *topic : {"short", "long"}) {
        broker.create_topic(topic, eventbroker::TopicOptions{topic[0] == 's' ? 1 : 9});
    }
    broker.subscribe("short", "n", behind.handler(), {.policy = eventbroker::Policy::drop});
    broker.subscribe("long", "n", other.handler());
    broker.publish("short", "lost");
    broker.publish("short", "a");
    broker.publish("long", "b");
    {
        const FullDisk full;
        EXPECT_NE(thrown<eventbroker::disk_full_error>([&] { broker.drain(); }), "");
        EXPECT_EQ(behind.payloads(), Payloads{});
        EXPECT_EQ(other.payloads(), Payloads{"b"}) << "the other subscription was not served";
    }
    EXPECT_EQ(broker.drain(), 2);
    EXPECT_EQ(behind.payloads(), Payloads{"a"});
    EXPECT_EQ(broker.status("short", "n").lost, 1);
}

} // namespace
