// adapter.hpp - systems and their tables of operations. protocol.cpp calls them.
#pragma once

#include <nlohmann/json.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>

namespace adapter {

using nlohmann::json;

/// An error of the runner, or of this adapter.
class Misuse : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

/// An error with a name of its own. Other errors are known by their C++ type.
class NamedError : public std::runtime_error {
  public:
    NamedError(std::string error, const std::string &message) : std::runtime_error(message), name(std::move(error)) {}

    const std::string name;
};

/// Returns {"error": name, "message": text}.
json failure(const std::exception &error);

/// How long the adapter waits for something that a case expects.
constexpr std::chrono::seconds wait_timeout(8);

/// Adds an entry of the library to the log of the current case. A thread does that for the library's queue.
void add_to_log(std::string entry);

/// Takes ["log", n]. Waits until the case has n log entries, and returns all of them.
json read_log(const json &call);

/// The time of a call, in nanoseconds of the system's monotonic clock.
class Span {
  public:
    explicit Span(bool concurrently) : concurrent(concurrently) {}

    /// Calls the library and returns its result.
    template <typename Call>
    auto measure(Call call) {
        begin = begin == 0 ? now() : begin;
        auto result = call();
        end = now();
        return result;
    }

    static std::int64_t now() {
        return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count();
    }

    const bool concurrent; ///< whether other threads call the library at the same time
    std::int64_t begin = 0;
    std::int64_t end = 0;
};

/// The operations of a broker, by name.
template <typename Broker>
using Operations = std::map<std::string, std::function<json(Broker &broker, const json &call, Span &span)>>;

template <typename Broker>
json perform(const Operations<Broker> &operations, Broker &broker, const json &call, Span &span) {
    const auto found = operations.find(call.at(0));
    if (found == operations.end()) {
        throw Misuse("there is no operation " + call.at(0).dump());
    }
    return found->second(broker, call, span);
}

/// A function that makes the call ["operation", argument...] on one broker and returns the result. It throws Misuse, or
/// an error of the library. All threads of a case use the same broker.
using System = std::function<json(const json &call, Span &span)>;

/// Creates a broker from the arguments of its constructor.
using Construct = std::function<System(const json &arguments)>;

/// Returns the constructor of a broker with these operations, which must exist until the program ends.
template <typename Broker>
Construct system(const Operations<Broker> &operations) {
    return [&operations](const json &arguments) {
        return [&operations, broker = std::make_shared<Broker>(arguments)](const json &call, Span &span) {
            return perform(operations, *broker, call, span);
        };
    };
}

/// For operations that need no broker.
struct NoBroker {
    explicit NoBroker(const json &) {}
};

/// The systems. The files c_*.cpp define them with the functions of the C interface, and the files cpp_*.cpp with the
/// classes of the C++ binding. An adapter is linked with only one of these two groups of files.
extern const Construct event, event_by_handle, message, pubsub, assign;

extern const std::string surface_name;
extern const std::map<std::string, std::string> error_names; ///< by kind of error

} // namespace adapter
