/// windows.hpp - DLLs and processes on Windows.
#pragma once

/// Have no effect: each DLL has its own definitions, and the type of an exception is compared by name.
#define EVENTBROKER_VISIBLE
#define EVENTBROKER_RELEASE headers

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// The process that has created this object.
class Process {
  public:
    [[nodiscard]] bool is_forked() const noexcept { return false; }
};

/// Does nothing, because Windows has no SIGPIPE.
struct [[maybe_unused]] SigpipeGuard {};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
