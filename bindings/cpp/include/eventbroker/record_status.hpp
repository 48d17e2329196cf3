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

/// A HeadStatus describes the record that a group settles next, of one key or partition. A later version may add
/// fields. Each time is an optional time point of std::chrono::system_clock.
struct HeadStatus : private detail::Extensible {
    /// The record's offset.
    std::int64_t offset = 0;

    /// The record's id; empty if it has none.
    std::string id{};

    /// The number of its current or next attempt.
    std::int64_t attempt = 0;

    /// The reason of its last failed attempt; empty if none was given.
    std::string reason{};

    /// The member that holds it; empty if it is not in flight.
    std::string member{};

    /// When the member got it; empty if it is not in flight, or if poll has returned it.
    detail::OptionalTime since{};

    /// When its back-off ends or has ended; empty if it is in flight or has no back-off.
    detail::OptionalTime rests_until{};
};

[[nodiscard]] inline bool operator==(const HeadStatus &a, const HeadStatus &b) {
    return a.offset == b.offset &&
           a.id == b.id &&
           a.attempt == b.attempt &&
           a.reason == b.reason &&
           a.member == b.member &&
           a.since == b.since &&
           a.rests_until == b.rests_until;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const HeadStatus &value) {
    out << "HeadStatus(";
    out << "offset=" << detail::Printed{value.offset};
    out << ", id=" << detail::Printed{value.id};
    out << ", attempt=" << detail::Printed{value.attempt};
    out << ", reason=" << detail::Excerpt{value.reason};
    out << ", member=" << detail::Printed{value.member};
    out << ", since=" << detail::Printed{value.since};
    out << ", rests_until=" << detail::Printed{value.rests_until};
    return out << ")";
}

namespace detail {

inline HeadStatus read_head_status(ResultReader frame) {
    HeadStatus value;
    value.offset = frame.number();
    value.id = frame.string();
    value.attempt = frame.number();
    value.reason = frame.string();
    value.member = frame.string();
    value.since = optional_time(frame.number());
    value.rests_until = optional_time(frame.number());
    return value;
}

} // namespace detail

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

    /// What keeps the record from being settled. It is empty unless the record is delayed, waiting, running or
    /// retrying. A later version may add to these values:
    /// - "handler": a member has it, and has not settled it
    /// - "delay": it is not due
    /// - "salvage": a damaged block holds it up
    /// - "pause": the group is paused
    /// - "worker": the group has no members
    /// - "key": the head is another record of its key
    /// - "partition": the head is another record of its partition
    /// - "backoff": its back-off has not ended
    /// - "room": it is due, but its partition is full
    /// - "window": records of other keys fill the group's window
    /// - "isolation": it or another record may have crashed a process, and must run apart
    /// - "turn": it can run as soon as a member asks, and earlier records are taken
    std::string waits_for{};

    /// The record that must be settled first: the next record of the same key, or with order by partition of the same
    /// partition. That may be the record itself. It is missing if the record is delayed or settled, or if the group has
    /// yet to read a record of this key.
    std::optional<HeadStatus> head{};
};

[[nodiscard]] inline bool operator==(const GroupRecordStatus &a, const GroupRecordStatus &b) {
    return a.name == b.name &&
           a.state == b.state &&
           a.attempt == b.attempt &&
           a.reason == b.reason &&
           a.delivery == b.delivery &&
           a.waits_for == b.waits_for &&
           a.head == b.head;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const GroupRecordStatus &value) {
    out << "GroupRecordStatus(";
    out << detail::Printed{value.name};
    out << ", state=" << detail::Printed{value.state};
    out << ", attempt=" << detail::Printed{value.attempt};
    out << ", reason=" << detail::Excerpt{value.reason};
    out << ", delivery=" << detail::Printed{value.delivery};
    out << ", waits_for=" << detail::Printed{value.waits_for};
    out << ", head=" << detail::Printed{value.head};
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
    value.waits_for = frame.string();
    value.head = frame.optional([&] { return read_head_status(frame.frame()); });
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

    /// The record, with 0 as its attempt and delivery. It is missing if the topic has deleted the record, or if its
    /// block is damaged.
    std::optional<ConsumerRecord> record{};
};

[[nodiscard]] inline bool operator==(const RecordStatus &a, const RecordStatus &b) {
    return a.state == b.state &&
           a.partition == b.partition &&
           a.offset == b.offset &&
           a.due == b.due &&
           a.groups == b.groups &&
           a.record == b.record;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const RecordStatus &value) {
    out << "RecordStatus(";
    out << "state=" << detail::Printed{value.state};
    out << ", partition=" << detail::Printed{value.partition};
    out << ", offset=" << detail::Printed{value.offset};
    out << ", due=" << detail::Printed{value.due};
    out << ", groups=" << detail::Printed{value.groups};
    out << ", record=" << detail::Printed{value.record};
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
    value.record = frame.optional([&] { return frame.record(); });
    return value;
}

} // namespace detail

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
