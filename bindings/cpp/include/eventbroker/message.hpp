/// message.hpp - MessageBroker: groups read every message of a topic, one at a time.
///
///     eventbroker::MessageBroker broker(3); // attempts
///     broker.create_topic("orders");
///     broker.publish("orders", "a");
///     while (auto delivery = broker.poll("orders", "billing")) {
///         if (handle(delivery->payload)) {
///             broker.ack("orders", "billing", delivery->offset, delivery->attempt);
///         } else {
///             broker.nack("orders", "billing", delivery->offset, delivery->attempt);
///         }
///     }
///
/// Needs C++23. Link with libeventbroker.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/dead_letter.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/frame.hpp>
#include <eventbroker/handle.hpp>
#include <eventbroker/options.hpp>
#include <eventbroker/print.hpp>

#include <cstdint>
#include <iomanip>
#include <optional>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// A message delivered to a group.
struct Delivery {
    std::string topic;
    std::int64_t offset;
    std::string payload;
    std::int32_t attempt; ///< how often it was delivered to the group, including this time
};

[[nodiscard]] inline bool operator==(const Delivery &a, const Delivery &b) {
    return a.offset == b.offset && a.attempt == b.attempt && a.topic == b.topic && a.payload == b.payload;
}

/// Prints Delivery("orders", 17, "payload", 1).
inline std::ostream &operator<<(std::ostream &out, const Delivery &delivery) {
    return out << "Delivery(" << std::quoted(delivery.topic) << ", " << delivery.offset << ", "
               << detail::Excerpt{delivery.payload} << ", " << delivery.attempt << ")";
}

/// A message broker in memory or on a cluster. A topic is a log that keeps every message. Each group reads it from the
/// beginning, one message at a time, and acknowledges the message (ack) or rejects it (nack). A rejected message
/// is delivered again, up to a maximum number of attempts; then it becomes a dead letter of the group.
///
/// Every call can throw these errors, and has then changed nothing:
///
/// - std::invalid_argument if an argument is null, malformed or out of range, or if the topic does not exist; the
///   message names the argument
/// - closed_error after close() or a move
/// - forked_error in a forked child process
/// - internal_error if the library has a defect
/// - std::bad_alloc
///
/// The names of topics and groups have 1 to 249 characters: letters A-Z and a-z, digits, dots, _ and -. "." and ".."
/// are not names.
///
/// Any number of threads may use the same object. Each call is atomic, and no call blocks. But do not
/// move or destroy the object during another call.
class MessageBroker : public detail::Owner<MessageBroker, eb_message_close> {
  public:
    using Options = BrokerOptions;

    /// Creates a broker without topics. It delivers a message to a group at most max_attempts times, from 1
    /// through 2,147,483,647.
    explicit MessageBroker(Integer max_attempts) : MessageBroker(max_attempts, Options{}) {}
    MessageBroker(Integer max_attempts, const Options &options)
        : Owner(eb_message_new, max_attempts.value("max_attempts"), options) {}

    /// Connects to the message broker with this name in a cluster. The URL names one NATS server, or several with
    /// commas. The first client creates the broker; later ones must give the same max_attempts and BrokerOptions,
    /// but may leave max_payload at 0. EventBroker::at describes the errors of a cluster.
    [[nodiscard]] static MessageBroker connect(Text url, Text name, Integer max_attempts,
                                               const ConnectOptions &options = {}) {
        detail::require_abi(eb_abi_version());
        const eb_connect_options given = detail::convert(options);
        std::uint64_t opened = 0;
        detail::check(eb_message_connect(url.data(), url.size(), name.data(), name.size(),
                                         max_attempts.value("max_attempts"), &given, &opened));
        return adopt(opened);
    }

    /// Does the same as connect(), but takes max_attempts and the BrokerOptions from the cluster. Only BrokerOptions
    /// that differ from their defaults must match. Throws std::invalid_argument if no client has created the broker.
    [[nodiscard]] static MessageBroker connect_existing(Text url, Text name, const ConnectOptions &options = {}) {
        detail::require_abi(eb_abi_version());
        const eb_connect_options given = detail::convert(options);
        std::uint64_t opened = 0;
        detail::check(
            eb_message_connect_existing(url.data(), url.size(), name.data(), name.size(), &given, nullptr, &opened));
        return adopt(opened);
    }

    /// Adds an empty topic and returns true. If the topic exists, it returns false and changes nothing.
    bool create_topic(Text topic) {
        return detail::check(eb_message_create_topic(handle(), topic.data(), topic.size())) == 1;
    }

    /// Appends the payload to the topic's log and returns its offset, from 0. The payload has at most
    /// BrokerOptions::max_payload bytes, and is valid UTF-8 unless BrokerOptions::binary is set. The log keeps every
    /// message. Throws full_error if the broker has reached BrokerOptions::max_bytes.
    std::int64_t publish(Text topic, Text payload) {
        return detail::check(eb_message_publish(handle(), topic.data(), topic.size(), payload.data(), payload.size()));
    }

    /// Delivers the group's next message, or returns std::nullopt if the group has read all messages. Until the
    /// group calls ack() or nack() for the delivery, poll() returns the same delivery again. It does not wait for
    /// messages. The first poll creates the group, at offset 0.
    [[nodiscard]] std::optional<Delivery> poll(Text topic, Text group) {
        std::vector<Delivery> deliveries = read<Delivery>(eb_message_poll, topic, group);
        return deliveries.empty() ? std::nullopt : std::optional(std::move(deliveries.front()));
    }

    /// Acknowledges the delivery with this offset and attempt, so that the group continues with the next message,
    /// and returns true. It returns false and changes nothing if that delivery is not in flight.
    bool ack(Text topic, Text group, Integer offset, Integer attempt) {
        return detail::check(eb_message_ack(handle(), topic.data(), topic.size(), group.data(), group.size(),
                                            offset.value("offset"), attempt.value("attempt"))) == 1;
    }

    /// Rejects the delivery with this offset and attempt, and returns true: the next poll delivers the message
    /// again. If that was the last attempt, the message becomes a dead letter, and the group continues with the
    /// next message. It returns false and changes nothing if that delivery is not in flight.
    bool nack(Text topic, Text group, Integer offset, Integer attempt) {
        return detail::check(eb_message_nack(handle(), topic.data(), topic.size(), group.data(), group.size(),
                                             offset.value("offset"), attempt.value("attempt"))) == 1;
    }

    /// Returns all dead letters of the group, in the order of their offsets. A group that does not exist has none.
    [[nodiscard]] std::vector<DeadLetter> dead_letters(Text topic, Text group) {
        return read<DeadLetter>(eb_message_dead_letters, topic, group);
    }

  private:
    friend Owner;

    explicit MessageBroker(Owner &&owner) noexcept : Owner(std::move(owner)) {}

    /// Returns the messages that a function of the C interface writes.
    template <typename Value, typename Call>
    std::vector<Value> read(Call call, Text topic, Text group) {
        return detail::with_buffer<eb_message_header>(
            [&](eb_message_header *frame, std::int64_t size) {
                return call(handle(), topic.data(), topic.size(), group.data(), group.size(), frame, size);
            },
            [&](const eb_message_header *frame, std::int64_t count) {
                return detail::read_frame<Value>(frame, count, [&](const eb_message_header &header, auto next) {
                    return Value{topic.string(), header.offset, std::string(next(header.payload_len)), header.attempts};
                });
            });
    }
};

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
