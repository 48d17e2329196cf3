/// send_records.hpp - passes ProducerRecords to the C interface, and returns the results.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/attributes.hpp>
#include <eventbroker/batch.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/frame.hpp>
#include <eventbroker/producer_record.hpp>
#include <eventbroker/receipt.hpp>
#include <eventbroker/record.hpp>
#include <eventbroker/words.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace eventbroker::EVENTBROKER_DETAIL {

/// Returns the partition of a record of a batch, or -1 for any.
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

/// Writes the fields of eb_event_send_many that follow the partition.
inline void write_content(WordWriter &frame, const ProducerRecord &record) {
    frame.string(record.payload);
    frame.number(record.time ? record.time->since_1970().count() : EB_EVENT_NOW);
    frame.nullable_string(record.key.text());
    frame.list(record.headers, [&](const Header &header) {
        frame.string(header.name);
        frame.string(header.value);
    });
}

/// Writes the fields that eb_event_send_record adds.
inline void write_options(WordWriter &frame, const ProducerRecord &record) {
    frame.string(record.id());
    frame.number(record.delay().count());
    frame.number(not_before_ms(record.not_before()));
    const std::int64_t replace = record.replace() ? EB_EVENT_REPLACE : 0;
    frame.number(record.latest() ? EB_EVENT_LATEST : replace);
}

/// Returns whether the record needs those fields.
inline bool has_options(const ProducerRecord &record) {
    return !record.id().empty() || record.delay().count() != 0 || record.not_before() || record.replace() ||
           record.latest();
}

/// Converts the records, and returns the result of function(records, records_len, count). With options, the frame is
/// for eb_event_send_records, and otherwise for eb_event_send_many.
template <typename Function>
std::int64_t call_with(const std::vector<ProducerRecord> &records, bool with_options, Function function) {
    WordWriter frame;
    for (std::size_t i = 0; i < count_to_copy(records.size()); ++i) {
        frame.number(partition_of(records[i], i));
        write_content(frame, records[i]);
        if (with_options) {
            write_options(frame, records[i]);
        }
    }
    return check(function(frame.data(), frame.size(), static_cast<std::int64_t>(records.size())));
}

/// Returns the positions for the C interface to write.
inline eb_event_position *output_of(std::vector<BrokerPosition> &positions) {
    static_assert(sizeof(BrokerPosition) == sizeof(eb_event_position));
    return reinterpret_cast<eb_event_position *>(data_of(positions));
}

/// Returns the receipt that function(record, record_len, timeout_ms, receipt) writes.
template <typename Function>
Receipt send_with_receipt(const ProducerRecord &record, std::optional<std::chrono::milliseconds> timeout,
                          Function function) {
    WordWriter frame;
    frame.number(check_partition(record.partition));
    write_content(frame, record);
    write_options(frame, record);
    eb_event_receipt written{};
    check(function(frame.data(), frame.size(), check_timeout(timeout), &written));
    return read_receipt(written);
}

/// Returns the receipts that function(records, records_len, count, timeout_ms, receipts) writes.
template <typename Function>
std::vector<Receipt> send_many_with_receipts(const std::vector<ProducerRecord> &records,
                                             std::optional<std::chrono::milliseconds> timeout, Function function) {
    const std::int64_t limit = check_timeout(timeout);
    return read_receipts(count_to_copy(records.size()), [&](eb_event_receipt *receipts) {
        return call_with(records, true, [&](auto... batch) { return function(batch..., limit, receipts); });
    });
}

/// Returns the positions that plain(records, records_len, count, timeout_ms, positions) writes. If a record has
/// options, it returns the positions of the receipts that with_receipts() returns instead.
template <typename Plain, typename WithReceipts>
std::vector<BrokerPosition> send_many(const std::vector<ProducerRecord> &records,
                                      std::optional<std::chrono::milliseconds> timeout, Plain plain,
                                      WithReceipts with_receipts) {
    std::vector<BrokerPosition> positions(count_to_copy(records.size()));
    if (std::any_of(records.begin(), records.end(), [](const auto &record) { return has_options(record); })) {
        const std::vector<Receipt> receipts = with_receipts();
        std::transform(receipts.begin(), receipts.end(), positions.begin(), [](const Receipt &receipt) {
            return BrokerPosition{receipt.partition, receipt.offset};
        });
        return positions;
    }
    const std::int64_t timeout_ms = check_timeout(timeout);
    call_with(records, false, [&](auto... batch) { return plain(batch..., timeout_ms, output_of(positions)); });
    return positions;
}

} // namespace eventbroker::EVENTBROKER_DETAIL
