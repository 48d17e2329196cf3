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

/// A TopicHistory sums up the settled records that a topic keeps; see EventBroker::retain. Without any limit, the topic
/// keeps none. A later version may add fields. Each time is an optional time point of std::chrono::system_clock.
struct TopicHistory : private detail::Extensible {
    /// How long the history keeps a record; 0 without this limit.
    std::chrono::milliseconds duration{0};

    /// How many bytes the history keeps; 0 without this limit.
    std::int64_t max_bytes = 0;

    /// The number of records in the history.
    std::int64_t records = 0;

    /// The size of these records, as it counts for the limit.
    std::int64_t bytes = 0;

    /// The offset in each partition at which a group begins if it starts at the oldest record.
    std::vector<std::int64_t> oldest{};

    /// The earliest time of the partitions' first records in it; empty if none has a time.
    detail::OptionalTime since{};
};

[[nodiscard]] inline bool operator==(const TopicHistory &a, const TopicHistory &b) {
    return a.duration == b.duration &&
           a.max_bytes == b.max_bytes &&
           a.records == b.records &&
           a.bytes == b.bytes &&
           a.oldest == b.oldest &&
           a.since == b.since;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const TopicHistory &value) {
    out << "TopicHistory(";
    out << "duration=" << detail::Printed{value.duration};
    out << ", max_bytes=" << detail::Printed{value.max_bytes};
    out << ", records=" << detail::Printed{value.records};
    out << ", bytes=" << detail::Printed{value.bytes};
    out << ", oldest=" << detail::Printed{value.oldest};
    out << ", since=" << detail::Printed{value.since};
    return out << ")";
}

namespace detail {

inline TopicHistory read_history(ResultReader frame) {
    TopicHistory value;
    value.duration = std::chrono::milliseconds(frame.number());
    value.max_bytes = frame.number();
    value.records = frame.number();
    value.bytes = frame.number();
    value.oldest = frame.list([&] { return frame.number(); });
    value.since = optional_time(frame.number());
    return value;
}

} // namespace detail

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
