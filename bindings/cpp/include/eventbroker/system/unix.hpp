/// unix.hpp - shared libraries, processes and signals on Linux and macOS.
#pragma once

#include <unistd.h>

#include <csignal>
#include <ctime>

/// Marks a definition that all shared libraries of a program share, also with -fvisibility=hidden. In detail, only
/// libraries with the same version of the headers share it.
#define EVENTBROKER_VISIBLE [[gnu::visibility("default")]]

/// Puts the version into the symbol of a function. The loader keeps one definition of each symbol for all modules of a
/// process, so the code of another release could otherwise run on this release's objects.
///
/// Mark each function outside detail that uses a smart pointer to an object of detail, or calls a marked function.
/// The public classes themselves cannot have the version, because programs may forward-declare them.
#define EVENTBROKER_VERSIONED [[gnu::abi_tag("v0_6_0")]]

/// The namespace that holds the names of detail. Open it instead of detail, so that their symbols have the version.
/// The generated readers need not, because they have the version from their parameter's type.
#define EVENTBROKER_DETAIL detail_v0_6_0

namespace eventbroker {
namespace EVENTBROKER_DETAIL {}
namespace detail {
using namespace EVENTBROKER_DETAIL;
}
} // namespace eventbroker

namespace eventbroker::EVENTBROKER_DETAIL {

/// The process that has created this object.
class Process {
  public:
    /// Reports whether the caller is in a forked child of that process.
    [[nodiscard]] bool is_forked() const noexcept { return ::getpid() != id_; }

  private:
    pid_t id_ = ::getpid();
};

#ifdef __APPLE__
/// Does nothing, because macOS sends SIGPIPE to the whole process. The library's handler discards it there.
struct [[maybe_unused]] SigpipeGuard {};
#else
/// While it exists, this thread's write to a pipe without a reader fails, but raises no SIGPIPE. It cannot cover what
/// stays in a buffer: after std::ios::sync_with_stdio(false), exit() repeats a failed write to std::cerr.
class SigpipeGuard {
  public:
    SigpipeGuard() noexcept {
        sigemptyset(&sigpipe_);
        sigaddset(&sigpipe_, SIGPIPE);
        ::pthread_sigmask(SIG_BLOCK, &sigpipe_, &mask_);
        sigset_t pending;
        was_pending_ = ::sigpending(&pending) == 0 && sigismember(&pending, SIGPIPE) == 1;
    }
    SigpipeGuard(const SigpipeGuard &) = delete;
    SigpipeGuard &operator=(const SigpipeGuard &) = delete;
    ~SigpipeGuard() {
        if (!was_pending_) { // otherwise the signal is the program's, and a write's signal merges with it
            const std::timespec no_wait{};
            ::sigtimedwait(&sigpipe_, nullptr, &no_wait);
        }
        ::pthread_sigmask(SIG_SETMASK, &mask_, nullptr);
    }

  private:
    sigset_t sigpipe_;
    sigset_t mask_; // of the thread, before the guard
    bool was_pending_;
};
#endif

} // namespace eventbroker::EVENTBROKER_DETAIL
