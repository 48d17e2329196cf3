// gates.hpp - the gates that hold up the handlers of a case.
#pragma once

#include "adapter.hpp"

#include <condition_variable>
#include <cstdint>
#include <map>
#include <mutex>
#include <set>

namespace adapter {

/// Each gate is closed until the case opens it, or ends. The methods take the steps of the protocol.
class Gates {
  public:
    json gate(const json &call) {
        std::unique_lock guard(mutex_);
        ++arrivals_[call.at(1)];
        changed_.notify_all();
        changed_.wait(guard, [&] { return ended_ || open_.count(call[1]) == 1; });
        return nullptr;
    }

    json reached(const json &call) {
        const auto is_reached = [&] { return arrivals_[call.at(1)] >= call.at(2).get<std::int64_t>(); };
        std::unique_lock guard(mutex_);
        changed_.wait_for(guard, wait_timeout, [&] { return ended_ || gave_up_ || is_reached(); });
        gave_up_ = gave_up_ || !is_reached();
        if (gave_up_) {
            throw Misuse("waited in vain: " + call.dump());
        }
        return nullptr;
    }

    json open(const json &call) {
        const std::lock_guard guard(mutex_);
        open_.insert(call.at(1));
        changed_.notify_all();
        return nullptr;
    }

    /// Ends the case.
    void open_all() {
        const std::lock_guard guard(mutex_);
        ended_ = true;
        changed_.notify_all();
    }

  private:
    std::mutex mutex_; // guards the rest
    std::condition_variable changed_;
    bool ended_ = false;
    bool gave_up_ = false; // reached has failed, so it fails at once from now on
    std::map<json, std::int64_t> arrivals_;
    std::set<json> open_;
};

} // namespace adapter
