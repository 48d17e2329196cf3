/// log.hpp - passes the log entries of calls to the log of the process.
#pragma once

#include <eventbroker.h>
#include <eventbroker/system.hpp>

#include <atomic>
#include <cstdint>
#include <exception>
#include <string_view>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// Adds the entry to the log unless it is null. Then waits briefly until the Logger has got all entries, because the
/// last line before a crash matters most. It does not wait while the Logger is behind.
inline void write_log(const eb_log *entry) noexcept {
    static std::atomic<bool> was_late{false};
    const bool is_behind = was_late && eb_write_log(nullptr, 0) == 0;
    was_late = eb_write_log(entry, is_behind ? 0 : 10) == 0;
}

/// Receives the log entry of one call, and logs it in its destructor. Pass Log().entry() to the call.
class Log {
  public:
    Log() noexcept { entry_.level = EB_LOG_NONE; }
    Log(const Log &) = delete;
    Log &operator=(const Log &) = delete;
    ~Log() {
        if (entry_.level != EB_LOG_NONE) {
            write_log(&entry_);
        }
    }

    [[nodiscard]] eb_log *entry() noexcept { return &entry_; }

  private:
    eb_log entry_;
};

/// Logs an error that a destructor cannot throw.
inline void log_error(const std::exception_ptr &error) noexcept {
    try {
        std::rethrow_exception(error);
    } catch (const std::exception &thrown) {
        Log log;
        eb_log &entry = *log.entry();
        entry.level = EB_LOG_ERROR;
        const std::size_t size = std::string_view(thrown.what()).copy(entry.text, EB_LOG_SIZE - 1);
        entry.text[size] = '\0';
        entry.len = static_cast<std::int64_t>(size);
    }
}

/// Makes the end of the process print the lost records of all open brokers. It is registered before the static objects
/// of the files that include this header, so it follows their destructors, which may still handle records. A library of
/// another version may lack the function; see require_abi().
inline const bool reports_at_exit = eb_abi_version() / 65536 == EB_ABI_MAJOR && eb_report_unhandled_at_exit() == EB_OK;

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
