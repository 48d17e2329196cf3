/// records.hpp - Records: a loop over the records of a topic.
///
///     for (const eventbroker::HeldRecord &record : broker.consume("orders", "billing")) {
///         bill(record.payload);
///     }
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/batches.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/given.hpp>
#include <eventbroker/held_record.hpp>
#include <eventbroker/member.hpp>
#include <eventbroker/order.hpp>

#include <chrono>
#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <string>

namespace eventbroker {

class EventBroker;

/// Options of EventBroker::consume. A Broker takes Broker::ConsumeOptions.
struct ConsumeOptions {
    /// How often a record may fail before it becomes a dead letter. 0 means no limit. For 3, see `given`.
    std::int64_t max_attempts = 3;

    /// The back-off after the first failed attempt, up to 24 h. It doubles with each further one, up to
    /// max_backoff.
    std::chrono::milliseconds backoff{100};

    /// Ends the loop if no record comes for this long, up to 24 h. By default it waits without limit. If records still
    /// wait then, for example for the end of their back-off, the loop prints their number to std::cerr.
    std::optional<std::chrono::milliseconds> timeout = std::nullopt;

    /// The name of the member, which must be new in the group. By default it is HOST-PID-RANDOM.
    std::optional<std::string> member = std::nullopt;

    /// How long the body may run, up to 24 h. After that, the attempt has failed and the record is revoked. The loop
    /// goes on when the body has finished. The default, 0, means no limit.
    std::chrono::milliseconds handler_timeout{0};

    /// The longest back-off, from backoff through 24 h. The default, 0, means a minute in a broker from
    /// EventBroker::at, and otherwise ten seconds; or backoff, if that is longer.
    std::chrono::milliseconds max_backoff{0};

    /// Shortens each back-off by up to a half, so that records that have failed together return at different times.
    /// For false, see `given`.
    bool jitter = false;

    /// Must be the order of the group, if the group exists. For Order::partition, see `given`.
    Order order = Order::partition;

    /// How long a failing record is retried before it becomes a dead letter; see ServeOptions::retry_for.
    std::optional<std::chrono::milliseconds> retry_for = std::nullopt;

    /// Makes max_attempts, jitter or order count although it has its initial value; see ServeOptions::given.
    detail::Given given{};
};

/// The records of a topic for a new member of a group, returned by EventBroker::consume. Use it as the range of a `for`
/// statement, directly or as a named object. Several threads may loop over the same object; they share the partitions
/// of the member. The destructor leaves the group.
class Records {
  public:
    Records(const Records &) = delete;
    Records &operator=(const Records &) = delete;
    EVENTBROKER_VERSIONED ~Records() = default;

    /// Ends all loops: a loop that waits at once, the others when their bodies have finished. The records of these
    /// bodies are acknowledged. Any thread may call it, and on Linux also a signal handler.
    EVENTBROKER_VERSIONED void stop() noexcept { eb_event_service_stop(member_->handle); }

    /// Returns a loop whose body gets 1 through size records at a time; size is at most 64. A batch has at most one
    /// record of each partition, or of each key with Order::key. After its first record, the loop waits at most for
    /// wait, up to 24 h, for the batch to fill. The loop throws std::invalid_argument if size or wait is out of range.
    ///
    /// The end of the body, `break` and an exception do to all unsettled records what they do to one. But if a batch of
    /// several records fails, none becomes a dead letter: each is delivered again in a batch of its own.
    EVENTBROKER_VERSIONED [[nodiscard]] Batches batches(Integer size, std::chrono::milliseconds wait = {}) {
        return {member_, size.value("size"), wait.count(), timeout_};
    }

    struct End {};

    /// The state of one loop: it holds one record. `for` needs nothing but these methods.
    class Iterator {
      public:
        Iterator(const Iterator &) = delete;
        Iterator &operator=(const Iterator &) = delete;

        /// If the body is left by an exception, the attempt has failed; otherwise, no attempt counts.
        ~Iterator() { buffer_.leave(exceptions_); }

        const HeldRecord &operator*() const noexcept { return buffer_.record(); }
        const HeldRecord *operator->() const noexcept { return &buffer_.record(); }

        /// Acknowledges the record and waits for the next one.
        Iterator &operator++() {
            more_ = buffer_.next(timeout_);
            return *this;
        }

        bool operator!=(End) const noexcept { return more_; }

      private:
        friend Records;

        Iterator(const detail::Member &member, std::int64_t timeout) : timeout_(timeout), buffer_(member) { ++*this; }

        std::int64_t timeout_;
        int exceptions_ = std::uncaught_exceptions();
        bool more_ = false;
        detail::RecordBuffer buffer_;
    };

    /// Waits for the first record.
    EVENTBROKER_VERSIONED Iterator begin() { return Iterator(*member_, timeout_); }
    [[nodiscard]] End end() const noexcept { return {}; }

  private:
    friend EventBroker;

    EVENTBROKER_VERSIONED Records(std::uint64_t broker, Text topic, Text group, const ConsumeOptions &options)
        : member_(std::make_shared<detail::Member>(
              broker, topic, group, options, /*workers=*/1, /*prefetch=*/0,
              EB_EVENT_LOOP | (options.handler_timeout.count() != 0 ? EB_EVENT_SUPERVISED : 0))),
          timeout_(detail::check_timeout(options.timeout)) {
        if (options.handler_timeout.count() != 0) {
            member_->supervise([] {});
        }
        member_->join();
    }

    std::shared_ptr<detail::Member> member_; // shared with Batches
    std::int64_t timeout_;                   // in milliseconds; -1 means no limit
};

} // namespace eventbroker
