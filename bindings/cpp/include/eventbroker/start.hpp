/// start.hpp - Start: where a group begins or continues.
///
///     broker.create_group("orders", "report", {}, eventbroker::Start::oldest());
///     broker.seek_to("orders", "billing", std::chrono::system_clock::now() - 2h);
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/error.hpp>

#include <chrono>
#include <cstdint>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// Where a group begins or continues in each partition: at the oldest record, at the end, or at a time.
class Start {
  public:
    /// Stands for the first record whose time is at least this time, in the history or queued. If there is no such
    /// record, it stands for the end. The time is from 1970 through 9999. A delayed record counts from when it was
    /// due. A record from publish() has no time, so it counts from when it was settled, or else from now.
    Start(Time time) : value_(time.since_1970().count()) {
        if (value_ == EB_EVENT_START_END) { // the library would take it for end()
            detail::refuse("start", "is after the year 9999");
        }
    }

    template <typename Unit>
    Start(std::chrono::time_point<std::chrono::system_clock, Unit> time) : Start(Time(time)) {}

    /// Stands for the oldest record that the topic has.
    [[nodiscard]] static Start oldest() noexcept { return Start(EB_EVENT_START_OLDEST); }

    /// Stands for the next record that will be published.
    [[nodiscard]] static Start end() noexcept { return Start(EB_EVENT_START_END); }

    /// Returns the argument start_ms of the C interface.
    [[nodiscard]] std::int64_t value() const noexcept { return value_; }

  private:
    explicit Start(std::int64_t start_ms) noexcept : value_(start_ms) {}

    std::int64_t value_;
};

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
