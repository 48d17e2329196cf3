// Takes the orders of the shop.
#pragma once

#include <eventbroker/broker.hpp>
#include <nlohmann/json.hpp>

#include <chrono>
#include <memory>
#include <string>

namespace shop {

using eventbroker::Broker;
using namespace std::chrono_literals;

/// Opens the broker, and creates the topics and groups that are missing.
inline std::shared_ptr<Broker> connect(const std::string &address) {
    auto b = std::make_shared<Broker>(Broker::at(address));
    b->create("orders", {"billing"});
    b->create("reminders", {"mail"});
    return b;
}

/// Sends an order and its reminder. Because of the id, the caller can repeat it after an error.
inline eventbroker::Receipt checkout(Broker &b, const std::string &number, const std::string &customer,
                                     const std::string &item) {
    const std::string payload = nlohmann::json{{"item", item}}.dump();
    const std::string id = "order-" + number;
    // The reminder comes first, so that it exists when bill cancels it.
    b.send("reminders", "please pay", {.key = customer, .id = id, .delay = 72h});
    return b.send("orders", payload, {.key = customer, .id = id});
}

} // namespace shop
