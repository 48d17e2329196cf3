/// workers.hpp - the threads of a Service, which call its handler and its callbacks.
#pragma once

#include <eventbroker.h>
#include <eventbroker/consumer_record.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/frame.hpp>
#include <eventbroker/held_record.hpp>
#include <eventbroker/log.hpp>
#include <eventbroker/member.hpp>
#include <eventbroker/serve_options.hpp>
#include <eventbroker/threads.hpp>

#include <cstdint>
#include <exception>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <utility>
#include <vector>

namespace eventbroker::detail {

/// The service to which this thread belongs, and the delivery that it handles, in all shared libraries of the program.
[[gnu::visibility("default")]] inline thread_local std::uint64_t current_service = 0;
[[gnu::visibility("default")]] inline thread_local std::int64_t current_delivery = 0;

/// Returns the message of an exception. It is valid as long as the exception exists.
inline const char *describe(const std::exception_ptr &error) noexcept {
    try {
        std::rethrow_exception(error);
    } catch (const std::exception &known) {
        return known.what();
    } catch (...) {
        return "unknown exception";
    }
}

/// The threads share this object, because it may outlive its Service: a handler may destroy the Service.
class Workers : public std::enable_shared_from_this<Workers> {
  public:
    Workers(std::uint64_t broker, Text topic, Text group, RecordHandler &&handler, ServeOptions &&options)
        : handler_(std::move(handler)), options_(std::move(options)),
          member_(broker, topic, group, options_, options_.workers,
                  (has_callbacks() ? EB_EVENT_CALLBACKS : 0) | (options_.on_error ? EB_EVENT_ON_ERROR : 0)) {
        if (!handler_) {
            refuse("handler", "is empty");
        }
    }

    [[nodiscard]] std::uint64_t handle() const noexcept { return member_.handle; }

    /// Starts the threads, and then joins the group. So a failure changes nothing.
    void start() {
        std::unique_lock guard(mutex_); // the threads wait for it
        try {
            for (std::int64_t i = 0; i < options_.workers; ++i) {
                workers_.emplace_back().buffer.emplace(member_);
            }
            if (has_callbacks()) {
                workers_.emplace_back();
            }
            for (Worker &worker : workers_) {
                start(worker);
            }
            check(eb_event_service_join(handle()));
            joined_ = true;
        } catch (...) {
            guard.unlock();
            threads_.finish();
            throw;
        }
    }

    /// Waits like eb_event_service_wait. Returns the records of late handlers, or throws the failure of the service.
    std::vector<HeldRecord> wait(eb_event_until until, std::int64_t timeout) {
        struct Waiter {
            ~Waiter() { eb_event_waiter_close(handle); }
            std::uint64_t handle = 0;
        } waiter;
        check(eb_event_service_waiter(handle(), until, timeout, current_service, current_delivery, &waiter.handle));
        std::int64_t result = EB_EVENT_AGAIN;
        while (result == EB_EVENT_AGAIN) {
            result = check(eb_event_waiter_wait(waiter.handle, -1, Log().entry()));
        }
        if ((result & (EB_EVENT_FAILED | EB_EVENT_CRASHED)) != 0) {
            const std::lock_guard guard(mutex_);
            std::rethrow_exception((result & EB_EVENT_FAILED) != 0 ? failure_ : crash_);
        }
        if ((result & EB_EVENT_GAVE_UP) == 0) {
            return {};
        }
        return with_buffer<eb_event_consumer_record>(
            [&](void *frame, std::int64_t size) { return eb_event_waiter_late(waiter.handle, frame, size); },
            [&](const eb_event_consumer_record *frame, std::int64_t count) {
                return RecordBuffer::read_all(member_, frame, count);
            });
    }

    void close() const noexcept {
        eb_event_service_wait(handle(), EB_EVENT_UNTIL_STOPPED, -1, current_service, current_delivery, Log().entry());
    }

    /// Closes the service and joins its threads, for the destructor of Service. Threads that wait for the caller end by
    /// themselves.
    void end() noexcept {
        if (threads_.is_forked()) {
            threads_.forget();
            return;
        }
        close();
        if (current_service == handle()) { // leaves now, because a handler that has called exit() never finishes
            eb_event_service_wait(handle(), EB_EVENT_UNTIL_STOPPED, 0, 0, 0, Log().entry());
            threads_.finish();
        } else if (eb_event_service_wait(handle(), EB_EVENT_UNTIL_ENDED, 0, 0, 0, Log().entry()) != EB_TIMED_OUT) {
            threads_.finish();
        }
        threads_.abandon();
    }

  private:
    /// A worker has one thread at a time. If code of the user ends the thread, another thread continues.
    struct Worker {
        std::optional<RecordBuffer> buffer; // the worker for on_assigned and on_revoked has none
        std::exception_ptr error;           // until it is reported
        eb_event_source source = EB_EVENT_IN_HANDLER;

        [[nodiscard]] std::int64_t delivery() const noexcept { return buffer ? buffer->delivery() : -1; }
    };

    [[nodiscard]] bool has_callbacks() const noexcept { return options_.on_assigned || options_.on_revoked; }

    void start(Worker &worker) {
        if (!threads_.start([self = shared_from_this(), &worker](Threads::Thread &) { self->work(worker); })) {
            std::rethrow_exception(thread_ended_); // after end()
        }
    }

    void work(Worker &worker) {
        if (const std::lock_guard guard(mutex_); !joined_) {
            return;
        }
        current_service = handle();
        current_delivery = worker.delivery();
        try {
            do {
                report(worker); // also if the previous thread has ended
            } while (worker.buffer ? handle_record(worker) : handle_rebalance(worker));
        } catch (const std::exception &) { // of the library
            crash(worker);
        } catch (...) { // the thread ends
            replace_thread(worker);
            throw;
        }
    }

    /// Waits for a record and calls the handler. Returns false if the service has stopped.
    bool handle_record(Worker &worker) {
        if (!worker.buffer->next(-1)) {
            return false;
        }
        current_delivery = worker.delivery();
        call(worker, EB_EVENT_IN_HANDLER, [&] { handler_(worker.buffer->record()); });
        return true;
    }

    /// Waits for a rebalance and calls on_assigned or on_revoked. Returns false if the service has left.
    bool handle_rebalance(Worker &worker) {
        std::uint64_t partitions = 0;
        const std::int64_t step = check(eb_event_service_next_callback(handle(), -1, &partitions));
        const auto &callback = step == EB_EVENT_ASSIGNED ? options_.on_assigned : options_.on_revoked;
        if (callback && (step == EB_EVENT_ASSIGNED || step == EB_EVENT_REVOKED)) {
            call(worker, EB_EVENT_IN_CALLBACK, [&] { callback(partitions_of(partitions)); });
        }
        return step != EB_EVENT_END;
    }

    /// Calls code of the user, and keeps its error for report(). If that code ends the thread, for example with
    /// pthread_exit, glibc does this with an exception, which must go on; see settle_with().
    template <typename Function>
    void call(Worker &worker, eb_event_source source, Function function) {
        try {
            function();
        } catch (...) {
            worker.source = source;
            worker.error = std::current_exception();
            if (!worker.error) {
                worker.error = thread_ended_;
                throw;
            }
        }
    }

    /// Reports the error of the last call to the library and to on_error, which may fail, too.
    void report(Worker &worker) {
        while (const std::exception_ptr error = std::exchange(worker.error, nullptr)) {
            if (fail(worker, worker.source, error) && worker.source == EB_EVENT_IN_HANDLER && options_.on_error) {
                call(worker, EB_EVENT_IN_ON_ERROR, [&] { options_.on_error(worker.buffer->record(), error); });
            }
        }
    }

    /// Returns whether the library counts the error as a failure.
    bool fail(const Worker &worker, eb_event_source source, std::exception_ptr error) noexcept {
        const Text text = describe(error);
        const std::int64_t result =
            eb_event_service_fail(handle(), source, worker.delivery(), text.data(), text.size(), Log().entry());
        if (result == EB_EVENT_COUNTED_FIRST) {
            const std::lock_guard guard(mutex_);
            std::swap(failure_, error); // the destructor of the old exception runs without the lock
        }
        return result > EB_EVENT_IGNORED;
    }

    void replace_thread(Worker &worker) noexcept {
        threads_.reap();
        try {
            start(worker);
        } catch (const std::exception &) { // the system has no thread or no memory left
            if (worker.error) {
                fail(worker, worker.source, worker.error);
                eb_event_service_finish(handle(), current_delivery, EB_EVENT_FAIL,
                                        Log().entry()); // on_error cannot run
            }
            crash(worker);
        }
    }

    /// Ends the service with the current exception, because the worker cannot go on.
    void crash(const Worker &worker) noexcept {
        if (const std::lock_guard guard(mutex_); !crash_) {
            crash_ = std::current_exception();
        }
        fail(worker, EB_EVENT_IN_WORKER, std::current_exception());
    }

    const RecordHandler handler_;
    const ServeOptions options_;
    const Member member_;
    const std::exception_ptr thread_ended_ = // created in time, because there may be no memory later
        std::make_exception_ptr(std::runtime_error("the handler ended its thread"));
    Threads threads_;
    std::list<Worker> workers_;

    std::mutex mutex_; // guards everything below
    bool joined_ = false;
    std::exception_ptr failure_; // for EB_EVENT_FAILED
    std::exception_ptr crash_;   // for EB_EVENT_CRASHED
};

} // namespace eventbroker::detail
