// Code generated from package base by cabi/generate. DO NOT EDIT.
// clang-format off
#pragma once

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

/// A GroupRecordStatus says what has become of a record in one group. A later version may add fields.
struct GroupRecordStatus : private detail::Extensible {
    /// The name of the group.
    std::string name{};

    /// The state of the record in this group. A later version may add to these values:
    /// - "delayed": it has not entered its partition
    /// - "waiting": it waits for a worker, or behind an earlier record
    /// - "running": it is in flight
    /// - "retrying": it has failed, and waits for its next attempt
    /// - "dead_letter": it is among the group's dead letters
    /// - "dropped": it was cancelled, discarded or skipped
    /// - "handled": the group has acknowledged it
    /// - "unknown": it was never sent, or the topic no longer knows
    std::string state{};

    /// The current or next attempt of a record that is running or retrying, or the last attempt of a dead letter. In
    /// other states it is 0.
    std::int64_t attempt = 0;

    /// The reason of the last failed attempt, if the record is running, retrying or a dead letter. In other states it
    /// is empty.
    std::string reason{};

    /// The number with which a dead letter is redelivered or discarded. In other states it is 0, with one exception: if
    /// a later record has taken a dead letter's id and is forgotten, the state is unknown, and the delivery, attempt
    /// and reason describe the outdated dead letter.
    std::int64_t delivery = 0;
};

[[nodiscard]] inline bool operator==(const GroupRecordStatus &a, const GroupRecordStatus &b) {
    return a.name == b.name &&
           a.state == b.state &&
           a.attempt == b.attempt &&
           a.reason == b.reason &&
           a.delivery == b.delivery;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const GroupRecordStatus &value) {
    out << "GroupRecordStatus(";
    out << detail::Printed{value.name};
    out << ", state=" << detail::Printed{value.state};
    out << ", attempt=" << detail::Printed{value.attempt};
    out << ", reason=" << detail::Excerpt{value.reason};
    out << ", delivery=" << detail::Printed{value.delivery};
    return out << ")";
}

namespace detail {

inline GroupRecordStatus read_group_record_status(ResultReader frame) {
    GroupRecordStatus value;
    value.name = frame.string();
    value.state = frame.string();
    value.attempt = frame.number();
    value.reason = frame.string();
    value.delivery = frame.number();
    return value;
}

} // namespace detail

/// A RecordStatus says what has become of the record with an id. It is the result of EventBroker::find. A later version
/// may add fields. Each time is an optional time point of std::chrono::system_clock.
struct RecordStatus : private detail::Extensible {
    /// The first of delayed, dead_letter, retrying, running, waiting, dropped, unknown and handled that the record has
    /// in any group. A group that was added too late for the record does not count. A later version may add to these
    /// values:
    /// - "delayed": it has not entered its partition
    /// - "waiting": it waits for a worker, or behind an earlier record
    /// - "running": it is in flight
    /// - "retrying": it has failed, and waits for its next attempt
    /// - "dead_letter": it is among the group's dead letters
    /// - "dropped": it was cancelled, discarded or skipped
    /// - "handled": the group has acknowledged it
    /// - "unknown": it was never sent, or the topic no longer knows
    std::string state{};

    /// The record's partition; -1 if the record is unknown.
    std::int64_t partition = 0;

    /// The record's offset; -1 if it is unknown, and -2 if it is delayed or was cancelled.
    std::int64_t offset = 0;

    /// When the record is due; empty if it is not delayed.
    detail::OptionalTime due{};

    /// What has become of the record in each group, sorted by name.
    std::vector<GroupRecordStatus> groups{};
};

[[nodiscard]] inline bool operator==(const RecordStatus &a, const RecordStatus &b) {
    return a.state == b.state &&
           a.partition == b.partition &&
           a.offset == b.offset &&
           a.due == b.due &&
           a.groups == b.groups;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const RecordStatus &value) {
    out << "RecordStatus(";
    out << "state=" << detail::Printed{value.state};
    out << ", partition=" << detail::Printed{value.partition};
    out << ", offset=" << detail::Printed{value.offset};
    out << ", due=" << detail::Printed{value.due};
    out << ", groups=" << detail::Printed{value.groups};
    return out << ")";
}

namespace detail {

inline RecordStatus read_record_status(ResultReader frame) {
    RecordStatus value;
    value.state = frame.string();
    value.partition = frame.number();
    value.offset = frame.number();
    value.due = optional_time(frame.number());
    value.groups = frame.list([&] { return read_group_record_status(frame.frame()); });
    return value;
}

} // namespace detail

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
