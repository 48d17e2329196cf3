/// plain_options.hpp - converts a Broker's options to an EventBroker's options, whose fields are plain values.
#pragma once

#include <eventbroker/named_options.hpp>
#include <eventbroker/options.hpp>
#include <eventbroker/records.hpp>
#include <eventbroker/serve_options.hpp>

#include <utility>

namespace eventbroker::EVENTBROKER_DETAIL {

/// Converts the options that every member has. An omitted option keeps its initial value; see Given.
template <typename Plain, typename Named>
Plain plain_rules(const Named &options) {
    Plain plain;
    plain.order = options.order.value_or(plain.order);
    plain.max_attempts = options.max_attempts.value_or(plain.max_attempts).value("max_attempts");
    plain.backoff = options.backoff.value_or(plain.backoff);
    plain.max_backoff = options.max_backoff.value_or(plain.max_backoff);
    plain.jitter = options.jitter.value_or(plain.jitter);
    plain.given.order = options.order.has_value();
    plain.given.max_attempts = options.max_attempts.has_value();
    plain.given.jitter = options.jitter.has_value();
    return plain;
}

/// Converts the options that services and loops have.
template <typename Plain, typename Named>
Plain plain_worker_options(const Named &options) {
    auto plain = plain_rules<Plain>(options);
    plain.retry_for = options.retry_for;
    plain.handler_timeout = options.handler_timeout.value_or(plain.handler_timeout);
    plain.member = options.member;
    return plain;
}

inline ServeOptions plain_options(named::ServeOptions &&options) {
    auto plain = plain_worker_options<ServeOptions>(options);
    plain.workers = options.workers.value_or(plain.workers).value("workers");
    plain.prefetch = options.prefetch.value_or(plain.prefetch).value("prefetch");
    plain.on_assigned = std::move(options.on_assigned);
    plain.on_revoked = std::move(options.on_revoked);
    plain.on_error = std::move(options.on_error);
    return plain;
}

inline ConsumeOptions plain_options(const named::ConsumeOptions &options) {
    auto plain = plain_worker_options<ConsumeOptions>(options);
    plain.timeout = options.timeout;
    return plain;
}

inline JoinOptions plain_options(const named::JoinOptions &options) {
    auto plain = plain_rules<JoinOptions>(options);
    plain.hand_over = options.hand_over.value_or(plain.hand_over);
    return plain;
}

} // namespace eventbroker::EVENTBROKER_DETAIL
