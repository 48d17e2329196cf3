/// delayed_record.hpp - DelayedRecord: what EventBroker::delayed returns.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/consumer_record.hpp>
#include <eventbroker/frame.hpp>
#include <eventbroker/print.hpp>
#include <eventbroker/watching.hpp>

#include <chrono>
#include <cstdint>
#include <ostream>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// A record that is delayed, and not published yet. A later version may add fields.
struct DelayedRecord : private detail::Extensible {
    ConsumerRecord record{}; ///< its offset is delayed_offset; its attempt and delivery are 0
    std::chrono::time_point<std::chrono::system_clock, std::chrono::milliseconds> due;
    std::int64_t sequence = 0; ///< orders the records that are due at the same time
};

[[nodiscard]] inline bool operator==(const DelayedRecord &a, const DelayedRecord &b) {
    return a.record == b.record && a.due == b.due && a.sequence == b.sequence;
}

/// Prints DelayedRecord(ConsumerRecord(…), due=1700000000000, sequence=1).
inline std::ostream &operator<<(std::ostream &out, const DelayedRecord &d) {
    return out << "DelayedRecord(" << d.record << ", due=" << detail::Printed{d.due} << ", sequence=" << d.sequence
               << ")";
}

namespace detail {

/// Returns the records in a buffer that eb_event_delayed has written.
inline std::vector<DelayedRecord> read_delayed(Text topic, const eb_event_delayed_record *frame, std::int64_t count) {
    return read_frame<DelayedRecord>(frame, count, [&](const eb_event_delayed_record &header, auto next) {
        DelayedRecord delayed;
        delayed.record = read_record(topic, header.record, next);
        delayed.due += std::chrono::milliseconds(header.due_ms);
        delayed.sequence = header.sequence;
        return delayed;
    });
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
