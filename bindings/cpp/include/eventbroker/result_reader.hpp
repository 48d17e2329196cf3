/// result_reader.hpp - ResultReader: reads the frames that grow, for the generated headers.
#pragma once

#include <eventbroker/attributes.hpp>
#include <eventbroker/consumer_record.hpp>
#include <eventbroker/order.hpp>
#include <eventbroker/watching.hpp>
#include <eventbroker/words.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// Reads a frame that may have fewer or more fields than this version knows.
class ResultReader {
  public:
    ResultReader(const std::int64_t *words, std::int64_t bytes) noexcept : next_(words), end_(words + bytes / 8) {}

    /// Returns 0 after the end, so every missing field is empty.
    std::int64_t number() noexcept { return next_ == end_ ? 0 : *next_++; }

    std::string string() { return std::string(view()); }

    /// Returns a reader for an inner frame, and skips all of that frame.
    ResultReader frame() noexcept {
        const std::int64_t bytes = number();
        const ResultReader inner(next_, bytes);
        next_ = inner.end_;
        return inner;
    }

    /// Reads the frame "consumer_record".
    ConsumerRecord record() {
        ResultReader inner = frame();
        ConsumerRecord read{};
        read.topic = inner.string();
        read.partition = static_cast<std::int32_t>(inner.number());
        read.offset = inner.number();
        read.payload = inner.string();
        read.attributes = Attributes(AttributesFrame{inner.view()});
        read.attempt = static_cast<std::int32_t>(inner.number());
        read.delivery = inner.number();
        return read;
    }

    /// Reads a list. read() must return the next element.
    template <typename Read>
    auto list(Read read) {
        std::vector<decltype(read())> values;
        for (std::int64_t left = number(); left > 0; --left) {
            values.push_back(read());
        }
        return values;
    }

    /// Reads a list of 0 or 1 elements.
    template <typename Read>
    auto optional(Read read) {
        return number() == 0 ? std::nullopt : std::make_optional(read());
    }

  private:
    std::string_view view() noexcept {
        const auto size = static_cast<std::size_t>(number());
        const std::string_view text(reinterpret_cast<const char *>(next_), size);
        next_ += words_of(size);
        return text;
    }

    const std::int64_t *next_;
    const std::int64_t *end_;
};

/// Returns what Read makes of the frame that the library has written.
template <auto Read>
auto read_result(const std::int64_t *words, std::int64_t bytes) {
    return Read(ResultReader(words, bytes));
}

/// Does the same for a list of frames.
template <auto Read>
auto read_results(const std::int64_t *words, std::int64_t bytes) {
    ResultReader frame(words, bytes);
    return frame.list([&] { return Read(frame.frame()); });
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
