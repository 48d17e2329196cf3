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

/// Calls close, and prints what closing the broker has logged, for example how many records are lost.
///
/// The library writes the earlier entries of a file to standard error itself. A thread that passed them to std::cerr
/// would race with a program that has given std::cerr its own buffer, and std::terminate could lose them.
template <typename Close>
void close_and_print(std::uint64_t broker, Close close) noexcept {
    const auto print = [broker] {
        while (eb_next_log(broker, 0, Log().entry()) == 1) {
        }
    };
    print(); // from this call on, the library keeps the entries
    close();
    print();
}

/// Makes the end of the process print the lost records of all open brokers. It is registered before the static objects
/// of the files that include this header, so it follows their destructors, which may still handle records. A library of
/// another version may lack the function; see require_abi().
inline const bool reports_at_exit =
    eb_abi_version() / 65536 == EB_ABI_MAJOR && eb_abi_version() % 65536 >= 1 && eb_report_unhandled_at_exit() == EB_OK;

} // namespace eventbroker::detail
