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
#include <exception>
#include <iostream>
#include <limits>
#include <optional>
#include <random>
#include <sstream>
#include <string>
#include <utility>

namespace eventbroker::detail {

/// Returns the message of an exception.
inline std::string describe(const std::exception_ptr &error) {
    try {
        std::rethrow_exception(error);
    } catch (const std::exception &known) {
        return known.what();
    } catch (...) {
        return "unknown exception";
    }
}

/// Prints the parts and the message of the error as one line to std::cerr, if there is memory for it.
template <typename... Parts>
void print_error(const std::exception_ptr &error, const Parts &...parts) {
    try {
        std::ostringstream line;
        line.exceptions(std::ios::badbit); // rather no line than half of one
        line << "eventbroker: ";
        (line << ... << parts) << ": " << describe(error) << '\n';
        std::cerr << line.str();
    } catch (const std::exception &) { // there is no other place to report the error
    }
}

/// A member of a group, with the rules for failed attempts.
class Member {
  public:
    /// Checks all arguments, but does not join.
    Member(Topic &&of, Text in, const std::optional<std::string> &given_name, std::int64_t max_attempts,
           std::chrono::milliseconds backoff)
        : topic(of.name()), group(in.data() == nullptr ? "" : in.string()),
          name(given_name ? *given_name : random_name()), longest(find_longest(of.consumer(in, name))),
          topic_(std::move(of)),
          max_attempts_(check_range("max_attempts", max_attempts, 0, std::numeric_limits<std::int32_t>::max())),
          backoff_(check_time("backoff", backoff)) {}

    /// Throws std::invalid_argument if the group has a member with this name.
    void join() {
        const Text g = group, m = name;
        std::uint64_t handle = 0;
        check(eb_event_topic_join_new(topic_.handle(), g.data(), g.size(), m.data(), m.size(), &handle));
        settling_ = Consumer(handle, {});
        for (Consumer *clone : {&waiting_, &ending_}) {
            check(eb_event_consumer_clone(settling_.handle(), &handle));
            *clone = Consumer(handle, {});
        }
        eb_event_consumer_hurry(ending_.handle());
    }

    /// Leaves the group, which gives back all records in flight.
    void leave() noexcept {
        stop();
        eb_event_consumer_leave(settling_.handle());
    }

    /// Ends the calls that wait for records or rebalances, and shortens the waits for a cluster.
    void stop() noexcept {
        waiting_.close();
        eb_event_consumer_hurry(settling_.handle());
    }

    [[nodiscard]] bool is_stopped() const noexcept { return waiting_.handle() == 0; }

    [[nodiscard]] Rebalance next_rebalance() { return waiting_.next_rebalance(); }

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
            if (!is_stopped()) {
                print_error(error_of(result), "group ", group, " of ", topic, " waits for the cluster");
            }
        }
    }

    /// Settles a delivery, and returns 0 or a status.
    std::int64_t settle(eb_event_settlement &done) noexcept {
        return eb_event_consumer_next(settling_.handle(), &done, 1, 0, 0, nullptr, 0);
    }

    /// Settles the last delivery of a loop or a worker.
    void settle_last(eb_event_settlement done) noexcept {
        eb_event_consumer_next(ending_.handle(), &done, 1, 0, 0, nullptr, 0);
    }

    /// Waits until a cluster has carried out all earlier calls, or the time has come.
    void flush(std::chrono::steady_clock::time_point end) noexcept {
        while (std::chrono::steady_clock::now() < end &&
               is_outage(eb_event_consumer_next(ending_.handle(), nullptr, 0, 0, 0, nullptr, 0))) {
        }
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
    const std::int64_t longest; ///< size of a buffer for any record

  private:
    static std::int64_t find_longest(const Consumer &consumer) {
        std::int64_t none = 0;
        const std::int64_t status = eb_event_consumer_next(consumer.handle(), nullptr, 0, 1, 0, &none, 0);
        return status == EB_BUFFER_TOO_SMALL ? eb_needed() : check(status);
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

    Consumer waiting_{0, {}};  // waits for records; stop() closes it, which ends the waits
    Consumer ending_{0, {}};   // settles in destructors, so it waits only briefly for a cluster
    Consumer settling_{0, {}}; // does everything else
    Topic topic_;
    std::int64_t max_attempts_;
    std::chrono::milliseconds backoff_;
};

} // namespace eventbroker::detail
