/// serve_options.hpp - the handler and the options of a Service.
#pragma once

#include <eventbroker/given.hpp>
#include <eventbroker/held_record.hpp>
#include <eventbroker/order.hpp>

#include <chrono>
#include <cstdint>
#include <exception>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace eventbroker {

/// Handles a record. If it returns, the record is acknowledged. If it throws, or ends its thread, the attempt has
/// failed. A std::function drops any result without a warning, also false, an error code, a future or a coroutine.
/// Broker::serve refuses a handler with a result at compile time, unless you have converted it to this type.
///
/// Handlers share threads, so undo your changes to thread_local variables, the signal mask and other settings. A
/// handler may end its thread only on Linux, because other systems then run no destructors. With Microsoft's compiler,
/// the reason of a failure has the exception's type only for a std::exception, and only with RTTI.
using RecordHandler = std::function<void(const HeldRecord &)>;

/// Options of EventBroker::serve. A Broker takes Broker::ServeOptions.
struct ServeOptions {
    /// How many records the service handles at the same time, from 1 through 1,024. More workers than partitions are of
    /// no use, except with Order::key.
    std::int64_t workers = 1;

    /// How often a record may fail before it becomes a dead letter. 0 means no limit. For 3, see `given`.
    std::int64_t max_attempts = 3;

    /// The back-off after the first failed attempt, up to 24 h. It doubles with each further one, up to
    /// max_backoff.
    std::chrono::milliseconds backoff{100};

    /// The name of the member, which must be new in the group. By default it is HOST-PID-RANDOM.
    std::optional<std::string> member = std::nullopt;

    /// Called after each failed attempt, on a thread of the service: the handler's thread, unless the handler has ended
    /// it. The record is not settled yet, so on_error may settle it. By default, the service prints a line to
    /// std::cerr.
    std::function<void(const HeldRecord &, std::exception_ptr)> on_error = nullptr;

    /// Called with the partitions that the service has got or lost, also when it starts and stops. Both run on a thread
    /// of their own, never at the same time. If they throw, the service prints the error and goes on.
    ///
    /// They need a group that is ordered by partition, so a new group gets that order if it is omitted. A group that is
    /// ordered by key is refused, such as one from create_with() in a broker from at().
    std::function<void(const std::vector<std::int32_t> &)> on_assigned = nullptr;
    std::function<void(const std::vector<std::int32_t> &)> on_revoked = nullptr;

    /// How long a handler may run, up to 24 h. After that it is overdue: the attempt has failed, the record is revoked,
    /// and another worker takes its place. The handler is not interrupted, and not even the destructor of the Service
    /// waits for it, so it must own what it uses. The default, 0, means no limit.
    std::chrono::milliseconds handler_timeout{0};

    /// The longest back-off, from backoff through 24 h. The default, 0, means a minute in a broker from
    /// EventBroker::at, and otherwise ten seconds; or backoff, if that is longer.
    std::chrono::milliseconds max_backoff{0};

    /// Shortens each back-off by up to a half, so that records that have failed together return at different times.
    /// For false, see `given`.
    bool jitter = false;

    /// Must be the order of the group, if the group exists. For Order::partition, see `given`.
    Order order = Order::partition;

    /// In a file or on a cluster: how many records the service may take before a worker is free, up to 1,024. Their
    /// acknowledgements go out together, so more records come again after a crash. The default, 0, prefetches none.
    std::int64_t prefetch = 0;

    /// How long a failing record is retried before it becomes a dead letter, from 1 ms through 3,650 days. Its
    /// back-offs count, and its failed attempts after the first. With max_attempts, the first limit reached wins. The
    /// default is an hour in a broker from EventBroker::at if max_attempts is omitted, and otherwise no limit.
    std::optional<std::chrono::milliseconds> retry_for = std::nullopt;

    /// Three options count as omitted while they have their initial value, even if you have written that value. To
    /// demand the value, set the flag of the option, for example `options.given.max_attempts = true`.
    ///
    ///     value                      in a broker from at()    in other brokers
    ///     max_attempts = 3           no limit of attempts     3, or no limit with retry_for
    ///     jitter = false             true                     false
    ///     order = Order::partition   see default_order        Order::partition
    ///
    /// With on_assigned or on_revoked, an omitted order is Order::partition for a new group; see on_assigned.
    detail::Given given{};
};

} // namespace eventbroker
