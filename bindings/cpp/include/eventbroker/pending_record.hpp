// Code generated from package base by cabi/generate. DO NOT EDIT.
// clang-format off
#pragma once

#include <eventbroker/print.hpp>
#include <eventbroker/result_reader.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// A PendingRecord is a record that is in flight, has a failed attempt and is not settled, or keeps ending its worker.
/// It is a result of EventBroker::pending. A later version may add fields. Each time is an optional time point of
/// std::chrono::system_clock.
struct PendingRecord : private detail::Extensible {
    /// The record, with the attempt of its current or next delivery. Its delivery is 0 if it is not in flight, or if
    /// poll has returned it.
    ConsumerRecord record{};

    /// The member that holds the record; empty if it is not in flight.
    std::string member{};

    /// When the member got the record; empty if it is not in flight, or if poll has returned it.
    detail::OptionalTime since{};

    /// When its back-off ends or has ended; empty if it is in flight or has no back-off.
    detail::OptionalTime rests_until{};

    /// The reason of its last failed attempt; empty if none was given.
    std::string reason{};
};

[[nodiscard]] inline bool operator==(const PendingRecord &a, const PendingRecord &b) {
    return a.record == b.record &&
           a.member == b.member &&
           a.since == b.since &&
           a.rests_until == b.rests_until &&
           a.reason == b.reason;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const PendingRecord &value) {
    out << "PendingRecord(";
    out << detail::Printed{value.record};
    out << ", member=" << detail::Printed{value.member};
    out << ", since=" << detail::Printed{value.since};
    out << ", rests_until=" << detail::Printed{value.rests_until};
    out << ", reason=" << detail::Excerpt{value.reason};
    return out << ")";
}

namespace detail {

inline PendingRecord read_pending_record(ResultReader frame) {
    PendingRecord value;
    value.record = frame.record();
    value.member = frame.string();
    value.since = optional_time(frame.number());
    value.rests_until = optional_time(frame.number());
    value.reason = frame.string();
    return value;
}

} // namespace detail

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
