/// pending_record.hpp - PendingRecord: what EventBroker::pending returns.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/consumer_record.hpp>
#include <eventbroker/frame.hpp>
#include <eventbroker/print.hpp>
#include <eventbroker/watching.hpp>

#include <cstdint>
#include <ostream>
#include <string>
#include <vector>

namespace eventbroker {

/// A record that is in flight, or that has a failed attempt and is not settled. A later version may add fields. Each
/// time is an optional time point of std::chrono::system_clock.
struct PendingRecord : private detail::Extensible {
    /// Its attempt is that of the current or next delivery. Its delivery is 0 if the record is not in flight, or if
    /// poll() returned it.
    ConsumerRecord record{};

    std::string member;               ///< the member that holds the record; empty if it is not in flight
    detail::OptionalTime since;       ///< when the record in flight was delivered; poll() sets none
    detail::OptionalTime rests_until; ///< when the back-off of a record that is not in flight ends, or has ended
};

[[nodiscard]] inline bool operator==(const PendingRecord &a, const PendingRecord &b) {
    return a.record == b.record && a.member == b.member && a.since == b.since && a.rests_until == b.rests_until;
}

[[nodiscard]] inline bool operator!=(const PendingRecord &a, const PendingRecord &b) { return !(a == b); }

/// Prints PendingRecord(ConsumerRecord(…), member="m1", since=1700000000000, rests_until=null).
inline std::ostream &operator<<(std::ostream &out, const PendingRecord &p) {
    return out << "PendingRecord(" << p.record << ", member=" << detail::Printed{p.member}
               << ", since=" << detail::Printed{p.since} << ", rests_until=" << detail::Printed{p.rests_until} << ")";
}

namespace detail {

/// Returns the records in a buffer that eb_event_pending has written.
inline std::vector<PendingRecord> read_pending(Text topic, const eb_event_pending_record *frame, std::int64_t count) {
    return read_frame<PendingRecord>(frame, count, [&](const eb_event_pending_record &header, auto next) {
        PendingRecord pending;
        pending.record = read_record(topic, header.record, next);
        pending.member = next(static_cast<std::int32_t>(header.member_len));
        pending.since = optional_time(header.since_ms);
        pending.rests_until = optional_time(header.rests_until_ms);
        return pending;
    });
}

} // namespace detail
} // namespace eventbroker
