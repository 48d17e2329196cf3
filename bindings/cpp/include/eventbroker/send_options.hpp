/// send_options.hpp - SendOptions: the options of EventBroker::send.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/attributes.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/record.hpp>
#include <eventbroker/words.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace eventbroker {

/// The key of a record: a copy of any string that Text accepts. A std::string would also accept a misplaced header,
/// {"name", "value"}, as a range of characters, and crash.
class Key {
  public:
    Key() = default;

    template <typename String, typename = std::enable_if_t<std::is_convertible_v<const String &, Text>>>
    Key(const String &key) : text_(Text(key).data() ? std::optional(Text(key).string()) : std::nullopt) {}

    /// Returns std::nullopt if the key was a null const char *, which is an invalid argument.
    [[nodiscard]] const std::optional<std::string> &text() const noexcept { return text_; }

  private:
    std::optional<std::string> text_ = "";
};

/// Options of EventBroker::send, for example {"customer-7"} or, in C++20, {.key = "customer-7", .timeout = 10s}.
/// For a record with an id, use EventBroker::send_with_receipt. A Broker takes Broker::SendOptions.
struct SendOptions {
    /// What the record is about. Records with the same key are in the same partition: the partition that Kafka's Java
    /// producer chooses. If the key is empty, the partitions take turns.
    Key key{};

    /// Data beside the payload, for example {{"traceparent", trace}}. A third pair of braces reads out of bounds.
    std::vector<Header> headers{};

    /// Replaces the choice by key.
    std::optional<Integer> partition = std::nullopt;

    /// The time of the record, from 1970 through 9999, truncated to milliseconds. The default is the current time.
    std::optional<Time> time = std::nullopt;

    /// How long to wait for room, up to 24 h, or std::nullopt to wait without limit. By default, send() does not wait.
    /// Closing the broker ends the wait. To cancel a single wait, use EventBroker::start_send.
    /// It does not shorten the wait in an outage; AtOptions::timeout does.
    std::optional<std::chrono::milliseconds> timeout = std::chrono::milliseconds(0);

    /// Delays the record by this time, up to 3,650 days, or until not_before. Set at most one of them. send() then
    /// returns the offset delayed_offset, and never waits for room. A member of the topic publishes the record when it
    /// is due and the member asks for records. Until then, later records overtake it, even with the same key.
    std::chrono::milliseconds delay{0};
    std::optional<Time> not_before = std::nullopt;
};

/// The offset that send() returns for a delayed record.
inline constexpr std::int64_t delayed_offset = EB_EVENT_DELAYED;

namespace EVENTBROKER_DETAIL {

/// Returns the argument partition of the C interface.
inline std::int64_t check_partition(const std::optional<Integer> &partition) {
    return partition ? check_range("partition", partition->value("partition"), 0, EB_EVENT_MAX_PARTITIONS - 1) : -1;
}

inline Text text_of(const Key &key) { return key.text() ? Text(*key.text()) : Text(nullptr); }

inline Text text_of(const std::optional<Key> &key) { return key ? text_of(*key) : Text(""); }

/// Converts the SendOptions of an EventBroker or a Broker, and returns the result of function(partition, attributes,
/// attributes_len).
template <typename Options, typename Function>
std::int64_t call_with(const Options &options, Function function) {
    const std::int64_t partition = check_partition(options.partition);
    const Text key = text_of(options.key);
    if (!options.time && key.data() != nullptr && key.size() == 0 && options.headers.empty()) {
        return check(function(partition, "", std::int64_t{0})); // needs no memory for a frame
    }
    WordWriter attributes;
    const auto write = [&](std::string_view text) { // the library refuses a longer frame without reading it
        constexpr std::int64_t longest = EB_EVENT_MAX_PAYLOAD + EB_EVENT_MIN_ATTRIBUTES;
        if (attributes.size() <= longest) {
            attributes.string(text.substr(0, longest));
        }
    };
    attributes.number(options.time ? options.time->since_1970().count() : EB_EVENT_NOW);
    if (key.data() != nullptr) {
        write({key.data(), static_cast<std::size_t>(key.size())});
    } else {
        attributes.number(WordWriter::null);
    }
    attributes.list(options.headers, [&](const Header &header) {
        write(header.name);
        write(header.value);
    });
    return check(function(partition, static_cast<const char *>(attributes.data()), attributes.size()));
}

/// Returns the position of the record that function(partition, attributes, attributes_len, delay_ms, not_before_ms,
/// timeout_ms, offset) sends.
template <typename Options, typename Function>
BrokerPosition send(const Options &options, Function function) {
    const std::int64_t timeout = options.timeout ? check_time("timeout", *options.timeout).count() : -1;
    const std::optional<std::chrono::milliseconds> delay = options.delay;
    std::int64_t offset = 0;
    const std::int64_t chosen = call_with(options, [&](auto... record) {
        return function(record..., delay ? delay->count() : 0, not_before_ms(options.not_before), timeout, &offset);
    });
    return {chosen, offset};
}

} // namespace EVENTBROKER_DETAIL
} // namespace eventbroker
