/// record.hpp - the records, messages and positions of an EventBroker.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/frame.hpp>
#include <eventbroker/print.hpp>

#include <cstdint>
#include <iomanip>
#include <new>
#include <ostream>
#include <string>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// A record returned by EventBroker::poll.
struct BrokerRecord {
    std::string topic;
    std::int32_t partition; ///< from 0
    std::int64_t offset;    ///< in its partition, from 0
    std::string payload;
};

[[nodiscard]] inline bool operator==(const BrokerRecord &a, const BrokerRecord &b) {
    return a.partition == b.partition && a.offset == b.offset && a.topic == b.topic && a.payload == b.payload;
}

/// Prints BrokerRecord("orders", 0, 17, "payload").
inline std::ostream &operator<<(std::ostream &out, const BrokerRecord &record) {
    return out << "BrokerRecord(" << std::quoted(record.topic) << ", " << record.partition << ", " << record.offset
               << ", " << detail::Excerpt{record.payload} << ")";
}

/// A message for EventBroker::publish_many. It does not copy the payload.
struct BrokerMessage {
    std::int64_t partition;
    Text payload;
};

/// The position of a record, for EventBroker::ack_many.
struct BrokerPosition {
    std::int64_t partition;
    std::int64_t offset;
};

[[nodiscard]] inline bool operator==(const BrokerPosition &a, const BrokerPosition &b) {
    return a.partition == b.partition && a.offset == b.offset;
}

/// Prints BrokerPosition(0, 17).
inline std::ostream &operator<<(std::ostream &out, const BrokerPosition &position) {
    return out << "BrokerPosition(" << position.partition << ", " << position.offset << ")";
}

namespace detail {

/// Returns the partitions that join(partitions, room) writes.
template <typename Join>
std::vector<std::int32_t> join_partitions(Join join) {
    // Allocates before the call: otherwise std::bad_alloc could hide that the member has joined.
    std::vector<std::int32_t> partitions(EB_EVENT_MAX_PARTITIONS);
    partitions.resize(
        static_cast<std::size_t>(check(join(partitions.data(), static_cast<std::int64_t>(partitions.size())))));
    return partitions;
}

/// Returns the records that poll(frame, size) writes. Without enough memory for them, it gives all of them back
/// with retry(record), because the caller cannot acknowledge them.
template <typename Poll, typename Retry>
std::vector<BrokerRecord> poll_records(Text topic, Poll poll, Retry retry) {
    return with_buffer<eb_event_record>(poll, [&](const eb_event_record *frame, std::int64_t count) {
        try {
            return read_frame<BrokerRecord>(frame, count, [&](const eb_event_record &record, auto next) {
                return BrokerRecord{topic.string(), record.partition, record.offset,
                                    std::string(next(record.payload_len))};
            });
        } catch (const std::bad_alloc &) {
            for (const eb_event_record *record = frame; record != frame + count; ++record) {
                retry(*record);
            }
            throw;
        }
    });
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
