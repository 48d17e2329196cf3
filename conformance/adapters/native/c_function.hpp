// c_function.hpp - makes operations of the functions of the C interface.
#pragma once

#include "values.hpp"

#include <eventbroker.h>

#include <cctype>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

namespace adapter {

/// Returns the result of a function, or throws an error if the result is an error code. The name of the error is that
/// of the code, for example EB_INVALID_ARGUMENT.
inline std::int64_t check(std::int64_t result) {
    if (result >= -1) {
        return result;
    }
    std::string name = std::string("EB ") + eb_strerror(result);
    for (char &c : name) {
        c = c == ' ' ? '_' : static_cast<char>(std::toupper(c));
    }
    std::string message(static_cast<std::size_t>(eb_last_error(nullptr, 0)), '\0');
    eb_last_error(message.data(), static_cast<std::int64_t>(message.size()));
    throw NamedError(name, message);
}

/// Receives the log entry of one call, and adds it to the log of the case in its destructor.
class Logged {
  public:
    ~Logged() {
        if (entry_.level != EB_LOG_NONE) {
            add_to_log(std::string(entry_.text, static_cast<std::size_t>(entry_.len)));
        }
    }

    eb_log *entry() { return &entry_; }

  private:
    eb_log entry_{};
};

/// Returns the partitions whose bits are set.
inline std::vector<std::int32_t> partitions_of(std::uint64_t set) {
    std::vector<std::int32_t> partitions;
    for (std::int32_t p = 0; p < EB_EVENT_MAX_PARTITIONS; ++p) {
        if ((set >> p & 1) != 0) {
            partitions.push_back(p);
        }
    }
    return partitions;
}

/// The buffer that a function writes to. It is read from front to back.
class Output {
  public:
    explicit Output(std::int64_t size = 0) { resize(size); }

    /// Makes an aligned copy of a frame.
    explicit Output(const std::string &frame) : Output(static_cast<std::int64_t>(frame.size())) {
        frame.copy(static_cast<char *>(data()), frame.size());
    }

    /// Also returns to the front. A buffer that grows is filled with zeros.
    void resize(std::int64_t size) {
        if (!bytes_ || size > size_) {
            // calloc does not touch a large buffer. The buffer of next can have 64 MiB, which a vector fills slowly.
            bytes_.reset(static_cast<char *>(std::calloc(static_cast<std::size_t>(size / 8 + 1), 8)));
        }
        if (!bytes_) {
            throw std::bad_alloc();
        }
        size_ = size;
        next_ = bytes_.get();
    }

    [[nodiscard]] void *data() { return bytes_.get(); }
    [[nodiscard]] std::int64_t size() const { return size_; }

    /// Returns the next values.
    template <typename Value>
    const Value *read(std::int64_t count = 1) {
        return reinterpret_cast<const Value *>(
            std::exchange(next_, next_ + count * static_cast<std::int64_t>(sizeof(Value))));
    }

    std::string read_text(std::int64_t size) { return std::string(read<char>(size), static_cast<std::size_t>(size)); }

    /// Returns whether everything has been read.
    [[nodiscard]] bool ended() const { return next_ == bytes_.get() + size_; }

  private:
    std::unique_ptr<char, void (*)(void *)> bytes_{nullptr, std::free}; // aligned to 8, never empty
    std::int64_t size_ = 0;
    const char *next_ = nullptr;
};

/// The size of the elements that a pointer points to; 1 for void.
template <typename Pointer, typename Element = std::remove_pointer_t<Pointer>>
constexpr std::int64_t unit = sizeof(std::conditional_t<std::is_void_v<Element>, char, Element>);

/// Returns the values for the parameters of a function, from the first to the last.
class Parameters {
  public:
    Parameters(std::uint64_t handle, const json &call, std::size_t first, Output &output)
        : handle_(handle), call_(call), next_(first), output_(output) {}

    template <typename Type>
    Type read() {
        if constexpr (std::is_same_v<Type, std::uint64_t>) {
            return handle_;
        } else if constexpr (std::is_same_v<Type, std::int64_t>) {
            return size_ ? *std::exchange(size_, std::nullopt) : integer(call_.at(next_++));
        } else if constexpr (std::is_const_v<std::remove_pointer_t<Type>>) {
            const String &input = strings_.emplace_back(call_.at(next_++));
            size_ = input.size() / unit<Type>;
            return reinterpret_cast<Type>(input.data());
        } else {
            size_ = output_.size() / unit<Type>;
            return static_cast<Type>(output_.data());
        }
    }

    void require_end() const {
        if (next_ != call_.size()) {
            throw Misuse("too many arguments: " + call_.dump());
        }
    }

  private:
    std::uint64_t handle_;
    const json &call_;
    std::size_t next_;
    Output &output_;
    std::deque<String> strings_;
    std::optional<std::int64_t> size_; // of a string or buffer, for the parameter that follows it
};

/// Calls the function until the output is large enough. The arguments begin at call[first].
template <typename... Types>
std::int64_t invoke(std::int64_t (*function)(Types...), std::uint64_t handle, const json &call, std::size_t first,
                    Output &output, Span &span) {
    for (;;) {
        Parameters parameters(handle, call, first, output);
        const std::tuple<Types...> values{parameters.template read<Types>()...}; // in this order
        parameters.require_end();
        const std::int64_t result = span.measure([&] { return std::apply(function, values); });
        if (result != EB_BUFFER_TOO_SMALL) {
            return check(result);
        }
        output.resize(eb_needed());
    }
}

/// Converts what a function has returned and written.
using Convert = json (*)(std::int64_t result, Output &output, const json &call);

inline json truth(std::int64_t result, Output &, const json &) { return result == 1; }
inline json number(std::int64_t result, Output &, const json &) { return result; }

/// Calls the function and converts its result. Unless other threads call the library, the buffer is empty at first,
/// which tests that eb_needed returns exactly the size of what the function writes.
template <typename Function>
json invoke_and_convert(Function function, Convert convert, std::uint64_t handle, const json &call, std::size_t first,
                        Span &span) {
    Output output(span.concurrent ? 256 : 0);
    const std::int64_t result = invoke(function, handle, call, first, output, span);
    json value = convert(result, output, call);
    if (!span.concurrent && !output.ended()) {
        throw Misuse("the function has written less than eb_needed() bytes");
    }
    return value;
}

/// Returns an operation that calls the function. Its parameters' types decide how arguments are read.
template <typename Function>
auto function(Function function, Convert convert) {
    return [=](auto &broker, const json &call, Span &span) {
        return invoke_and_convert(function, convert, broker.handle, call, 1, span);
    };
}

/// Reads headers and then a text for each of them.
template <typename Header, typename Make>
json read_frame(std::int64_t count, Output &output, Make make) {
    json list = json::array();
    for (const Header *header = output.read<Header>(count), *end = header + count; header != end; ++header) {
        list.push_back(make(*header));
    }
    return list;
}

/// Calls a constructor that takes an integer and the options that all brokers have, and returns the handle.
template <typename Options, auto Create>
std::uint64_t create_broker(const json &arguments) {
    const json given = arguments.size() > 1 ? arguments[1] : json::object();
    Options options{};
    options.size = sizeof options;
    options.max_payload = given.value("max_payload", std::int64_t{0});
    options.binary = given.value("binary", false);
    options.max_bytes = given.value("max_bytes", std::int64_t{0});
    if constexpr (requires { options.kafka_limits; }) {
        options.kafka_limits = given.value("kafka_limits", false);
    }
    std::uint64_t handle = 0;
    check(Create(integer(arguments.at(0)), &options, &handle));
    return handle;
}

/// Owns the handle of a broker.
template <auto Create, auto Close>
struct NewBroker {
    explicit NewBroker(const json &arguments) : handle(Create(arguments)) {}
    NewBroker(const NewBroker &) = delete;
    NewBroker &operator=(const NewBroker &) = delete;
    ~NewBroker() { Close(handle); }

    std::uint64_t handle;
};

} // namespace adapter
