/// reason.hpp - turns an exception into the reason of a failure.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/system.hpp>

#include <cstdint>
#include <cstdio>
#include <cstring>
#include <exception>
#include <typeinfo>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// The type and the text of an exception, for example "std::runtime_error: no credit", and the same for the innermost
/// exception that is nested in it. It works without memory and without RTTI.
class Reason {
  public:
    explicit Reason(const std::exception_ptr &error) noexcept {
        describe(error, text_);
        if (const std::exception_ptr root = find_root(error)) {
            add_cause(root);
        }
    }

    [[nodiscard]] Text text() const noexcept { return text_; }

  private:
    using Line = char[EB_LOG_SIZE];

    static constexpr int longest_chain = 100; // because a chain may be a cycle

    /// Returns the innermost nested exception, or null.
    static std::exception_ptr find_root(const std::exception_ptr &error) noexcept {
        std::exception_ptr root;
        std::exception_ptr next = find_nested(error);
        for (int depth = 0; next && depth < longest_chain; ++depth) {
            root = next;
            next = find_nested(root);
        }
        return root;
    }

    /// std::rethrow_if_nested would need RTTI, and ends the program if the nested exception is null.
    static std::exception_ptr find_nested(const std::exception_ptr &error) noexcept {
        try {
            std::rethrow_exception(error);
        } catch (const std::nested_exception &wrapper) {
            return wrapper.nested_ptr();
        } catch (...) {
            return nullptr;
        }
    }

    static void describe(const std::exception_ptr &error, Line &line) noexcept {
        try {
            std::rethrow_exception(error);
        } catch (const std::exception &known) {
            write(caught_type(&known), known.what(), line);
        } catch (...) {
            write(caught_type(nullptr), "unknown exception", line);
        }
    }

    static void write(const std::type_info *type, const char *what, Line &line) noexcept {
        std::snprintf(line, sizeof line, "%s: %s", type == nullptr ? "exception" : TypeName(*type).text(),
                      what == nullptr ? "" : what);
    }

    void add_cause(const std::exception_ptr &root) noexcept {
        Line line;
        describe(root, line);
        const Text cause = line;
        alignas(std::int64_t) char joined[EB_EVENT_MAX_REASON + 1] = {};
        if (eb_event_reason(text_, text().size(), cause.data(), cause.size(), nullptr, 0, 0, nullptr, 0, joined,
                            EB_EVENT_MAX_REASON) > 0) {
            std::memcpy(text_, joined, sizeof joined);
        }
    }

    Line text_;
};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
