/// argument.hpp - Text, Integer, Duration and Time, the types of arguments, and checks for their values.
#pragma once

#include <eventbroker/error.hpp>

#include <chrono>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// A string argument. You can pass a literal, a const char *, a std::string or a std::string_view. A null
/// const char * is an invalid argument, but a default std::string_view is the empty string. A const char * ends
/// at its first NUL; the other types may contain NULs.
///
/// Text does not copy the string.
class Text {
  public:
    constexpr Text(const char *text) noexcept
        : data_(text), size_(text == nullptr ? 0 : std::char_traits<char>::length(text)) {}

    template <typename String, typename = std::enable_if_t<std::is_convertible_v<const String &, std::string_view> &&
                                                           !std::is_convertible_v<const String &, const char *>>>
    constexpr Text(const String &string) : Text(std::string_view(string), 0) {}

    /// Returns the bytes, or null if the argument was a null const char *.
    [[nodiscard]] constexpr const char *data() const noexcept { return data_; }

    /// Returns the length in bytes.
    [[nodiscard]] constexpr std::int64_t size() const noexcept { return static_cast<std::int64_t>(size_); }

    /// Returns a copy. The string must not be null.
    [[nodiscard]] std::string string() const { return std::string(data_, size_); }

  private:
    constexpr Text(std::string_view view, int) noexcept
        : data_(view.data() == nullptr ? "" : view.data()), size_(view.size()) {}

    const char *data_;
    std::size_t size_;
};

/// An integer argument. You can pass any integer type; bool, char and floating-point types do not compile. A
/// value never overflows: if it is out of range, the call throws std::invalid_argument.
class Integer {
  public:
    template <typename T, typename = std::enable_if_t<std::is_integral_v<T> && sizeof(T) <= sizeof(std::int64_t) &&
                                                      !std::is_same_v<T, bool> && !std::is_same_v<T, char>>>
    constexpr Integer(T value) noexcept
        : value_(static_cast<std::int64_t>(value)), fits_(std::is_signed_v<T> || value_ >= 0) {}

    /// Returns the value. If it does not fit in std::int64_t, throws std::invalid_argument with the name.
    [[nodiscard]] std::int64_t value(const char *name) const {
        if (!fits_) {
            detail::refuse(name, std::to_string(static_cast<std::uint64_t>(value_)) + " is outside " +
                                     std::to_string(INT64_MIN) + " through " + std::to_string(INT64_MAX));
        }
        return value_;
    }

  private:
    std::int64_t value_;
    bool fits_;
};

class Time;

namespace detail {

inline std::int64_t not_before_ms(const std::optional<Time> &not_before);

inline constexpr std::chrono::milliseconds saturated{std::int64_t{1} << 62};

/// Converts to milliseconds. A time that might overflow stays out of range, so that calls refuse it.
template <typename Unit>
constexpr std::chrono::milliseconds saturate(Unit time) {
    const std::chrono::duration<double, std::milli> rough = time;
    if (-saturated < rough && rough < saturated) {
        return std::chrono::floor<std::chrono::milliseconds>(time);
    }
    return rough.count() < 0 ? -saturated : saturated;
}

} // namespace detail

/// A duration. You can pass whole milliseconds or any coarser unit; finer units and floating-point counts do not
/// compile, so round them yourself. A value never overflows: if it is out of range, the call throws
/// std::invalid_argument.
class Duration : public std::chrono::milliseconds {
  public:
    constexpr Duration() noexcept : std::chrono::milliseconds(0) {}
    constexpr Duration(std::chrono::milliseconds time) noexcept : std::chrono::milliseconds(time) {}

    template <typename Count, typename Period,
              typename = std::enable_if_t<
                  std::is_convertible_v<std::chrono::duration<Count, Period>, std::chrono::milliseconds>>>
    constexpr Duration(std::chrono::duration<Count, Period> time) noexcept
        : std::chrono::milliseconds(detail::saturate(time)) {}
};

/// A time. You can pass any time_point of std::chrono::system_clock; parts of a millisecond are cut off. Only
/// not_before is rounded up, so that no record is due early.
class Time {
  public:
    template <typename Unit>
    constexpr Time(std::chrono::time_point<std::chrono::system_clock, Unit> time)
        : since_1970_(detail::saturate(time.time_since_epoch())),
          is_cut_(since_1970_.count() >= 0 && since_1970_ < detail::saturated &&
                  since_1970_ < time.time_since_epoch()) {}

    [[nodiscard]] constexpr std::chrono::milliseconds since_1970() const noexcept { return since_1970_; }

  private:
    friend std::int64_t detail::not_before_ms(const std::optional<Time> &not_before);

    std::chrono::milliseconds since_1970_;
    bool is_cut_; ///< whether a time from 1970 on has lost a part of a millisecond
};

namespace detail {

/// Returns the argument not_before_ms of the C interface.
inline std::int64_t not_before_ms(const std::optional<Time> &not_before) {
    return not_before ? not_before->since_1970().count() + (not_before->is_cut_ ? 1 : 0) : 0;
}

template <typename Container>
using ElementOf = std::decay_t<decltype(*std::begin(std::declval<const Container &>()))>;

inline std::chrono::milliseconds check_time(const char *option, std::chrono::milliseconds time) {
    if (time < std::chrono::milliseconds(0) || time > std::chrono::hours(24)) {
        refuse(option, std::to_string(time.count()) + " ms is outside 0 through 24 hours");
    }
    return time;
}

/// Returns retry_for for the C interface: milliseconds, or 0 if it is omitted. The library would take a given 0 for the
/// default, and its message states a range that includes 0.
inline std::int64_t check_retry_for(std::optional<Duration> retry_for) {
    if (!retry_for) {
        return 0;
    }
    const std::int64_t time = retry_for->count();
    if (time == 0) {
        refuse("retry_for", "must be at least 1 ms; for no retries, use max_attempts=1");
    }
    if (time < 0 || *retry_for > std::chrono::hours(3650 * 24)) {
        refuse("retry_for", std::to_string(time) + " ms is outside 1 ms through 3,650 days");
    }
    return time;
}

/// Returns the timeout for the C interface: milliseconds, or -1 for no limit.
inline std::int64_t check_timeout(std::optional<Duration> timeout) {
    return timeout ? check_time("timeout", *timeout).count() : -1;
}

/// Returns an eb_switch, or 0 if the option is omitted.
constexpr std::int64_t to_switch(std::optional<bool> on) { return !on ? 0 : *on ? EB_ON : EB_OFF; }

/// Returns the option sync of the C interface.
constexpr std::int64_t to_sync(bool all, bool sends) { return all ? 1 : sends ? EB_SYNC_SENDS : EB_OFF; }

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
