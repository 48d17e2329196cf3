/// logger.hpp - Logger: passes the log of the library to your function.
///
///     const eventbroker::Logger logger([](eventbroker::Logger::Level, std::string_view line) { spdlog::warn(line); });
#pragma once

#include <eventbroker.h>
#include <eventbroker/error.hpp>
#include <eventbroker/log.hpp>
#include <eventbroker/system.hpp>

#include <cstddef>
#include <functional>
#include <new>
#include <string_view>
#include <thread>
#include <utility>

namespace eventbroker {

/// While a Logger exists, its function gets the log entries of all brokers, which otherwise go to standard error.
/// Create it before the brokers, because opening and closing log, too. A process has at most one Logger.
///
/// The function gets one line at a time, without a line end, on any thread. It must not call the library. A line goes
/// to standard error if the function throws, or if 64 lines from the library's own threads are waiting for it.
///
/// On Windows, the calls of another DLL still print their entries, because DLLs do not share the Logger.
class Logger {
  public:
    enum class Level { info, warning, error };

    /// Throws std::invalid_argument if the function is empty or another Logger exists, and std::system_error if the
    /// system has no thread left.
    [[nodiscard]] explicit Logger(std::function<void(Level, std::string_view)> function) {
        detail::require_abi(eb_abi_version());
        if (!function) {
            detail::refuse("logger", "is empty");
        }
        write_ = [function = std::move(function)](const eb_log &entry) {
            function(level_of(entry), {entry.text, static_cast<std::size_t>(entry.len)});
        };
        if (!detail::log_target().attach(write_)) {
            detail::refuse("logger", "another Logger exists");
        }
        try {
            detail::check(eb_next_log(EB_PROCESS_LOG, 0, detail::Log().entry())); // begins to queue the entries
            reader_ = std::thread(detail::print_entries, EB_PROCESS_LOG, -1);
        } catch (...) {
            end();
            throw;
        }
    }

    Logger(const Logger &) = delete;
    Logger &operator=(const Logger &) = delete;

    /// Passes on the entries that wait. Afterwards, the function is not called again.
    ~Logger() { end(); }

  private:
    static Level level_of(const eb_log &entry) noexcept {
        switch (entry.level) {
        case EB_LOG_INFO: return Level::info;
        case EB_LOG_ERROR: return Level::error;
        default: return Level::warning;
        }
    }

    void end() noexcept {
        if (process_.is_forked()) {
            ::new (std::nothrow) std::thread(std::move(reader_)); // the thread does not exist in this process
            return;
        }
        detail::print_entries(EB_PROCESS_LOG, 0);
        eb_next_log(EB_PROCESS_LOG, 0, nullptr); // ends the reader
        if (detail::LogTarget::is_writing) {     // the function has called exit(), and the reader may wait for it
            reader_.detach();
        } else if (reader_.joinable()) {
            reader_.join();
        }
        detail::log_target().detach();
    }

    detail::LogTarget::Write write_;
    const detail::Process process_{};
    std::thread reader_; // takes the entries that belong to no call
};

} // namespace eventbroker
