/// error.hpp - the errors that the brokers throw.
///
/// They also throw std::bad_alloc and std::invalid_argument. The message of the latter names the argument, for
/// example "invalid argument: max_records: 65 is outside 1 through 64". A call that throws has changed nothing,
/// unless it throws unknown_outcome_error.
#pragma once

#include <eventbroker.h>
#include <eventbroker/system.hpp>

#include <cstdint>
#include <exception>
#include <stdexcept>
#include <string>

namespace eventbroker {

// These types have default visibility, and are outside the namespace of the release. Otherwise each shared library
// could have its own types, and could not catch the errors of another one.

/// The broker was closed or moved, or the handle given to from_handle() is wrong.
class EVENTBROKER_VISIBLE closed_error : public std::logic_error {
  public:
    using std::logic_error::logic_error;
};

/// This process is a forked child of the process that loaded the library, where no call works. The library works
/// after exec() and posix_spawn().
class EVENTBROKER_VISIBLE forked_error : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

/// The library has a defect, and this broker is unusable from now on; or the library has another interface version
/// than this header.
class EVENTBROKER_VISIBLE internal_error : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

/// The time is over; the text says what the call was waiting for. A publish() has not published the message.
class EVENTBROKER_VISIBLE timed_out_error : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

/// The partition or the broker is full, and nothing was published. The text says why.
class EVENTBROKER_VISIBLE full_error : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

/// Another broker uses the file, in this process or another, and cannot share it.
class EVENTBROKER_VISIBLE in_use_error : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

/// The file is damaged or does not belong to a broker. It has not changed. On a cluster: the log was replaced or has
/// lost its end. The connection has ended for good.
class EVENTBROKER_VISIBLE damaged_error : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

/// The operating system cannot read or write the file of the broker, or the file is gone. The message says why.
class EVENTBROKER_VISIBLE storage_error : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

/// The disk is full.
class EVENTBROKER_VISIBLE disk_full_error : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

/// No server or no replica of the cluster can be reached.
class EVENTBROKER_VISIBLE unreachable_error : public std::runtime_error {
  public:
    /// A later version may add causes.
    enum class Cause {
        unknown = EB_CAUSE_UNKNOWN,
        no_server = EB_CAUSE_NO_SERVER,     ///< no server accepts the connection
        denied = EB_CAUSE_DENIED,           ///< a password, a permission or a certificate is refused
        no_replica = EB_CAUSE_NO_REPLICA,   ///< no replica with this name is ready
        old_replica = EB_CAUSE_OLD_REPLICA, ///< a replica is too old for this call
        no_storage = EB_CAUSE_NO_STORAGE,   ///< the servers refuse the streams or the entries of the replicas
    };

    explicit unreachable_error(const std::string &message, Cause cause = Cause::unknown)
        : std::runtime_error(message), cause_(cause) {}
    explicit unreachable_error(const char *message) : std::runtime_error(message) {}

    /// Returns why the cluster cannot be reached.
    [[nodiscard]] Cause cause() const noexcept { return cause_; }

  private:
    Cause cause_ = Cause::unknown;
};

/// The cluster has not answered in time, or the file has stayed locked or failed to sync. The call takes effect before
/// all later calls of this connection, or never.
class EVENTBROKER_VISIBLE unknown_outcome_error : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// Returns the message of the last call that failed in this thread. If there is none, describes the status.
inline std::string message(std::int64_t status) {
    const std::int64_t size = eb_last_error(nullptr, 0);
    if (size <= 0) {
        return eb_strerror(status);
    }
    std::string text(static_cast<std::size_t>(size), '\0');
    eb_last_error(text.data(), size);
    return text;
}

/// Throws the error for the status.
[[noreturn]] inline void raise(std::int64_t status) {
    switch (status) {
    case EB_INVALID_ARGUMENT: throw std::invalid_argument(message(status));
    case EB_CLOSED: throw closed_error(message(status));
    case EB_FORKED: throw forked_error(message(status));
    case EB_TIMED_OUT: throw timed_out_error(message(status));
    case EB_FULL: throw full_error(message(status));
    case EB_IN_USE: throw in_use_error(message(status));
    case EB_DAMAGED: throw damaged_error(message(status));
    case EB_STORAGE: throw storage_error(message(status));
    case EB_DISK_FULL: throw disk_full_error(message(status));
    case EB_UNREACHABLE:
        throw unreachable_error(message(status), static_cast<unreachable_error::Cause>(eb_last_cause()));
    case EB_UNKNOWN_OUTCOME: throw unknown_outcome_error(message(status));
    default: throw internal_error(message(status));
    }
}

/// Returns the error for the status, to throw it later.
inline std::exception_ptr error_of(std::int64_t status) noexcept {
    try {
        raise(status);
    } catch (...) {
        return std::current_exception();
    }
}

/// Throws std::invalid_argument with a message in the library's style.
[[noreturn]] inline void refuse(const std::string &argument, const std::string &reason) {
    throw std::invalid_argument("invalid argument: " + argument + ": " + reason);
}

/// Returns the result of a function of the C interface. If the result is below -1, it is a status: throws its error.
inline std::int64_t check(std::int64_t result) {
    if (result < -1) {
        raise(result);
    }
    return result;
}

/// Throws internal_error if the library has another major version of the interface than this header.
inline void require_abi(std::int64_t version) {
    if (version / 65536 != EB_ABI_MAJOR) {
        throw internal_error("libeventbroker speaks interface version " + std::to_string(version / 65536) +
                             ", this header version " + std::to_string(EB_ABI_MAJOR));
    }
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
