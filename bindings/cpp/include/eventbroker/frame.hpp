/// frame.hpp - reads what the C interface writes to a buffer.
#pragma once

#include <eventbroker.h>
#include <eventbroker/error.hpp>

#include <array>
#include <cstdint>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// Memory for count values of a simple type, which are not initialized. It needs no allocation for up to Small values.
template <typename Value, std::size_t Small>
class Scratch {
  public:
    explicit Scratch(std::size_t count) : large_(count > Small ? new Value[count] : nullptr) {}

    [[nodiscard]] Value *data() noexcept { return large_ ? large_.get() : small_; }

  private:
    Value small_[Small];
    std::unique_ptr<Value[]> large_;
};

/// Calls write(buffer, bytes) until the buffer is large enough, and returns take(buffer, result).
template <typename Unit, typename Write, typename Take>
auto with_buffer(Write write, Take take) {
    std::array<Unit, 8192 / sizeof(Unit)> local; // large enough for most calls
    std::int64_t result = write(local.data(), static_cast<std::int64_t>(sizeof local));
    if (result != EB_BUFFER_TOO_SMALL) {
        return take(local.data(), check(result));
    }
    std::unique_ptr<Unit[]> large;          // not initialized, so only the pages that are written take memory
    while (result == EB_BUFFER_TOO_SMALL) { // another thread may have published more
        const std::size_t count = static_cast<std::size_t>(eb_needed()) * 5 / 4 / sizeof(Unit) + 1;
        large.reset(new Unit[count]);
        result = write(large.get(), static_cast<std::int64_t>(count * sizeof(Unit)));
    }
    return take(large.get(), check(result));
}

/// Returns make(header, next) for each of count headers. The texts of all headers follow them without gaps; next(size)
/// returns the next text.
template <typename Value, typename Header, typename Make>
std::vector<Value> read_frame(const Header *frame, std::int64_t count, Make make) {
    std::vector<Value> values;
    values.reserve(static_cast<std::size_t>(count));
    const char *text = reinterpret_cast<const char *>(frame + count);
    const auto next = [&text](std::int32_t size) {
        return std::string_view(std::exchange(text, text + size), static_cast<std::size_t>(size));
    };
    for (const Header *header = frame; header != frame + count; ++header) {
        values.push_back(make(*header, next));
    }
    return values;
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
