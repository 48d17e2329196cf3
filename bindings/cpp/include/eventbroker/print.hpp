/// print.hpp - prints strings, times, lists and optional values.
#pragma once

#include <eventbroker/owned_text.hpp>

#include <chrono>
#include <cstdint>
#include <iomanip>
#include <optional>
#include <ostream>
#include <string>
#include <string_view>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// Prints a value, for example "text", 17, ["a", "b"] or null.
template <typename Value>
struct Printed {
    const Value &value;
};

template <typename Value>
Printed(const Value &) -> Printed<Value>;

template <typename Value>
std::ostream &operator<<(std::ostream &out, Printed<Value> printed) {
    return out << printed.value;
}

inline std::ostream &operator<<(std::ostream &out, Printed<std::string> printed) {
    return out << std::quoted(printed.value);
}

inline std::ostream &operator<<(std::ostream &out, Printed<OwnedText> printed) {
    return out << Printed<std::string>{printed.value};
}

inline std::ostream &operator<<(std::ostream &out, Printed<bool> printed) {
    return out << (printed.value ? "true" : "false");
}

inline std::ostream &operator<<(std::ostream &out, Printed<std::chrono::milliseconds> printed) {
    return out << printed.value.count();
}

template <typename Clock, typename Unit>
std::ostream &operator<<(std::ostream &out, Printed<std::chrono::time_point<Clock, Unit>> printed) {
    return out << printed.value.time_since_epoch().count();
}

/// Prints at most 100 bytes of a text, for example "short", or "very lo"... (5000 bytes).
struct Excerpt {
    std::string_view text;
};

inline std::ostream &operator<<(std::ostream &out, Excerpt excerpt) {
    constexpr std::size_t limit = 100;
    if (excerpt.text.size() <= limit) {
        return out << std::quoted(excerpt.text);
    }
    std::size_t size = limit;
    while (size > limit - 3 && (excerpt.text[size] & 0xc0) == 0x80) { // inside a character of UTF-8
        --size;
    }
    return out << std::quoted(excerpt.text.substr(0, size)) << "... (" << excerpt.text.size() << " bytes)";
}

template <typename Value>
std::ostream &operator<<(std::ostream &out, Printed<std::optional<Value>> printed) {
    return printed.value ? out << Printed{*printed.value} : out << "null";
}

template <typename Value>
std::ostream &operator<<(std::ostream &out, Printed<std::vector<Value>> printed) {
    const char *separator = "[";
    for (const Value &value : printed.value) {
        out << separator << Printed{value};
        separator = ", ";
    }
    return out << (printed.value.empty() ? "[]" : "]");
}

inline std::ostream &operator<<(std::ostream &out, Printed<TextList> printed) {
    return out << Printed<std::vector<std::string>>{printed.value};
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
