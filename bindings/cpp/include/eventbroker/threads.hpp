/// threads.hpp - the threads of one broker.
#pragma once

#include <eventbroker/system.hpp>

#include <atomic>
#include <iterator>
#include <list>
#include <mutex>
#include <new>
#include <thread>
#include <utility>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// The threads that a broker has started and not joined.
class Threads {
  public:
    class Thread {
      public:
        /// Whether the thread is calling a handler, which may never return.
        std::atomic<bool> calling{false};

      private:
        friend Threads;

        std::thread thread_;
        bool ended_ = false; // guarded by mutex_
    };

    Threads() = default;
    Threads(const Threads &) = delete;
    Threads &operator=(const Threads &) = delete;

    /// Starts a thread that calls body(thread), or returns false if the broker is closing. Throws std::system_error if
    /// the system has no thread left. body must keep this object alive and should own nothing else, because other
    /// threads may already be joining this thread when body is destroyed.
    template <typename Body>
    bool start(Body body) {
        std::list<Thread> fresh(1);
        Thread &thread = fresh.front();
        const std::lock_guard guard(mutex_);
        if (ending_) {
            return false;
        }
        thread.thread_ = std::thread([this, &thread, body = std::move(body)]() mutable {
            const Ending ending(*this, thread);
            body(thread);
        });
        threads_.splice(threads_.end(), fresh);
        return true;
    }

    /// Joins the threads that have ended, without waiting.
    void reap() noexcept {
        join([](const Thread &thread) { return thread.ended_; });
    }

    /// Makes start() do nothing from now on, and joins all threads except the caller's thread and those that are
    /// calling a handler.
    void finish() noexcept {
        {
            const std::lock_guard guard(mutex_);
            ending_ = true;
        }
        join([](const Thread &thread) {
            return !thread.calling && thread.thread_.get_id() != std::this_thread::get_id();
        });
    }

    /// Makes start() do nothing from now on, and lets the existing threads end by themselves.
    void abandon() noexcept {
        const std::lock_guard guard(mutex_);
        ending_ = true;
        for (Thread &thread : threads_) {
            thread.thread_.detach();
        }
    }

    /// Returns whether this process is a forked child of the one that created this object.
    [[nodiscard]] bool is_forked() const noexcept { return process_.is_forked(); }

    /// Drops all threads without joining or detaching them, because they do not exist in a forked child.
    void forget() noexcept { ::new (std::nothrow) std::list<Thread>(std::move(threads_)); }

  private:
    /// Marks the thread as ended when its body returns.
    class Ending {
      public:
        Ending(Threads &threads, Thread &thread) : threads_(threads), thread_(thread) {}
        Ending(const Ending &) = delete;
        Ending &operator=(const Ending &) = delete;
        ~Ending() {
            const std::lock_guard guard(threads_.mutex_);
            thread_.ended_ = true;
        }

      private:
        Threads &threads_;
        Thread &thread_;
    };

    template <typename Which>
    void join(Which which) {
        std::list<Thread> chosen;
        {
            const std::lock_guard guard(mutex_);
            for (auto thread = threads_.begin(); thread != threads_.end();) {
                const auto next = std::next(thread);
                if (thread->thread_.joinable() && which(*thread)) { // not after abandon()
                    chosen.splice(chosen.end(), threads_, thread);
                }
                thread = next;
            }
        }
        for (Thread &thread : chosen) {
            thread.thread_.join();
        }
    }

    const Process process_{};
    std::mutex mutex_; // guards threads_ and ending_
    std::list<Thread> threads_;
    bool ending_ = false;
};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
