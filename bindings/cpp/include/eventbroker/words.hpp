/// words.hpp - writes and reads frames of 8-byte words, which eventbroker.h describes.
#pragma once

#include <eventbroker/argument.hpp>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// Returns the number of words for a number of bytes.
constexpr std::size_t words_of(std::size_t bytes) { return (bytes + 7) / 8; }

/// Writes a frame.
class WordWriter {
  public:
    WordWriter() { words_.reserve(32); } // enough for most records

    void number(std::int64_t value) { words_.push_back(value); }

    void string(std::string_view value) {
        number(static_cast<std::int64_t>(value.size()));
        bytes(value.data(), value.size());
    }

    template <typename String>
    void nullable_string(const std::optional<String> &value) {
        if (value) {
            string(*value);
        } else {
            number(null);
        }
    }

    void text(Text value) {
        if (value.data() != nullptr) {
            string({value.data(), static_cast<std::size_t>(value.size())});
        } else {
            number(null);
        }
    }

    void int32s(const std::vector<std::int32_t> &values) {
        number(static_cast<std::int64_t>(values.size()));
        bytes(reinterpret_cast<const char *>(values.data()), values.size() * sizeof(std::int32_t));
    }

    /// Writes a list. write(value) must write one element.
    template <typename Values, typename Write>
    void list(const Values &values, Write write) {
        number(static_cast<std::int64_t>(values.size()));
        for (const auto &value : values) {
            write(value);
        }
    }

    void strings(const std::vector<std::string> &values) {
        list(values, [this](const std::string &value) { string(value); });
    }

    [[nodiscard]] const void *data() const noexcept { return words_.data(); }

    /// Returns the length in bytes.
    [[nodiscard]] std::int64_t size() const noexcept {
        return static_cast<std::int64_t>(words_.size() * sizeof(std::int64_t));
    }

    static constexpr std::int64_t null = -1; ///< written instead of the length if a string is null

  private:
    void bytes(const char *data, std::size_t size) {
        const std::size_t end = words_.size();
        words_.resize(end + words_of(size));
        std::copy_n(data, size, reinterpret_cast<char *>(words_.data() + end));
    }

    std::vector<std::int64_t> words_;
};

/// Reads a frame from the library, which is always well-formed.
class WordReader {
  public:
    explicit WordReader(const std::int64_t *words) noexcept : next_(words) {}

    std::int64_t number() noexcept { return *next_++; }

    std::string string() {
        const auto size = static_cast<std::size_t>(number());
        return std::string(bytes(size), size);
    }

    void skip_string() noexcept { bytes(static_cast<std::size_t>(number())); }

    /// Returns whether all words before end have been read.
    [[nodiscard]] bool reached(const std::int64_t *end) const noexcept { return next_ == end; }

    std::optional<std::string> nullable_string() {
        if (*next_ != WordWriter::null) {
            return string();
        }
        ++next_;
        return std::nullopt;
    }

    std::vector<std::int32_t> int32s() {
        std::vector<std::int32_t> values(static_cast<std::size_t>(number()));
        const std::size_t size = values.size() * sizeof(std::int32_t);
        std::copy_n(bytes(size), size, reinterpret_cast<char *>(values.data()));
        return values;
    }

    /// Calls read() once for each element of a list.
    template <typename Read>
    void each(Read read) {
        for (std::int64_t left = number(); left > 0; --left) {
            read();
        }
    }

    /// Reads a list. read() must return the next element.
    template <typename Read>
    auto list(Read read) {
        std::vector<decltype(read())> values;
        values.reserve(static_cast<std::size_t>(*next_));
        each([&] { values.push_back(read()); });
        return values;
    }

    std::vector<std::string> strings() {
        return list([this] { return string(); });
    }

  private:
    const char *bytes(std::size_t size) noexcept {
        const std::int64_t *words = next_;
        next_ += words_of(size);
        return reinterpret_cast<const char *>(words);
    }

    const std::int64_t *next_;
};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
