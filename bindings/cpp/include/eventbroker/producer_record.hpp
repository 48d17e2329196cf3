/// producer_record.hpp - ProducerRecord: a record for EventBroker::send_many and send_with_receipt.
#pragma once

#include <eventbroker/argument.hpp>
#include <eventbroker/attributes.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/headers.hpp>
#include <eventbroker/send_options.hpp>

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

namespace eventbroker {

/// A record to send: a payload, as in "a book", or also a key and headers, as in
/// {"a book", "customer-7", {{"traceparent", trace}}}. It owns its strings. SendOptions describes the members.
/// The setters return the record, so you can chain them:
///
///     broker.send_with_receipt("mails", ProducerRecord("pay").set_id("reminder-17").set_delay(24h).set_replace());
class ProducerRecord {
  public:
    ProducerRecord(std::string its_payload, Key its_key = {}, std::vector<Header> its_headers = {})
        : payload(std::move(its_payload)), key(std::move(its_key)), headers(std::move(its_headers)) {}

    /// Copies any other string that Text accepts. Throws std::invalid_argument for a null const char *.
    template <typename String, typename = std::enable_if_t<std::is_convertible_v<const String &, Text>>>
    ProducerRecord(const String &its_payload, Key its_key = {}, std::vector<Header> its_headers = {})
        : ProducerRecord(copy(its_payload), std::move(its_key), std::move(its_headers)) {}

    /// Refuses a pair of braces too many, as in send_many("orders", {{{"a book", "ann"}}}).
    ProducerRecord(detail::TwoStrings, Key = {}, std::vector<Header> = {}) = delete;

    /// Sets the id: at most 256 bytes of UTF-8, or "" for none. If the topic remembers the id, the record is a
    /// duplicate, and sending it changes nothing. Throws std::invalid_argument for a null const char *.
    ProducerRecord &set_id(Text text) {
        if (text.data() == nullptr) {
            detail::refuse("id", "is null");
        }
        id_ = text.string();
        return *this;
    }

    /// Delays the record, like SendOptions::delay. A batch with a delayed record never waits for room.
    ProducerRecord &set_delay(std::chrono::milliseconds duration) noexcept {
        delay_ = duration;
        return *this;
    }

    /// Delays the record until this time, like SendOptions::not_before.
    ProducerRecord &set_not_before(std::optional<Time> due) noexcept {
        not_before_ = due;
        return *this;
    }

    /// Makes the record replace the delayed record with the same id, in one step. It needs an id and a delay.
    ProducerRecord &set_replace(bool on = true) noexcept {
        replace_ = on;
        return *this;
    }

    /// Does the same as set_replace(), but needs no delay, and the record is never a duplicate. If the earlier record
    /// with the id is published already, both are handled. So a repeated call sends the record again. A call with such
    /// a record never waits for room.
    ProducerRecord &set_latest(bool on = true) noexcept {
        latest_ = on;
        return *this;
    }

    [[nodiscard]] const std::string &id() const noexcept { return id_; }
    [[nodiscard]] std::chrono::milliseconds delay() const noexcept { return delay_; }
    [[nodiscard]] std::optional<Time> not_before() const noexcept { return not_before_; }
    [[nodiscard]] bool replace() const noexcept { return replace_; }
    [[nodiscard]] bool latest() const noexcept { return latest_; }

    /// Returns a public member, for structured bindings.
    template <std::size_t I>
    [[nodiscard]] auto &get() noexcept {
        return std::get<I>(std::tie(payload, key, headers, partition, time));
    }
    template <std::size_t I>
    [[nodiscard]] const auto &get() const noexcept {
        return std::get<I>(std::tie(payload, key, headers, partition, time));
    }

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

    std::string id_;
    std::chrono::milliseconds delay_{0};
    std::optional<Time> not_before_;
    bool replace_ = false;
    bool latest_ = false;
};

} // namespace eventbroker

// Programs may unpack the five public members with a structured binding. The private members would forbid that.
template <>
struct std::tuple_size<eventbroker::ProducerRecord> : std::integral_constant<std::size_t, 5> {};

template <std::size_t I>
struct std::tuple_element<I, eventbroker::ProducerRecord>
    : std::remove_reference<decltype(std::declval<eventbroker::ProducerRecord &>().get<I>())> {};
