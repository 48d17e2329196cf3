/// log.hpp - prints the log entries of the library to std::cerr.
#pragma once

#include <eventbroker.h>

#include <algorithm>
#include <cstdint>
#include <iostream>
#include <string_view>

namespace eventbroker::detail {

/// Receives the log entry of one call, and prints it in its destructor. Pass Log().entry() to the call.
class Log {
  public:
    Log() noexcept { entry_.level = EB_LOG_NONE; }
    Log(const Log &) = delete;
    Log &operator=(const Log &) = delete;
    ~Log() {
        if (entry_.level != EB_LOG_NONE) {
            print();
        }
    }

    [[nodiscard]] eb_log *entry() noexcept { return &entry_; }

  private:
    /// Writes the line in one piece, because other threads may print, too. It allocates no memory.
    void print() const noexcept {
        constexpr std::string_view prefix = "eventbroker: ";
        char line[prefix.size() + EB_LOG_SIZE];
        char *end = std::copy_n(entry_.text, entry_.len, std::copy(prefix.begin(), prefix.end(), line));
        *end++ = '\n';
        try {
            std::cerr.write(line, end - line);
        } catch (...) { // there is no other place to report the error
        }
    }

    eb_log entry_;
};

/// Prints how many records are lost if the broker is closed now. It does nothing for the handle 0 of a closed object.
inline void report_unhandled(std::uint64_t broker) noexcept {
    if (broker != 0) {
        eb_report_unhandled(broker, Log().entry());
    }
}

/// Makes the end of the process print the same for all open brokers. It is registered before the static objects of the
/// files that include this header, so it follows their destructors, which may still handle records. A library of
/// another version may lack the function; see require_abi().
inline const bool reports_at_exit =
    eb_abi_version() / 65536 == EB_ABI_MAJOR && eb_abi_version() % 65536 >= 1 && eb_report_unhandled_at_exit() == EB_OK;

} // namespace eventbroker::detail
