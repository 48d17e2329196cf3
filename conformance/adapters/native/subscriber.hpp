// subscriber.hpp - handlers of the pub-sub broker that do what a case says.
#pragma once

#include "adapter.hpp"
#include "gates.hpp"

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <stdexcept>
#include <utility>

namespace adapter {

/// Calls of handlers or of filters, by topic and name of the subscription.
class Calls {
  public:
    /// Adds a call, which is [offset, payload, attempt].
    void add(const json &topic, const json &name, const json &call) {
        const std::lock_guard guard(mutex_);
        calls_[{topic, name}].push_back(call);
    }

    json of(const json &topic, const json &name) {
        const std::lock_guard guard(mutex_);
        const auto found = calls_.find({topic, name});
        return found == calls_.end() ? json::array() : found->second;
    }

  private:
    std::mutex mutex_; // guards calls_
    std::map<std::pair<json, json>, json> calls_;
};

/// What the handlers and the filters of a broker have got, and the gates at which they wait.
struct Received {
    /// Makes filters and handlers accept every message, because closing delivers the messages that wait.
    void end_case() {
        is_over = true;
        gates.open_all();
    }

    std::atomic<bool> is_over{false};
    Calls by_handlers, by_filters;
    Gates gates;
};

/// The handler and the filter of a subscription.
class Subscriber {
  public:
    using Perform = std::function<void(const json &call)>;

    /// Takes ["subscribe", topic, name, rules, options]. perform is called for the calls that a rule makes.
    Subscriber(Received &received, Perform perform, const json &call)
        : received_(received), perform_(std::move(perform)), name_(call.at(2)), rules_(call.at(3)),
          filter_(call.size() > 4 ? call[4].value("filter", json()) : json()) {}

    /// Returns whether the filter accepts the payload, or throws if the case says so.
    [[nodiscard]] bool accepts(const json &topic, std::int64_t offset, const json &payload,
                               std::int64_t attempt) const {
        if (filter_.is_null() || received_.is_over) {
            return true;
        }
        received_.by_filters.add(topic, name_, {offset, payload, attempt});
        const auto lists = [&](const char *name) {
            const json list = filter_.value(name, json::array());
            return std::find(list.begin(), list.end(), payload) != list.end();
        };
        return lists("throw") ? throw std::runtime_error("the filter throws") : lists("pass");
    }

    /// Follows the first rule for the payload that has not been used up. Returns whether to confirm the message.
    bool handle(const json &topic, std::int64_t offset, const json &payload, std::int64_t attempt) {
        if (received_.is_over) {
            return true;
        }
        received_.by_handlers.add(topic, name_, {offset, payload, attempt});
        for (json &rule : rules_) {
            if (rule.value("match", payload) == payload && rule.value("times", 1) != 0) {
                return follow(rule);
            }
        }
        return true;
    }

  private:
    bool follow(json &rule) const {
        if (rule.contains("times")) {
            rule["times"] = rule["times"].get<int>() - 1;
        }
        for (const json &call : rule.value("do", json::array())) {
            try {
                perform_(call);
            } catch (const std::exception &) { // the handler continues
            }
        }
        const json result = received_.is_over ? json(true) : rule.value("ret", json(true)); // a gate may have opened
        return result == "throw" ? throw std::runtime_error("the handler throws") : result.get<bool>();
    }

    Received &received_;
    Perform perform_;
    json name_, rules_, filter_;
};

} // namespace adapter
