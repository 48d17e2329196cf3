/// batches.hpp - Batch: several records at a time, and Batches: a loop over them.
///
///     for (const eventbroker::Batch &batch : broker.consume("orders", "billing").batches(50)) {
///         insert_all(batch);
///     }
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/frame.hpp>
#include <eventbroker/held_record.hpp>
#include <eventbroker/log.hpp>
#include <eventbroker/member.hpp>

#include <cstddef>
#include <cstdint>
#include <exception>
#include <memory>
#include <utility>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

namespace detail {
class BatchBuffer;
}

/// The records that a handler of EventBroker::serve_batches or the body of a loop over Records::batches is handling: at
/// least one. The service or loop uses the same object for the next batch. You may settle single records; the end of
/// your code settles the others.
class Batch {
  public:
    [[nodiscard]] std::vector<HeldRecord>::const_iterator begin() const noexcept { return records_.begin(); }
    [[nodiscard]] std::vector<HeldRecord>::const_iterator end() const noexcept { return records_.end(); }
    [[nodiscard]] std::size_t size() const noexcept { return records_.size(); }
    const HeldRecord &operator[](std::size_t index) const noexcept { return records_[index]; }

    /// Acknowledges all records that are not settled, at once.
    void ack() const noexcept { finish(EB_EVENT_ACK, ""); }

    /// Does at once what an exception does: the attempt of all records that are not settled has failed.
    /// If a record becomes a dead letter, EventBroker::failures returns it with the reason.
    void retry_because(Text reason) const noexcept { finish(EB_EVENT_FAIL, reason); }

  private:
    friend detail::BatchBuffer;

    explicit Batch(std::uint64_t service) noexcept : service_(service) {}

    void finish(eb_event_outcome outcome, Text reason) const noexcept {
        eb_event_service_finish(service_, number_, outcome, reason.data(), reason.size(), detail::Log().entry());
    }

    std::uint64_t service_;
    std::int64_t number_ = 0; // 0 before the first batch
    std::vector<HeldRecord> records_;
};

namespace detail {

/// Takes one batch at a time, for a loop or a worker. The member must outlive it.
class BatchBuffer {
  public:
    BatchBuffer(const Member &member, std::int64_t size, std::int64_t wait) noexcept
        : member_(member), size_(size), wait_(wait), batch_(member.handle) {}

    [[nodiscard]] const Batch &batch() const noexcept { return batch_; }
    [[nodiscard]] std::int64_t delivery() const noexcept { return batch_.number_; } ///< 0 before the first batch

    /// Does the same as RecordBuffer::next. Before the member has joined, it only validates size and wait.
    bool next(std::int64_t timeout) {
        const auto take = [this](std::int64_t left) {
            return eb_event_service_next_batch(member_.handle, 0, delivery(), size_, wait_, left, -1, &batch_.number_,
                                               Log().entry());
        };
        while (await_step(timeout, take)) {
            if (read()) {
                return true;
            }
        }
        return false;
    }

  private:
    /// Reads the records, and returns false if they were taken away. Without memory, it gives them back.
    bool read() {
        try {
            batch_.records_ = with_buffer<eb_event_consumer_record>(
                [this](eb_event_consumer_record *frame, std::int64_t size) {
                    return eb_event_service_batch(member_.handle, delivery(), frame, size);
                },
                [this](const eb_event_consumer_record *frame, std::int64_t count) {
                    return RecordBuffer::read_all(member_, frame, count);
                });
        } catch (...) {
            batch_.finish(EB_EVENT_RELEASE, "");
            throw;
        }
        return !batch_.records_.empty();
    }

    const Member &member_;
    std::int64_t size_, wait_; // wait_ is in milliseconds
    Batch batch_;
};

} // namespace detail

/// The range that Records::batches returns. It keeps the member in its group, even if the Records are destroyed.
class Batches {
  public:
    Batches(const Batches &) = default;
    Batches(Batches &&) = default;
    Batches &operator=(const Batches &) = default;
    Batches &operator=(Batches &&) = default;
    ~Batches() = default;

    struct End {};

    /// The state of one loop: it holds one batch. `for` needs nothing but these methods.
    class Iterator {
      public:
        Iterator(const Iterator &) = delete;
        Iterator &operator=(const Iterator &) = delete;
        ~Iterator() { detail::leave_loop(member_->handle, buffer_.delivery(), exceptions_); }

        const Batch &operator*() const noexcept { return buffer_.batch(); }
        const Batch *operator->() const noexcept { return &buffer_.batch(); }

        /// Acknowledges the batch and waits for the next one.
        Iterator &operator++() {
            more_ = buffer_.next(timeout_);
            return *this;
        }

        bool operator!=(End) const noexcept { return more_; }

      private:
        friend Batches;

        explicit Iterator(const Batches &batches)
            : member_(batches.member_), timeout_(batches.timeout_), buffer_(*member_, batches.size_, batches.wait_) {
            ++*this;
        }

        std::shared_ptr<const detail::Member> member_;
        std::int64_t timeout_;
        int exceptions_ = std::uncaught_exceptions();
        bool more_ = false;
        detail::BatchBuffer buffer_;
    };

    /// Waits for the first batch.
    Iterator begin() { return Iterator(*this); }
    [[nodiscard]] End end() const noexcept { return {}; }

  private:
    friend class Records;

    Batches(std::shared_ptr<const detail::Member> member, std::int64_t size, std::int64_t wait,
            std::int64_t timeout) noexcept
        : member_(std::move(member)), size_(size), wait_(wait), timeout_(timeout) {}

    std::shared_ptr<const detail::Member> member_;
    std::int64_t size_, wait_, timeout_; // times are in milliseconds
};

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
