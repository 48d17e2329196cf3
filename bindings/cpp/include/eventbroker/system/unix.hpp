/// unix.hpp - shared libraries, processes and signals on Linux and macOS.
#pragma once

#include <unistd.h>

#ifdef __linux__
#include <sys/syscall.h>
#endif

#include <cstdint>

/// Marks a definition that all shared libraries of a program share, also with -fvisibility=hidden.
#define EVENTBROKER_VISIBLE [[gnu::visibility("default")]]

/// The inline namespace of everything except the errors. The loader keeps one definition of each symbol for all modules
/// of a process, so the code of another release could otherwise run on this release's objects.
#define EVENTBROKER_RELEASE v0_7_0

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// The process that has created this object.
class Process {
  public:
    /// Reports whether the caller is in a forked child of that process.
    [[nodiscard]] bool is_forked() const noexcept { return ::getpid() != id_; }

  private:
    pid_t id_ = ::getpid();
};

#ifndef __linux__
/// Does nothing, because macOS sends SIGPIPE to the whole process. The library's handler discards it there.
struct [[maybe_unused]] SigpipeGuard {};
#else
/// While it exists, this thread's write to a pipe without a reader fails, but raises no SIGPIPE. It cannot cover what
/// stays in a buffer: after std::ios::sync_with_stdio(false), exit() repeats a failed write to std::cerr.
///
/// It calls the kernel directly, because <csignal> would take names from programs, such as kill and signal.
class SigpipeGuard {
  public:
    SigpipeGuard() noexcept {
        ::syscall(SYS_rt_sigprocmask, block, &sigpipe, &mask_, sizeof(Signals));
        ::syscall(SYS_rt_sigpending, &pending_, sizeof(Signals));
    }
    SigpipeGuard(const SigpipeGuard &) = delete;
    SigpipeGuard &operator=(const SigpipeGuard &) = delete;
    ~SigpipeGuard() {
        if ((pending_ & sigpipe) == 0) { // otherwise the signal is the program's, and a write's signal merges with it
            const std::int64_t no_wait[2] = {};
            ::syscall(SYS_rt_sigtimedwait, &sigpipe, nullptr, no_wait, sizeof(Signals));
        }
        if ((mask_ & sigpipe) == 0) {
            ::syscall(SYS_rt_sigprocmask, unblock, &sigpipe, nullptr, sizeof(Signals));
        }
    }

  private:
    using Signals = std::uint64_t; // a bit for each

    static constexpr Signals sigpipe = Signals{1} << (13 - 1);
    static constexpr long block = 0;
    static constexpr long unblock = 1;

    Signals mask_ = 0; // of the thread, before the guard
    Signals pending_ = 0;
};
#endif

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
