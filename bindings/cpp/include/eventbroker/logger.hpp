/// logger.hpp - Logger: passes the log of the library to your function.
///
///     const eventbroker::Logger logger([](eventbroker::Logger::Level, std::string_view line) { spdlog::warn(line); });
#pragma once

#include <eventbroker.h>
#include <eventbroker/error.hpp>
#include <eventbroker/log.hpp>
#include <eventbroker/system.hpp>
#include <eventbroker/threads.hpp>

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <iostream>
#include <memory>
#include <mutex>
#include <optional>
#include <string_view>
#include <utility>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

namespace detail {

/// Whether the thread of a Logger runs, in all shared libraries of the program.
EVENTBROKER_VISIBLE inline std::atomic<bool> has_logger{false};

/// Prints an entry that the Logger has taken, but cannot log. It writes the line in one piece, because other threads
/// may print, too, and allocates no memory.
inline void print_entry(const eb_log &entry) noexcept {
    constexpr std::string_view prefix = "eventbroker: ";
    char line[prefix.size() + EB_LOG_SIZE];
    char *end = std::copy_n(entry.text, entry.len, std::copy(prefix.begin(), prefix.end(), line));
    *end++ = '\n';
    const SigpipeGuard guard;
    try {
        std::cerr.write(line, end - line);
    } catch (...) { // there is no other place to report the error
    }
}

} // namespace detail

/// While a Logger exists, its function gets the log entries of all brokers, which otherwise go to standard error.
/// Create it in main, before the brokers, because opening and closing log, too. A process has at most one Logger.
///
/// The function gets one line at a time, without a line end, on the Logger's own thread. A call that logs waits at most
/// 10 ms for it. So if the process ends without the destructor, a slow function misses the last lines.
///
/// A line goes to standard error if the function throws, or is 4,096 lines behind. So does the warning about a broker
/// that is still open when the process ends.
///
/// The function also runs during exit(), so it should own what it uses, for example in a std::shared_ptr.
///
/// The log belongs to the process, so the function also gets the lines of plugins. If another language, or a plugin
/// with its own Logger, takes the log too, each line reaches only one of them.
class Logger {
  public:
    enum class Level { info, warning, error };

    /// Throws std::invalid_argument if the function is empty or another Logger exists, and std::system_error if the
    /// system has no thread left.
    [[nodiscard]] explicit Logger(std::function<void(Level, std::string_view)> function) {
        detail::require_abi(eb_abi_version());
        detail::check(eb_write_log(nullptr, 0)); // throws forked_error
        if (!function) {
            detail::refuse("logger", "is empty");
        }
        writer_->function = std::move(function);
        std::future<void> begun = writer_->begun.get_future();
        if (detail::has_logger.exchange(true)) {
            detail::refuse("logger", "another Logger exists");
        }
        try {
            writer_->threads.start([writer = writer_](detail::Threads::Thread &) {
                writer->write_all();
                detail::has_logger = false;
            });
        } catch (...) {
            detail::has_logger = false;
            throw;
        }
        begun.wait();
    }

    Logger(const Logger &) = delete;
    Logger &operator=(const Logger &) = delete;

    /// Waits until the function has got all lines. If it needs more than 5 seconds for a line, for example because the
    /// caller holds its lock, that call goes on in the background, and the lines that are left go to standard error.
    /// Until that call returns, no other Logger can be created.
    ~Logger() {
        if (writer_->threads.is_forked()) {
            writer_->threads.forget();
            return;
        }
        const bool is_alive = writer_->await_lines();
        eb_next_log(0, nullptr);
        if (is_alive && writer_->await_lines()) { // the thread may have taken another line meanwhile
            writer_->threads.finish();
        }
        writer_->threads.abandon(); // the function hangs, or has called exit()
    }

  private:
    static Level level_of(const eb_log &entry) noexcept {
        switch (entry.level) {
        case EB_LOG_INFO: return Level::info;
        case EB_LOG_ERROR: return Level::error;
        default: return Level::warning;
        }
    }

    /// The function and the one thread that calls it. That thread shares them, because it may outlive the Logger.
    struct Writer {
        std::function<void(Level, std::string_view)> function;
        detail::Threads threads;
        std::promise<void> begun; // the library keeps the entries

        std::mutex mutex; // guards the next two members
        std::optional<eb_log> current;
        std::uint64_t written = 0;

        /// Calls the function with each entry, until the log is ended.
        void write_all() noexcept {
            eb_log entry;
            std::int64_t status = eb_next_log(0, &entry);
            begun.set_value();
            for (; status >= 0; status = eb_next_log(-1, &entry)) {
                if (status == 1) {
                    write(entry);
                }
            }
        }

        void write(const eb_log &entry) noexcept {
            std::unique_lock guard(mutex);
            current = entry;
            guard.unlock();
            try {
                function(level_of(entry), {entry.text, static_cast<std::size_t>(entry.len)});
            } catch (...) {
                detail::print_entry(entry);
            }
            guard.lock();
            current.reset();
            ++written;
        }

        /// Waits until the function has got the lines so far. If it hangs, prints its line and returns false.
        bool await_lines() noexcept {
            std::unique_lock guard(mutex);
            const std::uint64_t enough = written + 4096; // the size of the log; other threads may never stop logging
            while (written <= enough) {
                const std::uint64_t before = written;
                guard.unlock();
                if (eb_write_log(nullptr, 5000) != 0) {
                    return true;
                }
                guard.lock();
                if (written == before) {
                    if (current) {
                        detail::print_entry(*current);
                    }
                    return false;
                }
            }
            return true;
        }
    };

    const std::shared_ptr<Writer> writer_ = std::make_shared<Writer>();
};

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
