/// log.hpp - passes the log entries of the library to the Logger, or prints them to std::cerr.
#pragma once

#include <eventbroker.h>
#include <eventbroker/log_queue.hpp>
#include <eventbroker/system.hpp>

#include <algorithm>
#include <cstdint>
#include <exception>
#include <iostream>
#include <string_view>

namespace eventbroker::EVENTBROKER_DETAIL {

/// Writes the line in one piece, because other threads may print, too. It allocates no memory.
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

/// Receives the log entry of one call, and prints it in its destructor. Pass Log().entry() to the call.
class Log {
  public:
    Log() noexcept { entry_.level = EB_LOG_NONE; }
    Log(const Log &) = delete;
    Log &operator=(const Log &) = delete;
    ~Log() {
        if (entry_.level != EB_LOG_NONE && !log_queue().add(entry_)) {
            print_entry(entry_);
        }
    }

    [[nodiscard]] eb_log *entry() noexcept { return &entry_; }

  private:
    eb_log entry_;
};

/// Prints an error that a destructor cannot throw.
inline void print_error(const std::exception_ptr &error) noexcept {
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

/// Prints the entries of eb_next_log until none comes within the timeout.
inline void print_entries(std::uint64_t source, std::int64_t timeout) noexcept {
    while (eb_next_log(source, timeout, Log().entry()) == 1) {
    }
}

/// Calls close, and prints what closing the broker has logged, for example how many records are lost.
///
/// Without a Logger, the library writes the earlier entries to standard error itself. A thread that passed them to
/// std::cerr would race with a program that has given std::cerr its own buffer, and std::terminate could lose them.
template <typename Close>
void close_and_print(std::uint64_t broker, Close close) noexcept {
    print_entries(broker, 0); // from this call on, the library keeps the entries
    close();
    print_entries(broker, 0);
}

/// Makes the end of the process print the lost records of all open brokers. It is registered before the static objects
/// of the files that include this header, so it follows their destructors, which may still handle records. A library of
/// another version may lack the function; see require_abi().
inline const bool reports_at_exit = eb_abi_version() / 65536 == EB_ABI_MAJOR && eb_report_unhandled_at_exit() == EB_OK;

} // namespace eventbroker::EVENTBROKER_DETAIL
