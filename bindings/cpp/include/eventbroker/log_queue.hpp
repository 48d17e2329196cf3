/// log_queue.hpp - the log entries that wait for the thread of the Logger.
#pragma once

#include <eventbroker.h>
#include <eventbroker/system.hpp>

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <list>
#include <mutex>
#include <new>
#include <thread>

namespace eventbroker::EVENTBROKER_DETAIL {

/// The entries for the Logger. A call of the library never runs the Logger's function itself, because its thread may
/// hold a lock that the function needs.
class EVENTBROKER_VISIBLE LogQueue {
  public:
    /// Begins to accept entries. Returns false if another Logger has the queue.
    bool open() {
        const std::lock_guard guard(mutex_);
        if (state_ != State::unused) {
            return false;
        }
        state_ = State::open;
        return true;
    }

    /// Accepts no more entries.
    void close() noexcept { enter(State::closed); }

    /// Leaves the closed queue to the next Logger.
    void release() noexcept { enter(State::unused); }

    /// Adds the entry, or returns false if the queue is not open or has no room.
    bool add(const eb_log &entry) noexcept {
        std::unique_lock guard(mutex_);
        if (state_ != State::open || entries_.size() == capacity) {
            return false;
        }
        try {
            entries_.push_back(entry);
        } catch (const std::bad_alloc &) {
            return false;
        }
        const std::uint64_t number = ++added_;
        changed_.notify_all();
        // Waits briefly, because the last line before a crash matters most, but not while the Logger is behind.
        const auto is_written = [&] { return written_ >= number; };
        if (written_ < last_late_ || !changed_.wait_for(guard, std::chrono::milliseconds(10), is_written)) {
            last_late_ = added_;
        }
        return true;
    }

    /// Waits until the writer has written all entries. If one entry takes longer than the limit, it dismisses the
    /// writer, puts that entry back, and returns false. It also returns false on the writer's own thread.
    bool await_writer(std::chrono::seconds limit) noexcept {
        std::unique_lock guard(mutex_);
        while (!entries_.empty() || !writing_.empty()) {
            if (writer_ == std::this_thread::get_id()) {
                writing_.clear();
                return false;
            }
            const std::uint64_t before = written_;
            if (!changed_.wait_for(guard, limit, [&] { return written_ != before; })) {
                writer_ = {};
                entries_.splice(entries_.begin(), writing_);
                return false;
            }
        }
        return true;
    }

    /// Calls write(entry) with each entry, until the queue is closed and empty, or this writer is dismissed.
    template <typename Write>
    void write_all(Write write) {
        std::unique_lock guard(mutex_);
        writer_ = std::this_thread::get_id();
        for (;;) {
            changed_.wait(guard, [&] { return !entries_.empty() || state_ != State::open; });
            if (entries_.empty()) {
                writer_ = {};
                return;
            }
            const eb_log entry = entries_.front();
            writing_.splice(writing_.end(), entries_, entries_.begin());
            guard.unlock();
            write(entry);
            guard.lock();
            if (writer_ != std::this_thread::get_id()) {
                return;
            }
            writing_.clear();
            ++written_;
            changed_.notify_all();
        }
    }

  private:
    enum class State { unused, open, closed };

    static constexpr std::size_t capacity = 1024;

    void enter(State state) noexcept {
        const std::lock_guard guard(mutex_);
        state_ = state;
        changed_.notify_all();
    }

    std::mutex mutex_; // guards everything below
    std::condition_variable changed_;
    State state_ = State::unused;
    std::list<eb_log> entries_;
    std::uint64_t added_ = 0;
    std::uint64_t written_ = 0;
    std::uint64_t last_late_ = 0; // the number of the last entry that was not written in time
    std::list<eb_log> writing_;   // the entry that the writer has taken, if any
    std::thread::id writer_;      // the thread in write_all
};

/// Returns the queue of the process. It is never destroyed, because static brokers and overdue handlers log late.
EVENTBROKER_VISIBLE inline LogQueue &log_queue() noexcept {
    alignas(LogQueue) static unsigned char memory[sizeof(LogQueue)];
    static LogQueue *const queue = ::new (memory) LogQueue;
    return *queue;
}

} // namespace eventbroker::EVENTBROKER_DETAIL
