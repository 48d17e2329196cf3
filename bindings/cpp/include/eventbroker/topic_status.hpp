/// topic_status.hpp - TopicStatus: what EventBroker::inspect returns.
#pragma once

#include <eventbroker/order.hpp>
#include <eventbroker/print.hpp>
#include <eventbroker/watching.hpp>
#include <eventbroker/words.hpp>

#include <cstdint>
#include <ostream>
#include <string>
#include <tuple>
#include <vector>

namespace eventbroker {

/// The totals of a group in all partitions. A later version may add fields. Each time is an optional time point of
/// std::chrono::system_clock.
struct GroupStatus : private detail::Extensible {
    std::string name;
    Order order = Order::partition;
    std::vector<std::string> members; ///< sorted
    std::int64_t lag = 0;             ///< number of records that are not settled
    std::int64_t in_flight = 0;       ///< number of records in flight
    std::int64_t retrying = 0;        ///< number of unsettled records that have a failed attempt
    std::int64_t dead_letters = 0;    ///< number of dead letters
    detail::OptionalTime oldest;    ///< the earliest time of the records at the committed offsets; publish() sets none
    detail::OptionalTime since;     ///< the earliest time at which a record in flight was delivered; poll() sets none
    std::int64_t acknowledged = 0;  ///< number of deliveries that were acknowledged
    std::int64_t failed = 0;        ///< number of attempts that have failed
    std::string reason;             ///< of the last failed attempt that had a reason; otherwise empty
    detail::OptionalTime failed_at; ///< when that attempt failed
};

[[nodiscard]] inline bool operator==(const GroupStatus &a, const GroupStatus &b) {
    const auto fields = [](const GroupStatus &g) {
        return std::tie(g.name, g.order, g.members, g.lag, g.in_flight, g.retrying, g.dead_letters, g.oldest, g.since,
                        g.acknowledged, g.failed, g.reason, g.failed_at);
    };
    return fields(a) == fields(b);
}

[[nodiscard]] inline bool operator!=(const GroupStatus &a, const GroupStatus &b) { return !(a == b); }

/// Prints GroupStatus("billing", order=key, members=["m1"], lag=3, …).
inline std::ostream &operator<<(std::ostream &out, const GroupStatus &g) {
    using detail::Printed;
    return out << "GroupStatus(" << Printed{g.name} << ", order=" << g.order << ", members=" << Printed{g.members}
               << ", lag=" << g.lag << ", in_flight=" << g.in_flight << ", retrying=" << g.retrying
               << ", dead_letters=" << g.dead_letters << ", oldest=" << Printed{g.oldest}
               << ", since=" << Printed{g.since} << ", acknowledged=" << g.acknowledged << ", failed=" << g.failed
               << ", reason=" << detail::Excerpt{g.reason} << ", failed_at=" << Printed{g.failed_at} << ")";
}

/// The totals of a topic at one instant. A later version may add fields.
struct TopicStatus : private detail::Extensible {
    std::int64_t partitions = 0;     ///< number of partitions
    std::int64_t capacity = 0;       ///< number of records that a partition can hold
    std::int64_t full = 0;           ///< number of partitions that hold this many
    std::int64_t retained = 0;       ///< number of records in all partitions
    std::int64_t sent = 0;           ///< number of records that were ever published
    std::int64_t delayed = 0;        ///< number of delayed records that are not published yet
    detail::OptionalTime next_due;   ///< when the earliest of them is due
    std::vector<GroupStatus> groups; ///< sorted by name
};

[[nodiscard]] inline bool operator==(const TopicStatus &a, const TopicStatus &b) {
    const auto fields = [](const TopicStatus &t) {
        return std::tie(t.partitions, t.capacity, t.full, t.retained, t.sent, t.delayed, t.next_due, t.groups);
    };
    return fields(a) == fields(b);
}

[[nodiscard]] inline bool operator!=(const TopicStatus &a, const TopicStatus &b) { return !(a == b); }

/// Prints TopicStatus(partitions=6, capacity=1000, …, groups=[GroupStatus(…)]).
inline std::ostream &operator<<(std::ostream &out, const TopicStatus &t) {
    return out << "TopicStatus(partitions=" << t.partitions << ", capacity=" << t.capacity << ", full=" << t.full
               << ", retained=" << t.retained << ", sent=" << t.sent << ", delayed=" << t.delayed
               << ", next_due=" << detail::Printed{t.next_due} << ", groups=" << detail::Printed{t.groups} << ")";
}

namespace detail {

inline GroupStatus read_group_status(WordReader frame) {
    GroupStatus group;
    group.name = frame.string();
    group.order = static_cast<Order>(frame.number());
    group.members = frame.strings();
    group.lag = frame.number();
    group.in_flight = frame.number();
    group.retrying = frame.number();
    group.dead_letters = frame.number();
    group.oldest = optional_time(frame.number());
    group.since = optional_time(frame.number());
    group.acknowledged = frame.number();
    group.failed = frame.number();
    group.reason = frame.string();
    group.failed_at = optional_time(frame.number());
    return group;
}

/// Reads the frame that eb_event_inspect writes.
inline TopicStatus read_status(const std::int64_t *words, std::int64_t) {
    WordReader frame(words);
    TopicStatus topic;
    topic.partitions = frame.number();
    topic.capacity = frame.number();
    topic.full = frame.number();
    topic.retained = frame.number();
    topic.sent = frame.number();
    topic.delayed = frame.number();
    topic.next_due = optional_time(frame.number());
    topic.groups = frame.list([&] { return read_group_status(frame.frame()); });
    return topic;
}

} // namespace detail
} // namespace eventbroker
