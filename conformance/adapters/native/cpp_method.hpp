// cpp_method.hpp - makes operations of the methods of a C++ class.
#pragma once

#include "values.hpp"

#include <eventbroker/argument.hpp>
#include <eventbroker/attributes.hpp>
#include <eventbroker/dead_letter.hpp>
#include <eventbroker/order.hpp>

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
                               {"key", adapter::text(r.attributes.key())},
                               {"headers", r.attributes.headers()}};
    }
    if (!r.attributes.id().empty()) {
        value["attributes"]["id"] = adapter::text(r.attributes.id());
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

/// Reads the option order of a member, a service or a loop.
template <typename Options>
void read_order(const json &given, Options &options) {
    if (given.contains("order")) {
        options.order = static_cast<eventbroker::Order>(order(given["order"]));
        options.given.order = true;
    }
}

/// Reads the options that all brokers have.
template <typename Options>
void read_limits(const json &given, Options &options) {
    options.max_payload = given.value("max_payload", options.max_payload);
    options.binary = given.value("binary", false);
    options.kafka_limits = given.value("kafka_limits", false);
}

/// Reads the options of a constructor that takes an integer and options.
template <typename Options>
Options broker_limits(const json &arguments) {
    Options options;
    if (arguments.size() > 1) {
        read_limits(arguments[1], options);
    }
    return options;
}

/// Reads the option max_bytes of such a constructor.
inline std::int64_t max_bytes(const json &arguments) {
    return arguments.size() > 1 ? arguments[1].value("max_bytes", std::int64_t{0}) : 0;
}

} // namespace adapter
