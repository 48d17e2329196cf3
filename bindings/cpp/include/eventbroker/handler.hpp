/// handler.hpp - the handlers of a PubSub.
#pragma once

#include <eventbroker/print.hpp>

#include <atomic>
#include <cstdint>
#include <functional>
#include <iomanip>
#include <memory>
#include <mutex>
#include <ostream>
#include <string>
#include <unordered_map>
#include <utility>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// What a handler gets.
struct Message {
    std::string topic;
    std::int64_t offset;
    std::string payload;
    std::int64_t attempt; ///< how often the message was offered, including this time
};

[[nodiscard]] inline bool operator==(const Message &a, const Message &b) {
    return a.offset == b.offset && a.attempt == b.attempt && a.topic == b.topic && a.payload == b.payload;
}

/// Prints Message("orders", 17, "payload", 1).
inline std::ostream &operator<<(std::ostream &out, const Message &message) {
    return out << "Message(" << std::quoted(message.topic) << ", " << message.offset << ", "
               << detail::Excerpt{message.payload} << ", " << message.attempt << ")";
}

/// Processes a message and returns true to confirm it. If it returns false or throws, the attempt has failed and
/// the message is offered again.
using Handler = std::function<bool(const Message &)>;

/// Returns whether the handler should get the message. If the filter throws, the attempt has failed.
using Filter = std::function<bool(const Message &)>;

namespace detail {

/// The functions of a subscription. A call that has begun may go on after the subscription has ended.
struct Subscriber {
    Handler handler;
    Filter filter; ///< may be empty
    std::atomic<bool> has_ended{false};
};

/// The subscribers of a broker, by cookie. The library puts the cookie into each delivery.
///
/// Destroying a subscriber may call code of the user, so that never happens under the lock.
class Handlers {
  public:
    using Subscribers = std::unordered_map<std::uint64_t, std::shared_ptr<Subscriber>>;

    /// Adds a subscriber, and returns its new cookie.
    std::uint64_t add(const std::shared_ptr<Subscriber> &subscriber) {
        const std::lock_guard guard(mutex_);
        subscribers_.emplace(next_cookie_, subscriber);
        return next_cookie_++;
    }

    /// Marks the subscriber as ended, removes it and returns it. Returns null if the cookie is unknown.
    std::shared_ptr<Subscriber> end(std::uint64_t cookie) noexcept {
        const std::lock_guard guard(mutex_);
        const auto entry = subscribers_.extract(cookie);
        if (!entry) {
            return nullptr;
        }
        entry.mapped()->has_ended = true;
        return entry.mapped();
    }

    /// Does the same as end() for all subscribers, because the broker is closed.
    Subscribers end_all() noexcept {
        Subscribers removed;
        const std::lock_guard guard(mutex_);
        removed.swap(subscribers_);
        for (const auto &entry : removed) {
            entry.second->has_ended = true;
        }
        return removed;
    }

    /// Returns the subscriber, or null if it has ended.
    std::shared_ptr<const Subscriber> find(std::uint64_t cookie) noexcept {
        const std::lock_guard guard(mutex_);
        const auto entry = subscribers_.find(cookie);
        return entry == subscribers_.end() ? nullptr : entry->second;
    }

  private:
    std::mutex mutex_; // guards all members
    Subscribers subscribers_;
    // Other languages in this process count from 1, and eb_pubsub_ended reports cookies through INT64_MAX.
    std::uint64_t next_cookie_ = std::uint64_t{1} << 62;
};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
