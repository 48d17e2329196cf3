// An EventBroker in a file. The cases test its options and backup.
#include "system.hpp"

#include <eventbroker/event.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>

using namespace eventbroker;

namespace {

class File : public testing::Test {
  protected:
    ~File() override { std::filesystem::remove_all(folder); }

    const std::string folder = new_folder();
    const std::string path = folder + "/broker";
    const std::string copy = folder + "/copy";
};

TEST_F(File, BatchesHaveTheLimitOfTheFile) {
    EventBroker broker = EventBroker::open(path);
    broker.create("t", 1);
    EXPECT_EQ(broker.publish_many("t", {{0, std::string(2000, 'a')}, {0, "b"}}), (std::vector<std::int64_t>{0, 1}));
}

TEST_F(File, SendersKnowTheirResultAfterClose) {
    EventBroker broker = EventBroker::open(path, {1});
    broker.create("t", 1);
    broker.join("t", "g", "m");
    broker.send("t", "first");
    Sender published = broker.start_send("t", "published");
    Sender waiting = broker.start_send("t", "waiting");
    ASSERT_EQ(broker.poll("t", "g", "m", 1).size(), 1U);
    EXPECT_TRUE(broker.ack("t", "g", "m", 0, 0));
    broker.close();
    EXPECT_EQ(published.stop(), (BrokerPosition{0, 1}));
    EXPECT_THROW(waiting.stop(), closed_error);
    EXPECT_EQ(EventBroker::open(path).inspect("t").sent, 2);
}

TEST_F(File, OpenWarnsOfUndoneCalls) {
    EventBroker broker = EventBroker::open(path);
    broker.create("t", 1);
    broker.send("t", "the last call");
    std::ifstream original(path, std::ios::binary);
    std::string bytes{std::istreambuf_iterator<char>(original), {}};
    bytes.at(bytes.find("the last call")) = 'T';
    std::ofstream(copy, std::ios::binary) << bytes;

    testing::internal::CaptureStderr();
    EXPECT_NO_THROW((void)EventBroker::open(copy));
    EXPECT_NE(testing::internal::GetCapturedStderr().find("incomplete"), std::string::npos);
}

} // namespace
