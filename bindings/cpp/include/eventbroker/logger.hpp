/// logger.hpp - Logger: passes the log of the library to your function.
///
///     const eventbroker::Logger logger([](eventbroker::Logger::Level, std::string_view line) { spdlog::warn(line); });
#pragma once

#include <eventbroker.h>
#include <eventbroker/error.hpp>
#include <eventbroker/log.hpp>
#include <eventbroker/log_queue.hpp>
#include <eventbroker/threads.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <string_view>
#include <utility>

namespace eventbroker {

/// While a Logger exists, its function gets the log entries of all brokers, which otherwise go to standard error.
/// Create it in main, before the brokers, because opening and closing log, too. A process has at most one Logger.
///
/// The function gets one line at a time, without a line end, on the Logger's own thread. A call that logs waits at most
/// 10 ms for it. So if the process ends without the destructor, a slow function misses the last lines.
///
/// A line goes to standard error if the function throws or is too far behind: by 1,024 lines, or by 4,096 from the
/// library's own threads. So does the warning about a broker that is still open when the process ends.
///
/// The function also runs during exit(), so it should own what it uses, for example in a std::shared_ptr.
///
/// Calls from another DLL bypass the Logger, and so do calls that were compiled with another version of these headers.
/// Calls from a plugin bypass it unless you link the program with -rdynamic.
class Logger {
  public:
    enum class Level { info, warning, error };

    /// Throws std::invalid_argument if the function is empty or another Logger exists, and std::system_error if the
    /// system has no thread left.
    EVENTBROKER_VERSIONED [[nodiscard]] explicit Logger(std::function<void(Level, std::string_view)> function) {
        detail::require_abi(eb_abi_version());
        if (!function) {
            detail::refuse("logger", "is empty");
        }
        writer_->function = std::move(function);
        if (!detail::log_queue().open()) {
            detail::refuse("logger", "another Logger exists");
        }
        try {
            detail::check(eb_next_log(EB_PROCESS_LOG, 0, detail::Log().entry())); // begins to keep the entries
            writer_->threads.start([writer = writer_](detail::Threads::Thread &) {
                detail::log_queue().write_all([&](const eb_log &entry) { writer->write(entry); });
            });
            reader_.start([](detail::Threads::Thread &) { detail::print_entries(EB_PROCESS_LOG, -1); });
        } catch (...) {
            end();
            throw;
        }
    }

    Logger(const Logger &) = delete;
    Logger &operator=(const Logger &) = delete;

    /// Waits until the function has got all lines. If it needs more than 5 seconds for a line, for example because the
    /// caller holds its lock, that call goes on in the background, and the lines that are left go to standard error.
    EVENTBROKER_VERSIONED ~Logger() { end(); }

  private:
    static Level level_of(const eb_log &entry) noexcept {
        switch (entry.level) {
        case EB_LOG_INFO: return Level::info;
        case EB_LOG_ERROR: return Level::error;
        default: return Level::warning;
        }
    }

    /// The function and the one thread that calls it. That thread shares them, because it may outlive the Logger.
    struct EVENTBROKER_VERSIONED Writer {
        std::function<void(Level, std::string_view)> function;
        detail::Threads threads;

        void write(const eb_log &entry) const noexcept {
            try {
                function(level_of(entry), {entry.text, static_cast<std::size_t>(entry.len)});
            } catch (...) {
                detail::print_entry(entry);
            }
        }
    };

    EVENTBROKER_VERSIONED void end() noexcept {
        if (reader_.is_forked()) {
            reader_.forget();
            writer_->threads.forget();
            return;
        }
        detail::print_entries(EB_PROCESS_LOG, 0);
        eb_next_log(EB_PROCESS_LOG, 0, nullptr); // ends the reader
        reader_.finish();
        detail::log_queue().close();
        if (detail::log_queue().await_writer(std::chrono::seconds(5))) {
            writer_->threads.finish();
        } else {
            writer_->threads.abandon(); // the function hangs, or has called exit()
        }
        detail::log_queue().write_all(detail::print_entry); // entries are left only if no writer has finished
        detail::log_queue().release();
    }

    detail::Threads reader_; // one thread, which adds the entries that belong to no call to the queue
    const std::shared_ptr<Writer> writer_ = std::make_shared<Writer>();
};

} // namespace eventbroker
