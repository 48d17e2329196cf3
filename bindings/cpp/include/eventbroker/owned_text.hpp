/// owned_text.hpp - OwnedText and TextList: the strings that options and other structs keep.
///
/// A std::string takes two literals in braces, such as {"a", "b"}, for the beginning and the end of a range, and reads
/// out of bounds. So no parameter or option that a list in braces can reach has that type, or std::string_view. The
/// constructors here are templates, because a list in braces never matches a deduced parameter.
#pragma once

#include <eventbroker/argument.hpp>
#include <eventbroker/error.hpp>

#include <initializer_list>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

namespace detail {

template <typename String>
using IfString = std::enable_if_t<std::is_convertible_v<String, Text> || std::is_convertible_v<String, std::string>>;

/// Copies or moves the string. Throws std::invalid_argument with the name and the reason for a null const char *.
template <typename String>
std::string own(String &&string, [[maybe_unused]] const char *name, [[maybe_unused]] const char *reason = "is null") {
    if constexpr (std::is_base_of_v<std::string, std::decay_t<String>> || !std::is_convertible_v<String, Text>) {
        return std::forward<String>(string);
    } else {
        const Text text = string;
        if (text.data() == nullptr) {
            refuse(name, reason);
        }
        return text.string();
    }
}

} // namespace detail

/// A std::string that you can create from any one string. A null const char * throws std::invalid_argument.
class OwnedText : public std::string {
  public:
    OwnedText() = default;

    template <typename String, typename = detail::IfString<String>>
    OwnedText(String &&string) : std::string(detail::own(std::forward<String>(string), "string")) {}
};

/// A std::vector<std::string> that you can create from such a vector, or from strings in braces.
class TextList : public std::vector<std::string> {
  public:
    TextList() = default;

    TextList(std::initializer_list<OwnedText> strings) : std::vector<std::string>(strings.begin(), strings.end()) {}

    template <typename List, typename = std::enable_if_t<std::is_same_v<std::decay_t<List>, std::vector<std::string>>>>
    TextList(List &&strings) : std::vector<std::string>(std::forward<List>(strings)) {}
};

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
