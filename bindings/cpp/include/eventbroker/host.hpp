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
#include <cstdint>
#include <exception>
#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>
#include <utility>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// A worker of the C interface, for a lane or the pool. Its threads share this object.
struct Worker {
    explicit Worker(std::shared_ptr<const Subscriber> of_lane) : subscriber(std::move(of_lane)) {}
    Worker(const Worker &) = delete;
    Worker &operator=(const Worker &) = delete;
    ~Worker() { eb_pubsub_end(handle); }

    std::uint64_t handle = 0;
    std::shared_ptr<const Subscriber> subscriber; ///< the subscriber of the lane; null for the pool
};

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
        lanes_ = options.dispatcher == EB_PUBSUB_LANES;
        const auto pool = std::make_shared<Worker>(nullptr);
        for (std::int64_t threads = check(eb_pubsub_pool(broker_, &pool->handle)); threads > 0; --threads) {
            start(pool);
        }
    }

    [[nodiscard]] std::uint64_t broker() const noexcept { return broker_; }

    void subscribe(Text topic, Text name, const std::shared_ptr<Subscriber> &subscriber,
                   const eb_pubsub_subscription &options) {
        threads_.reap();
        std::shared_ptr<Subscriber> earlier; // destroyed without the lock
        const std::lock_guard registration(registration_);
        const auto [entry, is_new] = by_name_.try_emplace(key_of(topic, name));
        try {
            if (lanes_) {
                subscribe_lane(topic, name, subscriber, options);
            } else {
                handlers_.add(subscriber); // before subscribing, because a delivery may come at once
                check(eb_pubsub_subscribe(broker_, topic.data(), topic.size(), name.data(), name.size(),
                                          subscriber->cookie, &options, nullptr));
            }
        } catch (...) {
            handlers_.end(*subscriber);
            if (is_new) {
                by_name_.erase(entry);
            }
            throw;
        }
        earlier = std::exchange(entry->second, subscriber).lock();
        if (earlier) { // its subscription was disconnected
            handlers_.end(*earlier);
        }
    }

    bool unsubscribe(Text topic, Text name) {
        std::shared_ptr<Subscriber> subscriber; // destroyed without the lock
        const std::string key = key_of(topic, name);
        const std::lock_guard registration(registration_);
        const bool ended =
            check(eb_pubsub_unsubscribe(broker_, topic.data(), topic.size(), name.data(), name.size())) == 1;
        if (const auto entry = by_name_.extract(key)) {
            subscriber = entry.mapped().lock();
        }
        if (subscriber) {
            handlers_.end(*subscriber);
        }
        return ended;
    }

    /// Calls the handlers with all waiting messages, on this thread.
    std::int64_t drain(Walk &walk) { return detail::drain(walk, handlers_); }

    /// Closes the broker. Inside a handler, close() does not wait. Elsewhere it waits for the running handlers and
    /// the threads, except for those that have exceeded handler_timeout.
    void close() {
        if (threads_.is_forked()) {
            return;
        }
        eb_pubsub_close(broker_, 0);
        write_log(nullptr); // for the warning about lost messages
        std::int64_t status = EB_TIMED_OUT;
        while (status == EB_TIMED_OUT) {
            status = eb_pubsub_close(broker_, EB_PUBSUB_MAX_TIMEOUT);
        }
        // First, because the destructors of handlers may call the library, which replaces the message.
        const std::exception_ptr error = status == EB_OK ? nullptr : error_of(status);
        if (handlers_entered == 0) {
            handlers_.clear();
            threads_.finish();
        }
        if (error) {
            std::rethrow_exception(error);
        }
    }

    /// Closes the broker for the destructor of PubSub. Threads that are still running end by themselves.
    void end() noexcept {
        if (threads_.is_forked()) {
            threads_.forget();
            return;
        }
        try {
            close();
        } catch (const std::exception &) { // a destructor cannot report it
        }
        threads_.abandon();
    }

  private:
    /// The caller has validated the names, so neither has a slash.
    static std::string key_of(Text topic, Text name) { return topic.string() + '/' + name.string(); }

    /// The memory of a thread. It is allocated before the thread starts, so that the caller gets std::bad_alloc.
    struct Workspace {
        DeliveryFrame frame;
        Settled settled; // the result of the last call
    };

    /// Starts the thread first, so that every subscription has one. If subscribing fails, the thread ends.
    void subscribe_lane(Text topic, Text name, const std::shared_ptr<const Subscriber> &subscriber,
                        const eb_pubsub_subscription &options) {
        const auto lane = std::make_shared<Worker>(subscriber);
        start(lane);
        check(eb_pubsub_subscribe(broker_, topic.data(), topic.size(), name.data(), name.size(), 0, &options,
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
        threads_.reap();
        try {
            start(worker);
        } catch (const std::exception &) {
            ++missing_;
        }
    }

    void work(Threads::Thread &thread, std::shared_ptr<Worker> worker, std::unique_ptr<Workspace> workspace) {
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
            const std::int64_t taken =
                eb_pubsub_wait(worker->handle, EB_PUBSUB_MAX_TIMEOUT, frame.data(), DeliveryFrame::size());
            if (taken != 1) {
                return taken == 0;
            }
        }
        // Before find(), because close() removes all handlers and then joins the threads that call no handler.
        thread.calling = true;
        if (frame->start_worker == 1) {
            start_another(worker);
        }
        settle_with(frame, workspace.settled, [&] {
            const Calling calling(thread);
            return call_subscriber(worker->subscriber ? worker->subscriber : handlers_.find(frame->cookie), frame);
        });
        return workspace.settled.status != 0 || replaces_missing();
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

    std::mutex registration_; // guards by_name_; held while a subscription begins or ends
    std::unordered_map<std::string, std::weak_ptr<Subscriber>> by_name_; // a lane or handlers_ owns the subscriber
};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
