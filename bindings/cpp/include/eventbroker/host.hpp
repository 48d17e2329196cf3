/// host.hpp - the state of a PubSub: a broker of the C interface, the handlers, and the threads that call them.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/delivery.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/handler.hpp>
#include <eventbroker/log.hpp>
#include <eventbroker/threads.hpp>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <exception>
#include <memory>
#include <mutex>
#include <new>
#include <thread>
#include <utility>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// A worker of the C interface, for a lane or the pool. Its threads share this object.
struct Worker {
    Worker() = default;
    Worker(const Worker &) = delete;
    Worker &operator=(const Worker &) = delete;
    ~Worker() { eb_pubsub_end(handle); }

    std::uint64_t handle = 0;
    std::weak_ptr<const Subscriber> subscriber; ///< saves a lane the lock of Handlers; empty for the pool
};

/// The Host that has started this thread, or null.
EVENTBROKER_VISIBLE inline thread_local const void *host_of_thread = nullptr;

/// A broker with its handlers and threads. The threads share this object, because it may outlive its PubSub: a
/// handler may destroy the PubSub, or may run longer than handler_timeout.
class Host : public std::enable_shared_from_this<Host> {
  public:
    Host() = default;
    Host(const Host &) = delete;
    Host &operator=(const Host &) = delete;

    /// Creates the broker and starts the threads of a pool. Call open() once, and end() later, even if open() throws.
    void open(const eb_pubsub_options &options) {
        check(eb_pubsub_new(&options, &broker_));
        eb_pubsub_ended(broker_); // makes the library collect cookies
        lanes_ = options.dispatcher == EB_PUBSUB_LANES;
        const auto pool = std::make_shared<Worker>();
        for (std::int64_t threads = check(eb_pubsub_pool(broker_, &pool->handle)); threads > 0; --threads) {
            start(pool);
        }
    }

    [[nodiscard]] std::uint64_t broker() const noexcept { return broker_; }

    void subscribe(Text topic, Text name, const std::shared_ptr<Subscriber> &subscriber,
                   const eb_pubsub_subscription &options) {
        const std::uint64_t cookie = handlers_.add(subscriber); // first, because a delivery may come at once
        try {
            if (lanes_) {
                subscribe_lane(topic, name, subscriber, cookie, options);
            } else {
                check(eb_pubsub_subscribe(broker_, topic.data(), topic.size(), name.data(), name.size(), cookie,
                                          &options, nullptr));
            }
        } catch (...) {
            handlers_.end(cookie);
            throw;
        }
        release_ended();
    }

    /// Ends and releases the subscribers whose subscriptions have ended (PS-23). When it returns, all of them are
    /// marked as ended, also those whose cookies another thread has taken.
    void release_ended() noexcept {
        for (;;) {
            std::shared_ptr<Subscriber> ended; // destroyed without the lock
            const std::lock_guard registration(registration_);
            const std::int64_t cookie = eb_pubsub_ended(broker_);
            if (cookie <= 0) {
                return;
            }
            ended = handlers_.end(static_cast<std::uint64_t>(cookie));
        }
    }

    /// Calls the handlers with the messages of the walk, on this thread.
    std::int64_t drain(Walk &walk) {
        return detail::drain(walk, handlers_, [this] { release_ended(); });
    }

    /// Lets the handlers get the messages that wait, and closes the broker (PS-22). Outside of handlers, it then
    /// waits for the running handlers and the threads, except for those that have exceeded handler_timeout.
    ///
    /// It sets the owner's handle to 0 between these steps, unless an earlier call has done so. That call may have come
    /// from a handler that has destroyed the owner. Only the first call throws the error of the broker's file.
    void close(std::atomic<std::uint64_t> &handle) {
        try {
            finish();
        } catch (...) { // for example, a handler has ended the thread
            close_now(handle);
            throw;
        }
        if (const std::exception_ptr error = close_now(handle)) {
            std::rethrow_exception(error);
        }
    }

    /// Closes the broker for the destructor of PubSub. Threads that are still running end by themselves.
    void end(std::atomic<std::uint64_t> &handle) noexcept {
        try {
            if (std::uncaught_exceptions() > exceptions_) {
                close_now(handle);
            } else {
                close(handle);
            }
        } catch (const std::exception &) { // a destructor cannot report it
        }
        threads_.is_forked() ? threads_.forget() : threads_.abandon();
    }

  private:
    void finish() {
        if (threads_.is_forked() || host_of_thread == this) { // the library knows a thread only by its delivery
            return;
        }
        for (;;) {
            std::uint64_t given = 0;
            const std::int64_t status = eb_pubsub_finish(broker_, EB_PUBSUB_MAX_TIMEOUT, &given);
            if (status == 1) {
                Walk walk(given);
                drain(walk);
            } else if (status != EB_TIMED_OUT) {
                return;
            }
        }
    }

    /// Does the same as close() without the messages that wait, and returns the error, or null.
    std::exception_ptr close_now(std::atomic<std::uint64_t> &handle) {
        const bool is_first = !is_closed_.exchange(true);
        if (is_first) {
            handle = 0;
        }
        if (threads_.is_forked()) {
            return nullptr;
        }
        eb_pubsub_close(broker_, 0);
        // Destroyed last, because the destructors of handlers may call the library, which replaces the error's message.
        const Handlers::Subscribers ended = handlers_.end_all();
        write_log(nullptr); // for the warning about lost messages
        std::int64_t status = EB_TIMED_OUT;
        while (status == EB_TIMED_OUT) {
            status = eb_pubsub_close(broker_, EB_PUBSUB_MAX_TIMEOUT);
        }
        const std::exception_ptr error = is_first && status != EB_OK ? error_of(status) : nullptr;
        if (handlers_entered == 0) {
            threads_.finish();
        }
        return error;
    }

    /// The memory of a thread. It is allocated before the thread starts, so that the caller gets std::bad_alloc.
    struct Workspace {
        DeliveryFrame frame;
        Settled settled; // the result of the last call
    };

    /// Starts the thread first, so that every subscription has one. If subscribing fails, the thread ends.
    void subscribe_lane(Text topic, Text name, const std::shared_ptr<const Subscriber> &subscriber,
                        std::uint64_t cookie, const eb_pubsub_subscription &options) {
        const auto lane = std::make_shared<Worker>();
        lane->subscriber = subscriber;
        const std::lock_guard registration(registration_);
        start(lane);
        check(eb_pubsub_subscribe(broker_, topic.data(), topic.size(), name.data(), name.size(), cookie, &options,
                                  &lane->handle));
    }

    void start(std::shared_ptr<Worker> worker) {
        threads_.start([host = shared_from_this(), worker = std::move(worker),
                        workspace = std::make_unique<Workspace>()](Threads::Thread &thread) mutable {
            host->work(thread, std::move(worker), std::move(workspace));
        });
    }

    /// Starts another thread. If the system has none left, replaces_missing() will keep an existing thread instead.
    void start_another(const std::shared_ptr<Worker> &worker) noexcept {
        try {
            start(worker);
        } catch (const std::exception &) {
            ++missing_;
        }
    }

    void work(Threads::Thread &thread, std::shared_ptr<Worker> worker, std::unique_ptr<Workspace> workspace) {
        host_of_thread = this;
        {
            const std::lock_guard subscribed(registration_); // waits until the lane has its handle
        }
        try {
            while (serve(thread, *workspace, worker)) {
            }
        } catch (...) { // the handler has ended the thread, so another one replaces it
            if (workspace->settled.status != 0) {
                start_another(worker);
            }
            throw;
        }
    }

    /// Waits for a delivery and calls its handler. Returns false if the thread should end.
    bool serve(Threads::Thread &thread, Workspace &workspace, const std::shared_ptr<Worker> &worker) {
        DeliveryFrame &frame = workspace.frame;
        if (!workspace.settled.has_next()) {
            const std::int64_t taken = take(*worker, frame);
            if (taken != 1) {
                const Inside inside; // a handler may own the PubSub, whose destructor must not wait for this thread
                release_ended();
                return taken == 0 || taken == EB_PUBSUB_ENDED;
            }
        }
        // Before the subscriber is checked, because close() ends all subscribers and then joins the threads that
        // call no handler.
        thread.calling = true;
        if (frame->start_worker == 1) {
            start_another(worker);
        }
        settle_with(frame, workspace.settled, [&] {
            const Calling calling(thread);
            Message message{}; // a new one, so that an idle thread keeps no payload
            return call_subscriber(lanes_ ? worker->subscriber.lock() : handlers_.find(frame->cookie), frame, message);
        });
        return workspace.settled.status != 0 || replaces_missing();
    }

    /// Returns the result of eb_pubsub_wait. It never sleeps with an enlarged frame.
    static std::int64_t take(const Worker &worker, DeliveryFrame &frame) {
        frame.shrink();
        const std::int64_t taken = eb_pubsub_wait(worker.handle, EB_PUBSUB_MAX_TIMEOUT, frame.data(), frame.size());
        if (taken != EB_BUFFER_TOO_SMALL) {
            return taken;
        }
        try {
            frame.enlarge();
        } catch (const std::bad_alloc &) { // the message waits until there is memory
            std::this_thread::sleep_for(std::chrono::milliseconds(100));
            return 0;
        }
        return eb_pubsub_wait(worker.handle, 0, frame.data(), frame.size());
    }

    /// Resets Thread::calling when the handler has returned.
    class Calling {
      public:
        explicit Calling(Threads::Thread &thread) : thread_(thread) {}
        Calling(const Calling &) = delete;
        Calling &operator=(const Calling &) = delete;
        ~Calling() { thread_.calling = false; }

      private:
        Threads::Thread &thread_;
    };

    /// Returns whether this thread, which the library no longer needs, must replace one that could not be started.
    bool replaces_missing() noexcept {
        for (int missing = missing_; missing > 0;) {
            if (missing_.compare_exchange_weak(missing, missing - 1)) {
                return true;
            }
        }
        return false;
    }

    std::uint64_t broker_ = 0;
    bool lanes_ = false;
    Handlers handlers_;
    Threads threads_;
    std::atomic<int> missing_{0};
    std::atomic<bool> is_closed_{false};
    const int exceptions_ = std::uncaught_exceptions(); // a destructor may create a broker while the stack unwinds

    // Held while a lane gets its handle, and from taking an ended cookie until its subscriber is marked.
    std::mutex registration_;
};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
