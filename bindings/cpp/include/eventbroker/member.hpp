/// member.hpp - what a loop and a service have in common: a new member of a group.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/consumer_record.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/topic.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <future>
#include <limits>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <thread>
#include <utility>

namespace eventbroker::detail {

/// A member of a group, with the rules for failed attempts. Closing a handle ends the calls that wait with it. So the
/// member waits for records with one handle, which stop() closes, and does everything else with another.
class Member : public std::enable_shared_from_this<Member> {
  public:
    /// Checks all arguments, but does not join.
    Member(Topic &of, Text in, const std::optional<std::string> &given_name, std::int64_t max_attempts,
           std::chrono::milliseconds backoff)
        : topic(of.name()), group(in.data() == nullptr ? "" : in.string()),
          name(given_name ? *given_name : random_name()), waiting_(of.consumer(in, name)),
          settling_(of.consumer(in, name)),
          max_attempts_(check_range("max_attempts", max_attempts, 0, std::numeric_limits<std::int32_t>::max())),
          backoff_(check_time("backoff", backoff)) {}

    void join() {
        try {
            settling_.join();
        } catch (const unknown_outcome_error &) { // the member may still join, and would then block its partitions
            leave();
            throw;
        }
    }

    /// Leaves the group, which gives back all records in flight. Call it only once, because a new member may have the
    /// same name.
    void leave() noexcept {
        clean_up([this] { eb_event_consumer_leave(settling_.handle()); });
    }

    /// Ends the calls that wait for records or rebalances.
    void stop() noexcept { waiting_.close(); }
    [[nodiscard]] bool is_stopped() const noexcept { return waiting_.handle() == 0; }

    [[nodiscard]] Rebalance next_rebalance() { return waiting_.next_rebalance(); }

    /// Returns the size of a buffer for any record.
    [[nodiscard]] std::int64_t longest() const {
        std::int64_t none = 0;
        const std::int64_t status = eb_event_consumer_next(settling_.handle(), nullptr, 0, 1, 0, &none, 0);
        return status == EB_BUFFER_TOO_SMALL ? eb_needed() : check(status);
    }

    /// Settles count deliveries, 0 or 1, and waits for a record. Returns 1 if there is one, 0 if the time is over,
    /// after stop(), or if the broker is closed, and otherwise a status. Without a timeout, it waits for the end of an
    /// outage.
    std::int64_t next(eb_event_settlement &done, std::int64_t count, std::int64_t timeout, void *buffer,
                      std::int64_t size) noexcept {
        for (;; count = 0) { // the library keeps a settlement until the cluster is back
            std::int64_t result = eb_event_consumer_next(waiting_.handle(), &done, count, 1, timeout, buffer, size);
            if (result == EB_CLOSED && count == 1) { // by stop() or with the broker; nothing was settled
                settle_last(done);
            } else if (result == 0) { // asks whether the member still exists
                result = eb_event_consumer_next(waiting_.handle(), nullptr, 0, 0, 0, nullptr, 0);
            }
            if (!is_outage(result) || (timeout != -1 && !is_stopped())) {
                return result == EB_CLOSED ? 0 : result;
            }
        }
    }

    /// Settles a delivery, and returns 0 or a status.
    std::int64_t settle(eb_event_settlement &done) noexcept {
        return eb_event_consumer_next(settling_.handle(), &done, 1, 0, 0, nullptr, 0);
    }

    /// Settles the last delivery of a loop or a worker.
    void settle_last(eb_event_settlement done) noexcept {
        clean_up([this, done]() mutable { settle(done); });
    }

    /// Returns what follows the attempt if it fails: a rest, or nothing if it is the last one.
    [[nodiscard]] std::optional<std::chrono::milliseconds> rest_after(std::int32_t attempt) const noexcept {
        if (max_attempts_ != 0 && attempt >= max_attempts_) {
            return std::nullopt;
        }
        const int doublings = std::clamp(attempt, 1, 15) - 1; // 14 are enough from 1 ms to 10 s
        return std::min(backoff_ * (1 << doublings),
                        std::max<std::chrono::milliseconds>(backoff_, std::chrono::seconds(10)));
    }

    const std::string topic;
    const std::string group;
    const std::string name;

  private:
    /// Makes a call whose result is not needed. If a cluster does not answer within a second, the call goes on in the
    /// background, so that an outage does not hold up destructors.
    template <typename Call>
    void clean_up(Call call) noexcept {
        if ((settling_.handle() & EB_CONNECTED) == 0) {
            return call();
        }
        try {
            std::packaged_task<void()> task([call, alive = shared_from_this()]() mutable { call(); });
            const std::future<void> done = task.get_future();
            std::thread(std::move(task)).detach();
            done.wait_for(std::chrono::seconds(1));
        } catch (const std::exception &) { // the system has no thread or no memory left
            call();
        }
    }

    /// Returns a name that no other process uses.
    static std::string random_name() {
        std::random_device random;
        std::string name;
        while (name.size() < 16) {
            name += "0123456789abcdef"[random() % 16];
        }
        return name;
    }

    Consumer waiting_;
    Consumer settling_;
    std::int64_t max_attempts_;
    std::chrono::milliseconds backoff_;
};

} // namespace eventbroker::detail
