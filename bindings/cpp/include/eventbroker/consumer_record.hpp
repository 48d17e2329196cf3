/// consumer_record.hpp - what Consumer::next takes and returns.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/attributes.hpp>
#include <eventbroker/frame.hpp>
#include <eventbroker/print.hpp>

#include <chrono>
#include <cstdint>
#include <ostream>
#include <string>
#include <tuple>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// A record returned by Consumer::next, or a dead letter.
struct ConsumerRecord {
    std::string topic;
    std::int32_t partition; ///< from 0
    std::int64_t offset;    ///< in its partition, from 0
    std::string payload;
    std::int32_t attempt;    ///< 1 plus the number of failed attempts
    std::int64_t delivery;   ///< number of this delivery; the broker never uses it again
    Attributes attributes{}; ///< key, headers, time and id

    /// Returns the key, or "" if the record has none.
    [[nodiscard]] std::string key() const { return attributes.key(); }

    /// Returns the id, or "" if the record has none.
    [[nodiscard]] std::string id() const { return attributes.id(); }
};

[[nodiscard]] inline bool operator==(const ConsumerRecord &a, const ConsumerRecord &b) {
    const auto fields = [](const ConsumerRecord &r) {
        return std::tie(r.delivery, r.partition, r.offset, r.attempt, r.topic, r.payload, r.attributes);
    };
    return fields(a) == fields(b);
}

/// Prints ConsumerRecord("orders", 0, 17, "payload", 1, 42).
inline std::ostream &operator<<(std::ostream &out, const ConsumerRecord &record) {
    out << "ConsumerRecord(" << detail::Printed{record.topic} << ", " << record.partition << ", " << record.offset
        << ", " << detail::Excerpt{record.payload} << ", " << record.attempt << ", " << record.delivery;
    return detail::print_end(out, record.attributes);
}

/// What happens to a record that was delivered.
enum class Outcome {
    ack = EB_EVENT_ACK,         ///< the record is done: the group continues with the next one
    retry = EB_EVENT_RETRY,     ///< the attempt has failed: the record is delivered again
    reject = EB_EVENT_REJECT,   ///< the attempt has failed: the record becomes a dead letter, and the group continues
    release = EB_EVENT_RELEASE, ///< there was no attempt: the record is delivered again, with the same attempt
    keep = EB_EVENT_KEEP,       ///< nothing changes: the result says whether the delivery is still in flight
    fail = EB_EVENT_FAIL        ///< the attempt has failed: the rules of EventBroker::join_with choose retry or reject
};

/// Settles a delivery, except with Outcome::keep. A ConsumerRecord converts to a Settlement that acknowledges it.
struct Settlement {
    Settlement(std::int64_t partition_number, std::int64_t delivery_number, Outcome how = Outcome::ack,
               Duration rest_time = {})
        : partition(partition_number), delivery(delivery_number), outcome(how), rest(rest_time) {}
    Settlement(const ConsumerRecord &record, Outcome how = Outcome::ack, Duration rest_time = {})
        : Settlement(record.partition, record.delivery, how, rest_time) {}

    std::int64_t partition;
    std::int64_t delivery; ///< the number of the delivery, from ConsumerRecord::delivery
    Outcome outcome;

    /// How long Consumer::next then takes nothing from the partition for this group, up to 24 h. With
    /// Outcome::keep and Outcome::fail it must be 0.
    Duration rest;
};

/// The result of Consumer::next.
struct Taken {
    std::vector<ConsumerRecord> records;

    /// For each settlement 1, or still in flight with Outcome::keep; or 0 if that delivery had ended before; or -1 if
    /// there was no room for another dead letter. In the last case, the record will be delivered again, after at least
    /// a second. It is 2 if the rules of the member have turned Outcome::fail or Outcome::retry into a dead letter.
    std::vector<std::int32_t> settled;
};

/// The result of Consumer::next_rebalance.
struct Rebalance {
    std::vector<std::int32_t> revoked;  ///< belong to another member now, or have done so meanwhile
    std::vector<std::int32_t> assigned; ///< now belong to this member
};

namespace detail {

/// Appends the partitions whose bits are set to the list, and returns it.
inline std::vector<std::int32_t> partitions_of(std::uint64_t set, std::vector<std::int32_t> list = {}) {
    for (std::int32_t p = 0; set != 0; ++p) {
        if ((set & 1U) != 0) {
            list.push_back(p);
        }
        set >>= 1U;
    }
    return list;
}

/// Returns the record with this header. next(size) returns the next text of the buffer.
template <typename Next>
ConsumerRecord read_record(Text topic, const eb_event_consumer_record &record, Next next) {
    return {topic.string(),
            record.partition,
            record.offset,
            std::string(next(record.payload_len)),
            record.attempt,
            record.delivery,
            Attributes(AttributesFrame{next(record.attributes_len)})};
}

/// Returns the records in a buffer that the C interface has written.
inline std::vector<ConsumerRecord> read_records(Text topic, const eb_event_consumer_record *frame, std::int64_t count) {
    return read_frame<ConsumerRecord>(frame, count, [&](const eb_event_consumer_record &record, auto next) {
        return read_record(topic, record, next);
    });
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
