/// held_record.hpp - HeldRecord: a record that your code is handling.
///
///     for (const eventbroker::HeldRecord &record : broker.consume("orders", "billing")) {
///         bill(record.payload);
///         if (record.payload == "last") {
///             record.ack(); // because break gives the record back
///             break;
///         }
///     }
#pragma once

#include <eventbroker.h>
#include <eventbroker/attributes.hpp>
#include <eventbroker/consumer_record.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/member.hpp>
#include <eventbroker/print.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <ostream>
#include <string>
#include <string_view>
#include <utility>

namespace eventbroker {

namespace detail {
class Hand;
}

/// A record that your code is handling, in a loop over EventBroker::consume or in a handler of EventBroker::serve. The
/// loop or the service uses the same object for the next record, so copy it if you want to keep it.
///
/// You rarely need its methods, because the loop or the service settles the record when your code has finished. Each
/// method settles it at once; what your code does with the record afterwards has no effect. The methods return whether
/// the record was still yours: false means that it was already settled, or that another member has it now. They also
/// return false if a cluster does not answer in time; the record is then settled if the cluster comes back before
/// the broker is closed.
class HeldRecord {
  public:
    std::string topic;
    std::int32_t partition = 0; ///< from 0
    std::int64_t offset = 0;    ///< in its partition, from 0
    std::string payload;
    std::int32_t attempt = 0; ///< 1 plus the number of failed attempts
    Attributes attributes;    ///< key, headers and time

    /// Returns whether the record is no longer yours, for example because its partition has moved. Then another member
    /// gets it, so a long computation can stop early.
    [[nodiscard]] bool revoked() const { return !settle(Outcome::keep); }

    /// Acknowledges the record: it is done.
    bool ack() const { return settle(Outcome::ack); }

    /// Counts a failed attempt: the record is delivered again after the back-off, or after the rest, up to 24 h. If
    /// this was the last attempt, it becomes a dead letter.
    bool retry() const { return settle(failure()); }
    bool retry(std::chrono::milliseconds rest) const {
        detail::check_time("rest", rest);
        return member_->rest_after(attempt) ? settle(Outcome::retry, rest) : reject();
    }

    /// Makes the record a dead letter now; see EventBroker::dead_letters.
    bool reject() const { return settle(Outcome::reject); }

    /// Gives the record back without counting an attempt. It is delivered again after the rest, up to 24 h.
    bool release(std::chrono::milliseconds rest = {}) const {
        return settle(Outcome::release, detail::check_time("rest", rest));
    }

  private:
    friend detail::Hand;

    HeldRecord() = default;

    [[nodiscard]] eb_event_settlement settlement(Outcome outcome, std::chrono::milliseconds rest = {}) const noexcept {
        return {partition, delivery_, static_cast<std::int64_t>(outcome), rest.count(), 0};
    }

    [[nodiscard]] eb_event_settlement failure() const noexcept {
        const auto rest = member_->rest_after(attempt);
        return rest ? settlement(Outcome::retry, *rest) : settlement(Outcome::reject);
    }

    [[nodiscard]] bool settle(Outcome outcome, std::chrono::milliseconds rest = {}) const {
        return settle(settlement(outcome, rest));
    }

    [[nodiscard]] bool settle(eb_event_settlement done) const {
        const std::int64_t status = member_->settle(done);
        if (status == EB_CLOSED || status == EB_INVALID_ARGUMENT) { // the member has left, or its topic is deleted
            return false;
        }
        if (detail::is_outage(status)) { // does not revoke the record
            return done.outcome == EB_EVENT_KEEP;
        }
        detail::check(status);
        return done.result != 0;
    }

    std::int64_t delivery_ = 0;
    std::shared_ptr<detail::Member> member_;
};

/// Prints HeldRecord("orders", 0, 17, "payload", 1).
inline std::ostream &operator<<(std::ostream &out, const HeldRecord &record) {
    out << "HeldRecord(" << detail::Printed{record.topic} << ", " << record.partition << ", " << record.offset << ", "
        << detail::Printed{record.payload} << ", " << record.attempt;
    return detail::print_end(out, record.attributes);
}

namespace detail {

/// Takes one record at a time, always into the same memory, for a loop or a worker.
class Hand {
  public:
    explicit Hand(std::shared_ptr<Member> member)
        : size_(member->longest),
          frame_(new eb_event_consumer_record[static_cast<std::size_t>(size_) / sizeof(eb_event_consumer_record) + 1]) {
        record_.topic = member->topic;
        record_.payload.reserve(static_cast<std::size_t>(size_)); // so that next() needs no memory
        record_.attributes.frame_.reserve(static_cast<std::size_t>(size_) / sizeof(std::int64_t));
        record_.member_ = std::move(member);
    }

    [[nodiscard]] const HeldRecord &record() const noexcept { return record_; }

    /// Return how to settle the record.
    [[nodiscard]] eb_event_settlement success() const noexcept { return record_.settlement(Outcome::ack); }
    [[nodiscard]] eb_event_settlement failure() const noexcept { return record_.failure(); }
    [[nodiscard]] eb_event_settlement release() const noexcept { return record_.settlement(Outcome::release); }

    /// Settles the record, if there is one, and waits for the next one, at most for the timeout in milliseconds; -1
    /// means no limit. Returns false if the time is over, after Member::stop(), or if the broker is closed. Throws
    /// std::invalid_argument if the member was removed or its topic deleted.
    bool next(eb_event_settlement done, std::int64_t timeout) {
        const std::int64_t result = record_.member_->next(done, held_, timeout, frame_.get(), size_);
        held_ = result == 1;
        if (check(result) == 0) {
            return false;
        }
        const eb_event_consumer_record &header = frame_[0];
        record_.partition = header.partition;
        record_.offset = header.offset;
        record_.attempt = header.attempt;
        record_.delivery_ = header.delivery;
        const std::string_view text(reinterpret_cast<const char *>(&frame_[1]),
                                    static_cast<std::size_t>(header.payload_len) +
                                        static_cast<std::size_t>(header.attributes_len));
        record_.payload = text.substr(0, static_cast<std::size_t>(header.payload_len));
        record_.attributes.assign(text.substr(static_cast<std::size_t>(header.payload_len)));
        return true;
    }

    /// Settles the record, if there is one.
    void settle(eb_event_settlement done) noexcept {
        if (std::exchange(held_, 0) == 1) {
            record_.member_->settle_last(done);
        }
    }

  private:
    std::int64_t size_; // bytes of frame_
    std::unique_ptr<eb_event_consumer_record[]> frame_;
    HeldRecord record_;
    std::int64_t held_ = 0; // 1 if record_ is not settled
};

} // namespace detail
} // namespace eventbroker
