// Code generated from package base by cabi/generate. DO NOT EDIT.
// clang-format off
#pragma once

#include <eventbroker/history.hpp>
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

/// A GroupStatus sums up a group in all partitions. A later version may add fields. Each time is an optional time point
/// of std::chrono::system_clock.
struct GroupStatus : private detail::Extensible {
    /// The name of the group.
    std::string name{};

    /// Which records the group handles one after the other.
    Order order = Order::partition;

    /// The names of the members, sorted.
    std::vector<std::string> members{};

    /// The number of records that are not settled, including dead letters that are delivered again.
    std::int64_t lag = 0;

    /// The number of records in flight.
    std::int64_t in_flight = 0;

    /// The number of records that have a failed attempt and are not settled.
    std::int64_t retrying = 0;

    /// The number of dead letters.
    std::int64_t dead_letters = 0;

    /// The earliest time of the records at the committed offsets. It is empty if none has a time, as after publish.
    detail::OptionalTime oldest{};

    /// When the oldest delivery in flight began. It is empty if no record is in flight, or if poll has returned all of
    /// them.
    detail::OptionalTime since{};

    /// The number of deliveries that the group has ever acknowledged.
    std::int64_t acknowledged = 0;

    /// The number of attempts that have ever failed.
    std::int64_t failed = 0;

    /// The reason of the last failed attempt that had one; empty if none had.
    std::string reason{};

    /// When the last attempt with a reason has failed; empty if none had a reason.
    detail::OptionalTime failed_at{};

    /// The number of partitions in which a damaged block holds up the group.
    std::int64_t damaged = 0;

    /// The number of dead letters that are delivered again. The lag includes them.
    std::int64_t redeliveries = 0;

    /// The earliest time of the records at the committed offsets, where a record that was delayed counts from when it
    /// was due. It is empty if none has a time.
    detail::OptionalTime waiting_since{};

    /// When the group was paused. It is empty if the group is not paused.
    detail::OptionalTime paused_since{};

    /// Whether the group has yet to settle records that have come from the history.
    bool replaying{};

    /// The number of partitions in which records wait although a worker could take them, because the group is ordered
    /// by key and has reached its limit of unsettled records.
    std::int64_t full_windows = 0;

    /// The number of records that the group has read, and that wait behind an earlier record of their key. It is 0 if
    /// the group is ordered by partition.
    std::int64_t held_back = 0;
};

[[nodiscard]] inline bool operator==(const GroupStatus &a, const GroupStatus &b) {
    return a.name == b.name &&
           a.order == b.order &&
           a.members == b.members &&
           a.lag == b.lag &&
           a.in_flight == b.in_flight &&
           a.retrying == b.retrying &&
           a.dead_letters == b.dead_letters &&
           a.oldest == b.oldest &&
           a.since == b.since &&
           a.acknowledged == b.acknowledged &&
           a.failed == b.failed &&
           a.reason == b.reason &&
           a.failed_at == b.failed_at &&
           a.damaged == b.damaged &&
           a.redeliveries == b.redeliveries &&
           a.waiting_since == b.waiting_since &&
           a.paused_since == b.paused_since &&
           a.replaying == b.replaying &&
           a.full_windows == b.full_windows &&
           a.held_back == b.held_back;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const GroupStatus &value) {
    out << "GroupStatus(";
    out << detail::Printed{value.name};
    out << ", order=" << detail::Printed{value.order};
    out << ", members=" << detail::Printed{value.members};
    out << ", lag=" << detail::Printed{value.lag};
    out << ", in_flight=" << detail::Printed{value.in_flight};
    out << ", retrying=" << detail::Printed{value.retrying};
    out << ", dead_letters=" << detail::Printed{value.dead_letters};
    out << ", oldest=" << detail::Printed{value.oldest};
    out << ", since=" << detail::Printed{value.since};
    out << ", acknowledged=" << detail::Printed{value.acknowledged};
    out << ", failed=" << detail::Printed{value.failed};
    out << ", reason=" << detail::Excerpt{value.reason};
    out << ", failed_at=" << detail::Printed{value.failed_at};
    out << ", damaged=" << detail::Printed{value.damaged};
    out << ", redeliveries=" << detail::Printed{value.redeliveries};
    out << ", waiting_since=" << detail::Printed{value.waiting_since};
    out << ", paused_since=" << detail::Printed{value.paused_since};
    out << ", replaying=" << detail::Printed{value.replaying};
    out << ", full_windows=" << detail::Printed{value.full_windows};
    out << ", held_back=" << detail::Printed{value.held_back};
    return out << ")";
}

namespace detail {

inline GroupStatus read_group_status(ResultReader frame) {
    GroupStatus value;
    value.name = frame.string();
    value.order = static_cast<Order>(frame.number());
    value.members = frame.list([&] { return frame.string(); });
    value.lag = frame.number();
    value.in_flight = frame.number();
    value.retrying = frame.number();
    value.dead_letters = frame.number();
    value.oldest = optional_time(frame.number());
    value.since = optional_time(frame.number());
    value.acknowledged = frame.number();
    value.failed = frame.number();
    value.reason = frame.string();
    value.failed_at = optional_time(frame.number());
    value.damaged = frame.number();
    value.redeliveries = frame.number();
    value.waiting_since = optional_time(frame.number());
    value.paused_since = optional_time(frame.number());
    value.replaying = frame.number() == 1;
    value.full_windows = frame.number();
    value.held_back = frame.number();
    return value;
}

} // namespace detail

/// Blocked counts the partitions of a topic that refuse records, although they are below their capacity. A later
/// version may add fields.
struct Blocked : private detail::Extensible {
    /// The number of partitions that are blocked because the broker has reached its limit of bytes.
    std::int64_t by_bytes = 0;

    /// The number of partitions whose room is reserved for a batch that waits.
    std::int64_t by_batch = 0;

    /// The number of partitions that refuse only delayed records, because those fill the capacity.
    std::int64_t for_delays = 0;
};

[[nodiscard]] inline bool operator==(const Blocked &a, const Blocked &b) {
    return a.by_bytes == b.by_bytes &&
           a.by_batch == b.by_batch &&
           a.for_delays == b.for_delays;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const Blocked &value) {
    out << "Blocked(";
    out << "by_bytes=" << detail::Printed{value.by_bytes};
    out << ", by_batch=" << detail::Printed{value.by_batch};
    out << ", for_delays=" << detail::Printed{value.for_delays};
    return out << ")";
}

namespace detail {

inline Blocked read_blocked(ResultReader frame) {
    Blocked value;
    value.by_bytes = frame.number();
    value.by_batch = frame.number();
    value.for_delays = frame.number();
    return value;
}

} // namespace detail

/// A TopicStatus sums up a topic at one instant. It is the result of EventBroker::inspect. A later version may add
/// fields. Each time is an optional time point of std::chrono::system_clock.
struct TopicStatus : private detail::Extensible {
    /// The number of partitions.
    std::int64_t partitions = 0;

    /// The number of records that a partition can hold.
    std::int64_t capacity = 0;

    /// The number of partitions that have reached the capacity.
    std::int64_t full = 0;

    /// The number of records in all partitions, without the history.
    std::int64_t retained = 0;

    /// The number of records that were ever published.
    std::int64_t sent = 0;

    /// The number of delayed records, which are not published yet.
    std::int64_t delayed = 0;

    /// When the earliest delayed record is due; empty if no record is delayed.
    detail::OptionalTime next_due{};

    /// The groups, sorted by name.
    std::vector<GroupStatus> groups{};

    /// The partitions that refuse records below their capacity.
    Blocked blocked{};

    /// The number of ids whose window is not over.
    std::int64_t ids = 0;

    /// How long the topic remembers an id at least.
    std::chrono::milliseconds id_window{0};

    /// The limits and the size of the history.
    TopicHistory history{};

    /// When a full disk or a full broker has last made the history drop records early. It is empty if the history has
    /// all the records that its limits allow.
    detail::OptionalTime history_cut_at{};

    /// What the topic counts for the broker's limit of bytes, without the history. It is 0 if the broker has no such
    /// limit.
    std::int64_t used_bytes = 0;

    /// The current limit of bytes for all topics together, or 0.
    std::int64_t broker_max_bytes = 0;

    /// The number of records that were ever dropped because the topic remembered their id.
    std::int64_t duplicates = 0;
};

[[nodiscard]] inline bool operator==(const TopicStatus &a, const TopicStatus &b) {
    return a.partitions == b.partitions &&
           a.capacity == b.capacity &&
           a.full == b.full &&
           a.retained == b.retained &&
           a.sent == b.sent &&
           a.delayed == b.delayed &&
           a.next_due == b.next_due &&
           a.groups == b.groups &&
           a.blocked == b.blocked &&
           a.ids == b.ids &&
           a.id_window == b.id_window &&
           a.history == b.history &&
           a.history_cut_at == b.history_cut_at &&
           a.used_bytes == b.used_bytes &&
           a.broker_max_bytes == b.broker_max_bytes &&
           a.duplicates == b.duplicates;
}


/// Prints the name of the type and all fields. Times and durations are in milliseconds.
inline std::ostream &operator<<(std::ostream &out, const TopicStatus &value) {
    out << "TopicStatus(";
    out << "partitions=" << detail::Printed{value.partitions};
    out << ", capacity=" << detail::Printed{value.capacity};
    out << ", full=" << detail::Printed{value.full};
    out << ", retained=" << detail::Printed{value.retained};
    out << ", sent=" << detail::Printed{value.sent};
    out << ", delayed=" << detail::Printed{value.delayed};
    out << ", next_due=" << detail::Printed{value.next_due};
    out << ", groups=" << detail::Printed{value.groups};
    out << ", blocked=" << detail::Printed{value.blocked};
    out << ", ids=" << detail::Printed{value.ids};
    out << ", id_window=" << detail::Printed{value.id_window};
    out << ", history=" << detail::Printed{value.history};
    out << ", history_cut_at=" << detail::Printed{value.history_cut_at};
    out << ", used_bytes=" << detail::Printed{value.used_bytes};
    out << ", broker_max_bytes=" << detail::Printed{value.broker_max_bytes};
    out << ", duplicates=" << detail::Printed{value.duplicates};
    return out << ")";
}

namespace detail {

inline TopicStatus read_topic_status(ResultReader frame) {
    TopicStatus value;
    value.partitions = frame.number();
    value.capacity = frame.number();
    value.full = frame.number();
    value.retained = frame.number();
    value.sent = frame.number();
    value.delayed = frame.number();
    value.next_due = optional_time(frame.number());
    value.groups = frame.list([&] { return read_group_status(frame.frame()); });
    value.blocked = read_blocked(frame.frame());
    value.ids = frame.number();
    value.id_window = std::chrono::milliseconds(frame.number());
    value.history = read_history(frame.frame());
    value.history_cut_at = optional_time(frame.number());
    value.used_bytes = frame.number();
    value.broker_max_bytes = frame.number();
    value.duplicates = frame.number();
    return value;
}

} // namespace detail

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
