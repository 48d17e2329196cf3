// Members join, handle some records, fail in every possible way and leave, all the time. EVENTBROKER_ROUNDS sets how
// many records each partition gets, in thousands.
#include "options.hpp"
#include "seen.hpp"
#include "system.hpp"

#include <eventbroker/event.hpp>

#include <array>
#include <atomic>
#include <cstdlib>
#include <random>

namespace {

using eventbroker::EventBroker;
using eventbroker::HeldRecord;

constexpr int partitions = 16;
constexpr int publishers = 4;
constexpr int consumers = 8;

int records_per_partition() {
    const char *rounds = std::getenv("EVENTBROKER_ROUNDS");
    return 1000 * (rounds == nullptr ? 20 : std::atoi(rounds));
}

/// Checks that the group acknowledges the records of a partition in order, each once.
class Partition {
  public:
    /// Acknowledges every second record itself, and leaves the others to the loop or the service.
    void handle(const HeldRecord &record) {
        const std::lock_guard guard(mutex_); // so that no member acknowledges the next record before the check
        if (record.offset % 2 == 0 && record.ack()) {
            EXPECT_EQ(record.offset, next_);
            next_ = record.offset + 2;
        }
    }

  private:
    std::mutex mutex_;
    std::int64_t next_ = 0;
};

class Churn : public testing::Test {
  protected:
    void SetUp() override {
        broker_.create("t", partitions);
        broker_.join("t", "g", "first"); // so that the group gets all records
        broker_.leave("t", "g", "first");
    }

    void publish(int first) {
        for (int n = 0; n < count_; ++n) {
            for (int p = first; p < partitions; p += publishers) {
                EXPECT_TRUE(eventually([&] { return broker_.publish("t", p, "x") >= 0; }));
            }
        }
    }

    void consume(unsigned seed) {
        std::minstd_rand random(seed);
        while (!done_) {
            if (random() % 2 == 0) {
                loop(random);
            } else {
                serve(static_cast<int>(random() % 200));
            }
        }
    }

    void loop(std::minstd_rand &random) {
        try {
            for (const HeldRecord &record : broker_.consume("t", "g", until_idle(0, 1ms))) {
                handle(record);
                const auto end = random() % 100;
                if (end == 0) {
                    break;
                }
                if (end == 1) {
                    throw std::runtime_error("on purpose");
                }
            }
        } catch (const std::runtime_error &) {
        }
    }

    /// Stops the service after count records.
    void serve(int count) {
        std::atomic<int> left{count};
        eventbroker::ServeOptions options = without_backoff(2, 0);
        options.on_error = [](const HeldRecord &, const std::exception_ptr &) {};
        const auto handler = [&](const HeldRecord &record) {
            handle(record);
            const int number = --left;
            if (number % 20 == 5) {
                throw std::runtime_error("on purpose");
            }
            if (number % 20 == 15) {
                end_thread();
            }
        };
        eventbroker::Service service = broker_.serve("t", "g", handler, options);
        EXPECT_TRUE(eventually([&] { return left <= 0 || done_; }));
        service.stop(std::chrono::milliseconds(count % 2));
    }

    void handle(const HeldRecord &record) { seen_[static_cast<std::size_t>(record.partition)].handle(record); }

    const int count_ = records_per_partition();
    EventBroker broker_{100};
    std::array<Partition, partitions> seen_;
    std::atomic<bool> done_{false};
};

TEST_F(Churn, SettlesEveryRecordInOrder) {
    std::vector<std::thread> publishing;
    std::vector<std::thread> consuming;
    for (int i = 0; i < publishers; ++i) {
        publishing.emplace_back([this, i] { publish(i); });
    }
    for (unsigned i = 0; i < consumers; ++i) {
        consuming.emplace_back([this, i] { consume(i + 1); });
    }
    for (std::thread &thread : publishing) {
        thread.join();
    }
    EXPECT_NO_THROW(broker_.wait_idle("t", "g", hang_limit));
    done_ = true;
    for (std::thread &thread : consuming) {
        thread.join();
    }
    const eventbroker::GroupDescription group = broker_.describe("t").groups.at(0);
    EXPECT_TRUE(group.members.empty());
    for (const eventbroker::GroupPartition &partition : group.partitions) {
        EXPECT_EQ(partition.committed, count_);
        EXPECT_EQ(partition.dead_letters, 0);
        EXPECT_FALSE(partition.in_flight);
    }
}

} // namespace
