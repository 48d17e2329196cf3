// Bills the orders of the shop, and mails its reminders.
#pragma once

#include "shop.hpp"

#include <filesystem>
#include <fstream>
#include <iostream>
#include <stdexcept>

namespace shop {

using eventbroker::HeldRecord;

/// Prints a line in one piece, because several handlers run at once.
inline void print(const std::string &line) { std::cout << line + '\n' << std::flush; }

inline int price_of(const std::string &item) {
    const auto prices = nlohmann::json::parse(std::ifstream("prices.json"));
    if (!prices.contains(item)) {
        throw std::runtime_error("no price for " + item);
    }
    return prices[item];
}

/// Stands for your payment provider, which charges each reference only once.
inline void charge(const std::string &customer, int price, const std::string &reference) {
    if (std::filesystem::exists("bank-is-down")) {
        throw std::runtime_error("the bank does not answer");
    }
    print("billed " + customer + " " + std::to_string(price) + " EUR for " + reference);
}

/// Returns the handler for orders. If the handler throws, the order is retried for an hour. It shares the broker,
/// because after its handler_timeout it may outlive the service.
inline auto bill(const std::shared_ptr<Broker> &b) {
    return [b](const HeldRecord &record) {
        const auto cart = nlohmann::json::parse(record.payload, nullptr, /*allow_exceptions=*/false);
        if (!cart.contains("item")) {
            record.reject_because("the order has no item"); // a dead letter at once, because no retry can help
            return;
        }
        charge(record.key(), price_of(cart["item"]), record.id());
        b->cancel_keeping_id("reminders", record.id()); // a repeated checkout then sends no new reminder
    };
}

inline void remind(const HeldRecord &reminder) {
    print("mailed " + reminder.key() + ": " + reminder.payload + " " + reminder.id());
}

/// Handles orders and reminders until Ctrl-C or SIGTERM. It then waits for the running handlers.
inline void work(const std::shared_ptr<Broker> &b) {
    const Broker::ServeOptions options{.workers = 10, .handler_timeout = 20s};
    eventbroker::run(b->serve("orders", "billing", bill(b), options), b->serve("reminders", "mail", remind, options));
}

} // namespace shop
