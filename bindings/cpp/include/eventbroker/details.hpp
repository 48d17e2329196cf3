/// details.hpp - TopicDetails: what EventBroker::details returns.
#pragma once

#include <eventbroker/order.hpp>
#include <eventbroker/print.hpp>
#include <eventbroker/words.hpp>

#include <chrono>
#include <cstdint>
#include <ostream>
#include <string>
#include <tuple>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// The order of a group, and numbers of its records.
struct GroupDetails {
    std::string name;
    Order order;
    std::int64_t in_flight;
    std::int64_t retrying;  ///< are not settled, and have a failed attempt
    std::int64_t held_back; ///< wait behind another record with their key
};

[[nodiscard]] inline bool operator==(const GroupDetails &a, const GroupDetails &b) {
    const auto fields = [](const GroupDetails &g) {
        return std::tie(g.name, g.order, g.in_flight, g.retrying, g.held_back);
    };
    return fields(a) == fields(b);
}

[[nodiscard]] inline bool operator!=(const GroupDetails &a, const GroupDetails &b) { return !(a == b); }

/// Prints GroupDetails("billing", key, 3, 1, 20).
inline std::ostream &operator<<(std::ostream &out, const GroupDetails &group) {
    return out << "GroupDetails(" << detail::Printed{group.name} << ", " << group.order << ", " << group.in_flight
               << ", " << group.retrying << ", " << group.held_back << ")";
}

/// What a TopicDescription does not show, at one instant.
struct TopicDetails {
    std::int64_t delayed;               ///< number of delayed records that are not published yet
    std::chrono::milliseconds next_due; ///< when the earliest of them is due, since 1970; 0 if there is none
    std::vector<GroupDetails> groups;   ///< sorted by name
};

[[nodiscard]] inline bool operator==(const TopicDetails &a, const TopicDetails &b) {
    return a.delayed == b.delayed && a.next_due == b.next_due && a.groups == b.groups;
}

[[nodiscard]] inline bool operator!=(const TopicDetails &a, const TopicDetails &b) { return !(a == b); }

/// Prints TopicDetails(2, 1700000000000, [GroupDetails(…)]).
inline std::ostream &operator<<(std::ostream &out, const TopicDetails &topic) {
    return out << "TopicDetails(" << topic.delayed << ", " << topic.next_due.count() << ", "
               << detail::Printed{topic.groups} << ")";
}

namespace detail {

/// Reads the frame that eb_event_details writes.
inline TopicDetails read_details(const std::int64_t *words, std::int64_t) {
    WordReader frame(words);
    const auto group = [&] {
        return GroupDetails{frame.string(), static_cast<Order>(frame.number()), frame.number(), frame.number(),
                            frame.number()};
    };
    return {frame.number(), std::chrono::milliseconds(frame.number()), frame.list(group)};
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
