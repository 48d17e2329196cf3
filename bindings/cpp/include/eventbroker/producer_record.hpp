/// producer_record.hpp - ProducerRecord: a record for EventBroker::send_many.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/attributes.hpp>
#include <eventbroker/batch.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/record.hpp>
#include <eventbroker/send_options.hpp>
#include <eventbroker/words.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace eventbroker {

/// A record for EventBroker::send_many: a payload, as in "a book", or also a key and headers, as in
/// {"a book", "customer-7", {{"traceparent", trace}}}. It owns its strings. SendOptions describes the members.
class ProducerRecord {
  public:
    ProducerRecord(std::string its_payload, Key its_key = {}, std::vector<Header> its_headers = {})
        : payload(std::move(its_payload)), key(std::move(its_key)), headers(std::move(its_headers)) {}

    /// Copies any other string that Text accepts. Throws std::invalid_argument for a null const char *.
    template <typename String, typename = std::enable_if_t<std::is_convertible_v<const String &, Text>>>
    ProducerRecord(const String &its_payload, Key its_key = {}, std::vector<Header> its_headers = {})
        : ProducerRecord(copy(its_payload), std::move(its_key), std::move(its_headers)) {}

    std::string payload;
    Key key;
    std::vector<Header> headers;
    std::optional<Integer> partition;
    std::optional<Time> time;

  private:
    static std::string copy(Text text) {
        if (text.data() == nullptr) {
            detail::refuse("records", "a payload is null");
        }
        return text.string();
    }
};

namespace detail {

inline std::int64_t partition_of(const ProducerRecord &record, std::size_t index) {
    if (!record.partition) {
        return -1;
    }
    const std::int64_t partition = record.partition->value("records");
    if (partition < 0) { // the library would take -1 for any partition
        refuse("records",
               "partition of record " + std::to_string(index) + ": " + std::to_string(partition) + " is negative");
    }
    return partition;
}

/// Converts the records, and calls function(records, records_len, count).
template <typename Function>
void call_with(const std::vector<ProducerRecord> &records, Function function) {
    WordWriter frame;
    for (std::size_t i = 0; i < count_to_copy(records.size()); ++i) {
        const ProducerRecord &record = records[i];
        frame.number(partition_of(record, i));
        frame.string(record.payload);
        frame.number(record.time ? record.time->since_1970().count() : EB_EVENT_NOW);
        frame.nullable_string(record.key.text());
        frame.list(record.headers, [&](const Header &header) {
            frame.string(header.name);
            frame.string(header.value);
        });
    }
    check(function(frame.data(), frame.size(), static_cast<std::int64_t>(records.size())));
}

/// Returns the positions for the C interface to write.
inline eb_event_position *output_of(std::vector<BrokerPosition> &positions) {
    static_assert(sizeof(BrokerPosition) == sizeof(eb_event_position));
    return reinterpret_cast<eb_event_position *>(data_of(positions));
}

/// Returns the positions that function(records, records_len, count, timeout_ms, positions) writes.
template <typename Function>
std::vector<BrokerPosition> send_many(const std::vector<ProducerRecord> &records,
                                      std::optional<std::chrono::milliseconds> timeout, Function function) {
    const std::int64_t timeout_ms = check_timeout(timeout);
    std::vector<BrokerPosition> positions(count_to_copy(records.size()));
    call_with(records, [&](auto... batch) { return function(batch..., timeout_ms, output_of(positions)); });
    return positions;
}

} // namespace detail
} // namespace eventbroker
