// Options that many tests need. C++17 cannot name their fields in braces.
#pragma once

#include <eventbroker/event.hpp>

inline eventbroker::SendOptions to_partition(eventbroker::Integer partition, const std::string &key = "",
                                             const std::vector<eventbroker::Header> &headers = {},
                                             std::optional<eventbroker::Time> time = {}) {
    eventbroker::SendOptions options{key, headers};
    options.partition = partition;
    options.time = time;
    return options;
}

inline eventbroker::SendOptions waiting_for(std::optional<eventbroker::Duration> timeout) {
    eventbroker::SendOptions options;
    options.timeout = timeout;
    return options;
}

inline eventbroker::SendOptions with_id(const std::string &id, eventbroker::SendOptions options = {}) {
    options.id = id;
    return options;
}

inline eventbroker::ServeOptions without_backoff(std::int64_t workers, std::int64_t max_attempts) {
    eventbroker::ServeOptions options{workers};
    options.max_attempts = max_attempts;
    options.backoff = std::chrono::milliseconds(0);
    return options;
}

/// Returns the options of a loop without a back-off, which ends if no record comes within the timeout.
inline eventbroker::ConsumeOptions until_idle(std::int64_t max_attempts = 3, eventbroker::Duration timeout = {}) {
    eventbroker::ConsumeOptions options;
    options.max_attempts = max_attempts;
    options.backoff = std::chrono::milliseconds(0);
    options.timeout = timeout;
    return options;
}
