/// watching.hpp - what the results that can grow have in common.
#pragma once

#include <eventbroker/system.hpp>

#include <chrono>
#include <cstdint>
#include <optional>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// The private base of a struct that may get more fields. It forbids aggregate initialization and structured bindings,
/// because a new field would break them.
struct Extensible {
    char unused = 0;
};

using OptionalTime = std::optional<std::chrono::time_point<std::chrono::system_clock, std::chrono::milliseconds>>;

/// Converts milliseconds since 1970. The C interface writes 0 if a time is missing.
inline OptionalTime optional_time(std::int64_t since_1970) {
    return since_1970 == 0 ? OptionalTime() : OptionalTime(std::in_place, std::chrono::milliseconds(since_1970));
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
