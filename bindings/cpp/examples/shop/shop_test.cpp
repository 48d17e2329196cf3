#include "worker.hpp"

#include <gtest/gtest.h>

#include <random>

namespace shop {

namespace fs = std::filesystem;

/// Has a broker in memory, and changes to a new folder with a price list.
class Shop : public testing::Test {
  protected:
    Shop() {
        fs::create_directory(folder);
        fs::current_path(folder);
        std::ofstream("prices.json") << R"({"book": 12})";
    }
    ~Shop() override {
        fs::current_path(folder.parent_path());
        fs::remove_all(folder);
    }

    const fs::path folder = fs::temp_directory_path() / ("shop-" + std::to_string(std::random_device()()));
    const std::shared_ptr<Broker> b = connect("memory:");
};

TEST_F(Shop, OnlyAnUnpaidOrderGetsAReminder) {
    checkout(*b, "1", "ann", "book");
    b->serve("orders", "billing", bill(b)).wait_idle();
    checkout(*b, "2", "bob", "pen"); // billing has stopped
    b->end_delays("reminders");      // skips the three days
    b->serve("reminders", "mail", remind).wait_idle();

    EXPECT_EQ(b->find("reminders", "order-1").state, "dropped");
    EXPECT_EQ(b->find("reminders", "order-2").state, "handled");
}

TEST_F(Shop, AnOrderOutlastsAnOutage) {
    auto billing = b->serve("orders", "billing", bill(b), {.backoff = 10min});
    std::ofstream("bank-is-down").close();
    checkout(*b, "1", "ann", "book");
    EXPECT_THROW(billing.wait_idle(), std::runtime_error); // the handler's exception

    fs::remove("bank-is-down");
    EXPECT_EQ(b->retry_now("orders", "billing"), 1); // skips the back-off
    billing.wait_idle();
    EXPECT_EQ(b->find("orders", "order-1").state, "handled");
}

} // namespace shop
