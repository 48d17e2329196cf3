/// description.hpp - TopicDescription: what EventBroker::describe returns.
#pragma once

#include <eventbroker/print.hpp>
#include <eventbroker/words.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <tuple>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// The state of a partition.
struct PartitionDescription {
    std::int64_t earliest; ///< offset of the earliest record, or next if the partition is empty
    std::int64_t next;     ///< offset of the next record that will be published
    std::int32_t retained; ///< number of queued records
};

[[nodiscard]] inline bool operator==(const PartitionDescription &a, const PartitionDescription &b) {
    return a.earliest == b.earliest && a.next == b.next && a.retained == b.retained;
}

/// Prints PartitionDescription(17, 20, 3).
inline std::ostream &operator<<(std::ostream &out, const PartitionDescription &p) {
    return out << "PartitionDescription(" << p.earliest << ", " << p.next << ", " << p.retained << ")";
}

/// The state of a group in one partition.
struct GroupPartition {
    std::optional<std::string> owner; ///< the member that owns the partition; std::nullopt if the group has no members
    std::int64_t committed;           ///< offset of the first record that the group has not acknowledged
    std::int32_t lag;                 ///< number of records from there on, plus dead letters that are delivered again
    std::int32_t attempts;            ///< how often the record at committed has failed
    std::int32_t dead_letters;        ///< number of records that EventBroker::failures returns
    bool in_flight;                   ///< whether a record is in flight

    /// When Consumer::next returned that record, since 1970. It is 0 if none is in flight, or if poll() returned it.
    std::chrono::milliseconds since;
};

[[nodiscard]] inline bool operator==(const GroupPartition &a, const GroupPartition &b) {
    const auto fields = [](const GroupPartition &p) {
        return std::tie(p.owner, p.committed, p.lag, p.attempts, p.dead_letters, p.in_flight, p.since);
    };
    return fields(a) == fields(b);
}

/// Prints GroupPartition("m1", 17, 3, 0, 0, true, 1700000000000).
inline std::ostream &operator<<(std::ostream &out, const GroupPartition &p) {
    return out << "GroupPartition(" << detail::Printed{p.owner} << ", " << p.committed << ", " << p.lag << ", "
               << p.attempts << ", " << p.dead_letters << ", " << (p.in_flight ? "true" : "false") << ", "
               << p.since.count() << ")";
}

/// The state of a group.
struct GroupDescription {
    std::string name;
    std::vector<std::string> members; ///< sorted
    std::vector<GroupPartition> partitions;
};

[[nodiscard]] inline bool operator==(const GroupDescription &a, const GroupDescription &b) {
    return a.name == b.name && a.members == b.members && a.partitions == b.partitions;
}

/// Prints GroupDescription("billing", ["m1"], [GroupPartition(…)]).
inline std::ostream &operator<<(std::ostream &out, const GroupDescription &group) {
    return out << "GroupDescription(" << detail::Printed{group.name} << ", " << detail::Printed{group.members} << ", "
               << detail::Printed{group.partitions} << ")";
}

/// The state of a topic at one instant.
struct TopicDescription {
    std::vector<PartitionDescription> partitions;
    std::vector<GroupDescription> groups; ///< sorted by name
};

[[nodiscard]] inline bool operator==(const TopicDescription &a, const TopicDescription &b) {
    return a.partitions == b.partitions && a.groups == b.groups;
}

/// Prints TopicDescription([PartitionDescription(…)], [GroupDescription(…)]).
inline std::ostream &operator<<(std::ostream &out, const TopicDescription &topic) {
    return out << "TopicDescription(" << detail::Printed{topic.partitions} << ", " << detail::Printed{topic.groups}
               << ")";
}

namespace detail {

/// Reads the frame that eb_event_topics and eb_event_groups write.
inline std::vector<std::string> read_names(const std::int64_t *words, std::int64_t) {
    return WordReader(words).strings();
}

/// Reads the frame that eb_event_describe writes.
inline TopicDescription read_description(const std::int64_t *words, std::int64_t) {
    WordReader frame(words);
    const auto number = [&] { return static_cast<std::int32_t>(frame.number()); };
    const auto partition = [&] { return PartitionDescription{frame.number(), frame.number(), number()}; };
    const auto progress = [&] {
        return GroupPartition{frame.nullable_string(),
                              frame.number(),
                              number(),
                              number(),
                              number(),
                              frame.number() == 1,
                              std::chrono::milliseconds(frame.number())};
    };
    const auto group = [&] { return GroupDescription{frame.string(), frame.strings(), frame.list(progress)}; };
    return {frame.list(partition), frame.list(group)};
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
