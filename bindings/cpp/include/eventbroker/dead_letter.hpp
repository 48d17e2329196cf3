/// dead_letter.hpp - DeadLetter: what a MessageBroker and a PubSub return for messages that they gave up.
#pragma once

#include <eventbroker/print.hpp>

#include <cstdint>
#include <iomanip>
#include <ostream>
#include <string>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// A message that failed in every attempt.
struct DeadLetter {
    std::string topic;
    std::int64_t offset;
    std::string payload;
    std::int64_t attempts; ///< number of attempts
    std::string error{};   ///< of the last attempt, at most 1,024 bytes; empty for a MessageBroker
};

[[nodiscard]] inline bool operator==(const DeadLetter &a, const DeadLetter &b) {
    return a.offset == b.offset && a.attempts == b.attempts && a.topic == b.topic && a.payload == b.payload &&
           a.error == b.error;
}

/// Prints DeadLetter("orders", 17, "payload", 3, "no such order").
inline std::ostream &operator<<(std::ostream &out, const DeadLetter &letter) {
    return out << "DeadLetter(" << std::quoted(letter.topic) << ", " << letter.offset << ", "
               << detail::Excerpt{letter.payload} << ", " << letter.attempts << ", " << std::quoted(letter.error)
               << ")";
}

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
