/// records.hpp - Records: a loop over the records of a topic.
///
///     for (const eventbroker::HeldRecord &record : broker.consume("orders", "billing")) {
///         bill(record.payload);
///     }
#pragma once

#include <eventbroker/argument.hpp>
#include <eventbroker/held_record.hpp>
#include <eventbroker/member.hpp>
#include <eventbroker/topic.hpp>

#include <chrono>
#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <string>

namespace eventbroker {

class EventBroker;

/// Options of EventBroker::consume.
struct ConsumeOptions {
    /// How often a record may fail before it becomes a dead letter. 0 means no limit.
    std::int64_t max_attempts = 3;

    /// How long a record rests after the first failed attempt, up to 24 h. It doubles with each further one, up to ten
    /// seconds.
    std::chrono::milliseconds backoff{100};

    /// Ends the loop if no record comes for this long, up to 24 h. By default it waits without limit.
    std::optional<std::chrono::milliseconds> timeout = std::nullopt;

    /// The name of the member, which must be new in the group. By default it is random.
    std::optional<std::string> member = std::nullopt;
};

/// The records of a topic for a new member of a group, returned by EventBroker::consume. Use it as the range of a `for`
/// statement, directly or as a named object. Several threads may loop over the same object; they share the partitions
/// of the member. The destructor leaves the group.
class Records {
  public:
    Records(const Records &) = delete;
    Records &operator=(const Records &) = delete;
    ~Records() { member_->leave(); }

    /// Ends all loops: a loop that waits at once, the others when their bodies have finished. The records of these
    /// bodies are acknowledged. Any thread may call it.
    void stop() noexcept { member_->stop(); }

    struct End {};

    /// The state of one loop: it holds one record. `for` needs nothing but these methods.
    class Iterator {
      public:
        Iterator(const Iterator &) = delete;
        Iterator &operator=(const Iterator &) = delete;

        /// If the body is left by an exception, the attempt has failed; otherwise, no attempt counts.
        ~Iterator() { hand_.settle(std::uncaught_exceptions() > exceptions_ ? hand_.failure() : hand_.release()); }

        const HeldRecord &operator*() const noexcept { return hand_.record(); }
        const HeldRecord *operator->() const noexcept { return &hand_.record(); }

        /// Acknowledges the record and waits for the next one.
        Iterator &operator++() {
            more_ = hand_.next(hand_.success(), timeout_);
            return *this;
        }

        bool operator!=(End) const noexcept { return more_; }

      private:
        friend Records;

        Iterator(const std::shared_ptr<detail::Member> &member, std::int64_t timeout)
            : timeout_(timeout), hand_(member) {
            ++*this;
        }

        std::int64_t timeout_;
        int exceptions_ = std::uncaught_exceptions();
        bool more_ = false;
        detail::Hand hand_;
    };

    /// Waits for the first record.
    Iterator begin() { return Iterator(member_, timeout_); }
    [[nodiscard]] End end() const noexcept { return {}; }

  private:
    friend EventBroker;

    Records(Topic &&topic, Text group, const ConsumeOptions &options)
        : member_(std::make_shared<detail::Member>(std::move(topic), group, options.member, options.max_attempts,
                                                   options.backoff)),
          timeout_(options.timeout ? detail::check_time("timeout", *options.timeout).count() : -1) {
        member_->join();
    }

    std::shared_ptr<detail::Member> member_;
    std::int64_t timeout_; // in milliseconds; -1 means no limit
};

} // namespace eventbroker
