/// headers.hpp - the headers of a record that is to be sent, and a guard against too many braces.
#pragma once

#include <eventbroker/attributes.hpp>

#include <cstddef>
#include <initializer_list>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace eventbroker::detail {

/// Matches two C strings in braces, such as {"a book", "ann"}, in the place of one string. A std::string would take
/// them for the beginning and the end of a range, and read out of bounds. A true range ends at a pointer, not an array.
struct TwoStrings {
    template <std::size_t N>
    TwoStrings(const char *, const char (&)[N]);
};

/// Matches a header whose name or value is TwoStrings.
struct TooManyBraces {
    TooManyBraces(TwoStrings);
    TooManyBraces(TwoStrings, std::string);
    TooManyBraces(std::string, TwoStrings);
    TooManyBraces(TwoStrings, TwoStrings);
};

/// A std::vector<Header> that refuses a pair of braces too many, as in {{{"trace", "abc"}, {"user", "ann"}}}.
class Headers : public std::vector<Header> {
  public:
    using std::vector<Header>::vector;

    Headers() = default;

    Headers(std::vector<Header> headers) noexcept : std::vector<Header>(std::move(headers)) {}

    /// Takes what converts to a vector, because C++ applies only one such conversion by itself.
    template <typename List, typename = std::enable_if_t<std::is_convertible_v<List, std::vector<Header>> &&
                                                         !std::is_base_of_v<std::vector<Header>, std::decay_t<List>>>>
    Headers(List &&headers) : Headers(convert(std::forward<List>(headers))) {}

    Headers(std::initializer_list<TooManyBraces>) = delete; // write {{"name", "value"}, {"name", "value"}}

  private:
    static std::vector<Header> convert(std::vector<Header> headers) noexcept { return headers; }
};

} // namespace eventbroker::detail
