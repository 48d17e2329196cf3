/// service.hpp - Service: threads that call your handler with the records of a topic.
///
///     // 3 workers, 5 attempts, a back-off of 100 ms
///     eventbroker::Service billing = broker.serve("orders", "billing", bill, {3, 5, 100ms});
///     std::vector<eventbroker::HeldRecord> late = billing.stop(10s);
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/held_record.hpp>
#include <eventbroker/member.hpp>
#include <eventbroker/threads.hpp>
#include <eventbroker/topic.hpp>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <exception>
#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace eventbroker {

class EventBroker;

/// Handles a record. If it returns, the record is acknowledged. If it throws, or ends its thread, the attempt has
/// failed.
using RecordHandler = std::function<void(const HeldRecord &)>;

/// Options of EventBroker::serve.
struct ServeOptions {
    /// How many records the service handles at the same time, from 1 through 1,024. More workers than partitions are of
    /// no use.
    std::int64_t workers = 1;

    /// How often a record may fail before it becomes a dead letter. 0 means no limit.
    std::int64_t max_attempts = 3;

    /// How long a record rests after the first failed attempt, up to 24 h. It doubles with each further one, up to ten
    /// seconds.
    std::chrono::milliseconds backoff{100};

    /// The name of the member, which must be new in the group. By default it is random.
    std::optional<std::string> member = std::nullopt;

    /// Called after each failed attempt, on a thread of the service: that of the handler, unless the handler has ended
    /// it. By default, the service prints a line to std::cerr.
    std::function<void(const HeldRecord &, std::exception_ptr)> on_error = nullptr;

    /// Called with the partitions that the service has got or lost, also when it starts and stops. Both run on a thread
    /// of their own, never at the same time.
    std::function<void(const std::vector<std::int32_t> &)> on_assigned = nullptr;
    std::function<void(const std::vector<std::int32_t> &)> on_revoked = nullptr;
};

namespace detail {

/// Calls the function and returns what it throws, or null. If it ends the thread, for example with pthread_exit, glibc
/// does this with an exception, which must go on; see settle_with().
template <typename Function>
std::exception_ptr error_of_call(Function function) {
    try {
        function();
        return nullptr;
    } catch (...) {
        if (std::current_exception() == nullptr) {
            throw;
        }
        return std::current_exception();
    }
}

/// The workers of a Service. Their threads share this object.
class Crew : public std::enable_shared_from_this<Crew> {
  public:
    Crew(std::uint64_t broker, Topic &&topic, Text group, RecordHandler &&handler, ServeOptions &&options)
        : broker_(broker), member_(std::make_shared<Member>(std::move(topic), group, options.member,
                                                            options.max_attempts, options.backoff)),
          handler_(std::move(handler)), options_(std::move(options)) {
        check_range("workers", options_.workers, 1, 1024);
        if (!handler_) {
            refuse("handler", "is empty");
        }
    }

    /// Starts the threads and joins the group. If this fails, no handler was called.
    void start() {
        std::unique_lock guard(mutex_); // the threads wait for it
        try {
            for (; working_ < options_.workers; ++working_) {
                start(workers_.emplace_back(member_));
            }
            if (options_.on_assigned || options_.on_revoked) {
                threads_.start([crew = shared_from_this()](Threads::Thread &) { crew->report_rebalances(); });
            }
            member_->join();
        } catch (...) {
            left_ = true;
            member_->stop();
            guard.unlock();
            threads_.finish();
            throw;
        }
    }

    std::vector<HeldRecord> stop(std::optional<std::chrono::milliseconds> timeout) {
        if (threads_.is_forked()) {
            check(eb_event_consumer_leave(0)); // throws forked_error
        }
        member_->stop();
        std::unique_lock guard(mutex_);
        const auto have_ended = [&] { return working_ == 0; };
        if (is_handling_here()) {
            return {};
        }
        if (!timeout) {
            changed_.wait(guard, have_ended);
            return {};
        }
        const auto end = std::chrono::steady_clock::now() + *timeout;
        if (!changed_.wait_until(guard, end, have_ended)) {
            return give_up(guard);
        }
        guard.unlock();
        member_->flush(end);
        return {};
    }

    std::vector<HeldRecord> drain(std::optional<std::chrono::milliseconds> timeout) {
        const auto began = std::chrono::steady_clock::now();
        if (!is_called_by_handler()) {
            const std::int64_t status = wait_in_library(timeout ? timeout->count() : -1);
            if (status != EB_OK) {
                print_error(error_of(status), "a service of ", member_->group, " stops before its group is idle");
            }
        }
        if (timeout) {
            const auto left = *timeout - (std::chrono::steady_clock::now() - began);
            timeout = std::max(std::chrono::milliseconds(0), std::chrono::ceil<std::chrono::milliseconds>(left));
        }
        return stop(timeout);
    }

    void wait_idle(std::chrono::milliseconds timeout) {
        using std::chrono::milliseconds;
        const auto limit = std::chrono::steady_clock::now() + check_time("timeout", timeout);
        // In slices, to notice handlers that fail. On a cluster, each slice costs entries in the log.
        const milliseconds slice((broker_ & EB_CONNECTED) == 0 ? 10 : 250);
        for (;;) {
            const auto left = std::chrono::ceil<milliseconds>(limit - std::chrono::steady_clock::now());
            const std::int64_t status = wait_in_library(std::clamp(left, milliseconds(0), slice).count());
            if (status == EB_OK || status == EB_TIMED_OUT) {
                throw_failure();
            }
            if (status != EB_TIMED_OUT || left <= slice) {
                check(status);
                return;
            }
        }
    }

    /// Stops without a limit of time, for the destructor of Service.
    void end() noexcept {
        if (threads_.is_forked()) {
            threads_.forget();
            return;
        }
        stop(std::nullopt);
        {
            const std::lock_guard guard(mutex_);
            leave(); // if this is a handler, for example because it has called exit()
        }
        threads_.finish();
        threads_.abandon(); // the thread of that handler
    }

  private:
    /// A worker has one thread at a time. If a handler ends the thread, another one continues.
    struct Worker {
        explicit Worker(const std::shared_ptr<Member> &member) : hand(member) {}

        Hand hand;
        eb_event_settlement done{}; // settles the record in the hand
        std::exception_ptr error;   // of the failed attempt, until it is reported
        std::thread::id handling;   // the thread while it runs code of the user; guarded by mutex_
    };

    /// Waits until the group is idle, and returns a status.
    [[nodiscard]] std::int64_t wait_in_library(std::int64_t timeout) const noexcept {
        return eb_event_wait_idle(broker_, member_->topic.data(), static_cast<std::int64_t>(member_->topic.size()),
                                  member_->group.data(), static_cast<std::int64_t>(member_->group.size()), timeout);
    }

    [[nodiscard]] bool is_called_by_handler() {
        const std::lock_guard guard(mutex_);
        return is_handling_here();
    }

    static bool is_handling(const Worker &worker) { return worker.handling != std::thread::id(); }

    bool is_handling_here() const {
        return std::any_of(workers_.begin(), workers_.end(),
                           [](const Worker &worker) { return worker.handling == std::this_thread::get_id(); });
    }

    /// Leaves the group while handlers are running, and returns their records.
    std::vector<HeldRecord> give_up(std::unique_lock<std::mutex> &guard) {
        changed_.wait(guard, [&] { // the other workers end at once
            return working_ == std::count_if(workers_.begin(), workers_.end(), is_handling);
        });
        std::vector<HeldRecord> late;
        for (const Worker &worker : workers_) {
            if (is_handling(worker)) {
                late.push_back(worker.hand.record());
            }
        }
        leave();
        return late;
    }

    void leave() noexcept {
        if (!std::exchange(left_, true)) {
            member_->leave();
        }
        changed_.notify_all();
    }

    void start(Worker &worker) {
        threads_.start([crew = shared_from_this(), &worker](Threads::Thread &) { crew->work(worker); });
    }

    /// Handles records until the service stops.
    void work(Worker &worker) {
        try {
            if (const std::exception_ptr error = error_of_call([&] { handle_records(worker); })) {
                report_end(error); // the member was removed, or its topic deleted
            }
        } catch (...) { // the handler has ended the thread
            replace_thread(worker);
            throw;
        }
        retire();
    }

    void handle_records(Worker &worker) {
        { const std::lock_guard joined(mutex_); }
        for (;;) {
            report_failure(worker); // also if the handler has ended the previous thread
            set_handling(worker, {});
            if (!worker.hand.next(worker.done, -1)) {
                return;
            }
            set_handling(worker, std::this_thread::get_id());
            worker.done = worker.hand.failure();
            worker.error = thread_ended_; // unless the call returns
            worker.error = error_of_call([&] { handler_(worker.hand.record()); });
            if (!worker.error) {
                worker.done = worker.hand.success();
            }
        }
    }

    void set_handling(Worker &worker, std::thread::id thread) {
        const std::lock_guard guard(mutex_);
        worker.handling = thread;
        changed_.notify_all(); // give_up() may wait for it
    }

    /// Ends a worker. The last one leaves the group.
    void retire() noexcept {
        const std::lock_guard guard(mutex_);
        if (--working_ == 0) {
            leave();
        }
        changed_.notify_all();
    }

    /// Reports the failed attempt, if there is one. on_error may end the thread, too.
    void report_failure(Worker &worker) {
        const std::exception_ptr error = std::exchange(worker.error, nullptr);
        if (!error) {
            return;
        }
        keep_failure(error);
        set_handling(worker, std::this_thread::get_id());
        const std::exception_ptr another = error_of_call(
            [&] { options_.on_error ? options_.on_error(worker.hand.record(), error) : print(worker.hand, error); });
        if (another) {
            print_error(another, "on_error has failed");
        }
    }

    void print(const Hand &hand, const std::exception_ptr &error) const {
        const HeldRecord &record = hand.record();
        const char *then = hand.failure().outcome == EB_EVENT_REJECT ? "dead letter" : "retry";
        print_error(error, "a handler of ", member_->group, " has failed: ", record.topic, ", partition ",
                    record.partition, ", offset ", record.offset, ", attempt ", record.attempt, ", then ", then);
    }

    /// Lets another thread report the failure, settle the record and continue, because this one ends.
    void replace_thread(Worker &worker) noexcept {
        set_handling(worker, {});
        threads_.reap();
        try {
            start(worker);
        } catch (const std::exception &) { // the system has no thread left
            worker.hand.settle(worker.done);
            report_end(std::current_exception());
            retire();
        }
    }

    void report_end(const std::exception_ptr &error) {
        keep_failure(error);
        print_error(error, "a worker of ", member_->group, " has ended");
    }

    /// Keeps the first error for wait_idle().
    void keep_failure(const std::exception_ptr &error) {
        const std::lock_guard guard(mutex_);
        failure_ = failure_ ? failure_ : error;
    }

    void throw_failure() {
        std::unique_lock guard(mutex_);
        if (const std::exception_ptr failure = std::exchange(failure_, nullptr)) {
            guard.unlock();
            std::rethrow_exception(failure);
        }
    }

    /// Calls on_assigned and on_revoked until the service stops, and once more when it has left the group.
    void report_rebalances() {
        { const std::lock_guard joined(mutex_); }
        std::set<std::int32_t> owned;
        try {
            for (;;) {
                const Rebalance change = member_->next_rebalance();
                for (const std::int32_t partition : change.revoked) {
                    owned.erase(partition);
                }
                owned.insert(change.assigned.begin(), change.assigned.end());
                report(options_.on_revoked, change.revoked);
                report(options_.on_assigned, change.assigned);
            }
        } catch (const std::exception &) { // the service has stopped, or its member was removed
        }
        std::unique_lock guard(mutex_);
        changed_.wait(guard, [&] { return left_; });
        guard.unlock();
        report(options_.on_revoked, {owned.begin(), owned.end()});
    }

    template <typename Callback>
    static void report(const Callback &callback, const std::vector<std::int32_t> &partitions) {
        if (callback && !partitions.empty()) {
            if (const std::exception_ptr error = error_of_call([&] { callback(partitions); })) {
                print_error(error, "on_assigned or on_revoked has failed");
            }
        }
    }

    const std::uint64_t broker_;
    const std::shared_ptr<Member> member_;
    const RecordHandler handler_;
    const ServeOptions options_;
    const std::exception_ptr thread_ended_ = // created in time, because there may be no memory later
        std::make_exception_ptr(std::runtime_error("the handler ended its thread"));
    Threads threads_;

    std::mutex mutex_; // guards everything below
    std::condition_variable changed_;
    std::list<Worker> workers_;
    std::int64_t working_ = 0; // workers that have not ended
    bool left_ = false;
    std::exception_ptr failure_;
};

} // namespace detail

/// Threads that call a handler with the records of a topic, returned by EventBroker::serve. They share one member of
/// the group. The destructor calls stop() without a limit of time, so what the handler refers to must live at least as
/// long as the Service.
///
/// A handler may call all methods, but must not destroy the Service. Any number of threads may use the same object. But
/// do not move or destroy it during another call.
class Service {
  public:
    Service(Service &&other) noexcept = default;
    Service &operator=(Service &&other) noexcept {
        if (this != &other) {
            end();
            crew_ = std::move(other.crew_);
        }
        return *this;
    }
    ~Service() { end(); }

    /// Takes no more records, waits until the running handlers have finished, and leaves the group. Records that wait
    /// remain in the group; see drain(). If they need longer
    /// than the timeout, up to 24 h, it leaves nevertheless and returns their records, which other members then get; no
    /// attempt counts. The destructor still waits for these handlers. By default, there is no limit of time.
    ///
    /// If a cluster does not answer, it waits for it until the timeout, or without a timeout for a few seconds.
    ///
    /// You can call it several times. In a handler of the service it does not wait and returns nothing: the service
    /// then leaves the group when its handlers have finished.
    std::vector<HeldRecord> stop(std::optional<std::chrono::milliseconds> timeout = std::nullopt) {
        if (timeout) {
            detail::check_time("timeout", *timeout);
        }
        return crew_ ? crew_->stop(timeout) : std::vector<HeldRecord>();
    }

    /// Waits until the group has settled every record of the topic, and then does the same as stop(). Use it at the end
    /// of a program, because the records that still wait would be lost with the process. Stop publishing first. If the
    /// time is over before, it prints to std::cerr how many records are left. On a cluster, use stop(): the records
    /// remain, and other processes may go on publishing.
    std::vector<HeldRecord> drain(std::optional<std::chrono::milliseconds> timeout = std::nullopt) {
        if (timeout) {
            detail::check_time("timeout", *timeout);
        }
        return crew_ ? crew_->drain(timeout) : std::vector<HeldRecord>();
    }

    /// Waits like EventBroker::wait_idle until the group has settled every record of the topic. If a handler has thrown
    /// since the last call, it throws the first such exception at once, so that a test fails early. Do not call it in a
    /// handler.
    void wait_idle(std::chrono::milliseconds timeout = std::chrono::seconds(10)) {
        if (!crew_) {
            throw closed_error("the service was moved");
        }
        crew_->wait_idle(timeout);
    }

  private:
    friend EventBroker;

    explicit Service(std::shared_ptr<detail::Crew> &&crew) : crew_(std::move(crew)) { crew_->start(); }

    /// Does not change crew_, because handlers that are still running may call methods.
    void end() noexcept {
        if (const std::shared_ptr<detail::Crew> crew = crew_) {
            crew->end();
        }
    }

    std::shared_ptr<detail::Crew> crew_; // null after a move
};

} // namespace eventbroker
