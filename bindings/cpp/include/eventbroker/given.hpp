/// given.hpp - tells the options that a program has given from those that it has omitted.
#pragma once

#include <eventbroker/order.hpp>
#include <eventbroker/system.hpp>

#include <cstdint>

namespace eventbroker::EVENTBROKER_DETAIL {

/// The field `given` of ServeOptions, ConsumeOptions and JoinOptions.
///
/// Three of their options have defaults that depend on the broker. But released programs need these fields to keep
/// their plain types and initial values, and a plain field cannot notice that it gets the value that it has. So an
/// option with its initial value counts as omitted, unless its flag is set here.
struct Given {
    bool max_attempts = false;
    bool jitter = false;
    bool order = false;
};

template <typename Options>
bool omits_max_attempts(const Options &options) {
    return options.max_attempts == 3 && !options.given.max_attempts;
}

template <typename Options>
bool forbids_jitter(const Options &options) {
    return !options.jitter && options.given.jitter;
}

/// Returns the order for the C interface.
template <typename Options>
std::int64_t order_of(const Options &options) {
    const bool omitted = options.order == Order::partition && !options.given.order;
    return static_cast<std::int64_t>(omitted ? default_order : options.order);
}

} // namespace eventbroker::EVENTBROKER_DETAIL
