// Options that many tests need.
#pragma once

#include <eventbroker/event.hpp>

inline eventbroker::ServeOptions without_backoff(std::int64_t workers, std::int64_t max_attempts) {
    return {.workers = workers, .max_attempts = max_attempts, .backoff = std::chrono::milliseconds(0)};
}

/// Returns the options of a loop without a back-off, which ends if no record comes within the timeout.
inline eventbroker::ConsumeOptions until_idle(std::int64_t max_attempts = 3, eventbroker::Duration timeout = {}) {
    return {.max_attempts = max_attempts, .backoff = std::chrono::milliseconds(0), .timeout = timeout};
}
