/// failure.hpp - Failure: a dead letter of an EventBroker with its cause.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/consumer_record.hpp>
#include <eventbroker/frame.hpp>
#include <eventbroker/print.hpp>

#include <chrono>
#include <cstdint>
#include <ostream>
#include <string>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// A dead letter with its cause, returned by EventBroker::failures.
struct Failure {
    ConsumerRecord record; ///< the record as it was last delivered
    std::string reason;    ///< UTF-8, at most 512 bytes; empty if no reason was given
    std::string member;    ///< the member that had the record

    /// When the record became a dead letter. It is 0 if that is unknown.
    std::chrono::time_point<std::chrono::system_clock, std::chrono::milliseconds> time;
};

[[nodiscard]] inline bool operator==(const Failure &a, const Failure &b) {
    return a.record == b.record && a.reason == b.reason && a.member == b.member && a.time == b.time;
}

/// Prints Failure(ConsumerRecord(…), "no credit", "m1", 1700000000000).
inline std::ostream &operator<<(std::ostream &out, const Failure &failure) {
    return out << "Failure(" << failure.record << ", " << detail::Excerpt{failure.reason} << ", "
               << detail::Printed{failure.member} << ", " << failure.time.time_since_epoch().count() << ")";
}

/// Returns the delivery numbers of dead letters, for EventBroker::redeliver and EventBroker::discard.
[[nodiscard]] inline std::vector<std::int64_t> deliveries(const std::vector<Failure> &failures) {
    std::vector<std::int64_t> numbers;
    numbers.reserve(failures.size());
    for (const Failure &failure : failures) {
        numbers.push_back(failure.record.delivery);
    }
    return numbers;
}

namespace detail {

/// Returns the failures in a buffer that eb_event_failures or eb_event_failures_after has written.
inline std::vector<Failure> read_failures(Text topic, const eb_event_failure *frame, std::int64_t count) {
    return read_frame<Failure>(frame, count, [&](const eb_event_failure &failure, auto next) {
        return Failure{read_record(topic, failure.record, next), std::string(next(failure.reason_len)),
                       std::string(next(failure.member_len)),
                       decltype(Failure::time)(std::chrono::milliseconds(failure.time_ms))};
    });
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
