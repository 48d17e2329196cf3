// cpp_method.hpp - makes operations of the methods of a C++ class.
#pragma once

#include "values.hpp"

#include <eventbroker/dead_letter.hpp>
#include <eventbroker/event.hpp>

#include <chrono>
#include <cstddef>
#include <optional>
#include <tuple>
#include <type_traits>
#include <utility>

namespace eventbroker {

/// Leaves out the error, because its text depends on the language.
inline void to_json(adapter::json &value, const DeadLetter &d) {
    value = {{"topic", adapter::text(d.topic)},
             {"offset", d.offset},
             {"payload", adapter::text(d.payload)},
             {"attempts", d.attempts}};
}

inline void to_json(adapter::json &value, const Header &h) {
    value = adapter::json::array({adapter::text(h.name), adapter::text(h.value)});
}

/// Returns the fields that a ConsumerRecord and a HeldRecord share.
template <typename Record>
adapter::json record_fields(const Record &r) {
    adapter::json value = {{"topic", adapter::text(r.topic)},
                           {"partition", r.partition},
                           {"offset", r.offset},
                           {"payload", adapter::text(r.payload)},
                           {"attempt", r.attempt}};
    if (!r.attributes.empty()) {
        value["attributes"] = {{"time", r.attributes.time().time_since_epoch().count()},
                               {"key", adapter::text(r.key())},
                               {"headers", r.attributes.headers()}};
    }
    if (!r.id().empty()) {
        value["attributes"]["id"] = adapter::text(r.id());
    }
    return value;
}

} // namespace eventbroker

namespace adapter {

/// The type of a method's parameter. It selects the function that reads the argument.
template <typename Parameter>
struct As {};

struct TextArgument : String {
    using String::String;
    operator eventbroker::Text() const { return null() ? eventbroker::Text(nullptr) : eventbroker::Text(bytes()); }
};

inline TextArgument read(const json &value, As<eventbroker::Text>) { return TextArgument(value); }

inline eventbroker::Integer read(const json &value, As<eventbroker::Integer>) { return integer(value); }

inline eventbroker::Duration read(const json &value, As<eventbroker::Duration>) {
    return std::chrono::milliseconds(integer(value));
}

inline std::optional<eventbroker::Duration> read(const json &value, As<std::optional<eventbroker::Duration>>) {
    return value.is_null() ? std::nullopt : std::optional(read(value, As<eventbroker::Duration>()));
}

template <typename Value>
json write(const Value &value) {
    return value;
}

template <typename Value>
json write(const std::optional<Value> &value) {
    return value ? json(*value) : json();
}

template <typename Owner, typename Result, typename... Parameters, std::size_t... I>
auto method(Result (Owner::*method)(Parameters...), std::index_sequence<I...>) {
    return [method](Owner &broker, const json &call, Span &span) {
        if (call.size() != sizeof...(Parameters) + 1) {
            throw Misuse("a wrong number of arguments: " + call.dump());
        }
        const std::tuple arguments(read(call[I + 1], As<std::decay_t<Parameters>>())...);
        return write(span.measure([&] { return (broker.*method)(std::get<I>(arguments)...); }));
    };
}

/// Returns an operation that calls the method. Its parameters' types decide how arguments are read.
template <typename Owner, typename Result, typename... Parameters>
auto method(Result (Owner::*method)(Parameters...)) {
    return adapter::method(method, std::index_sequence_for<Parameters...>());
}

/// Does the same for the specified overload of EventBroker::create, because no types can be deduced from overloads.
inline auto method(bool (eventbroker::EventBroker::*create)(eventbroker::Text, eventbroker::Integer)) {
    return method(create, std::make_index_sequence<2>());
}

/// Sets an option only if the case gives it.
template <typename Value>
void read_option(const json &given, const char *name, std::optional<Value> &option) {
    if (!given.contains(name)) {
        return;
    }
    const json &value = given[name];
    if constexpr (std::is_same_v<Value, bool>) {
        option = value.get<bool>();
    } else if constexpr (std::is_same_v<Value, eventbroker::Order>) {
        option = static_cast<Value>(order(value));
    } else if constexpr (std::is_same_v<Value, eventbroker::OwnedText>) {
        option = String(value).bytes();
    } else if constexpr (std::is_same_v<Value, eventbroker::Key>) {
        option = TextArgument(value);
    } else if constexpr (std::is_same_v<Value, eventbroker::Duration>) {
        option = std::chrono::milliseconds(integer(value));
    } else {
        option.emplace(integer(value));
    }
}

/// Reads the options that a member, a service and a loop have.
template <typename Options>
Options read_rules(const json &given) {
    Options options;
    read_option(given, "order", options.order);
    read_option(given, "max_attempts", options.max_attempts);
    read_option(given, "backoff", options.backoff);
    read_option(given, "max_backoff", options.max_backoff);
    read_option(given, "jitter", options.jitter);
    return options;
}

/// Reads the options that all brokers have.
template <typename Options>
void read_limits(const json &given, Options &options) {
    options.max_payload = given.value("max_payload", options.max_payload);
    options.binary = given.value("binary", false);
}

/// Reads the options of a constructor that takes an integer and options.
inline eventbroker::BrokerOptions broker_limits(const json &arguments) {
    eventbroker::BrokerOptions options;
    if (arguments.size() > 1) {
        read_limits(arguments[1], options);
        options.kafka_limits = arguments[1].value("kafka_limits", false);
        options.max_bytes = arguments[1].value("max_bytes", options.max_bytes);
    }
    return options;
}

} // namespace adapter
