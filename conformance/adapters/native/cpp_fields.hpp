// cpp_fields.hpp - converts the fields of the results that can grow to values of the protocol.
#pragma once

#include "values.hpp"

#include <eventbroker/event.hpp>

namespace eventbroker {

// cpp_event.cpp defines these.
static void to_json(adapter::json &json, const ConsumerRecord &record);
static void to_json(adapter::json &json, Order order);

template <typename Value>
static adapter::json field_of(const Value &value) {
    return value;
}

static adapter::json field_of(const std::string &text) { return adapter::text(text); }

static adapter::json field_of(std::chrono::milliseconds duration) { return duration.count(); }

/// Returns 0 for a missing time, like the protocol. A time of 0 is wrong, because it must be missing.
static adapter::json field_of(const detail::OptionalTime &time) {
    const std::int64_t count = time ? time->time_since_epoch().count() : 0;
    return time && count == 0 ? adapter::json() : adapter::json(count);
}

template <typename Value>
static adapter::json field_of(const std::optional<Value> &value) {
    return value ? field_of(*value) : adapter::json();
}

template <typename Value>
static adapter::json field_of(const std::vector<Value> &values) {
    adapter::json list = adapter::json::array();
    for (const Value &value : values) {
        list.push_back(field_of(value));
    }
    return list;
}

} // namespace eventbroker
