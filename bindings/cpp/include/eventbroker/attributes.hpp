/// attributes.hpp - Attributes: the key, the headers, the time and the id of a record.
///
///     broker.send("orders", "a book", {.key = "ann", .headers = {{"traceparent", trace}}});
///     for (const eventbroker::HeldRecord &record : broker.consume("orders", "billing")) {
///         bill(record.key(), record.attributes.header("traceparent"));
///     }
#pragma once

#include <eventbroker/argument.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/owned_text.hpp>
#include <eventbroker/print.hpp>
#include <eventbroker/words.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <ostream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

namespace detail {
class RecordBuffer;

/// The encoded attributes, in the layout that eventbroker.h describes.
struct AttributesFrame {
    std::string_view bytes;
};
} // namespace detail

/// A header of a record. A record may have several headers with the same name.
struct Header {
    Header() = default;
    Header(OwnedText its_name, OwnedText its_value) noexcept : name(std::move(its_name)), value(std::move(its_value)) {}

    std::string name;
    std::string value;
};

[[nodiscard]] inline bool operator==(const Header &a, const Header &b) {
    return a.name == b.name && a.value == b.value;
}

/// Prints Header("traceparent", "00-…").
inline std::ostream &operator<<(std::ostream &out, const Header &header) {
    return out << "Header(" << detail::Excerpt{header.name} << ", " << detail::Excerpt{header.value} << ")";
}

/// The key, the headers, the time and the id of a record. A record from publish() has none of them.
class Attributes {
  public:
    Attributes() = default;

    explicit Attributes(detail::AttributesFrame frame) { assign(frame.bytes); }

    /// Returns whether the record was not published with send().
    [[nodiscard]] bool empty() const noexcept { return frame_.empty(); }

    /// Returns the key, or "" if the record has none.
    [[nodiscard]] std::string key() const { return empty() ? std::string() : after_time().string(); }

    /// Returns the headers in the order in which they were given.
    [[nodiscard]] std::vector<Header> headers() const {
        if (empty()) {
            return {};
        }
        detail::WordReader frame = after_time();
        frame.skip_string(); // the key
        return frame.list([&] { return Header{frame.string(), frame.string()}; });
    }

    /// Returns the value of the first header with this name, or "" if no header has it.
    [[nodiscard]] std::string header(Text name) const {
        const std::string wanted = detail::own(name, "name");
        for (Header &header : headers()) {
            if (header.name == wanted) {
                return std::move(header.value);
            }
        }
        return "";
    }

    /// Returns when the record was published, or the time that the publisher has set. It is 0 without attributes.
    [[nodiscard]] std::chrono::time_point<std::chrono::system_clock, std::chrono::milliseconds> time() const noexcept {
        const std::chrono::milliseconds since_1970(empty() ? 0 : frame_[0]);
        return std::chrono::time_point<std::chrono::system_clock, std::chrono::milliseconds>(since_1970);
    }

    /// Returns the id, or "" if the record has none.
    [[nodiscard]] std::string id() const {
        if (frame_.empty()) {
            return "";
        }
        detail::WordReader frame = after_time();
        frame.skip_string(); // the key
        frame.each([&] {     // the headers
            frame.skip_string();
            frame.skip_string();
        });
        return frame.reached(frame_.data() + frame_.size()) ? std::string() : frame.string();
    }

    friend bool operator==(const Attributes &a, const Attributes &b) { return a.frame_ == b.frame_; }

  private:
    friend detail::RecordBuffer;

    void assign(std::string_view frame) {
        frame_.resize(detail::words_of(frame.size()));
        std::copy(frame.begin(), frame.end(), reinterpret_cast<char *>(frame_.data()));
    }

    [[nodiscard]] detail::WordReader after_time() const noexcept { return detail::WordReader(&frame_[1]); }

    std::vector<std::int64_t> frame_;
};

/// Prints Attributes("customer-7", [Header("traceparent", "00-…")], 1700000000000, id="order-17"). It leaves out a
/// missing id.
inline std::ostream &operator<<(std::ostream &out, const Attributes &attributes) {
    out << "Attributes(" << detail::Excerpt{attributes.key()} << ", " << detail::Printed{attributes.headers()} << ", "
        << attributes.time().time_since_epoch().count();
    const std::string id = attributes.id();
    return (id.empty() ? out : out << ", id=" << detail::Printed{id}) << ")";
}

namespace detail {

/// Ends the text of a record: adds its attributes, if it has any.
inline std::ostream &print_end(std::ostream &out, const Attributes &attributes) {
    return (attributes.empty() ? out : out << ", " << attributes) << ")";
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
