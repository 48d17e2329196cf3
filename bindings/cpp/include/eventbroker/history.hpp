/// history.hpp - TopicHistory: what EventBroker::history returns.
#pragma once

#include <eventbroker/print.hpp>
#include <eventbroker/watching.hpp>
#include <eventbroker/words.hpp>

#include <chrono>
#include <cstdint>
#include <ostream>
#include <tuple>
#include <vector>

namespace eventbroker {

/// The limits and the size of a topic's history; see EventBroker::retain. A later version may add fields.
struct TopicHistory : private detail::Extensible {
    std::chrono::milliseconds duration{0}; ///< how long a record is kept; 0 if this limit is not set
    std::int64_t max_bytes = 0;            ///< 0 if this limit is not set
    std::int64_t records = 0;              ///< number of records in the history
    std::int64_t bytes = 0;                ///< their size, as it counts for max_bytes
    std::vector<std::int64_t> oldest;      ///< for each partition, the offset that Start::oldest() stands for
    detail::OptionalTime since;            ///< the earliest time of the partitions' first records in the history
};

[[nodiscard]] inline bool operator==(const TopicHistory &a, const TopicHistory &b) {
    const auto fields = [](const TopicHistory &h) {
        return std::tie(h.duration, h.max_bytes, h.records, h.bytes, h.oldest, h.since);
    };
    return fields(a) == fields(b);
}

[[nodiscard]] inline bool operator!=(const TopicHistory &a, const TopicHistory &b) { return !(a == b); }

/// Prints TopicHistory(duration=3600000, max_bytes=1000000, records=2, bytes=140, oldest=[0, 5], since=1000).
inline std::ostream &operator<<(std::ostream &out, const TopicHistory &h) {
    return out << "TopicHistory(duration=" << h.duration.count() << ", max_bytes=" << h.max_bytes
               << ", records=" << h.records << ", bytes=" << h.bytes << ", oldest=" << detail::Printed{h.oldest}
               << ", since=" << detail::Printed{h.since} << ")";
}

namespace detail {

/// Reads the frame that eb_event_history writes.
inline TopicHistory read_history(const std::int64_t *words, std::int64_t) {
    WordReader frame(words);
    TopicHistory history;
    history.duration = std::chrono::milliseconds(frame.number());
    history.max_bytes = frame.number();
    history.records = frame.number();
    history.bytes = frame.number();
    history.oldest = frame.list([&] { return frame.number(); });
    history.since = optional_time(frame.number());
    return history;
}

} // namespace detail
} // namespace eventbroker
