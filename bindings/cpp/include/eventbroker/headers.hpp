/// headers.hpp - a guard against too many braces around a record.
#pragma once

#include <eventbroker/attributes.hpp>

#include <cstddef>
#include <vector>

namespace eventbroker::EVENTBROKER_DETAIL {

/// Matches two C strings in braces, such as {"a book", "ann"}, in the place of one string. A std::string would take
/// them for the beginning and the end of a range, and read out of bounds. A true range ends at a pointer, not an array.
struct TwoStrings {
    template <std::size_t N>
    TwoStrings(const char *, const char (&)[N]);
};

/// The type of the fields headers. Programs for 0.5.0 may use this name.
using Headers = std::vector<Header>;

} // namespace eventbroker::EVENTBROKER_DETAIL
