// An EventBroker in a file. The cases test its options and backup.
#include "system.hpp"
#include "throws.hpp"

#include <eventbroker/event.hpp>

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <thread>

using namespace eventbroker;

namespace {

void meet_damage(EventBroker &broker, int topic) {
    broker.join(std::to_string(topic), "g", "m");
    EXPECT_THROW((void)broker.poll(std::to_string(topic), "g", "m", 1), damaged_error);
}

/// Returns what the action writes to standard error.
template <typename Action>
std::string printed_by(Action action) {
    testing::internal::CaptureStderr();
    action();
    return testing::internal::GetCapturedStderr();
}

/// Returns how many lines the action writes to standard error. It checks that they begin with a damaged block.
template <typename Action>
std::ptrdiff_t printed_lines(Action action) {
    const std::string text = printed_by(action);
    EXPECT_TRUE(text.empty() || text.starts_with("eventbroker: a damaged block holds up a partition: ")) << text;
    return std::count(text.begin(), text.end(), '\n');
}

class File : public testing::Test {
  protected:
    ~File() override { std::filesystem::remove_all(folder); }

    /// Returns a broker with the topics 0, 1 and so on. Each has a damaged record.
    EventBroker open_damaged(int topics) {
        EventBroker broker = EventBroker::at(path);
        for (int topic = 0; topic < topics; topic++) {
            broker.create(std::to_string(topic), 1);
            broker.send(std::to_string(topic), "intact");
        }
        broker.close();
        std::ifstream original(path, std::ios::binary);
        std::string bytes{std::istreambuf_iterator<char>(original), {}};
        for (std::size_t at = 0; (at = bytes.find("intact", at)) != std::string::npos;) {
            bytes.at(at) = 'I';
        }
        std::ofstream(copy, std::ios::binary) << bytes;
        return EventBroker::at(copy);
    }

    const std::string folder = new_folder();
    const std::string path = folder + "/broker";
    const std::string copy = folder + "/copy";
};

TEST_F(File, IsNotCreatedOnRequest) {
    AtOptions existing;
    existing.create = false;
    EXPECT_TRUE(refuses("address", [&] { return EventBroker::at(path, existing); }));
    EXPECT_FALSE(std::filesystem::exists(path));
    EXPECT_TRUE(refuses("create", [&] { return EventBroker::at("memory:", existing); }));
    EventBroker::at(path).create("t");
    EXPECT_EQ(EventBroker::at(path, existing).topics(), std::vector<std::string>{"t"});
}

TEST_F(File, BatchesHaveTheLimitOfTheFile) {
    EventBroker broker = EventBroker::at(path);
    broker.create("t", 1);
    EXPECT_EQ(broker.publish_many("t", {{0, std::string(2000, 'a')}, {0, "b"}}), (std::vector<std::int64_t>{0, 1}));
}

TEST_F(File, SendersKnowTheirResultAfterClose) {
    EventBroker broker = EventBroker::at(path, {1});
    broker.create("t", 1);
    broker.join("t", "g", "m");
    broker.send("t", "first");
    Sender published = broker.start_send("t", "published");
    Sender waiting = broker.start_send("t", "waiting");
    ASSERT_EQ(broker.poll("t", "g", "m", 1).size(), 1U);
    EXPECT_TRUE(broker.ack("t", "g", "m", 0, 0));
    broker.close();
    EXPECT_EQ(published.stop().at(0), (Receipt{0, 1, false}));
    EXPECT_THROW(waiting.stop(), closed_error);
    EXPECT_EQ(EventBroker::at(path).inspect("t").sent, 2);
}

TEST_F(File, OpenWarnsOfUndoneCalls) {
    EventBroker broker = EventBroker::at(path);
    broker.create("t", 1);
    broker.send("t", "the last call");
    std::ifstream original(path, std::ios::binary);
    std::string bytes{std::istreambuf_iterator<char>(original), {}};
    bytes.at(bytes.find("the last call")) = 'T';
    std::ofstream(copy, std::ios::binary) << bytes;

    testing::internal::CaptureStderr();
    EXPECT_NO_THROW((void)EventBroker::at(copy));
    EXPECT_NE(testing::internal::GetCapturedStderr().find("incomplete"), std::string::npos);
}

TEST_F(File, EntriesGoToStandardErrorUnlessTheProgramTakesThem) {
    EventBroker broker = open_damaged(4);
    eb_log log;
    EXPECT_EQ(printed_lines([&] { meet_damage(broker, 0); }), 1);

    EXPECT_EQ(eb_next_log(0, &log), 0);
    std::thread reader([&] {
        EXPECT_EQ(eb_next_log(-1, &log), 1);
        eb_log none;
        EXPECT_EQ(eb_next_log(0, &none), 0); // the entry is logged
    });
    EXPECT_EQ(printed_lines([&] { meet_damage(broker, 1); }), 0);
    reader.join();
    EXPECT_EQ(log.level, EB_LOG_ERROR);

    meet_damage(broker, 2);
    EXPECT_EQ(printed_lines([&] { EXPECT_EQ(eb_next_log(0, nullptr), -1); }), 1);
    EXPECT_EQ(eb_next_log(-1, &log), -1);
    EXPECT_EQ(printed_lines([&] { meet_damage(broker, 3); }), 1);
}

TEST_F(File, EntriesThatAreNotTakenGoToStandardError) {
    constexpr int room = 4096;
    EventBroker broker = open_damaged(2);
    eb_log log;
    EXPECT_EQ(eb_next_log(0, &log), 0);
    const auto overflow = [&] {
        meet_damage(broker, 0);
        for (int group = 1; group < room; group++) {
            (void)broker.failures("0", std::to_string(group)); // warns that the group does not exist
        }
        meet_damage(broker, 1);
    };
    EXPECT_EQ(printed_lines(overflow), 1);
    EXPECT_EQ(printed_lines([] { eb_report_unhandled(0, nullptr); }), room); // as at the end of the process
    EXPECT_EQ(eb_next_log(0, &log), 0);
    eb_next_log(0, nullptr);
}

#ifndef _WIN32 // which cannot delete an open file
/// Returns a new broker that has a record.
EventBroker open_and_send(const std::string &path) {
    EventBroker broker = EventBroker::at(path);
    broker.create("t", 1);
    broker.send("t", "a");
    return broker;
}

TEST_F(File, ASendFailsAtOnceIfTheFileIsDeleted) {
    EventBroker broker = open_and_send(path);
    std::filesystem::remove(path);
    EXPECT_THROW(broker.send("t", "b"), storage_error);
    EXPECT_THROW(broker.close(), storage_error);
}

TEST_F(File, ASendFailsAtOnceIfTheFileIsReplaced) {
    EventBroker broker = open_and_send(path);
    std::filesystem::copy_file(path, copy);
    std::filesystem::rename(copy, path);
    EXPECT_THROW(broker.send("t", "b"), storage_error);
    EXPECT_THROW(broker.close(), storage_error);
}

TEST_F(File, CloseThrowsIfTheFileIsGone) {
    const auto close_twice = [&] {
        EventBroker broker = open_and_send(path);
        std::filesystem::remove(path);
        EventBroker::from_handle(broker.handle()).close(); // leaves the broker, and so its error, to the owner
        EXPECT_THROW(broker.close(), storage_error);
        EXPECT_EQ(broker.handle(), 0U);
        EXPECT_NO_THROW(broker.close());
    };
    EXPECT_EQ(printed_by(close_twice).find("may lack"), std::string::npos);
}

TEST_F(File, ADestructorPrintsThatTheFileIsGone) {
    const std::string log = printed_by([&] {
        const EventBroker broker = open_and_send(path);
        std::filesystem::remove(path);
    });
    EXPECT_NE(log.find("eventbroker: storage failed: "), std::string::npos) << log;
    EXPECT_NE(log.find("the file may lack the last calls\n"), std::string::npos) << log;
}
#endif

/// Prints the failed attempts of a new file's group when it is destroyed.
struct FailuresAtExit {
    ~FailuresAtExit() {
        std::cerr << "failed: " << EventBroker::at(path).inspect("t").groups.at(0).failed;
        std::filesystem::remove_all(folder);
    }

    const std::string folder = new_folder();
    const std::string path = folder + "/broker";
};

[[noreturn]] void end_four_workers() {
    static const FailuresAtExit file;
    static EventBroker broker = EventBroker::at(file.path);
    broker.create("t", 1);
    broker.send("t", "bad");
    for (int i = 0; i < 3; i++) {
        EventBroker other = EventBroker::at(file.path);
        auto records = other.consume("t", "g");
        (void)records.begin();
    }
    const Service service = broker.serve("t", "g", [](const HeldRecord &) { std::exit(0); });
    for (;;) {
        std::this_thread::sleep_for(std::chrono::hours(1));
    }
}

TEST(FileAtExit, CountsTheReturnsOfLoopsAndOfAHandlersProcess) {
    GTEST_FLAG_SET(death_test_style, "threadsafe"); // with exec(), because the library does not survive a fork
    EXPECT_EXIT(end_four_workers(), testing::ExitedWithCode(0), "failed: 1");
}

} // namespace
