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

/// The threads that a broker has started and not joined. A thread that ends joins the thread that has ended before it,
/// so at most one ended thread keeps its stack.
class Threads {
  public:
    class Thread {
      public:
        /// Whether the thread is calling a handler, which may never return.
        std::atomic<bool> calling{false};

      private:
        friend Threads;

        std::thread thread_;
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
        const auto thread = fresh.begin();
        const std::lock_guard guard(mutex_);
        if (ending_) {
            return false;
        }
        thread->thread_ = std::thread([this, thread, body = std::move(body)]() mutable {
            const Ending ending(*this, thread);
            body(*thread);
        });
        threads_.splice(threads_.end(), fresh);
        return true;
    }

    /// Makes start() do nothing from now on, and joins all threads except the caller's thread and those that are
    /// calling a handler.
    void finish() noexcept {
        std::list<Thread> chosen;
        {
            const std::lock_guard guard(mutex_);
            begin_ending();
            for (auto thread = threads_.begin(); thread != threads_.end();) {
                const auto next = std::next(thread);
                const bool is_own = thread->thread_.get_id() == std::this_thread::get_id();
                if (thread->thread_.joinable() && !thread->calling && !is_own) { // not joinable after abandon()
                    chosen.splice(chosen.end(), threads_, thread);
                }
                thread = next;
            }
        }
        join(chosen);
    }

    /// Makes start() do nothing from now on, and lets the existing threads end by themselves.
    void abandon() noexcept {
        const std::lock_guard guard(mutex_);
        begin_ending();
        for (Thread &thread : threads_) {
            if (thread.thread_.joinable()) {
                thread.thread_.detach();
            }
        }
    }

    /// Returns whether this process is a forked child of the one that created this object.
    [[nodiscard]] bool is_forked() const noexcept { return process_.is_forked(); }

    /// Drops all threads without joining or detaching them, because they do not exist in a forked child.
    void forget() noexcept {
        begin_ending();
        ::new (std::nothrow) std::list<Thread>(std::move(threads_));
    }

  private:
    using Entry = std::list<Thread>::iterator;

    /// Retires the thread when its body returns.
    class Ending {
      public:
        Ending(Threads &threads, Entry thread) : threads_(threads), thread_(thread) {}
        Ending(const Ending &) = delete;
        Ending &operator=(const Ending &) = delete;
        ~Ending() { threads_.retire(thread_); }

      private:
        Threads &threads_;
        Entry thread_;
    };

    /// Makes the caller's thread the last ended thread, and joins its predecessor.
    void retire(Entry thread) noexcept {
        std::list<Thread> earlier;
        {
            const std::lock_guard guard(mutex_);
            if (ending_) { // finish() may have taken the entry
                return;
            }
            earlier.swap(last_ended_);
            last_ended_.splice(last_ended_.end(), threads_, thread);
        }
        join(earlier);
    }

    /// Leaves all threads to finish() and abandon(). The caller holds mutex_, or is the only thread.
    void begin_ending() noexcept {
        ending_ = true;
        threads_.splice(threads_.end(), last_ended_);
    }

    static void join(std::list<Thread> &threads) noexcept {
        for (Thread &thread : threads) {
            thread.thread_.join();
        }
    }

    const Process process_{};
    std::mutex mutex_; // guards the rest
    std::list<Thread> threads_;
    std::list<Thread> last_ended_; // at most one thread, whose body has returned
    bool ending_ = false;
};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
