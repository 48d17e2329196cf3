/// named_options.hpp - the options of a Broker. Their public names are Broker::SendOptions, Broker::ServeOptions,
/// Broker::ConsumeOptions and Broker::JoinOptions.
///
/// In C++20, name the fields in the order in which they stand here, as in {.workers = 10, .max_attempts = 3}. In C++17,
/// declare a variable, and assign to its fields.
#pragma once

#include <eventbroker/argument.hpp>
#include <eventbroker/attributes.hpp>
#include <eventbroker/held_record.hpp>
#include <eventbroker/order.hpp>
#include <eventbroker/send_options.hpp>

#include <chrono>
#include <cstdint>
#include <exception>
#include <functional>
#include <optional>
#include <string>
#include <vector>

// The structs are not nested in Broker, because its methods could then not have {} as a default argument.
namespace eventbroker::EVENTBROKER_DETAIL::named {

/// Options of Broker::send.
struct SendOptions {
    /// Any string that says what the record is about. The records of a key are handled in order.
    std::optional<Key> key{};

    /// Data beside the payload, for example {{"traceparent", trace}}. A third pair of braces reads out of bounds.
    std::vector<Header> headers{}; // before id, so that a misplaced {"name", "value"} does not compile

    /// Any string of at most 256 bytes. If the topic remembers the id, the record is a duplicate, and nothing changes.
    std::optional<Key> id{};

    /// Delays the record by this time, up to 3,650 days, or until not_before. Set at most one of them. The record never
    /// waits for room, and has the offset delayed_offset. Later records overtake it, even with the same key.
    std::optional<std::chrono::milliseconds> delay{};
    std::optional<Time> not_before{};

    /// Replaces the delayed record with the same id, in one step. It needs an id and a delay.
    bool replace = false;

    /// Does the same as replace, but needs no delay. The record is never a duplicate, and never waits for room.
    bool latest = false;

    /// How long to wait for room, up to 24 h, or std::nullopt to wait without limit. By default, send() does not wait.
    /// It does not shorten the wait in an outage; AtOptions::timeout does.
    std::optional<std::chrono::milliseconds> timeout = std::chrono::milliseconds(0);

    /// By default, the key chooses the partition. Without a key, the partitions take turns.
    std::optional<Integer> partition{};

    /// The time of the record, from 1970 through 9999. The default is the current time.
    std::optional<Time> time{};
};

/// Options of Broker::serve.
struct ServeOptions {
    /// How many records are handled at the same time, from 1 through 1,024. The default is 1.
    std::optional<Integer> workers{};

    /// Must be the order of the group, if the group exists. By default, a new group gets Order::key.
    std::optional<Order> order{};

    /// How long a failing record is retried before it becomes a dead letter, from 1 ms through 3,650 days. The default
    /// is an hour, or no limit if you set max_attempts. With both, the first limit reached wins.
    std::optional<std::chrono::milliseconds> retry_for{};

    /// How often a record may fail before it becomes a dead letter. By default, and with 0, there is no limit.
    std::optional<Integer> max_attempts{};

    /// The back-off after the first failed attempt, up to 24 h. It doubles with each failure. The default is 100 ms.
    std::optional<std::chrono::milliseconds> backoff{};

    /// Where the doubling ends, up to 24 h. By default, and with 0, that is a minute, or backoff if that is longer.
    std::optional<std::chrono::milliseconds> max_backoff{};

    /// Shortens each back-off by up to a half, which spreads the retries. The default is true.
    std::optional<bool> jitter{};

    /// How long a handler may run, up to 24 h. After that, the attempt has failed, and another worker takes its place.
    /// The handler is not interrupted, and not even the destructor of the Service waits for it, so it must own what it
    /// uses. By default, and with 0, there is no limit.
    std::optional<std::chrono::milliseconds> handler_timeout{};

    /// In a file or on a cluster: how many records the service may take before a worker is free, up to 1,024. Their
    /// acknowledgements go out together, so more records come again after a crash. The default is 0.
    std::optional<Integer> prefetch{};

    /// The name of the member, which must be new in the group. The default is HOST-PID-RANDOM.
    std::optional<std::string> member{};

    /// Called with the partitions that the service has gained or lost, also when it starts and stops, one call at a
    /// time. They need a group that is ordered by partition, so a new group gets that order.
    std::function<void(const std::vector<std::int32_t> &)> on_assigned{};
    std::function<void(const std::vector<std::int32_t> &)> on_revoked{};

    /// Called after each failed attempt, instead of the log. The record is not settled yet, so on_error may settle it.
    std::function<void(const HeldRecord &, std::exception_ptr)> on_error{};
};

/// Options of Broker::consume. ServeOptions describes those without a comment.
struct ConsumeOptions {
    std::optional<Order> order{};
    std::optional<std::chrono::milliseconds> retry_for{};
    std::optional<Integer> max_attempts{};
    std::optional<std::chrono::milliseconds> backoff{};
    std::optional<std::chrono::milliseconds> max_backoff{};
    std::optional<bool> jitter{};

    /// How long the body may run. After that, the attempt has failed. The loop goes on when the body has finished.
    std::optional<std::chrono::milliseconds> handler_timeout{};

    std::optional<std::string> member{};

    /// Ends the loop if no record comes for this long, up to 24 h. By default, it waits without limit.
    std::optional<std::chrono::milliseconds> timeout{};
};

/// Options of the low-level Broker::join_with. eventbroker::JoinOptions describes them.
struct JoinOptions {
    std::optional<Order> order{};
    std::optional<Integer> max_attempts{};
    std::optional<std::chrono::milliseconds> backoff{};
    std::optional<std::chrono::milliseconds> max_backoff{};
    std::optional<bool> jitter{};
    std::optional<std::chrono::milliseconds> hand_over{};
};

} // namespace eventbroker::EVENTBROKER_DETAIL::named
