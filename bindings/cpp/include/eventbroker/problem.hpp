// Code generated from package base by cabi/generate. DO NOT EDIT.
// clang-format off
#pragma once

#include <eventbroker/pending_record.hpp>
#include <eventbroker/print.hpp>
#include <eventbroker/result_reader.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// A Problem is something that an operator should look at. It is a result of EventBroker::problems. A pause is no
/// problem, and neither is the wait that it causes. A later version may add fields.
struct Problem : private detail::Extensible {
    /// The kind of the problem. A later version may add to these values:
    /// - "damaged": a damaged block holds up a group
    /// - "disk_full": the disk of a file or cluster may refuse a record
    /// - "suspects": records wait because some may have crashed a process
    /// - "stuck": a record is 10 seconds in flight
    /// - "window_full": failing or stuck records hold up other keys
    /// - "failing": a record has failed twice, or waits 5 more seconds
    /// - "no_members": records wait or are overdue, and the group has no members
    /// - "full": a partition refuses records
    /// - "disk_nearly_full": a file can grow only a little
    /// - "nearly_full": the broker has used 80% of its limit of bytes
    /// - "dead_letters": a group has dead letters
    /// - "behind": a record has waited for 5 minutes, for another cause
    /// - "no_groups": a topic has records but no group
    std::string kind{};

    /// The topic; empty if the problem belongs to the whole broker.
    std::string topic{};

    /// The group; empty unless the problem belongs to a group.
    std::string group{};

    /// What is wrong, in sentences for people. They contain names, but no other text from users.
    std::string text{};

    /// What to do, in sentences for people.
    std::string advice{};

    /// The number of records that the problem is about; 0 if it is about none.
    std::int64_t records = 0;

    /// Why the record or the first dead letter has failed; may be empty.
    std::string reason{};

    /// The record that is stuck or has failed most often; empty for other kinds.
    std::optional<PendingRecord> record{};
};

[[nodiscard]] inline bool operator==(const Problem &a, const Problem &b) {
    return a.kind == b.kind &&
           a.topic == b.topic &&
           a.group == b.group &&
           a.text == b.text &&
           a.advice == b.advice &&
           a.records == b.records &&
           a.reason == b.reason &&
           a.record == b.record;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const Problem &value) {
    out << "Problem(";
    out << "kind=" << detail::Printed{value.kind};
    out << ", topic=" << detail::Printed{value.topic};
    out << ", group=" << detail::Printed{value.group};
    out << ", text=" << detail::Printed{value.text};
    out << ", advice=" << detail::Printed{value.advice};
    out << ", records=" << detail::Printed{value.records};
    out << ", reason=" << detail::Excerpt{value.reason};
    out << ", record=" << detail::Printed{value.record};
    return out << ")";
}

namespace detail {

inline Problem read_problem(ResultReader frame) {
    Problem value;
    value.kind = frame.string();
    value.topic = frame.string();
    value.group = frame.string();
    value.text = frame.string();
    value.advice = frame.string();
    value.records = frame.number();
    value.reason = frame.string();
    value.record = frame.optional([&] { return read_pending_record(frame.frame()); });
    return value;
}

} // namespace detail

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
